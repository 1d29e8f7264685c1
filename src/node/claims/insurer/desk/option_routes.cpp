#include <algorithm>
#include <set>

#include "claims/diagnosis_choice.h"
#include "claims/uncompared_diagnosis.h"
#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "ledger/field_limits.h"
#include "node/claims/common/claim_questions.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/insurer/cases/ruling_json.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/desk/case_json.h"
#include "node/claims/insurer/desk/desk_routes.h"
#include "node/claims/insurer/desk/missing_contents.h"
#include "node/claims/insurer/desk/missing_facts.h"
#include "node/claims/insurer/desk/similar_bills.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/insurer/risk/flag_sentences.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/persons/correspondence/letter_text.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::DecisionInput;
using contracts::Language;
using contracts::ReviewDecision;
using contracts::Ruling;

DecisionInput input_of(const CaseLook& look, std::optional<Ruling> ruling = std::nullopt) {
  return look.file.input(look.standings, look.accumulators, std::move(ruling));
}

/// Questions and referral reasons depend on the entered facts, but not on other entries.
DecisionInput input_with_facts(const CaseLook& look, contracts::FactValues facts) {
  return input_of(look, Ruling{ReviewDecision::accept, "…", {.facts = std::move(facts)}});
}

PayeeKind payee_now(const CaseLook& look, const contracts::Decision& decision) {
  return payee_of_decision(look.file, decision, look.is_at_counter, look.is_hospital_silent);
}

Result<contracts::Decision> try_ruling(const DecisionInput& input) {
  TRY(ledger::check_field_limits(input.ruling->entries));
  TRY(contracts::check_ruling(input));
  contracts::Decision out = contracts::decide(input);
  TRY(claims::check_history_counts(input, out));
  if (out.outcome != contracts::Outcome::needs_person) return out;
  return api::bad_body("an amount of this bill is beyond what the program computes; decline it");
}

/// The payout, and the letter that the person gets if the decision is made now.
v1::DecisionPreview decision_preview(const Services& services, const CaseFile& file,
                                     const DecisionInput& input,
                                     const contracts::Decision& decision,
                                     std::uint32_t bill_version, PayeeKind payee) {
  using contracts::ParameterId;
  const auto day_after = [&](std::uint64_t ms) {
    return contracts::civil_day(services.clock() + ms, services.genesis.utc_offset_minutes);
  };
  LetterFacts facts;
  facts.claim = file.id;
  facts.person = file.payload.person.value;
  facts.insurer = institution_name(services.state(), services.self);
  facts.name = name_on_bill(services, file.claim.payload, facts.person);
  facts.telephone = services.config.service_telephone;
  facts.conclusion = conclusion_of(decision);
  facts.day = day_after(0);
  if (decision.outcome == contracts::Outcome::needs_paper) {
    facts.paper_day =
        day_after(contracts::parameter(services.epoch(), ParameterId::person_paper_ms));
  }
  facts.earlier_decisions =
      decisions_before(services.state(), file.id, file.claim.next_decision).size();
  facts.review_ms = contracts::parameter(services.epoch(), ParameterId::second_review_ms);
  facts.counters =
      counters_of_stay(services, file.claim.encounter, file.claim.reporter, services.self);
  const bool is_replaceable = !contracts::has_final_payout(services.state(), file.id, file.claim);
  if (is_replaceable && decision.outcome == contracts::Outcome::payable) {
    facts.money = way_of_money(decision, payee, file.settlement, file.claim.payload.version);
  }
  const auto [zh, en] =
      explanations(services, file, file.claim.next_decision, decision, input.ruling);
  return {.payout = desk::case_payout(file, input, decision, bill_version, payee),
          .letter_zh = letter_text(facts, zh, Language::zh),
          .letter_en = letter_text(facts, en, Language::en),
          .persons_needed = persons_needed(file, decision)};
}

Result<std::vector<desk::Choice>> read_answers(const std::vector<std::string>& given,
                                               const std::vector<desk::Question>& questions) {
  std::vector<desk::Choice> out(questions.size(), desk::Choice::open);
  if (given.size() > out.size())
    return api::bad_body("'answers' has more entries than the claim has questions");
  for (std::size_t i = 0; i < given.size(); ++i) {
    TRY(out[i], api::one_of<desk::Choice>(given[i], "answers"));
    if (out[i] != desk::Choice::open && std::ranges::count(questions[i].choices, out[i]) == 0) {
      return api::bad_body("answer " + std::to_string(i + 1) + " is no choice of its question");
    }
  }
  return out;
}

/// What an adjuster has selected for a bill that is accepted.
struct Selection {
  Ruling entered;
  std::vector<std::string> diagnoses;
  claims::DiagnosisChoice choice{};
  std::vector<desk::Question> questions{};  ///< they depend on facts and diagnoses
  std::vector<desk::Choice> answers{};

  Ruling ruling(const CaseLook& look) const {
    return desk::with_answers(choice.narrowed(input_of(look)), entered, questions, answers);
  }
  /// The body for /proposal.
  v1::ShownRuling request(const Ruling& answered) const {
    v1::ShownRuling out = desk::ruling_answer(answered);
    if (!diagnoses.empty()) out.diagnoses = diagnoses;
    return out;
  }
  bool has_open_question() const {
    const bool has_chosen = !diagnoses.empty() || !entered.entries.facts.empty();
    const bool is_settled = has_chosen && questions.front().topic == desk::Topic::bill;
    return !is_settled && std::ranges::count(answers, desk::Choice::open) > 0;
  }
};

/// Keeps the answers to the questions that remain.
Result<Selection> with_diagnoses(const CaseLook& look, const Selection& before,
                                 std::vector<std::string> diagnoses) {
  Selection out{before.entered, std::move(diagnoses)};
  TRY(out.choice, claims::DiagnosisChoice::read(input_of(look), out.diagnoses));
  const contracts::FactValues& facts = out.entered.entries.facts;
  DecisionInput about =
      out.choice.narrowed(facts.empty() ? input_of(look) : input_with_facts(look, facts));
  // A review may overrule the bureau.
  if (look.file.claim.reviews > 0) about.settlement.terms.is_pre_existing.reset();
  out.questions =
      out.choice.declines() ? std::vector<desk::Question>(1) : desk::questions_about(about);
  for (const desk::Question& one : out.questions) {
    const auto at = static_cast<std::size_t>(std::ranges::find(before.questions, one) -
                                             before.questions.begin());
    out.answers.push_back(at < before.answers.size() ? before.answers[at] : desk::Choice::open);
  }
  return out;
}

Result<v1::RuledPayout> payout_of_selection(const CaseLook& look, const Selection& selection) {
  const Ruling ruling = selection.ruling(look);
  TRY(const DecisionInput input, selection.choice.ruled(input_of(look, ruling)));
  TRY(const contracts::Decision decision, try_ruling(input));
  return v1::RuledPayout{.amounts = {payout_answer(decision, payee_now(look, decision)),
                                     look.file.claim.payload.version},
                         .lines = desk::liability_payouts(decision),
                         .ruling = selection.request(ruling)};
}

/// Each choice is computed with the answers to the other questions. One that the rules refuse is
/// left out.
v1::CaseQuestion question_with_payouts(const CaseLook& look, Selection selection,
                                       std::size_t index) {
  const desk::Question& question = selection.questions[index];
  v1::CaseQuestion out{.what = std::string(enum_name(question.topic)),
                       .items = question.items,
                       .liability = question.liability};
  for (const desk::Choice choice : question.choices) {
    selection.answers[index] = choice;
    if (auto payout = payout_of_selection(look, selection))
      out.choices.push_back({std::string(enum_name(choice)), *std::move(payout)});
  }
  return out;
}

/// An excluded candidate comes twice, since an adjuster confirms each exclusion.
std::vector<v1::DiagnosisCandidate> candidates_with_payouts(
    const CaseLook& look, const Selection& selection, const claims::AmbiguousDiagnosis& diagnosis) {
  std::vector<std::string> chosen = selection.diagnoses;
  std::erase_if(chosen, [&](std::string_view one) {
    return contracts::comparable_code(one.substr(0, one.find('='))) ==
           contracts::comparable_code(diagnosis.code);
  });
  chosen.emplace_back();
  std::vector<v1::DiagnosisCandidate> out;
  for (const contracts::MapTarget& one : diagnosis.candidates) {
    const bool is_excluded = claims::is_excluded_candidate(input_of(look), diagnosis, one);
    for (const std::string_view end : {std::string_view(), claims::kPaysExcluded}) {
      if (!end.empty() && !is_excluded) continue;
      chosen.back().assign(diagnosis.code).append("=").append(one.code).append(end);
      const auto tried = with_diagnoses(look, selection, chosen);
      auto payout =
          tried ? payout_of_selection(look, *tried) : Result<v1::RuledPayout>(tried.error());
      out.push_back({.choice = chosen.back(),
                     .code = one.code,
                     .name = one.name,
                     .excluded = is_excluded,
                     .has_questions = tried && tried->has_open_question()});
      if (payout) {
        out.back().payout = *std::move(payout);
      } else {
        out.back().obstacle = payout.error().context;
      }
    }
  }
  return out;
}

/// The list stays the same after a choice. Only an entry that overrides the bill changes it.
void add_fact_choices(const CaseLook& look, const Selection& selection, v1::ClaimOptions& out) {
  const contracts::FactValues known = contracts::known_facts(input_of(look));
  contracts::FactValues overriding = selection.entered.entries.facts;
  std::erase_if(overriding,
                [&](const auto& one) { return !contracts::find_fact(known, one.fact); });
  for (contracts::FactValues facts :
       contracts::fact_choices(selection.choice.narrowed(input_with_facts(look, overriding)))) {
    for (const contracts::FactValue& one : overriding) contracts::set_fact(facts, one);
    if (!out.fact_choices) out.fact_choices.emplace();
    v1::FactChoice& row = out.fact_choices->emplace_back(*facts_answer(facts));
    Selection chosen = selection;
    chosen.entered.entries.facts = std::move(facts);
    const auto tried = with_diagnoses(look, chosen, chosen.diagnoses);
    auto payout =
        tried ? payout_of_selection(look, *tried) : Result<v1::RuledPayout>(tried.error());
    row.has_questions =
        tried &&
        (tried->has_open_question() ||
         (chosen.diagnoses.empty() && !claims::ambiguous_diagnoses(input_of(look)).empty()));
    if (payout) {
      row.payout = *std::move(payout);
    } else {
      row.obstacle = payout.error().context;
    }
  }
}

Result<void> add_selected(const Services& services, const CaseLook& look,
                          const DecisionInput& input, v1::ClaimOptions& out) {
  TRY(const contracts::Decision decision, try_ruling(input));
  out.selected = decision_preview(services, look.file, input, decision,
                                  look.file.claim.payload.version, payee_now(look, decision));
  return ok();
}

/// Adds the questions, and the payout of what the adjuster has selected.
Result<void> add_questions(const ApiCall& call, const v1::ShowOptions::In& in, const CaseLook& look,
                           const Ruling& asked, v1::ClaimOptions& out) {
  const auto may = [&](ReviewDecision verdict) {
    return std::ranges::count(look.verdicts, verdict) > 0;
  };
  if (asked.verdict != ReviewDecision::accept && may(asked.verdict)) {
    TRY(add_selected(call.services, look, input_of(look, Ruling{asked.verdict, asked.reason}),
                     out));
  }
  if (!may(ReviewDecision::accept)) return ok();
  const Selection entered{
      {ReviewDecision::accept, asked.reason, asked.entries, asked.is_pre_existing}, {}};
  TRY(Selection selection, with_diagnoses(look, entered, in.ruling.diagnoses));
  TRY(selection.answers, read_answers(in.answers, selection.questions));
  add_fact_choices(look, selection, out);
  if (!contracts::fact_choices(
           selection.choice.narrowed(input_with_facts(look, asked.entries.facts)))
           .empty())
    return ok();
  for (std::size_t i = 0; i < selection.questions.size(); ++i) {
    out.questions.push_back(question_with_payouts(look, selection, i));
  }
  for (const claims::AmbiguousDiagnosis& one : claims::ambiguous_diagnoses(input_of(look))) {
    if (!out.ambiguous_diagnoses) out.ambiguous_diagnoses.emplace();
    out.ambiguous_diagnoses->push_back({one.code, candidates_with_payouts(look, selection, one)});
  }
  if (asked.verdict != ReviewDecision::accept) return ok();
  const DecisionInput answered = input_of(look, selection.ruling(look));
  TRY(const DecisionInput ruled, selection.choice.ruled(answered));
  if (selection.has_open_question() || selection.choice.is_incomplete(answered)) return ok();
  TRY(add_selected(call.services, look, ruled, out));
  out.selected->payout.ruling = selection.request(*answered.ruling);
  return ok();
}

std::vector<v1::ShownDoubt> doubts_of_look(const Services& services, const CaseLook& look,
                                           const contracts::FactValues& entered) {
  if (look.verdicts.empty()) return {};
  std::vector<BillDoubt> of_node = duplicate_doubts(look.comparison);
  const DecisionInput accepted = input_with_facts(look, entered);
  std::ranges::move(ruling_doubts(accepted, look.earlier_ruling), std::back_inserter(of_node));
  std::ranges::move(reading_doubts(accepted), std::back_inserter(of_node));
  if (const auto doubt = doubt_of_contents(look.file)) of_node.push_back(*doubt);
  if (look.death) of_node.push_back(*look.death);
  if (const auto doubt = doubt_of_facts(services, look.file, accepted)) of_node.push_back(*doubt);
  std::vector<v1::ShownDoubt> out = shown_doubts(of_node);
  if (const auto& ruled = look.against_bureau) {
    const std::string claim = ruled->claim.hex().substr(0, 8);
    const std::string zh = ruled->is_pre_existing ? "属于" : "不属于";
    const std::string en = ruled->is_pre_existing ? "was" : "was not";
    out.push_back({.code = "history_ruled",
                   .text_zh = "该被保险人的理赔 " + claim + " 已由理赔员认定" + zh +
                              "既往症，与医保部门的答复相反",
                   .text_en = "in claim " + claim + ", adjusters ruled that the person " + en +
                              " treated before the cover began; the bureau says the opposite"});
  }
  std::set<contracts::DecisionReason> doubts(look.doubts.begin(), look.doubts.end());
  for (const auto& one : desk::all_doubts(input_of(look))) doubts.insert(one);
  for (const contracts::DecisionReason& one : doubts) {
    const auto in = [&](Language language) {
      return contracts::reason_text(look.file.product, look.file.payload, one, language);
    };
    out.push_back({std::string(enum_name(one.code)), in(Language::zh), in(Language::en)});
  }
  return out;
}

/// The decisions on the chain whose openings this node has.
std::vector<v1::EarlierDecision> earlier_decisions(const ApiCall& call, const CaseFile& file) {
  std::vector<v1::EarlierDecision> out;
  const auto posted = decisions_of(call.services.chain, file.id);
  if (!posted) return out;
  for (const PostedDecision& one : *posted) {
    const auto kept = call.services.openings.find(one.content.decision);
    if (!kept) continue;
    const auto decision = decode<contracts::Decision>(kept->file.decision);
    if (!decision) continue;
    DecisionInput input = file.input(kept->file.standings, {}, kept->file.ruling, decision->engine);
    if (kept->file.settlement) {
      input.settlement.terms = kept->file.settlement->facts.terms;
      (void)load_lists(call.node.contents, input.settlement.terms);  // they only mark items
    }
    out.push_back({.payout = desk::case_payout(file, input, *decision, one.content.payload_version,
                                               payee_in(one.content)),
                   .deciders = deciders_of(one),
                   .number = one.content.number,
                   .explanation_zh = kept->explanation_zh,
                   .explanation_en = kept->explanation_en});
    if (const auto order = call.node.payments.find(decision_id(file.id, one.content.number))) {
      out.back().payment = payment_answer(*order, /*with_amount=*/true);
    }
  }
  return out;
}

v1::DecisionSignatures signatures_of(const Services& services, const Hash& name,
                                     const SignedProposal& proposal) {
  v1::DecisionSignatures out{.content_hash = name,
                             .signed_by = signers_of(services, proposal),
                             .signed_ms = or_throw(services.store.get(kFirstSignatures, name))};
  for (const MemberId& one : out.signed_by) {
    out.signer_names.push_back(or_throw(services.store.get(kMemberNames, one)).value_or(""));
  }
  return out;
}

Result<std::vector<v1::SignedPreview>> signed_proposals(const Services& services,
                                                        const PendingDecisions& pending,
                                                        const CaseFile& file) {
  std::vector<v1::SignedPreview> out;
  for (const auto& [name, proposal] : open_proposals(services, pending, file.id, file.claim)) {
    TRY(const auto content, decode<contracts::ClaimsDecide>(proposal.content));
    TRY(const KeptDecision kept, services.openings.find(content.decision));
    TRY(const auto decision, decode<contracts::Decision>(kept.file.decision));
    const DecisionInput input = file.input(kept.file.standings, {}, kept.file.ruling);
    out.push_back({decision_preview(services, file, input, decision, content.payload_version,
                                    payee_in(content)),
                   signatures_of(services, name, proposal)});
  }
  return out;
}

/// What the insurer's staff has noted or must read.
void add_staff_facts(const Services& services, const CaseFile& file, v1::ClaimOptions& out) {
  for (std::size_t i = 0; i < file.supplements.size(); ++i) {
    if (is_paper(file.supplements[i])) out.papers.push_back(file.claim.supplements[i].record);
  }
  if (const auto note = or_throw(services.store.get(kHeldPolicies, file.claim.policy)))
    out.policy_note = note->reason;
  if (contracts::is_over(file.claim.phase) ||
      !is_corrected_too_late(services.state(), file.claim.encounter))
    return;
  const char* closed = are_letters_held(services, file.id) ? "letters_held" : "same_person";
  out.correction = is_case_closed(services, file.id) ? closed : "open";
}

/// The code map names the diagnoses, and only a case that can be decided comes with it.
v1::CaseBill bill_with_names(const ApiCall& call, CaseFile file) {
  if (!file.map) choose_map(call.services, call.node.contents, file);
  return desk::bill_answer(file);
}

Result<v1::ClaimOptions> show_options(const PendingDecisions& pending, const ApiCall& call,
                                      const v1::ShowOptions::In& in) {
  const Services& services = call.services;
  const ClaimId& id = in.claim;
  const std::uint64_t access = in.access;
  v1::RulingInput ruling = in.ruling;
  if (!ruling.verdict) ruling.verdict = "accept";
  if (!ruling.reason) ruling.reason = "…";
  TRY(const Ruling asked, read_ruling(ruling));
  TRY(const CaseLook look, call.node.adjudication.look_at(id, call.member, Height{access}));
  const CaseFile& file = look.file;
  const auto policy = contracts::find_policy(services.state(), file.claim.policy);
  v1::ClaimOptions out{.claim = id,
                       .state = file.claim.phase,
                       .unpaid = unpaid_word(services, id, file.claim),
                       .access_height = services.access.access_height(id, call.member.member.id),
                       .review_requested = file.claim.reviews > 0,
                       .product = desk::terms_answer(
                           policy ? file.product.for_class(policy->premium_class) : file.product),
                       .person_above_fen = file.product.additions.person_above,
                       .bill = bill_with_names(call, file),
                       .doubts = doubts_of_look(services, look, asked.entries.facts),
                       .verdicts = look.verdicts,
                       .decisions = earlier_decisions(call, file),
                       .pre_existing = file.settlement.terms.is_pre_existing};
  if (const auto& error = look.obstacle) {
    out.obstacle = v1::CaseObstacle{std::string(errc_name(error->code)), error->context};
  }
  // Each access to a decided claim is a new entry, so a look that goes on does not repeat it.
  const bool goes_on = access != 0 && out.access_height.value == access;
  TRY(out.similar_bills, desk::similar_claims(call, look.comparison, !goes_on));
  add_staff_facts(services, file, out);
  out.patient_name = name_on_bill(services, file.claim.payload, file.payload.person.value);
  const contracts::ClaimPayload bill = supplemented_bill(file);
  TRY(out.flags, flags_of_claim(services, id, file.claim, call.member, &bill));
  TRY(out.proposals, signed_proposals(services, pending, file));
  TRY(add_questions(call, in, look, asked, out));
  return out;
}

Result<v1::ListSignedProposals::Out> list_proposals(const PendingDecisions& pending,
                                                    const ApiCall& call,
                                                    const v1::ListSignedProposals::In& in) {
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  const ClaimId after = in.after.value_or(ClaimId());
  v1::ListSignedProposals::Out out;
  const std::set<ClaimId> signed_claims = pending.signed_claims();
  for (auto id = signed_claims.upper_bound(after); id != signed_claims.end(); ++id) {
    const auto claim = contracts::find_claim(call.services.state(), *id);
    if (!claim) continue;
    for (const auto& [name, proposal] : open_proposals(call.services, pending, *id, *claim)) {
      if (proposal.is_approved()) continue;
      out.proposals.push_back({signatures_of(call.services, name, proposal), *id, claim->due});
    }
    if (out.proposals.size() < limit) continue;
    out.next = *id;
    break;
  }
  return out;
}

Result<v1::ProposedDecision> show_signed(const PendingDecisions& pending, const ApiCall& call,
                                         const v1::ShowSignedProposal::In& in) {
  const auto found = pending.find(in.proposal);
  if (!found) {
    return fail(Errc::not_found,
                "no such proposal is open: the claim was decided, or its adjuster signed another "
                "verdict; open the claim again");
  }
  TRY(const auto content, decode<contracts::ClaimsDecide>(found->content));
  TRY(const Proposal proposal,
      call.node.adjudication.proposed(content.claim, in.proposal, call.member, Height{in.access}));
  return proposal_answer(call, content.claim, proposal, in.with_bill);
}

}  // namespace

std::vector<ApiRoute> option_routes(const PendingDecisions& pending) {
  return {
      v1::route<v1::ShowOptions>(std::bind_front(show_options, std::cref(pending))),
      v1::route<v1::ListSignedProposals>(std::bind_front(list_proposals, std::cref(pending))),
      v1::route<v1::ShowSignedProposal>(std::bind_front(show_signed, std::cref(pending))),
  };
}

}  // namespace baolian::node
