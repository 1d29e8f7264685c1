/// Evidence for people, in one language: the summary, a row for each access or step, and every fact
/// with names instead of ids. A view of a verified file; nothing here is part of the file format.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "ledger/evidence/evidence_directory.h"
#include "ledger/evidence/evidence_speaker.h"

namespace baolian::ledger {

enum class Language : std::uint8_t { en = 0, zh = 1 };
constexpr auto enum_names(Language) { return std::array<std::string_view, 2>{"en", "zh"}; }

class EvidenceReport {
 public:
  /// Columns: time, who, what, purpose, basis, outcome.
  static constexpr std::size_t kColumns = 6;
  using Row = std::array<std::string, kColumns>;

  /// `evidence` is Verification::shown. `evidence` and `genesis` must outlive the report.
  EvidenceReport(const Evidence& evidence, const Genesis& genesis, Language language);

  /// What is proved, about whom, for which period, whether it is complete, and what is not proved.
  std::vector<std::string> summary() const;
  /// Which validators certified the block.
  std::vector<std::string> certificate() const;
  std::vector<std::string> limits() const;

  Row headings() const;
  /// One row for each access or step. All entries of one request for a record share a row.
  std::vector<Row> rows() const;
  /// The facts of each entry, one line a fact.
  std::vector<std::vector<std::string>> facts() const;

 private:
  using Group = std::vector<const FactGroup*>;

  std::string pick(const TwoTexts& texts) const;
  std::string word(std::string_view kind, const std::string& value) const;
  std::string reason(const std::string& code) const;
  std::string institution(const std::string& id) const;
  std::string roles(const Directory::Entry* member) const;
  std::string sender(const std::string& key) const;
  std::string signer(const std::string& key) const;
  const Directory::Entry* member_in(const FactGroup& facts, std::string_view name) const;
  std::string for_whom(const FactGroup& facts) const;
  std::string shown_value(const FactGroup& group, const Fact& fact) const;
  std::string shown_by(const std::string& by) const;
  std::string fact_line(const FactGroup& group, const Fact& fact) const;

  Row row_of(const Group& group) const;
  std::string who(const FactGroup& facts) const;
  std::string what(const FactGroup& facts) const;
  std::string basis(const FactGroup& facts) const;
  std::string outcome(const Group& group) const;
  std::string outcome_of_access(const Group& group) const;

  const Evidence& evidence_;
  Language language_;
  bool began_with_version_1_;
  Directory directory_;
  Speaker speaker_;
};

}  // namespace baolian::ledger
