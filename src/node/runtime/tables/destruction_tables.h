/// Tables for the destruction of erased records (node/erasure).
#pragma once

#include <string>
#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Of the index of records: all erased records of the chain, and all its claims. kClaimsOfPolicies
/// lacks the claims of other hospitals.
inline constexpr Table<RecordId, Mark> kErasedRecords{121, "erased_records", TableClass::index};
inline constexpr Table<std::pair<PolicyId, ClaimId>, Mark> kAllClaimsOfPolicies{
    122, "all_claims_of_policies", TableClass::index};
/// Records of which this store has nothing left. A restore that adds rows empties the table.
inline constexpr Table<RecordId, Mark> kFinishedDestructions{123, "finished_destructions",
                                                             TableClass::transient};
/// The bill of each report that this node sealed, accepted or not, by stay, source document and
/// record list.
inline constexpr Table<std::pair<EncounterId, std::pair<RecordId, Commitment>>,
                       contracts::RecordRef>
    kSealedReports{127, "sealed_reports", TableClass::transient};
/// A report or correction that the chain may lack.
struct UncheckedReport {
  Version<1> version;
  contracts::RecordRef bill;
  Commitment commitment;
  RecordId source;
  std::string person;

  FIELDS(UncheckedReport){
      FIELD(bill, "record and version"),
      FIELD(commitment, "to the sealed bill"),
      FIELD(source, "the document as it came"),
      FIELD(person, at_most(1024), "ID number"),
  };
};
/// By time of sealing and record list.
inline constexpr Table<std::pair<TimeMs, Commitment>, UncheckedReport> kUncheckedReports{
    152, "unchecked_reports", TableClass::transient};
/// The doubt that a data officer must decide now, and those that one has decided.
inline constexpr Table<RecordId, std::string> kHeldDestructions{128, "held_destructions",
                                                                TableClass::transient};
inline constexpr Table<std::pair<RecordId, Hash>, Mark> kDecidedDoubts{129, "decided_doubts",
                                                                       TableClass::transient};

}  // namespace baolian::node
