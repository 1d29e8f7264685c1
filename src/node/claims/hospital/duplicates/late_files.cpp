#include "node/claims/hospital/duplicates/late_files.h"

#include <algorithm>

#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/duplicates/check_marks.h"

namespace baolian::node {
namespace {

FileMark confirmation_mark(const Services& services, const contracts::ClaimPayload& bill,
                           const std::string& against) {
  return file_mark(services, kBillConfirmations, bill,
                   "confirmation\n" + hashes_of(bill).bill.hex() + against);
}

std::string reported_version_text(const std::optional<EarlierReport>& earlier) {
  return earlier ? earlier->encounter.hex() + std::to_string(earlier->state.payload.version) : "0";
}

FileMark order_warning_mark(const Services& services, const contracts::ClaimPayload& bill,
                            const std::optional<EarlierReport>& earlier, const MemberId& member) {
  return confirmation_mark(services, bill, "order" + reported_version_text(earlier) + member.hex());
}

StayMark known_version_mark(const Services& services, const EncounterId& stay,
                            std::uint32_t version, const MemberId& member) {
  const std::string fact = "known\n" + stay.hex() + member.hex() + std::to_string(version);
  return {kSeenByClerks, stay, name_of(services, "", fact)};
}

/// Version 1 counts as known, because a request cannot refer to any other bill of that stay.
bool knows_version(const Services& services, const EncounterId& stay, std::uint32_t version,
                   const MemberId& member) {
  return version == 1 || known_version_mark(services, stay, version, member).is_in(services.store);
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
      (!earlier && !confirmation_mark(services, bill, "").is_in(services.store)))
    return;
  confirmation_mark(services, bill, reported_version_text(earlier) + member.hex())
      .put_in(services.store);
}

void note_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                        const std::optional<EarlierReport>& earlier, const MemberId& member) {
  order_warning_mark(services, bill, earlier, member).put_in(services.store);
}

bool had_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier, const MemberId& member) {
  return order_warning_mark(services, bill, earlier, member).is_in(services.store);
}

void note_known_version(const Services& services, const EncounterId& stay, std::uint32_t version,
                        const MemberId& member) {
  const StayMark mark = known_version_mark(services, stay, version, member);
  if (version > 1 && !mark.is_in(services.store)) mark.put_in(services.store);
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
  const auto has = [&](const FileMark& mark) { return mark.is_in(services.store); };
  const std::string version = reported_version_text(earlier);
  const FileMark ever = confirmation_mark(services, bill, "");
  const FileMark now = confirmation_mark(services, bill, version);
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
  if (may_be_late && !has(confirmation_mark(services, bill, version + member.hex()))) return false;
  Changes changes;
  for (const FileMark& mark : {ever, now}) mark.add_to(changes);
  services.store.commit_later(std::move(changes));  // the report's own rows follow with a sync
  return true;
}

}  // namespace baolian::node
