#include "contracts/codes.h"

#include <array>

namespace baolian::contracts {
namespace {

constexpr std::array kCodes = std::to_array<CodeEntry>({
#define CODE(name, number, sentence, advice) {Code::name, #name, sentence, advice},
#include "contracts/codes.def"
#undef CODE
});

}  // namespace

std::span<const CodeEntry> codes() { return kCodes; }

const CodeEntry* find_code(std::uint16_t code) {
  for (const CodeEntry& entry : kCodes) {
    if (static_cast<std::uint16_t>(entry.code) == code) return &entry;
  }
  return nullptr;
}

std::string_view code_name(std::uint16_t code) {
  const CodeEntry* entry = find_code(code);
  return entry == nullptr ? std::string_view{} : entry->name;
}

}  // namespace baolian::contracts
