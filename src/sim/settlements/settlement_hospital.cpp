#include <algorithm>

#include "contracts/accounts/accounts.h"
#include "contracts/events.h"
#include "contracts/state.h"
#include "sim/claims/claim_acts.h"
#include "sim/settlements/settlement_parties.h"

namespace baolian::sim {

using ledger::StateReader;

namespace {

/// The clocks of the nodes differ.
constexpr std::uint64_t kClockMarginMs = 60'000;

bool would_be_taken(const StateReader& state, const contracts::ClaimsDecide& content) {
  const claims::ClaimOfStay own{content.claim, *contracts::find_claim(state, content.claim)};
  return claims::builds_on_stay(state, own.claim, content) &&
         claims::total_before(state, own) == content.total_before;
}

claims::StayPayout as_stay_payout(const Proposal& one, const Opening& before = {}) {
  const contracts::ClaimsDecide& content = one.content;
  claims::StayPayout out{
      content.claim,      content.payload_version, content.settlement->payee,
      one.whole().amount, one.overpayment,         SignedSum{one.whole(), before}.amount()};
  out.granted = one.granted();
  out.cause = one.cause;
  return out;
}

}  // namespace

SettlingHospital::SettlingHospital(SettlementScene& scene, Prng prng)
    : scene_(scene),
      seat_(scene.claims.world.hospital),
      prng_(prng),
      wire_(scene.claims, seat_.agent, prng_.fork(1)) {
  for (const Stay& stay : scene.stays) {
    counters_[stay.encounter()].paid =
        stay.begins_at_counter ? 0 : static_cast<std::int64_t>(open_amount(stay.version(1)));
  }
  for (const Insurance& one : scene.claims.world.insurers) {
    insurers_wires_.emplace_back(scene.claims, one.seat.attestor, prng_.fork(2));
  }
}

void SettlingHospital::step() {
  wire_.step();
  for (ClaimWire& wire : insurers_wires_) wire.step();
  const auto& entries = scene_.claims.feed.entries();
  for (; read_ < entries.size(); ++read_) release(entries[read_]);
  if (scene_.claims.enrolments < scene_.claims.world.insurers.size()) return;
  for (const Stay& stay : scene_.stays) act(stay, counters_.at(stay.encounter()));
  settle_accounts();
}

bool SettlingHospital::idle() const {
  const auto has_acted = [this](const Stay& stay) {
    const std::size_t next = counters_.at(stay.encounter()).acts;
    return next == stay.acts.size() || stay.acts[next].round > scene_.round;
  };
  return wire_.idle() && std::ranges::all_of(insurers_wires_, &ClaimWire::idle) &&
         accounts_round_ == scene_.round && std::ranges::all_of(scene_.stays, has_acted);
}

void SettlingHospital::act(const Stay& stay, Counter& counter) {
  if (counter.is_sending || counter.acts == stay.acts.size()) return;
  const StayAct& next = stay.acts[counter.acts];
  if (next.round > scene_.round) return;
  const Tick now = scene_.claims.events.now();
  if (!counter.due) counter.due = now + next.pause_ms;
  if (now < *counter.due) return;
  next.is_departure ? leave(stay, counter) : send_bill(stay.version(++counter.sent), counter);
}

void SettlingHospital::send_bill(const Bill& bill, Counter& counter) {
  counter.is_sending = true;
  const auto done = [this, &counter](const Certified& entry) {
    if (!entry.applied()) return scene_.claims.violation("a bill was refused", entry);
    counter.is_sending = false;
    counter.due.reset();
    ++counter.acts;
  };
  const contracts::ClaimsReport& report = bill.report;
  if (report.payload.version == 1) return wire_.submit(report, done);
  contracts::ClaimsAmend content;
  content.encounter = bill.encounter;
  content.payload = report.payload;
  content.invoices = report.invoices;
  content.first_month = report.first_month;
  content.last_month = report.last_month;
  content.subject_commitment = report.subject_commitment;
  content.record_list = report.record_list;
  content.disclosure = report.disclosure;
  content.vault = report.vault;
  wire_.submit(content, done);
}

/// The patient leaves when no signature is left that the chain could still take.
void SettlingHospital::leave(const Stay& stay, Counter& counter) {
  counter.is_leaving = true;
  const ledger::Chain* const chain = scene_.newest();
  if (chain == nullptr) return;
  const StateReader& state = chain->state();
  const auto reported = *contracts::find_encounter(state, stay.encounter());
  for (const auto& [decision, one] : signed_) {
    const contracts::ClaimsDecide& content = one.proposal.content;
    if (content.settlement->sequence == reported.settlement.decisions &&
        contracts::find_claim(state, content.claim)->encounter == stay.encounter() &&
        would_be_taken(state, content)) {
      return;
    }
  }
  const claims::StayMoney known = money(state, stay);
  counter.paid = account_of(known, stay).due_now();
  counter.departure = {reported.payload.version, reported.settlement.decisions};
  counter.is_leaving = false;
  counter.due.reset();
  ++counter.acts;
  scene_.claims.count(Occurrence::departure);
}

void SettlingHospital::release(const Certified& entry) {
  const auto granted = contracts::find_event<contracts::Granted>(entry.receipt);
  if (!granted) return;
  const auto stay = std::ranges::find(scene_.stays, granted->record.record, [](const Stay& one) {
    return one.versions.front().report.payload.record;
  });
  // A correction or the end of the grant may come first. The insurer then asks again.
  wire_.submit(bill_release(seat_, granted->grant, stay->version(granted->record.version)),
               [](const Certified&) {});
}

// ------------------------------------------------------------------ countersignatures

const Proposal& SettlingHospital::proposal_of(const StateReader& state, const ClaimId& claim,
                                              std::uint16_t number) const {
  return signed_.at(contracts::find_decision(state, claim, number)->decision).proposal;
}

claims::StayMoney SettlingHospital::money(const StateReader& state, const Stay& stay) const {
  const auto reported = *contracts::find_encounter(state, stay.encounter());
  claims::StayMoney out;
  for (std::uint32_t number = 1; number <= reported.payload.version; ++number) {
    const Bill& bill = stay.version(number);
    out.versions.push_back(
        {number, contracts::public_settlement(bill.payload).total, open_amount(bill)});
  }
  out.payouts.resize(reported.settlement.decisions);
  for (const auto& [id, claim] : claims::payers_of(state, stay.encounter())) {
    Opening before;
    for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
      const Proposal& one = proposal_of(state, id, number);
      out.payouts.at(one.content.settlement->sequence) = as_stay_payout(one, before);
      before = one.whole();
    }
    out.payers.push_back(id);
    const auto payout = contracts::find_payout(state, id);
    if (payout && payout->is_outdated) out.reopened.push_back(id);
  }
  out.departure = departure(stay.encounter());
  out.is_at_counter = stay.begins_at_counter && !out.departure;
  return out;
}

claims::PatientAccount SettlingHospital::account_of(const claims::StayMoney& known,
                                                    const Stay& stay) const {
  return {known, receipt(stay.encounter()), stay.lacks_receipt};
}

StayFacts SettlingHospital::facts(const StateReader& state, const Stay& stay,
                                  const ClaimId& claim) const {
  const claims::StayMoney known = money(state, stay);
  StayFacts out{known.versions.back().number,
                static_cast<std::uint32_t>(known.payouts.size()),
                account_of(known, stay).terms_of(claim),
                {}};
  for (const claims::ClaimOfStay& one : claims::payers_of(state, stay.encounter())) {
    if (one.id == claim) break;
    const auto payout = claims::current_payout(state, one);
    if (payout) out.payouts[one.id] = proposal_of(state, one.id, payout->number);
  }
  return out;
}

std::optional<StayFacts> SettlingHospital::tell(const EncounterId& stay,
                                                const ClaimId& claim) const {
  const ledger::Chain* const chain = scene_.newest();
  if (chain == nullptr || counters_.at(stay).is_leaving) return std::nullopt;
  return facts(chain->state(), scene_.stay(stay), claim);
}

bool SettlingHospital::fits_invoices(const StateReader& state, const Stay& stay,
                                     const Proposal& proposal) const {
  const contracts::ClaimsDecide& content = proposal.content;
  const Bill& bill = stay.version(content.payload_version);
  const StayFacts known = facts(state, stay, content.claim);
  for (std::size_t i = 0; i < bill.tags.size(); ++i) {
    std::uint64_t paid = proposal.paid_on(bill.tags[i]).amount;
    for (const auto& [claim, other] : known.payouts) {
      if (claim != content.claim) paid += other.paid_on(bill.tags[i]).amount;
    }
    if (paid > bill.payload.openings.balances[i].amount) return false;
  }
  return true;
}

std::optional<Verdict> SettlingHospital::judge(const Proposal& proposal) {
  const contracts::ClaimsDecide& content = proposal.content;
  // An answer may have been lost, and a patient who leaves waits for this decision.
  if (const auto known = signed_.find(content.decision); known != signed_.end()) {
    return Verdict{known->second.signature, std::nullopt};
  }
  const ledger::Chain* const chain = scene_.newest();
  if (chain == nullptr) return std::nullopt;
  const StateReader& state = chain->state();
  const auto rows = *claims::read_claim(state, chain->genesis().epoch, content.claim);
  if (counters_.at(rows.claim.encounter).is_leaving) return std::nullopt;
  const Stay& stay = scene_.stay(rows.claim.encounter);
  if (!would_be_taken(state, content) ||
      rows.earlier_payer_until > scene_.claims.events.wall() + kClockMarginMs ||
      !fits_invoices(state, stay, proposal)) {
    return Verdict{};
  }
  const claims::StayMoney known = money(state, stay);
  const claims::StayPayout proposed = as_stay_payout(proposal);
  if (!account_of(known, stay).check(proposed)) {
    return Verdict{std::nullopt, facts(state, stay, content.claim).terms};
  }
  const auto signature = countersign(
      scene_.claims, seat_, contracts::make_operation(content, RequestId{}), rows.claim.insurer());
  signed_[content.decision] = {proposal, signature};
  return Verdict{signature, std::nullopt};
}

// ------------------------------------------------------------------ monthly accounts

/// Once in each round, because months end only in the leaps between them.
void SettlingHospital::settle_accounts() {
  const ledger::Chain* const chain = scene_.newest();
  if (chain == nullptr || accounts_round_ == scene_.round) return;
  accounts_round_ = scene_.round;
  const auto look = [&](const ledger::KeyValue& row) {
    const auto account = decode<contracts::AccountState>(row.value).value();
    const TimeMs end =
        contracts::end_of_month(account.account.month, chain->genesis().utc_offset_minutes);
    if (account.settled_at == TimeMs{} && end + kClockMarginMs < scene_.claims.events.wall()) {
      settle(chain->state(), account);
    }
  };
  ledger::for_each_row(chain->state(), contracts::keys::accounts(), look);
}

void SettlingHospital::settle(const StateReader& state, const contracts::AccountState& account) {
  ClaimScene& scene = scene_.claims;
  SignedSum sum;
  for (const auto& [claim, number] : contracts::account_entries(state, account.account)) {
    const std::uint16_t replaced =
        contracts::find_decision(state, claim, number)->settled->replaces;
    sum.add(proposal_of(state, claim, number).whole(),
            replaced == 0 ? Opening{} : proposal_of(state, claim, replaced).whole());
  }
  if (!sum.opens(account.sum)) {
    return scene.checker.violation("S3: the hospital cannot open an account from its entries");
  }
  const std::size_t index = *scene.world.insurer_index(account.account.insurer);
  const Seat& insurer = scene.world.insurers[index].seat;
  const bool is_negative = sum.amount() < 0;
  const Seat& receiver = is_negative ? insurer : seat_;
  contracts::AccountsSettle content{{}, account.account, account.sum, {}, std::nullopt};
  if (sum.amount() != 0) {
    content.employee = {receiver.institution, receiver.employee_member,
                        contracts::SignedBy::member};
  }
  ledger::Operation operation = contracts::make_operation(content, draw_id<RequestId>(prng_));
  const auto payers =
      countersign(scene, is_negative ? seat_ : insurer, operation, receiver.institution);
  operation.cosignatures = {payers};
  if (content.employee) {
    operation.cosignatures.push_back(ledger::cosign(
        operation, ledger::Capacity::originator, receiver.institution, Nonce{++employee_nonce_},
        payers.not_after, scene.world.world.chain_id, *receiver.employee));
  }
  ClaimWire& wire = is_negative ? insurers_wires_[index] : wire_;
  wire.submit(std::move(operation), [&scene](const Certified& entry) {
    if (!entry.applied()) scene.violation("the settlement of an account was refused", entry);
  });
}

}  // namespace baolian::sim
