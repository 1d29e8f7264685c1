/// Finds who accessed data about a person.
///
/// The chain connects a bill with a pseudonym when its first claim is filed. Accesses before that
/// are only in the list of the record, so the lists about the person lack them. They also lack all
/// accesses to a bill that led to no claim. Only the institution that reported such a bill knows
/// whose it is: its node adds these accesses, and tells an authority. Others name that institution.
/// The same holds for a corrected report, if the chain does not show to whom. Refusals are
/// found in the node's index, because the chain lists them only by the institution that asked.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/audit/person/inquiry.h"
#include "node/records/access/record_index.h"

namespace baolian::node {

struct PersonAccesses {
  AccessList accesses;               ///< with refused ones
  std::vector<ledger::LogId> lists;  ///< complete lists that have the accesses
  /// Reported bills without a claim that were accessed and whose persons this node does not know.
  std::vector<InstitutionId> left_out;
  /// Of stays that this hospital reversed for their wrong person, and reported again for this one.
  std::set<RecordId> inherited;
  /// Bills that this hospital reversed and that may be the person's. Their accesses are left out.
  std::set<RecordId> in_doubt;
  /// Of all bills, also those without an access in the period. Empty without the person's number.
  std::map<RecordId, PersonCorrection> corrections;
  bool has_claim = false;
  std::size_t bills_without_claim = 0;
  /// Height and leaf of refusals that are only in lists about many persons.
  std::vector<std::pair<Height, std::uint32_t>> unproved;
};

/// Both functions require ClaimIndex::wait_for_records(). Returns: errors of the local store.
/// With the normalized `number`, the rows get their `correction`.
Result<PersonAccesses> find_accesses(const Services& services, const RecordsOfVisits& person,
                                     const audit::Window& window, const Inquiry& inquiry = {},
                                     const std::string& number = {});
/// Whether the chain or this institution connects a record with the person.
Result<bool> has_record(const Services& services, const RecordsOfVisits& person);
/// What this institution tells an authority. Without a person: what holds for all persons who are
/// not among persons_with_stated_bills().
Result<StatedBills> stated_bills(const Services& services, const RecordsOfVisits& person,
                                 const std::string& number);
/// The numbers in a group about whose bills this institution may know more than the chain.
Result<std::set<std::string>> persons_with_stated_bills(const Services& services,
                                                        std::uint16_t group);
/// The row of `left_out` for PersonAccesses::in_doubt, without the ids.
v1::LeftOutRow reversed_bills_row(const Services& services);
/// Says in `left_out` if this node cannot derive the pseudonyms of some years.
void add_lost_keys(const Services& services, std::vector<v1::LeftOutRow>& left_out);
/// The same, and whether it leaves out other hospitals.
void add_unseen_visits(const Services& services, std::vector<v1::LeftOutRow>& left_out);

/// Adds to `accesses` this authority's staff who read letters or decisions of these claims, and to
/// `gaps` the periods that its staff log has lost.
Result<void> add_own_staff(const Services& services,
                           const std::function<bool(const contracts::ClaimState&)>& is_asked,
                           const audit::Window& window, std::vector<v1::ShownAccess>& accesses,
                           v1::AccessGaps& gaps,
                           const std::map<RecordId, PersonCorrection>& corrections = {});
/// The chain has no names. Adds those of own members, and of the regions to which bills were sent.
void add_known_names(const ApiCall& call, std::vector<v1::ShownAccess>& accesses);

}  // namespace baolian::node
