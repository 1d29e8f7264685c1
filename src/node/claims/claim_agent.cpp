#include "node/claims/claim_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "crypto/random.h"
#include "node/claims/earlier_payers.h"
#include "node/correspondence/service_counters.h"
#include "node/records/claim_records.h"
#include "node/store/commitment_openings.h"
#include "node/submit/backoff.h"
#include "node/submit/idempotent_submission.h"
#include "node/submit/retries.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using contracts::DecisionState;
using contracts::Outcome;
using contracts::Withheld;
namespace keys = contracts::keys;

constexpr std::uint64_t kSweepEveryMs = 30'000;
constexpr std::uint64_t kSweepTurnMs = 5'000;
/// A deadline is swept when this node's clock is past it by this much, because block times come
/// from the clocks of other nodes.
constexpr std::uint64_t kClockMarginMs = 2'000;

std::optional<contracts::ClaimState> read_claim(const Services& services, const ClaimId& id) {
  return ledger::read_as<contracts::ClaimState>(services.state(), keys::claim(id));
}

std::optional<DecisionState> read_decision(const Services& services, const ClaimId& claim,
                                           std::uint16_t number) {
  return ledger::read_as<DecisionState>(services.state(), keys::decision(claim, number));
}

}  // namespace

void ClaimAgent::start() {
  for_each_own_claim(services_, [this](const ClaimId& id, const contracts::ClaimState& claim) {
    request_records(id);
    if (claim.phase == ClaimPhase::opened) parts_.adjudication.consider(id);
    for (std::uint16_t n = 1; n < claim.next_decision; ++n) resume(id, n);
  });
}

void ClaimAgent::resume(const ClaimId& claim, std::uint16_t number) {
  if (parts_.recovery.fetch_missing(claim, number, [=, this] { resume(claim, number); })) return;
  settle(claim, number);
  parts_.letters.settle(claim, number, /*is_new=*/false);
  parts_.adjudication.send_openings(claim, number);  // only if the hospital owes its signature
}

/// Institutions use different delays, so that they do not all sweep the same deadlines.
std::uint64_t ClaimAgent::sweep_delay_ms() const {
  std::uint64_t turn = 0;
  for (const auto& institution : services_.members().institutions()) {
    if (institution.id == services_.self) break;
    ++turn;
  }
  return kSweepEveryMs + turn * kSweepTurnMs;
}

void ClaimAgent::work_on_payments(TimeMs now) {
  parts_.payments.work(now, [this](const PaymentOrder& order) { post_payment(order); });
}

void ClaimAgent::work(TimeMs now) {
  work_on_payments(now);
  if (!Backoff::is_due(next_sweep_.value, now.value, sweep_delay_ms())) return;
  const bool is_first = next_sweep_ == TimeMs{};
  next_sweep_ = now + sweep_delay_ms();
  const auto& epoch = services_.members().epoch();
  if (is_first || !crypto::validator_index(epoch, services_.keys.consensus().public_key())) return;
  // Block time does not advance on an idle chain. Use the node's clock: the sweep itself creates
  // the next block.
  const TimeMs block_time = services_.chain.header(services_.chain.height())->timestamp;
  const TimeMs here{now.value - std::min(now.value, kClockMarginMs)};
  sweep(std::max(block_time, here));
}

void ClaimAgent::sweep(TimeMs up_to) {
  const Bytes prefix = keys::deadlines();
  const Bytes later = keys::deadlines_from(up_to);
  if (services_.state().scan({prefix, {}, later}, 1).empty()) return;
  const contracts::SystemSweep content{{}, up_to, contracts::kSweepMax};
  services_.submitter.submit(
      services_.agent_key(), {contracts::make_operation(content, crypto::random_id<RequestId>())},
      [this](const Result<std::vector<OperationOutcome>>& outcomes) {
        if (!outcomes) return;  // the next turn tries again
        const OperationOutcome& outcome = outcomes->front();
        const bool is_ahead =
            outcome.receipt.status == ledger::ReceiptStatus::rejected &&
            outcome.receipt.code == static_cast<std::uint16_t>(contracts::Code::sweep_ahead);
        // The clock is ahead of block time by more than the margin. Repeat with the new block's
        // time.
        if (is_ahead) {
          services_.retries.schedule(services_.clock().value,
                                     [this, time = outcome.block_time] { sweep(time); });
        }
      });
}

template <typename Id>
void ClaimAgent::notify(NoticeKind kind, const Id& of, std::uint32_t number,
                        const InstitutionId& reporter, const InstitutionId& insurer) {
  const auto person = parts_.claimants.find(of);
  if (!person) return;  // another institution notifies the person
  Notice notice;
  notice.id = notice_id(kind, contracts::id_cast<Hash>(of), number);
  notice.kind = kind;
  notice.recipient = *person;
  notice.text = notice_text(kind, institution_name(services_.state(), services_.self),
                            notice_places(service_counters(services_, reporter, insurer)));
  post(notice);
}

void ClaimAgent::post(const Notice& notice) {
  const auto posted = parts_.notices.post(notice);
  if (!posted) spdlog::error("a person gets no notice: {}", posted.error().context);
}

void ClaimAgent::notify_of_claim(NoticeKind kind, const ClaimId& id, std::uint32_t number) {
  const auto claim = read_claim(services_, id);
  if (claim) notify(kind, id, number, claim->reporter, claim->insurer());
}

void ClaimAgent::on_filed(const contracts::Filed& event) {
  const auto encounter = ledger::read_as<contracts::EncounterState>(
      services_.state(), keys::encounter(event.encounter));
  if (!encounter || encounter->reporter != services_.self) return;
  notify(NoticeKind::filed, event.encounter, 1, services_.self, InstitutionId{});
}

void ClaimAgent::on_released(const contracts::Released& event) {
  if (event.custodian != services_.self) return;
  const auto grant =
      ledger::read_as<contracts::GrantState>(services_.state(), keys::grant(event.grant));
  if (!grant || grant->basis.kind != contracts::BasisKind::claim) return;
  const auto claim = read_claim(services_, contracts::id_cast<ClaimId>(grant->basis.id));
  if (claim && claim->payload == event.record) {
    notify(NoticeKind::released, claim->encounter, 1, services_.self, InstitutionId{});
  }
}

void ClaimAgent::on_opened(const contracts::ClaimOpened& event) {
  if (event.insurer != services_.self) return;
  request_records(event.claim);
  parts_.adjudication.consider(event.claim);
}

void ClaimAgent::on_supplemented(const contracts::ClaimSupplemented& event) {
  if (event.insurer != services_.self) return;
  end_question(event.claim);
  request_records(event.claim);
  parts_.adjudication.consider(event.claim);
}

void ClaimAgent::on_withdrawn(const contracts::ClaimWithdrawn& event, Height height) {
  if (event.insurer == services_.self) end_question(event.claim);
  const auto claim = read_claim(services_, event.claim);
  if (!claim || claim->reporter != services_.self) return;
  // The hospital knows the person of every claim. A claim can be filed and withdrawn again, and a
  // stay can have several claims.
  std::uint32_t number = static_cast<std::uint32_t>(height.value);
  for (std::size_t i = 0; i < 4; ++i) number ^= std::uint32_t{event.claim.bytes[i]} << (8 * i);
  notify(NoticeKind::withdrawn, claim->encounter, number, services_.self, InstitutionId{});
}

/// Closes the letter that asked for papers once the claim no longer waits for them.
void ClaimAgent::end_question(const ClaimId& id) {
  const auto claim = read_claim(services_, id);
  for (std::uint16_t n = 1; claim && n < claim->next_decision; ++n) {
    if (!read_decision(services_, id, n)) parts_.letters.settle(id, n, /*is_new=*/false);
  }
}

void ClaimAgent::on_amended(const contracts::DischargeAmended& event) {
  for (const contracts::WithdrawnClaim& one : event.claims) {
    if (one.insurer == services_.self) end_question(one.claim);
  }
}

void ClaimAgent::request_records(const ClaimId& id) {
  const auto claim = read_claim(services_, id);
  // The receipt of a filed claim's bill opens it (DeliveryReceiver).
  const bool needs_records =
      claim && contracts::is_readable(*claim) && claim->phase != ClaimPhase::filed;
  if (!needs_records) return;
  std::vector<contracts::RecordRef> records = claim->supplements;
  records.push_back(claim->payload);  // the chain has its receipt, but the disk may have been lost
  for (const auto& record : records) {
    if (services_.records.contains(record)) continue;
    request_claim_record(services_, id, record, [this, id] { request_records(id); });
  }
}

void ClaimAgent::on_received(const contracts::Received& event) {
  if (event.reader != services_.self || event.result != contracts::ReceiveResult::ok) return;
  const auto grant =
      ledger::read_as<contracts::GrantState>(services_.state(), keys::grant(event.grant));
  if (!grant || grant->basis.kind != contracts::BasisKind::claim) return;
  const auto id = contracts::id_cast<ClaimId>(grant->basis.id);
  const auto claim = read_claim(services_, id);
  // The receipt of the bill opens the claim, and on_opened() handles that.
  if (claim && claim->phase == ClaimPhase::opened && claim->payload != event.record) {
    parts_.adjudication.consider(id);
  }
}

void ClaimAgent::on_decided(const contracts::ClaimDecided& event) {
  const auto decided = read_claim(services_, event.claim);
  if (!decided) return;
  for (const ClaimId& next : opened_claims(services_, decided->encounter)) {
    parts_.adjudication.consider(next);
  }
  if (event.insurer != services_.self) return;
  request_records(event.claim);
  if (event.number > 1) end_question(event.claim);
  switch (event.outcome) {
    case Outcome::needs_paper:
      parts_.letters.settle(event.claim, event.number, /*is_new=*/true);
      return notify_of_claim(NoticeKind::needs_paper, event.claim, event.number);
    case Outcome::needs_person:
      return notify_of_claim(NoticeKind::in_review, event.claim, event.number);
    case Outcome::payable:
      if (parts_.recovery.fetch_missing(event.claim, event.number,
                                        [this, event] { on_decided(event); })) {
        return;
      }
      // Write the letter first, because the notice tells the person to collect it.
      parts_.letters.settle(event.claim, event.number, /*is_new=*/true);
      notify_decided(event.claim, event.number);
      settle(event.claim, event.number);
      if (event.countersigning == contracts::Countersigning::uncountersigned) {
        parts_.adjudication.send_openings(event.claim, event.number);
      }
      return;
  }
}

/// Total payout of a decision; nullopt if this node does not have its openings.
std::optional<std::uint64_t> ClaimAgent::payout_of(const ClaimId& claim,
                                                   std::uint16_t number) const {
  const auto decision = read_decision(services_, claim, number);
  if (!decision) return std::nullopt;
  const auto kept = services_.openings.find(decision->decision);
  if (!kept) return std::nullopt;
  std::uint64_t out = 0;
  for (const auto& payout : kept->file.payouts) out += payout.amount;
  return out;
}

void ClaimAgent::notify_decided(const ClaimId& claim, std::uint16_t number) {
  const bool pays = payout_of(claim, number).value_or(0) > 0;
  notify_of_claim(pays ? NoticeKind::decided : NoticeKind::decided_in_letter, claim, number);
}

void ClaimAgent::on_review_requested(const contracts::ReviewRequested& event, Height height) {
  if (event.insurer != services_.self) return;
  // The request's height tells the reviews of one claim apart: blocks can have equal times.
  notify_of_claim(NoticeKind::in_review, event.claim,
                  0x10000000U | static_cast<std::uint32_t>(height.value & 0x0FFFFFFFU));
}

void ClaimAgent::settle(const ClaimId& claim, std::uint16_t number) {
  const auto decision = read_decision(services_, claim, number);
  if (!decision) return;
  if (decision->paid_at != TimeMs{}) return rebuild_payment(claim, number, decision->decided_at);
  const auto kept = services_.openings.find(decision->decision);
  if (!kept) {
    spdlog::error("claim {}: decision {}: {}", claim.hex().substr(0, 12), number,
                  kept.error().context);
    return;
  }
  order_payment(claim, number, *kept);
}

/// After a restore the chain can have a payment of which this node knows nothing.
void ClaimAgent::rebuild_payment(const ClaimId& claim, std::uint16_t number, TimeMs decided_at) {
  const Hash decision = decision_id(claim, number);
  if (parts_.payments.knows_payment(decision)) return;
  const std::uint64_t amount = payout_of(claim, number).value_or(0);
  if (amount == 0) return;
  PaymentOrder order;
  // Nothing is sent, so the payee does not matter.
  order.instruction = {decision, PayeeKind::person, "-", amount, services_.genesis.currency};
  order.claim = claim;
  order.number = number;
  order.ordered_at = decided_at;
  parts_.payments.rebuild(std::move(order));
}

void ClaimAgent::order_payment(const ClaimId& claim, std::uint16_t number,
                               const KeptDecision& kept) {
  std::uint64_t amount = 0;
  for (const auto& payout : kept.file.payouts) amount += payout.amount;
  if (amount == 0) return post_nothing_due(claim, number);
  const auto person = parts_.claimants.find(claim);
  if (!person) {
    spdlog::error("claim {}: the payee is not known: restore local/", claim.hex().substr(0, 12));
    return;
  }
  PaymentOrder order;
  order.instruction.decision = decision_id(claim, number);
  order.instruction.payee = *person;
  order.instruction.amount = amount;
  order.instruction.currency = services_.genesis.currency;
  order.claim = claim;
  order.number = number;
  if (const auto ordered = parts_.payments.order(order); !ordered) {
    spdlog::error("claim {} is not paid: {}", claim.hex().substr(0, 12), ordered.error().context);
    return;
  }
  work_on_payments(services_.clock());
}

/// A payout of 0 is posted like any other, so that the chain does not reveal it.
void ClaimAgent::post_nothing_due(const ClaimId& claim, std::uint16_t number) {
  const Hash id = decision_id(claim, number);
  const Salt salt = services_.keys.salt_of("nothing-due", RequestId::from(id.view().first(16)));
  submit_payment(claim, number,
                 crypto::commit(crypto::domain::kSalted, salt, as_bytes("nothing due")));
}

void ClaimAgent::post_payment(const PaymentOrder& order) {
  submit_payment(order.claim, order.number,
                 crypto::commit(crypto::domain::kSalted, order.reference_salt,
                                as_bytes(order.answer->reference)));
}

void ClaimAgent::submit_payment(const ClaimId& claim, std::uint16_t number,
                                const Commitment& reference) {
  const auto decision = read_decision(services_, claim, number);
  if (!decision) return;
  if (decision->paid_at != TimeMs{}) {
    (void)parts_.payments.posted(decision_id(claim, number));
    return;
  }
  contracts::ClaimsPay content;
  content.claim = claim;
  content.number = number;
  content.reference = reference;
  submit_once(
      services_, {"pay", decision_id(claim, number)},
      [&](const RequestId& id) { return contracts::make_operation(content, id); },
      [this, claim, number, reference] { submit_payment(claim, number, reference); });
}

void ClaimAgent::on_paid(const contracts::ClaimPaid& event) {
  if (event.insurer != services_.self) return;
  if (!parts_.payments.posted(decision_id(event.claim, event.number)))
    settle(event.claim, event.number);
  // A payout of 0 is posted as paid too, but the person gets no money and needs no notice.
  if (payout_of(event.claim, event.number).value_or(0) == 0) return;
  notify_of_claim(NoticeKind::paid, event.claim, event.number);
}

void ClaimAgent::on_explained(const contracts::ClaimExplained& event) {
  if (event.insurer != services_.self) return;
  parts_.letters.settle(event.claim, event.number, /*is_new=*/false);
}

void ClaimAgent::on_alarms(const contracts::AlarmsRaised& event) {
  for (const contracts::Alarm& alarm : event.alarms) {
    if (alarm.debtor == services_.self) {
      spdlog::error(
          "claim {}: {} was due {} s ago, an alarm names this institution",
          alarm.claim.hex().substr(0, 12), enum_name(alarm.kind),
          (services_.clock().value - std::min(services_.clock().value, alarm.due.value)) / 1'000);
    }
    // The papers did not arrive. From protocol version 2 on a person decides without them.
    const auto claim = read_claim(services_, alarm.claim);
    const bool moved = alarm.kind == contracts::DeadlineKind::person_paper && claim &&
                       claim->insurer() == services_.self && claim->phase == ClaimPhase::in_review;
    if (!moved) continue;
    end_question(alarm.claim);
    notify_of_claim(NoticeKind::in_review, alarm.claim, 0x20000U + claim->next_decision);
  }
}

}  // namespace baolian::node
