#include "node/claims/insurer/risk/risk_facts.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "claims/bill_comparison.h"
#include "contracts/calendar.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/risk/flags.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/tables/bill_risk.h"

namespace baolian::node {
namespace {

using claims::ClaimOfStay;

ScreenedBill screened_bill(const contracts::ClaimPayload& bill, std::uint32_t version) {
  ScreenedBill out{.bill_version = version,
                   .admitted_day = bill.admitted_day,
                   .discharged_day = bill.discharged_day,
                   .is_interim = bill.details.is_interim};
  if (bill.details.kind == contracts::ReportKind::inpatient_discharge) {
    out.diagnoses = bill.diagnoses;
    out.further_codes = bill.additions.diagnosis_codes;
  }
  return out;
}

Result<void> keep_screened(const Services& services, const EncounterId& stay, ScreenedBill bill,
                           bool is_reversal = false) {
  const Flags::Locked locked = services.flags.lock_stay(stay);
  TRY(const auto kept, services.store.get(kScreenedBills, stay));
  if (kept && kept->bill_version >= bill.bill_version) return ok();
  if (kept && is_reversal) {
    // A stop goes on for the days that were billed, whichever days the reversal states.
    bill.admitted_day = kept->admitted_day;
    bill.discharged_day = kept->discharged_day;
  }
  Changes changes;
  changes.put(kScreenedBills, stay, bill);
  services.store.commit_later(std::move(changes));
  return ok();
}

bool is_standing_inpatient_stay(const contracts::EncounterState& stay) {
  return stay.kind == contracts::ReportKind::inpatient_discharge && !stay.invoices.empty();
}

Result<std::vector<risk::Overlap>> overlaps_of_case(const Services& services,
                                                    const CaseFile& file) {
  std::vector<risk::Overlap> out;
  if (!is_standing_inpatient_stay(file.encounter)) return out;
  TRY(const std::set<EncounterId> ids, stays_of_same_days(services, file.encounter));
  for (const EncounterId& id : ids) {
    if (id == file.claim.encounter) continue;
    const auto other = contracts::find_encounter(services.state(), id);
    if (!other || !is_standing_inpatient_stay(*other)) continue;
    out.push_back(
        {claims::common_days(file.encounter, *other), other->reporter == file.claim.reporter});
  }
  return out;
}

std::vector<std::uint32_t> enrolled_days_of_stay(const Services& services,
                                                 const EncounterId& stay) {
  std::vector<std::uint32_t> out;
  for (const ClaimOfStay& one : claims::claims_of_stay(services.state(), stay)) {
    const auto policy = contracts::find_policy(services.state(), one.claim.policy);
    if (!policy || contracts::is_over(one.claim.phase)) continue;
    out.push_back(contracts::civil_day(policy->enrolled_at, services.genesis.utc_offset_minutes));
  }
  return out;
}

struct NearDays {
  std::uint32_t first = 0;
  std::uint32_t last = 0;
};

/// One claim for each other inpatient stay of the person whose months fit; a decided one if any.
Result<std::map<EncounterId, ClaimOfStay>> near_stays(const Services& services,
                                                      const CaseFile& file, NearDays days) {
  const auto policies =
      policies_of_claimant(services, {file.id, file.claim}, file.payload.person.value);
  TRY(const auto filed,
      services.store.keys_of(kClaimsOfPolicies, std::vector(policies.begin(), policies.end())));
  std::map<EncounterId, ClaimOfStay> out;
  for (const auto& [policy, id] : filed) {
    if (id == file.id) continue;
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || contracts::is_over(claim->phase) || claim->encounter == file.claim.encounter)
      continue;
    const auto stay = contracts::find_encounter(services.state(), claim->encounter);
    if (!stay || !is_standing_inpatient_stay(*stay) ||
        stay->first_month > contracts::civil_month(days.last) ||
        stay->last_month < contracts::civil_month(days.first)) {
      continue;
    }
    const auto record = contracts::find_record(services.state(), claim->payload.record);
    if (!record || record->is_erased()) continue;
    if (!out.contains(claim->encounter) || contracts::is_decided(claim->phase))
      out.insert_or_assign(claim->encounter, ClaimOfStay{id, *claim});
  }
  return out;
}

/// nullopt also for a bill on which the rules are still to run: they will then find this one.
Result<std::optional<ScreenedBill>> screened_bill_of(const Services& services,
                                                     const ClaimOfStay& one, NearDays days,
                                                     bool may_open) {
  const std::uint32_t version = one.claim.payload.version;
  TRY(auto out, services.store.get(kScreenedBills, one.claim.encounter));
  if (out && out->bill_version >= version) return out;
  out.reset();
  if (!may_open || !contracts::is_decided(one.claim.phase)) return out;
  TRY(const auto compared, services.store.get(kComparedBills, one.id));
  if (compared && compared->bill_version == version &&
      (compared->outline.first_day > days.last || compared->outline.last_day < days.first)) {
    return out;
  }
  TRY(const auto bill, open_other_bill(services, one));
  if (!bill) return out;
  out = screened_bill(*bill, version);
  TRY(keep_screened(services, one.claim.encounter, *out));
  return out;
}

/// Of two stays only one gets the flag, also after a correction of the other.
Result<bool> is_flagged_for(const Services& services, const ClaimOfStay& other,
                            const EncounterId& own) {
  TRY(const std::vector<Flag> flags, services.flags.of_stay(other.claim.encounter));
  return std::ranges::any_of(flags, [&](const Flag& flag) {
    if (!flag.bill->other_claim || flag.bill->last_version != other.claim.payload.version)
      return false;
    const auto named = contracts::find_claim(services.state(), *flag.bill->other_claim);
    return named && named->encounter == own;
  });
}

Result<void> add_near_stays(const Services& services, const risk::Rules& rules,
                            const CaseFile& file, const ScreenedBill& own, std::uint32_t distance,
                            FactsOfCase& out) {
  const NearDays days{own.admitted_day - std::min(own.admitted_day, distance),
                      own.discharged_day + distance};
  // Each opening is an access that the person sees, so it needs a rule that looks at that bill.
  const bool sees_all_hospitals = std::ranges::any_of(rules.rules, [](const risk::Rule& rule) {
    return rule.kind == risk::Kind::readmission && !rule.same_hospital;
  });
  TRY(const auto stays, near_stays(services, file, days));
  for (const auto& [id, one] : stays) {
    const bool may_open = sees_all_hospitals || one.claim.reporter == file.claim.reporter;
    TRY(const auto screened, screened_bill_of(services, one, days, may_open));
    if (!screened) continue;
    TRY(const bool is_flagged, is_flagged_for(services, one, file.claim.encounter));
    if (is_flagged) continue;
    out.stay.other_stays->push_back(
        {screened->as_bill(), one.claim.reporter == file.claim.reporter});
    out.other_claims.push_back(one.id);
  }
  return ok();
}

}  // namespace

contracts::ClaimPayload ScreenedBill::as_bill() const {
  contracts::ClaimPayload out;
  out.admitted_day = admitted_day;
  out.discharged_day = discharged_day;
  out.details.is_interim = is_interim;
  out.diagnoses = diagnoses;
  out.additions.diagnosis_codes = further_codes;
  out.invoices.resize(1);  // a bill without one is reversed
  return out;
}

Result<FactsOfCase> collect_risk_facts(const Services& services, const risk::Rules& rules,
                                       const CaseFile& file) {
  const auto has_rule = [&](risk::Kind kind) {
    return std::ranges::count(rules.rules, kind, &risk::Rule::kind) > 0;
  };
  // First, so that of two bills that are checked at the same moment, one finds the other.
  const ScreenedBill own = screened_bill(file.payload, file.claim.payload.version);
  TRY(keep_screened(services, file.claim.encounter, own, file.payload.invoices.empty()));
  FactsOfCase out;
  if (has_rule(risk::Kind::overlap)) {
    TRY(out.stay.overlaps, overlaps_of_case(services, file));
  }
  if (has_rule(risk::Kind::policies))
    out.stay.enrolled_days = enrolled_days_of_stay(services, file.claim.encounter);
  if (has_rule(risk::Kind::readmission)) out.stay.other_stays.emplace();
  if (const auto distance = risk::readmission_days(rules, file.payload))
    TRY(add_near_stays(services, rules, file, own, *distance, out));
  return out;
}

}  // namespace baolian::node
