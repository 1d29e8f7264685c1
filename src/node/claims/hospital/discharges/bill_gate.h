/// The checks that the newest bill of a stay passes before it is reported, on every route
/// (docs/spec/counter.md, "Faults of the bill").
///
/// Threads: safe for concurrent use.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/discharges/reported_stays.h"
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

/// The code with which a bill is rejected for its faults.
inline constexpr const char* kBillHasFaults = api_code_name(ApiCode::bill_has_faults);
/// The message of that rejection. It quotes the bill, so it is only for the client that sent it.
std::string faults_message(const std::vector<BillFault>& faults);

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

  /// The lock of one stay, for a change that reports nothing. Returns: Errc::busy.
  Result<Locked> lock_number(std::string_view stay_number);

  struct Findings {
    /// Why the bill may be wrong, or be paid beside its original. A person decides.
    std::vector<BillFault> faults;
    /// The number of a stay that has the person, the time and an invoice number of this bill.
    std::optional<std::string> original;
  };
  /// `file`: the bills that go before this one. Requires: the bill is not the reported one.
  Result<Findings> check(const Locked& locked, const fhir::Discharge& discharge,
                         const ReportedStays::Place& place, const StaysOfFile& file) const;

 private:
  const Services& services_;
  const ReportedStays& reported_;
  KeyLocks<Hash> locks_;
  Mutex indexing_;
};

}  // namespace baolian::node
