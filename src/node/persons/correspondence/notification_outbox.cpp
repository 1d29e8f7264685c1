#include "node/persons/correspondence/notification_outbox.h"

#include <spdlog/spdlog.h>

#include "crypto/hash.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Differs from all domains of crypto/hash.h. The id is used only within this node.
constexpr std::string_view kNoticeDomain = "notice";
constexpr Backoff kAfterFailedDelivery;
/// For each call of work(), because the channel may block.
constexpr std::size_t kDeliveriesAtOnce = 16;

}  // namespace

Hash notice_id(NoticeKind kind, const Hash& about, std::uint32_t number) {
  return crypto::hash_in_domain(kNoticeDomain, {encode(kind), about.view(), encode(number)});
}

Result<std::unique_ptr<NotificationOutbox>> NotificationOutbox::open(const LocalStore& store,
                                                                     NoticeChannel& channel) {
  std::unique_ptr<NotificationOutbox> out(new NotificationOutbox(store, channel));
  TRY(const auto ids, store.keys(kWaitingNotices, std::nullopt, LocalStore::kAllRows));
  Changes finished;
  for (const Hash& id : ids) {
    if (store.has(kNoticeReceipts, id)) {
      finished.erase(kWaitingNotices, id);
    } else {
      out->waiting_.emplace(id, 0);
      out->attempts_.add(id, TimeMs{});
    }
  }
  store.commit_later(std::move(finished));
  return out;
}

Result<void> NotificationOutbox::post(const Notice& notice) {
  if (!is_text_within(notice.recipient, Notice::kRecipientBytesMax) ||
      !is_text_within(notice.text, Notice::kTextBytesMax)) {
    return fail(Errc::bad_argument,
                "a notice needs a recipient of 1 to 128 and a text of 1 to 4096 bytes of UTF-8");
  }
  const std::lock_guard lock(mutex_);
  if (waiting_.contains(notice.id) || store_.has(kNoticeReceipts, notice.id)) return ok();
  store_.put(kWaitingNotices, notice.id, notice);
  waiting_.emplace(notice.id, 0);
  attempts_.add(notice.id, TimeMs{});
  return ok();
}

void NotificationOutbox::work(TimeMs now) {
  for (std::size_t i = 0; i < kDeliveriesAtOnce; ++i) {
    const std::optional<Hash> id = attempts_.take_due(now);
    if (!id) return;
    const auto delivered = deliver(*id, now);
    const std::lock_guard lock(mutex_);
    if (delivered) {
      waiting_.erase(*id);
      continue;
    }
    attempts_.add(*id, now + kAfterFailedDelivery.pause_ms(++waiting_[*id]));
    // Log only the code: the text may come from the channel and contain personal data.
    spdlog::warn("notice {} was not delivered: {}; tried again", id->hex(),
                 errc_name(delivered.error().code));
  }
}

Result<void> NotificationOutbox::deliver(const Hash& id, TimeMs now) {
  TRY(const std::optional<Notice> notice, store_.get(kWaitingNotices, id));
  if (!notice) return ok();
  const std::lock_guard calling(calling_);
  TRY(std::string receipt, channel_.deliver(*notice));
  keep_receipt(id, notice->kind, std::move(receipt), now);
  return ok();
}

void NotificationOutbox::post_to_each(const GroupNotice& notice, TimeMs now) {
  const std::lock_guard lock(mutex_);
  if (store_.has(kNoticeReceipts, notice.id)) return;
  Changes changes;
  std::vector<Hash> ids;
  for (const std::string& person : notice.recipients) {
    ids.push_back(notice_id(notice.kind, notice.id, static_cast<std::uint32_t>(ids.size())));
    changes.put(kWaitingNotices, ids.back(), {{}, ids.back(), notice.kind, person, notice.text});
  }
  changes.put(kNoticeReceipts, notice.id, {{}, notice.id, notice.kind, "one by one", now});
  store_.commit(std::move(changes));
  for (const Hash& id : ids) {
    waiting_.emplace(id, 0);
    attempts_.add(id, now);  // notices about claims have the time 0, so they go first
  }
}

Result<void> NotificationOutbox::deliver_to_group(const GroupNotice& notice, TimeMs now) {
  if (!channel_.takes_groups()) {
    post_to_each(notice, now);
    return ok();
  }
  const std::lock_guard calling(calling_);
  if (store_.has(kNoticeReceipts, notice.id)) return ok();
  TRY(std::string receipt, channel_.deliver_to_group(notice));
  keep_receipt(notice.id, notice.kind, std::move(receipt), now);
  return ok();
}

void NotificationOutbox::keep_receipt(const Hash& notice, NoticeKind kind, std::string receipt,
                                      TimeMs now) {
  // An invalid receipt is replaced. Otherwise the notice would be delivered again.
  if (!is_text_within(receipt, NoticeChannel::kReceiptBytesMax)) receipt = "delivered";
  Changes changes;
  changes.put(kNoticeReceipts, notice, {{}, notice, kind, std::move(receipt), now});
  changes.erase(kWaitingNotices, notice);
  store_.commit(std::move(changes));
}

std::size_t NotificationOutbox::open_count() const {
  const std::lock_guard lock(mutex_);
  return waiting_.size();
}

}  // namespace baolian::node
