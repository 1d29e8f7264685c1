#include "node/claims/years/cover_history.h"

#include <algorithm>
#include <set>

#include "claims/claim_rows.h"
#include "claims/decision_sums.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "crypto/pedersen.h"
#include "node/claims/years/bill_terms.h"
#include "node/claims/years/families.h"
#include "node/claims/years/policy_years.h"
#include "node/claims/years/recompute.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/proven_numbers.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using claims::AuditedDecision;
using claims::ChainPosition;

std::map<std::uint16_t, Commitment> committed_sums(const Services& services,
                                                   const PolicyId& policy) {
  std::map<std::uint16_t, Commitment> out;
  const auto add = [&](const ledger::KeyValue& row) {
    const BytesView id = BytesView(row.key).last(2);
    if (const auto sum = decode<contracts::AccumulatorState>(row.value)) {
      out[static_cast<std::uint16_t>(id[0] << 8U | id[1])] = sum->amount;
    }
  };
  ledger::for_each_row(services.state(), contracts::keys::accumulators(policy), add);
  return out;
}

class HistoryReader {
 public:
  HistoryReader(const Services& services, const PublicContents& contents,
                const AuditSources& sources, const CaseFile& file)
      : services_(services), contents_(contents), sources_(sources), file_(file) {}

  Result<claims::CoverHistory> read() {
    TRY(find_periods());
    const Result<void> added = add_year();
    const auto has_changed = [&](const auto& one) {
      return claims::total_of(state(), one.first) != one.second;
    };
    if (std::ranges::any_of(totals_, has_changed)) {
      return fail(Errc::busy, "the policy year has just changed; ask again");
    }
    if (!added) return added.error();
    std::ranges::sort(out_.decisions, {}, &AuditedDecision::position);
    claims::inherit_bill_facts(out_.decisions);
    TRY(put_in_order());
    TRY(mark_reopened());
    return std::move(out_);
  }

 private:
  using BillId = std::pair<ClaimId, std::uint32_t>;

  static BillId bill_of(const AuditedDecision& one) { return {one.bill.claim, one.bill_version}; }
  static std::string name_of(const ClaimId& id) { return "claim " + id.hex().substr(0, 12); }
  static ChainPosition position_of(const ledger::LogEntry& entry) {
    return {entry.height.value, entry.operation};
  }
  const ledger::StateReader& state() const { return services_.state(); }
  bool is_in_year(const PolicyId& policy) const { return std::ranges::count(year_, policy) > 0; }

  template <typename Content>
  std::vector<std::pair<ledger::LogEntry, Content>> logged(const ClaimId& id) const {
    std::vector<std::pair<ledger::LogEntry, Content>> out;
    find_entry(services_.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(id)},
               Content::kKind, [&](const auto& entry, const ledger::Operation& operation) {
                 auto content = contracts::content_of<Content>(operation);
                 if (content) out.emplace_back(entry, *std::move(content));
                 return false;
               });
    return out;
  }

  Result<void> find_periods() {
    const InstitutionId& insurer = file_.claim.insurer();
    TRY(const Person person,
        services_.pseudonyms.find(file_.payload.person.value, {.audience = insurer}));
    if (!person.is_complete) {
      return fail(Errc::timed_out, "the key holders do not answer, so its policies are not known");
    }
    if (!person.has(file_.claim.subject)) {
      return fail(Errc::evidence_invalid, "the bill names another person than the policy");
    }
    person_ = person;
    Subjects subjects = person.lasting(insurer);
    subjects.push_back(file_.claim.subject);
    take_periods(policies_under(state(), subjects));
    if (insurer == services_.self) take_added_numbers();
    TRY(const auto family, policies_of_relatives(services_, year_));
    for (const PolicyId& one : family) take_relative(one);
    return ok();
  }

  void take_periods(const Policies& own) {
    for (const auto& [id, policy] : own) {
      if (policy.product != file_.claim.product || !note_total(id)) continue;
      out_.periods.push_back(claims::cover_period(state(), id, policy));
      out_.periods.back().number = person_.has(policy.subject) ? person_.number : "another";
    }
    year_ = claims::year_at(out_.periods, file_.claim.policy, TimeMs{});
  }

  void take_added_numbers() {
    const auto policy = contracts::find_policy(state(), file_.claim.policy);
    if (policy && !std::exchange(has_added_numbers_, true))
      take_periods(policies_of_all_numbers(services_, person_, *policy));
  }

  void take_relative(const PolicyId& id) {
    const auto policy = contracts::find_policy(state(), id);
    if (policy && policy->product == file_.claim.product && note_total(id)) out_.family.insert(id);
  }

  /// Whether the policy is new.
  bool note_total(const PolicyId& id) {
    return totals_.emplace(id, claims::total_of(state(), id)).second;
  }

  /// Only the insurer knows relatives and added numbers, so the year's decisions name them.
  void take_stated_policies() {
    for (const AuditedDecision& one : out_.decisions) {
      if (!one.stated.grant || !is_in_year(one.policy)) continue;
      const auto is_known = [&](const PolicyId& id) { return totals_.contains(id); };
      if (!std::ranges::all_of(one.stated.grant->policies, is_known)) take_added_numbers();
      if (!one.bill.product->has_family_deductible()) continue;
      for (const PolicyId& relative : one.stated.grant->family) take_relative(relative);
    }
  }

  /// With the claims of other years on the same stays, which share deductibles of scope claim.
  Result<void> add_year() {
    TRY(add_claim(file_.id, file_.claim));
    std::set<PolicyId> added;
    while (!std::ranges::all_of(year_, [&](const auto& one) { return added.contains(one); })) {
      for (const PolicyId& policy : year_) {
        if (added.insert(policy).second) TRY(add_policy(policy));
      }
      take_stated_policies();
    }
    for (const PolicyId& policy : out_.family) TRY(add_policy(policy));
    std::set<EncounterId> stays;
    for (const auto& [id, claim] : claims_) stays.insert(claim.encounter);
    for (const EncounterId& stay : stays) {
      for (const claims::ClaimOfStay& one : claims::claims_of_stay(state(), stay)) {
        if (one.claim.product == file_.claim.product) TRY(add_claim(one.id, one.claim));
      }
    }
    return ok();
  }

  /// Whether the payouts of the claims found so far add up to the policy's total.
  bool is_explained(const PolicyId& policy) const {
    const GroupElement total = claims::total_of(state(), policy);
    GroupElement sum;
    for (const auto& [id, claim] : claims_) {
      if (claim.policy != policy) continue;
      sum = *crypto::add(sum, *crypto::subtract(total, claims::total_before(state(), {id, claim})));
    }
    return sum == total;
  }

  Result<void> add_policy(const PolicyId& policy) {
    TRY(const auto indexed, services_.store.keys_of(kClaimsOfPolicies, {policy}));
    for (const auto& key : indexed) {
      const auto claim = contracts::find_claim(state(), key.second);
      if (claim && claim->policy == policy) TRY(add_claim(key.second, *claim));
    }
    if (is_explained(policy)) return ok();
    std::vector<claims::ClaimOfStay> all;
    const auto add = [&](const ledger::KeyValue& row) {
      const auto id = contracts::keys::last_id<ClaimId>(row.key);
      const auto claim = contracts::find_claim(state(), id);
      if (claim && claim->policy == policy) all.push_back({id, *claim});
    };
    ledger::for_each_row(state(), contracts::keys::insurer_claims(file_.claim.insurer()), add);
    for (const claims::ClaimOfStay& one : all) TRY(add_claim(one.id, one.claim));
    return is_explained(policy) ? ok() : add_opening(policy);
  }

  /// The chain's accumulators hold each claim's last decision of engine 4, and none of engine 5.
  Result<void> add_opening(const PolicyId& policy) {
    TRY(const OpenedBalance opened, sources_.sums(policy));
    contracts::Accumulators sums;
    std::map<std::uint16_t, Commitment> committed;
    for (const AccumulatorOpening& one : opened.sums) {
      committed[one.id] = accumulator_commitment(policy, one);
      sums.set(one.id, one.amount);
    }
    if (committed != committed_sums(services_, policy) ||
        !claims::opens(claims::total_of(state(), policy), opened.total)) {
      return fail(Errc::evidence_invalid, "the insurer's sums are not those on the chain");
    }
    std::map<ClaimId, const contracts::Decision*> of_engine_4;
    std::map<ClaimId, std::uint64_t> paid;
    for (const AuditedDecision& one : out_.decisions) {
      if (one.policy != policy || one.voided != claims::kEndOfChain) continue;
      paid[one.bill.claim] = one.bill.decision.payable;
      if (one.bill.decision.engine < 5) of_engine_4[one.bill.claim] = &one.bill.decision;
    }
    for (const auto& one : of_engine_4) sums = contracts::without(std::move(sums), *one.second);
    sums.total_paid = opened.total.amount;
    for (const auto& one : paid) sums.total_paid -= std::min(sums.total_paid, one.second);
    out_.openings[policy] = {std::move(sums), !with_final_payouts_.contains(policy)};
    return ok();
  }

  Result<void> add_claim(const ClaimId& id, const contracts::ClaimState& claim) {
    if (!claims_.emplace(id, claim).second) return ok();
    const auto posted = logged<contracts::ClaimsDecide>(id);
    if (posted.size() + 1 < claim.next_decision) {
      return fail(Errc::pruned, "this node lacks blocks of " + name_of(id) + "; ask another node");
    }
    for (const auto& [entry, content] : posted) {
      if (content.outcome != contracts::Outcome::payable) continue;
      if (!content.settlement) {
        with_final_payouts_.insert(claim.policy);
      } else if (const auto added = add_decision(claim, entry, content); !added) {
        // The chain voids a decision because nobody has opened it, so that may never change.
        if (voided_at(content) != claims::kEndOfChain) {
          out_.unopened[{id, content.number}] = position_of(entry);
          continue;
        }
        return fail(added.error().code, name_of(id) + ", decision " +
                                            std::to_string(content.number) + ": " +
                                            added.error().context);
      }
    }
    for (const auto& [entry, report] : logged<contracts::ClaimsReport>(id)) {
      months_[{id, report.payload.version}] = report.last_month;
    }
    for (const auto& [entry, report] : logged<contracts::ClaimsAmend>(id)) {
      months_[{id, report.payload.version}] = report.last_month;
    }
    if (const auto stay = contracts::find_encounter(state(), claim.encounter)) {
      months_[{id, stay->payload.version}] = stay->last_month;
    }
    return ok();
  }

  ChainPosition voided_at(const contracts::ClaimsDecide& content) const {
    ChainPosition out = claims::kEndOfChain;
    if (contracts::find_decision(state(), content.claim, content.number)) return out;
    for (const auto& [at, challenge] : logged<contracts::ClaimsChallenge>(content.claim)) {
      if (challenge.number == content.number) out = position_of(at);
    }
    return out;
  }

  Result<void> add_decision(const contracts::ClaimState& claim, const ledger::LogEntry& entry,
                            const contracts::ClaimsDecide& content) {
    TRY(KeptDecision kept, sources_.decision(claim, content));
    const auto checks = check_openings(claim.policy, content, kept);
    const auto policy = contracts::find_policy(state(), claim.policy);
    const auto row = contracts::find_product(state(), claim.product, claim.product_version);
    if (!policy || !row || !kept.file.settlement ||
        !std::ranges::all_of(checks, &Recomputation::Check::holds)) {
      return fail(Errc::evidence_invalid, "its file does not open what is on the chain");
    }
    if (!terms_.contains(claim.policy)) {
      TRY(const contracts::Product product, contents_.product(row->content));
      terms_.try_emplace(claim.policy, product, policy->premium_class);
    }
    TRY(auto decision, decode<contracts::Decision>(kept.file.decision));
    AuditedDecision one{
        .bill = {content.claim,
                 {.stay = claim.encounter},
                 terms_.at(claim.policy).of(decision),
                 std::move(decision),
                 std::move(kept.file.standings)},
        .stated = std::move(kept.file.settlement->facts),
        .policy = claim.policy,
        .number = content.number,
        .bill_version = content.payload_version,
        .time = entry.time,
        .position = position_of(entry),
        .voided = voided_at(content),
        .pays_hospital = content.settlement->payee == contracts::PayeeKind::institution};
    if (auto& grant = one.stated.grant;
        grant && grant->is_wrong_person && content.claim == file_.id && sources_.is_wrong_person) {
      TRY(grant->is_wrong_person, sources_.is_wrong_person(claim, content.payload_version));
    }
    if (one.stated.grant) one.bill.stay_expenses = one.stated.grant->stay_expenses;
    out_.decisions.push_back(std::move(one));
    return ok();
  }

  bool needs_order(const AuditedDecision& one) const {
    return (is_in_year(one.policy) || out_.family.contains(one.policy)) &&
           !one.bill.invoices.empty();
  }

  /// A bill is opened only if the month that its hospital has reported does not tell its place.
  Result<contracts::BillOrder> find_order(const AuditedDecision& one) {
    const ClaimId& id = one.bill.claim;
    const EncounterId& stay = claims_.at(id).encounter;
    if (id == file_.id && one.stated.grant) return one.stated.grant->order;
    const auto month = months_.find(bill_of(one));
    const auto may_share_month = [&](const AuditedDecision& other) {
      const auto theirs = months_.find(bill_of(other));
      return other.bill.claim != id && needs_order(other) &&
             (theirs == months_.end() || theirs->second == month->second);
    };
    if (month != months_.end() && std::ranges::none_of(out_.decisions, may_share_month)) {
      return contracts::BillOrder{contracts::first_day_of_month(month->second), {}, {}, stay};
    }
    if (!orders_.contains(bill_of(one))) {
      TRY(const auto bill, sources_.bill(id, {claims_.at(id).payload.record, one.bill_version}));
      orders_[bill_of(one)] = contracts::order_of(bill, stay);
    }
    const contracts::BillOrder& order = orders_.at(bill_of(one));
    if (one.bill.decision.engine >= 5) return order;
    return contracts::BillOrder{order.discharged_day, {}, {}, stay};  // see order_by_trace()
  }

  Result<void> put_in_order() {
    std::map<ClaimId, contracts::BillOrder> last;
    std::map<ClaimId, Error> unopened;
    for (AuditedDecision& one : out_.decisions) {
      const ClaimId& id = one.bill.claim;
      if (!needs_order(one) || unopened.contains(id)) continue;
      if (one.bill.decision.cause() == contracts::CauseKind::money && last.contains(id)) {
        one.bill.order = last.at(id);
      } else if (const auto order = find_order(one)) {
        one.bill.order = last[id] = *order;
      } else {
        unopened.emplace(id, order.error());
      }
    }
    if (unopened.empty()) return ok();
    std::string names;
    for (const auto& one : unopened) names += (names.empty() ? "" : ", ") + name_of(one.first);
    const Error& first = unopened.begin()->second;
    return fail(first.code,
                "the order within a month needs the bill of " + names + " (" + first.context + ")");
  }

  Result<void> mark_reopened() {
    for (const claims::ClaimOfStay& payer :
         claims::claims_of_stay(state(), file_.claim.encounter)) {
      if (payer.id == file_.id) continue;
      for (const auto& posted : logged<contracts::ClaimsDecide>(payer.id)) {
        const ledger::LogEntry& entry = posted.first;
        TRY(const auto leaves, services_.chain.read_leaves(entry.height));
        TRY(const auto receipt, decode<ledger::Receipt>(leaves.at(entry.operation).receipt));
        const auto event = contracts::find_event<contracts::ClaimReopened>(receipt);
        const auto is_own = [&](const auto& one) { return one.claim == file_.id; };
        if (!event || std::ranges::none_of(event->claims, is_own)) continue;
        const auto next = std::ranges::find_if(out_.decisions, [&](const AuditedDecision& one) {
          return is_own(one.bill) && one.position > position_of(entry);
        });
        if (next != out_.decisions.end()) next->was_reopened = true;
      }
    }
    return ok();
  }

  const Services& services_;
  const PublicContents& contents_;
  const AuditSources& sources_;
  const CaseFile& file_;
  claims::CoverHistory out_;
  Person person_;
  bool has_added_numbers_ = false;
  std::map<PolicyId, GroupElement> totals_;  ///< before their claims were read
  std::vector<PolicyId> year_;
  std::map<ClaimId, contracts::ClaimState> claims_;
  std::map<PolicyId, BillTerms> terms_;
  std::set<PolicyId> with_final_payouts_;   ///< from before protocol version 3
  std::map<BillId, std::uint32_t> months_;  ///< of the discharge
  std::map<BillId, contracts::BillOrder> orders_;
};

}  // namespace

Result<OpenedBalance> open_own_sums(const Services& services, const PolicyId& policy) {
  Error lacking = fail(Errc::not_found, "local/ lacks what opens the sums of the policy");
  const auto own = contracts::find_policy(services.state(), policy);
  if (!own || own->insurer() != services.self) return lacking;
  const auto total = services.openings.sum(claims::total_of(services.state(), policy));
  if (!total) return lacking;
  OpenedBalance out{*total, {}};
  for (const auto& [id, commitment] : committed_sums(services, policy)) {
    const auto sum = services.openings.accumulator(commitment);
    if (!sum || out.sums.size() == contracts::kSettledAccumulatorsMax) return lacking;
    out.sums.push_back(*sum);
  }
  return out;
}

AuditSources sources_of_insurer(const Services& services, const contracts::MemberState& auditor) {
  return {
      [&services](const contracts::ClaimState&, const contracts::ClaimsDecide& content) {
        return services.openings.find(content.decision);
      },
      [&](const ClaimId& id, const contracts::RecordRef& bill) -> Result<contracts::ClaimPayload> {
        TRY(const auto plain, services.access.open_claim(id, {bill}, &auditor));
        return contracts::decode_bill(plain.front().view());
      },
      std::bind_front(open_own_sums, std::cref(services))};
}

Result<claims::CoverHistory> read_cover_history(const Services& services,
                                                const PublicContents& contents,
                                                const AuditSources& sources, const CaseFile& file) {
  // A decision about money often follows the audited one while the year is being read.
  constexpr int kReadsMax = 3;
  for (int reads = 1;; ++reads) {
    auto history = HistoryReader(services, contents, sources, file).read();
    if (history || history.error().code != Errc::busy || reads == kReadsMax) return history;
  }
}

}  // namespace baolian::node
