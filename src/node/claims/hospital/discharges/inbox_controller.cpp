/// DischargeReporter: goes on with the messages for which no request waits, and deletes the bytes
/// that nothing needs.
#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

constexpr const char* kNetworkSilent = "the network does not answer";
constexpr const char* kInvoicesHeld = "insurers have not decided a reversed stay again";
constexpr std::uint64_t kSilentNetworkPauseMs = 600'000;
constexpr std::uint64_t kInboxTidiedEveryMs = 600'000;
/// A clerk who got no answer settles the same draft again.
constexpr std::uint64_t kReportedDraftStaysMs = 3'600'000;

/// What the stays of a message need of it.
struct MessageNeeds {
  bool needs_bytes = false;
  bool has_newest = false;  ///< a bill that can be reported now
  bool awaits_invoice = false;
};

Result<MessageNeeds> needs_of(const Services& services, const Hash& id,
                              const InboxMessage& message) {
  MessageNeeds out{.needs_bytes = !message.is_done};
  TRY(const auto restore, open_restore(services.store));
  // One free invoice is reason enough, or a silent insurer would hold back the bills of others.
  const auto is_held = [&](const InvoiceTag& tag) { return waits_for_invoice(services, {tag}); };
  for (const MessageStay& one : message.stays) {
    if (one.stay.is_zero()) continue;
    TRY(const StayInbox inbox, stay_inbox(services, one.stay));
    const InboxEntry* const entry = inbox.entry_of(id, one.version);
    if (entry == nullptr || entry->message != id) continue;
    const VersionOrder order = inbox.order();
    const InboxState state = inbox.state_of(*entry, order);
    const bool was_just_settled =
        state == InboxState::reported && entry->is_draft() &&
        services.clock() < std::max(inbox.reported_at, entry->arrived) + kReportedDraftStaysMs;
    out.needs_bytes = out.needs_bytes || inbox.is_open(*entry, order) || was_just_settled;
    if (state != InboxState::waiting || (restore && restore->is_after(entry->says.discharged)))
      continue;
    const bool awaits = inbox.refusal && inbox.refusal->bill == entry->says.bill &&
                        std::ranges::all_of(inbox.refusal->awaited, is_held);
    (awaits ? out.awaits_invoice : out.has_newest) = true;
  }
  return out;
}

bool has_rejection(const Result<DischargeReport>& report) {
  return report && std::ranges::any_of(report->outcomes, [](const DischargeOutcome& one) {
           return one.task.has_value();
         });
}

}  // namespace

/// Stores the message, durably, and its bytes only while they are needed. Requires: its lock.
Result<void> DischargeReporter::close_message(const Hash& id, const InboxMessage& message) const {
  Changes changes;
  put_message(id, message, std::nullopt, changes);
  TRY(link_unread_stays(services_, id, message, changes));
  TRY(const MessageNeeds needs, needs_of(services_, id, message));
  if (!needs.needs_bytes) {
    const auto is_unread = [](const MessageStay& one) { return !one.error.empty(); };
    std::ranges::any_of(message.stays, is_unread) ? changes.put(kInboxFiles, id, "")
                                                  : changes.erase(kInboxFiles, id);
  }
  services_.store.commit(std::move(changes));
  return ok();
}

Result<DischargeReport> DischargeReporter::resume(const Hash& id, bool only_enters) {
  TRY(const auto locked, messages_.lock({id}, {}, "a request works on a message"));
  TRY(const auto message, services_.store.get(kInboxMessages, id));
  TRY(const auto file, services_.store.get(kInboxFiles, id));
  if (!message || !file) return DischargeReport();
  if (file->empty()) {  // an erasure took the bytes, so its other stays become tasks
    services_.store.erase(kInboxFiles, id);
    return DischargeReport();
  }
  Inbound inbound{.message = *message, .is_stored = true};
  return handle({.request = {.file = *file, .member = message->options.sender},
                 .id = id,
                 .inbound = &inbound,
                 .is_attended = false,
                 .only_enters = only_enters});
}

/// A message can be the missing link that makes another one the newest, or end a draft.
Result<void> DischargeReporter::resume_newer(const InboxMessage& message, const Hash& own) {
  std::set<Hash> others;
  for (const MessageStay& stay : message.stays) {
    TRY(const StayInbox inbox, stay_inbox(services_, stay.stay));
    for (const InboxEntry& one : inbox.entries) {
      if (one.message != own && services_.store.has(kInboxFiles, one.message))
        others.insert(one.message);
    }
  }
  for (const Hash& id : others) {
    TRY(const auto other, services_.store.get(kInboxMessages, id));
    TRY(const MessageNeeds needs, needs_of(services_, id, other.value_or(InboxMessage{})));
    if (needs.has_newest && !resume(id, /*only_enters=*/false)) wake();
    TRY(tidy_message(id));
  }
  return ok();
}

Result<void> DischargeReporter::discard_draft(const Hash& id, const EncounterId& stay) {
  {
    TRY(const StayInbox unlocked, stay_inbox(services_, stay));
    TRY(const Locked locked, gate_.lock_number(unlocked.number));
    TRY(StayInbox inbox, stay_inbox(services_, stay));
    // A settlement of the draft that has stopped waits as a message of its own.
    inbox.discard_open(id);
    // An estimate has stated nothing that must be remembered.
    std::erase_if(inbox.entries, [](const InboxEntry& one) {
      return one.is_discarded && one.kind == EntryKind::estimate;
    });
    Changes changes;
    put_stay_inbox(services_, stay, std::move(inbox), changes);
    services_.store.commit(std::move(changes));
  }
  wake();  // a bill may have waited for this draft
  return ok();
}

Result<void> DischargeReporter::tidy_message(const Hash& id) {
  const auto locked = messages_.lock({id}, {}, "");
  if (!locked) return ok();
  TRY(const auto message, services_.store.get(kInboxMessages, id));
  if (!message) return ok();
  TRY(const MessageNeeds needs, needs_of(services_, id, *message));
  if (needs.needs_bytes) {
    if (message->options.is_estimate && message->is_done &&
        message->arrived + kDraftLifeMs < services_.clock()) {
      (void)discard_draft(id, message->stays.front().stay);  // the next round tries again
    }
    return ok();
  }
  TRY(const bool has_task, has_message_task(services_, id));
  TRY(const auto file, services_.store.get(kInboxFiles, id));
  if (!file || (has_task && file->empty())) return ok();
  Changes changes;
  has_task ? changes.put(kInboxFiles, id, "") : changes.erase(kInboxFiles, id);
  if (!has_task) unlink_unread_stays(services_, id, *message, changes);
  services_.store.commit(std::move(changes));
  return ok();
}

/// All messages are entered before any is reported, so that a bill gives way to its correction.
Result<Next> DischargeReporter::work_off_inbox() {
  TRY(const auto ids, services_.store.keys(kInboxFiles, std::nullopt, LocalStore::kAllRows));
  const auto is_outside = [](const MessageStay& one) {
    return one.stay.is_zero() && one.code.empty();
  };
  for (const Hash& id : ids) {
    TRY(const auto message, services_.store.get(kInboxMessages, id));
    if (message && !message->is_done && !message->awaits_end_mark() &&
        (message->stays.empty() || std::ranges::any_of(message->stays, is_outside))) {
      (void)resume(id, /*only_enters=*/true);  // it stays due
    }
  }
  Next next = Next::within(kInboxTidiedEveryMs);
  std::set<std::tuple<bool, TimeMs, Hash>> due;
  for (const Hash& id : ids) {
    TRY(tidy_message(id));
    TRY(const auto message, services_.store.get(kInboxMessages, id));
    if (!message || message->awaits_end_mark()) continue;
    TRY(const MessageNeeds needs, needs_of(services_, id, *message));
    if (needs.awaits_invoice) next = Next::retry(kInvoicesHeld);
    if (needs.has_newest || !message->is_done) due.emplace(!needs.has_newest, message->arrived, id);
  }
  std::vector<Hash> turns;
  turns.reserve(due.size());
  for (const auto& one : due) turns.push_back(std::get<Hash>(one));
  if (const auto owed = report_due(std::move(turns))) next = *owed;
  next.items = next.is_owed ? std::max<std::size_t>(due.size(), 1) : 0;
  return next;
}

/// Each attempt seals the bills again. So it waits until there are new blocks, or until the node
/// knows no reason why the network should not answer. Returns what is still owed.
std::optional<Next> DischargeReporter::report_due(std::vector<Hash> turns) {
  // A node that has just started is not connected yet.
  const TimeMs first = started_ + kInboxEveryMs;
  if (!turns.empty() && !Backoff::is_due(first.value, services_.clock().value, kInboxEveryMs))
    return Next::at(first);
  const bool may_succeed = services_.chain.certified_height() > failed_at_ ||
                           services_.submitter.warnings().empty() ||
                           services_.clock() >= next_attempt_;
  if (!turns.empty() && !may_succeed) return Next::retry(kNetworkSilent);
  std::optional<Next> out;
  const std::size_t count = turns.size();
  for (std::size_t i = 0; i < turns.size() && !services_.reconciler.stopping(); ++i) {
    const Hash id = turns[i];
    const auto report = resume(id, /*only_enters=*/false);
    if (!report && is_unanswered(report.error())) {
      failed_at_ = services_.chain.certified_height();
      next_attempt_ = services_.clock() + kSilentNetworkPauseMs;
      return Next::retry(kNetworkSilent);
    }
    // A later message may correct the stay that has an invoice of this one by mistake.
    if (has_rejection(report) && i + 1 < count) turns.push_back(id);
    // Numbers of stays do not belong in the log.
    if (has_rejection(report) && i + 1 >= count)
      spdlog::warn("a bill that waited is not reported; see `baolian task list`");
    if (!report) {
      out = Next::retry("a message waits: " + std::string(errc_name(report.error().code)));
    } else if (!out) {
      out = Next::within(kInboxEveryMs);  // an invoice may be awaited now
    }
  }
  return out;
}

}  // namespace baolian::node
