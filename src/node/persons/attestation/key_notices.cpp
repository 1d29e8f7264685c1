#include "node/persons/attestation/key_notices.h"

#include <functional>

#include "contracts/state_keys.h"
#include "crypto/hash.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// A notice that is owed once the chain has the key.
struct KeyNotice {
  Version<1> version;
  PublicKey key;
  TimeMs until;
  Notice notice;

  FIELDS(KeyNotice){
      FIELD(key, "for which the attestor signed"),
      FIELD(until, "when that signature ends, ms"),
      FIELD(notice, "to the key's person"),
  };
};

/// By a hash of key and subject. A row lasts minutes, and a restore must not
/// bring back its person.
constexpr Table<Hash, KeyNotice> kKeyNotices{97, "key_notices", TableClass::transient};

namespace {

constexpr std::uint64_t kKeyNoticeCheckMs = 10'000;

}  // namespace

KeyNotices::KeyNotices(const Services& services, NotificationOutbox& outbox)
    : services_(services),
      outbox_(outbox),
      owed_(
          services.reconciler, {.name = "key_notices"}, [this](const auto&) { return scan(); },
          std::bind_front(&KeyNotices::reconcile, this)) {}

void KeyNotices::expect(const contracts::ConsentRegisterKey& content, const std::string& person,
                        TimeMs until) {
  if (!content.key) return;
  constexpr NoticeKind kKind = NoticeKind::key_registered;
  const Notice notice{
      {},
      notice_id(kKind, contracts::id_cast<Hash>(content.evidence), 1),
      kKind,
      person,
      notice_text(kKind, institution_name(services_.state(), services_.self),
                  notice_places(service_counters(services_, services_.self, InstitutionId{})))};
  Bytes both = encode(content.subject);
  append(both, content.key->view());
  const Hash id = crypto::digest(both);
  {
    const MutexLock lock(mutex_);
    // The signature is made a moment later, so it also ends later.
    services_.store.put(kKeyNotices, id,
                        KeyNotice{{}, *content.key, until + kKeyNoticeCheckMs, notice});
  }
  owed_.enqueue(id);
}

Result<KeyPage<Hash>> KeyNotices::scan() const {
  TRY(auto ids, services_.store.keys(kKeyNotices, std::nullopt, LocalStore::kAllRows));
  return KeyPage<Hash>{std::move(ids)};
}

Result<Next> KeyNotices::reconcile(const Hash& id) {
  const MutexLock lock(mutex_);
  TRY(const auto owed, services_.store.get(kKeyNotices, id));
  if (!owed) return Next::done();
  // Read before the state: no later block can register the key once this time is over.
  const TimeMs newest = services_.chain.header(services_.chain.certified_height())->timestamp;
  if (services_.state().read(contracts::keys::person_key_used(owed->key))) {
    TRY(outbox_.post(owed->notice));
  } else if (newest <= owed->until) {
    return Next::within(kKeyNoticeCheckMs);
  }
  services_.store.erase(kKeyNotices, id);
  return Next::done();
}

}  // namespace baolian::node
