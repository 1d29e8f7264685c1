#include "node/claims/insurer/duplicates/duplicate_check.h"

#include <algorithm>
#include <functional>
#include <map>

#include "contracts/consent/consent.h"
#include "contracts/state_keys.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/records/access/search_words.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/compared_bills.h"

namespace baolian::node {
namespace {

using claims::ClaimOfStay;
using contracts::EncounterState;

/// The bill that is compared.
struct OwnBill {
  const ClaimOfStay& claim;
  const EncounterState& stay;
  claims::BillOutline outline;
  std::set<PolicyId> policies;        ///< of the person at this insurer
  std::vector<Hash> stays_of_number;  ///< that have the bill's stay number
  claims::BillSum sum{};
};

struct OtherClaim {
  ClaimOfStay claim;
  std::optional<ComparedBill> compared;  ///< none also if a newer version has been decided
  bool is_decided = false;
};

struct OtherStay {
  EncounterState stay;
  std::vector<OtherClaim> claims;  ///< at this insurer, and not withdrawn
};
using OtherStays = std::map<EncounterId, OtherStay>;

/// The newest payable decision; 0 if there is none.
std::uint16_t last_payable(const Services& services, const ClaimOfStay& one) {
  auto number = static_cast<std::uint16_t>(one.claim.next_decision - 1);
  while (number > 0 && !contracts::find_decision(services.state(), one.id, number)) --number;
  return number;
}

Result<OtherClaim> read_other_claim(const Services& services, const ClaimOfStay& one) {
  OtherClaim out{one, std::nullopt, false};
  TRY(out.compared, services.store.get(kComparedBills, one.id));
  const auto decided =
      contracts::find_decision(services.state(), one.id, last_payable(services, one));
  out.is_decided = decided.has_value();
  // After a restore, or after an earlier program has run again.
  if (decided && out.compared && out.compared->bill_version < decided->payload_version) {
    out.compared.reset();
  }
  return out;
}

std::vector<claims::CopySign> signs_between(const OwnBill& own, const contracts::ClaimState& other,
                                            const ComparedBill& bill) {
  std::vector<claims::CopySign> out = claims::signs_of_copy(own.outline, bill.outline);
  if (claims::share_total_and_day(own.outline, own.sum, bill.outline, bill.sum,
                                  other.subject != own.claim.claim.subject))
    out.push_back(claims::CopySign::total_and_day);
  return out;
}

/// The stays with a common day tag, and those with a claim under a policy of the person. A person
/// can have hundreds of visits, so those are left out whose outline shows no sign of a copy.
Result<std::set<EncounterId>> stays_of_person(const Services& services, const OwnBill& own) {
  TRY(std::set<EncounterId> out, stays_of_same_days(services, own.stay));
  TRY(const auto filed, services.store.keys_of(kClaimsOfPolicies, std::vector(own.policies.begin(),
                                                                              own.policies.end())));
  for (const auto& [policy, id] : filed) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim) continue;
    TRY(const auto compared, services.store.get(kComparedBills, id));
    if (!compared || compared->bill_version != claim->payload.version ||
        !signs_between(own, *claim, *compared).empty())
      out.insert(claim->encounter);
  }
  out.erase(own.claim.claim.encounter);
  return out;
}

Result<OtherStays> read_other_stays(const Services& services, const OwnBill& own) {
  OtherStays out;
  TRY(const std::set<EncounterId> ids, stays_of_person(services, own));
  for (const EncounterId& id : ids) {
    auto stay = contracts::find_encounter(services.state(), id);
    if (!stay || stay->invoices.empty()) continue;  // void or reversed
    const bool has_common_day = claims::common_days(own.stay, *stay) > 0;
    OtherStay& other = out[id];
    other.stay = *std::move(stay);
    for (const ClaimOfStay& one : claims::claims_of_stay(services.state(), id)) {
      // Before protocol version 3 a correction can give a stay to another person.
      const bool is_of_person = has_common_day || own.policies.contains(one.claim.policy);
      if (one.claim.insurer() != services.self || contracts::is_over(one.claim.phase) ||
          !is_of_person) {
        continue;
      }
      TRY(OtherClaim claim, read_other_claim(services, one));
      other.claims.push_back(std::move(claim));
    }
  }
  return out;
}

/// The decided claims without an outline that may be the same care, one for each stay. The person
/// sees each access, so the others stay closed.
std::vector<ClaimOfStay> claims_to_open(const OwnBill& own, const OtherStays& others) {
  std::vector<ClaimOfStay> out;
  for (const auto& [id, other] : others) {
    const bool is_near = other.stay.first_month <= own.stay.last_month + 1 &&
                         own.stay.first_month <= other.stay.last_month + 1;
    const bool has_number =
        std::ranges::count(own.stays_of_number, contracts::id_cast<Hash>(id)) > 0;
    const auto has_outline = [](const OtherClaim& one) { return one.compared.has_value(); };
    if (!(is_near || has_number) || std::ranges::any_of(other.claims, has_outline)) continue;
    const auto decided = std::ranges::find(other.claims, true, &OtherClaim::is_decided);
    if (decided != other.claims.end()) out.push_back(decided->claim);
  }
  return out;
}

/// nullopt if the program may not read the bill, or if this node does not have it. The day tags
/// must do then.
Result<std::optional<ComparedBill>> open_outline(const Services& services, const ClaimOfStay& one) {
  TRY(const auto bill, open_other_bill(services, one));
  if (!bill) return std::optional<ComparedBill>();
  return std::optional(ComparedBill{
      {},
      one.claim.payload.version,
      false,
      claims::outline_of(*bill, one.claim.reporter, services.genesis.utc_offset_minutes),
      claims::sum_of(*bill)});
}

/// An amount that this node cannot open counts as paid.
bool has_paid(const Services& services, const ClaimOfStay& one) {
  const std::uint16_t number = last_payable(services, one);
  if (number == 0) return false;
  const auto amounts = services.openings.amounts(services.state(), one.id, number);
  return !amounts || amounts->payout > 0;
}

std::optional<SimilarBill> similar_bill(const Services& services, const OwnBill& own,
                                        const OtherStay& other) {
  std::optional<SimilarBill> out;
  bool has_outline = false;
  for (const OtherClaim& one : other.claims) {
    if (!one.compared) continue;
    has_outline = true;
    const claims::BillOutline& outline = one.compared->outline;
    std::vector<claims::CopySign> signs = signs_between(own, one.claim.claim, *one.compared);
    if (signs.empty() || (out && out->counts)) continue;
    out = SimilarBill{one.claim.id, std::move(signs), claims::common_days(own.outline, outline),
                      !one.compared->is_duplicate || has_paid(services, one.claim)};
  }
  // Common days say nothing against a visit.
  if (has_outline || own.outline.kind == contracts::BillKind::outpatient) return out;
  // Without the bill of a stay that this insurer has decided, one common day may be a copy too.
  const auto decided = std::ranges::find(other.claims, true, &OtherClaim::is_decided);
  const bool is_decided = decided != other.claims.end();
  const std::uint32_t days = claims::common_days(own.stay, other.stay);
  if (!(is_decided ? days > 0 : claims::stays_overlap(own.stay, other.stay))) return out;
  out = SimilarBill{std::nullopt, {}, days, is_decided || other.claims.empty()};
  if (!other.claims.empty()) out->claim = (is_decided ? *decided : other.claims.front()).claim.id;
  return out;
}

/// Visits for dialysis cost the same each time, and may all have the patient's number. Once two
/// such bills are paid, an adjuster has accepted that.
void drop_series(const Services& services, const OwnBill& own, std::vector<SimilarBill>& similar) {
  if (own.outline.kind == contracts::BillKind::inpatient_discharge) return;
  const auto is_of_series = [](const SimilarBill& one) {
    return one.signs == std::vector{claims::CopySign::items_and_number};
  };
  int paid = 0;
  for (const SimilarBill& one : similar) {
    if (!one.claim || !is_of_series(one)) continue;
    const auto claim = contracts::find_claim(services.state(), *one.claim);
    if (claim && has_paid(services, {*one.claim, *claim})) ++paid;
    if (paid < 2) continue;
    std::erase_if(similar, is_of_series);
    return;
  }
}

Result<Comparison> compare_and_keep(const Services& services, const OwnBill& own,
                                    const OtherStays& others, bool for_program) {
  Comparison out;
  for (const auto& [id, other] : others) {
    if (auto similar = similar_bill(services, own, other))
      out.similar.push_back(*std::move(similar));
  }
  drop_series(services, own, out.similar);
  std::ranges::stable_sort(out.similar, std::greater(), &SimilarBill::counts);
  const std::uint32_t version = own.claim.claim.payload.version;
  TRY(const auto kept, services.store.get(kComparedBills, own.claim.id));
  const bool is_kept = kept && kept->bill_version == version;
  out.was_duplicate = is_kept && kept->is_duplicate;
  if (!is_kept || (for_program && out.was_duplicate != out.is_duplicate())) {
    Changes changes;
    changes.put(kComparedBills, own.claim.id,
                {{}, version, out.is_duplicate(), own.outline, own.sum});
    services.store.commit_later(std::move(changes));
  }
  return out;
}

}  // namespace

std::set<PolicyId> policies_of_claimant(const Services& services, const ClaimOfStay& own,
                                        const std::string& number) {
  Subjects subjects = subjects_of_insured(services, number);
  if (std::ranges::count(subjects, own.claim.subject) == 0) subjects.push_back(own.claim.subject);
  std::set<PolicyId> out = {own.claim.policy};
  for (const contracts::SubjectId& subject : subjects) {
    ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject),
                         [&](const ledger::KeyValue& row) {
                           out.insert(contracts::keys::last_id<PolicyId>(row.key));
                         });
  }
  return out;
}

Result<std::set<EncounterId>> stays_of_same_days(const Services& services,
                                                 const EncounterState& own) {
  std::set<EncounterId> out;
  std::vector<DayTagStart> days;
  days.reserve(own.day_tags.size());
  for (const DayTag& tag : own.day_tags) days.push_back(start_of(tag));
  TRY(const auto tagged, services.store.keys_of(kStaysOfDays, days));
  for (const auto& [day, stay] : tagged) out.insert(stay);
  return out;
}

Result<std::optional<contracts::ClaimPayload>> open_other_bill(const Services& services,
                                                               const ClaimOfStay& one) {
  const auto consent = contracts::find_consent(services.state(), one.claim.consent);
  if (consent && consent->terms.automatic == contracts::AutomaticReading::refused) {
    return std::optional<contracts::ClaimPayload>();
  }
  const auto plain = services.access.open_claim(one.id, {one.claim.payload}, nullptr);
  if (!plain) {
    const Errc code = plain.error().code;
    if (code == Errc::rejected || code == Errc::not_found)
      return std::optional<contracts::ClaimPayload>();
    return plain.error();
  }
  auto bill = contracts::decode_bill(plain->front().view());
  return bill ? std::optional(*std::move(bill)) : std::nullopt;
}

Result<bool> is_still_duplicate(const Services& services, const ClaimOfStay& own,
                                const ComparedBill& compared, std::set<PolicyId> policies) {
  const auto stay = contracts::find_encounter(services.state(), own.claim.encounter);
  if (!stay) return false;
  const OwnBill facts{own,
                      *stay,
                      compared.outline,
                      std::move(policies),
                      {},
                      compared.sum.value_or(claims::BillSum{})};
  TRY(const OtherStays others, read_other_stays(services, facts));
  return std::ranges::any_of(others, [&](const auto& one) {
    const auto similar = similar_bill(services, facts, one.second);
    return similar && similar->counts;
  });
}

Result<Comparison> DuplicateCheck::compare(const ClaimOfStay& own, const EncounterState& stay,
                                           const contracts::ClaimPayload& bill, bool for_program) {
  if (bill.invoices.empty()) return Comparison{};
  OwnBill facts{own,
                stay,
                claims::outline_of(bill, own.claim.reporter, services_.genesis.utc_offset_minutes),
                policies_of_claimant(services_, own, bill.person.value),
                {},
                claims::sum_of(bill)};
  TRY(facts.stays_of_number, stays_with_number(services_, bill.encounter_number));
  std::unique_lock lock(mutex_);
  TRY(OtherStays others, read_other_stays(services_, facts));
  const std::vector<ClaimOfStay> unopened = claims_to_open(facts, others);
  if (unopened.empty()) return compare_and_keep(services_, facts, others, for_program);
  lock.unlock();
  std::map<ClaimId, ComparedBill> opened;
  for (const ClaimOfStay& one : unopened) {
    TRY(auto outline, open_outline(services_, one));
    if (outline) opened.emplace(one.id, *std::move(outline));
  }
  lock.lock();
  Changes changes;
  for (const auto& [id, outline] : opened) {
    TRY(const auto kept, services_.store.get(kComparedBills, id));
    if (!kept || kept->bill_version < outline.bill_version)
      changes.put(kComparedBills, id, outline);
  }
  services_.store.commit_later(std::move(changes));
  TRY(others, read_other_stays(services_, facts));
  return compare_and_keep(services_, facts, others, for_program);
}

}  // namespace baolian::node
