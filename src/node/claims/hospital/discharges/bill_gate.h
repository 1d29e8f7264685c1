/// The checks that a bill passes before it is reported, on every route: the counter, a hospital's
/// system, and kept files (docs/spec/counter.md, "Faults of the bill").
///
/// Threads: safe for concurrent use.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/duplicates/bill_sender.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node {

struct BillFault {
  std::string code;
  std::string text;
  std::string text_zh;
  std::optional<std::uint32_t> invoice{};
  std::optional<std::uint32_t> item{};

  FIELDS(BillFault){
      FIELD(code, at_most(64), "as in docs/spec/counter.md"),
      FIELD(text, at_most(4096), "in English"),
      FIELD(text_zh, at_most(4096), "in Chinese"),
      FIELD(invoice, "index in the bill, from 0"),
      FIELD(item, "index in the bill, from 0"),
  };
};

inline constexpr const char* kDraftReplaced =
    "a newer bill has replaced this draft; nothing was done";

/// The code with which a bill is rejected for its faults.
inline constexpr const char* kBillHasFaults = api_code_name(ApiCode::bill_has_faults);
/// The message of that rejection. It quotes the bill, so it is only for the client that sent it.
std::string faults_message(const std::vector<BillFault>& faults);

/// For a stay's first report. Only the reporter can link the person's policies at all insurers.
std::optional<BillFault> death_fault(const Services& services, const contracts::ClaimPayload& bill);

/// The warning for BillGate::Findings::may_be_older.
BillFault may_be_older_note(const fhir::Discharge& file);

/// Keeps the invoices and items of this version, by which the gate knows it when it comes again.
void index_charges(const Services& services, const EncounterId& stay,
                   const contracts::ClaimPayload& bill, const Hash& version, Changes& changes);

class BillGate {
 public:
  using Locked = KeyLocks<Hash>::Locked;

  /// All arguments outlive this object.
  BillGate(const Services& services, const ReportedStays& reported)
      : services_(services), reported_(reported) {}

  /// Locks the persons, stays and invoices of these bills. The checks see only reports with an
  /// outcome, so the caller holds the lock until it has its own. Requires: a TagScope with the
  /// bills. Returns: Errc::busy; the errors of the local store.
  Result<Locked> lock(const std::vector<fhir::Discharge>& discharges);

  struct Findings {
    /// Why the bill may undo a newer one, or be paid beside its original. A person decides.
    std::vector<BillFault> faults;
    /// The number of a stay that has the person, the time and an invoice number of this bill.
    std::optional<std::string> original;
    /// Nothing shows that the bill is newer than the reported one, and that is no fault here.
    bool may_be_older = false;
    bool is_outdated = false;  ///< a fault says so, and nothing in the file contradicts it
  };
  /// `file`: the bills that go before this one. Requires: the bill is not the reported one.
  Result<Findings> check(const Locked& locked, const fhir::Discharge& discharge,
                         const BillSender& sender, const ReportedStays::Place& place,
                         const StaysOfFile& file) const;

  /// For a bill whose stay a newer file has reported first. That file replaces it only if it would
  /// have passed the checks after this one. Otherwise there is a fault.
  Result<std::optional<BillFault>> check_overtaken(const Locked& locked,
                                                   const fhir::Discharge& discharge,
                                                   const BillSender& sender,
                                                   const EarlierReport& newer) const;
  /// The same for a stay without a report, whose cancellation arrived after this file.
  Result<std::optional<BillFault>> check_cancelled(const Locked& locked,
                                                   const fhir::Discharge& discharge,
                                                   const BillSender& sender) const;
  /// This file may cancel invoices that were never reported, and whose file is still to come.
  void keep_cancelled(const Locked& locked, const fhir::Discharge& cancellation) const;
  /// A file that is refused for its faults still shows that older ones are outdated.
  Result<void> keep_refused(const Locked& locked, const fhir::Discharge& refused,
                            const BillSender& sender) const;

 private:
  Result<void> index_once();

  const Services& services_;
  const ReportedStays& reported_;
  KeyLocks<Hash> locks_;
  Mutex indexing_;
};

}  // namespace baolian::node
