/// The inbox of a hospital's node: each message with bills, and by stay what the messages state.
/// The functions return the errors of the local store.
///
/// Threads: a message is written under its lock, a StayInbox under BillGate's lock of its number.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/claims/hospital/inbox/version_order.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

enum class BillRoute : std::uint8_t { discharge, settle, draft, reverse };
constexpr auto enum_names(BillRoute) {
  return std::to_array<std::string_view>({"discharge", "settle", "draft", "reverse"});
}

/// With the bytes, they make a message. A request that repeats both finds the first message.
struct MessageOptions {
  BillRoute route = BillRoute::discharge;
  MemberId sender = {};
  bool adds_base_cost = false;
  bool is_estimate = false;
  std::optional<std::uint64_t> bill_version = {};
  std::optional<std::uint64_t> paid = {};
  std::optional<std::uint64_t> refund = {};
  bool is_above_bill = false;
  bool is_refund_confirmed = false;
  bool is_of_other_person = false;

  FIELDS(MessageOptions){
      FIELD(route, "for `reverse` the bytes are an encoded bill with the invoices that it cancels"),
      FIELD(sender, "of a draft that a clerk settles: who sent the draft"),
      FIELD(adds_base_cost, "as in the request"),
      FIELD(is_estimate, "a draft that serves only for previews"),
      FIELD(bill_version, "the reported version that it replaces"),
      FIELD(paid, "as in the request"),
      FIELD(refund, "as in the request"),
      FIELD(is_above_bill, "as in the request"),
      FIELD(is_refund_confirmed, "as in the request"),
      FIELD(is_of_other_person, "it reverses a stay that named the wrong person"),
  };
};

struct MessageStay {
  std::string number = {};
  Hash bill = {};
  std::uint64_t total = 0;
  EncounterId stay = {};
  Hash version = {};
  std::string code = {};
  std::string error = {};
  bool cancels = false;

  FIELDS(MessageStay){
      FIELD(number, at_most(kStatedMax), "of the stay; empty if the reader did not get it"),
      FIELD(bill, "BillHashes::bill; zeros if it cannot be read"),
      FIELD(total, "minor units"),
      FIELD(stay, "whose StayInbox has it; zeros: none"),
      FIELD(version, "there"),
      FIELD(code, at_most(64), "why it is in no StayInbox; empty: not yet"),
      FIELD(error, at_most(kStatedMax), "why it cannot be read; empty: it needs no task"),
      FIELD(cancels, "what cannot be read cancels an invoice, so no later bill repairs it"),
  };
};

struct InboxMessage {
  Version<1> version = {};
  TimeMs arrived = {};
  MessageOptions options = {};
  std::vector<BillFault> found = {};
  std::vector<MessageStay> stays = {};
  TimeMs updated = {};
  bool lacks_end_mark = false;
  bool is_whole = false;
  bool is_done = false;

  bool awaits_end_mark() const { return lacks_end_mark && !is_whole && !is_done; }

  FIELDS(InboxMessage){
      FIELD(arrived, "the first time"),
      FIELD(options, "of the request"),
      FIELD(found, at_most(kStatedMax), "the faults that only the counter stops for"),
      FIELD(stays, at_most(kStatedMax), "of the file"),
      FIELD(updated, "the latest time in a file that has an unread stay; zero: none"),
      FIELD(lacks_end_mark, "as NDJSON"),
      FIELD(is_whole, "a person has accepted it all the same"),
      FIELD(is_done, "each of its stays has had its turn"),
  };
};

enum class EntryKind : std::uint8_t {
  bill,
  draft,
  estimate,  ///< takes no part in the order of versions
  earlier,   ///< has no message: it is from before the inbox, or the node made it
  lost,      ///< the chain has it, and a restored backup does not
};
constexpr auto enum_names(EntryKind) {
  return std::to_array<std::string_view>({"bill", "draft", "estimate", "earlier", "lost"});
}

struct InboxEntry {
  Hash message = {};
  TimeMs arrived = {};
  EntryKind kind = EntryKind::bill;
  BillStatement says = {};
  OtherVersion outline = {};
  std::vector<TaskFact> details = {};
  std::string patient_name = {};
  bool replaces_draft = false;
  bool is_discarded = false;
  bool corrects_name = false;

  bool is_draft() const { return kind == EntryKind::draft || kind == EntryKind::estimate; }
  bool takes_part() const { return kind != EntryKind::estimate && !is_discarded; }
  std::uint64_t total() const;

  FIELDS(InboxEntry){
      FIELD(message, "its id; zeros: it has none"),
      FIELD(arrived, "of the message"),
      FIELD(kind, "of the entry"),
      FIELD(says, "what orders the versions"),
      FIELD(outline, "by which other messages find a stay that has no report"),
      FIELD(details, at_most(kStatedMax), "for a clerk's choice; empty once it is outdated"),
      FIELD(patient_name, at_most(1024), "of a draft"),
      FIELD(replaces_draft, "it took the place of a waiting draft"),
      FIELD(is_discarded, "a person has removed it"),
      FIELD(corrects_name, "a draft of the reported bill that no clerk has settled"),
  };
};

/// Why the newest bill is not reported.
struct BillRefusal {
  Hash bill = {};
  std::vector<BillFault> faults = {};
  bool may_pass = false;
  std::vector<InvoiceTag> awaited = {};

  FIELDS(BillRefusal){
      FIELD(bill, "as in BillStatement"),
      FIELD(faults, at_most(kStatedMax), "as last found"),
      FIELD(may_pass, "a person can accept them"),
      FIELD(awaited, at_most(kStatedMax), "invoices that a wrong person's stay is to give back"),
  };
};

enum class InboxState : std::uint8_t { draft, waiting, reported, outdated, refused };
constexpr auto enum_names(InboxState) {
  return std::to_array<std::string_view>({"draft", "waiting", "reported", "outdated", "refused"});
}

struct StayInbox {
  Version<1> version = {};
  std::string number = {};
  std::vector<InboxEntry> entries = {};
  Hash reported = {};
  TimeMs reported_at = {};
  std::optional<BillRefusal> refusal = {};
  BillRefusal accepted = {};

  VersionOrder order() const;
  InboxState state_of(const InboxEntry& entry, const VersionOrder& order) const;
  /// Its bill is not the reported one, and may become it.
  bool is_open(const InboxEntry& entry, const VersionOrder& order) const;
  /// The entry of this message, or else of one that repeated it; null if there is none.
  const InboxEntry* entry_of(const Hash& message, const Hash& of_version) const;
  /// The version follows all others, and what they have stated lapses.
  void accept(const Hash& chosen);
  /// Removes the open bills and drafts from the order: all, or those equal to the message's.
  void discard_open(const std::optional<Hash>& message = std::nullopt);

  FIELDS(StayInbox){
      FIELD(number, at_most(kStatedMax), "of the stay, as written"),
      FIELD(entries, at_most(kStatedMax), "in the order of arrival"),
      FIELD(reported, "the chain's bill, as in BillStatement; zeros also without a report"),
      FIELD(reported_at, "when that last changed"),
      FIELD(refusal, "counts while its bill is the newest"),
      FIELD(accepted, "by a person, until the bill is reported"),
  };
};

inline constexpr Table<Hash, InboxMessage> kInboxMessages{75, "inbox_messages", TableClass::work};
/// Of the messages that a stay or task needs. Empty if only a task does.
inline constexpr Table<Hash, std::string> kInboxFiles{76, "inbox_files", TableClass::work};
/// The key begins with the time that is left from the arrival until the highest time.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kInboxArrivals{77, "inbox_arrivals",
                                                                     TableClass::work};
inline constexpr Table<EncounterId, StayInbox> kStayInboxes{78, "stay_inboxes", TableClass::work};
/// The stays with a draft, a bill that waits, or versions without an order.
inline constexpr Table<EncounterId, Mark> kOpenInboxes{79, "open_inboxes", TableClass::work};
/// By a keyed hash of the person, so that an erasure finds stays that were never reported. For a
/// message that waits for its end mark, the second part is its id.
inline constexpr Table<std::pair<Salt, EncounterId>, Mark> kInboxesOfPersons{
    92, "inboxes_of_persons", TableClass::work};

Hash message_id(const Services& services, std::string_view file, const MessageOptions& options);
inline std::pair<TimeMs, Hash> arrival_key(const Hash& id, const InboxMessage& message) {
  return {TimeMs{UINT64_MAX - message.arrived.value}, id};
}
/// `file`: nullopt leaves the bytes as they are.
void put_message(const Hash& id, const InboxMessage& message, std::optional<std::string_view> file,
                 Changes& changes);

/// Empty if the stay has none.
Result<StayInbox> stay_inbox(const Services& services, const EncounterId& stay);
void put_stay_inbox(const Services& services, const EncounterId& stay, StayInbox inbox,
                    Changes& changes);

/// So that an erasure finds a message whose stays are not entered yet.
void index_waiting_export(const Services& services, const Hash& id,
                          const std::vector<fhir::Discharge>& discharges, Changes& changes);
/// For an erasure: the stay's statements, and the bytes and its number in each of its messages.
Result<void> forget_inbox_of_stay(const Services& services, const EncounterId& stay,
                                  Changes& changes);
/// The same for the person's messages until then that are not reported. Counts the open ones.
/// `keeps_cancellations`: without them, a cancelled bill that arrives late would be paid.
Result<std::uint64_t> forget_unreported_bills(const Services& services, const std::string& person,
                                              TimeMs until, Changes& changes,
                                              bool keeps_cancellations = false);

}  // namespace baolian::node
