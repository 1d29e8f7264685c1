/// Runs the counter for a message that the office has admitted.
///
/// Threads: safe for concurrent use. Messages about one stay wait for each other.
#pragma once

#include <string>

#include "node/claims/hospital/counter/counter_routes.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/regions/office/office_stays.h"
#include "node/regions/protocol/proved_message.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node::regions {

struct AdmittedMessage : ProvedMessage {
  Hospital hospital = {};
  Request request = {};
};

class OfficeCounter {
 public:
  /// All arguments but `previews` outlive this object.
  OfficeCounter(const Previewer& previews, Counter& counter, const ReportedStays& reported,
                LetterCounter& letters)
      : services_(previews.services),
        previews_(previews),
        counter_(counter),
        reported_(reported),
        letters_(letters) {}

  /// `call`: of the office's gateway.
  Answer answer(const ApiCall& call, const AdmittedMessage& sent);

 private:
  Result<Answer> run(const ApiCall& call, const AdmittedMessage& sent);
  Result<Answer> cover(const ApiCall& call, const AdmittedMessage& sent) const;
  Result<Answer> preview(const ApiCall& call, const AdmittedMessage& sent) const;
  Result<Answer> take_bill(const ApiCall& call, const AdmittedMessage& sent, OfficeStay stay);
  Result<Answer> refuse_bill(const ApiCall& call, const OfficeStay& stay,
                             const fhir::Discharge& discharge,
                             const DischargeOutcome& outcome) const;
  Result<Answer> leave(const ApiCall& call, const AdmittedMessage& sent, OfficeStay stay);
  Result<Answer> print(const ApiCall& call, const AdmittedMessage& sent, const OfficeStay& stay);
  /// `outcome`: of a `bill`, which waits for the insurers until `end`.
  Result<Answer> show(const ApiCall& call, const OfficeStay& stay,
                      const DischargeOutcome* outcome = nullptr,
                      std::chrono::steady_clock::time_point end = {});
  Answer with_split(const OfficeStay& stay, std::uint32_t version, Split split) const;

  const Services& services_;
  const Previewer previews_;
  Counter& counter_;
  const ReportedStays& reported_;
  LetterCounter& letters_;
  KeyLocks<Salt> stays_;
};

}  // namespace baolian::node::regions
