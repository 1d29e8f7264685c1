#include "node/claims/hospital/countersigning/stay_ledger.h"

#include <algorithm>
#include <chrono>

#include "claims/claim_rows.h"
#include "contracts/adjudication/payout.h"
#include "node/claims/hospital/counter/old_receipts.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/years/grant_checks.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"
#include "node/runtime/tables/invoice_tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

/// A block with an earlier time may still be on its way.
constexpr std::uint64_t kLastBlockMs = 800;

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
      in_order.emplace(
          decision->settled ? std::int64_t{decision->settled->sequence} : -1,
          claims::StayPayout{id, decision->payload_version, amounts->payee, payout, amounts->kept,
                             amounts->difference, amounts->benefit, amounts->granted,
                             amounts->cause, amounts->cancels_repayment});
    }
  }
  std::vector<claims::StayPayout> out;
  for (const auto& [sequence, one] : in_order) out.push_back(one);
  return out;
}

void read_payers(const ledger::StateReader& state, const EncounterId& stay,
                 claims::StayMoney& money) {
  money.payers.clear();
  money.reopened.clear();
  for (const claims::ClaimOfStay& one : claims::payers_of(state, stay)) {
    money.payers.push_back(one.id);
    const auto payout = contracts::find_payout(state, one.id);
    if (payout && payout->is_outdated) money.reopened.push_back(one.id);
  }
}

}  // namespace

bool is_open_amount_known(const Services& services, const contracts::EncounterState& stay) {
  const auto is_opened = [&](const InvoiceTag& tag) {
    const auto invoice = contracts::find_invoice(services.state(), tag, stay.reporter);
    return invoice && services.openings.sum(invoice->reported);
  };
  return services.store.has(kBillTotals, stay.record_list) ||
         std::ranges::all_of(stay.invoices, is_opened);
}

std::vector<claims::BillVersion> bill_versions(const Services& services,
                                               const contracts::EncounterState& stay) {
  const auto totals = or_throw(services.store.get(kBillTotals, stay.record_list));
  return totals ? totals->versions : std::vector{version_from_openings(services, stay)};
}

Result<claims::StayMoney> read_stay_money(const Services& services, const EncounterId& stay) {
  claims::StayMoney out;
  const auto decisions = [&] {
    const auto row = contracts::find_encounter(services.state(), stay);
    return row ? row->settlement.decisions : 0;
  };
  // The payouts first: each of them is then on a version that is read below. A decision opens other
  // claims, so none may arrive between the readings.
  for (std::optional<std::uint32_t> read; read != decisions();) {
    read = decisions();
    TRY(out.payouts, payouts_of_stay(services, stay));
    read_payers(services.state(), stay, out);
  }
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) {
    return fail(Errc::not_found, "this hospital has no such stay");
  }
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  out.versions = totals ? totals->versions : bill_versions(services, *reported);
  TRY(check_receipt_is_moved(services.store, stay, reported->record_list));
  TRY(const auto visit, services.store.get(kCounterVisits, stay));
  if (visit) out.departure = visit->departure;
  out.is_at_counter = totals && totals->was_at_counter && !out.departure;
  out.is_handed_in = services.store.has(kHandedInStays, stay);
  return out;
}

Result<claims::PatientAccount> patient_account(const Services& services, const EncounterId& stay,
                                               const claims::StayMoney& money) {
  TRY(const StayJournal journal, read_stay_journal(services, stay));
  TRY(const bool is_held, services.tasks.holds(Held::refund, as_subject(stay)));
  claims::PatientAccount out = journal.account(money);
  out.is_unconfirmed = out.is_unconfirmed || is_held;
  return out;
}

void watch_stay(const Services& services, const EncounterId& stay) {
  Changes changes;
  changes.put(kCounterStays, stay, Mark());
  services.store.commit_later(std::move(changes));
}

StayLedger::StayLedger(const Services& services)
    : services_(services), earlier_run_ends_(services.clock() + kCounterSignatureMs) {}

Result<claims::PayoutTerms> StayLedger::terms(const EncounterId& stay, const ClaimId& claim) {
  const auto locked = stays_.lock({stay});
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  return account.terms_of(claim);
}

Result<bool> StayLedger::admit(const EncounterId& stay, const claims::StayPayout& payout,
                               std::uint16_t number, TimeMs now,
                               const std::optional<contracts::DecisionCause>& cause) {
  const auto locked = stays_.lock({stay});
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  if (const auto checked = account.check(payout); !checked) {
    const Error& error = checked.error();
    if (error.code != Errc::bad_argument) return error;
    return refuse(error.code, contracts::Code::payee_wrong, error.context);
  }
  if (cause && money.needs_cause(payout)) TRY(check_cause(services_, payout.claim, *cause));
  if (!money.is_at_counter) {
    if (payout.payee == claims::PayeeKind::institution) watch_stay(services_, stay);
    // A claim can charge money that the counter is about to hand out.
    const claims::StayPayout* const before = money.standing(payout.claim);
    const bool charges = payout.payee == claims::PayeeKind::institution && before != nullptr &&
                         payout.payout < before->payout;
    if (!charges) return false;
  }
  const std::lock_guard lock(mutex_);
  std::erase_if(signed_,
                [&](const auto& one) { return one.second.not_after + kLastBlockMs < now; });
  signed_.emplace(stay, Signature{{payout.claim, number}, now + kCounterSignatureMs});
  return true;
}

StayLedger::Held StayLedger::hold(const EncounterId& stay) {
  Held held = stays_.lock({stay});
  std::unique_lock lock(mutex_);
  std::vector<Signature> signatures;
  for (auto [at, end] = signed_.equal_range(stay); at != end; ++at)
    signatures.push_back(at->second);
  lock.unlock();
  for (const auto& [id, claim] : claims::claims_of_stay(services_.state(), stay)) {
    signatures.push_back({{id, claim.next_decision}, earlier_run_ends_});
  }
  wait_for(signatures);
  return held;
}

void StayLedger::wait_for(const std::vector<Signature>& signatures) const {
  const auto began = std::chrono::steady_clock::now();
  const TimeMs now = services_.clock();
  for (const Signature& one : signatures) {
    const std::uint64_t left_ms = std::max(one.not_after + kLastBlockMs, now).value - now.value;
    const auto has_arrived = [&] {
      const auto claim = contracts::find_claim(services_.state(), one.decision.claim);
      return !claim || claim->next_decision > one.decision.number;
    };
    services_.submitter.wait_until(
        has_arrived,
        began + std::chrono::milliseconds(std::min(left_ms, kCounterSignatureMs + kLastBlockMs)));
  }
}

}  // namespace baolian::node
