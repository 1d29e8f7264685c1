/// Finds rows of the chain by a record or a person, which their keys do not have. The index only
/// grows, so readers check what they find against the state. A reader on another thread than the
/// dispatcher's first calls ClaimIndex::wait_for_records().
#pragma once

#include <optional>
#include <vector>

#include "contracts/claims/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class Changes;
struct Person;

/// Reads all records, stays and claims of the chain. Only for the event loop, as is
/// index_records().
void build_record_index(const Services& services);
void index_records(const Services& services, const ledger::Event& event);
/// Adds the rows that a refused access to the record needs.
void index_refused_record(const Services& services, const RecordId& id, Changes& changes);
/// The first part of a key in the indexes by person.
Salt key_of_person(const Services& services, const contracts::SubjectId& care);

/// Bill, listed records and papers.
std::vector<RecordId> records_of(const contracts::ClaimState& claim);
/// All claims that name the record, and those that did. Reads all claims while the index is built.
std::vector<ClaimId> claims_of_record(const Services& services, const RecordId& record);
/// Whether the newest bill of the stay has no invoice (protocol version 3). The chain does not show
/// why, so the earlier versions may be another person's.
bool is_reversed_stay(const ledger::StateReader& state, const EncounterId& stay);
/// Whether the record is the bill of such a stay, a record of one of its versions or a paper.
bool is_of_reversed_stay(const Services& services, const RecordId& record);
/// Whether the index knows the record as the source of an earlier version of a bill.
bool is_replaced_source(const Services& services, const RecordId& record);
/// The stay of this institution whose present report has this bill.
std::optional<EncounterId> stay_of_bill(const Services& services, const RecordId& bill);
/// The care pseudonym of a record's person. The chain has none for a bill without a claim; then
/// its hospital gives Pseudonyms::local().
std::optional<contracts::SubjectId> person_of_record(const Services& services, const RecordId& id,
                                                     const contracts::RecordState& record);
/// The records for which person_of_record() gives or gave one of a person's pseudonyms.
struct RecordsOfVisits {
  /// Pseudonyms of the chain that have records, the oldest first. Always the old key's.
  std::vector<contracts::SubjectId> visits;
  std::vector<contracts::SubjectId> local;  ///< Pseudonyms::all_local()
  std::vector<RecordId> records;
  /// Not in `visits`, because their lists also have records that this node does not show.
  std::vector<contracts::SubjectId> shared;
  bool is_own_part = false;  ///< of shown_records()

  bool has(const std::optional<contracts::SubjectId>& subject) const;
};
Result<RecordsOfVisits> records_of_visits(const Services& services, const Person& person);
/// The same for an answer to the person. If hides_other_hospitals(), it has only own records.
Result<RecordsOfVisits> shown_records(const Services& services, const Person& person);
/// Whether this institution may see who else accessed the record: it has registered the record, or
/// takes part in a claim that names it. Unless hides_other_hospitals(), a received copy counts.
bool is_own_record(const Services& services, const RecordId& id);
/// The records of one pseudonym.
Result<std::vector<RecordId>> records_of_subject(const Services& services,
                                                 const contracts::SubjectId& subject);
/// Refused accesses do not count.
bool was_accessed(const ledger::Chain& chain, const RecordId& record);

}  // namespace baolian::node
