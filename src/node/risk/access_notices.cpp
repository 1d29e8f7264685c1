#include "node/risk/access_notices.h"

#include "crypto/hash.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/risk/flags.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/tables/flag_tables.h"

namespace baolian::node {
namespace {

bool owes_access_notices(const Flag& flag) {
  return flag.state == FlagState::confirmed && flag.staff && !flag.staff->is_notified;
}

}  // namespace

AccessNotices::AccessNotices(const Services& services, NotificationOutbox& notices)
    : services_(services),
      notices_(notices),
      flags_(services.reconciler, {.name = "access_notices", .resumes = true},
             std::bind_front(&AccessNotices::scan, this),
             std::bind_front(&AccessNotices::reconcile, this)) {
  services.flags.on_closed([this](const Flag& flag) {
    if (owes_access_notices(flag)) flags_.enqueue(flag.id);
  });
}

Result<KeyPage<FlagId>> AccessNotices::scan(const std::optional<FlagId>& after) const {
  TRY(const auto rows, services_.store.scan(kFlags, after, 256));
  KeyPage<FlagId> out;
  for (const auto& [id, flag] : rows) {
    if (owes_access_notices(flag)) out.keys.push_back(id);
    out.next = id;
  }
  return out;
}

Result<Next> AccessNotices::reconcile(const FlagId& id) const {
  TRY(const std::optional<Flag> flag, services_.flags.find(id));
  if (!flag || !flag->staff || !owes_access_notices(*flag)) return Next::done();
  constexpr NoticeKind kKind = NoticeKind::improper_access;
  const InstitutionId hospital = api::is_own_kind(services_, ledger::InstitutionKind::hospital)
                                     ? services_.self
                                     : InstitutionId{};
  const std::string text = notice_text(kKind, institution_name(services_.state(), services_.self),
                                       notice_places(service_counters(services_, hospital, {})));
  const Salt key = services_.keys.salt_of("improper-access", {});
  for (const std::string& person : flag->staff->persons) {
    // Several rules often flag the same accesses, so a person gets one notice for a day.
    const Hash about = crypto::hmac(key.view(), {as_bytes(person)});
    TRY(notices_.post({{}, notice_id(kKind, about, flag->staff->day), kKind, person, text}));
  }
  const auto locked = services_.flags.lock(*flag);
  TRY(std::optional<Flag> told, services_.flags.find(id));
  if (told != flag || !told || !told->staff) return Next::within(0);
  told->staff->is_notified = true;
  TRY(services_.flags.put(locked, {*told}));
  return Next::done();
}

}  // namespace baolian::node
