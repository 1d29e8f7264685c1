/// Tables of code pairs. What is read must be a map that every node accepts.
#include "core/assert.h"
#include "formats/input/code_table.h"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer fixes the name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace baolian;
  const auto table = input::read_code_table(as_text(BytesView(data, size)), "table");
  if (!table) return 0;
  const contracts::CodeMap map{{}, {"表", "map"}, {"a", ""}, {"b", ""}, "fuzz", table->entries};
  ASSERT(contracts::check_code_map(map).has_value());
  ASSERT(decode<contracts::CodeMap>(encode(map)).has_value());
  return 0;
}
