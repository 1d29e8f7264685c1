#include "formats/input/lists/synonyms.h"

#include <algorithm>
#include <array>
#include <map>
#include <sstream>
#include <unordered_map>
#include <vector>

#include "core/assert.h"
#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

/// In the order of their bits.
constexpr std::array<std::string_view, 21> kValueKinds{"joins",
                                                       "stays",
                                                       "nothing",
                                                       "leaves",
                                                       "quits",
                                                       "retires",
                                                       "dies",
                                                       "yes",
                                                       "agreed",
                                                       "paid",
                                                       "no",
                                                       "not_agreed",
                                                       "not_paid",
                                                       "money",
                                                       "own_account",
                                                       "relative_account",
                                                       "total",
                                                       "hk_macao_permit",
                                                       "taiwan_permit",
                                                       "birth_certificate",
                                                       "passport"};
/// Two Chinese characters. Shorter words are also parts of others, as ADD of ADDRESS.
constexpr std::size_t kSeveralCharacters = 6;

/// A normalized cell, without the signs by which templates and programs adorn it.
struct CellParts {
  std::string text;
  std::string note;  ///< in brackets
};

CellParts parts_of_cell(std::string_view cell) {
  std::string whole = normalized(cell);
  replace_all(whole, "【", "(");
  replace_all(whole, "】", ")");
  CellParts out;
  bool is_in_note = false;
  for (const char c : whole) {
    if (c == '(' || c == '[' || c == ')' || c == ']') {
      is_in_note = c == '(' || c == '[';
    } else if (c != '*' && c != '_' && c != '.') {
      (is_in_note ? out.note : out.text).push_back(c);
    }
  }
  return out;
}

class Synonyms {
 public:
  Synonyms() {
    read_entries();
    for (const auto& [entry, words] : entries_) {
      if (entry.first == "part") continue;
      for (const std::string& word : expanded(words)) add(entry, normalized(word));
    }
  }

  std::string_view heading(const std::string& text) const {
    const auto found = headings_.find(text);
    return found == headings_.end() ? std::string_view() : found->second;
  }
  Says value(const std::string& text) const {
    const auto found = values_.find(text);
    return found == values_.end() ? 0 : found->second;
  }
  std::size_t longest_value() const { return longest_value_; }

 private:
  using Entry = std::pair<std::string, std::string>;  ///< such as "heading" and "number"

  void read_entries() {
    std::istringstream lines{std::string(synonyms_text())};
    Entry entry;
    for (std::string line; std::getline(lines, line);) {
      if (line.empty() || line.starts_with('#')) continue;
      std::istringstream words(line);
      std::string word;
      if (!line.starts_with(' ')) words >> entry.first >> entry.second >> word;
      while (words >> word) entries_[entry].push_back(word);
    }
  }

  std::vector<std::string> expanded(std::vector<std::string> open) const {
    std::vector<std::string> out;
    while (!open.empty()) {
      const std::string word = std::move(open.back());
      open.pop_back();
      const std::size_t begin = word.find('<');
      if (begin == std::string::npos) {
        out.push_back(word);
        continue;
      }
      const std::size_t end = word.find('>', begin);
      const auto add_with = [&](const std::string& part) {
        open.push_back(std::string(word).replace(begin, end + 1 - begin, part));
      };
      std::string name = word.substr(begin + 1, end - begin - 1);
      if (std::erase(name, '?') > 0) add_with("");
      std::ranges::for_each(entries_.at({"part", name}), add_with);
    }
    return out;
  }

  void add(const Entry& entry, const std::string& word) {
    if (entry.first == "heading") {
      const auto known = headings_.emplace(word, entry.second).first;
      ASSERT(known->second == entry.second);
      return;
    }
    const auto kind = std::ranges::find(kValueKinds, entry.second);
    ASSERT(kind != kValueKinds.end());
    values_[word] |= 1U << (kind - kValueKinds.begin());
    longest_value_ = std::max(longest_value_, word.size());
  }

  std::map<Entry, std::vector<std::string>> entries_;
  std::unordered_map<std::string, std::string_view> headings_;
  std::unordered_map<std::string, Says> values_;
  std::size_t longest_value_ = 0;
};

const Synonyms& synonyms() {
  static const Synonyms kSynonyms;
  return kSynonyms;
}

}  // namespace

std::string_view kind_of_heading(std::string_view title) {
  const CellParts parts = parts_of_cell(title);
  if (parts.text.empty()) return {};
  const std::string_view of_noted = synonyms().heading(parts.note + parts.text);
  return of_noted.empty() ? synonyms().heading(parts.text) : of_noted;
}

Says value_of_cell(std::string_view cell) {
  const CellParts parts = parts_of_cell(cell);
  const Says text = synonyms().value(parts.text);
  if (parts.note.empty()) return text;
  const Says note = synonyms().value(parts.note);
  return note == 0 || (text == 0 && !parts.text.empty()) ? 0 : text | note;
}

Says values_in_text(std::string_view text) {
  const std::string whole = normalized(text);
  Says out = 0;
  for (std::size_t at = 0; at < whole.size(); ++at) {
    if (is_utf8_continuation(whole[at])) continue;
    for (std::size_t size = std::min(synonyms().longest_value(), whole.size() - at);
         size >= kSeveralCharacters; --size) {
      const Says found = synonyms().value(whole.substr(at, size));
      if (found == 0) continue;
      out |= found;
      at += size - 1;
      break;
    }
  }
  return whole.contains("TOTAL") ? out | says::kTotal : out;
}

bool has_note_in_brackets(std::string_view cell) { return !parts_of_cell(cell).note.empty(); }

}  // namespace baolian::input
