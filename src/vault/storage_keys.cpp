#include "vault/storage_keys.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>

#include "core/assert.h"
#include "core/codec.h"
#include "core/file.h"
#include "crypto/hash.h"
#include "crypto/secretstream.h"
#include "crypto/signing.h"

namespace baolian::vault {
namespace {

using crypto::Secret;

constexpr std::string_view kKeyEntries = "kek/";
/// An old key loses its name, so that a program that knows only "kek/1" does not start. It would
/// take rows under the new key for missing ones.
constexpr std::string_view kOldKeyEntries = "kek/old/";
constexpr const char* kSinceEntry = "kek/since";

struct HashKeyName {
  const char* entry;
  std::string_view derived_with;
};
/// In the order of HashKey. The list cannot grow, because a node may no longer have its first key:
/// new hashes use NodeKeys::keyed_hash().
constexpr std::array<HashKeyName, 4> kHashKeys = {{{"kek/hash/salts", "salts"},
                                                   {"kek/hash/stays", "stays of persons"},
                                                   {"kek/hash/codes", "authorization codes"},
                                                   {"kek/hash/lists", "agreed lists"}}};

struct NumberedKey {
  std::uint16_t number = 0;
  Secret secret;

  NumberedKey clone() const { return {number, secret.clone()}; }
  /// The number alone is not unique: a node that was restored can reach it a second time.
  std::string name() const {
    const Hash check = crypto::hmac(secret.view(), {as_bytes("check value")});
    return std::to_string(number) + "-" + to_hex(check.view().first(8));
  }
  Bytes head(StorageKeys::Form form) const {
    Bytes out;
    if (form == StorageKeys::Form::key_file) Encoder(out).integer(number);
    if (form == StorageKeys::Form::row) append_big_endian(out, number, sizeof number);
    return out;
  }
  Result<Secret> decrypt(StorageKeys::Form form, BytesView associated, BytesView stored) const {
    const Bytes own = head(form);
    if (stored.size() < own.size() || !std::ranges::equal(own, stored.first(own.size()))) {
      return fail(Errc::cannot_open, "it was changed, or the keystore lacks its storage key");
    }
    return crypto::decrypt_stream(secret, associated, stored.subspan(own.size()));
  }
};

/// 0 if the name does not begin with the prefix and a number.
std::uint16_t number_after(std::string_view prefix, std::string_view name) {
  std::uint16_t out = 0;
  if (name.starts_with(prefix)) {
    std::from_chars(name.data() + prefix.size(), name.data() + name.size(), out);
  }
  return out;
}

Result<Secret> key_entry(const crypto::Keystore& keystore, const std::string& name) {
  TRY(const Secret* key, keystore.require(name));
  if (key->size() == crypto::kDataKeyBytes) return key->clone();
  return fail(Errc::config_invalid,
              "keystore entry '" + name + "' is not a 32-byte seed; restore the keystore");
}

}  // namespace

struct StorageKeys::State {
  NumberedKey present;
  std::map<std::string, NumberedKey> old;  ///< by name()
  std::optional<TimeMs> since;
  std::array<Secret, kHashKeys.size()> hash_keys;
  mutable std::array<std::mutex, 64> file_locks;

  void add_old(const NumberedKey& key) {
    if (key.name() != present.name()) old.emplace(key.name(), key.clone());
  }
  void set_first(const Secret& key) {
    present = {1, key.clone()};
    for (std::size_t i = 0; i < kHashKeys.size(); ++i) {
      hash_keys[i] =
          Secret::copy_of(crypto::hmac(key.view(), {as_bytes(kHashKeys[i].derived_with)}).view());
    }
  }
  std::shared_ptr<State> only_present() const {
    auto out = std::make_shared<State>();
    out->present = present.clone();
    out->since = since;
    std::ranges::transform(hash_keys, out->hash_keys.begin(), &Secret::clone);
    return out;
  }
};

StorageKeys::StorageKeys(std::shared_ptr<const State> state) : state_(std::move(state)) {}

StorageKeys::StorageKeys(const Secret& first) {
  ASSERT(first.size() == crypto::kDataKeyBytes);
  auto state = std::make_shared<State>();
  state->set_first(first);
  state_ = std::move(state);
}

Result<StorageKeys> StorageKeys::load(const crypto::Keystore& keystore) {
  std::uint16_t newest = 1;
  for (const auto& entry : keystore.entries()) {
    newest = std::max(newest, number_after(kKeyEntries, entry.name));
  }
  TRY(Secret key, key_entry(keystore, std::string(kKeyEntries) + std::to_string(newest)));
  auto state = std::make_shared<State>();
  if (newest == 1) {
    state->set_first(key);
  } else {
    state->present = {newest, std::move(key)};
    for (std::size_t i = 0; i < kHashKeys.size(); ++i) {
      TRY(state->hash_keys[i], key_entry(keystore, kHashKeys[i].entry));
    }
  }
  for (const auto& entry : keystore.entries()) {
    if (!entry.name.starts_with(kOldKeyEntries)) continue;
    TRY(Secret old, key_entry(keystore, entry.name));
    state->add_old({number_after(kOldKeyEntries, entry.name), std::move(old)});
  }
  if (const Secret* made = keystore.find(kSinceEntry)) {
    TRY(state->since, decode<TimeMs>(made->view()));
  }
  return StorageKeys(std::move(state));
}

Result<crypto::Keystore> StorageKeys::stored_in(const crypto::Keystore& keystore) const {
  crypto::Keystore out = keystore.without(kKeyEntries);
  TRY(out.add(std::string(kKeyEntries) + std::to_string(number()), state_->present.secret.clone()));
  for (const auto& [name, key] : state_->old) {
    TRY(out.add(std::string(kOldKeyEntries) + name, key.secret.clone()));
  }
  if (state_->since) TRY(out.add(kSinceEntry, Secret::copy_of(encode(*state_->since))));
  for (std::size_t i = 0; i < kHashKeys.size(); ++i) {
    TRY(out.add(kHashKeys[i].entry, state_->hash_keys[i].clone()));
  }
  return out;
}

Result<void> StorageKeys::create(crypto::Keystore& keystore, TimeMs now) {
  TRY(keystore.add(std::string(kKeyEntries) + "1", crypto::new_seed()));
  return keystore.add(kSinceEntry, Secret::copy_of(encode(now)));
}

Result<StorageKeys> StorageKeys::replaced(TimeMs now) const {
  std::uint16_t highest = number();
  for (const auto& one : state_->old) highest = std::max(highest, one.second.number);
  if (highest == UINT16_MAX) return fail(Errc::limit_exceeded, "no number is left for a new key");
  auto state = state_->only_present();
  state->present = {++highest, crypto::new_seed()};
  state->since = now;
  return StorageKeys(std::move(state)).with_keys_of(*this);
}

StorageKeys StorageKeys::with_keys_of(const StorageKeys& other) const {
  auto state = state_->only_present();
  state->add_old(other.state_->present);
  for (const auto& one : state_->old) state->add_old(one.second);
  for (const auto& one : other.state_->old) state->add_old(one.second);
  return StorageKeys(std::move(state));
}

StorageKeys StorageKeys::without_old() const { return StorageKeys(state_->only_present()); }

std::uint16_t StorageKeys::number() const { return state_->present.number; }

bool StorageKeys::has_old() const { return !state_->old.empty(); }

std::optional<TimeMs> StorageKeys::since() const { return state_->since; }

std::string StorageKeys::id() const {
  std::string out = state_->present.name();
  for (const auto& one : state_->old) out.append(",").append(one.first);
  return out;
}

Hash StorageKeys::hash_key(HashKey which) const {
  return Hash::from(state_->hash_keys[static_cast<std::size_t>(which)].view());
}

Bytes StorageKeys::encrypt(Form form, BytesView associated_data, BytesView plain) const {
  Bytes out = state_->present.head(form);
  append(out, crypto::encrypt_stream(state_->present.secret, associated_data, plain));
  return out;
}

Result<Secret> StorageKeys::decrypt(Form form, BytesView associated_data, BytesView stored) const {
  auto plain = state_->present.decrypt(form, associated_data, stored);
  if (plain) return plain;
  for (const auto& one : state_->old) {
    if (auto old = one.second.decrypt(form, associated_data, stored)) return old;
  }
  return plain;
}

Result<std::optional<Bytes>> StorageKeys::reencrypt(Form form, BytesView associated_data,
                                                    BytesView stored) const {
  if (state_->present.decrypt(form, associated_data, stored)) return std::optional<Bytes>();
  TRY(const Secret plain, decrypt(form, associated_data, stored));
  return std::optional(encrypt(form, associated_data, plain.view()));
}

Result<void> StorageKeys::reencrypt_file(Form form, BytesView associated_data,
                                         const std::string& path) const {
  const auto lock = lock_file(path);
  const auto stored = files::read_file(path);
  if (!stored && stored.error().code == Errc::not_found) return ok();
  if (!stored) return stored.error();
  TRY(const std::optional<Bytes> next, reencrypt(form, associated_data, *stored));
  return next ? files::replace_file(path, *next) : ok();
}

std::unique_lock<std::mutex> StorageKeys::lock_file(std::string_view path) const {
  if (!has_old()) return {};
  const std::size_t hash = std::hash<std::string_view>()(path.substr(path.rfind('/') + 1));
  return std::unique_lock(state_->file_locks[hash % state_->file_locks.size()]);
}

}  // namespace baolian::vault
