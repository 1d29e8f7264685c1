/// How an insurer decides a claim, for the first time or again: it asks the hospital for the facts
/// of the stay, drafts a decision and has it countersigned.
#include <utility>

#include "contracts/state.h"
#include "sim/settlements/settlement_parties.h"

namespace baolian::sim {

using contracts::Code;
using ledger::StateReader;

namespace {

constexpr std::uint64_t kAskHospitalAgainMs = 250;

bool was_overtaken(Code code) {
  return code == Code::stale_payload || code == Code::stale_sequence ||
         code == Code::stale_balance || code == Code::stale_total || code == Code::claim_state ||
         code == Code::cosignature_expired;
}

}  // namespace

/// The payout that stands stays right for as long as these stay the same.
Bytes SettlingInsurer::grounds(const StateReader& state, const Work& work) const {
  const contracts::ClaimState& claim = work.rows.claim;
  const auto total =
      ledger::read_as<contracts::PolicyTotal>(state, contracts::keys::policy_total(claim.policy));
  Bytes out = encode(contracts::find_encounter(state, claim.encounter)->settlement);
  const Bytes revision = encode(total ? total->revision : 0U);
  out.insert(out.end(), revision.begin(), revision.end());
  if (!total) return out;
  append(out, total->total.view());
  append(out, encode(scene_.round > kLastClaimsRound));  // a last look, which must find nothing
  return out;
}

void SettlingInsurer::ask(Work& work) {
  ClaimScene& scene = scene_.claims;
  if (scene.events.now() < work.ask_at) return;
  work.ask_at = scene.events.now() + kAskHospitalAgainMs;
  if (!work.offer) {
    return scene.channel.send([this, &work] {
      const auto facts = hospital_.tell(work.stay->encounter(), work.rows.id);
      if (facts) scene_.claims.channel.send([this, &work, facts] { on_facts(work, *facts); });
    });
  }
  scene.channel.send([this, &work, proposal = work.offer->proposal] {
    const auto verdict = hospital_.judge(proposal);
    if (!verdict) return;
    scene_.claims.channel.send([this, &work, decision = proposal.content.decision, verdict] {
      on_verdict(work, decision, *verdict);
    });
  });
}

void SettlingInsurer::on_facts(Work& work, const StayFacts& facts) {
  const ledger::Chain* const chain = scene_.newest();
  if (chain == nullptr || work.offer || work.is_sending || scene_.claims.paused) return;
  const StateReader& state = chain->state();
  find_step(state, work);
  if (!work.step || work.step->kind != claims::StepKind::decide) return;
  work.ask_at = {};
  const auto stay = *contracts::find_encounter(state, work.rows.claim.encounter);
  if (stay.payload.version != facts.version || stay.settlement.decisions != facts.sequence) return;
  auto basis = open_sums(state, work, facts);
  if (!basis)
    return scene_.claims.checker.violation("S4: an insurer cannot open its policy's sums");
  draft_grant(state, work, *basis, facts.terms);
  if (work.offer) return;
  work.checked = grounds(state, work);
  find_step(state, work);
}

/// Without the claim's own payout. nullopt if a commitment does not open.
std::optional<SettlingInsurer::Basis> SettlingInsurer::open_sums(const StateReader& state,
                                                                 const Work& work,
                                                                 const StayFacts& facts) {
  const ClaimWorld& world = scene_.claims.world;
  const claims::ClaimOfStay own{work.rows.id, work.rows.claim};
  const Bill& bill = work.stay->version(facts.version);
  Basis out{world.decision_input(index_, {}, bill.payload), {}};
  auto& [input, before] = out;
  before.settlement.emplace().sequence = facts.sequence;
  const auto total = totals_.find(claims::total_of(state, own.claim.policy));
  if (!total) return std::nullopt;
  before.total = {claims::total_before(state, own), *total};
  if (const SettlementBook::File* const file = standing(state, own.id)) {
    before.total.opening = *total - file->proposal.whole();
    input.settlement.standing = file->decision;
    input.settlement.is_corrected = file->proposal.content.payload_version != facts.version;
    if (!facts.terms.is_at_counter) input.settlement.available = facts.terms.available;
  }
  for (std::size_t i = 0; i < bill.tags.size(); ++i) {
    Opening balance = bill.payload.openings.balances[i];
    for (const auto& [claim, other] : facts.payouts) {
      if (claim != own.id) balance = balance - other.paid_on(bill.tags[i]);
    }
    before.invoices.push_back(
        {bill.tags[i], {*claims::balance_before(state, own, bill.tags[i]), balance}});
    input.invoices.push_back({balance.amount});
  }
  for (const claims::ClaimOfStay& earlier : claims::earlier_payers(state, own)) {
    const std::size_t insurer = *world.insurer_index(earlier.claim.insurer());
    contracts::EarlierPayer payer{{}, world.cover(), {}, world.insurers[insurer].product};
    for (const InvoiceTag& tag : bill.tags) {
      payer.payouts.push_back(facts.payouts.at(earlier.id).paid_on(tag).amount);
    }
    input.settlement.earlier.push_back(std::move(payer));
  }
  return out;
}

/// Stores the openings before any other party sees a commitment to them.
Proposal SettlingInsurer::commit(const Work& work, const claims::SumsBefore& before,
                                 const contracts::Decision& decision) {
  Proposal out;
  contracts::ClaimsDecide& content = out.content;
  content.claim = work.rows.id;
  content.number = work.rows.claim.next_decision;
  content.payload_version = work.rows.claim.payload.version;
  content.outcome = decision.outcome;
  content.engine = decision.engine;
  content.decision = draw_id<Commitment>(prng_);
  content.escrow = draw_id<Hash>(prng_);
  const auto blinding = [this] { return draw_blinding(prng_); };
  const claims::SumsAfter after = claims::commit_sums(decision, before, blinding, content).value();
  out.payouts = after.payouts;
  out.kept = after.kept;
  out.overpayment = decision.kept();
  out.cause = decision.cause();
  totals_.keep(after.total);
  book_.files[content.decision] = {out, decision};
  return out;
}

/// A lie that the hospital signs goes to the chain like any decision: the audit must find it.
void SettlingInsurer::on_verdict(Work& work, const Commitment& decision, const Verdict& verdict) {
  if (!work.offer || work.offer->proposal.content.decision != decision) return;
  const Offer offer = *std::exchange(work.offer, std::nullopt);
  ClaimScene& scene = scene_.claims;
  work.ask_at = {};
  if (verdict.signature) {
    work.has_signed_lie |= offer.lie != Lie::none;
    const auto done = [this, &work, decision](const Certified& entry) {
      if (!entry.applied() && !was_overtaken(entry.code())) {
        return scene_.claims.violation("a countersigned decision was refused", entry);
      }
      const auto& replacement = book_.files.at(decision).decision.replacement;
      work.has_money_back |= entry.applied() && replacement && replacement->returned > 0;
    };
    return submit(work, offer.proposal.content, done, {*verdict.signature});
  }
  if (verdict.against != offer.terms ||
      verdict.against->rise_goes_to_hospital != offer.terms.rise_goes_to_hospital) {
    return;  // the stay has changed meanwhile
  }
  if (offer.lie == Lie::none) {
    return scene.checker.violation("S5: the hospital refused the engine's decision");
  }
  work.lied_at = offer.proposal.content.number;
  constexpr std::array kByLie = {Occurrence::excess_refused,  Occurrence::payee_refused,
                                 Occurrence::fall_refused,    Occurrence::charge_refused,
                                 Occurrence::payment_refused, Occurrence::overpayment_refused};
  scene.count(kByLie.at(static_cast<std::size_t>(offer.lie) - 1));
}

}  // namespace baolian::sim
