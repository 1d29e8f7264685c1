#include "node/persons/correspondence/claimant_index.h"

#include <sstream>

#include "node/runtime/store/tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

std::set<std::string> lines_of(const std::string& text) {
  std::set<std::string> out;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) out.insert(line);
  return out;
}

template <typename Id>
Result<std::set<std::string>> lines(const LocalStore& store, const Table<Id, std::string>& table,
                                    const Id& id) {
  TRY(const std::optional<std::string> text, store.get(table, id));
  return lines_of(text.value_or(""));
}

}  // namespace

void ClaimantIndex::keep_number(const Hash& of, const std::string& person, bool is_synced) const {
  const std::string number = vault::normalize_person_id(person);
  if (const auto known = find_number(of); known && *known == number) return;
  if (is_synced) return store_.put(kPersons, of, number);
  Changes changes;
  changes.put(kPersons, of, number);
  store_.commit_later(std::move(changes));
}

Result<std::string> ClaimantIndex::find_number(const Hash& of) const {
  TRY(const std::optional<std::string> number, store_.get(kPersons, of));
  if (!number) return fail(Errc::not_found, "the person of " + of.hex() + " is not known here");
  // Programs of release 0.1 kept the number as the hospital had typed it.
  return vault::normalize_person_id(*number);
}

Result<void> ClaimantIndex::keep_corrected(const EncounterId& stay,
                                           const std::vector<RecordId>& records,
                                           const std::string& person) const {
  TRY(std::set<std::string> names, lines(store_, kReplacedRecords, stay));
  for (const RecordId& record : records) names.insert(record.hex());
  std::string text;
  for (const std::string& name : names) text += name + "\n";
  Changes changes;
  changes.put(kReplacedRecords, stay, text);
  for (const std::string& name : names) {
    TRY(const RecordId record, RecordId::from_hex_text(name));
    changes.put(kLaterPersons, record, person + "\n");
  }
  store_.commit(std::move(changes));
  return ok();
}

Result<std::set<std::string>> ClaimantIndex::later_persons(const RecordId& record) const {
  return lines(store_, kLaterPersons, record);
}

bool ClaimantIndex::is_of_other_person(const EncounterId& stay, const RecordId& bill) const {
  const auto later = later_persons(bill);
  if (later && later->empty()) return false;
  auto first = get(bill);
  if (!first && first.error().code == Errc::not_found) first = get(stay);
  return !later || !first || *later != std::set{*first};
}

Result<std::map<RecordId, std::set<std::string>>> ClaimantIndex::corrected() const {
  TRY(const auto rows, store_.scan(kLaterPersons, std::nullopt, LocalStore::kAllRows));
  std::map<RecordId, std::set<std::string>> out;
  for (const auto& [record, text] : rows) out.emplace(record, lines_of(text));
  return out;
}

}  // namespace baolian::node
