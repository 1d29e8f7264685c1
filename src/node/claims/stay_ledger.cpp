#include "node/claims/stay_ledger.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "claims/claim_rows.h"
#include "contracts/adjudication/payout.h"
#include "crypto/commitment.h"
#include "node/base/refusal.h"
#include "node/store/commitment_openings.h"
#include "node/store/stored_bills.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

/// A block with an earlier time may still be on its way.
constexpr std::uint64_t kLastBlockMs = 800;

const Salt& this_run() {
  static const Salt run = crypto::new_salt();
  return run;
}

/// Without its row, only the open amount of the newest bill is known, and no money is available.
claims::BillVersion version_from_openings(const Services& services,
                                          const contracts::EncounterState& stay) {
  claims::BillVersion out{stay.payload.version};
  for (const InvoiceTag& tag : stay.invoices) {
    const auto invoice = contracts::find_invoice(services.state(), tag, stay.reporter);
    const auto opening = invoice ? services.openings.sum(invoice->reported) : std::nullopt;
    if (opening) out.open += std::min(opening->amount, contracts::kExpenseMax - out.open);
  }
  out.total = out.open;
  return out;
}

/// Decisions from before protocol version 3 come first, and add to each other.
Result<std::vector<claims::StayPayout>> payouts_of_stay(const Services& services,
                                                        const EncounterId& stay) {
  std::multimap<std::int64_t, claims::StayPayout> in_order;
  for (const auto& [id, claim] : claims::claims_of_stay(services.state(), stay)) {
    std::uint64_t payout = 0;
    for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
      const auto decision = contracts::find_decision(services.state(), id, number);
      if (!decision) continue;
      const auto amounts = services.openings.amounts(services.state(), id, number);
      if (!amounts) {
        return fail(Errc::not_found,
                    "the amounts of a decision on this stay have not arrived from " +
                        institution_name(services.state(), claim.insurer()));
      }
      payout = amounts->payout + (decision->settled ? 0 : payout);
      in_order.emplace(decision->settled ? std::int64_t{decision->settled->sequence} : -1,
                       claims::StayPayout{id, decision->payload_version, amounts->payee, payout,
                                          amounts->kept, amounts->difference, amounts->benefit});
    }
  }
  std::vector<claims::StayPayout> out;
  for (const auto& [sequence, one] : in_order) out.push_back(one);
  return out;
}

std::int64_t never_paid(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  const auto totals =
      reported ? or_throw(services.store.get(kBillTotals, reported->record_list)) : std::nullopt;
  return totals ? totals->never_paid : 0;
}

}  // namespace

std::optional<CounterReceipt> find_receipt(const Services& services, const EncounterId& stay) {
  const auto out = or_throw(services.store.get(kCounterReceipts, stay));
  return out && out->unanswered_in == this_run() ? std::nullopt : out;
}

CounterReceipt receipt_without_answer(const claims::BillVersion& bill, bool is_waiting) {
  return {{},
          claims::Departure{bill.number, 0},
          static_cast<std::int64_t>(bill.open),
          is_waiting ? this_run() : Salt{},
          /*is_assumed=*/true};
}

std::vector<claims::BillVersion> bill_versions(const Services& services,
                                               const contracts::EncounterState& stay) {
  const auto totals = or_throw(services.store.get(kBillTotals, stay.record_list));
  return totals ? totals->versions : std::vector{version_from_openings(services, stay)};
}

Result<claims::StayMoney> read_stay_money(const Services& services, const EncounterId& stay) {
  claims::StayMoney out;
  // The payouts first: each of them is then on a version that is read below.
  TRY(out.payouts, payouts_of_stay(services, stay));
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) {
    return fail(Errc::not_found, "this hospital has no such stay");
  }
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  out.versions = totals ? totals->versions : bill_versions(services, *reported);
  if (const auto receipt = find_receipt(services, stay)) {
    out.departure = receipt->departure;
  }
  out.is_at_counter = totals && totals->was_at_counter && !out.departure;
  return out;
}

std::int64_t paid_by_patient(const Services& services, const EncounterId& stay,
                             const claims::StayMoney& money) {
  if (money.is_at_counter) return 0;
  const auto receipt = find_receipt(services, stay);
  return (receipt ? receipt->paid : static_cast<std::int64_t>(money.versions.front().open)) -
         never_paid(services, stay);
}

claims::PatientAccount patient_account(const Services& services, const EncounterId& stay,
                                       const claims::StayMoney& money) {
  const auto receipt = find_receipt(services, stay);
  return {money, paid_by_patient(services, stay, money),
          !money.is_at_counter && (!receipt || receipt->is_assumed)};
}

void watch_stay(const Services& services, const EncounterId& stay) {
  Changes changes;
  changes.put(kCounterStays, stay, Mark());
  services.store.commit_later(std::move(changes));
}

StayLedger::StayLedger(const Services& services)
    : services_(services), earlier_run_ends_(services.clock() + kCounterSignatureMs) {}

Result<claims::PayoutTerms> StayLedger::terms(const EncounterId& stay, const ClaimId& claim) {
  std::unique_lock lock(mutex_);
  has_left_.wait(lock, [&] { return !leaving_.contains(stay); });
  lock.unlock();
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  return patient_account(services_, stay, money).terms_of(claim);
}

Result<bool> StayLedger::admit(const EncounterId& stay, const claims::StayPayout& payout,
                               std::uint16_t number, TimeMs now) {
  std::unique_lock lock(mutex_);
  has_left_.wait(lock, [&] { return !leaving_.contains(stay); });
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  if (const auto checked = patient_account(services_, stay, money).check(payout); !checked) {
    const Error& error = checked.error();
    if (error.code != Errc::bad_argument) return error;
    return refuse(error.code, contracts::Code::payee_wrong, error.context);
  }
  if (!money.is_at_counter) {
    if (payout.payee == claims::PayeeKind::institution) watch_stay(services_, stay);
    return false;
  }
  std::erase_if(signed_,
                [&](const auto& one) { return one.second.not_after + kLastBlockMs < now; });
  signed_.emplace(stay, Signature{{payout.claim, number}, now + kCounterSignatureMs});
  return true;
}

void StayLedger::answered(const EncounterId& stay) {
  std::unique_lock lock(mutex_);
  has_left_.wait(lock, [&] { return !leaving_.contains(stay); });
  const auto receipt = or_throw(services_.store.get(kCounterReceipts, stay));
  if (receipt && receipt->unanswered_in == this_run())
    services_.store.erase(kCounterReceipts, stay);
}

Result<void> StayLedger::leave(const EncounterId& stay, std::optional<std::int64_t> paid) {
  std::unique_lock lock(mutex_);
  has_left_.wait(lock, [&] { return !leaving_.contains(stay); });
  leaving_.insert(stay);
  std::vector<Signature> signatures;
  for (auto [at, end] = signed_.equal_range(stay); at != end; ++at)
    signatures.push_back(at->second);
  lock.unlock();
  for (const auto& [id, claim] : claims::claims_of_stay(services_.state(), stay)) {
    if (!contracts::is_decidable(claim.phase)) continue;
    signatures.push_back({{id, claim.next_decision}, earlier_run_ends_});
  }
  wait_for(signatures);
  const Result<void> out = write_receipt(stay, paid);
  lock.lock();
  leaving_.erase(stay);
  has_left_.notify_all();
  return out;
}

void StayLedger::wait_for(const std::vector<Signature>& signatures) const {
  using namespace std::chrono;
  const auto end = steady_clock::now() + milliseconds(kCounterSignatureMs + kLastBlockMs);
  const auto is_on_its_way = [&](const Signature& one) {
    const auto claim = contracts::find_claim(services_.state(), one.decision.claim);
    return claim && claim->next_decision <= one.decision.number &&
           services_.clock() < one.not_after + kLastBlockMs;
  };
  while (steady_clock::now() < end && std::ranges::any_of(signatures, is_on_its_way)) {
    std::this_thread::sleep_for(milliseconds(10));
  }
}

Result<void> StayLedger::write_receipt(const EncounterId& stay,
                                       std::optional<std::int64_t> paid) const {
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  const claims::PatientAccount account = patient_account(services_, stay, money);
  CounterReceipt receipt{{}, money.departure, paid.value_or(account.paid + account.due_now())};
  receipt.paid += never_paid(services_, stay);
  if (money.is_at_counter) {
    receipt.departure = {money.versions.back().number,
                         static_cast<std::uint32_t>(money.payouts.size())};
  }
  Changes changes;
  changes.put(kCounterReceipts, stay, receipt);
  changes.put(kCounterStays, stay, Mark());
  services_.store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
