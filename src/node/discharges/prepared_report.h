/// Types that the files of DischargeReporter share.
#pragma once

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "node/discharges/discharge_reporter.h"

namespace baolian::node {

/// Whether the network may have taken nothing: no block came in time.
inline bool is_unanswered(const Error& error) {
  return error.code == Errc::not_certified || error.code == Errc::timed_out;
}

inline bool is_duplicate(const std::string& code) {
  return code == contracts::code_name(contracts::Code::invoice_already_reported) ||
         code == contracts::code_name(contracts::Code::encounter_already_reported);
}

/// The stay of a bill, without its records.
inline UnfiledEncounter stay_without_records(const EncounterId& id,
                                             const contracts::ClaimPayload& bill) {
  UnfiledEncounter out;
  out.encounter = id;
  out.person = vault::normalize_person_id(bill.person.value);
  out.admitted_day = bill.admitted_day;
  out.discharged_day = bill.discharged_day;
  return out;
}

/// A client that got no answer in time sends its file again while the first call still runs.
/// Without turns the chain would refuse the second report, and the client would believe it. A turn
/// lasts for all attempts of report_file(): between them, a stay can be half corrected.
class DischargeReporter::Turn {
 public:
  explicit Turn(DischargeReporter& reporter) : reporter_(reporter) { of_thread = this; }
  ~Turn();
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;

  /// Waits for those of the stays that it does not hold yet. False if that takes too long.
  bool take(const std::vector<fhir::Discharge>& discharges);

  static inline thread_local Turn* of_thread = nullptr;

 private:
  DischargeReporter& reporter_;
  std::set<Tag> held_;
};

/// A discharge that is sealed and ready to be sent.
struct DischargeReporter::Prepared {
  UnfiledEncounter stay;
  contracts::ClaimsReport report;
  std::vector<ledger::Operation> operations;  // registrations first, the report last
  std::vector<std::string> problems;
  std::string note;                       ///< for the clerk, once the bill is reported
  std::optional<EarlierReport> corrects;  ///< the report that claims.amend_discharge takes back
  std::optional<EarlierReport> amends;    ///< the report of which this is the next version
  std::optional<BillTotals> totals;       ///< since protocol version 3
  BillHashes hashes;
  bool is_copy = false;  ///< of another stay's bill: only the earlier report is taken back
  bool is_of_other_person = false;  ///< it reverses the stay, and the bill follows as a new one

  /// Puts the operation that takes back the earlier report before all others.
  void take_back(const EarlierReport& earlier) {
    corrects = earlier;
    const contracts::ClaimsAmendDischarge amendment{{}, earlier.encounter};
    operations.insert(operations.begin(),
                      contracts::make_operation(amendment, crypto::random_id<RequestId>()));
  }
};

}  // namespace baolian::node
