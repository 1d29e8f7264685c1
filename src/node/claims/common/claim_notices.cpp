#include "node/claims/common/claim_notices.h"

#include <spdlog/spdlog.h>

#include "contracts/consent/consent.h"
#include "formats/fhir/money.h"
#include "node/claims/common/journal.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

using contracts::event_as;
using contracts::find_claim;
using contracts::id_cast;

/// A claim goes to a person for three reasons, whose notices need different numbers. That of a
/// decision is the decision's number.
constexpr std::uint32_t kPapersOverdue = 0x2'0000;
constexpr std::uint32_t kReviewRequested = 0x1000'0000;

/// "800.00 元", or "230.00 元，比此前减少 400.00 元".
std::string settled_amount(const ledger::Genesis& genesis, const DecisionAmounts& amounts) {
  const auto money = [&](std::uint64_t minor) {
    return fhir::format_money(minor, genesis.minor_digits,
                              genesis.currency == "CNY" ? "元" : genesis.currency);
  };
  const auto difference = static_cast<std::uint64_t>(amounts.difference);
  if (difference == amounts.payout) return money(amounts.payout);
  return money(amounts.payout) + (amounts.difference > 0 ? "，比此前增加 " + money(difference)
                                                         : "，比此前减少 " + money(0 - difference));
}

}  // namespace

void ClaimNotices::on_event(const ledger::Event& event, Height height) {
  if (const auto filed = event_as<contracts::Filed>(event)) {
    as_hospital(NoticeKind::filed, filed->encounter, 1);
  } else if (const auto decided = event_as<contracts::ClaimDecided>(event)) {
    if (decided->insurer == services_.self) on_decided(*decided);
  } else if (const auto paid = event_as<contracts::ClaimPaid>(event)) {
    // A payout of 0 and a cancelled order are posted as paid too, but the person gets no money.
    if (paid->insurer != services_.self) return;
    const auto amounts = services_.openings.amounts(services_.state(), paid->claim, paid->number);
    if (!amounts || amounts->by_bank() == 0) return;
    const Hash order = decision_id(paid->claim, paid->number);
    if (or_throw(find_entry_of(services_.store, as_subject(paid->claim), order))) {
      as_insurer(NoticeKind::paid, paid->claim, paid->number);
    }
  } else if (const auto review = event_as<contracts::ReviewRequested>(event)) {
    // The request's height tells the reviews of one claim apart: blocks can have equal times.
    as_insurer(NoticeKind::in_review, review->claim,
               kReviewRequested | static_cast<std::uint32_t>(height.value % kReviewRequested));
  } else if (const auto withdrawn = event_as<contracts::ClaimWithdrawn>(event)) {
    on_withdrawn(*withdrawn, height);
  } else if (const auto revoked = event_as<contracts::ConsentRevoked>(event)) {
    on_revoked(*revoked);
  } else if (const auto key = event_as<contracts::PersonKeyRegistered>(event)) {
    on_key(*key, height);
  } else if (const auto raised = event_as<contracts::AlarmsRaised>(event)) {
    for (const contracts::Alarm& alarm : raised->alarms) on_alarm(alarm);
  }
}

void ClaimNotices::on_released(const contracts::Released& event) {
  if (event.custodian != services_.self) return;
  const auto grant = contracts::find_grant(services_.state(), event.grant);
  if (!grant || grant->basis.kind != contracts::BasisKind::claim) return;
  const auto claim = find_claim(services_.state(), id_cast<ClaimId>(grant->basis.id));
  if (claim && claim->payload == event.record) {
    as_hospital(NoticeKind::released, claim->encounter, 1);
  }
}

void ClaimNotices::on_decided(const contracts::ClaimDecided& event) {
  if (event.outcome == contracts::Outcome::needs_paper) {
    as_insurer(NoticeKind::needs_paper, event.claim, event.number);
  } else if (event.outcome == contracts::Outcome::needs_person) {
    as_insurer(NoticeKind::in_review, event.claim, event.number);
  } else if (const auto amounts =
                 services_.openings.amounts(services_.state(), event.claim, event.number)) {
    if (amounts->payee == contracts::PayeeKind::institution && amounts->difference != 0) {
      return as_insurer(NoticeKind::settled, event.claim, event.number,
                        settled_amount(services_.genesis, *amounts));
    }
    as_insurer(amounts->by_bank() > 0 ? NoticeKind::decided : NoticeKind::decided_in_letter,
               event.claim, event.number);
  }
}

/// The hospital knows the person of every claim. A claim can be filed and withdrawn again, and a
/// stay can have several claims.
void ClaimNotices::on_withdrawn(const contracts::ClaimWithdrawn& event, Height height) {
  const auto claim = find_claim(services_.state(), event.claim);
  auto number = static_cast<std::uint32_t>(height.value);
  for (std::size_t i = 0; i < 4; ++i) number ^= std::uint32_t{event.claim.bytes[i]} << (8 * i);
  if (claim) as_hospital(NoticeKind::withdrawn, claim->encounter, number);
}

/// The institution that took the consent down has the form with the person's number.
void ClaimNotices::on_revoked(const contracts::ConsentRevoked& event) {
  const auto consent = contracts::find_consent(services_.state(), event.consent);
  if (!consent || consent->submitted_by != services_.self) return;
  const auto person = person_of_consent(services_, *consent);
  if (person) return post(NoticeKind::revoked, id_cast<Hash>(event.consent), 1, *person);
  spdlog::warn("the person of a revoked consent is not informed: {}",
               errc_name(person.error().code));
}

/// The institution that took the form down tells the person. So does the one whose key ends,
/// because the first may be the one that deceives.
void ClaimNotices::on_key(const contracts::PersonKeyRegistered& event, Height height) {
  const NoticeKind kind = event.key ? NoticeKind::key_registered : NoticeKind::key_removed;
  const auto tell = [&](const KeyChange& change, const KeyChange& with_form) {
    const auto form = services_.forms.find(with_form.content.evidence);
    if (form && !form->form.person.empty()) {
      post(kind, id_cast<Hash>(change.content.evidence), 1, form->form.person);
    } else if (!form && form.error().code != Errc::not_found) {
      spdlog::error("the person of a key is not informed: {}", errc_name(form.error().code));
    }
  };
  const std::vector<KeyChange> changes = key_changes(services_.chain, event.subject);
  for (std::size_t i = 0; i < changes.size(); ++i) {
    if (changes[i].entry.height != height || changes[i].content.key != event.key) continue;
    tell(changes[i], changes[i]);
    if (i > 0 && changes[i - 1].content.key) tell(changes[i], changes[i - 1]);
  }
}

void ClaimNotices::on_alarm(const contracts::Alarm& alarm) {
  if (alarm.debtor == services_.self) {
    const std::uint64_t now = services_.clock().value;
    spdlog::error("claim {}: {} was due {} s ago, an alarm names this institution",
                  alarm.claim.hex().substr(0, 12), enum_name(alarm.kind),
                  (now - std::min(now, alarm.due.value)) / 1'000);
  }
  if (alarm.kind != contracts::DeadlineKind::person_paper) return;
  const auto claim = find_claim(services_.state(), alarm.claim);
  if (claim && claim->phase == contracts::ClaimPhase::in_review) {
    as_insurer(NoticeKind::in_review, alarm.claim, kPapersOverdue + claim->next_decision);
  }
}

void ClaimNotices::as_hospital(NoticeKind kind, const EncounterId& stay, std::uint32_t number) {
  const auto reported = contracts::find_encounter(services_.state(), stay);
  if (reported && reported->reporter != services_.self) return;
  if (const auto person = claimants_.find(stay)) post(kind, id_cast<Hash>(stay), number, *person);
}

void ClaimNotices::as_insurer(NoticeKind kind, const ClaimId& id, std::uint32_t number,
                              const std::string& amount) {
  const auto claim = find_claim(services_.state(), id);
  if (!claim || claim->insurer() != services_.self) return;
  if (const auto person = claimants_.find(id))
    post(kind, id_cast<Hash>(id), number, *person, &*claim, amount);
}

void ClaimNotices::post(NoticeKind kind, const Hash& about, std::uint32_t number,
                        const std::string& person, const contracts::ClaimState* claim,
                        const std::string& amount) {
  const EncounterId stay = claim ? claim->encounter : id_cast<EncounterId>(about);
  const auto counters = claim ? counters_of_stay(services_, stay, claim->reporter, claim->insurer())
                              : counters_of_stay(services_, stay, services_.self, {});
  NoticePlaces places = notice_places(counters);
  places.amount = amount;
  const std::string text =
      notice_text(kind, institution_name(services_.state(), services_.self), places);
  const auto posted = notices_.post_later({{}, notice_id(kind, about, number), kind, person, text});
  if (!posted) spdlog::error("a person gets no notice: {}", posted.error().context);
}

}  // namespace baolian::node
