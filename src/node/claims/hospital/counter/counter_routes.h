/// The requests with which a hospital's counter settles a bill (docs/spec/counter.md).
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/hospital/counter/home_regions.h"
#include "node/claims/hospital/counter/preview.h"
#include "node/claims/hospital/counter/split.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

struct DischargeOutcome;

/// Records that a member of the hospital reads the newest bill of one of its stays.
Result<RecordReading> read_own_bill(const ApiCall& call, const EncounterId& stay,
                                    const contracts::EncounterState& reported);

/// The name on the split's version of the bill. Requires: the look is recorded.
std::string name_of_split(const Services& services, const Split& split);

/// Threads: safe for concurrent use.
class Counter {
 public:
  /// All arguments outlive this object.
  Counter(const SplitReader& splits, const Previewer& previews, const ReportedStays& reported,
          StayLedger& stays, HomeRegions& homes)
      : splits_(splits), previews_(previews), reported_(reported), stays_(stays), homes_(homes) {}

  std::vector<ApiRoute> routes();

  /// The members of a Split. They follow from the bill, so the access is recorded first; one entry
  /// serves a member for 15 minutes. Returns: the errors of SplitReader::read() and of the access.
  Result<Split> show(const ApiCall& call, const EncounterId& stay);

  /// The same after record_looks(). It asks no office.
  Result<Split> certified_split(const ApiCall& call, const EncounterId& stay) const;

  /// One page of the stays with open points. Each has only its split.
  Result<v1::ListStays::Out> list_open(const ApiCall& call, const v1::ListStays::In& in) const;

  /// Returns whether the member has a look at this version of a bill already.
  bool note_look(const ApiCall& call, const Commitment& bill, bool is_recorded);

  /// Waits for the insurers until `end`. `sent`: of check_bill(); none for a reversal.
  Result<v1::ReportedSplit> answer_report(const ApiCall& call, const DischargeOutcome& outcome,
                                          std::chrono::steady_clock::time_point end,
                                          const std::optional<Hash>& sent);
  Result<Cover> cover(const ApiCall& call, const v1::AskCover::In& in) const;
  Result<v1::Leave::Out> leave(const ApiCall& call, const v1::Leave::In& in);

 private:
  Result<v1::NamedPreview> preview(const ApiCall& call, const v1::PreviewBill::In& in) const;
  Result<v1::ReportedSplit> settle(const ApiCall& call, const v1::Settle::In& in);
  Result<v1::ReportedSplit> reverse(const ApiCall& call, const v1::Reverse::In& in);
  struct Settling;
  /// Finds the faults that only the counter stops for.
  Result<void> check_bill(const ApiCall& call, const v1::Settle::In& in, Settling& out) const;
  /// The same for a patient from another region, and makes the task. Returns whether the office has
  /// checked the bill.
  Result<bool> check_at_home(const ApiCall& call, const v1::Settle::In& in,
                             const fhir::Discharge& discharge, Settling& out) const;
  /// nullopt: no other region has to do with the stay.
  Result<std::optional<HomeRegions::Locked>> lock_export(const EncounterId& stay) const;
  /// Asks the insurers that wait for a paper or a person why, but not after `end`.
  void add_reasons(Split& split, std::chrono::steady_clock::time_point end) const;

  const SplitReader splits_;
  const Previewer previews_;
  const ReportedStays& reported_;
  StayLedger& stays_;
  HomeRegions& homes_;
  std::mutex mutex_;  // guards looks_
  /// When an access was recorded, by member and the commitment to a version of a bill.
  std::map<std::pair<MemberId, Commitment>, TimeMs> looks_;
};

}  // namespace baolian::node
