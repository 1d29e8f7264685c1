#include "node/claims/hospital/inbox/inbox_store.h"

#include <algorithm>
#include <iterator>

#include "contracts/claims/claims.h"
#include "crypto/hash.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

Salt inboxes_of_person(const Services& services, const std::string& person) {
  return services.keys.keyed_hash("inboxes of person", as_bytes(person));
}

/// A system may export an unchanged stay every night, each time in another file.
void merge_repetitions(const Services& services, std::vector<InboxEntry>& entries) {
  for (auto old = entries.begin(); old != entries.end();) {
    const auto next = std::find_if(old + 1, entries.end(), [&](const InboxEntry& one) {
      return one.says.version == old->says.version && one.says.sender == old->says.sender &&
             one.says.has_lapsed == old->says.has_lapsed && one.kind == old->kind &&
             one.is_discarded == old->is_discarded;
    });
    if (next == entries.end() || !old->says.named.empty() || old->is_draft() ||
        services.store.has(kInboxFiles, old->message)) {
      ++old;
      continue;
    }
    next->arrived = std::min(next->arrived, old->arrived);
    next->says.first_seen = std::min(next->says.first_seen, old->says.first_seen);
    next->says.updated_by = std::max(next->says.updated_by, old->says.updated_by);
    next->says.updated = std::max(next->says.updated, old->says.updated);
    next->says.is_accepted = next->says.is_accepted || old->says.is_accepted;
    old = entries.erase(old);
  }
}

Result<void> forget_in_message(const Services& services, const Hash& id, const EncounterId& stay,
                               Changes& changes) {
  TRY(auto message, services.store.get(kInboxMessages, id));
  if (!message) return ok();
  for (MessageStay& one : message->stays) {
    if (one.stay == stay) one = {.code = "record_erased"};
  }
  changes.put(kInboxMessages, id, *message);
  if (services.store.has(kInboxFiles, id)) changes.put(kInboxFiles, id, "");
  return ok();
}

/// One person cannot be cut out of a file, so a task asks for the export again. Returns whether it
/// was waiting.
Result<bool> forget_waiting_export(const Services& services, const Hash& id, TimeMs until,
                                   Changes& changes) {
  TRY(auto message, services.store.get(kInboxMessages, id));
  if (!message || !message->awaits_end_mark() || message->arrived > until) return false;
  message->is_done = true;
  message->stays = {
      {.code = "record_erased",
       .error = "an erasure has removed this export; send it again without that person"}};
  put_message(id, *message, "", changes);
  return true;
}

}  // namespace

std::uint64_t InboxEntry::total() const {
  std::uint64_t out = 0;
  for (const StatedInvoice& one : says.invoices) out += std::min(one.total, INT64_MAX - out);
  return out;
}

VersionOrder StayInbox::order() const {
  std::vector<const BillStatement*> statements;
  for (const InboxEntry& one : entries) {
    if (one.takes_part()) statements.push_back(&one.says);
  }
  return order_versions(statements);
}

InboxState StayInbox::state_of(const InboxEntry& entry, const VersionOrder& order) const {
  if (entry.is_discarded) return InboxState::outdated;
  if (entry.kind == EntryKind::estimate) return InboxState::draft;
  if (entry.says.bill == reported)
    return entry.corrects_name ? InboxState::draft : InboxState::reported;
  if (!order.newest.contains(entry.says.version)) return InboxState::outdated;
  if (entry.kind == EntryKind::draft) return InboxState::draft;
  const bool is_refused = refusal && refusal->bill == entry.says.bill && refusal->awaited.empty();
  return !order.is_known || is_refused ? InboxState::refused : InboxState::waiting;
}

bool StayInbox::is_open(const InboxEntry& entry, const VersionOrder& order) const {
  const InboxState state = state_of(entry, order);
  return state != InboxState::reported && state != InboxState::outdated;
}

const InboxEntry* StayInbox::entry_of(const Hash& message, const Hash& of_version) const {
  const InboxEntry* out = nullptr;
  for (const InboxEntry& one : entries) {
    if (one.says.version != of_version) continue;
    if (one.message == message) return &one;
    if (one.kind == EntryKind::bill) out = &one;
  }
  return out;
}

void StayInbox::accept(const Hash& chosen) {
  for (InboxEntry& one : entries) {
    one.says.is_accepted = one.says.version == chosen;
    one.says.has_lapsed = !one.says.is_accepted;
  }
}

void StayInbox::discard_open(const std::optional<Hash>& message) {
  const VersionOrder before = order();
  std::set<Hash> versions;
  for (InboxEntry& one : entries) {
    if (message ? one.message != *message : !one.takes_part() || !is_open(one, before)) continue;
    if (one.takes_part() && one.says.bill != reported && is_open(one, before))
      versions.insert(one.says.version);
    one.is_discarded = true;
  }
  for (InboxEntry& one : entries) {
    if (versions.contains(one.says.version)) one.is_discarded = true;
  }
  if (message) return;
  refusal.reset();
  accepted = {};
}

Hash message_id(const Services& services, std::string_view file, const MessageOptions& options) {
  Bytes content = encode(options);
  append(content, crypto::digest(as_bytes(file)).view());
  return as_subject(services.keys.keyed_hash("message", content));
}

void put_message(const Hash& id, const InboxMessage& message, std::optional<std::string_view> file,
                 Changes& changes) {
  changes.put(kInboxMessages, id, message);
  changes.put(kInboxArrivals, arrival_key(id, message), Mark());
  if (file) changes.put_plain(row_key(kInboxFiles, id), to_bytes(*file));
}

Result<StayInbox> stay_inbox(const Services& services, const EncounterId& stay) {
  TRY(auto kept, services.store.get(kStayInboxes, stay));
  return kept ? *std::move(kept) : StayInbox{};
}

void put_stay_inbox(const Services& services, const EncounterId& stay, StayInbox inbox,
                    Changes& changes) {
  merge_repetitions(services, inbox.entries);
  const VersionOrder order = inbox.order();
  bool is_open = false;
  for (InboxEntry& one : inbox.entries) {
    is_open = is_open || inbox.is_open(one, order);
    if (inbox.state_of(one, order) == InboxState::outdated) one.details.clear();
    if (!one.outline.person.empty()) {
      changes.put(kInboxesOfPersons, {inboxes_of_person(services, one.outline.person), stay},
                  Mark());
    }
  }
  is_open ? changes.put(kOpenInboxes, stay, Mark()) : changes.erase(kOpenInboxes, stay);
  if (is_open && contracts::find_encounter(services.state(), stay))
    changes.put(kCounterStays, stay, Mark());
  inbox.entries.empty() ? changes.erase(kStayInboxes, stay)
                        : changes.put(kStayInboxes, stay, inbox);
}

void index_waiting_export(const Services& services, const Hash& id,
                          const std::vector<fhir::Discharge>& discharges, Changes& changes) {
  for (const fhir::Discharge& one : discharges) {
    const std::string person = vault::normalize_person_id(one.payload.person.value);
    changes.put(kInboxesOfPersons,
                {inboxes_of_person(services, person), EncounterId::from(id.view())}, Mark());
  }
}

Result<void> forget_inbox_of_stay(const Services& services, const EncounterId& stay,
                                  Changes& changes) {
  TRY(const StayInbox inbox, stay_inbox(services, stay));
  if (inbox.entries.empty()) return ok();
  for (const InboxEntry& one : inbox.entries) {
    TRY(forget_in_message(services, one.message, stay, changes));
    changes.erase(kInboxesOfPersons, {inboxes_of_person(services, one.outline.person), stay});
  }
  put_stay_inbox(services, stay, {}, changes);
  return ok();
}

Result<std::uint64_t> forget_unreported_bills(const Services& services, const std::string& person,
                                              TimeMs until, Changes& changes,
                                              bool keeps_cancellations) {
  TRY(const auto stays,
      services.store.keys_of(kInboxesOfPersons, {inboxes_of_person(services, person)}));
  std::set<std::pair<EncounterId, Hash>> open;
  for (const auto& [name, stay] : stays) {
    TRY(const bool has_waited, forget_waiting_export(services, as_subject(stay), until, changes));
    if (has_waited) open.emplace(stay, Hash{});
    TRY(StayInbox inbox, stay_inbox(services, stay));
    if (inbox.entries.empty() && !keeps_cancellations)
      changes.erase(kInboxesOfPersons, {name, stay});
    const VersionOrder order = inbox.order();
    const bool is_reported = contracts::find_encounter(services.state(), stay).has_value();
    std::vector<InboxEntry> kept;
    for (const InboxEntry& one : inbox.entries) {
      const bool is_open = inbox.is_open(one, order);
      if (one.outline.person != person || one.arrived > until || (is_reported && !is_open) ||
          (keeps_cancellations && one.says.is_cancellation() && !one.is_draft())) {
        kept.push_back(one);
        continue;
      }
      if (is_open) open.emplace(stay, one.says.version);
      TRY(forget_in_message(services, one.message, stay, changes));
    }
    if (kept.size() == inbox.entries.size()) continue;
    if (kept.empty()) changes.erase(kInboxesOfPersons, {name, stay});
    inbox.entries = std::move(kept);
    inbox.refusal.reset();
    put_stay_inbox(services, stay, std::move(inbox), changes);
  }
  return open.size();
}

}  // namespace baolian::node
