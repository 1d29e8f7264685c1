/// Routes by which an insurer's staff decides claims.
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/claims/decision_operations.h"
#include "core/clock.h"
#include "crypto/base64.h"
#include "node/claims/insurer/cases/ruling_json.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/insurer/risk/flag_sentences.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

/// Reads the caller's own signature on a decision.
Result<ledger::Cosignature> approval_of(const ApiCall& call, const std::optional<std::string>& hex,
                                        const char* name) {
  TRY(const Bytes bytes, v1::bytes_of_hex(hex, name));
  TRY(ledger::Cosignature out, decode<ledger::Cosignature>(bytes));
  if (out.key != call.member.member.signing_key ||
      out.capacity != ledger::Capacity::second_approver) {
    return api::bad_body("'" + std::string(name) +
                         "' must be the caller's own, as second_approver");
  }
  return out;
}

/// Accepting a bill ends its stops, so the first signer must have seen them. No answer is stored:
/// the signature is the answer, and these facts never return after a decision.
Result<void> confirm_doubts(const ApiCall& call, const v1::ProposeDecision::In& in,
                            const Proposal& proposal, const std::vector<v1::ClaimFlag>& flags) {
  TRY(const auto content, decode<contracts::ClaimsDecide>(proposal.content));
  StaffTask task{.kind = "doubted_decision", .subject = as_subject(in.claim)};
  for (const BillDoubt& one : proposal.doubts)
    task.facts.push_back({.name = "doubt", .text = one.text_en});
  for (const v1::ClaimFlag& flag : flags) {
    const bool stands = flag.state == "open" ||
                        (flag.state == "confirmed" && flag.bill_version == content.payload_version);
    if (in.content_hash || in.ruling.verdict != "accept" || flag.act != "stop" || !stands) continue;
    task.facts.push_back(
        {.name = "stop", .text = "Rule " + flag.rule + " stopped the bill. " + flag.text_en});
  }
  if (task.facts.empty()) return ok();
  const auto granted = static_cast<std::int64_t>(amount_to_approve(proposal.decision));
  task.facts.push_back({.name = "granted", .fen = granted});
  task.facts.push_back({.name = "bill_version", .text = std::to_string(content.payload_version)});
  task.facts.push_back({.name = "decisions", .text = std::to_string(content.number - 1)});
  TRY(call.services.tasks.confirm(
      call, task, in.accept,
      refuse(
          ApiCode::confirmation_needed,
          "nothing was signed, because the claim has referral reasons; 'claim options' has more")));
  return ok();
}

Result<v1::ProposedDecision> propose(ClaimAdjudicator& adjudicator, const ApiCall& call,
                                     const v1::ProposeDecision::In& in) {
  const ClaimId& id = in.claim;
  Proposal proposal;
  if (in.content_hash) {
    TRY(proposal, adjudicator.proposed(id, *in.content_hash, call.member, Height{in.access}));
  } else {
    TRY(const contracts::Ruling ruling, read_ruling(in.ruling));
    TRY(proposal,
        adjudicator.propose(id, ruling, call.member, Height{in.access}, in.ruling.diagnoses));
  }
  TRY(v1::ProposedDecision out, proposal_answer(call, id, proposal, in.with_bill));
  if (in.stops_at_doubt) TRY(confirm_doubts(call, in, proposal, out.flags));
  return out;
}

Result<v1::SignDecision::Out> approve(ClaimAdjudicator& adjudicator, const ApiCall& call,
                                      const v1::SignDecision::In& in) {
  const Stopwatch watch;
  TRY(const ledger::Cosignature cosignature, approval_of(call, in.cosignature, "cosignature"));
  std::optional<ledger::Cosignature> alone;
  if (in.cosignature_alone) {
    TRY(alone, approval_of(call, in.cosignature_alone, "cosignature_alone"));
  }
  const ClaimId& id = in.claim;
  // The insurer's auditors see this entry also if the chain never gets a decision.
  const api::StaffAction action{call, "claim review", id.hex()};
  TRY(action.log());
  TRY(const auto approval,
      action.step(adjudicator.approve(id, in.content_hash, cosignature, alone)));
  using Out = v1::SignDecision::Out;
  if (approval.needs_person) return Out{.outcome = "another_person_must_sign"};
  if (!approval.outcome) return Out{.outcome = "signed", .waits_for = approval.waits_for};
  return Out{.written = v1::receipt_of(*approval.outcome, watch.ms()), .outcome = "decided"};
}

Result<v1::PassToPerson::Out> pass_to_person(ClaimAdjudicator& adjudicator, const ApiCall& call,
                                             const v1::OneClaim& in) {
  const ClaimId& id = in.claim;
  const api::StaffAction action{call, "claim to-person", id.hex()};
  TRY(action.log());
  TRY(const OperationOutcome outcome, action.step(adjudicator.pass_to_person(id, call.member)));
  return v1::PassToPerson::Out{id, contracts::ClaimPhase::in_review, outcome.height,
                               outcome.request_id};
}

}  // namespace

std::vector<v1::ShownDoubt> shown_doubts(const std::vector<BillDoubt>& doubts) {
  std::vector<v1::ShownDoubt> out;
  out.reserve(doubts.size());
  for (const BillDoubt& one : doubts) out.push_back({one.code, one.text_zh, one.text_en});
  return out;
}

Result<v1::ProposedDecision> proposal_answer(const ApiCall& call, const ClaimId& id,
                                             const Proposal& proposal, bool with_bill) {
  TRY(const auto content, decode<contracts::ClaimsDecide>(proposal.content));
  v1::ProposedDecision out{.claim = id,
                           .outcome = std::string(enum_name(proposal.decision.outcome)),
                           .amounts = amounts_answer(proposal.decision, content)};
  out.access_height = call.services.access.access_height(id, call.member.member.id);
  out.content = to_hex(proposal.content);
  out.content_hash = proposal.content_hash;
  out.kind = static_cast<std::uint16_t>(contracts::ClaimsDecide::kKind);
  if (proposal.content_alone != proposal.content) {
    out.content_alone = to_hex(proposal.content_alone);
  }
  for (const BalanceOpening& one : proposal.payouts) {
    out.payouts.push_back({one.amount, one.blinding.hex()});
  }
  out.kept_blinding = proposal.kept.blinding.hex();
  out.benefit_blinding = proposal.benefit.blinding.hex();
  out.due_ms = proposal.due;
  out.persons_needed = proposal.persons_needed;
  out.explanation_zh = proposal.explanation_zh;
  out.explanation_en = proposal.explanation_en;
  out.doubts = shown_doubts(proposal.doubts);
  contracts::FactValues entered = contracts::facts_of(proposal.decision);
  std::erase_if(entered, [stated = contracts::known_facts(proposal.bill, 0)](const auto& one) {
    return one.fact == contracts::BillFact::premium_class || std::ranges::contains(stated, one);
  });
  out.entered_facts = facts_answer(entered);
  const auto claim = contracts::find_claim(call.services.state(), id);
  TRY(const auto note, call.services.store.get(kHeldPolicies, claim ? claim->policy : PolicyId()));
  if (note) out.policy_note = note->reason;
  if (claim) {
    TRY(out.flags, flags_of_claim(call.services, id, *claim, call.member, &proposal.bill));
  }
  if (with_bill) {
    out.bill_base64 = crypto::base64_encode(contracts::encode_bill(proposal.bill));
    out.papers.emplace();
    for (const auto& paper : proposal.papers) out.papers->push_back(paper.record);
  }
  return out;
}

std::map<Hash, SignedProposal> open_proposals(const Services& services,
                                              const PendingDecisions& pending, const ClaimId& id,
                                              const contracts::ClaimState& claim) {
  if (claim.phase != contracts::ClaimPhase::in_review) return {};
  std::map<Hash, SignedProposal> out = pending.signed_for(id);
  std::erase_if(out, [&](const auto& one) {
    const auto content = decode<contracts::ClaimsDecide>(one.second.content);
    return !content || !is_current(services, claim, *content);
  });
  return out;
}

std::vector<MemberId> signers_of(const Services& services, const SignedProposal& proposal) {
  std::vector<MemberId> out;
  for (const ledger::Cosignature& one : proposal.approvals) {
    if (const auto signer = member_of_key(services.state(), one.key))
      out.push_back(signer->member.id);
  }
  return out;
}

std::vector<ApiRoute> review_routes(ClaimAdjudicator& adjudicator) {
  return {
      v1::route<v1::ProposeDecision>(std::bind_front(propose, std::ref(adjudicator))),
      v1::route<v1::SignDecision>(std::bind_front(approve, std::ref(adjudicator))),
      v1::route<v1::PassToPerson>(std::bind_front(pass_to_person, std::ref(adjudicator))),
  };
}

}  // namespace baolian::node
