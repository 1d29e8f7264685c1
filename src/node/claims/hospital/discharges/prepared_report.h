/// Types that the files of DischargeReporter share.
#pragma once

#include "contracts/codes.h"
#include "node/claims/hospital/counter/stated_money.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/runtime/submit/pending_outcomes.h"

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

/// A discharge that is sealed and ready to be sent.
struct DischargeReporter::Prepared {
  UnfiledEncounter stay;
  contracts::ClaimsReport report;
  std::vector<vault::SealedRecord> records;   ///< until store_prepared()
  std::vector<ledger::Operation> operations;  // registrations first, the report last
  std::vector<std::string> problems;
  std::string note;                     ///< for the clerk, once the bill is reported
  std::optional<EarlierReport> flags;   ///< its correction is late; no bill is sent
  std::optional<EarlierReport> amends;  ///< the report of which this is the next version
  BillTotals totals;
  BillHashes hashes;
  bool is_copy = false;             ///< of another stay's bill: only the earlier bill is reversed
  bool is_of_other_person = false;  ///< it reverses the stay, and the bill follows as a new one
};

/// A stay of a file, from its checks until its outcome.
struct DischargeReporter::Open {
  Prepared prepared;
  DischargeOutcome outcome;
  Hash bill;  ///< as in MessageStay
  std::optional<Error> error;
  std::optional<EnteredBill> entered;
  std::optional<std::string> original;  ///< of BillGate::Findings
  bool is_settled = true;               ///< nothing must be sent
  bool is_new = false;                  ///< the chain had none of its invoices
  bool is_refused_by_order = false;     ///< or waits for it, so the checks have not seen it
  bool awaits_cover = false;            ///< a visit whose cover is not known yet
  PendingOutcomes answer;
};

/// For the stays that the message has, but the node cannot take. `valid`: the others.
void note_unread(const std::vector<fhir::SkippedStay>& skipped,
                 const std::vector<fhir::Discharge>& valid, InboxMessage& message);
MoneyMessage money_message(const Hash& id, const BillRequest& request,
                           const CounterOptions& counter, const fhir::Discharge& discharge);
void reject_for_faults(DischargeOutcome& outcome, std::vector<BillFault> faults);
void reject(DischargeOutcome& outcome, contracts::Code code, std::string message);
/// The result for a correction that came after an insurer had decided on a claim of the stay.
void refuse_late(DischargeOutcome& outcome);

}  // namespace baolian::node
