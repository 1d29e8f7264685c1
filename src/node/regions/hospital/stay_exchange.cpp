#include "node/regions/hospital/stay_exchange.h"

#include <algorithm>
#include <utility>

#include "contracts/adjudication/rules.h"
#include "crypto/random.h"
#include "node/claims/hospital/counter/bill_faults.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/records/access/record_access.h"
#include "node/regions/hospital/amount_checks.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node::regions {
namespace {

Error unfit_answer() { return fail(Errc::busy, "the office's answer does not fit this stay"); }

Error faults_at_home(const std::vector<BillFault>& faults) {
  std::string text(kFaultsAtHome);
  for (const BillFault& one : faults) text += " " + one.code + ": " + one.text + ".";
  return fail(Errc::rejected, text);
}

}  // namespace

Result<Preview> ask_home_preview(const Services& services, OfficeClient& client,
                                 const ExportTask& task, const EncounterId& stay,
                                 const contracts::ClaimPayload& bill,
                                 const std::optional<MemberId>& clerk) {
  const auto bytes = [&] { return travelling_bill(bill, client.takes_format_4(task.home)); };
  Message message{.kind = MessageKind::preview, .form = task.form, .bill = bytes()};
  if (contracts::home_of_stay(services.state(), stay)) message.stay = stay;
  Result<OfficeReply> sent = client.send(task.home, message, clerk);
  if (Bytes now = bytes(); now != message.bill) {  // the answer has announced another format
    message.bill = std::move(now);
    sent = client.send(task.home, message, clerk);
  }
  TRY(OfficeReply reply, std::move(sent));
  if (!reply.answer.preview) return unfit_answer();
  Preview& out = *reply.answer.preview;
  if (out.currency != services.genesis.currency)
    return fail(Errc::rejected, "that region has another currency");
  std::uint64_t open = 0;
  for (const auto& invoice : open_amounts(bill)) open += invoice.balance;
  if (!fits_draft(out, contracts::billed_total(bill), open)) return unfit_answer();
  out.number = bill.encounter_number;
  return std::move(out);
}

Result<contracts::ClaimPayload> StayExchange::open_version(std::uint32_t version) const {
  const contracts::RecordRef record{bill.newest.record, version};
  place_bill(services, record);
  if (!services.records.contains(record))
    return fail(Errc::not_found, "this node has lost the bill; report it again");
  const auto agent = member_of_key(services.state(), services.agent_key().public_key());
  if (!agent) return fail(Errc::not_authorized, "the agent's key is no member of the chain");
  contracts::RecordsRead reading;
  reading.record = record;
  reading.purpose = contracts::Purpose::hpaymt;
  reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(bill.stay)};
  reading.vault = services.vault_member;
  reading.originator = {services.self, agent->member.id, contracts::SignedBy::institution};
  reading.mode = contracts::ReadMode::automatic;
  reading.asked_by = sender.clerk;
  TRY(const RecordReading read, services.access.read(reading, crypto::random_id<RequestId>()));
  if (read.denied) return fail(Errc::not_authorized, "the chain denied the access to the bill");
  TRY(const crypto::Secret plain, services.access.open_read(record, read.outcome));
  return contracts::decode_bill(plain.view());
}

Result<void> StayExchange::check_split(const Answer& answer) const {
  if (answer.bill_version > bill.newest.version) return unfit_answer();
  if (!answer.split) {
    if (answer.bill_version < bill.newest.version) return ok();
    // Only a reversal that came first leaves the office without a stay.
    const auto reported = contracts::find_encounter(services.state(), bill.stay);
    if (reported && reported->invoices.empty() && !bill.task.split) return ok();
    return fail(Errc::busy, "the office has the bill, but names no split");
  }
  const Split& split = *answer.split;
  if (split.stay != bill.stay || split.bill_version != answer.bill_version || split.region ||
      split.currency != services.genesis.currency || !has_possible_amounts(split)) {
    return unfit_answer();
  }
  if (bill.money.is_at_counter && !bill.receipt && has_negative_bank_part(split))
    return fail(Errc::busy, "the office names a payment by bank that does not fit this stay");
  // The counter never shows the split of an earlier version.
  const claims::BillVersion& own = bill.money.versions.back();
  if (split.bill_version == own.number &&
      !fits_bill(split, bill.is_amount_known ? own.open : split.total - split.public_funds)) {
    return fail(Errc::busy,
                "the office's amounts for the patient do not fit the bill and the payouts");
  }
  return ok();
}

Result<void> StayExchange::ask(const Message& message) {
  ExportTask& task = bill.task;
  TRY(OfficeReply reply, client.send(task.home, message, sender.clerk));
  TRY(check_split(reply.answer));
  if (reply.signed_answer.size() > SplitRegion::kSignedBytesMax) return unfit_answer();
  task.answered_at = services.clock();
  if (message.kind != MessageKind::show) task.changed_at = task.answered_at;
  task.office_version = reply.answer.bill_version;
  if (reply.answer.split) {
    if (!task.split || credited_in(*task.split) != credited_in(*reply.answer.split))
      task.credited_at = task.answered_at;
    bill.take_split(*std::move(reply.answer.split), std::move(reply.signed_answer));
  }
  if (message.kind == MessageKind::bill) note = reply.answer.note;
  if (task.office_version < message.bill_version) return unfit_answer();
  return ok();
}

Message StayExchange::bill_message(std::uint32_t version,
                                   const contracts::ClaimPayload& payload) const {
  const ExportTask& task = bill.task;
  const bool corrects = task.split && task.office_version != 0;
  Message out{.kind = MessageKind::bill,
              .stay = bill.stay,
              .bill_version = version,
              .form = task.form,
              .bill = travelling_bill(payload, client.takes_format_4(task.home))};
  if (version == bill.newest.version) {
    out.is_waiting =
        sender.is_settling &&
        (bill.money.is_at_counter || (corrects && bill.money.versions.back().is_of_other_person));
    out.wait_ms = static_cast<std::uint32_t>(sender.wait_ms);
  }
  const auto own = std::ranges::find(bill.money.versions, version, &claims::BillVersion::number);
  if (own != bill.money.versions.end()) out.is_wrong_person = own->is_of_other_person;
  // Insurers must know of a refund that was handed out before they decide on this version.
  const std::optional<ExportReceipt>& receipt = bill.receipt;
  if (receipt && bill.has_unsent_receipt() && receipt->paid >= 0 && !receipt->wrong_person_paid &&
      receipt->bill_version <= version && !out.is_waiting &&
      !(task.split && task.split->at_counter)) {
    out.paid_fen = receipt->paid;
    out.is_above_bill = true;  // this node has checked it
  }
  return out;
}

Result<void> StayExchange::send_bill(std::uint32_t version) {
  ExportTask& task = bill.task;
  auto payload = open_version(version);
  while (!payload && payload.error().code == Errc::not_found && version < bill.newest.version)
    payload = open_version(++version);
  if (!payload) return payload.error();
  const auto end_if_rejected = [&](const Error& error) -> Result<void> {
    if (error.code != Errc::rejected) return error;
    task.rejected_version = version;
    task.rejection = clipped(error.context, ExportTask::kReasonBytesMax);
    return ok();
  };
  // An export cannot be taken back, and ends all claims on this chain.
  if (task.policy != HomePolicy::found) {
    const auto preview =
        ask_home_preview(services, client, task, bill.stay, *payload, sender.clerk);
    if (!preview) return end_if_rejected(preview.error());
    if (preview->payers.empty()) {
      task.policy = HomePolicy::none;
      task.previewed_version = version;
      return ok();
    }
    if (!preview->faults.empty() && task.accepted_version != version)
      return end_if_rejected(faults_at_home(preview->faults));
    task.policy = HomePolicy::found;
  }
  Message message = bill_message(version, *payload);
  Result<void> sent = ask(message);
  if (!sent && sent.error().code == Errc::rejected && message.paid_fen) {
    // A delayed message can have brought the patient to the office's counter. Then `leave` follows.
    message.paid_fen.reset();
    sent = ask(message);
  }
  if (!sent) return end_if_rejected(sent.error());
  if (bill.receipt && task.split && !task.split->paid_is_assumed &&
      message.paid_fen == task.split->paid_fen) {
    task.sent_receipt = bill.receipt->at;
  }
  return ok();
}

Result<void> StayExchange::send_receipt(const ExportReceipt& receipt) {
  TRY(ask({.kind = MessageKind::leave,
           .stay = bill.stay,
           .bill_version = bill.task.office_version,
           .paid_fen = receipt.paid,
           .is_above_bill = true,
           .wrong_person_paid_fen = receipt.wrong_person_paid}));
  const std::optional<Split>& split = bill.task.split;
  if (!split || split->at_counter || split->paid_is_assumed || split->paid_fen != receipt.paid)
    return fail(Errc::busy, "the office has not recorded the receipt");
  bill.task.sent_receipt = receipt.at;
  return ok();
}

Result<void> StayExchange::run() {
  if (bill.must_ask || (bill.is_marked && !bill.owes_message()))
    TRY(ask({.kind = MessageKind::show, .stay = bill.stay}));
  while (bill.task.policy != HomePolicy::none) {
    if (bill.receipt && bill.owes_receipt()) TRY(send_receipt(*bill.receipt));
    const std::uint32_t version = bill.next_version();
    if (version == 0) break;
    if (services.reconciler.stopping()) return fail(Errc::busy, "the node stops");
    TRY(send_bill(version));
  }
  return ok();
}

}  // namespace baolian::node::regions
