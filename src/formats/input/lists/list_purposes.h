/// What each command reads of a list of persons, and which values contradict it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "formats/input/lists/synonyms.h"

namespace baolian::input {

enum class ListColumn : std::uint8_t {
  number,
  name,
  birth,
  amount,
  premium_class,
  from,
  guardian,
  source,
  payer,
  change,
  county,
  to,
  status,
  document,
  country,
  family,
  liability,
  expense,
  paid,
  pre_existing,
};
/// As --columns takes them. Each is also a kind of heading in synonyms.txt.
inline constexpr std::array<std::string_view, 20> kListColumnNames{
    "number",  "name",   "birth",     "amount",  "class", "from",        "guardian",
    "source",  "payer",  "change",    "county",  "to",    "status",      "document",
    "country", "family", "liability", "expense", "paid",  "pre_existing"};

enum class ListPurpose : std::uint8_t {
  imports,
  enrols,  ///< the persons, on the command's terms
  consents,
  premiums,
  ends,
  deaths,
  unpaid,      ///< policies that never began
  no_consent,  ///< the same
  balances,
  one_person,
  codes,  ///< one-time codes beside the numbers
};

/// By ListPurpose, as `sender save --for` takes them.
inline constexpr std::array<std::string_view, 11> kListPurposeNames{
    "import", "enrol",      "agreed",   "received", "end",  "deaths",
    "unpaid", "no_consent", "balances", "payee",    "codes"};
constexpr std::string_view purpose_name(ListPurpose purpose) {
  return kListPurposeNames.at(static_cast<std::size_t>(purpose));
}

struct PurposeRules {
  /// Besides number, name, change, status, document and country.
  std::vector<ListColumn> reads{};
  /// Further kinds of headings that are read.
  std::vector<std::pair<std::string_view, ListColumn>> reads_as{};
  /// Kinds that it need not read, besides the particulars of persons.
  std::vector<std::string_view> passes{};
  Says changes = says::kJoins | says::kStays | says::kNothing;  ///< that agree with it
  Says other_changes = says::kLeaves | says::kQuits | says::kDies;
  Says yes = says::kYes;  ///< as a status
  Says no = says::kNo | says::kNotAgreed | says::kNotPaid;
  /// False: it takes a test person's number with a wrong check character, which can have a policy.
  bool is_strict = false;

  bool ends_cover() const { return (changes & says::kLeaves) != 0; }
};
const PurposeRules& rules_of(ListPurpose purpose);

/// The name of a column in --columns.
std::string_view meaning_of(ListColumn column, ListPurpose purpose);
std::vector<ListColumn> columns_read_for(ListPurpose purpose);
std::vector<std::string_view> meanings_for(ListPurpose purpose);

}  // namespace baolian::input
