#include "formats/input/lists/list_preview.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/input/lists/list_heading.h"
#include "formats/input/table.h"

namespace baolian::input {

std::string shown_cell(std::string_view cell) {
  constexpr std::size_t kShownBytes = 240;
  constexpr std::size_t kDigitsShown = 8;
  std::string out = printable(clipped(cell, kShownBytes));
  if (is_long_number(out)) out = normalized(out);
  std::size_t run = 0;
  for (char& c : out) {
    run = c >= '0' && c <= '9' ? run + 1 : 0;
    if (run > kDigitsShown) c = '*';
  }
  return cell.size() > kShownBytes ? out + "…" : out;
}

void UnreadColumn::add(std::string_view cell) {
  constexpr std::size_t kValuesShown = 20;
  const auto is_number = [](std::string_view text) { return count_digits(text) > 0; };
  const auto number = std::ranges::find_if(values, is_number);
  if (has_more && (is_number(cell) || number == values.end())) return;
  if (std::ranges::contains(values, cell)) return;
  std::string value = shown_cell(cell);
  if (std::ranges::count(values, value) > 0) return;
  if (values.size() < kValuesShown) return values.push_back(std::move(value));
  has_more = true;
  if (!is_number(value) && number != values.end()) *number = std::move(value);
}

}  // namespace baolian::input
