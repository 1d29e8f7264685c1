#include "sim/settlements/grant_audit.h"

#include <algorithm>

#include "claims/year_audit.h"
#include "contracts/events.h"
#include "contracts/state.h"

namespace baolian::sim {
namespace {

class GrantAudit {
 public:
  GrantAudit(SettlementScene& scene, const SettlingHospital& hospital,
             const std::vector<const SettlementBook*>& books, const ledger::StateReader& state)
      : scene_(scene), hospital_(hospital), books_(books), state_(state) {}

  std::optional<std::string> run() {
    for (const Certified& entry : scene_.claims.feed.entries()) {
      if (entry.applied()) follow(entry);
    }
    judge_grants();
    judge_years();
    return violation_;
  }

 private:
  struct Claim {
    const Proposal* standing = nullptr;
    std::int64_t paid = 0;
    std::int64_t granted = 0;
    std::int64_t overpayment = 0;
    bool is_reopened = false;

    bool is_open(std::uint32_t version) const {
      return standing == nullptr || is_reopened || standing->content.payload_version != version;
    }
    std::int64_t excess() const { return std::max<std::int64_t>(paid - granted, 0); }
  };

  static std::int64_t as_signed(std::uint64_t amount) { return static_cast<std::int64_t>(amount); }
  void require(bool holds, const char* otherwise) {
    if (!holds && !violation_) violation_ = otherwise;
  }
  void count_if(bool has_occurred, Occurrence what) {
    if (has_occurred) scene_.claims.count(what);
  }
  std::size_t insurer_of(const contracts::ClaimState& claim) const {
    return *scene_.claims.world.insurer_index(claim.insurer());
  }

  void follow(const Certified& entry) {
    const auto content = contracts::content_of<contracts::ClaimsDecide>(entry.operation);
    if (!content) return;
    const contracts::ClaimState claim = *contracts::find_claim(state_, content->claim);
    const SettlementBook::File& file = books_[insurer_of(claim)]->files.at(content->decision);
    const Proposal& proposal = file.proposal;
    const Claim before = claims_[content->claim];
    const Claim now{&proposal, as_signed(proposal.whole().amount), as_signed(proposal.granted()),
                    as_signed(proposal.overpayment)};
    const bool is_for_year = proposal.cause == contracts::CauseKind::year;
    require(
        now.granted >= before.granted || is_for_year || before.is_open(content->payload_version),
        "G1: a grant fell without a cause");
    require(now.overpayment <= now.excess(), "G1: an overpayment is above the claim's excess");
    judge_money(scene_.stay(claim.encounter), before, now);
    claims_[content->claim] = now;
    count_if(now.paid < now.granted, Occurrence::set_off);
    count_if(is_for_year && now.granted < before.granted, Occurrence::grant_fell_for_year);
    count_if(before.is_reopened, Occurrence::reopened);
    if (const auto event = contracts::find_event<contracts::ClaimReopened>(entry.receipt)) {
      for (const auto& one : event->claims) claims_[one.claim].is_reopened = true;
    }
    claims::CoverHistory& history = histories_[claim.policy];
    history.periods = {{claim.policy, *contracts::find_policy(state_, claim.policy)}};
    const bool pays_hospital = content->settlement->payee == contracts::PayeeKind::institution;
    history.decisions.push_back({.bill = *file.bill,
                                 .stated = file.facts,
                                 .policy = claim.policy,
                                 .number = content->number,
                                 .bill_version = content->payload_version,
                                 .time = entry.time,
                                 .position = {history.decisions.size(), 0},
                                 .was_reopened = before.is_reopened,
                                 .pays_hospital = pays_hospital});
  }

  /// What insurers can take without asking the patient for more than the bill went up.
  std::int64_t held(const Stay& stay, std::uint32_t version) {
    const std::int64_t credited = credited_[stay.encounter()];
    if (stay.lacks_receipt) return credited;
    const auto left = hospital_.departure(stay.encounter());
    const std::uint64_t then = open_amount(stay.version(left ? left->version : 1));
    return hospital_.receipt(stay.encounter()) + credited -
           as_signed(std::min(then, open_amount(stay.version(version))));
  }

  bool can_another_claim_money(const Stay& stay, const contracts::ClaimsDecide& content) {
    bool is_later = false;
    for (const claims::ClaimOfStay& payer : claims::payers_of(state_, stay.encounter())) {
      const Claim& other = claims_[payer.id];
      const bool is_open = is_later || other.is_open(content.payload_version);
      if (payer.id != content.claim && (is_open ? other.paid : other.overpayment) > 0) return true;
      is_later = is_later || payer.id == content.claim;
    }
    return false;
  }

  void judge_money(const Stay& stay, const Claim& before, const Claim& now) {
    const contracts::ClaimsDecide& content = now.standing->content;
    const auto left = hospital_.departure(stay.encounter());
    const bool is_at_counter = left && content.settlement->sequence < left->decisions;
    const bool is_for_hospital = content.settlement->payee == contracts::PayeeKind::institution;
    if (is_for_hospital) credited_[stay.encounter()] += now.paid - before.paid;
    if (now.paid < before.paid) {
      require(now.paid >= now.granted, "G1: a charge left less than the grant");
      require(is_at_counter || !is_for_hospital || held(stay, content.payload_version) >= 0,
              "G2: a patient who has left must pay more than the bill went up");
    }
    if (now.paid <= before.paid) return;
    require(now.paid <= now.granted, "G1: a payment went beyond the grant");
    const std::uint32_t decided = before.standing ? before.standing->content.payload_version : 1;
    const bool must_be_held = is_at_counter || can_another_claim_money(stay, content);
    require(must_be_held ? is_for_hospital : !is_for_hospital || content.payload_version > decided,
            "G3: a rise went to the wrong payee");
  }

  /// Decides each newest bill once, in the order of bills and payers. It uses no earlier decision
  /// and no replay. All stays of a script end on the same day.
  void judge_grants() {
    const ClaimWorld& world = scene_.claims.world;
    std::multimap<std::string, const Bill*> bills;
    for (const Stay& stay : scene_.stays) {
      const auto& invoices = stay.versions.back().payload.invoices;
      const auto first = std::ranges::min_element(invoices, {}, &contracts::Invoice::number);
      bills.emplace(invoices.empty() ? std::string() : first->number, &stay.versions.back());
    }
    std::map<PolicyId, contracts::Accumulators> sums;
    for (const auto& [number, bill] : bills) {
      std::vector<contracts::EarlierPayer> earlier;
      std::vector<contracts::InvoiceBalance> left;
      left.reserve(bill->payload.openings.balances.size());
      for (const Opening& open : bill->payload.openings.balances) left.push_back({open.amount});
      for (const auto& [id, claim] : claims::payers_of(state_, bill->encounter)) {
        auto input = world.decision_input(insurer_of(claim), sums[claim.policy], bill->payload);
        input.invoices = left;
        input.settlement.earlier = earlier;
        const contracts::Decision once = contracts::decide(input);
        sums[claim.policy] = once.after;
        earlier.push_back({{}, world.cover(), once.invoice_payouts, input.product});
        for (std::size_t i = 0; i < left.size(); ++i) left[i].balance -= once.invoice_payouts[i];
        require(claims_.at(id).granted == as_signed(once.granted()),
                "G4: a grant depends on the order of events");
      }
    }
  }

  void judge_years() {
    std::map<PolicyId, std::int64_t> balances;
    for (const auto& [id, one] : claims_) {
      balances[contracts::find_claim(state_, id)->policy] += one.paid - one.granted;
    }
    for (const auto& [id, one] : claims_) {
      const contracts::ClaimState claim = *contracts::find_claim(state_, id);
      require(balances[claim.policy] >= 0, "G5: a year has paid less than it grants");
      require(one.overpayment == std::min(one.excess(), balances[claim.policy]),
              "G5: a claim states another overpayment than its year has");
      require(
          one.overpayment == 0 || held(scene_.stay(claim.encounter), claim.payload.version) <= 0,
          "G5: the hospital holds money that an insurer can take");
    }
    for (const auto& [policy, history] : histories_) {
      for (const claims::AuditedDecision& one : history.decisions) {
        require(claims::audit_decision(history, one).value().holds(),
                "G6: a decision fails the audit of its year");
      }
      require(claims::outdated_grants(history, policy).value().empty(),
              "G6: the audit names an outdated grant");
    }
  }

  SettlementScene& scene_;
  const SettlingHospital& hospital_;
  const std::vector<const SettlementBook*>& books_;
  const ledger::StateReader& state_;
  std::optional<std::string> violation_;
  std::map<ClaimId, Claim> claims_;
  std::map<EncounterId, std::int64_t> credited_;  ///< to the hospital, less the charges
  std::map<PolicyId, claims::CoverHistory> histories_;
};

}  // namespace

std::optional<std::string> audit_grants(SettlementScene& scene, const SettlingHospital& hospital,
                                        const std::vector<const SettlementBook*>& books,
                                        const ledger::StateReader& state) {
  return GrantAudit(scene, hospital, books, state).run();
}

}  // namespace baolian::sim
