#include "node/runtime/base/refusal.h"

#include <algorithm>

namespace baolian::node {

Error refuse(Errc kind, contracts::Code code, std::string_view why) {
  return {kind, std::string(contracts::code_name(code)).append(": ").append(why),
          static_cast<std::uint16_t>(code)};
}

Error refuse(ApiCode code, std::string_view why) {
  return fail(Errc::rejected, std::string(api_code_name(code)).append(": ").append(why));
}

Error refusal_from_text(Errc kind, std::string text) {
  Error out = fail(kind, std::move(text));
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
  if (error.contract_code == 0) return std::nullopt;
  return contracts::Code{error.contract_code};
}

std::string reason_text(const Error& error) {
  constexpr std::size_t kBytesMax = 512;
  if (error.context.size() <= kBytesMax) return error.context;
  std::size_t end = kBytesMax;
  while (end > 0 && (static_cast<unsigned char>(error.context[end]) & 0xC0U) == 0x80U) --end;
  return error.context.substr(0, end);
}

}  // namespace baolian::node
