/// What a hospital's node needs for the next version of a bill.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/claims/payload.h"
#include "formats/fhir/fhir.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/runtime/store/stored_bills.h"
#include "vault/envelope.h"

namespace baolian::node {

/// What the clerk at a counter, or the hospital's system, adds to a bill.
struct CounterOptions {
  bool is_present = false;  ///< the request comes from the counter
  std::optional<std::uint64_t> refund{};
  bool is_of_other_person = false;  ///< the version reverses a stay that named the wrong person
  /// By the patient in all, less refunds that were handed out.
  std::optional<std::uint64_t> paid{};
  bool is_above_bill = false;
  bool is_refund_confirmed = false;  ///< the refund may lower the receipt
};

/// Sets the bill's details that the counter states, and returns its amounts with those of the
/// earlier versions. A correction does not bring a patient back to the counter, but the discharge
/// after an interim bill does. Returns: Errc::bad_argument for a refund that cannot be.
Result<BillTotals> add_version(const Services& services,
                               const std::optional<EarlierReport>& earlier,
                               const CounterOptions& counter, contracts::ClaimPayload& bill);

/// Only total and open amount.
claims::BillVersion amounts_of(const contracts::ClaimPayload& bill);

/// Whether the stay was reversed because it named the wrong person.
bool is_of_wrong_person(const Services& services, const contracts::EncounterState& stay);

std::string wrong_person_advice(const EncounterId& other);
/// For the bill of the right person.
std::string wrong_person_note(bool is_at_counter);
/// For a bill that is refused because the stay with this number has one of its invoices.
std::string taken_invoice_advice(const std::string& number);

/// The invoices of the reported bill that the file has neither as valid nor as cancelled. They
/// would count as reversed, although the file may only be meant to add to them.
std::vector<std::string> dropped_invoices(const BillTotals& reported, const fhir::Discharge& next);

/// Adds a sentence to the message of an outcome.
void add_to_message(std::string& message, const std::string& sentence);

/// The version that reverses a stay of `person`. It has nothing else of `bill` but its times.
fhir::Discharge reversal_of(const contracts::ClaimPayload& bill, const std::string& person);

contracts::ClaimsAmend as_amendment(const contracts::ClaimsReport& report, const EncounterId& stay);

/// The vault has one file for each version, and several attempts can compete for the next one. So a
/// sealed version waits in the local store until the chain shows which one it took.
void keep_unplaced(const Services& services, const vault::SealedRecord& bill);
/// Moves the registered version into the vault, and erases the attempts that lost.
void place_bill(const Services& services, const contracts::RecordRef& record);
/// For a version that an erasure overtook. Nothing else would find its source documents.
void drop_refused_version(const Services& services, const contracts::PayloadRef& bill,
                          const std::vector<contracts::RecordRef>& sources);

/// The text of an error of the network, for a request that has done something all the same.
std::string cause_of(const Error& error);

}  // namespace baolian::node
