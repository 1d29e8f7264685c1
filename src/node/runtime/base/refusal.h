/// Refusals travel between nodes as text, in a form that all versions of the node understand. Code
/// that depends on the reason calls refusal_code() and never searches the text itself.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "contracts/codes.h"
#include "core/result.h"

namespace baolian::node {

/// A refusal that refusal_code() understands: "stale_balance: that balance is not known here".
Error refuse(Errc kind, contracts::Code code, std::string_view why);

/// The contract code of a refusal by a contract or another node. Context that this node put in
/// front is skipped. nullopt if the text names no code.
std::optional<contracts::Code> refusal_code(const Error& error);

/// The reason of a refusal for a message to another node: 512 bytes at most, no half character.
std::string reason_text(const Error& error);

}  // namespace baolian::node
