/// Tables. An input's first line is --rows. The rest is the file, or after "<row" the XML of a
/// sheet: changes within an archive would only break its checksum.
#include "core/bytes.h"
#include "formats/input/lists/person_list.h"
#include "input/test_workbook.h"

namespace baolian::input {
namespace {

constexpr TableLimits kFuzzLimits{.lines = 2'000, .cells = 100'000};

/// Rows come in order, and one that has content is data or is named.
void read_fuzzed_table(const std::string& file, const TableRules& rules) {
  auto sheet = Sheet::of_bytes(
      file, "table", [](const Cells& cells) { return cells.size() > 1; }, rules);
  if (!sheet) return;
  sheet->use("person", {0}, Holds::person);
  sheet->use("total", {1}, Holds::amount);
  for (std::size_t line = 0;;) {
    const auto next = sheet->next();
    if (!next) return;
    const std::optional<SheetRow>& row = *next;
    if (!row) return;
    ASSERT(row->line > line);
    line = row->line;
    for (const std::string& cell : row->cells) ASSERT(is_utf8(cell));
    TableNotes& notes = sheet->notes();
    ASSERT(row->is_data || row->is_blank() || !notes.left_out().empty() || !notes.check());
    notes.look_at(line, row->cells);
  }
}

}  // namespace
}  // namespace baolian::input

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer fixes the name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace baolian;
  using namespace baolian::input;
  const std::string text(as_text({data, size}));
  const TableChoices choices{.rows = text.substr(0, text.find('\n'))};
  std::string file = text.substr(text.find('\n') + 1);
  if (file.starts_with("<row")) file = workbook_of({{file}}, "<si><t>身份证号</t></si>");
  for (const bool is_log : {false, true})
    read_fuzzed_table(file, {.choices = choices, .limits = kFuzzLimits, .is_log = is_log});
  ListOptions options{.systems = {"urn:oid:2.16.156.10011.1.3"},
                      .from = 20'819,
                      .to = 21'000,
                      .choices = choices,
                      .limits = kFuzzLimits};
  options.terms.sources = {contracts::PremiumSource::cash};
  options.terms.to_day = options.to;
  const auto list =
      PersonList::check(std::bind_front(&Sheet::of_bytes, std::string_view(file), "list"), options,
                        [](const SheetRow&, unsigned) { return ok(); });
  ASSERT(list || !list.error().context.empty());
  return 0;
}
