#include "node/claims/insurer/decisions/openings_recovery.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>

#include "claims/decision_sums.h"
#include "contracts/consent/consent.h"
#include "contracts/policies/operations.h"
#include "crypto/sealed_box.h"
#include "formats/fhir/money.h"
#include "node/claims/common/claim_work.h"
#include "node/claims/common/deaths.h"
#include "node/claims/years/grant_checks.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

/// The decision as it was posted.
Result<contracts::ClaimsDecide> posted_decision(const Services& services, const ClaimId& claim,
                                                std::uint16_t number) {
  TRY(const std::vector<PostedDecision> posted, decisions_of(services.chain, claim));
  for (const PostedDecision& one : posted) {
    if (one.content.number == number) return one.content;
  }
  return fail(Errc::not_found, "the chain has no such decision");
}

/// An insurer could name another one's escrow in a decision of its own.
bool is_about(BytesView escrow, const OpeningsRequest& request) {
  const auto file = decode_decision_file(escrow);
  if (!file) return false;
  const auto content = decode<contracts::ClaimsDecide>(file->content);
  return content && content->claim == request.claim && content->number == request.number;
}

/// The regulator's answer, and the part of it that was sealed to this node.
Result<std::pair<OpeningsReply, crypto::Secret>> ask_for_openings(const Services& services,
                                                                  const ClaimId& claim,
                                                                  std::uint16_t number) {
  const auto regulator = escrow_institution_of(services.members());
  if (!regulator || !services.readiness.since(*regulator)) {
    return fail(Errc::timed_out, "no regulator's node can answer");
  }
  auto reply = services.peers.call(kOpeningsCall, *regulator, {{}, {}, claim, number});
  if (!reply || reply->sealed.empty()) return fail(Errc::timed_out, "it did not send them");
  TRY(crypto::Secret plain, crypto::open_sealed(services.keys.vault_encryption(), reply->sealed));
  return std::pair(*std::move(reply), std::move(plain));
}

/// What a reporter knows of a decision that it has countersigned.
DecisionFile reporters_part(const DecisionFile& file) {
  DecisionFile out;
  out.content = file.content;
  out.payouts = file.payouts;
  out.balances = file.balances;
  if (const auto& own = file.settlement) {
    out.settlement = SettlementFile{.kept = own->kept, .benefit = own->benefit};
    out.settlement->overpayment = own->overpayment;
    if (own->facts.grant) out.settlement->facts.grant.emplace().cause = own->facts.grant->cause;
  }
  return out;
}

/// A node that began with a snapshot lacks the block. It takes the content from the escrow that the
/// chain names, and the state confirms the amounts of the decision that stands.
Result<contracts::ClaimsDecide> confirmed_content(const Services& services, const ClaimId& claim,
                                                  std::uint16_t number, const DecisionFile& file,
                                                  const Hash& escrow) {
  auto posted = posted_decision(services, claim, number);
  if (posted || posted.error().code != Errc::pruned) return posted;
  TRY(contracts::ClaimsDecide out, decode<contracts::ClaimsDecide>(file.content));
  out.escrow = escrow;
  const auto decided = contracts::find_decision(services.state(), claim, number);
  const auto payout = contracts::find_payout(services.state(), claim);
  const bool holds = decided && out.claim == claim && out.number == number &&
                     out.decision == decided->decision && escrow == decided->escrow &&
                     (!payout || payout->number != number || has_amounts_of(out, *payout));
  if (!holds) return fail(Errc::bad_commitment, "what it sent is another decision");
  return out;
}

/// The balances before a decision. Those of the first one on a bill are the reported amounts.
SumOpenings balances_before(const contracts::ClaimsDecide& content, const DecisionFile& file) {
  SumOpenings out;
  for (std::size_t i = 0; i < std::min(content.lines.size(), file.balances.size()); ++i) {
    const GroupElement& sum = content.lines[i].balance_before;
    const BalanceOpening before = claims::plus(file.balances[i], file.payouts[i]);
    if (claims::opens(sum, before)) out.sums.push_back({sum, before});
  }
  return out;
}

/// For a decision that the regulator signed in the reporter's place, or that the reporter lost.
Result<void> fetch_as_reporter(const Services& services, const ClaimId& claim,
                               std::uint16_t number) {
  TRY(const auto answer, ask_for_openings(services, claim, number));
  TRY(DecisionFile sent, decode_decision_file(answer.second.view()));
  const Hash escrow = escrow_hash(answer.first.escrow);
  TRY(const contracts::ClaimsDecide content,
      confirmed_content(services, claim, number, sent, escrow));
  const auto opens = [](const contracts::PayoutLine& line, const BalanceOpening& one) {
    return claims::opens(line.payout, one);
  };
  const bool has_grant = sent.settlement && sent.settlement->facts.grant;
  const auto opens_kept = has_grant ? claims::opens_signed : claims::opens;
  const bool holds = std::ranges::equal(content.lines, sent.payouts, opens) &&
                     escrow == content.escrow &&
                     content.settlement.has_value() == sent.settlement.has_value() &&
                     (!content.settlement ||
                      (opens_kept(content.settlement->kept, sent.settlement->kept) &&
                       claims::opens(content.settlement->benefit, sent.settlement->benefit)));
  if (!holds) return fail(Errc::bad_commitment, "what it sent does not open the decision");
  if (has_grant) TRY(granted_payout(content, sent));
  const auto decided = contracts::find_decision(services.state(), claim, number);
  // A decision of engine 4 that was countersigned before the vote can reach the chain after it.
  if (!has_grant && decided && must_state_grant(services, content, *decided) &&
      (content.engine >= 5 ||
       decided->countersigning != contracts::Countersigning::countersigned)) {
    return fail(Errc::bad_argument, "what it sent states no grant");
  }
  KeptDecision kept;
  kept.escrow = answer.first.escrow;
  kept.file = reporters_part(sent);
  kept.file.content = encode(content);
  kept.file.balances.clear();  // open_balance() derives them from the reported amounts
  Changes changes;
  put_posted(services.store, changes, kept);
  put_openings(changes, balances_before(content, sent));
  services.store.commit(std::move(changes));
  return ok();
}

/// The answer of a regulator's node to the insurer or the reporter of the decision's claim.
OpeningsReply answer_openings(const Services& services, const InstitutionId& from,
                              const OpeningsRequest& request, const FetchEscrow& fetch) {
  OpeningsReply reply;
  const auto claim = contracts::find_claim(services.state(), request.claim);
  const auto decision = contracts::find_decision(services.state(), request.claim, request.number);
  const auto vault = vault_key_of(services.members(), from);
  if (!claim || !decision || !vault) return reply;
  const bool is_insurer = claim->insurer() == from;
  if (!is_insurer && claim->reporter != from) return reply;
  auto escrow = fetch(*claim, decision->decision, decision->escrow);
  if (!escrow) return reply;
  const auto plain = crypto::open_sealed(services.keys.vault_encryption(), *escrow);
  if (!plain || !is_about(plain->view(), request)) return reply;
  const auto file = decode_decision_file(plain->view());
  if (!file) return reply;
  auto sealed = is_insurer ? crypto::seal(*vault, plain->view())
                           : crypto::seal(*vault, encode_decision_file(reporters_part(*file)));
  if (!sealed) return reply;
  reply.sealed = *std::move(sealed);
  reply.escrow = *std::move(escrow);
  return reply;
}

}  // namespace

OpeningsRecovery::OpeningsRecovery(const Services& services, const PublicContents& contents,
                                   const ClaimantIndex& claimants, Report report,
                                   FetchEscrow fetch_escrow, OnOwnStay on_own_stay)
    : services_(services),
      contents_(contents),
      claimants_(claimants),
      report_(std::move(report)),
      on_own_stay_(std::move(on_own_stay)) {
  services.peers.serve(kOpeningsCall,
                       [this, escrows = std::move(fetch_escrow)](const InstitutionId& from,
                                                                 const OpeningsRequest& request) {
                         return answer_openings(services_, from, request, escrows);
                       });
}

void OpeningsRecovery::report_missing(std::size_t count) const {
  if (count == 0) {
    spdlog::info("the openings of all decisions are here again");
    return report_(std::nullopt);
  }
  const auto self = contracts::find_institution(services_.state(), services_.self);
  if (self && !self->is(ledger::InstitutionKind::insurer)) {
    return report_(
        fmt::format("local/ lacks the amounts of {} decisions, so their stays wait. The "
                    "regulator's node is asked for them; it and the insurers' nodes must run",
                    count));
  }
  // On older chains the escrow is sealed to a person, whose node cannot open it.
  const bool can_ask = escrow_institution_of(services_.members()).has_value();
  report_(
      fmt::format("local/ lacks {} decisions of this insurer, so further claims of these policies "
                  "wait. {}",
                  count,
                  can_ask ? "The regulator's node is asked to open the hospitals' copies; "
                            "if that takes long, restore local/ from a newer backup"
                          : "Restore local/ from a newer backup"));
}

RecoveryPart OpeningsRecovery::recovery_part(const ClaimWork& work) const {
  return {.facts = [this, &work](const Restore&) -> Result<std::vector<TaskFact>> {
    std::vector<TaskFact> out;
    if (work.count(claims::StepKind::fetch_openings) == 0) return out;
    const auto regulator = escrow_institution_of(services_.members());
    out.push_back({.name = "owes_amounts",
                   .text = regulator ? institution_name(services_.state(), *regulator) : ""});
    return out;
  }};
}

Result<void> OpeningsRecovery::fetch(const ClaimId& id, std::uint16_t number) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on this chain");
  if (claim->insurer() != services_.self) {
    TRY(fetch_as_reporter(services_, id, number));
    on_own_stay_(claim->encounter);
    return ok();
  }
  TRY(const contracts::ClaimsDecide content, posted_decision(services_, id, number));
  const auto state = contracts::find_decision(services_.state(), id, number);
  if (!find_posted(services_.store, services_.state(), id, number)) {
    // Before the amounts, from which the bank order follows.
    if (!services_.records.contains(claim->payload))
      TRY(note_lost_bill(services_, claim->policy, id));
    TRY(fetch_openings(id, *claim, content));
  }
  // Nothing else is left to do for a decision that is paid and explained.
  const bool is_over = state && state->paid_at != TimeMs{} && state->explained_at != TimeMs{};
  return is_over ? ok() : find_person(id, *claim, content);
}

Result<void> OpeningsRecovery::fetch_openings(const ClaimId& id, const contracts::ClaimState& claim,
                                              const contracts::ClaimsDecide& content) {
  TRY(const auto answer, ask_for_openings(services_, id, content.number));
  KeptDecision kept;
  TRY(kept.file, decode_decision_file(answer.second.view()));
  kept.file.content = encode(content);  // the escrow was sealed before its hash was known
  kept.escrow = answer.first.escrow;
  for (const Recomputation::Check& check : check_openings(claim.policy, content, kept)) {
    if (!check.holds) return fail(Errc::bad_commitment, "what it sent is wrong: " + check.what);
  }
  // The escrow lacks the text for the person. Without the bill it can only name the amount.
  TRY(const contracts::Decision decided, decode<contracts::Decision>(kept.file.decision));
  const ledger::Genesis& genesis = services_.genesis;
  const std::string amount =
      fhir::format_money(decided.payable, genesis.minor_digits, genesis.currency);
  kept.explanation_zh =
      (decided.replacement ? "本案赔付合计 " : "本次赔付金额为 ") + amount + "。\n";
  kept.explanation_en = "This claim pays " + amount + ".\n";
  if (decided.replacement && (decided.replacement->returned > 0 || decided.cancels_repayment())) {
    services_.store.put(kMoneyBack, {newest_first(services_.clock()), id}, {content.number});
  }
  services_.openings.keep(kept);
  return ok();
}

/// The bill names the person, and the explanation follows from it. If the bill was lost too, the
/// insurer cannot request it: the chain refuses that for a decided claim. The form of the policy's
/// enrolment names the person as well.
Result<void> OpeningsRecovery::find_person(const ClaimId& id, const contracts::ClaimState& claim,
                                           const contracts::ClaimsDecide& content) {
  if (services_.records.contains(claim.payload)) {
    // A corrected bill that contradicts its report may name another person.
    if (const auto file = open_case(services_, contents_, id); file && file->differences.empty()) {
      TRY(note_stated_death(services_, id, file->payload));
      note_handed_in(services_, claim.encounter, file->payload);
      claimants_.keep(id, file->payload.person.value);
      return write_explanation(*file, content);
    }
  }
  if (claimants_.find(id)) return ok();
  TRY(const auto row, services_.store.get(kEnrolledPolicies, claim.policy));
  if (row) {
    claimants_.keep(id, row->person);
    return ok();
  }
  const auto enrolled =
      contracts::find_consent(services_.state(), contracts::enrolment_consent(claim.policy));
  if (!enrolled) return fail(Errc::not_found, "the policy's enrolment is not on this chain");
  const auto form = services_.forms.find(enrolled->terms.evidence);
  if (!form) {
    return fail(
        Errc::not_found,
        "a restore has lost the person of a policy; repeat the enrolments since the backup");
  }
  claimants_.keep(id, vault::normalize_person_id(form->form.person));
  return ok();
}

/// Leaves the text as it is if this program cannot compute the decision.
Result<void> OpeningsRecovery::write_explanation(const CaseFile& file,
                                                 const contracts::ClaimsDecide& content) {
  const auto again = recompute(services_, contents_, file, content);
  if (!again) return ok();
  TRY(KeptDecision kept, services_.openings.find(content.decision));
  kept.explanation_zh = again->explanation_zh;
  kept.explanation_en = again->explanation_en;
  services_.openings.keep(kept);
  return ok();
}

}  // namespace baolian::node
