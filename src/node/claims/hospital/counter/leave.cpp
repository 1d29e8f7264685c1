#include "node/claims/hospital/counter/leave.h"

#include <algorithm>

#include "claims/available_money.h"
#include "ledger/evidence/evidence_texts.h"
#include "node/claims/hospital/counter/two_persons.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

/// A total with the wrongly named person's part of it.
struct StatedTotal {
  std::int64_t total = 0;
  std::optional<std::int64_t> part = {};
};

Error ask_for_total(const std::string& why) {
  return refuse(
      ApiCode::receipt_missing,
      "nothing was done. " + why +
          ". Record what the patient has paid in all with --paid (paid_fen in a request)");
}

/// nullopt if the bill or the office's amounts are missing.
std::optional<std::int64_t> total_due(const LeaveFacts& facts) {
  const Split& split = facts.split;
  if (split.share_is_unknown) return std::nullopt;
  return split.is_exported() ? split.paid_fen + split.due_now_fen
                             : facts.journal.due_total(facts.money);
}

/// For a request without an amount. nullopt: the patient leaves, and the clerk may have taken
/// another amount than the one that is due.
Result<std::optional<std::int64_t>> total_without_amount(const LeaveFacts& facts) {
  const Split& split = facts.split;
  if (split.is_exported())
    return ask_for_total("Another region settles this stay, and needs the amount collected");
  if (split.receipt_missing || split.refund_unconfirmed || split.paid_is_assumed ||
      split.share_is_unknown) {
    return ask_for_total("This node does not know what is due for this stay");
  }
  if (facts.journal.visit.answers_differ)
    return ask_for_total("A colleague was told another amount for this stay");
  if (const auto most = claims::highest_share(facts.money); most && split.at_counter) {
    return ask_for_total("An insurer must decide again, so the patient's share can rise to " +
                         signed_money(static_cast<std::int64_t>(*most), split.currency) +
                         ". Wait, or take a deposit: a patient who pays less may owe the insurer "
                         "the rest");
  }
  const std::optional<std::int64_t> due = total_due(facts);
  if (due == facts.journal.visit.answered_total) return due;
  if (split.at_counter) return std::optional<std::int64_t>();
  if (due == facts.journal.total()) return due;
  return ask_for_total("Money has become due that 'counter settle' has not shown");
}

/// The total of two persons is not enough: a forgotten minus sign would move money between them.
bool moves_money_between_persons(const LeaveFacts& facts, const LeaveRequest& request,
                                 const StatedTotal& stated) {
  if (!request.wrong_person_paid) return false;
  const Split& split = facts.split;
  const std::optional<std::int64_t> known = split.two_persons ? split.wrong_person_paid_fen : 0;
  const std::int64_t paid = facts.journal.total();
  const std::int64_t rise = stated.part.value_or(0) - known.value_or(0);
  if (rise == 0 || rise == stated.total - paid) return false;
  return known || stated.total != paid || !request.is_above_bill;
}

/// nullopt: the total passes.
std::optional<Error> doubt_about_total(const LeaveFacts& facts, const LeaveRequest& request,
                                       const StatedTotal& stated) {
  const Split& split = facts.split;
  const StayJournal& journal = facts.journal;
  if (moves_money_between_persons(facts, request, stated)) {
    return refuse(ApiCode::confirmation_needed,
                  "nothing was done. This changes the parts of both persons. --paid is the total "
                  "of both, and collected money is negative");
  }
  const std::optional<std::int64_t> due = total_due(facts);
  if (stated.total == journal.total() || stated.total == due ||
      stated.total == journal.visit.answered_total ||
      (stated.part && settles_one_person(split, stated.total, *stated.part))) {
    return std::nullopt;
  }
  if (journal.as_booked(facts.money).is_above_bill(stated.total) && !request.is_above_bill) {
    const auto open = static_cast<std::int64_t>(facts.money.versions.back().open);
    return refuse(ApiCode::receipt_above_bill,
                  "nothing was done. The payment of " + signed_money(stated.total, split.currency) +
                      " is above the patient's share before insurance of " +
                      signed_money(open, split.currency) +
                      ". Correct it, or confirm it with --above-bill (above_bill in a request)");
  }
  // No insurer of another region restores what the hospital has paid back too much.
  if (split.is_exported() && !split.receipt_missing && !request.is_refund_confirmed &&
      stated.total < std::min(journal.total(), due.value_or(journal.total()))) {
    return refuse(ApiCode::refund_differs,
                  "nothing was done. This total says that the hospital paid back more than was "
                  "due, which the patient can then owe. Correct the total, or confirm it with "
                  "--confirm-refund (confirm_refund in a request)");
  }
  if (journal.entries.empty() && stated.total < std::min<std::int64_t>(due.value_or(0), 0)) {
    return refuse(ApiCode::confirmation_needed,
                  "nothing was done. This total says that the hospital pays out " +
                      signed_money(-stated.total, split.currency) +
                      ", which is more than is due. Check its sign");
  }
  if (journal.entries.empty() || request.tag) return std::nullopt;
  return refuse(ApiCode::confirmation_needed,
                "nothing was done. This total is not what is due, and may be older than the "
                "recorded one of " +
                    signed_money(journal.total(), split.currency));
}

StaffTask receipt_to_accept(const LeaveFacts& facts, const StatedTotal& stated) {
  const StayJournal& journal = facts.journal;
  const claims::BillVersion& bill = facts.money.versions.back();
  StaffTask out{
      .kind = "receipt", .subject = as_subject(journal.stay), .label = facts.split.number};
  const auto add = [&](const char* name, std::optional<std::int64_t> fen) {
    if (fen) out.facts.push_back({.name = name, .fen = fen});
  };
  out.facts.push_back({.name = "bill_version", .text = std::to_string(bill.number)});
  add("open", static_cast<std::int64_t>(bill.open));
  add("paid", journal.total());
  if (!journal.entries.empty()) {
    out.facts.push_back(
        {.name = "recorded", .text = facts.author, .at_ms = journal.entries.back().at});
  }
  add("wrong_person_paid", facts.split.wrong_person_paid_fen);
  add("due_total", total_due(facts));
  add("total", stated.total);
  add("wrong_person_total", stated.part);
  const std::int64_t rise = stated.total - journal.total();
  add(rise < 0 ? "pay_back" : "collect", std::abs(rise));
  return out;
}

}  // namespace

Result<Leaving> leave_counter(const LeaveFacts& facts, const LeaveRequest& request) {
  const StayJournal& before = facts.journal;
  const claims::StayMoney& money = facts.money;
  Leaving out{before};
  // The first attempt can have failed after it wrote the entry.
  if (before.has(request.id)) return out;
  if (request.tag && *request.tag != facts.tag) {
    return fail(Errc::request_conflict,
                "nothing was done. The amount collected has changed since you saw it. "
                "Look at the stay again before you take or pay out money");
  }
  if (request.wrong_person_paid && !money.versions.back().is_of_other_person) {
    return fail(Errc::bad_argument,
                "--wrong-person-paid is for a stay that named the wrong person");
  }
  std::optional<std::int64_t> part = request.wrong_person_paid;
  if (!facts.is_relayed) {
    TRY(part, wrong_persons_part(facts.split, request.total, part, facts.tag));
  }
  std::optional<std::int64_t> total = request.total;
  if (!total) {
    TRY(total, total_without_amount(facts));
  }
  if (money.is_at_counter) {
    out.journal.visit.departure = {money.versions.back().number,
                                   static_cast<std::uint32_t>(money.payouts.size())};
  }
  if (!total) {
    out.journal.visit.question = ReceiptQuestion::not_booked;
    return out;
  }
  const claims::PatientAccount account = before.as_booked(money);
  out.is_new = money.is_at_counter || before.entries.empty() || before.is_in_question() ||
               before.visit.question != ReceiptQuestion::none || *total != before.total() ||
               part != account.receipt.value_or(claims::ReceiptMark{}).wrong_person_paid;
  if (!out.is_new && is_total_recorded(before, money)) {
    if (facts.is_relayed || request.tag || before.entries.back().member == request.member)
      return out;
    return colleagues_total(facts.author, *total, facts.split.currency);
  }
  if (!facts.is_relayed) out.stop = doubt_about_total(facts, request, {*total, part});
  if (out.stop) out.task = receipt_to_accept(facts, {*total, part});
  claims::ReceiptMark mark = account.mark_for(*total);
  mark.wrong_person_paid = part;
  out.journal.book_total(
      {request.id, request.at, request.member, {*total, mark.version, false, mark}});
  return out;
}

bool is_total_recorded(const StayJournal& journal, const claims::StayMoney& money) {
  return !journal.entries.empty() && !journal.is_in_question() &&
         journal.visit.question == ReceiptQuestion::none &&
         journal.receipt().bill_version == money.versions.back().number;
}

Result<std::string> author_of_total(const Services& services, const StayJournal& journal) {
  if (journal.entries.empty()) return std::string();
  const JournalEntry& last = journal.entries.back();
  TRY(const auto name, services.store.get(kMemberNames, last.member));
  return "member " + name.value_or(last.member.hex().substr(0, 12)) + " at " +
         ledger::chain_time(last.at, services.genesis.utc_offset_minutes);
}

Error colleagues_total(const std::string& author, std::int64_t total, const std::string& currency) {
  return fail(Errc::request_conflict,
              "this payment is recorded already: " + author + " recorded a total payment of " +
                  signed_money(total, currency) +
                  ", less refunds. Do not hand out or collect the money again. If you already "
                  "have, record the true total");
}

Result<void> note_answered_total(const Services& services, const MemberId& member,
                                 const Split& split) {
  std::optional<std::int64_t> total;
  if (!split.receipt_missing && (split.at_counter || split.due_now_fen != 0))
    total = split.paid_fen + split.due_now_fen;
  const JournalLock locked = lock_stay_journal(split.stay);
  TRY(StayJournal journal, read_stay_journal(services, split.stay));
  const Bytes before = encode(journal.visit);
  journal.visit.note_answer(member, total);
  if (encode(journal.visit) == before) return ok();
  services.store.commit(changes_of_journal(locked, services, journal));
  return ok();
}

}  // namespace baolian::node
