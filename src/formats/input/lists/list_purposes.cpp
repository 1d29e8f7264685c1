#include "formats/input/lists/list_purposes.h"

#include <map>

namespace baolian::input {
namespace {

PurposeRules rules_of_enrolment(std::vector<ListColumn> reads,
                                std::vector<std::string_view> passes) {
  using enum ListColumn;
  return {.reads = std::move(reads),
          .reads_as = {{"consent_status", status},
                       {"payment_status", status},
                       {"cover_status", status}},
          .passes = std::move(passes),
          .yes = says::kYes | says::kAgreed | says::kPaid | says::kJoins | says::kStays |
                 says::kRetires,
          .is_strict = true};
}

PurposeRules rules_of_import() {
  using enum ListColumn;
  PurposeRules out = rules_of_enrolment(
      {birth, amount, premium_class, from, guardian, source, payer, county, to, family},
      {"remark"});
  out.reads_as.insert(
      out.reads_as.end(),
      {{"due", amount}, {"change_day", from}, {"leaving_day", to}, {"death_day", to}});
  return out;
}

/// `kind`: of the day on which cover ends for this reason.
PurposeRules rules_of_end(std::string_view kind, Says reasons, Says other_reasons) {
  using enum ListColumn;
  return {.reads = {to},
          .reads_as = {{"change_day", to}, {kind, to}},
          .passes = {"amount", "due", "class", "source"},
          .changes = says::kLeaves | reasons,
          .other_changes = says::kJoins | other_reasons,
          .yes = says::kYes | says::kLeaves | reasons,
          .no = says::kNo | says::kNotAgreed};
}

PurposeRules rules_of_deaths() {
  PurposeRules out = rules_of_end("death_day", says::kDies, says::kQuits);
  for (const char* kind : {"leaving_reason", "reason"})
    out.reads_as.emplace_back(kind, ListColumn::status);
  out.yes = says::kYes | says::kDies;
  return out;
}

/// The list names those who did not do something, so a status must say that.
PurposeRules rules_of_lapse(std::string_view kind, Says done, Says not_done) {
  using enum ListColumn;
  return {.reads_as = {{kind, status}},
          .passes = {"due", "class", "source"},
          .changes = says::kLeaves | says::kQuits,
          .other_changes = says::kJoins,
          .yes = says::kNo | not_done,
          .no = done};
}

}  // namespace

const PurposeRules& rules_of(ListPurpose purpose) {
  using enum ListColumn;
  static const std::map<ListPurpose, PurposeRules> kRules{
      {ListPurpose::imports, rules_of_import()},
      {ListPurpose::enrols, rules_of_enrolment({source}, {"remark", "amount", "due", "class",
                                                          "from", "to", "change_day"})},
      {ListPurpose::consents,
       {.reads = {guardian},
        .reads_as = {{"consent_status", status}, {"cover_status", status}},
        .passes = {"amount", "due", "class", "source", "from"},
        .yes = says::kYes | says::kAgreed | says::kJoins | says::kStays}},
      {ListPurpose::premiums,
       {.reads = {amount, source},
        .reads_as = {{"payment_status", status}},
        .passes = {"class", "from", "to"},
        .yes = says::kYes | says::kPaid}},
      {ListPurpose::ends, rules_of_end("leaving_day", says::kQuits | says::kRetires, says::kDies)},
      {ListPurpose::deaths, rules_of_deaths()},
      {ListPurpose::unpaid, rules_of_lapse("payment_status", says::kPaid, says::kNotPaid)},
      {ListPurpose::no_consent, rules_of_lapse("consent_status", says::kAgreed, says::kNotAgreed)},
      {ListPurpose::balances,
       {.reads = {liability, expense, paid, pre_existing},
        .yes = says::kYes | says::kJoins | says::kStays}},
      {ListPurpose::one_person,
       {.yes = says::kYes | says::kJoins | says::kStays, .is_strict = true}},
      {ListPurpose::codes, {.yes = says::kYes | says::kAgreed | says::kJoins | says::kStays}},
  };
  return kRules.at(purpose);
}

std::string_view meaning_of(ListColumn column, ListPurpose purpose) {
  if (column == ListColumn::number && purpose == ListPurpose::balances) return "person";
  return kListColumnNames.at(static_cast<std::size_t>(column));
}

std::vector<ListColumn> columns_read_for(ListPurpose purpose) {
  using enum ListColumn;
  std::vector<ListColumn> out{number, name};
  for (const ListColumn column : rules_of(purpose).reads) out.push_back(column);
  out.insert(out.end(), {change, status, document, country});
  return out;
}

std::vector<std::string_view> meanings_for(ListPurpose purpose) {
  std::vector<std::string_view> out;
  for (const ListColumn column : columns_read_for(purpose))
    out.push_back(meaning_of(column, purpose));
  return out;
}

}  // namespace baolian::input
