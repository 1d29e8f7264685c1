/// Finds the resources of a Bundle that belong to each stay (docs/spec/bills.md,
/// section 2). Internal to fhir/.
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/result.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/fhir_bundle.h"

namespace baolian::fhir {

/// By the status of an Encounter.
enum class Progress : std::uint8_t { finished, going_on, cancelled, other };

/// A stay and the resources that refer to it, in the order of the Bundle.
struct Stay {
  const BundleEntry* encounter = nullptr;       ///< of a sale: its first Claim
  std::set<const BundleEntry*> encounters;      ///< the stay and its transfers between wards
  std::vector<const BundleEntry*> claims = {};  ///< its bills
  std::set<const BundleEntry*> named_by = {};
  bool has_bill = false;            ///< a Claim or Invoice names it, whether or not that counts
  bool has_cancelled_bill = false;  ///< a credit note may be for that one
  std::optional<Error> refused;     ///< why the stay cannot be read, if already known
  contracts::ReportKind kind = contracts::ReportKind::inpatient_discharge;
  Progress progress = Progress::finished;
  std::vector<const BundleEntry*> void_bills = {};  ///< cancelled, credited or replaced
  bool is_reversed = false;        ///< it has only void bills, and no other one may be meant for it
  bool is_ordinary_visit = false;  ///< its kind is special_outpatient
  bool is_emergency = false;       ///< its class is EMER

  void refuse(Error error) {
    if (!refused) refused = std::move(error);
  }
};

struct FoundStays {
  std::vector<Stay> stays;
  /// Encounters that are cancelled without a bill, or have the status or class of no stay.
  std::vector<Stay> other_encounters;
  /// Invoices that were converted to Claims. Stay::claims points to them.
  std::deque<JsonNode> converted;
  std::deque<BundleEntry> converted_entries;
  /// Messages about resources that look like a stay or a bill but are not. They contain no personal
  /// data.
  std::vector<std::string> passed_over;
};

/// A bill that does not count, and why.
struct ReplacedBill {
  const BundleEntry* bill = nullptr;
  std::string reason;
};

/// A Claim or Invoice that is not read as the bill of a stay.
struct UnreadBill {
  const BundleEntry* bill = nullptr;
  std::set<std::size_t> stays;  ///< those that it names, by index
  bool is_elsewhere = false;    ///< it names Encounters of the file, and none is a stay
};

/// Removes the bills that a Claim names in `related` as `prior` or `replaces`, and credit notes
/// together with the bills that they cancel (section 3). Refuses a stay if its bills are related in
/// a way that leaves open which of them count. Defined in fhir_replaced.cpp.
std::vector<ReplacedBill> remove_replaced(const Bundle& bundle, std::vector<Stay>& stays,
                                          const std::vector<UnreadBill>& unread);

bool is_cancelled_bill(const BundleEntry& entry);
bool is_credit_note(const BundleEntry& bill);

/// Returns: Errc::fhir_invalid if some of `stated` are national codes and none of them is `own`,
/// unless `own` is empty. Names and local ids say nothing.
Result<void> check_provider_codes(const std::vector<std::string>& stated,
                                  const std::vector<std::string>& own, const std::string& place);
/// The same for each provider that the stay's Encounters and bills name.
Result<void> check_providers(const Bundle& bundle, const Stay& stay,
                             const std::vector<std::string>& own);

/// Never fails: an error in one stay is stored in Stay::refused and does not affect the others.
FoundStays find_stays(const Bundle& bundle, const FhirOptions& options);

}  // namespace baolian::fhir
