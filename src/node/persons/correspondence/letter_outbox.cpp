#include "node/persons/correspondence/letter_outbox.h"

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "formats/fhir/money.h"
#include "ledger/evidence/evidence_texts.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/persons/correspondence/letter_figures.h"
#include "node/persons/correspondence/letter_text.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/correspondence/wrong_person_debt.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/scheduling/program_run.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using contracts::ClaimState;
using contracts::find_decision;
using contracts::Language;

Result<ClaimState> claim_here(const Services& services, const ClaimId& id) {
  auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->insurer() != services.self) {
    return fail(Errc::not_found, "this insurer has no such claim");
  }
  return *std::move(claim);
}

/// Whether this decision asked for the papers that the claim is waiting for.
bool waits_for_papers(const ClaimState& claim, std::uint16_t number) {
  return claim.phase == ClaimPhase::waiting_paper && number + 1 == claim.next_decision;
}

Result<void> check_person_stands(const Services& services, const ClaimId& id) {
  if (!are_letters_held(services, id)) return ok();
  return fail(Errc::request_conflict,
              "the hospital corrected this stay, perhaps to another person. The letter waits until "
              "the insurer has asked it and run 'baolian claim close-case --same-person'");
}

/// A request for papers that is over may be about an earlier version of the bill too.
Result<void> check_letter_stands(const Services& services, const ClaimId& id,
                                 const ClaimState& claim, std::uint16_t number) {
  const bool is_old_question = claim.payload.version > 1 && number < claim.next_decision &&
                               !find_decision(services.state(), id, number) &&
                               !waits_for_papers(claim, number);
  if (!is_old_question && !is_outdated(services.state(), id, number)) return ok();
  return fail(Errc::request_conflict,
              contracts::is_decided(claim.phase)
                  ? "a later decision has replaced this one; ask for the claim's newest letter"
                  : "this letter no longer holds: the claim waits for a new decision, which will "
                    "have its own letter");
}

/// A decision that asks for papers is not in the state; it is read from the claim's log.
struct Question {
  Commitment decision;
  TimeMs asked_at;
};
Result<Question> question_of(const Services& services, const ClaimId& id, std::uint16_t number) {
  TRY(const std::vector<PostedDecision> decisions, decisions_of(services.chain, id));
  for (const PostedDecision& one : decisions) {
    if (one.content.number == number) return Question{one.content.decision, one.at};
  }
  return fail(Errc::not_found, "the decision is not in the claim's log here");
}

Result<Height> height_of_access(const OperationOutcome& outcome) {
  const ledger::Receipt& receipt = outcome.receipt;
  if (receipt.status != ledger::ReceiptStatus::applied) return receipt_error(receipt);
  if (contracts::find_event<contracts::Denied>(receipt)) {
    return fail(Errc::not_authorized, "the chain denied the access to this claim");
  }
  return outcome.height;
}

void add_repayments(const Services& services, std::uint16_t last, std::uint32_t version,
                    std::uint64_t overpaid, LetterFacts& facts) {
  std::int64_t by_bank = 0;
  std::int64_t repaid = 0;
  std::int64_t cancelled = 0;
  for (std::uint16_t number = last; number > 0; --number) {
    const auto decision = contracts::find_decision(services.state(), facts.claim, number);
    if (!decision ||
        (decision->settled && decision->settled->payee != contracts::PayeeKind::person))
      continue;
    const auto amounts = services.openings.amounts(services.state(), facts.claim, number);
    if (!amounts) return;
    by_bank += amounts->difference;
    // After the reversal, a person repays only money that this person has received.
    if (decision->payload_version < version || amounts->cancels_repayment)
      repaid -= amounts->difference;
    if (amounts->cancels_repayment) cancelled += amounts->difference;
  }
  const auto money = [&](std::int64_t amount) {
    return fhir::format_money(static_cast<std::uint64_t>(amount), services.genesis.minor_digits,
                              services.genesis.currency);
  };
  if (repaid > 0 && facts.is_wrong_person) facts.refund = money(repaid);
  const std::int64_t left =
      static_cast<std::int64_t>(overpaid) - std::max<std::int64_t>(by_bank, 0);
  if (left > 0 && facts.is_wrong_person) facts.left_with_hospital = money(left);
  if (cancelled > 0) facts.cancelled = money(cancelled);
}

}  // namespace

RequestId letter_request_id(const InstitutionId& place, const ClaimId& claim, std::uint16_t number,
                            TimeMs now) {
  constexpr std::uint64_t kHourMs = 3'600'000;
  const Hash hash = crypto::hash_in_domain("step", {as_bytes("letter"), place.view(), claim.view(),
                                                    encode(number), encode(now.value / kHourMs)});
  return RequestId::from_prefix(hash);
}

LetterOutbox::LetterOutbox(const Services& services, const ClaimantIndex& claimants, Config config)
    : services_(services),
      claimants_(claimants),
      letters_(services.store),
      config_(std::move(config)) {
  services.peers.serve(kLetterCall,
                       [this](const InstitutionId& from, const LetterRequest& request) {
                         return answer(from, request);
                       });
}

// ------------------------------------------------------------------------------------- letters

Result<Letter> LetterOutbox::write(const ClaimId& id, std::uint16_t number) const {
  TRY(const ClaimState claim, claim_here(services_, id));
  const auto decision = find_decision(services_.state(), id, number);
  const bool asks_for_papers = !decision && waits_for_papers(claim, number);
  if (!decision && !asks_for_papers) {
    return fail(Errc::not_found, "the claim has no such decision with a letter");
  }
  Question source;
  if (decision) {
    source = {decision->decision, decision->decided_at};
  } else {
    TRY(source, question_of(services_, id, number));
  }
  TRY(const KeptDecision kept, services_.openings.find(source.decision));
  const std::int16_t zone = services_.genesis.utc_offset_minutes;
  LetterFacts facts;
  facts.claim = id;
  TRY(facts.person, claimants_.get(id));
  facts.insurer = institution_name(services_.state(), services_.self);
  facts.day = contracts::civil_day(source.asked_at, zone);
  if (asks_for_papers) facts.paper_day = contracts::civil_day(claim.due, zone);
  facts.earlier_decisions = decisions_before(services_.state(), id, number).size();
  facts.review_ms =
      contracts::parameter(services_.epoch(), contracts::ParameterId::second_review_ms);
  facts.counters = counters_of_stay(services_, claim.encounter, claim.reporter, services_.self);
  const std::uint32_t version = decision ? decision->payload_version : claim.payload.version;
  facts.name = name_on_bill(services_, {claim.payload.record, version}, facts.person);
  facts.telephone = services_.config.service_telephone;
  facts.decision = source.decision;
  TRY(const auto decided, decode<contracts::Decision>(kept.file.decision));
  facts.conclusion = conclusion_of(decided);
  if (decision && decision->settled && kept.file.settlement) {
    if (decided.engine >= 5) facts.time = ledger::chain_time(source.asked_at, zone);
    facts.money = way_of_money(decided, decision->settled->payee, kept.file.settlement->facts,
                               decision->payload_version);
    if (facts.money == MoneyWay::bank && config_.has_died) {
      TRY(const bool has_died, config_.has_died(claim.policy));
      if (has_died) facts.money = MoneyWay::heir;
    }
    const auto& grant = kept.file.settlement->facts.grant;
    facts.is_wrong_person = grant && grant->is_wrong_person;
    if (grant && decided.replacement)
      add_repayments(services_, number,
                     reversing_version_of(services_, id, number).value_or(version), decided.kept(),
                     facts);
    // Before protocol version 4, the insurer does not learn why a stay was reversed.
    const auto stay = contracts::find_encounter(services_.state(), claim.encounter);
    if (grant ? facts.is_wrong_person : stay && stay->invoices.empty()) facts.name.clear();
  }
  Letter out;
  out.claim = id;
  out.number = number;
  out.person = facts.person;
  if (decision && decision->owes_explanation()) out.due = decision->explain_due;
  out.asks_for_papers = asks_for_papers;
  out.text_zh = letter_text(facts, kept.explanation_zh, Language::zh);
  out.text_en = letter_text(facts, kept.explanation_en, Language::en);
  return out;
}

Result<Letter> LetterOutbox::letter_of(const ClaimId& claim, std::uint16_t number) const {
  auto kept = letters_.find(decision_id(claim, number));
  // The name can arrive late, or be corrected. No receipt commits to this text yet.
  if (kept && !kept->handover && letters_.is_waiting(decision_id(claim, number))) {
    const auto state = contracts::find_claim(services_.state(), claim);
    if (state && !name_on_bill(services_, state->payload, kept->person).empty()) {
      if (auto again = write(claim, number)) return again;
    }
  }
  if (kept || kept.error().code != Errc::not_found) return kept;
  return write(claim, number);
}

Result<std::uint16_t> LetterOutbox::choose(const ClaimId& id, const ClaimState& claim) const {
  for (std::uint16_t n = 1; n < claim.next_decision; ++n) {
    if (letters_.is_waiting(decision_id(id, n)) && check_letter_stands(services_, id, claim, n))
      return n;
  }
  for (std::uint16_t n = claim.next_decision; n-- > 1;) {
    if (find_decision(services_.state(), id, n) || waits_for_papers(claim, n)) return n;
  }
  return fail(Errc::not_found, "the claim has no letter: nothing is decided yet");
}

Result<void> LetterOutbox::keep(const ClaimId& claim, std::uint16_t number) {
  TRY(const Letter letter, write(claim, number));
  letters_.keep(decision_id(claim, number), letter);
  return ok();
}

Result<void> LetterOutbox::close(const ClaimId& claim, std::uint16_t number) {
  const Hash decision = decision_id(claim, number);
  TRY(const Letter letter, letters_.find(decision));
  const auto state = find_decision(services_.state(), claim, number);
  const bool was_given =
      letter.is_sent() || (state && (state->explained_at != TimeMs{} ||
                                     !is_outdated(services_.state(), claim, number)));
  was_given ? letters_.give(decision, letter) : letters_.drop(decision, letter);
  return ok();
}

// -------------------------------------------------------------------------------- at a counter

/// An access that was recorded under this request id before is not recorded again.
Result<Height> LetterOutbox::record_access(const ClaimState& claim, const ClaimId& id,
                                           const LetterReader& reader) {
  RequestId request = reader.request;
  auto earlier = services_.submitter.outcome_of(request);
  // The agent opens letters for other counters. Its id is derived, so the last byte counts the
  // attempts that have expired.
  const bool is_agent = reader.originator.signed_by == contracts::SignedBy::member;
  for (int n = 0; is_agent && !earlier && earlier.error().code == Errc::timed_out && n < 255; ++n) {
    Bytes next(request.view().begin(), request.view().end());
    ++next.back();
    request = RequestId::from(next);
    earlier = services_.submitter.outcome_of(request);
  }
  if (earlier) {
    // Otherwise everybody who knows the id could read the letter without an entry.
    if (!is_agent) {
      return fail(Errc::request_conflict,
                  "this request id was used before; hand the letter over with a new one, which is "
                  "recorded again");
    }
    return height_of_access(*earlier);
  }
  contracts::RecordsRead content;
  content.record = claim.payload;
  content.purpose = contracts::Purpose::hpaymt;
  content.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(id)};
  content.mode = reader.mode;
  content.originator = reader.originator;
  content.vault = services_.vault_member;
  const crypto::Signer& sender = is_agent ? services_.agent_key() : services_.gateway_key();
  TRY(const std::vector<OperationOutcome> outcomes,
      services_.submitter.submit_and_wait(sender, {contracts::make_operation(content, request)}));
  return height_of_access(outcomes.front());
}

Result<LetterAnswer> LetterOutbox::open(const ClaimId& id, std::uint16_t number, Language language,
                                        const LetterReader& reader) {
  TRY(const ClaimState claim, claim_here(services_, id));
  if (number == 0) {
    TRY(number, choose(id, claim));
  }
  TRY(check_person_stands(services_, id));
  TRY(check_letter_stands(services_, id, claim, number));
  TRY(const Letter letter, letter_of(id, number));
  TRY(check_debt_is_final(services_, id, number));
  if (reader.log) TRY(reader.log());
  LetterAnswer out;
  TRY(out.height, reader.record ? reader.record() : record_access(claim, id, reader));
  out.number = number;
  for (std::uint16_t n = 1; n < claim.next_decision; ++n) {
    if (n != number && letters_.is_waiting(decision_id(id, n))) ++out.more;
  }
  out.text = letter.text(language);
  return out;
}

contracts::ClaimsExplained LetterOutbox::explained(const Letter& letter, Language language) const {
  const Hash id = decision_id(letter.claim, letter.number);
  const Salt salt = services_.keys.salt_of("explanation", RequestId::from(id.view().first(16)));
  contracts::ClaimsExplained out;
  out.claim = letter.claim;
  out.number = letter.number;
  out.explanation = crypto::commit(crypto::domain::kSalted, salt, as_bytes(letter.text(language)));
  return out;
}

Result<Height> LetterOutbox::give(const LetterGiven& given) {
  TRY(const ClaimState claim, claim_here(services_, given.claim));
  TRY(check_letter_stands(services_, given.claim, claim, given.number));
  TRY(Letter letter, letter_of(given.claim, given.number));
  if (crypto::digest(as_bytes(letter.text(given.language))) != given.receipt.text) {
    return fail(Errc::request_conflict, "the letter has changed meanwhile; ask for it again");
  }
  Handover handover;
  handover.place = given.place;
  handover.member = given.receipt.member;
  handover.language = given.language;
  handover.form = given.receipt.form;
  handover.at = services_.clock();
  return post_receipt(std::move(letter), std::move(handover));
}

/// Whether the outcome of an earlier claims.explained for this letter is not known yet.
bool LetterOutbox::has_open_receipt(const Letter& letter) const {
  if (!letter.handover || letter.handover->request.is_zero()) return false;
  const auto earlier = services_.submitter.outcome_of(letter.handover->request);
  return !earlier && earlier.error().code == Errc::not_certified;
}

Result<Height> LetterOutbox::post_receipt(Letter letter, Handover handover) {
  const Hash decision = decision_id(letter.claim, letter.number);
  const auto owes = [&] {
    const auto state = find_decision(services_.state(), letter.claim, letter.number);
    return state && state->owes_explanation();
  };
  if (!owes()) {  // a copy, a request for papers, or a decision that withholds nothing
    letter.handover = std::move(handover);
    letters_.give(decision, letter);
    return services_.chain.certified_height();
  }
  // claims.explained commits to one text. Post no second one while the first may still execute.
  if (has_open_receipt(letter)) {
    return fail(Errc::not_certified,
                "an earlier receipt of this letter has no outcome yet; try again in a minute");
  }
  handover.request = crypto::random_id<RequestId>();
  letter.handover = handover;
  letters_.keep(decision, letter);
  TRY(const std::vector<OperationOutcome> outcomes,
      services_.submitter.submit_and_wait(
          services_.gateway_key(),
          {contracts::make_operation(explained(letter, handover.language), handover.request)}));
  const OperationOutcome& outcome = outcomes.front();
  // Rejected because the person already got the letter at another counter.
  if (outcome.receipt.status != ledger::ReceiptStatus::applied && owes()) {
    return receipt_error(outcome.receipt);
  }
  letters_.give(decision, letter);
  return outcome.height;
}

// ------------------------------------------------------------------------- by the program

Result<void> LetterOutbox::send(const ClaimId& id, std::uint16_t number) {
  const Hash decision = decision_id(id, number);
  // The letter may have waited long for a thread.
  if (!letters_.is_waiting(decision)) return ok();
  TRY(Letter letter, letter_of(id, number));
  TRY(const ClaimState claim, claim_here(services_, id));
  if (!find_decision(services_.state(), id, number) && !waits_for_papers(claim, number)) {
    return ok();
  }
  if (is_outdated(services_.state(), id, number)) return ok();
  TRY(check_person_stands(services_, letter.claim));
  TRY(check_debt_is_final(services_, id, number));
  if (has_open_receipt(letter)) {
    return fail(Errc::not_certified, "a counter is handing it over");
  }
  const std::string head =
      "Letter-Id: " + decision.hex() + "\nRecipient: " + letter.person + "\nLanguage: zh\n\n";
  Bytes input;
  input.reserve(head.size() + letter.text_zh.size());
  append(input, as_bytes(head));
  append(input, as_bytes(letter.text_zh));
  auto done = run_program(config_.program, input, config_.program_limit_ms,
                          services_.reconciler.stopping());
  crypto::wipe(input);
  TRY(std::move(done));
  // If a counter handed the letter over while the program ran, its receipt stays.
  TRY(const Letter now, letters_.find(decision));
  if (!letters_.is_waiting(decision) || now.handover != letter.handover) return ok();
  Handover handover;
  handover.by = HandoverBy::program;
  handover.place = services_.self;
  handover.at = services_.clock();
  letter.handover = handover;
  letters_.keep(decision, letter);
  return ok();
}

Result<TimeMs> LetterOutbox::post_sent(const ClaimId& claim, std::uint16_t number) {
  const Hash decision = decision_id(claim, number);
  TRY(const Letter letter, letters_.find(decision));
  return submit_once(services_, {"explained", decision},
                     explained(letter, letter.handover->language));
}

// ------------------------------------------------------------ for other institutions' counters

LetterReply LetterOutbox::answer(const InstitutionId& from, const LetterRequest& request) {
  LetterReply reply;
  const auto sealed = [&]() -> Result<Bytes> {
    const auto vault = vault_key_of(services_.members(), from);
    if (!vault) return fail(Errc::not_found, "the asking institution has no vault");
    TRY(const crypto::Secret opened,
        crypto::open_sealed(services_.keys.vault_encryption(), request.sealed));
    if (auto asked = decode<FiguresQuestion>(opened.view())) {
      asked->letter.receipt.reset();  // so the letter is opened, with its checks and its entry
      TRY(const LetterAnswer letter, answer(from, asked->letter));
      TRY(const LetterFigures figures, figures_of(services_, asked->letter.claim, letter.number));
      return crypto::seal(*vault, encode(figures));
    }
    TRY(const LetterQuestion question, decode<LetterQuestion>(opened.view()));
    TRY(const LetterAnswer given, answer(from, question));
    return crypto::seal(*vault, encode(given));
  }();
  if (sealed) {
    reply.sealed = *sealed;
  } else {
    const Errc code = sealed.error().code;
    const bool will_pass = code == Errc::not_certified || code == Errc::timed_out ||
                           code == Errc::busy || code == Errc::already_exists;
    reply.reason = will_pass ? std::string(kLetterLater) : reason_text(sealed.error());
  }
  return reply;
}

Result<LetterAnswer> LetterOutbox::answer(const InstitutionId& from,
                                          const LetterQuestion& question) {
  TRY(const ClaimState claim, claim_here(services_, question.claim));
  const auto asking = contracts::find_institution(services_.state(), from);
  const bool may_ask =
      claim.reporter == from || (asking && asking->is(ledger::InstitutionKind::medical_insurance));
  if (!may_ask) {
    return fail(Errc::not_authorized,
                "letters are given to the counters of the claim's hospital and of the bureau only");
  }
  if (question.receipt) {
    LetterAnswer out;
    out.number = question.number;
    TRY(out.height,
        give({question.claim, question.number, question.language, *question.receipt, from}));
    return out;
  }
  // The insurer's program opens the letter. The receipt names the clerk at the counter.
  const auto agent = member_of_key(services_.state(), services_.agent_key().public_key());
  if (!agent) return fail(Errc::not_authorized, "the agent's key is no member of the chain");
  std::uint16_t number = question.number;
  if (number == 0) {
    TRY(number, choose(question.claim, claim));
  }
  return open(question.claim, number, question.language,
              {{services_.self, agent->member.id, contracts::SignedBy::member},
               contracts::ReadMode::automatic,
               letter_request_id(from, question.claim, number, services_.clock())});
}

}  // namespace baolian::node
