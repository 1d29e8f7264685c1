#include "node/persons/correspondence/notification_outbox.h"

#include "crypto/hash.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Differs from all domains of crypto/hash.h. The id is used only within this node.
constexpr std::string_view kNoticeDomain = "notice";

}  // namespace

Hash notice_id(NoticeKind kind, const Hash& about, std::uint32_t number) {
  return crypto::hash_in_domain(kNoticeDomain, {encode(kind), about.view(), encode(number)});
}

NotificationOutbox::NotificationOutbox(const LocalStore& store, NoticeChannel& channel,
                                       Reconciler& reconciler)
    : store_(store),
      channel_(channel),
      reconciler_(reconciler),
      deliveries_(
          reconciler, {.name = "notices", .from = StartPhase::recovered},
          [this](const auto&) { return scan(); },
          std::bind_front(&NotificationOutbox::reconcile, this)),
      gathering_(reconciler, {.name = "new_notices", .from = StartPhase::recovered},
                 [this] { return send_gathered(); }) {}

Result<KeyPage<Hash>> NotificationOutbox::scan() const {
  TRY(auto ids, store_.keys(kWaitingNotices, std::nullopt, LocalStore::kAllRows));
  return KeyPage<Hash>{std::move(ids)};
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
  store_.commit_later(std::move(changes));
  return true;
}

Result<void> NotificationOutbox::post(const Notice& notice) {
  const std::lock_guard lock(mutex_);
  TRY(const bool is_new, keep_unsynced(notice));
  if (!is_new) return ok();
  store_.commit({});
  deliveries_.enqueue_at(notice.id, TimeMs{});  // before the many notices of a group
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
  for (const Hash& id : ids) deliveries_.enqueue_at(id, TimeMs{});
  return Next::done();
}

Result<Next> NotificationOutbox::reconcile(const Hash& id) {
  const Result<void> delivered = deliver(id);
  if (delivered) return Next::done();
  // Only the code: the text may come from the channel and contain personal data.
  const Errc code = delivered.error().code;
  return fail(code, "notice " + id.hex() + " was not delivered: " + std::string(errc_name(code)));
}

Result<void> NotificationOutbox::deliver(const Hash& id) {
  if (store_.has(kNoticeReceipts, id)) {  // a backup brought the notice back
    store_.erase(kWaitingNotices, id);
    return ok();
  }
  TRY(const std::optional<Notice> notice, store_.get(kWaitingNotices, id));
  if (!notice) return ok();
  const std::lock_guard calling(calling_);
  TRY(std::string receipt, channel_.deliver(*notice));
  keep_receipt(id, notice->kind, std::move(receipt));
  return ok();
}

void NotificationOutbox::post_to_each(const GroupNotice& notice) {
  const std::lock_guard lock(mutex_);
  if (store_.has(kNoticeReceipts, notice.id)) return;
  Changes changes;
  std::vector<Hash> ids;
  for (const std::string& person : notice.recipients) {
    ids.push_back(notice_id(notice.kind, notice.id, static_cast<std::uint32_t>(ids.size())));
    changes.put(kWaitingNotices, ids.back(), {{}, ids.back(), notice.kind, person, notice.text});
  }
  changes.put(kNoticeReceipts, notice.id,
              {{}, notice.id, notice.kind, "one by one", reconciler_.now()});
  store_.commit(std::move(changes));
  for (const Hash& id : ids) deliveries_.enqueue(id);
}

Result<void> NotificationOutbox::deliver_to_group(const GroupNotice& notice) {
  if (!channel_.takes_groups()) {
    post_to_each(notice);
    return ok();
  }
  const std::lock_guard calling(calling_);
  if (store_.has(kNoticeReceipts, notice.id)) return ok();
  TRY(std::string receipt, channel_.deliver_to_group(notice));
  keep_receipt(notice.id, notice.kind, std::move(receipt));
  return ok();
}

void NotificationOutbox::keep_receipt(const Hash& notice, NoticeKind kind, std::string receipt) {
  // An invalid receipt is replaced. Otherwise the notice would be delivered again.
  if (!is_text_within(receipt, NoticeChannel::kReceiptBytesMax)) receipt = "delivered";
  Changes changes;
  changes.put(kNoticeReceipts, notice, {{}, notice, kind, std::move(receipt), reconciler_.now()});
  changes.erase(kWaitingNotices, notice);
  store_.commit(std::move(changes));
}

}  // namespace baolian::node
