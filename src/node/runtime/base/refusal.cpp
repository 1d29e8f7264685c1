#include "node/runtime/base/refusal.h"

#include <algorithm>

namespace baolian::node {

Error refuse(Errc kind, contracts::Code code, std::string_view why) {
  return fail(kind, std::string(contracts::code_name(code)).append(": ").append(why));
}

std::optional<contracts::Code> refusal_code(const Error& error) {
  const auto codes = contracts::codes();
  for (std::string_view rest = error.context; !rest.empty();) {
    const std::size_t colon = rest.find(": ");
    if (colon == std::string_view::npos) return std::nullopt;
    const auto found = std::find_if(codes.begin(), codes.end(), [&](const auto& one) {
      return one.name == rest.substr(0, colon);
    });
    if (found != codes.end()) return found->code;
    rest.remove_prefix(colon + 2);
  }
  return std::nullopt;
}

std::string reason_text(const Error& error) {
  constexpr std::size_t kBytesMax = 512;
  if (error.context.size() <= kBytesMax) return error.context;
  std::size_t end = kBytesMax;
  while (end > 0 && (static_cast<unsigned char>(error.context[end]) & 0xC0U) == 0x80U) --end;
  return error.context.substr(0, end);
}

}  // namespace baolian::node
