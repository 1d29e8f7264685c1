/// DischargeReporter: turns the chain's receipts into the outcome of a discharge.
#include "contracts/codes.h"
#include "contracts/events.h"
#include "node/claims/hospital/counter/split.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stay_persons.h"

namespace baolian::node {
namespace {

/// For a rejection by the chain of which this node knows only the code.
std::string rejection_message(std::uint16_t code) {
  if (contracts::Code{code} == contracts::Code::invoice_already_reported) {
    return "an invoice of this bill was reported with another stay; check its code and number, or "
           "correct that stay first";
  }
  const contracts::CodeEntry* const known = contracts::find_code(code);
  if (known == nullptr) return "the chain refused the report";
  return std::string(known->sentence) + " " + std::string(known->advice);
}

/// Names the stay that has an invoice of a refused report; empty if there is none.
std::string holder_message(const Services& services, const ReportedStays& reported,
                           const DischargeOutcome& refused) {
  if (waits_for_invoice(services, refused.taken_invoices)) {
    return "the invoice was reported for another person, and that bill is reversed. It is free "
           "once that person's insurers have decided again; this node then reports the bill";
  }
  const auto holder =
      reported.holder_of(refused.taken_invoices, refused.encounter, refused.encounter_number);
  return holder ? taken_invoice_advice(*holder) : "";
}

void add_notes_on_claims(const Services& services, const EncounterId& stay,
                         const ClaimFiler::Fileable& left, DischargeOutcome& result) {
  for (const InstitutionId& insurer : left.gone) {
    add_to_message(result.message,
                   institution_name(services.state(), insurer) +
                       " was removed from the network or suspended, so no claim was filed there: "
                       "tell the person to ask that insurer");
  }
  if (!left.own_policies.empty()) add_to_message(result.message, kOwnPolicyNote);
  if (result.claims.size() > 1 && has_equal_ranks(services.state(), stay)) {
    add_to_message(result.message,
                   "equal ranks: policy ids decide which of two policies pays first, and the other "
                   "order can give another total, so tell the insurers");
  }
}

}  // namespace

StayOutcome outcome_of_stay(std::size_t invoices, std::size_t claims,
                            const ClaimFiler::Fileable& left) {
  const bool is_reversed = invoices == 0;
  // A consent would give a reversed stay no claim.
  const char* const without_claim = left.lacks_consent && !is_reversed ? "invited" : "unfiled";
  return {claims > 0 ? "filed" : without_claim, is_reversed};
}

void reject(DischargeOutcome& outcome, contracts::Code code, std::string message) {
  outcome.outcome = "rejected";
  outcome.code = std::string(contracts::code_name(code));
  outcome.message = std::move(message);
}

void reject_for_faults(DischargeOutcome& outcome, std::vector<BillFault> faults) {
  outcome.outcome = "rejected";
  outcome.code = kBillHasFaults;
  outcome.message = faults_message(faults);
  outcome.faults = std::move(faults);
}

void refuse_late(DischargeOutcome& outcome) {
  reject(outcome, contracts::Code::payable_already_decided,
         "the stay was reported with other content, and an insurer has decided on it. The "
         "correction is not taken; the insurers see that there is one, and their staff speaks "
         "with you");
}

void DischargeReporter::conclude_flag(const Prepared& prepared, const ledger::Receipt& receipt,
                                      DischargeOutcome& result) const {
  if (receipt.status != ledger::ReceiptStatus::applied) {
    return reject(result, contracts::Code{receipt.code}, rejection_message(receipt.code));
  }
  refuse_late(result);
  // flag_late_correction() has named the person of the correction.
  const EarlierReport& report = *prepared.flags;
  if (const auto person = stores_.claimants.find(report.state.payload.record)) {
    stores_.claimants.keep(report.encounter, *person);
  }
  stores_.reported.keep_late_bill(report.state.record_list, prepared.hashes.bill);
}

/// What differs for the next version of a bill.
void DischargeReporter::conclude_amendment(const Prepared& prepared, const ledger::Receipt& receipt,
                                           DischargeOutcome& result) {
  const auto amended = contracts::find_event<contracts::EncounterAmended>(receipt);
  if (contracts::Code{receipt.code} == contracts::Code::invoice_frozen) {
    result.message =
        "an insurer decided while this node was away, and has not sent the amounts yet; send the "
        "correction again later";
  }
  if (contracts::Code{receipt.code} == contracts::Code::record_erased) {
    drop_refused_version(services_, prepared.report.payload, prepared.stay.records);
  }
  if (!amended) return;
  place_bill(services_, {prepared.report.payload.record, amended->payload_version});
  stores_.stays.keep(prepared.stay);  // it may have been taken for the stay of a refused report
  services_.store.commit({});
  watch_stay(services_, prepared.stay.encounter);
  result.is_corrected = true;
  if (prepared.is_of_other_person) result.reversed = prepared.amends->state.invoices;
  if (prepared.is_copy) return;
  for (const auto& claim : amended->claims) result.claims.push_back({claim.claim, claim.insurer});
}

void DischargeReporter::conclude(const Prepared& prepared,
                                 const std::vector<OperationOutcome>& outcomes,
                                 DischargeOutcome& result) {
  const OperationOutcome& reported = outcomes.back();
  result.encounter = prepared.stay.encounter;
  result.payload = prepared.report.payload.record;
  result.problems = prepared.problems;
  result.height = reported.height;
  result.leaf = reported.leaf;
  if (prepared.flags) return conclude_flag(prepared, reported.receipt, result);
  if (prepared.amends) conclude_amendment(prepared, reported.receipt, result);
  if (prepared.is_copy) {
    if (result.is_corrected) result.message += "; the earlier bill of this stay is reversed";
    return;
  }
  if (reported.receipt.status != ledger::ReceiptStatus::applied) {
    result.outcome = "rejected";
    result.code = std::string(contracts::code_name(reported.receipt.code));
    if (contracts::Code{reported.receipt.code} == contracts::Code::encounter_already_reported) {
      result.message =
          "a report with this number exists, and this bill cannot replace it. For a correction, "
          "speak with the insurer; give another stay a number of its own";
    } else if (is_duplicate(result.code)) {
      for (const auto& one : prepared.report.invoices) result.taken_invoices.push_back(one.tag);
      result.message = holder_message(services_, stores_.reported, result);
    }
    if (result.message.empty()) result.message = rejection_message(reported.receipt.code);
    stores_.reported.forget_refused(prepared.hashes.stripped, prepared.stay.encounter);
    stores_.stays.forget(prepared.stay);
    return;
  }
  for (const auto& event : reported.receipt.events) {
    if (const auto filed = contracts::event_as<contracts::Filed>(event)) {
      for (const auto& claim : filed->claims) result.claims.push_back({claim.claim, claim.insurer});
    }
  }
  const ClaimFiler::Fileable left = filings_.find(prepared.stay);
  result.set(outcome_of_stay(prepared.report.invoices.size(), result.claims.size(), left));
  result.message = prepared.note;
  if (result.outcome == "unfiled" && result.message.empty()) result.message = wait_for_keys();
  add_notes_on_claims(services_, prepared.stay.encounter, left, result);
  // A consent may have arrived while the report was in progress.
  filings_.look_at(prepared.stay);
}

/// What a clerk should know about a stay without a claim. Empty if this node has all keys.
std::string DischargeReporter::wait_for_keys() const {
  const std::string& insurers = filings_.insurers_without_key();
  if (insurers.empty()) return "";
  return "this node cannot see yet who is insured with " + insurers +
         "; if this person is, the claim is filed when the node has the pseudonym key";
}

}  // namespace baolian::node
