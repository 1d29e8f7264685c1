#include "node/claims/insurer/decisions/countersignatures.h"

#include <algorithm>

#include "claims/claim_rows.h"
#include "claims/decision_sums.h"
#include "contracts/claims/claims.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/claims/common/standing_decisions.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

using contracts::ClaimsDecide;
using contracts::ClaimState;
using contracts::Countersigning;
using contracts::ParameterId;

/// For a countersignature for which a thread waits.
constexpr std::uint64_t kReplyMs = 3'000;
/// Block time may be slightly behind this node's clock.
constexpr std::uint64_t kBlockTimeMarginMs = 1'000;

Result<ledger::Cosignature> cosignature_in(const Result<CountersignReply>& reply) {
  if (!reply) return reply.error();
  if (!reply->cosignature) return refusal_from_text(Errc::not_authorized, reply->reason);
  return *reply->cosignature;
}

}  // namespace

Hash doubted_bill_cause(const ClaimId& id, const ClaimState& claim) {
  return crypto::hash_in_domain("case",
                                {as_bytes("bill_doubted"), id.view(), encode(claim.next_decision),
                                 encode(claim.payload.version)});
}

bool is_bill_doubted(const Services& services, const ClaimId& id, const ClaimState& claim) {
  return services.store.has(kDoubtedBills, id) &&
         !is_answered(services.store, doubted_bill_cause(id, claim));
}

/// The later of clock and block time: on an idle chain the last block is old.
TimeMs Countersignatures::now() const {
  const auto newest = services_.chain.header(services_.chain.height());
  return std::max(services_.clock(), newest ? newest->timestamp : TimeMs{});
}

Countersignatures::Silence Countersignatures::silence_from(TimeMs asked) const {
  const auto span = [&](ParameterId id) {
    return contracts::parameter(services_.members().epoch(), id);
  };
  const std::uint64_t first = span(ParameterId::countersign_silence_ms) + kBlockTimeMarginMs;
  return {asked + first, asked + first + span(ParameterId::regulator_silence_ms)};
}

/// Records the question, which starts the hospital's time to answer. Returns the time of an earlier
/// question; nullopt if there was none.
std::optional<TimeMs> Countersignatures::ask_on_chain(const ClaimId& id, const ClaimState& claim,
                                                      const Commitment& decision) {
  if (const auto asked = claims::question_time(services_.state(), id, claim.next_decision))
    return asked;
  // The step ask_reporter posts it.
  services_.store.put(kUnanswered, decision_id(id, claim.next_decision), decision);
  return std::nullopt;
}

void Countersignatures::forget_question(const ClaimId& id, std::uint16_t number) const {
  const Hash decision = decision_id(id, number);
  if (services_.store.has(kUnanswered, decision)) services_.store.erase(kUnanswered, decision);
  if (services_.store.has(kDoubtedBills, id)) services_.store.erase(kDoubtedBills, id);
}

std::optional<TimeMs> Countersignatures::next_step_at(const ClaimId& id) const {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return std::nullopt;
  // A question that was just sent is not in the state yet; count from now.
  const auto asked = claims::question_time(services_.state(), id, claim->next_decision);
  const Silence silence = silence_from(asked.value_or(now()));
  if (now() < silence.regulator_from) return silence.regulator_from;
  return now() < silence.alone_from ? std::optional(silence.alone_from) : std::nullopt;
}

Result<CountersignRequest> Countersignatures::message_to(const InstitutionId& whom,
                                                         const KeptDecision& decision,
                                                         Height height) const {
  if (whom == services_.self)
    return fail(Errc::timed_out, "it cannot countersign its own decision");
  if (!services_.readiness.since(whom)) return fail(Errc::timed_out, "its node is away");
  CountersignBody body{{}, decision.file.content, decision.file.payouts, decision.escrow};
  const auto& own = decision.file.settlement;
  if (own && (own->kept != BalanceOpening{} || own->benefit != BalanceOpening{})) {
    body.others = {own->kept, own->benefit};
  }
  const auto vault = vault_key_of(services_.members(), whom);
  if (!vault) return fail(Errc::not_found, "it has no vault to seal to");
  Bytes plain = encode(body);
  if (own && own->facts.grant) {
    TRY(const auto content, decode<contracts::ClaimsDecide>(decision.file.content));
    plain = encode(CountersignGrant{{},
                                    std::move(plain),
                                    own->overpayment,
                                    own->facts.grant->cause,
                                    services_.store.has(kDecisionsOnOtherFacts, content.decision)});
  }
  TRY(Bytes sealed, crypto::seal(*vault, plain));
  return CountersignRequest{{}, {}, height, std::move(sealed)};
}

void Countersignatures::request(
    const InstitutionId& reporter, const KeptDecision& decision, Height height,
    const std::function<void(Result<ledger::Cosignature>)>& done) const {
  auto message = message_to(reporter, decision, height);
  // Also a hospital whose key cannot be used counts as silent: its claims must not wait for ever.
  if (!message) return done(fail(Errc::timed_out, "its node did not answer"));
  services_.peers.call_async(
      kCountersignCall, reporter, *std::move(message),
      [done](const Result<CountersignReply>& reply) { done(cosignature_in(reply)); });
}

Result<ledger::Cosignature> Countersignatures::ask_one(const InstitutionId& whom,
                                                       const KeptDecision& decision,
                                                       Height height) {
  TRY(CountersignRequest message, message_to(whom, decision, height));
  return cosignature_in(services_.peers.call(kCountersignCall, whom, std::move(message), kReplyMs));
}

Result<std::optional<ledger::Cosignature>> Countersignatures::ask(const ClaimId& id,
                                                                  const KeptDecision& decision,
                                                                  Height height) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on the chain");
  const auto answer = ask_one(claim->reporter, decision, height);
  // The patient may have left since the adjusters signed. The question on the chain keeps a
  // hospital from answering so for ever.
  TRY(const ClaimsDecide content, decode<ClaimsDecide>(decision.file.content));
  if (!answer && refusal_code(answer.error()) == contracts::Code::payee_wrong) {
    if (!is_bill_doubted(services_, id, *claim)) ask_on_chain(id, *claim, content.decision);
    if (!is_silence_over(id, *claim)) return answer.error();
  }
  return conclude(id, decision, height, answer);
}

/// Whether the chain here would accept the decision now.
bool Countersignatures::is_current(const ClaimState& claim, const ClaimsDecide& content) const {
  if (!contracts::takes_decision(services_.state(), content.claim, claim) ||
      content.number != claim.next_decision ||
      !claims::builds_on_stay(services_.state(), claim, content)) {
    return false;
  }
  return std::ranges::all_of(content.lines, [&](const auto& line) {
    const auto invoice =
        line.invoice ? contracts::find_invoice(services_.state(), *line.invoice, claim.reporter)
                     : std::nullopt;
    return invoice && (!invoice->frozen || invoice->frozen->claim == content.claim);
  });
}

/// A signature that the chain would refuse counts as no answer. Otherwise it would keep the claim
/// from being decided, and the regulator would not be asked.
Result<ledger::Cosignature> Countersignatures::usable(
    const InstitutionId& signer, const KeptDecision& decision,
    const Result<ledger::Cosignature>& answer) const {
  if (!answer) return answer;
  const auto member = member_of_key(services_.state(), answer->key);
  // A replaced key ends with the suspension of its member.
  const auto present = member ? member_by_id(services_.state(), signer, member->member.id) : member;
  const bool may_sign = member && member->institution == signer && member->is_valid_at(now()) &&
                        present && present->is_valid_at(now()) &&
                        (member->has(ledger::Role::gateway) || member->has(ledger::Role::agent)) &&
                        contracts::may_act(contracts::standing_of(services_.state(), signer));
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(ClaimsDecide::kKind);
  operation.content = decision.file.content;
  const bool holds = may_sign && answer->capacity == ledger::Capacity::countersigner &&
                     answer->nonce == Nonce{} && now() < answer->not_after &&
                     ledger::check_cosignature(operation, *answer, services_.self,
                                               services_.chain.chain_id(), crypto::verifier());
  if (holds) return answer;
  return fail(Errc::timed_out,
              may_sign ? "its signature does not fit the decision"
                       : "its signature does not count: it is suspended, or its key is not valid");
}

Result<std::optional<ledger::Cosignature>> Countersignatures::conclude(
    const ClaimId& id, const KeptDecision& decision, Height height,
    const Result<ledger::Cosignature>& answer) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on the chain");
  const Result<ledger::Cosignature> signature = usable(claim->reporter, decision, answer);
  if (signature) return std::optional(*signature);
  // A stop ends all calls, which is no silence of the hospital.
  if (services_.reconciler.stopping()) return fail(Errc::busy, "the node stops");
  TRY(const ClaimsDecide content, decode<ClaimsDecide>(decision.file.content));
  const bool has_refused = signature.error().code != Errc::timed_out;
  if (has_refused && !is_current(*claim, content)) {
    return rewrap(signature.error(), signature.error().code,
                  "the reporter refused to countersign: " + signature.error().context);
  }
  // The doubt also stands while the hospital's node is away, or a regulator would sign.
  if (is_refusal(signature.error(), ApiCode::task_open) && !services_.store.has(kDoubtedBills, id))
    services_.store.put(kDoubtedBills, id, Mark());
  if (is_bill_doubted(services_, id, *claim)) {
    return rewrap(refuse(ApiCode::task_open, {}), kNotSignedYet,
                  "the hospital is checking its bill; see 'baolian task list'");
  }
  // A hospital that refuses a decision which fits the chain counts as silent. Otherwise it could
  // keep a claim from being decided, and the regulator would not be asked.
  const Error waits =
      rewrap(signature.error(), kNotSignedYet,
             "the reporter has not countersigned yet: " + signature.error().context +
                 "; this goes on by itself");
  const std::optional<TimeMs> asked = ask_on_chain(id, *claim, content.decision);
  if (!asked) return waits;
  const Silence silence = silence_from(*asked);
  const bool pays_person =
      !content.settlement || content.settlement->payee == contracts::PayeeKind::person;
  if (pays_person && silence.regulator_from <= now()) {
    if (const auto regulator = escrow_institution_of(services_.members())) {
      const auto replaced = usable(*regulator, decision, ask_one(*regulator, decision, height));
      if (replaced) return std::optional(*replaced);
    }
  }
  const bool replaces = contracts::find_payout(services_.state(), id).has_value();
  const bool was_alone =
      content.settlement && claim->has_flag(contracts::FlagRule::silent_countersigner);
  if (!replaces && !was_alone && silence.alone_from <= now())
    return std::optional<ledger::Cosignature>{};
  return waits;
}

bool Countersignatures::is_silence_over(const ClaimId& id, const ClaimState& claim) const {
  const auto asked = claims::question_time(services_.state(), id, claim.next_decision);
  return asked && silence_from(*asked).regulator_from <= now();
}

Result<claims::PayoutTerms> Countersignatures::ask_terms(const ClaimId& id, const ClaimState& claim,
                                                         Height height) {
  TRY(const auto terms, ask_balances_of(claim.reporter, id, height));
  if (!terms) return fail(Errc::not_authorized, "the hospital named no payee");
  return *terms;
}

Result<std::optional<claims::PayoutTerms>> Countersignatures::ask_balances_of(
    const InstitutionId& whom, const ClaimId& id, Height height) {
  // The caller may hold the lock of a policy year, for which other hospitals' bills wait.
  if (!services_.readiness.since(whom)) return fail(Errc::timed_out, "its node is away");
  const auto reply = services_.peers.call(kBalanceCall, whom, {{}, {}, height, id});
  if (!reply) return reply.error();
  if (reply->sealed.empty()) return refusal_from_text(Errc::not_authorized, reply->reason);
  TRY(const crypto::Secret opened,
      crypto::open_sealed(services_.keys.vault_encryption(), reply->sealed));
  std::optional<claims::PayoutTerms> terms;
  SumOpenings sums;
  if (!opened.view().empty() && opened.view().front() >= Version<2>::kValue) {
    TRY(StayOpenings all, decode<StayOpenings>(opened.view()));
    sums = std::move(all.sums);
    terms = all.terms;
    terms->rise_goes_to_hospital = all.grant.rise_goes_to_hospital;
    terms->is_wrong_person = all.grant.is_wrong_person;
  } else {
    TRY(sums, decode<SumOpenings>(opened.view()));
  }
  std::erase_if(sums.sums,
                [&](const SumOpening& one) { return services_.openings.sum(one.sum).has_value(); });
  for (const SumOpening& one : sums.sums) {
    TRY(const GroupElement sum, claims::sum_of(one.opening));
    if (sum != one.sum) return fail(Errc::bad_commitment, "a balance was opened wrongly");
  }
  if (!sums.sums.empty()) services_.openings.keep(sums);
  return terms;
}

bool Countersignatures::has_balances(const ClaimId& id, const ClaimState& claim) const {
  const ledger::StateReader& state = services_.state();
  const auto is_opened = [&](const InvoiceTag& tag) {
    const auto invoice = contracts::find_invoice(state, tag, claim.reporter);
    if (!invoice) return false;
    const auto balance = claims::balance_before(state, {id, claim}, tag);
    return balance && (balance == invoice->reported || services_.openings.sum(*balance));
  };
  const auto is_known = [&](const claims::ClaimOfStay& payer) {
    const auto payout = claims::current_payout(state, payer);
    return !payout || open_payout(services_, payer.id, *payout);
  };
  const auto encounter = contracts::find_encounter(state, claim.encounter);
  return encounter && std::ranges::all_of(encounter->invoices, is_opened) &&
         std::ranges::all_of(claims::earlier_payers(state, {id, claim}), is_known);
}

Result<void> Countersignatures::ask_balances(const ClaimId& id, const ClaimState& claim,
                                             Height height) {
  auto answer = ask_balances_of(claim.reporter, id, height);
  if (answer && has_balances(id, claim)) return ok();
  if (answer) answer = fail(Errc::busy, "what it opened is not current");
  // A regulator's node has them from its own countersignature, or from the escrow.
  const auto regulator = escrow_institution_of(services_.members());
  if (regulator && ask_balances_of(*regulator, id, height)) return ok();
  return rewrap(answer.error(), answer.error().code,
                "the reporter has not opened its balances: " + answer.error().context);
}

Result<void> Countersignatures::send_openings(const ClaimId& id, std::uint16_t number) {
  const auto claim = contracts::find_claim(services_.state(), id);
  const auto decision = contracts::find_decision(services_.state(), id, number);
  if (!claim || !decision) return ok();
  TRY(const KeptDecision kept, services_.openings.find(decision->decision));
  const Height height = services_.chain.certified_height();
  if (decision->countersigning == Countersigning::uncountersigned) {
    // Ask the regulator first: its late signature lets other insurers continue.
    if (const auto regulator = escrow_institution_of(services_.members())) {
      (void)ask_one(*regulator, kept, height);
    }
  }
  const auto answer = ask_one(claim->reporter, kept, height);
  const std::string said = answer ? "" : answer.error().context;
  if (!said.starts_with(kOpeningsKept) && !said.starts_with(kOpeningsKeptBefore)) {
    return fail(Errc::timed_out, "the reporter has not confirmed the openings: " + said);
  }
  services_.store.put(kConfirmedDecisions, decision_id(id, number), Mark());
  return ok();
}

}  // namespace baolian::node
