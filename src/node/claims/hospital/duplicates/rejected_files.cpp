#include "node/claims/hospital/duplicates/rejected_files.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "node/claims/hospital/duplicates/bill_conflicts.h"

namespace baolian::node {
namespace {

constexpr std::size_t kListedNumberBytesMax = 1024;

Salt name_of_kept_file(const Services& services, std::string_view file) {
  return services.keys.keyed_hash("rejected file", as_bytes(file));
}

/// The stay's reported bill, sent again, does not stand for a correction that was rejected.
bool has_new_bill(const DischargeReport& report, const std::string& number) {
  return std::ranges::any_of(report.outcomes, [&](const DischargeOutcome& one) {
    return one.outcome != "rejected" && !one.is_repeated &&
           same_normalized(one.encounter_number, number);
  });
}

/// A kept file that is rejected can also be a conflict of its stay. The list shows it once.
bool shows_conflict(const RejectedStay& kept, const BillConflict& conflict) {
  return !kept.file.is_zero() && kept.code == conflict.code &&
         same_normalized(kept.number, conflict.number);
}

}  // namespace

std::vector<RejectedStay> rejected_stays_of(const DischargeReport& report) {
  std::vector<RejectedStay> out;
  for (const DischargeOutcome& one : report.outcomes) {
    // That code answers a stay that the hospital has cancelled itself.
    if (one.outcome != "rejected" || one.code == "encounter_unknown") continue;
    const bool has_faults = one.code == kBillHasFaults && !one.faults.empty();
    out.push_back({{}, one.encounter_number, has_faults ? one.faults[0].code : one.code, {}, {}});
  }
  for (const fhir::SkippedStay& one : report.skipped) {
    out.push_back({{}, one.encounter_number, std::string(errc_name(one.error.code)), {}, {}});
  }
  return out;
}

void list_rejected(const Services& services, std::string_view file, TimeMs arrived,
                   std::vector<RejectedStay> stays) {
  if (stays.empty()) return;
  const Salt name = name_of_kept_file(services, file);
  Changes changes;
  for (RejectedStay& one : stays) {
    if (!is_text_within(one.number, kListedNumberBytesMax)) one.number.clear();
    one.file = name;
    one.arrived = arrived;
    const Salt key = services.keys.keyed_hash("rejected stay", as_bytes(name.hex() + one.number));
    changes.put(kRejectedStays, key, one);
  }
  services.store.commit(std::move(changes));
}

Result<void> close_answered(const Services& services, std::string_view file,
                            const Result<DischargeReport>& answer, bool is_selected) {
  TRY(const auto rows, services.store.scan(kRejectedStays, std::nullopt, LocalStore::kAllRows));
  if (rows.empty()) return ok();
  const Salt name = name_of_kept_file(services, file);
  Changes changes;
  for (const auto& [key, stay] : rows) {
    if (stay.file == name || (is_selected && answer && has_new_bill(*answer, stay.number))) {
      changes.erase(kRejectedStays, key);
    }
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

Result<std::vector<ListedStay>> listed_stays(const Services& services) {
  const LocalStore& store = services.store;
  TRY(const auto kept, store.scan(kRejectedStays, std::nullopt, LocalStore::kAllRows));
  TRY(const auto conflicts, store.scan(kBillConflicts, std::nullopt, LocalStore::kAllRows));
  std::vector<ListedStay> out = kept;
  for (const auto& row : conflicts) {
    const BillConflict& one = row.value;
    if (!is_dormant(services, row.key, one) && std::ranges::none_of(kept, [&](const auto& stay) {
          return shows_conflict(stay.value, one);
        }))
      out.push_back({row.key.second, {{}, one.number, one.code, {}, one.arrived}});
  }
  std::ranges::stable_sort(out, {}, [](const ListedStay& row) { return row.value.arrived; });
  return out;
}

Result<void> close_listed(const LocalStore& store, const ListedStay& stay) {
  TRY(const auto conflicts, store.scan(kBillConflicts, std::nullopt, LocalStore::kAllRows));
  Changes changes;
  changes.erase(kRejectedStays, stay.key);
  for (const auto& [key, one] : conflicts) {
    if (key.second == stay.key || shows_conflict(stay.value, one))
      changes.erase(kBillConflicts, key);
  }
  store.commit(std::move(changes));
  return ok();
}

std::optional<std::string> rejected_stays_warning(const LocalStore& store) {
  const auto keys = store.keys(kRejectedStays, std::nullopt, 1);
  if (keys && keys->empty()) return std::nullopt;
  return "discharges that waited for the network were rejected. A clerk finds them with `baolian "
         "stay rejected`";
}

}  // namespace baolian::node
