#include "node/claims/hospital/counter/split.h"

#include <algorithm>
#include <set>

#include "claims/available_money.h"
#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "contracts/consent/consent.h"
#include "formats/fhir/money.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/kept_previews.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/counter/two_persons.h"
#include "node/claims/hospital/counter/waiting_reasons.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/inbox/bill_tasks.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;

struct DoubtWords {
  PayerDoubt doubt;
  std::string_view zh;
  std::string_view en;  ///< names the doubt between regions, so it never changes
};

constexpr auto kDoubtWords = std::to_array<DoubtWords>({
    {PayerDoubt::may_have_died, "尚非最终金额，被保险人可能已身故，请向该保险公司核实",
     "not final, the insured person may have died; ask this insurer"},
    {PayerDoubt::falls_again, "尚非最终金额，保险公司即将收回多付部分",
     "not final, the insurer is about to take back kept money"},
    {PayerDoubt::facts_differ, "尚非最终金额，各保单认定的医保类别或明细可能不同，待医院核对",
     "not final, the policies may be paid on different classes or items; the hospital must check"},
    {PayerDoubt::bill_lost, "尚非最终金额，本节点已丢失该账单，请重新发送",
     "not final, this node has lost the bill; send it again"},
});

void set_doubt(SplitPayer& payer, PayerDoubt doubt) {
  const DoubtWords& words = *std::ranges::find(kDoubtWords, doubt, &DoubtWords::doubt);
  payer.doubt = doubt;
  payer.reason = std::string(words.en);
  payer.reason_zh = std::string(words.zh);
}

bool may_program_read(const ledger::StateReader& state, const contracts::ClaimState& claim) {
  const auto consent = contracts::find_consent(state, claim.consent);
  return !consent || consent->terms.automatic != contracts::AutomaticReading::refused;
}

/// What this node knows without asking the insurer.
void add_known_reason(const Services& services, const contracts::ClaimState& claim,
                      SplitPayer& payer) {
  const CounterText* text = nullptr;
  if (payer.state == PayerState::no_answer && !services.readiness.since(claim.insurer())) {
    text = &kInsurerOffline;
  }
  if (payer.state == PayerState::person_decides && !may_program_read(services.state(), claim)) {
    text = &kNoProgramMayRead;
  }
  if (text == nullptr) return;
  payer.reason = text->en;
  payer.reason_zh = text->zh;
}

PayerState state_of(const ledger::StateReader& state, const claims::ClaimOfStay& one) {
  if (claims::current_payout(state, one) || contracts::has_final_payout(state, one.id, one.claim)) {
    return PayerState::agreed;
  }
  if (one.claim.phase == ClaimPhase::waiting_paper) return PayerState::needs_paper;
  return one.claim.phase == ClaimPhase::in_review || !may_program_read(state, one.claim)
             ? PayerState::person_decides
             : PayerState::no_answer;
}

/// An overpayment or a charge counts on the claim's transfers, which the patient may not have yet.
std::optional<std::uint64_t> untransferred_part(const Services& services,
                                                const claims::ClaimOfStay& one,
                                                std::int64_t by_bank) {
  std::uint64_t sum = 0;
  for (std::uint16_t number = 1; number < one.claim.next_decision; ++number) {
    if (!is_unpaid(services.state(), one.id, number)) continue;
    if (const auto amounts = services.openings.amounts(services.state(), one.id, number))
      sum += amounts->by_bank();
  }
  if (sum == 0 || by_bank <= 0) return std::nullopt;
  return std::min(sum, static_cast<std::uint64_t>(by_bank));
}

SplitPayer split_payer(const SplitReader& reader, const claims::ClaimOfStay& one,
                       const claims::StayMoney& money) {
  const ledger::StateReader& state = reader.services.state();
  SplitPayer out;
  out.claim = one.id;
  out.policy = one.claim.policy;
  out.insurer_name = institution_name(state, one.claim.insurer());
  if (const auto row =
          contracts::find_product(state, one.claim.product, one.claim.product_version)) {
    if (const auto product = reader.contents.product(row->content)) {
      out.product_name = product->name.zh;
      out.product_name_en = product->name.en;
    }
  }
  const std::uint32_t newest = money.versions.back().number;
  const claims::StayPayout* const standing = money.standing(one.id);
  // By the payouts that were read, so that state and amounts are of one moment.
  const bool has_agreed = standing != nullptr && !money.is_open(*standing);
  out.state = has_agreed ? PayerState::agreed : state_of(state, one);
  if (out.state == PayerState::agreed && !has_agreed) {
    out.state = PayerState::no_answer;
  }
  if (standing == nullptr) return out;
  // The standing payout still counts, but adjusters may change it.
  if (one.claim.phase == ClaimPhase::in_review) out.state = PayerState::person_decides;
  if (one.claim.phase == ClaimPhase::waiting_paper) out.state = PayerState::needs_paper;
  out.pays_fen = standing->payout;
  out.kept_fen = standing->kept;
  out.benefit_fen = standing->benefit;
  if (const auto granted = standing->granted) {
    out.granted_fen = granted;
    out.set_off_fen = *granted - std::min(*granted, standing->payout);
  }
  for (const claims::StayPayout& payout : money.payouts) {
    if (payout.claim != one.id) continue;
    (payout.payee == claims::PayeeKind::person ? out.by_bank_fen : out.to_hospital_fen) +=
        payout.difference;
    if (newest > 1 && payout.version == newest) out.difference_fen += payout.difference;
  }
  if (out.kept_fen > 0 || out.to_hospital_fen < 0)
    out.untransferred_fen = untransferred_part(reader.services, one, out.by_bank_fen);
  return out;
}

/// Whether money has become available for a kept part, so that the insurer's node decides again.
bool falls_again(const claims::ClaimOfStay& one, const claims::PatientAccount& account,
                 const SplitPayer& payer) {
  return payer.state == PayerState::agreed && payer.kept_fen > 0 &&
         account.terms_of(one.id).available > 0 && contracts::is_decided(one.claim.phase);
}

/// Tells two policies of one product apart, and says why one of them pays nothing.
void add_days_of_policy(const Services& services, const StayTimes& times, SplitPayer& payer) {
  const auto policy = contracts::find_policy(services.state(), payer.policy);
  if (!policy || payer.state != PayerState::agreed || payer.pays_fen != 0U ||
      payer.granted_fen > 0U)
    return;
  // By the dates of items, a policy pays for its part of a stay.
  const auto claim = contracts::find_claim(services.state(), payer.claim);
  const auto product =
      claim ? contracts::find_product(services.state(), claim->product, claim->product_version)
            : std::nullopt;
  if (product && product->cover_basis == contracts::CoverBasis::item_date) return;
  const auto day = [&](TimeMs time) {
    return contracts::civil_day(time, services.genesis.utc_offset_minutes);
  };
  if (const auto text = outside_cover_text(policy->from_day, policy->to_day, day(times.admitted),
                                           day(times.discharged))) {
    payer.reason = text->en;
    payer.reason_zh = text->zh;
  }
}

/// Several stays can have one number, so the clerk must see whose this is.
void add_person_and_days(const Services& services, const std::optional<StayTimes>& times,
                         Split& out) {
  if (const auto person = ClaimantIndex(services.store).find(out.stay)) {
    out.person = masked_recipient(*person);
  }
  if (!times) return;
  const auto offset = services.genesis.utc_offset_minutes;
  out.admitted = contracts::civil_date_text(contracts::civil_day(times->admitted, offset));
  out.discharged = contracts::civil_date_text(contracts::civil_day(times->discharged, offset));
}

Result<void> add_other_bills(const SplitReader& reader, const EncounterId& stay, Split& out) {
  TRY(const StayDoubts conflicts, doubts_of_stay(reader.services, stay));
  if (conflicts.draft_waits) out.draft_waits = true;
  if (conflicts.file_refused) out.file_refused = true;
  if (conflicts.may_be_older) out.may_be_older = true;
  for (SplitPayer& payer : out.payers) {
    if (conflicts.facts_may_differ && payer.state == PayerState::agreed)
      set_doubt(payer, PayerDoubt::facts_differ);
  }
  TRY(const bool is_held, reader.services.tasks.holds(Held::split, as_subject(stay)));
  out.complete = out.complete && !is_held && !conflicts.draft_waits && !conflicts.file_refused;
  return ok();
}

void add_correction(const claims::StayMoney& money, Split& out) {
  const std::uint32_t paid_for = money.departure ? money.departure->version : 1;
  if (money.is_at_counter || out.bill_version <= paid_for) return;
  if (money.versions.back().is_of_other_person) {
    // The refund of such a version goes to the insurers. The patient gets all that was paid.
    const std::int64_t paid = std::max<std::int64_t>(out.paid_fen, 0);
    out.patient_gets_back_fen = static_cast<std::uint64_t>(paid);
    out.certain_fen =
        static_cast<std::uint64_t>(std::clamp<std::int64_t>(-out.due_now_fen, 0, paid));
    return;
  }
  // Beyond the rise of the bill, insurers took money that the patient had not got yet.
  std::uint64_t rise = 0;
  for (std::size_t v = 1; v < money.versions.size(); ++v) {
    const std::uint64_t open = money.versions[v].open;
    if (money.versions[v].number > paid_for) {
      rise += open - std::min(open, money.versions[v - 1].open);
    }
  }
  const std::int64_t held = out.due_now_fen > 0
                                ? -out.due_now_fen
                                : std::max<std::int64_t>(out.paid_fen - money.due_to_hospital(), 0);
  const std::int64_t back = std::max(held, -static_cast<std::int64_t>(rise));
  (back >= 0 ? out.patient_gets_back_fen : out.patient_pays_more_fen) =
      static_cast<std::uint64_t>(std::abs(back));
  // The fall of a bill gives back only what the hospital holds.
  if (out.patient_gets_back_fen) {
    const std::int64_t most = std::max<std::int64_t>(out.paid_fen - money.due_to_hospital(), 0);
    out.patient_gets_back_fen =
        std::min(*out.patient_gets_back_fen, static_cast<std::uint64_t>(most));
  }
  out.certain_fen = static_cast<std::uint64_t>(std::max<std::int64_t>(-out.due_now_fen, 0));
}

}  // namespace

void read_doubts(Split& of_office) {
  for (SplitPayer& payer : of_office.payers) {
    for (const DoubtWords& words : kDoubtWords) {
      if (payer.reason == words.en) payer.doubt = words.doubt;
    }
  }
}

bool has_equal_ranks(const ledger::StateReader& state, const EncounterId& stay) {
  std::set<contracts::PayerPlace> seen;
  return std::ranges::any_of(claims::payers_of(state, stay), [&](const claims::ClaimOfStay& one) {
    auto place = contracts::place_of(state, one.claim);
    if (place) place->policy = {};
    return place && !seen.insert(*place).second;
  });
}

Result<claims::PatientAccount> add_receipt(const Services& services, const claims::StayMoney& money,
                                           Split& split) {
  TRY(const StayJournal journal, read_stay_journal(services, split.stay));
  TRY(const bool is_held, services.tasks.holds(Held::refund, as_subject(split.stay)));
  claims::PatientAccount out = journal.account(money);
  split.paid_fen = out.paid;
  split.paid_is_assumed = out.is_unconfirmed && journal.entries.empty();
  split.receipt_missing = journal.lacks_receipt(money) || (is_held && out.due_now() != 0);
  split.refund_unconfirmed =
      !split.receipt_missing && journal.visit.question == ReceiptQuestion::cancelled_settlement;
  out.is_unconfirmed = out.is_unconfirmed || is_held;
  split.due_now_fen = split.share_is_unknown ? 0 : out.due_now();
  return out;
}

void SplitReader::unlist(const std::vector<EncounterId>& stays) const {
  Changes finished;
  for (const EncounterId& stay : stays) finished.erase(kCounterStays, stay);
  services.store.commit_later(std::move(finished));
  for (const EncounterId& stay : stays) {
    const auto split = read(stay);
    if (!split || split->is_open()) services.store.put(kCounterStays, stay, Mark());
  }
}

Result<Split> SplitReader::read(const EncounterId& stay) const {
  TRY(const claims::StayMoney money, read_stay_money(services, stay));
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return fail(Errc::not_found, "this hospital has no such stay");
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  const claims::BillVersion& bill = money.versions.back();
  Split out;
  out.stay = stay;
  out.number = stay_number(services, stay, reported->record_list);
  out.kind = reported->kind;
  out.bill_version = bill.number;
  out.interim = totals && totals->is_interim;
  out.reversed = reported->invoices.empty();
  out.at_counter = money.is_at_counter;
  out.currency = services.genesis.currency;
  out.total = totals ? bill.total : 0;  // not known without the row
  out.public_funds = out.total - std::min(out.total, bill.open);
  // Before the payers, so that a claim that is filed meanwhile is in one of them.
  const auto waiting = out.reversed ? std::nullopt : unfiled.waiting(reported->record_list);
  const ClaimFiler::Fileable left = waiting ? filer.find(*waiting) : ClaimFiler::Fileable{};
  out.complete = left.filings.empty();
  bool is_final = true;
  bool is_earlier_open = false;
  out.share_is_unknown = !is_open_amount_known(services, *reported);
  TRY(const claims::PatientAccount account, add_receipt(services, money, out));
  TRY(const auto times, services.store.get(kStayTimes, reported->record_list));
  add_person_and_days(services, times, out);
  for (const claims::ClaimOfStay& one : claims::payers_of(services.state(), stay)) {
    SplitPayer& payer = out.payers.emplace_back(split_payer(*this, one, money));
    if (payer.state == PayerState::no_answer && is_earlier_open &&
        one.claim.phase == ClaimPhase::opened) {
      payer.state = PayerState::waits_for_earlier;
    }
    add_known_reason(services, one.claim, payer);
    if (times) add_days_of_policy(services, *times, payer);
    if (falls_again(one, account, payer)) {
      set_doubt(payer, PayerDoubt::falls_again);
      is_final = false;
    }
    out.complete = out.complete && payer.state == PayerState::agreed;
    const claims::StayPayout* const standing = money.standing(one.id);
    is_earlier_open = is_earlier_open || standing == nullptr || money.is_open(*standing);
  }
  out.complete = out.complete && is_final && !account.needs_next_version();
  out.consent_missing = left.lacks_consent;
  out.premium_pending = left.awaits_premium;
  out.patient_pays_fen = money.patients_share();
  if (out.payers.size() > 1 && out.patient_pays_fen > 0 && has_equal_ranks(services.state(), stay))
    out.equal_ranks = true;
  if (!out.share_is_unknown) out.patient_pays_at_most_fen = claims::highest_share(money);
  if (!account.is_unconfirmed && !out.share_is_unknown) add_correction(money, out);
  if (bill.is_of_other_person) add_owners_of_money(account, out);
  TRY(out, with_home_split(services, std::move(out)));
  if (services.store.has(kOrdinaryVisits, stay)) out.visit = true;
  add_previewed(services, out);
  TRY(add_other_bills(*this, stay, out));
  return out;
}

bool is_being_decided(const ledger::StateReader& state, const EncounterId& stay, ClaimId& awaited) {
  const auto last = awaited.is_zero() ? std::nullopt : contracts::find_claim(state, awaited);
  if (last && !contracts::is_over(last->phase) &&
      state_of(state, {awaited, *last}) == PayerState::no_answer)
    return true;
  for (const claims::ClaimOfStay& one : claims::payers_of(state, stay)) {
    const PayerState found = state_of(state, one);
    awaited = one.id;
    if (found != PayerState::agreed) return found == PayerState::no_answer;
  }
  return false;
}

}  // namespace baolian::node
