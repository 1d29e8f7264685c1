/// Errors that carry a code for their reason. Refusals travel between nodes as text, in a form that
/// all versions of the node understand; refusal_from_text() restores the code where they arrive.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/codes.h"
#include "core/result.h"

namespace baolian::node {

enum class ApiCode {
#define API_CODE(name, ...) name,
#include "node/runtime/base/api_codes.def"
#undef API_CODE
};

inline constexpr const char* kApiCodeNames[] = {
#define API_CODE(name, ...) #name,
#include "node/runtime/base/api_codes.def"
#undef API_CODE
};

constexpr const char* api_code_name(ApiCode code) {
  return kApiCodeNames[static_cast<std::size_t>(code)];
}

/// Reasons to which code of this node reacts. They never leave the node.
enum class NodeReason : std::uint8_t { payouts_paused, other_patients_record };

/// Carries the code, and names it in the text: "stale_balance: that balance is not known here".
Error refuse(Errc kind, contracts::Code code, std::string_view why);

/// Errc::rejected for a reason of this node: "receipt_missing: nothing was done".
Error refuse(ApiCode code, std::string_view why);

/// Carries the reason; the text is `why` alone.
Error refuse(Errc kind, NodeReason reason, std::string why);

bool is_refusal(const Error& error, ApiCode code);
bool is_refusal(const Error& error, NodeReason reason);

/// A refusal from another node or a stored row. It carries the ApiCode with which the text begins,
/// or the first contract code that it names in the form of refuse(), also behind context.
Error refusal_from_text(Errc kind, std::string text);

/// An error with another kind or text that keeps the code of its cause.
Error rewrap(const Error& cause, Errc kind, std::string text);

/// nullopt if the error carries no contract code.
std::optional<contracts::Code> refusal_code(const Error& error);

/// The name of the error's contract code or ApiCode; empty if it carries neither.
std::string_view refusal_name(const Error& error);

/// The reason of a refusal for a message to another node: 512 bytes at most, no half character.
std::string reason_text(const Error& error);

}  // namespace baolian::node
