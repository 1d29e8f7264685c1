#include "node/interfaces/notices/notice_routes.h"

#include <algorithm>
#include <functional>
#include <set>

#include "node/interfaces/notices/notice_api.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/tables/notice_tables.h"

namespace baolian::node {
namespace {

std::string notice_cursor(const NoticeKey& key) {
  Bytes out;
  append_key(out, key);
  return to_hex(out);
}

Result<NoticeKey> read_notice_cursor(const std::string& text) {
  const auto bytes = from_hex(text);
  if (!bytes || text.size() != notice_cursor({}).size())
    return api::bad_body("'after' must be the 'next' of the page before");
  BytesView rest = *bytes;
  return take_key<NoticeKey>(rest);
}

Result<v1::ListNotices::Out> list_notices(const NotificationOutbox& outbox, const ApiCall& call,
                                          const v1::ListNotices::In& in) {
  const std::size_t limit = std::min(in.limit.value_or(100), v1::kNoticesAtOnce);
  NoticeKey after{in.kind.value_or(NoticeKind{}), {}};
  if (in.after) {
    TRY(const NoticeKey cursor, read_notice_cursor(*in.after));
    after = std::max(after, cursor);
  }
  TRY(std::vector<NoticeKey> keys, call.services.store.keys(kNoticesByKind, after, limit + 1));
  std::erase_if(keys, [&](const NoticeKey& key) { return in.kind && key.first != *in.kind; });
  v1::ListNotices::Out out{.waiting = outbox.waiting()};
  if (keys.size() > limit) {
    keys.pop_back();
    out.next = notice_cursor(keys.back());
  }
  for (const auto& [kind, place] : keys) {
    TRY(const std::optional<Notice> notice, outbox.find(place.second));
    if (notice)
      out.notices.push_back({notice->id, kind, masked_recipient(notice->recipient), place.first});
  }
  return out;
}

/// Those of them that wait.
Result<std::vector<Notice>> named_notices(const NotificationOutbox& outbox,
                                          const std::vector<Hash>& ids) {
  if (ids.empty() || ids.size() > v1::kNoticesAtOnce)
    return api::bad_body("'notices' must name 1 to 1000 notices");
  std::vector<Notice> out;
  for (const Hash& id : ids) {
    TRY(std::optional<Notice> notice, outbox.find(id));
    if (notice) out.push_back(*std::move(notice));
  }
  return out;
}

Result<v1::NoticeTexts> read_notices(const NotificationOutbox& outbox, const ApiCall& call,
                                     const v1::ReadNotices::In& in) {
  if (in.person.has_value() != in.notices.empty())
    return api::bad_body("give either 'person' or 'notices'");
  std::set<std::string> persons;
  std::vector<Notice> notices;
  if (in.person) {
    TRY(const std::string number, v1::known_number_of(call.services, in.person));
    TRY(notices, outbox.waiting_for(number));
    persons.insert(number);
  } else {
    TRY(notices, named_notices(outbox, in.notices));
  }
  v1::NoticeTexts out;
  for (const Notice& one : notices) {
    persons.insert(one.recipient);
    out.notices.push_back({one.id, one.kind, one.recipient, one.text});
  }
  TRY(api::log_looks(call.services, call.member, "notice list", persons));
  return out;
}

Result<v1::DeliveredNotices> deliver_notices(NotificationOutbox& outbox, const ApiCall& call,
                                             const v1::DeliverNotices::In& in) {
  if (call.member.member.kind != ledger::MemberKind::person) {
    return fail(Errc::not_authorized,
                "this is recorded in the name of an employee; use the profile of a person");
  }
  TRY(const std::vector<Notice> notices, named_notices(outbox, in.notices));
  std::set<std::string> persons;
  for (const Notice& one : notices) persons.insert(one.recipient);
  for (const std::string& person : persons) {
    TRY(api::log_action(call.services, call.member, "notice deliver", person,
                        api::logged_form(in.form)));
  }
  TRY(const std::size_t delivered,
      outbox.record_delivery(in.notices, "member " + call.member.member.id.hex() + " " + in.form));
  return v1::DeliveredNotices{delivered};
}

/// A notice about a key warns of a phone that may be another person's, so no phone can take it.
Result<std::vector<Notice>> notices_for_phone(const NotificationOutbox& outbox,
                                              const PhoneOwner& owner) {
  TRY(std::vector<Notice> out, outbox.waiting_for(owner.number));
  std::erase_if(out, [](const Notice& one) {
    return one.kind == NoticeKind::key_registered || one.kind == NoticeKind::key_removed;
  });
  return out;
}

Result<v1::NoticeTexts> list_own_notices(const NotificationOutbox& outbox, const ApiCall&,
                                         const PhoneOwner& owner, const v1::NoInputs&) {
  TRY(const std::vector<Notice> notices, notices_for_phone(outbox, owner));
  v1::NoticeTexts out;
  for (const Notice& one : notices)
    out.notices.push_back({one.id, one.kind, masked_recipient(one.recipient), one.text});
  return out;
}

Result<v1::DeliveredNotices> confirm_own_notices(NotificationOutbox& outbox, const ApiCall&,
                                                 const PhoneOwner& owner,
                                                 const v1::ConfirmMyNotices::In& in) {
  TRY(const std::vector<Notice> notices, notices_for_phone(outbox, owner));
  std::vector<Hash> ids;
  for (const Notice& one : notices) {
    if (std::ranges::count(in.notices, one.id) > 0) ids.push_back(one.id);
  }
  TRY(const std::size_t delivered, outbox.record_delivery(ids, "key " + owner.key.hex()));
  return v1::DeliveredNotices{delivered};
}

}  // namespace

std::vector<ApiRoute> notice_routes(NotificationOutbox& outbox, Phones& phones) {
  return {v1::route<v1::ListNotices>(std::bind_front(list_notices, std::cref(outbox))),
          v1::route<v1::ReadNotices>(std::bind_front(read_notices, std::cref(outbox))),
          v1::route<v1::DeliverNotices>(std::bind_front(deliver_notices, std::ref(outbox))),
          owner_route<v1::MyNotices>(phones, std::bind_front(list_own_notices, std::cref(outbox))),
          owner_route<v1::ConfirmMyNotices>(
              phones, std::bind_front(confirm_own_notices, std::ref(outbox)))};
}

}  // namespace baolian::node
