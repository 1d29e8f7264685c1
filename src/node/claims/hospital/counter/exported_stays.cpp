#include "node/claims/hospital/counter/exported_stays.h"

#include <algorithm>
#include <utility>

#include "claims/claim_rows.h"
#include "contracts/adjudication/explain_words.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

constexpr contracts::Words kHomeHasLocalClaim{
    "本次就诊已在本地理赔，账单不再发往参保地；参保地的保单需凭纸质材料申请理赔",
    "the stay has a claim in this region, so policies at home need a claim on paper"};
constexpr contracts::Words kHomeHasNoPolicy{
    "参保地没有保障本次就诊的保单，账单未发送",
    "no policy there covers the stay, so the bill was not sent"};
constexpr contracts::Words kHomeIsSilent{
    "参保地尚未答复。患者先支付个人负担金额，赔款随后转账给患者或由医院退还",
    "the office has not answered. The patient pays what public funds leave, and gets the payouts "
    "later"};
constexpr contracts::Words kHomeLacksBill{
    "参保地尚未就本版账单答复，请暂缓退款或补收",
    "the office has not answered about this version of the bill. Take and pay back nothing yet"};
constexpr contracts::Words kHomeIsUnconfirmed{
    "以上为参保地此前答复的金额，可能已有变动；参保地再次答复前请勿退款",
    "these amounts are from the office's last answer and may have changed. Pay nothing back until "
    "it answers again"};
constexpr contracts::Words kHomePaysByBank{
    "账单未能在窗口即时结算，赔款将转账给患者，不在窗口抵扣",
    "the bill was not settled at the counter. Insurers pay the patient by bank, so the counter "
    "does not deduct their payouts"};
constexpr contracts::Words kHomeTookCredit{
    "参保地扣回的赔款超出可扣回金额。差额请勿向患者收取，请与参保地经办机构核对",
    "the office took back more than was available. Do not ask the patient "
    "for the difference; settle it with the office"};
constexpr contracts::Words kHomeRejected{"参保地拒收本账单：{}",
                                         "the office rejected the bill: {}"};

Split with_region(Split split, const ExportTask& task, RegionState state,
                  const contracts::Words& note = {"", ""}) {
  split.region = SplitRegion{.code = task.region,
                             .name = task.region_name,
                             .state = state,
                             .note = contracts::filled(note.en, {task.rejection}),
                             .note_zh = contracts::filled(note.zh, {task.rejection}),
                             .failure = task.failure,
                             .answered_ms = task.answered_at,
                             .signed_answer = task.signed_answer};
  return split;
}

void drop_correction(Split& split) {
  split.patient_gets_back_fen.reset();
  split.patient_pays_more_fen.reset();
  split.certain_fen.reset();
}

/// An insurer may have taken the money back that the hospital holds.
Split without_refund(Split split) {
  split.complete = false;
  split.due_now_fen = std::max<std::int64_t>(split.due_now_fen, 0);
  drop_correction(split);
  return split;
}

/// For a bill on which the office has named no payouts.
Split unanswered_split(const ExportedBill& bill, Split local) {
  const ExportTask& task = bill.task;
  const bool is_rejected = task.rejected_version == local.bill_version;
  if (is_rejected && !task.split) {
    local.complete = false;
    return with_region(std::move(local), task, RegionState::rejected, kHomeRejected);
  }
  Split out = bill.is_marked ? without_refund(std::move(local)) : std::move(local);
  out.complete = false;
  if (!out.at_counter && (task.split || (bill.is_marked && bill.may_lack_answer))) {
    out.share_is_unknown = true;
    out.patient_pays_fen = 0;
    out.due_now_fen = 0;
    out.receipt_missing = false;
  }
  if (is_rejected) return with_region(std::move(out), task, RegionState::rejected, kHomeRejected);
  const contracts::Words& note = out.share_is_unknown ? kHomeLacksBill : kHomeIsSilent;
  return with_region(std::move(out), task, RegionState::waiting, note);
}

/// What the counter holds back for insurers, as claims::due_under_grants() does.
std::int64_t claimable_in(const Split& split, bool is_of_other_person) {
  std::int64_t out = 0;
  for (const SplitPayer& one : split.payers) {
    // Its payments are undone, and a wrong person's debt must not hold up the patient's refund.
    if (is_of_other_person && !split.at_counter && one.state == PayerState::agreed) continue;
    const auto amount = static_cast<std::int64_t>(
        one.state == PayerState::agreed ? one.kept_fen : one.pays_fen.value_or(0));
    out += is_of_other_person && !split.at_counter
               ? std::clamp<std::int64_t>(one.to_hospital_fen, 0, amount)
               : amount;
  }
  return out;
}

/// The payouts are the office's. Only the hospital knows who is at its counter, and what was paid.
Split answered_split(const ExportedBill& bill, const Split& local, Split out) {
  read_doubts(out);
  const bool is_waiting_at_office = out.at_counter;
  const bool is_paid_by_bank = local.at_counter && !out.at_counter;
  const bool has_own_payment = local.at_counter || !bill.receipt || bill.has_unsent_receipt();
  const claims::BillVersion& own = bill.money.versions.back();
  const auto open =
      static_cast<std::int64_t>(bill.is_amount_known ? own.open : out.total - out.public_funds);
  const std::int64_t due_at_office = out.due_now_fen;
  const std::int64_t claimable = claimable_in(out, own.is_of_other_person);
  if (has_own_payment) {
    out.at_counter = local.at_counter;
    out.paid_fen = local.paid_fen;
    out.paid_is_assumed = local.paid_is_assumed;
    if (out.two_persons && bill.receipt)
      out.wrong_person_paid_fen = bill.receipt->wrong_person_paid;
    out.receipt_missing = false;
    out.due_now_fen = open - credited_in(out) - out.paid_fen;
    drop_correction(out);
  }
  // A refund needs both the office's word and the hospital's own records.
  if (out.due_now_fen < 0) {
    const std::int64_t due = open - credited_in(out) - out.paid_fen + claimable;
    out.due_now_fen = std::min<std::int64_t>(std::max(due, due_at_office), 0);
    if (out.due_now_fen != due_at_office) drop_correction(out);
  }
  if (!bill.receipt && (!local.at_counter || local.receipt_missing)) {
    // The office may still wait for a patient whom this node has lost.
    out.receipt_missing = local.receipt_missing || is_waiting_at_office ||
                          (local.paid_is_assumed && credited_in(out) != 0);
    out.due_now_fen = 0;
  }
  // Only the office's word would stand behind this refund.
  if (!bill.is_amount_known && out.due_now_fen < 0) {
    out = without_refund(std::move(out));
    out.share_is_unknown = true;
  }
  out.refund_unconfirmed = local.refund_unconfirmed;
  if (!local.number.empty()) out.number = local.number;
  out.person = local.person;
  out.admitted = local.admitted;
  out.discharged = local.discharged;
  out.reversed = local.reversed;
  const std::int64_t missing = bill.missing_credit();
  if (const std::int64_t excess = std::max(missing, bill.excess_demand(out)); excess > 0) {
    out.due_now_fen -= excess;
    out.patient_pays_fen -= std::min(out.patient_pays_fen, static_cast<std::uint64_t>(missing));
    out = with_region(without_refund(std::move(out)), bill.task,
                      bill.owes_message() ? RegionState::waiting : RegionState::answered,
                      kHomeTookCredit);
    if (out.region && missing > 0 && bill.task.basis)
      out.region->signed_answer = bill.task.basis->signed_answer;
    return out;
  }
  if (bill.owes_message()) {
    return with_region(without_refund(std::move(out)), bill.task, RegionState::waiting,
                       kHomeIsUnconfirmed);
  }
  return with_region(std::move(out), bill.task, RegionState::answered,
                     is_paid_by_bank ? kHomePaysByBank : contracts::Words{"", ""});
}

Result<std::optional<ExportReceipt>> export_receipt(const Services& services,
                                                    const ExportedBill& bill) {
  TRY(const claims::PatientAccount account, patient_account(services, bill.stay, bill.money));
  TRY(const StayJournal journal, read_stay_journal(services, bill.stay));
  if (account.is_unconfirmed || journal.entries.empty()) return std::optional<ExportReceipt>();
  const StayReceipt last = journal.receipt();
  return std::optional(ExportReceipt{
      .paid = last.total,
      .bill_version = last.bill_version,
      .at = journal.entries.back().at,
      .wrong_person_paid = last.mark.value_or(claims::ReceiptMark{}).wrong_person_paid});
}

}  // namespace

Result<std::optional<ExportTask>> find_export(const Services& services, const EncounterId& stay) {
  TRY(std::optional<ExportTask> task, services.store.get(kExportTasks, stay));
  if (const auto home = contracts::home_of_stay(services.state(), stay)) {
    if (!task || task->home != *home) task = ExportTask{.home = *home};
    task->policy = HomePolicy::found;
    task->person.clear();
  } else if (task && contracts::find_encounter(services.state(), stay)) {
    const auto person = ClaimantIndex(services.store).find(stay);
    if (!person || *person != task->person) task.reset();
  }
  return task;
}

bool has_local_claim(const Services& services, const EncounterId& stay) {
  return !claims::payers_of(services.state(), stay).empty();
}

std::uint32_t ExportedBill::next_version() const {
  const std::uint32_t done = std::max(task.office_version, task.rejected_version);
  if (done >= newest.version) return 0;
  // Insurers could pay an old, wrong version by bank.
  return task.office_version == 0 ? newest.version : done + 1;
}

std::int64_t ExportedBill::missing_credit() const {
  if (!task.basis || !task.split || money.is_at_counter) return 0;
  const ReceiptBasis& basis = *task.basis;
  auto lowest = static_cast<std::int64_t>(money.versions.back().open);
  std::int64_t highest = lowest;
  for (const claims::BillVersion& one : money.versions) {
    if (one.number < basis.bill_version) continue;
    lowest = std::min(lowest, static_cast<std::int64_t>(one.open));
    highest = std::max(highest, static_cast<std::int64_t>(one.open));
  }
  const std::int64_t paid = receipt ? std::max(basis.paid, receipt->paid) : basis.paid;
  // The reversal for a wrong person undoes every credit, also one above the bill.
  const std::int64_t freed =
      lowest == 0 ? basis.credited : std::min(highest - lowest, basis.credited);
  const auto available = std::max<std::int64_t>({0, freed, paid + basis.credited - lowest});
  return std::max<std::int64_t>(basis.credited - available - credited_in(*task.split), 0);
}

std::int64_t ExportedBill::excess_demand(const Split& split) const {
  const auto open = static_cast<std::int64_t>(is_amount_known ? money.versions.back().open
                                                              : split.total - split.public_funds);
  const auto lowest = static_cast<std::int64_t>(
      std::ranges::min(money.versions, {}, &claims::BillVersion::open).open);
  // Insurers can have charged only what was paid above the lowest bill.
  const std::int64_t most = open - std::min({split.paid_fen, lowest, open});
  return std::max<std::int64_t>(split.due_now_fen - most, 0);
}

void ExportedBill::take_split(Split split, std::string signed_answer) {
  std::optional<ReceiptBasis>& basis = task.basis;
  if (money.is_at_counter) {
    basis.reset();  // here a charge has no bound
  } else if (receipt && task.split && (!basis || basis->receipt_at != receipt->at) &&
             missing_credit() == 0) {
    basis = ReceiptBasis{receipt->at, receipt->paid, task.split->bill_version,
                         credited_in(*task.split), task.signed_answer};
  }
  const bool has_receipt =
      basis && !split.at_counter && !split.paid_is_assumed && split.paid_fen == basis->paid;
  task.split = std::move(split);
  task.signed_answer = std::move(signed_answer);
  if (basis && has_receipt && missing_credit() == 0) basis->is_confirmed = true;
}

bool ExportedBill::owes_receipt() const {
  if (!receipt || !task.split || task.split->bill_version != task.office_version ||
      receipt->bill_version > task.office_version) {
    return false;
  }
  // The receipt of an interim bill must not end the patient's visit for the last one.
  if (task.split->at_counter) return !money.is_at_counter;
  return has_unsent_receipt();
}

bool ExportedBill::has_unsent_receipt() const {
  if (!receipt) return false;
  const std::optional<Split>& split = task.split;
  return receipt->at != task.sent_receipt ||
         (split &&
          (split->at_counter || split->paid_is_assumed || split->paid_fen != receipt->paid));
}

bool ExportedBill::owes_message() const {
  return !is_closed && (must_ask || next_version() != 0 || owes_receipt());
}

Result<std::optional<ExportedBill>> read_export(const Services& services, const EncounterId& stay) {
  TRY(std::optional<ExportTask> task, find_export(services, stay));
  const auto reported = task ? contracts::find_encounter(services.state(), stay) : std::nullopt;
  if (!task || !reported || reported->reporter != services.self ||
      reported->payload.version < task->first_version) {
    return std::optional<ExportedBill>();
  }
  ExportedBill out{.stay = stay,
                   .task = *std::move(task),
                   .newest = {reported->payload.record, reported->payload.version},
                   .is_marked = contracts::home_of_stay(services.state(), stay).has_value()};
  TRY(out.money, read_stay_money(services, stay));
  TRY(out.receipt, export_receipt(services, out));
  out.is_amount_known = is_open_amount_known(services, *reported);
  // A policy may cover the days of the corrected bill.
  if (out.task.policy == HomePolicy::none && out.task.previewed_version < out.newest.version &&
      services.clock() < reported->lapses_at) {
    out.task.policy = HomePolicy::not_asked;
  }
  out.is_closed =
      contracts::is_erased(services.state(), out.newest.record) ||
      out.task.policy == HomePolicy::none ||
      (!out.is_marked && (reported->invoices.empty() || has_local_claim(services, stay)));
  TRY(const TimeMs restored_at, last_restore(services.store));
  out.may_lack_answer = reported->reported_at < restored_at;
  out.must_ask =
      out.is_marked && (out.task.waits_since != TimeMs{} || out.task.answered_at <= restored_at);
  return std::optional(std::move(out));
}

std::int64_t credited_in(const Split& split) {
  std::int64_t out = 0;
  for (const SplitPayer& payer : split.payers) out += payer.to_hospital_fen;
  return out;
}

Result<Split> with_home_split(const Services& services, Split local) {
  TRY(const auto bill, read_export(services, local.stay));
  if (!bill) return local;
  const ExportTask& task = bill->task;
  if (bill->is_closed && !bill->is_marked) {
    if (!local.payers.empty())
      return with_region(std::move(local), task, RegionState::not_sent, kHomeHasLocalClaim);
    if (task.policy != HomePolicy::none) return local;
    return with_region(std::move(local), task, RegionState::not_sent, kHomeHasNoPolicy);
  }
  local.two_persons.reset();  // only the office knows the payouts
  local.wrong_person_paid_fen.reset();
  local.consent_missing = local.premium_pending = false;
  if (task.split && task.split->bill_version == local.bill_version &&
      task.rejected_version != local.bill_version) {
    return answered_split(*bill, local, *task.split);
  }
  // The office has only seen the reversal, so no insurer has paid.
  if (!task.split && task.office_version == local.bill_version && local.reversed)
    return with_region(std::move(local), task, RegionState::answered);
  return unanswered_split(*bill, std::move(local));
}

}  // namespace baolian::node
