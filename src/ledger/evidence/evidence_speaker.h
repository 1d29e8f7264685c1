/// Fills the numbered text templates of evidence files and looks up names. Only for
/// ledger/evidence.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/evidence/evidence_texts.h"

namespace baolian::ledger {

/// The same text in both languages, as an argument or as a row of a table.
struct TwoTexts {
  std::string en;
  std::string zh;
};

/// The text for {name} in a template.
struct TextArgument {
  TextArgument(std::string_view key, TwoTexts two) : name(key), texts(std::move(two)) {}
  /// The same text in both languages.
  TextArgument(std::string_view key, const std::string& both) : name(key), texts{both, both} {}

  std::string_view name;
  TwoTexts texts;
};
using TextArguments = std::vector<TextArgument>;

/// Writes texts of one version. Version 2 contains all rows of version 1 that it does not replace.
class Speaker {
 public:
  /// Requires: a known version.
  explicit Speaker(std::uint16_t texts);

  Sentence say(std::uint16_t number, const TextArguments& arguments = {}) const;
  /// One fact with its label, from the texts of its value and of `by`.
  Sentence say_fact(const Fact& fact, TwoTexts shown, TwoTexts by) const;

  /// The texts of a name from the names table; the name itself if it is not there.
  TwoTexts name(std::string_view name) const;
  /// The texts of "kind=value" from the names table; nullopt if it is not there.
  std::optional<TwoTexts> value(std::string_view kind, std::string_view value) const;
  /// The same with `otherwise` in both languages if it is not there.
  TwoTexts value_or(std::string_view kind, std::string_view text,
                    const std::string& otherwise) const {
    return value(kind, text).value_or(TwoTexts{otherwise, otherwise});
  }

 private:
  const TextTemplate& text(std::uint16_t number) const;
  const NameText* find_name(std::string_view name) const;

  std::uint16_t texts_;
};

/// The first fact of this name; nullptr if there is none.
const Fact* find_fact(const FactGroup& group, std::string_view name);

/// The text in double quotes, with a backslash before each double quote and backslash.
std::string in_quotes(std::string_view value);

/// A value for use in a sentence. It is quoted unless it is a plain word, so that a text entered by
/// a user cannot look like further facts with their own labels.
std::string quoted_unless_plain(std::string_view value);

}  // namespace baolian::ledger
