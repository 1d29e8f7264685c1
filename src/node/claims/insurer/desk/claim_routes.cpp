#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/commitment.h"
#include "crypto/random.h"
#include "formats/input/supplement_json.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/details_api.h"
#include "node/claims/insurer/desk/missing_facts.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/claims/insurer/risk/flag_sentences.h"
#include "node/claims/years/recompute.h"
#include "node/claims/years/year_checks.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/consents/write_request.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/letter_figures.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/audit_log_page.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"
#include "vault/envelope.h"

namespace baolian::node {

using contracts::ClaimPhase;

namespace {

Result<contracts::ClaimState> visible_claim(const Services& services, const ClaimId& id) {
  auto claim = contracts::find_claim(services.state(), id);
  if (!claim || !may_see(services, *claim)) return fail(Errc::not_found, "no such claim here");
  return *std::move(claim);
}

Result<contracts::ClaimState> own_claim(const Services& services, const ClaimId& id) {
  TRY(contracts::ClaimState claim, visible_claim(services, id));
  if (claim.insurer() != services.self && claim.reporter != services.self) {
    return fail(Errc::not_found,
                "only the claim's insurer and hospital have its decisions; a regulator opens them "
                "with `baolian audit claim`");
  }
  return claim;
}

/// Checks whether a member's role may see decisions. If the chain records denials, the chain checks
/// this itself, so that refused attempts are recorded too.
Result<void> check_may_view(const Services& services, const contracts::MemberState& member) {
  if (services.access.records_denials()) return ok();
  return Roles({Role::claims_adjuster, Role::compliance, Role::auditor}).require(member);
}

/// One decision with the data that this node keeps about it.
struct DecisionFacts {
  PostedDecision posted;
  std::optional<KeptDecision> kept;
  std::optional<contracts::Decision> decision;
  std::optional<PaymentOrder> payment;
};

v1::ExplainedDecision explained_decision(const DecisionFacts& facts, bool shows_facts) {
  v1::ExplainedDecision out{.number = facts.posted.content.number,
                            .outcome = std::string(enum_name(facts.posted.content.outcome)),
                            .deciders = deciders_of(facts.posted)};
  if (!shows_facts) return out;
  if (facts.decision) {
    out.amounts = amounts_answer(*facts.decision, facts.posted.content);
    out.explanation_zh = facts.kept->explanation_zh;
    out.explanation_en = facts.kept->explanation_en;
  }
  if (facts.payment) out.payment = payment_answer(*facts.payment, /*with_amount=*/true);
  return out;
}

/// The chain would refuse the paper but keep its record, which then belongs to no claim. The block
/// with the insurer's question may still be on its way to this node.
Result<void> check_waits_for_paper(const Services& services, const ClaimId& id) {
  const auto waits = [&] {
    const auto claim = contracts::find_claim(services.state(), id);
    return claim && claim->phase == contracts::ClaimPhase::waiting_paper;
  };
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(2);
  if (services.submitter.wait_until(waits, end)) return ok();
  return node::refuse(Errc::rejected, contracts::Code::claim_state,
                      "the claim does not wait for a paper; nothing was stored");
}

/// Which claims a list has. An institution of zeros stands for any.
struct ClaimFilter {
  ClaimPhase phase = kAnyPhase;
  InstitutionId reporter;
  InstitutionId insurer;
  TimeMs filed_from;
  TimeMs filed_to;  ///< not included
  std::optional<TimeMs> due_before;
  bool is_newest_first = false;

  bool takes(const contracts::ClaimState& claim) const {
    const bool is_due =
        !due_before || (claim.due_kind != contracts::DeadlineKind::none && claim.due < *due_before);
    return (phase == kAnyPhase || phase == claim.phase) &&
           (reporter.is_zero() || reporter == claim.reporter) &&
           (insurer.is_zero() || insurer == claim.insurer()) && claim.filed_at < filed_to && is_due;
  }
};

Result<ClaimFilter> read_claim_filter(const v1::ListClaims::In& in) {
  ClaimFilter out;
  if (in.state) {
    TRY(out.phase, api::one_of<ClaimPhase>(*in.state, "state"));
  }
  TRY(out.reporter, v1::id_or_zeros<InstitutionId>(in.reporter, "reporter"));
  TRY(out.insurer, v1::id_or_zeros<InstitutionId>(in.insurer, "insurer"));
  out.filed_from = TimeMs{in.filed_from_ms.value_or(0)};
  out.filed_to = TimeMs{in.filed_to_ms.value_or(UINT64_MAX)};
  if (in.due_before_ms) out.due_before = TimeMs{*in.due_before_ms};
  out.is_newest_first = in.newest || in.reporter || in.insurer || in.filed_from_ms ||
                        in.filed_to_ms || in.due_before_ms;
  return out;
}

/// Visits the claims that an index has for the filter after `after`, until `visit` returns true.
/// They come in the order of their ids, or the newest first.
Result<void> find_listed(const Services& services, const ClaimFilter& filter, const ClaimId& after,
                         const std::function<bool(const ClaimId&)>& visit) {
  const LocalStore& store = services.store;
  const ClaimPhase phase = filter.phase;
  if (!filter.is_newest_first && phase == kAnyPhase)
    return store.find_key(kIndexedClaims, after, visit);
  if (!filter.is_newest_first) {
    return store.find_key(kClaimsByPhase, std::pair(phase, after),
                          [&](const auto& key) { return key.first != phase || visit(key.second); });
  }
  const auto last = contracts::find_claim(services.state(), after);
  if (!last && !after.is_zero()) return fail(Errc::bad_argument, "'after' names no claim");
  const std::pair place(phase,
                        std::pair(newest_first(last ? last->filed_at : filter.filed_to), after));
  const auto ends = [&](const auto& key) {
    return key.first != phase || newest_first(key.second.first) < filter.filed_from ||
           visit(key.second.second);
  };
  for (const InstitutionId& party : {filter.reporter, filter.insurer}) {
    if (party.is_zero() || party == services.self) continue;
    return store.find_key(kClaimsOfParties, std::pair(party, place),
                          [&](const auto& key) { return key.first != party || ends(key.second); });
  }
  return store.find_key(kClaimsByTime, place, ends);
}

/// Only open claims have deadlines, so a filter by deadline reads the indexes of their phases.
std::vector<ClaimPhase> phases_to_read(const ClaimFilter& filter) {
  const std::vector<ClaimPhase> open = {ClaimPhase::filed,         ClaimPhase::opened,
                                        ClaimPhase::waiting_paper, ClaimPhase::in_review,
                                        ClaimPhase::decided,       ClaimPhase::paid};
  if (filter.due_before && filter.phase == kAnyPhase) return open;
  if (filter.due_before && std::ranges::count(open, filter.phase) == 0) return {};
  return {filter.phase};
}

/// Reads a claim only where no index has the whole filter.
Result<std::uint64_t> count_listed(const Services& services, const ClaimFilter& filter) {
  std::uint64_t out = 0;
  if (filter.filed_to <= filter.filed_from) return out;
  const bool is_indexed =
      !filter.due_before && filter.insurer.is_zero() && filter.reporter != services.self;
  ClaimFilter part = filter;
  part.is_newest_first = true;
  --part.filed_to.value;  // find_listed() includes this time
  for (const ClaimPhase phase : phases_to_read(filter)) {
    part.phase = phase;
    TRY(find_listed(services, part, ClaimId(), [&](const ClaimId& id) {
      std::optional<contracts::ClaimState> claim;
      if (!is_indexed) claim = contracts::find_claim(services.state(), id);
      if (is_indexed || (claim && filter.takes(*claim))) ++out;
      return false;
    }));
  }
  return out;
}

/// The number of the claim's last payable decision; 0: it has none.
std::uint16_t last_payable(const ledger::StateReader& state, const ClaimId& id,
                           const contracts::ClaimState& claim) {
  for (std::uint16_t number = claim.next_decision; number-- > 1;) {
    if (contracts::find_decision(state, id, number)) return number;
  }
  return 0;
}

/// Adds the payouts that stand to the listed claims, once the access to each is recorded.
Result<void> add_listed_payouts(const ApiCall& call, v1::ListClaims::Out& out) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer)) {
    return api::bad_body(
        "only insurers list claims with amounts; 'baolian counter show' has those of a stay");
  }
  TRY(check_may_view(services, call.member));
  out.currency = services.genesis.currency;
  std::vector<ClaimId> decided;
  std::vector<std::pair<v1::Claim*, v1::Claim>> with_payouts;
  for (v1::Claim& row : out.claims) {
    const ClaimId& id = row.claim;
    TRY(const contracts::ClaimState claim, visible_claim(services, id));
    if (claim.insurer() != services.self) continue;
    const std::uint16_t number = last_payable(services.state(), id, claim);
    const auto decision = contracts::find_decision(services.state(), id, number);
    const auto amounts = services.openings.amounts(services.state(), id, number);
    const auto whole = payable_up_to(services, id, number);
    if (!decision || !amounts || !whole) continue;
    decided.push_back(id);
    v1::Claim& full = with_payouts.emplace_back(&row, row).second;
    full.payout = payout_answer(*amounts);
    full.payout->payable_fen = *whole;
    full.decided_version = decision->payload_version;
  }
  if (decided.empty()) return ok();
  TRY(const ClaimView view,
      services.access.view_claims(call.member, decided, "payouts of listed claims"));
  for (const auto& denial : view.denied) {
    if (contracts::Code{denial.second} != contracts::Code::originator_role) continue;
    return node::refuse(Errc::rejected, contracts::Code::originator_role,
                        "your role may not see payouts; list the claims without amounts");
  }
  out.access_height = view.height;
  for (std::size_t i = 0; i < decided.size(); ++i) {
    if (view.shows(decided[i])) *with_payouts[i].first = std::move(with_payouts[i].second);
  }
  return ok();
}

Result<v1::ListClaims::Out> list_claims(const ApiCall& call, const v1::ListClaims::In& in) {
  const auto limit = std::min<std::size_t>(in.limit, api::kPageMax);
  TRY(ClaimFilter filter, read_claim_filter(in));
  const ClaimId after = in.after.value_or(ClaimId());
  TRY(call.node.index.wait());
  v1::ListClaims::Out out;
  if (in.count) {
    TRY(out.total, count_listed(call.services, filter));
  }
  std::map<std::pair<TimeMs, ClaimId>, contracts::ClaimState> found;
  for (const ClaimPhase phase : phases_to_read(filter)) {
    filter.phase = phase;
    const std::size_t full = found.size() + limit;
    TRY(find_listed(call.services, filter, after, [&](const ClaimId& id) {
      const auto claim = contracts::find_claim(call.services.state(), id);
      if (claim && may_see(call.services, *claim) && filter.takes(*claim)) {
        found.emplace(
            std::pair(filter.is_newest_first ? newest_first(claim->filed_at) : TimeMs{}, id),
            *claim);
      }
      return found.size() >= full;
    }));
  }
  for (const auto& [place, claim] : found) {
    if (out.claims.size() == limit) break;
    out.claims.push_back(claim_answer(call.services, place.second, claim));
    if (out.claims.size() == limit) out.next = place.second;
  }
  std::ranges::sort(out.claims, {}, &v1::Claim::filed_ms);
  if (in.amounts) TRY(add_listed_payouts(call, out));
  return out;
}

/// Empty if this node lacks the decision.
std::set<contracts::ReasonCode> last_reasons(const Services& services, const ClaimId& id,
                                             const contracts::ClaimState& claim) {
  std::set<contracts::ReasonCode> out;
  const auto posted = decisions_of(services.chain, id);
  if (!posted || posted->empty()) return out;
  const contracts::ClaimsDecide& last = posted->back().content;
  if (last.payload_version != claim.payload.version) return out;
  const auto kept = find_posted(services.store, last);
  if (!kept) return out;
  if (const auto decision = decode<contracts::Decision>(kept->file.decision)) {
    for (const auto& reason : decision->reasons) out.insert(reason.code);
  }
  return out;
}

bool declines_bill(contracts::ReasonCode code) {
  using enum contracts::ReasonCode;
  return code == outside_cover || code == in_waiting_period || code == dates_reversed ||
         code == declined_by_person || code == kind_not_covered;
}

/// What the chain alone says.
const char* public_outcome(const contracts::ClaimState& claim) {
  if (claim.phase < ClaimPhase::decided) return "open";
  const bool is_ended = claim.phase == ClaimPhase::withdrawn || claim.phase == ClaimPhase::void_;
  return is_ended ? "ended" : "not_shown";
}

/// Requires: the access to this version of the claim's bill is recorded.
void add_claim_details(const Services& services, const contracts::ClaimState& claim,
                       v1::ClaimDetails& out) {
  std::set<contracts::ReasonCode> reasons = last_reasons(services, out.claim, claim);
  // Until a corrected bill is accepted, the number may be that of the person before.
  const auto person = ClaimantIndex(services.store).find(out.claim);
  if (person && claim.phase > ClaimPhase::opened &&
      !reasons.contains(contracts::ReasonCode::report_differs) &&
      !contracts::is_erased(services.state(), claim.payload.record)) {
    out.person = masked_recipient(*person);
    out.patient_name = name_on_bill(services, claim.payload, *person);
  }
  const std::uint16_t number = last_payable(services.state(), out.claim, claim);
  if (number > 0) out.payable_fen = payable_up_to(services, out.claim, number);
  const auto amounts = services.openings.amounts(services.state(), out.claim, number);
  const bool pays = out.payable_fen.value_or(0) > 0;
  // A review that confirms a payout declines only to pay more.
  if (pays) reasons.erase(contracts::ReasonCode::declined_by_person);
  for (const contracts::ReasonCode code : reasons) out.reasons.emplace_back(enum_name(code));
  if (claim.phase < ClaimPhase::decided || !amounts || !out.payable_fen) return;
  if (amounts->kept > 0) {
    out.outcome = "overpaid";
  } else if (pays) {
    out.outcome = claim.unpaid > 0 || unpaid_word(services, out.claim, claim) ? "payable" : "paid";
  } else if (amounts->granted.value_or(0) > 0) {
    out.outcome = "set_off";
  } else if (out.outcome != "ended") {
    out.outcome = std::ranges::any_of(reasons, declines_bill) ? "declined" : "no_payout";
  }
}

Result<v1::ShowClaimDetails::Out> show_claim_details(const ApiCall& call,
                                                     const v1::ShowClaimDetails::In& in) {
  const Services& services = call.services;
  if (in.claims.size() > v1::ShowClaimDetails::kClaimsMax) {
    return api::bad_body("'claims' may have 200 entries at most");
  }
  v1::ShowClaimDetails::Out out{.currency = services.genesis.currency};
  std::map<ClaimId, contracts::ClaimState> readable;
  std::vector<ClaimId> ids;
  for (const ClaimId& id : in.claims) {
    TRY(const contracts::ClaimState claim, visible_claim(services, id));
    out.claims.push_back({.claim = id, .outcome = public_outcome(claim)});
    // A list must not fill the member's log with denials that are certain.
    const bool has_details =
        claim.insurer() == services.self && claim.next_decision > 1 &&
        services.records.contains(claim.payload) &&
        (out.claims.back().outcome != "ended" || last_payable(services.state(), id, claim) > 0);
    if (has_details && readable.emplace(id, claim).second) ids.push_back(id);
  }
  if (ids.empty()) return out;
  TRY(const ClaimView view,
      services.access.view_claims(call.member, ids, "details of listed claims"));
  out.access_height = view.height;
  for (v1::ClaimDetails& row : out.claims) {
    const auto found = readable.find(row.claim);
    if (found != readable.end() && view.shows(row.claim))
      add_claim_details(services, found->second, row);
  }
  return out;
}

Result<v1::ShowClaim::Out> show_claim(const ApiCall& call, const v1::OneClaim& in) {
  const ClaimId& id = in.claim;
  TRY(const contracts::ClaimState claim, visible_claim(call.services, id));
  return claim_answer(call.services, id, claim);
}

/// When a claim reached each step, with its last payable decision on the newest bill; 0: not yet.
v1::ClaimSteps steps_of_claim(const Services& services, const ClaimId& id,
                              const contracts::ClaimState& claim) {
  const ledger::StateReader& state = services.state();
  const auto encounter = contracts::find_encounter(state, claim.encounter);
  const std::uint16_t number = last_payable(state, id, claim);
  auto decision = contracts::find_decision(state, id, number);
  if (decision && decision->payload_version != claim.payload.version) decision.reset();
  const auto payout = contracts::find_payout(state, id);
  if (payout && payout->is_outdated) decision.reset();
  return {
      .reported_ms = encounter ? encounter->reported_at.value : 0,
      .opened_ms = claim.phase == ClaimPhase::filed ? 0 : claim.opened_at.value,
      .decided_ms = decision ? decision->decided_at.value : 0,
      .countersigned =
          decision && decision->countersigning == contracts::Countersigning::countersigned,
      .paid_ms = decision ? or_throw(paid_time(services, id, number, decision->paid_at)).value : 0};
}

Result<v1::ShowTimeline::Out> claim_timeline(const ApiCall& call, const v1::OneClaim& in) {
  const ClaimId& id = in.claim;
  TRY(const contracts::ClaimState claim, visible_claim(call.services, id));
  const ledger::LogId log{ledger::LogKind::claim, contracts::id_cast<Hash>(id)};
  const auto found =
      call.services.chain.log_entries(log, TimeMs{0}, TimeMs{UINT64_MAX}, 0, SIZE_MAX);
  const auto views = views_of(call.services.chain, found);
  std::vector<v1::TimelineEntry> entries;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const ledger::LogEntry& entry = found[i].entry;
    entries.push_back({.time_ms = entry.time,
                       .height = entry.height,
                       .leaf = entry.operation,
                       .operation = views[i].operation,
                       .event = views[i].outcome,
                       .institution_name = views[i].institution});
  }
  return v1::ShowTimeline::Out{.claim = id,
                               .steps = steps_of_claim(call.services, id, claim),
                               .first_index_here = call.services.chain.first_log_index(log),
                               .entries = std::move(entries)};
}

Result<v1::ExplainedClaim> explain_claim(const ApiCall& call, const v1::OneClaim& in) {
  TRY(check_may_view(call.services, call.member));
  const ClaimId& id = in.claim;
  TRY(const contracts::ClaimState claim, own_claim(call.services, id));
  TRY(auto decided, decisions_of(call.services.chain, id));
  std::vector<DecisionFacts> all;
  bool has_facts = false;
  for (auto& posted : decided) {
    DecisionFacts& one = all.emplace_back(DecisionFacts{std::move(posted), {}, {}, {}});
    if (auto kept = find_posted(call.services.store, one.posted.content)) {
      one.kept = *std::move(kept);
      if (auto decision = decode<contracts::Decision>(one.kept->file.decision)) {
        one.decision = *std::move(decision);
      }
    }
    if (auto order = call.node.payments.find(decision_id(id, one.posted.content.number))) {
      one.payment = *std::move(order);
    }
    has_facts = has_facts || one.decision || one.payment;
  }
  v1::ExplainedClaim out{.claim = id,
                         .state = claim.phase,
                         .unpaid = unpaid_word(call.services, id, claim),
                         .currency = call.services.genesis.currency};
  if (const auto note = call.node.adjudication.note_of(id)) {
    out.waits_for = note->reason;
    out.attempts = note->attempts;
  }
  if (has_facts) {
    TRY(const ClaimView view,
        call.services.access.view_claims(call.member, {id}, "explanation of claim " + id.hex()));
    out.access_height = view.height;
    has_facts = view.shows(id);
    if (!has_facts) {
      out.denial =
          v1::AccessDenial{"denied", std::string(contracts::code_name(view.denied.at(id)))};
    }
  }
  for (const DecisionFacts& one : all) out.decisions.push_back(explained_decision(one, has_facts));
  if (has_facts && Roles({Role::claims_adjuster, Role::compliance}).require(call.member)) {
    TRY(out.flags, flags_of_claim(call.services, id, claim, call.member));
  }
  return out;
}

Result<v1::SupplementClaim::Out> supplement_claim(const ApiCall& call,
                                                  const v1::SupplementClaim::In& in) {
  const Stopwatch watch;
  const ClaimId& id = in.claim;
  TRY(const RequestId request, api::request_id(call, call.body));
  TRY(const auto before, api::written_before<contracts::ClaimsSupplement>(call.services, request));
  if (before) {
    v1::SupplementClaim::Out out{.written = v1::receipt_of(before->outcome, watch.ms()),
                                 .claim = before->content.claim};
    out.written.repeated = true;
    for (const auto& one : before->content.records) out.record = one.record;
    return out;
  }
  const auto claim = contracts::find_claim(call.services.state(), id);
  const auto encounter =
      claim ? contracts::find_encounter(call.services.state(), claim->encounter) : std::nullopt;
  if (!encounter || !encounter->care_subject ||
      !serves_claim(call.services.state(), call.services.self, *claim)) {
    return fail(Errc::not_found,
                "no such claim here; its insurer, its hospital and the bureau take papers");
  }
  TRY(check_insurer_stays(call.services.state(), claim->insurer()));
  TRY(Bytes plain, v1::bytes_of_base64(in.content_base64, "content_base64"));
  if (plain.empty()) return api::bad_body("the paper is empty; scan it again");
  const auto facts =
      input::read_supplement_json(as_text(plain), call.services.genesis.minor_digits);
  if (facts && !is_paper(*facts)) plain = encode(*facts);
  const std::string& reference = in.form;
  const api::StaffAction action{call, "claim supplement", id.hex()};
  TRY(action.step(check_waits_for_paper(call.services, id)));

  TRY(const RecordId record_id, action.step(admit_supplement(call.services, {id, *claim}, plain)));
  contracts::RecordsRegister record;
  record.record = {record_id, 1};
  record.subject = *encounter->care_subject;
  record.record_class = contracts::RecordClass::bill;
  record.level = contracts::Level::three;
  TRY(const vault::SealedRecord sealed, vault::seal_record(record.record, plain));
  TRY(call.services.records.put(sealed));
  record.commitment = sealed.commitment;
  record.vault = call.services.vault_member;
  contracts::ClaimsSupplement content;
  content.claim = id;
  content.records = {record.record};
  // The salt is derived from the request id and a key of this node, so that the owner of the paper
  // can open the commitment later.
  content.note =
      crypto::commit(crypto::domain::kSalted, call.services.keys.salt_of("claim-form", request),
                     as_bytes(reference));
  TRY(action.log(api::logged_form(reference)));
  auto sent = call.services.submitter.submit_and_wait(
      call.services.gateway_key(),
      {contracts::make_operation(record, crypto::random_id<RequestId>()),
       contracts::make_operation(content, request)});
  if (!sent && sent.error().code == Errc::already_exists) {
    return fail(Errc::not_certified, "this request is being carried out; ask again shortly");
  }
  TRY(const std::vector<OperationOutcome> outcomes, std::move(sent));
  for (const auto& outcome : outcomes) {
    if (outcome.receipt.status != ledger::ReceiptStatus::applied) {
      return action.log_refusal(receipt_error(outcome.receipt));
    }
  }
  return v1::SupplementClaim::Out{v1::receipt_of(outcomes.back(), watch.ms()), id,
                                  record.record.record};
}

Result<v1::WrittenOrToSign> withdraw_claim(const ApiCall& call, const v1::ClaimRequest& in) {
  // A form is only the employee's word, and a withdrawal costs the person a payout.
  if (!in.evidence.form.value_or("").empty()) TRY(Roles{Role::data_officer}.require(call.member));
  contracts::ClaimsWithdraw content;
  content.claim = in.claim;
  return api::write_request(call, in.evidence, content, contracts::id_cast<Hash>(content.claim),
                            "claim withdraw");
}

Result<v1::WrittenOrToSign> request_review(const ApiCall& call, const v1::ClaimRequest& in) {
  contracts::ClaimsRequestReview content;
  content.claim = in.claim;
  const auto claim = contracts::find_claim(call.services.state(), content.claim);
  if (claim) TRY(call.services.access.check_reviewable(*claim));
  if (claim) TRY(check_insurer_stays(call.services.state(), claim->insurer()));
  return api::write_request(call, in.evidence, content, contracts::id_cast<Hash>(content.claim),
                            "claim request-review");
}

Result<v1::RecomputePayout::Out> recompute_payout(const ApiCall& call, const v1::OneClaim& in) {
  TRY(check_may_view(call.services, call.member));
  const ClaimId& id = in.claim;
  TRY(const contracts::ClaimState claim, own_claim(call.services, id));
  if (claim.insurer() != call.services.self) {
    return fail(Errc::not_authorized, "only the insurer's node holds all openings of a decision");
  }
  v1::RecomputePayout::Out out{
      .claim = id, .holds = true, .currency = call.services.genesis.currency};
  TRY(auto decided, decisions_of(call.services.chain, id));
  std::erase_if(decided, [](const PostedDecision& one) {
    return one.content.outcome != contracts::Outcome::payable;
  });
  CaseFile file;
  if (!decided.empty()) {
    TRY(file, open_case(call.services, call.node.contents, id, &call.member));
  }
  YearChecks of_year =
      check_policy_year(call.services, call.node.contents,
                        sources_of_insurer(call.services, call.member), file, decided);
  for (const auto& [content, at, adjusters] : decided) {
    TRY(Recomputation result,
        recompute(call.services, call.node.contents, file, content, &call.member));
    std::ranges::move(of_year[content.number], std::back_inserter(result.checks));
    out.holds = out.holds && result.holds();
    TRY(const KeptDecision kept, call.services.openings.find(content.decision));
    v1::RecomputedDecision row{
        .number = content.number,
        .payout = payout_answer(decided_amounts(result.decided, payee_in(content))),
        .bill_version = content.payload_version,
        .recomputed_fen = result.recomputed,
        .entered_facts = facts_answer(kept.file.ruling.value_or(contracts::Ruling{}).entries.facts),
        .terms = applied_terms(file.product, result.decided),
        .explanation_zh = result.explanation_zh,
        .explanation_en = result.explanation_en};
    for (const auto& check : result.checks) row.checks.push_back({check.what, check.holds});
    out.decisions.push_back(std::move(row));
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> claim_routes() {
  return {
      v1::route<v1::ListClaims>(list_claims),
      v1::route<v1::ShowClaimDetails>(show_claim_details),
      v1::route<v1::ShowClaim>(show_claim),
      v1::route<v1::ShowTimeline>(claim_timeline),
      v1::route<v1::ExplainClaim>(explain_claim),
      v1::route<v1::SupplementClaim>(supplement_claim),
      v1::route<v1::WithdrawClaim>(withdraw_claim),
      v1::route<v1::RequestReview>(request_review),
      v1::route<v1::RecomputePayout>(recompute_payout),
  };
}

}  // namespace baolian::node
