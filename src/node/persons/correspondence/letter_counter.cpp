#include "node/persons/correspondence/letter_counter.h"

#include <algorithm>

#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Claims of a person for which this insurer has a letter that waits.
Result<std::vector<ClaimId>> claims_with_letters(const Services& services,
                                                 const LetterOutbox& letters,
                                                 std::string_view person) {
  TRY(const Person insured, services.pseudonyms.find(person, {.audience = services.self}));
  const Subjects subjects = insured.lasting(services.self);
  return letters.letters().claims_waiting([&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services.state(), id);
    return claim && std::ranges::count(subjects, claim->subject) > 0;
  });
}

Result<void> check_not_corrected_away(const Services& services,
                                      const contracts::ClaimState& claim) {
  const auto stay = contracts::find_encounter(services.state(), claim.encounter);
  const auto totals =
      stay ? or_throw(services.store.get(kBillTotals, stay->record_list)) : std::nullopt;
  if ((totals && totals->versions.back().is_of_other_person) ||
      ClaimantIndex(services.store).is_of_other_person(claim.encounter, claim.payload.record)) {
    return fail(Errc::request_conflict,
                "this stay was corrected to another person, so its letter is not handed over");
  }
  return ok();
}

}  // namespace

Result<std::vector<ClaimId>> claims_of_person(const Services& services, const LetterOutbox& letters,
                                              std::string_view person) {
  std::vector<ClaimId> out;
  Subjects visits;
  if (services.pseudonyms.can_derive(kCare)) {
    TRY(const Person patient,
        services.pseudonyms.find(person, {kCare, 0, services.pseudonyms.today()}));
    visits = patient.possible_visits();
  } else {
    TRY(out, claims_with_letters(services, letters, person));
  }
  for (const contracts::SubjectId& visit : visits) {
    const ledger::LogId log{ledger::LogKind::reads_of_subject, contracts::subject_log_id(visit)};
    if (services.chain.log_frontier(log).count == 0) continue;
    find_entry(services.chain, log, contracts::RecordsRequest::kKind,
               [&](const ledger::LogEntry&, const ledger::Operation& operation) {
                 const auto request = contracts::content_of<contracts::RecordsRequest>(operation);
                 if (!request || request->basis.kind != contracts::BasisKind::claim) return false;
                 const auto id = contracts::id_cast<ClaimId>(request->basis.id);
                 // Only the bill tells whose claim it is: anybody can bring a paper for it.
                 const auto claim = contracts::find_claim(services.state(), id);
                 if (claim && claim->payload.record == request->record.record) out.push_back(id);
                 return false;
               });
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

Result<LetterAnswer> LetterCounter::hand_over(const LetterVisit& visit) {
  const auto claim = contracts::find_claim(services_.state(), visit.claim);
  if (!claim) return fail(Errc::not_found, "the chain knows no such claim");
  if (claim->insurer() == services_.self) return hand_over_own(visit);
  TRY(check_insurer_stays(services_.state(), claim->insurer()));
  TRY(check_not_corrected_away(services_, *claim));
  if (!contracts::may_act(contracts::standing_of(services_.state(), services_.self))) {
    return refuse(Errc::rejected, contracts::Code::sender_institution_suspended,
                  "this institution is suspended, so no insurer answers it");
  }
  LetterQuestion question{{}, visit.claim, visit.number, visit.language, std::nullopt};
  TRY(LetterAnswer letter, ask(claim->insurer(), question));
  TRY(visit.log());
  TRY(visit.record());
  visit.chosen(letter.number);
  question.number = letter.number;
  question.receipt =
      LetterReceipt{crypto::digest(as_bytes(letter.text)), visit.member.member.id, visit.form};
  TRY(const LetterAnswer recorded, ask(claim->insurer(), question));
  letter.height = recorded.height;
  return letter;
}

Result<LetterAnswer> LetterCounter::hand_over_own(const LetterVisit& visit) {
  LetterReader reader;
  reader.request = visit.request;
  reader.originator = {services_.self, visit.member.member.id, contracts::SignedBy::institution};
  if (visit.member.member.kind == ledger::MemberKind::system)
    reader.mode = contracts::ReadMode::automatic;
  reader.log = visit.log;
  // Another clerk may not read claims, so the node's program opens the letter for him.
  if (!visit.member.has(ledger::Role::claims_adjuster)) reader.record = visit.record;
  TRY(LetterAnswer letter, letters_.open(visit.claim, visit.number, visit.language, reader));
  visit.chosen(letter.number);
  const LetterReceipt receipt{crypto::digest(as_bytes(letter.text)), visit.member.member.id,
                              visit.form};
  TRY(letter.height,
      letters_.give({visit.claim, letter.number, visit.language, receipt, services_.self}));
  return letter;
}

Result<LetterAnswer> LetterCounter::ask(const InstitutionId& insurer,
                                        const LetterQuestion& question) {
  TRY(const crypto::Secret opened, exchange(insurer, encode(question)));
  return decode<LetterAnswer>(opened.view());
}

Result<LetterFigures> LetterCounter::figures(const InstitutionId& insurer,
                                             const LetterQuestion& letter) {
  if (const auto claim = contracts::find_claim(services_.state(), letter.claim)) {
    TRY(check_not_corrected_away(services_, *claim));
  }
  TRY(const crypto::Secret opened, exchange(insurer, encode(FiguresQuestion{{}, letter})));
  return decode<LetterFigures>(opened.view());
}

Result<crypto::Secret> LetterCounter::exchange(const InstitutionId& insurer, BytesView question) {
  LetterRequest request;
  TRY(request.sealed, seal_to_vault(services_, insurer, question));
  const auto reply = services_.peers.call(kLetterCall, insurer, std::move(request));
  if (!reply) {
    return fail(Errc::timed_out,
                "the insurer's node does not answer or the network has no quorum, so no letter "
                "was given; try again later");
  }
  if (reply->reason == kLetterLater) return refusal_from_text(Errc::not_certified, reply->reason);
  if (reply->sealed.empty()) {
    // Replies have no error code; these words are those of LetterOutbox.
    const bool has_none = reply->reason.starts_with("the claim has no ");
    return refusal_from_text(has_none ? Errc::not_found : Errc::not_authorized,
                             "the insurer gave no letter: " + reply->reason);
  }
  return crypto::open_sealed(services_.keys.vault_encryption(), reply->sealed);
}

}  // namespace baolian::node
