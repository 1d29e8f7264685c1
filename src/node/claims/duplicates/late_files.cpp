#include "node/claims/duplicates/late_files.h"

#include "node/claims/discharges/bill_versions.h"
#include "node/claims/duplicates/source_checks.h"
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

}  // namespace

void note_shown_faults(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier) {
  if (!services.store.has(kSuperseded, confirmation_name(services, bill, ""))) return;
  services.store.put(kSuperseded, confirmation_name(services, bill, reported_version_text(earlier)),
                     Mark());
}

bool use_confirmation(const Services& services, const contracts::ClaimPayload& bill,
                      const std::optional<EarlierReport>& earlier) {
  const Salt ever = confirmation_name(services, bill, "");
  const Salt now = confirmation_name(services, bill, reported_version_text(earlier));
  if (services.store.has(kSuperseded, ever)) return services.store.has(kSuperseded, now);
  Changes changes;
  for (const Salt& name : {ever, now}) changes.put(kSuperseded, name, Mark());
  services.store.commit_later(std::move(changes));  // the report's own rows follow with a sync
  return true;
}

Result<void> note_unknown_order(const Services& services, const fhir::Discharge& discharge,
                                std::string& note) {
  if (!discharge.calls.empty() || !discharge.void_invoices.empty() ||
      discharge.payload.invoices.empty())
    return ok();
  TRY(const SourceFindings source, check_source(services, discharge));
  if (source.is_newer) return ok();
  add_to_message(note,
                 "no timestamp shows that this file is newer than the bill it replaces, so check "
                 "that it is the right one");
  return ok();
}

}  // namespace baolian::node
