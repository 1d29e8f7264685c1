// Explains the payout of a claim to a regulator: opens the escrow of its decisions, and recomputes
// the payout from the bill that was ordered (bill_orders.cpp).
#include "claims/diagnosis_choice.h"
#include "contracts/adjudication/explain.h"
#include "contracts/operations.h"
#include "crypto/base64.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/opened_escrow.h"
#include "node/audit/ordered_case.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/years/recompute.h"
#include "node/claims/years/year_checks.h"
#include "node/persons/consents/consent_request.h"

namespace baolian::node {
namespace {

using contracts::ClaimsDecide;

/// The chain records this as a question, which names no person. `audit person` at this institution
/// finds the reader here.
Result<void> log_reader(const Services& services, const contracts::MemberState& member,
                        const ClaimId& claim) {
  return api::log_action(services, member, "audit claim", contracts::id_cast<Hash>(claim));
}

struct ClaimQuestion {
  ClaimId id;
  std::vector<PostedDecision> decided;  ///< the payable decisions, in order
};

Result<ClaimQuestion> read_question(const Services& services, const std::string& claim) {
  if (!reads_escrows(services.members(), services.self)) {
    return fail(Errc::not_authorized,
                "only the regulator opens escrows; the insurer's staff asks `baolian claim "
                "explain`");
  }
  ClaimQuestion out;
  TRY(out.id, audit::find_claim_id(services.state(), claim));
  TRY(out.decided, decisions_of(services.chain, out.id));
  std::erase_if(out.decided, [](const PostedDecision& one) {
    return one.content.outcome != contracts::Outcome::payable;
  });
  return out;
}

v1::AuditedClaim claim_facts(const Services& services, const ClaimId& id,
                             const contracts::ClaimState& claim) {
  v1::AuditedClaim out{
      .claim = id,
      .record = claim.payload.record,
      .bill_version = claim.payload.version,
      .state = claim.phase,
      .policy = claim.policy,
      .insurer_name = institution_name(services.state(), claim.insurer()),
      .reporter_name = institution_name(services.state(), claim.reporter),
      .filed_ms = claim.filed_at,
      .currency = services.genesis.currency,
      .lists = {audit::list_answer(services.chain, audit::log_of(ledger::LogKind::claim, id))}};
  for (const auto& paper : claim.supplements) out.papers.push_back(paper.record);
  return out;
}

/// Opens the escrow with this node's key, or takes the one that a person opened with their own key.
Result<KeptDecision> opened_by(const Services& services, const api::json& given,
                               std::uint16_t number, const Bytes& sealed) {
  const std::string name = std::to_string(number);
  if (!given.contains(name)) return open_escrow(services.keys.vault_encryption(), sealed);
  TRY(const Bytes plain, api::base64_member(given, name.c_str()));
  KeptDecision out;
  TRY(out.file, decode_decision_file(plain));
  out.escrow = sealed;
  return out;
}

void add_decision_checks(v1::OpenedEscrow& decision,
                         const std::vector<Recomputation::Check>& checks) {
  for (const Recomputation::Check& one : checks) {
    decision.checks.push_back({one.what, one.holds});
    if (!one.holds) decision.holds = false;
  }
}

AuditSources sources_of_regulator(EscrowExchange& escrows, const ApiCall& call,
                                  const api::json& opened, const CaseFile& file) {
  return {
      [&](const contracts::ClaimState& claim, const ClaimsDecide& content) -> Result<KeptDecision> {
        TRY(const Bytes sealed, escrows.fetch(claim, content.decision, content.escrow));
        return content.claim == file.id
                   ? opened_by(call.services, opened, content.number, sealed)
                   : open_escrow(call.services.keys.vault_encryption(), sealed);
      },
      std::bind_front(open_ordered_bill, std::cref(call.services), std::cref(call.member)),
      [&](const PolicyId& policy) { return escrows.fetch_sums(file.claim.insurer(), policy); },
      std::bind_front(&EscrowExchange::ask_wrong_person, &escrows)};
}

/// What only a regulator checks of a grant. `told` keeps the hospital's answer for the whole claim.
std::vector<Recomputation::Check> check_with_hospital(const Services& services,
                                                      EscrowExchange& escrows, const CaseFile& file,
                                                      std::uint16_t number,
                                                      const DecisionFile& sealed,
                                                      std::optional<Bytes>& told) {
  std::vector<Recomputation::Check> out;
  const auto decided = decode<contracts::Decision>(sealed.decision);
  if (!decided || decided->engine < 5 || !sealed.settlement) return out;
  // Without such a record, a decision that ignores it would be computed the same here.
  const auto is_missing = [&](const contracts::RecordRef& one) {
    return states_facts(services, file.claim, one) && !services.records.contains(one);
  };
  if (std::ranges::any_of(file.claim.supplements, is_missing)) {
    out.push_back({"the supplements have arrived here", false});
  }
  // The hospital takes no overpayment without an excess, and needs a cause only for a fall.
  const auto& stood = sealed.settlement->facts.standing;
  if (decided->granted() >= std::max(decided->payable, stood ? stood->granted() : 0)) return out;
  if (!told) told = escrows.ask_statements(file.id, file.claim.reporter);
  const auto is_same = is_as_told(*told, number, *sealed.settlement);
  out.push_back({is_same.has_value() ? "the hospital was told no other overpayment or cause"
                                     : "the hospital's node answers",
                 is_same.value_or(false)});
  return out;
}

/// Recomputes a decision from the opened bill.
Result<v1::AuditedDecision> recompute_decision(const Services& services,
                                               const PublicContents& contents, CaseFile& file,
                                               const ClaimsDecide& content,
                                               const KeptDecision& kept, std::uint64_t paid_before,
                                               bool is_newest) {
  file.map.reset();
  if (!content.map.is_zero()) {
    TRY(file.map, contents.code_map(content.map, file.payload));
  }
  v1::AuditedDecision out{.number = content.number};
  v1::OpenedEscrow& opened = out.opened;
  TRY(opened, opened_escrow(file.claim.policy, content, kept));
  TRY(const auto decided, decode<contracts::Decision>(kept.file.decision));
  TRY(const contracts::Decision again, decide_again(file, kept, decided));
  const bool is_reported = file.differences.empty();
  const bool is_same = encode(again) == kept.file.decision;
  const char* const reported = "the bill is what was reported";
  // The state has the report of the newest version only.
  opened.not_run.clear();
  if (is_newest) {
    opened.checks.push_back({reported, is_reported});
  } else {
    opened.not_run.emplace_back(reported);
  }
  opened.checks.push_back({"the engine decides the same to the last byte", is_same});
  opened.holds = opened.holds && is_reported && is_same;
  TRY(const auto stated, check_stated_facts(services, contents, file, content, kept.file));
  add_decision_checks(opened, stated);
  out.recomputed_fen = again.payable;
  opened.terms = applied_terms(file.product, again);
  const auto ruling = claims::with_named_diagnoses(file.input({}, {}, kept.file.ruling));
  const std::string reason = ruling ? ruling->reason : std::string();
  const auto explain = [&](contracts::Language language) {
    return contracts::explain(file.product, file.payload, again, language, reason, paid_before);
  };
  out.explanation_zh = explain(contracts::Language::zh);
  out.explanation_en = explain(contracts::Language::en);
  return out;
}

/// Returns an escrow sealed if this node's key does not open it: on older chains it is sealed to a
/// person.
Result<v1::OpenEscrows::Out> show_escrows(EscrowExchange& escrows, const ApiCall& call,
                                          const v1::OpenEscrows::In& in) {
  const Services& services = call.services;
  TRY(const ClaimQuestion asked, read_question(services, in.id));
  const ClaimId& id = asked.id;
  v1::OpenEscrows::Out out;
  if (audit::can_record(services)) {
    TRY(const audit::RecordedQuestion question,
        audit::record_question(services, call, call.body, {{}, "claim", id.hex(), in.reason},
                               contracts::Purpose::hoperat));
    out.recorded = audit::recorded_answer(question);
  }
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on this chain");
  TRY(log_reader(services, call.member, id));
  const auto file = case_without_bill(services, call.node.contents, id);
  for (const PostedDecision& posted : asked.decided) {
    const ClaimsDecide& content = posted.content;
    TRY(const Bytes sealed, escrows.fetch(*claim, content.decision, content.escrow));
    v1::EscrowedDecision one{.number = content.number, .deciders = deciders_of(posted)};
    if (const auto kept = open_escrow(services.keys.vault_encryption(), sealed)) {
      TRY(one.opened, opened_escrow(claim->policy, content, *kept));
      TRY(const auto decision, decode<contracts::Decision>(kept->file.decision));
      if (file) one.opened->terms = applied_terms(file->product, decision);
      if (in.openings) one.opened->opening = decision_opening(*kept);
    } else {
      one.sealed_base64 = crypto::base64_encode(sealed);
      one.content = to_hex(encode(content));
    }
    out.decisions.push_back(std::move(one));
  }
  out.claim = claim_facts(services, id, *claim);
  return out;
}

Result<v1::RecomputeOrdered::Out> recompute_ordered(const PublicContents& contents,
                                                    EscrowExchange& escrows, BillAnswer show_bill,
                                                    const ApiCall& call,
                                                    const v1::RecomputeOrdered::In& in) {
  const Services& services = call.services;
  TRY(const ClaimQuestion asked, read_question(services, in.id));
  const ClaimId& id = asked.id;
  TRY(const CaseFile file, open_ordered_case(services, contents, call.member, id));
  TRY(log_reader(services, call.member, id));
  v1::RecomputeOrdered::Out out{.holds = true};
  std::uint64_t paid = 0;
  std::optional<Bytes> told;
  YearChecks of_year =
      check_policy_year(services, contents, sources_of_regulator(escrows, call, in.opened, file),
                        file, asked.decided);
  for (const PostedDecision& posted : asked.decided) {
    const ClaimsDecide& content = posted.content;
    TRY(const Bytes sealed, escrows.fetch(file.claim, content.decision, content.escrow));
    TRY(const KeptDecision kept, opened_by(services, in.opened, content.number, sealed));
    TRY(CaseFile then, ordered_case_as_decided(services, contents, call.member, file, kept.file));
    const bool is_newest = content.payload_version == file.claim.payload.version;
    TRY(v1::AuditedDecision one,
        recompute_decision(services, contents, then, content, kept, paid, is_newest));
    add_decision_checks(one.opened, of_year[content.number]);
    add_decision_checks(
        one.opened, check_with_hospital(services, escrows, then, content.number, kept.file, told));
    if (!is_newest && (out.earlier_bills.empty() ||
                       out.earlier_bills.back().bill_version != content.payload_version)) {
      out.earlier_bills.push_back(
          {content.payload_version, crypto::base64_encode(contracts::encode_bill(then.payload))});
    }
    if (in.openings) one.opened.opening = decision_opening(kept);
    one.deciders = deciders_of(posted);
    out.holds = out.holds && one.opened.holds;
    if (!content.settlement) paid += one.opened.amounts.payout.payable_fen;
    out.decisions.push_back(std::move(one));
  }
  out.claim = claim_facts(services, id, file.claim);
  out.bill_base64 = crypto::base64_encode(contracts::encode_bill(file.payload));
  out.bill = show_bill(file);
  return out;
}

}  // namespace

std::vector<ApiRoute> claim_question_routes(const PublicContents& contents, EscrowExchange& escrows,
                                            BillAnswer show_bill) {
  return {v1::route<v1::OpenEscrows>(std::bind_front(show_escrows, std::ref(escrows))),
          v1::route<v1::RecomputeOrdered>(std::bind_front(recompute_ordered, std::ref(contents),
                                                          std::ref(escrows), show_bill))};
}

}  // namespace baolian::node
