#include "node/claims/duplicates/late_files.h"

#include <algorithm>

#include "node/claims/decisions/stay_ledger.h"
#include "node/claims/discharges/bill_versions.h"
#include "node/runtime/store/bill_checks.h"

namespace baolian::node {
namespace {

Salt confirmation_name(const Services& services, const contracts::ClaimPayload& bill,
                       const std::string& against) {
  return name_of(services, bill.encounter_number,
                 "confirmation\n" + hashes_of(bill).bill.hex() + against);
}

std::string reported_version_text(const std::optional<EarlierReport>& earlier) {
  return earlier ? earlier->encounter.hex() + std::to_string(earlier->state.payload.version) : "0";
}

Salt order_warning_name(const Services& services, const contracts::ClaimPayload& bill,
                        const std::optional<EarlierReport>& earlier, const MemberId& member) {
  return confirmation_name(services, bill, "order" + reported_version_text(earlier) + member.hex());
}

Salt known_version_name(const Services& services, const EncounterId& stay, std::uint32_t version,
                        const MemberId& member) {
  return name_of(services, "", "known\n" + stay.hex() + member.hex() + std::to_string(version));
}

/// Version 1 counts as known, because a request cannot refer to any other bill of that stay.
bool knows_version(const Services& services, const EncounterId& stay, std::uint32_t version,
                   const MemberId& member) {
  return version == 1 ||
         services.store.has(kSuperseded, known_version_name(services, stay, version, member));
}

bool says_outdated(const BillFault& fault) {
  return fault.code == "earlier_version" || fault.code == "invoice_reversed" ||
         fault.code == "interim_after_final" || fault.code == "time_in_future" ||
         fault.code == "order_unknown";
}

}  // namespace

void note_shown_faults(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier, const MemberId& member) {
  if (member.is_zero() ||
      (!earlier && !services.store.has(kSuperseded, confirmation_name(services, bill, ""))))
    return;
  services.store.put(
      kSuperseded, confirmation_name(services, bill, reported_version_text(earlier) + member.hex()),
      Mark());
}

void note_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                        const std::optional<EarlierReport>& earlier, const MemberId& member) {
  services.store.put(kSuperseded, order_warning_name(services, bill, earlier, member), Mark());
}

bool had_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier, const MemberId& member) {
  return services.store.has(kSuperseded, order_warning_name(services, bill, earlier, member));
}

void note_known_version(const Services& services, const EncounterId& stay, std::uint32_t version,
                        const MemberId& member) {
  const Salt name = known_version_name(services, stay, version, member);
  if (version > 1 && !services.store.has(kSuperseded, name))
    services.store.put(kSuperseded, name, Mark());
}

Result<void> check_reversal_is_current(const Services& services, const EncounterId& id,
                                       const contracts::EncounterState& stay,
                                       const MemberId& member, std::optional<std::uint64_t> named) {
  const std::uint32_t version = stay.payload.version;
  if (stay.invoices.empty() || named == version) return ok();
  const std::vector<claims::BillVersion> versions = bill_versions(services, stay);
  const bool is_first = std::none_of(versions.begin(), versions.end() - 1,
                                     [](const auto& one) { return one.total == 0; });
  const bool is_known = knows_version(services, id, version, member);
  if (!named && (needs_present_state(services) ? is_first && is_known : is_first || is_known))
    return ok();
  return fail(
      Errc::request_conflict,
      "nothing was done. This stay was corrected or reversed before, so you may mean an "
      "earlier bill. Check it with 'baolian counter show', and repeat with --bill-version " +
          std::to_string(version) + " (bill_version in a request)");
}

bool use_confirmation(const Services& services, const contracts::ClaimPayload& bill,
                      const std::optional<EarlierReport>& earlier,
                      const std::vector<BillFault>& faults, const MemberId& member,
                      bool is_at_counter) {
  const auto has = [&](const Salt& name) { return services.store.has(kSuperseded, name); };
  const std::string version = reported_version_text(earlier);
  const Salt ever = confirmation_name(services, bill, "");
  const Salt now = confirmation_name(services, bill, version);
  if (has(now)) return true;
  bool may_be_late = has(ever);
  if (earlier) {
    const bool is_known =
        knows_version(services, earlier->encounter, earlier->state.payload.version, member);
    if (needs_present_state(services)) {
      may_be_late = may_be_late || !is_known || std::ranges::any_of(faults, says_outdated);
    } else if (is_at_counter && earlier->state.invoices.empty() && is_known) {
      may_be_late = false;
    }
  }
  if (may_be_late && !has(confirmation_name(services, bill, version + member.hex()))) return false;
  Changes changes;
  for (const Salt& name : {ever, now}) changes.put(kSuperseded, name, Mark());
  services.store.commit_later(std::move(changes));  // the report's own rows follow with a sync
  return true;
}

}  // namespace baolian::node
