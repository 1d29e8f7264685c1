#include "node/runtime/base/refusal.h"

#include <algorithm>

#include "core/text.h"

namespace baolian::node {
namespace {

// Error::contract_code holds the node's own codes too, above all those of contracts. These numbers
// are neither stored nor sent.
constexpr std::uint16_t kFirstApiCode = 0xF000;
constexpr std::uint16_t kFirstNodeReason = 0xFF00;

std::uint16_t carried_as(ApiCode code) {
  return static_cast<std::uint16_t>(kFirstApiCode + static_cast<unsigned>(code));
}

std::uint16_t carried_as(NodeReason reason) {
  return static_cast<std::uint16_t>(kFirstNodeReason + static_cast<unsigned>(reason));
}

}  // namespace

Error refuse(Errc kind, contracts::Code code, std::string_view why) {
  return {kind, std::string(contracts::code_name(code)).append(": ").append(why),
          static_cast<std::uint16_t>(code)};
}

Error refuse(ApiCode code, std::string_view why) {
  return {Errc::rejected, std::string(api_code_name(code)).append(": ").append(why),
          carried_as(code)};
}

Error refuse(Errc kind, NodeReason reason, std::string why) {
  return {kind, std::move(why), carried_as(reason)};
}

bool is_refusal(const Error& error, ApiCode code) {
  return error.contract_code == carried_as(code);
}

bool is_refusal(const Error& error, NodeReason reason) {
  return error.contract_code == carried_as(reason);
}

Error refusal_from_text(Errc kind, std::string text) {
  Error out = fail(kind, std::move(text));
  for (std::size_t i = 0; i < std::size(kApiCodeNames); ++i) {
    if (out.context.starts_with(std::string(kApiCodeNames[i]).append(": ")))
      out.contract_code = carried_as(static_cast<ApiCode>(i));
  }
  const auto codes = contracts::codes();
  for (std::string_view rest = out.context; out.contract_code == 0;) {
    const std::size_t colon = rest.find(": ");
    if (colon == std::string_view::npos) break;
    const auto found = std::ranges::find(codes, rest.substr(0, colon), &contracts::CodeEntry::name);
    if (found != codes.end()) out.contract_code = static_cast<std::uint16_t>(found->code);
    rest.remove_prefix(colon + 2);
  }
  return out;
}

Error rewrap(const Error& cause, Errc kind, std::string text) {
  return {kind, std::move(text), cause.contract_code};
}

std::optional<contracts::Code> refusal_code(const Error& error) {
  if (error.contract_code == 0 || error.contract_code >= kFirstApiCode) return std::nullopt;
  return contracts::Code{error.contract_code};
}

std::string_view refusal_name(const Error& error) {
  if (error.contract_code < kFirstApiCode)
    return error.contract_code == 0 ? std::string_view()
                                    : contracts::code_name(error.contract_code);
  const auto index = static_cast<std::size_t>(error.contract_code - kFirstApiCode);
  return index < std::size(kApiCodeNames) ? kApiCodeNames[index] : "";
}

std::string reason_text(const Error& error) {
  constexpr std::size_t kBytesMax = 512;
  return clipped(error.context, kBytesMax);
}

}  // namespace baolian::node
