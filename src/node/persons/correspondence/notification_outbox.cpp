#include "node/persons/correspondence/notification_outbox.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "crypto/hash.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/notice_tables.h"
#include "node/runtime/tables/plain_file_tables.h"
#include "node/runtime/upgrade/plain_files.h"

namespace baolian::node {
namespace {

/// Differs from all domains of crypto/hash.h. The id is used only within this node.
constexpr std::string_view kNoticeDomain = "notice";
constexpr std::size_t kNoticesOfScan = 1'000;

std::uint64_t count_waiting_notices(const LocalStore& store) {
  std::uint64_t out = 0;
  // The scan meets the same error, and reports it.
  (void)store.find_key(kWaitingNotices, std::nullopt, [&](const Hash&) {
    ++out;
    return false;
  });
  return out;
}

/// `name` is the first digits of the id, a dash and the kind. A file's receipt begins with it.
Result<bool> rows_of_notice_file(const LocalStore& store, const std::string& name,
                                 const std::string& text, Changes& rows) {
  std::string digits = name.substr(0, name.find('-'));
  digits.resize(2 * Hash::kSize, '0');
  const auto before = Hash::from_hex_text(digits);
  if (!before) return false;
  rows.put(kUnfetchedNotices, crypto::digest(as_bytes(name)), name + "\n" + text);
  if (!name.ends_with("-erasure")) return true;
  TRY(const auto receipts, store.scan(kNoticeReceipts, *before, 1));
  for (const auto& row : receipts) {
    if (row.value.receipt.starts_with(name)) rows.erase(kNoticeReceipts, row.key);
  }
  return true;
}

}  // namespace

Hash notice_id(NoticeKind kind, const Hash& about, std::uint32_t number) {
  return crypto::hash_in_domain(kNoticeDomain, {encode(kind), about.view(), encode(number)});
}

NotificationOutbox::NotificationOutbox(const LocalStore& store, NoticeChannel* channel,
                                       Reconciler& reconciler, PersonKey key_of)
    : store_(store),
      channel_(channel),
      reconciler_(reconciler),
      key_of_(std::move(key_of)),
      waiting_(count_waiting_notices(store)),
      deliveries_(reconciler, {.name = "notices", .from = StartPhase::recovered},
                  std::bind_front(&NotificationOutbox::scan, this),
                  std::bind_front(&NotificationOutbox::reconcile, this)),
      gathering_(reconciler, {.name = "new_notices", .from = StartPhase::recovered},
                 [this] { return send_gathered(); }) {}

void NotificationOutbox::index(const Notice& notice, Changes& changes) const {
  const TimeMs now = reconciler_.now();
  changes.put(kNoticesOfPersons, {key_of_(notice.recipient), notice.id}, now);
  changes.put(kNoticesByKind, {notice.kind, {now, notice.id}}, Mark());
}

Result<void> NotificationOutbox::remove(const Notice& notice, Changes& changes) const {
  const std::pair of_person(key_of_(notice.recipient), notice.id);
  TRY(const auto since, store_.get(kNoticesOfPersons, of_person));
  if (since) changes.erase(kNoticesByKind, {notice.kind, {*since, notice.id}});
  changes.erase(kNoticesOfPersons, of_person);
  changes.erase(kWaitingNotices, notice.id);
  return ok();
}

/// Without a channel, the key of zeros stands for all notices: there may be millions.
void NotificationOutbox::enqueue(const Hash& id, TimeMs time) const {
  if (channel_ != nullptr) return deliveries_.enqueue_at(id, time);
  deliveries_.enqueue(Hash{});
}

/// Also indexes the notices of an earlier release or a backup, and removes delivered ones that a
/// backup brought back.
Result<KeyPage<Hash>> NotificationOutbox::scan(const std::optional<Hash>& after) {
  const std::lock_guard lock(mutex_);
  TRY(const std::vector<Hash> ids, store_.keys(kWaitingNotices, after, kNoticesOfScan));
  KeyPage<Hash> out;
  if (ids.size() == kNoticesOfScan) out.next = ids.back();
  Changes changes;
  std::uint64_t removed = 0;
  for (const Hash& id : ids) {
    const auto row = store_.get(kWaitingNotices, id);
    if (!row || !*row) continue;  // the store reports a row that cannot be read
    const Notice& notice = **row;
    if (store_.has(kNoticeReceipts, id)) {
      TRY(remove(notice, changes));
      ++removed;
    } else if (!store_.has(kNoticesOfPersons, {key_of_(notice.recipient), id})) {
      index(notice, changes);
    }
  }
  if (changes.size() > 0) store_.commit_later(std::move(changes));
  waiting_ -= removed;
  out.keys = channel_ != nullptr ? ids : std::vector{Hash{}};
  return out;
}

/// Whether the notice is new. Requires: mutex_ is held.
Result<bool> NotificationOutbox::keep_unsynced(const Notice& notice) {
  if (!is_text_within(notice.recipient, Notice::kRecipientBytesMax) ||
      !is_text_within(notice.text, Notice::kTextBytesMax)) {
    return fail(Errc::bad_argument,
                "a notice needs a recipient of 1 to 128 and a text of 1 to 4096 bytes of UTF-8");
  }
  if (store_.has(kWaitingNotices, notice.id) || store_.has(kNoticeReceipts, notice.id))
    return false;
  Changes changes;
  changes.put(kWaitingNotices, notice.id, notice);
  index(notice, changes);
  store_.commit_later(std::move(changes));
  ++waiting_;
  return true;
}

Result<void> NotificationOutbox::post(const Notice& notice) {
  const std::lock_guard lock(mutex_);
  TRY(const bool is_new, keep_unsynced(notice));
  if (!is_new) return ok();
  store_.commit({});
  enqueue(notice.id, TimeMs{});  // before the many notices of a group
  return ok();
}

Result<void> NotificationOutbox::post_later(const Notice& notice) {
  constexpr std::uint64_t kGatherMs = 500;
  const std::lock_guard lock(mutex_);
  TRY(const bool is_new, keep_unsynced(notice));
  if (!is_new) return ok();
  gathered_.push_back(notice.id);
  const TimeMs now = reconciler_.now();
  gathering_.wake_at(now + (kGatherMs - now.value % kGatherMs));
  return ok();
}

Next NotificationOutbox::send_gathered() {
  std::unique_lock lock(mutex_);
  const std::vector<Hash> ids = std::exchange(gathered_, {});
  lock.unlock();
  if (!ids.empty()) store_.commit({});
  for (const Hash& id : ids) enqueue(id, TimeMs{});
  return Next::done();
}

Result<Next> NotificationOutbox::reconcile(const Hash& id) {
  if (channel_ == nullptr) {
    Next all = Next::retry("no notice_program is set; clerks deliver them: `baolian notice list`");
    all.items = waiting_;
    return all.items > 0 ? all : Next::done();
  }
  const Result<void> delivered = deliver(id);
  if (delivered) return Next::done();
  // Only the code: the text may come from the channel and contain personal data.
  const Errc code = delivered.error().code;
  return fail(code, "notice " + id.hex() + " was not delivered: " + std::string(errc_name(code)));
}

Result<void> NotificationOutbox::deliver(const Hash& id) {
  TRY(const std::optional<Notice> notice, find(id));
  if (!notice) return ok();
  TRY(std::string receipt, channel_->deliver(*notice));
  // An invalid receipt is replaced. Otherwise the notice would be delivered again.
  if (!is_text_within(receipt, NoticeChannel::kReceiptBytesMax)) receipt = "delivered";
  TRY(keep_receipts({id}, receipt));
  return ok();
}

void NotificationOutbox::post_to_each(const GroupNotice& notice) {
  const std::lock_guard lock(mutex_);
  if (store_.has(kNoticeReceipts, notice.id)) return;
  Changes changes;
  std::vector<Hash> ids;
  for (const std::string& person : notice.recipients) {
    ids.push_back(notice_id(notice.kind, notice.id, static_cast<std::uint32_t>(ids.size())));
    const Notice one{{}, ids.back(), notice.kind, person, notice.text};
    changes.put(kWaitingNotices, one.id, one);
    index(one, changes);
  }
  changes.put(kNoticeReceipts, notice.id,
              {{}, notice.id, notice.kind, "one by one", reconciler_.now()});
  store_.commit(std::move(changes));
  waiting_ += ids.size();
  for (const Hash& id : ids) enqueue(id, reconciler_.now());
}

Result<std::optional<Notice>> NotificationOutbox::find(const Hash& id) const {
  if (store_.has(kNoticeReceipts, id)) return std::optional<Notice>();
  return store_.get(kWaitingNotices, id);
}

Result<std::vector<Notice>> NotificationOutbox::waiting_for(std::string_view person) const {
  TRY(auto rows, store_.scan_of(kNoticesOfPersons, key_of_(person)));
  std::ranges::sort(rows, {}, [](const auto& row) { return row.value; });
  std::vector<Notice> out;
  for (const auto& row : rows) {
    TRY(std::optional<Notice> notice, find(row.key.second));
    if (notice) out.push_back(*std::move(notice));
  }
  return out;
}

Result<std::size_t> NotificationOutbox::keep_receipts(const std::vector<Hash>& ids,
                                                      const std::string& receipt) {
  const std::lock_guard lock(mutex_);
  Changes changes;
  std::size_t delivered = 0;
  for (const Hash& id : std::set(ids.begin(), ids.end())) {
    TRY(const std::optional<Notice> notice, find(id));
    if (!notice) continue;
    TRY(remove(*notice, changes));
    changes.put(kNoticeReceipts, id, {{}, id, notice->kind, receipt, reconciler_.now()});
    ++delivered;
  }
  if (delivered > 0) store_.commit(std::move(changes));
  waiting_ -= delivered;
  return delivered;
}

Result<std::size_t> NotificationOutbox::record_delivery(const std::vector<Hash>& ids,
                                                        const std::string& receipt) {
  TRY(const std::size_t delivered, keep_receipts(ids, receipt));
  for (const Hash& id : ids) enqueue(id, TimeMs{});  // so that `node status` stops counting it
  return delivered;
}

Result<void> move_notice_files(const std::string& folder, const LocalStore& store) {
  TRY(move_plain_files(folder, ".txt", store,
                       std::bind_front(rows_of_notice_file, std::cref(store))));
  std::error_code has_other_files;
  std::filesystem::remove(folder, has_other_files);
  return ok();
}

}  // namespace baolian::node
