/// Errors that carry a code for their reason. Refusals travel between nodes as text, in a form that
/// all versions of the node understand; refusal_from_text() restores the code where they arrive.
#pragma once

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

constexpr const char* api_code_name(ApiCode code) {
  constexpr const char* kNames[] = {
#define API_CODE(name, ...) #name,
#include "node/runtime/base/api_codes.def"
#undef API_CODE
  };
  return kNames[static_cast<std::size_t>(code)];
}

/// Carries the code, and names it in the text: "stale_balance: that balance is not known here".
Error refuse(Errc kind, contracts::Code code, std::string_view why);

/// Errc::rejected for a reason of this node: "receipt_missing: nothing was done".
Error refuse(ApiCode code, std::string_view why);

/// A refusal from another node or a stored row. It carries the first contract code that the text
/// names in the form of refuse(), also behind context.
Error refusal_from_text(Errc kind, std::string text);

/// An error with another kind or text that keeps the contract code of its cause.
Error rewrap(const Error& cause, Errc kind, std::string text);

/// nullopt if the error carries no contract code.
std::optional<contracts::Code> refusal_code(const Error& error);

/// The reason of a refusal for a message to another node: 512 bytes at most, no half character.
std::string reason_text(const Error& error);

}  // namespace baolian::node
