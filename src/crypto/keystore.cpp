#include "crypto/keystore.h"

#include <fcntl.h>
#include <sodium.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "core/codec.h"
#include "core/file.h"
#include "crypto/random.h"
#include "crypto/sm4_stream.h"
#include "crypto/suite.h"

namespace baolian::crypto {

constexpr auto enum_names(Keystore::Cost) {
  return std::array<std::string_view, 4>{"", "moderate", "interactive", "test"};
}

namespace {

constexpr std::size_t kNameBytesMax = 128;
constexpr std::size_t kSecretBytesMax = 8192;
constexpr std::size_t kKeyBytes = crypto_aead_xchacha20poly1305_ietf_KEYBYTES;
constexpr std::size_t kTagBytes = crypto_aead_xchacha20poly1305_ietf_ABYTES;

/// The start of the file, in plain text. It is associated data of the encrypted entries and
/// therefore authenticated. The default suite adds its nonce to the associated data.
struct KeystoreHeader {
  std::uint8_t version = 0;
  Keystore::Cost cost = Keystore::Cost::moderate;
  FixedBytes<struct KeystoreSaltTag, crypto_pwhash_SALTBYTES> salt;

  FIELDS(KeystoreHeader){
      FIELD(version, "the number of the suite"),
      FIELD(cost, "cost of Argon2id"),
      FIELD(salt, "salt of Argon2id"),
  };
};
constexpr std::size_t kNonceAt = 2 + crypto_pwhash_SALTBYTES;
constexpr std::size_t kHeaderBytes = kNonceAt + crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr std::size_t kFileBytesMax =
    kHeaderBytes + Hash::kSize + 4 +
    Keystore::kEntriesMax * (4 + kNameBytesMax + 4 + kSecretBytesMax);

Result<void> check_name(std::string_view name) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789/_.-";
  if (!name.empty() && name.size() <= kNameBytesMax &&
      name.find_first_not_of(kAllowed) == std::string_view::npos) {
    return ok();
  }
  return fail(Errc::bad_argument, "a keystore name is not 1..128 characters of a-z 0-9 / _ . -");
}

Result<void> check_secret_size(std::size_t size_bytes) {
  if (size_bytes >= 1 && size_bytes <= kSecretBytesMax) return ok();
  return fail(Errc::bad_argument, "a secret of a keystore is not 1..8192 bytes long");
}

/// Memory and passes of Argon2id.
struct DerivationCost {
  unsigned long long passes;
  std::size_t memory_bytes;
};
DerivationCost cost_of(Keystore::Cost cost) {
  switch (cost) {
    case Keystore::Cost::test:
      return {crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN};
    case Keystore::Cost::interactive:
      return {crypto_pwhash_OPSLIMIT_INTERACTIVE, crypto_pwhash_MEMLIMIT_INTERACTIVE};
    case Keystore::Cost::moderate:
      break;
  }
  return {crypto_pwhash_OPSLIMIT_MODERATE, crypto_pwhash_MEMLIMIT_MODERATE};
}

Result<Secret> derive(const KeystoreHeader& header, const Secret& passphrase) {
  initialize();
  if (passphrase.empty()) return fail(Errc::bad_passphrase, "the keystore passphrase is empty");
  const DerivationCost cost = cost_of(header.cost);
  Secret key(kKeyBytes);
  if (crypto_pwhash(key.mutable_view().data(), key.size(),
                    reinterpret_cast<const char*>(passphrase.view().data()), passphrase.size(),
                    header.salt.bytes.data(), cost.passes, cost.memory_bytes,
                    crypto_pwhash_ALG_ARGON2ID13) != 0) {
    return fail(Errc::busy, "not enough memory to derive the keystore key with Argon2id");
  }
  return key;
}

Result<KeystoreHeader> read_header(BytesView file) {
  KeystoreHeader header;
  if (!file.empty() && enum_name(static_cast<Suite>(file[0])).empty()) {
    return fail(Errc::unknown_version, "the keystore is of a newer program, or is no keystore");
  }
  Decoder decoder(file.first(std::min(file.size(), kNonceAt)));
  TRY(decoder.value(header));
  if (file.size() < kHeaderBytes + kTagBytes) {
    return fail(Errc::truncated, "the keystore file ends before its sealed entries do");
  }
  return header;
}

Result<void> select_suite_of(BytesView file, std::string_view source) {
  TRY(const KeystoreHeader header, read_header(file));
  return select_suite(static_cast<Suite>(header.version), source);
}

/// Requires: the file's header was read, and its suite is selected.
std::optional<Secret> decrypt_entries(BytesView file, const Secret& key) {
  if (suite() == Suite::sm)
    return open_sm4_stream(key, file.first(kNonceAt), file.subspan(kNonceAt));
  const BytesView sealed = file.subspan(kHeaderBytes);
  Secret plain(sealed.size() - kTagBytes);
  if (crypto_aead_xchacha20poly1305_ietf_decrypt(
          plain.mutable_view().data(), nullptr, nullptr, sealed.data(), sealed.size(), file.data(),
          kHeaderBytes, file.data() + kNonceAt, key.view().data()) != 0) {
    return std::nullopt;
  }
  return plain;
}

// The entries have the codec's format: a list of {text name, bytes secret}, strictly ascending by
// name. The code below reads and writes them in place, because the buffers of encode() and
// decode() are ordinary memory and would leave copies of the secrets there.

class SecretReader {
 public:
  explicit SecretReader(BytesView in) : rest_(in) {}

  bool at_end() const { return rest_.empty(); }
  Result<std::uint32_t> length() {
    TRY(const BytesView raw, take(4));
    return decode<std::uint32_t>(raw);
  }
  Result<BytesView> bytes() {
    TRY(const std::size_t size, length());
    return take(size);
  }

 private:
  Result<BytesView> take(std::size_t size) {
    if (size > rest_.size()) return fail(Errc::truncated, "the keystore entries end too early");
    const BytesView out = rest_.first(size);
    rest_ = rest_.subspan(size);
    return out;
  }

  BytesView rest_;
};

Secret encode_entries(const std::vector<Keystore::Entry>& entries) {
  std::size_t size_bytes = 4;
  for (const auto& entry : entries) size_bytes += 8 + entry.name.size() + entry.secret.size();
  Secret out(size_bytes);
  ByteWriter writer(out.mutable_view().data());
  writer.length(entries.size());
  for (const auto& entry : entries) {
    writer.length(entry.name.size());
    writer.raw(as_bytes(entry.name));
    writer.length(entry.secret.size());
    writer.raw(entry.secret.view());
  }
  ASSERT(writer.at() == out.view().data() + out.size());
  return out;
}

Error io_error(const char* what, const std::string& path) {
  return fail(Errc::io_failed, std::string(what) + " " + path + ": " + std::strerror(errno));
}

Result<Bytes> read_file(const std::string& path) {
  const files::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) {
    if (errno == ENOENT) return fail(Errc::not_found, "there is no keystore " + path);
    return io_error("cannot open", path);
  }
  Bytes out;
  std::array<std::uint8_t, 16 * 1024> chunk{};
  while (true) {
    const ssize_t count = ::read(file.value(), chunk.data(), chunk.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return io_error("cannot read", path);
    if (count == 0) return out;
    append(out, BytesView(chunk).first(static_cast<std::size_t>(count)));
    if (out.size() > kFileBytesMax) {
      return fail(Errc::limit_exceeded, "larger than any keystore: " + path);
    }
  }
}

auto position_of(const std::vector<Keystore::Entry>& entries, std::string_view name) {
  return std::lower_bound(
      entries.begin(), entries.end(), name,
      [](const Keystore::Entry& entry, std::string_view wanted) { return entry.name < wanted; });
}

/// What a passphrase file that was saved on Windows means: without the byte-order mark, the second
/// byte of each character (UTF-16) and the carriage return before the line break. nullopt: it has
/// none of them.
std::optional<Secret> without_windows_marks(const Secret& passphrase) {
  constexpr std::array<std::uint8_t, 3> kUtf8Mark = {0xEF, 0xBB, 0xBF};
  constexpr std::array<std::uint8_t, 2> kUtf16Mark = {0xFF, 0xFE};
  BytesView rest = passphrase.view();
  const auto skip = [&rest](BytesView mark) {
    const bool has_mark =
        rest.size() >= mark.size() && std::equal(mark.begin(), mark.end(), rest.begin());
    if (has_mark) rest = rest.subspan(mark.size());
    return has_mark;
  };
  const bool is_utf16 = skip(kUtf16Mark);
  if (!is_utf16) skip(kUtf8Mark);
  const std::size_t width = is_utf16 ? 2 : 1;
  std::size_t size = (rest.size() + width - 1) / width;
  if (size > 0 && rest[(size - 1) * width] == '\r') --size;
  if (size == 0 || size == passphrase.size()) return std::nullopt;
  Secret out(size);
  for (std::size_t i = 0; i < size; ++i) out.mutable_view()[i] = rest[i * width];
  return out;
}

}  // namespace

Result<void> Keystore::add(std::string name, Secret secret) {
  TRY(check_name(name));
  TRY(check_secret_size(secret.size()));
  const auto at = position_of(entries_, name);
  if (at != entries_.end() && at->name == name) {
    return fail(Errc::already_exists, "the keystore has an entry of this name: " + name);
  }
  if (entries_.size() >= kEntriesMax) {
    return fail(Errc::limit_exceeded, "a keystore holds at most 1024 entries");
  }
  entries_.insert(at, Entry{.name = std::move(name), .secret = std::move(secret)});
  return ok();
}

Keystore Keystore::without(std::string_view prefix) const {
  Keystore out;
  out.cost_ = cost_;
  for (const Entry& entry : entries_) {
    if (!entry.name.starts_with(prefix)) out.entries_.push_back({entry.name, entry.secret.clone()});
  }
  return out;
}

const Secret* Keystore::find(std::string_view name) const {
  const auto at = position_of(entries_, name);
  return at != entries_.end() && at->name == name ? &at->secret : nullptr;
}

Result<const Secret*> Keystore::require(std::string_view name) const {
  const Secret* const secret = find(name);
  if (secret != nullptr) return secret;
  return fail(Errc::not_found, "the keystore has no entry " + std::string(name));
}

Result<Bytes> Keystore::seal(const Secret& passphrase, Cost cost) const {
  KeystoreHeader header;
  header.version = std::to_underlying(suite());
  header.cost = cost;
  fill_random(header.salt.bytes);
  TRY(const Secret key, derive(header, passphrase));
  const Secret plain = encode_entries(entries_);
  Bytes out = encode(header);
  if (suite() == Suite::sm) {
    append(out, make_sm4_stream(key, out, plain.view()));
    return out;
  }
  out.resize(kHeaderBytes + plain.size() + kTagBytes);
  fill_random(std::span(out).first(kHeaderBytes).subspan(kNonceAt));
  crypto_aead_xchacha20poly1305_ietf_encrypt(
      out.data() + kHeaderBytes, nullptr, plain.view().data(), plain.size(), out.data(),
      kHeaderBytes, nullptr, out.data() + kNonceAt, key.view().data());
  return out;
}

Result<Keystore::Cost> Keystore::cost_of_file(BytesView file) {
  TRY(const KeystoreHeader header, read_header(file));
  return header.cost;
}

Result<Secret> Keystore::derive_key(BytesView file, const Secret& passphrase) {
  TRY(const KeystoreHeader header, read_header(file));
  return derive(header, passphrase);
}

Result<Keystore> Keystore::open_with_key(BytesView file, const Secret& key) {
  ASSERT(key.size() == kKeyBytes);
  TRY(const KeystoreHeader header, read_header(file));
  TRY(select_suite_of(file, "the keystore"));
  const std::optional<Secret> plain = decrypt_entries(file, key);
  if (!plain) {
    return fail(Errc::bad_passphrase, "wrong passphrase, or the keystore file was changed");
  }
  Keystore out;
  out.cost_ = header.cost;
  SecretReader reader(plain->view());
  TRY(const std::size_t count, reader.length());
  if (count > kEntriesMax) return fail(Errc::limit_exceeded, "more than 1024 keystore entries");
  for (std::size_t i = 0; i < count; ++i) {
    TRY(const BytesView name, reader.bytes());
    TRY(const BytesView secret, reader.bytes());
    TRY(check_secret_size(secret.size()));
    if (!out.entries_.empty() && !(out.entries_.back().name < as_text(name))) {
      return fail(Errc::not_canonical, "the keystore entries are not strictly ascending");
    }
    TRY(out.add(std::string(as_text(name)), Secret::copy_of(secret)));
  }
  if (!reader.at_end()) return fail(Errc::trailing_bytes, "bytes follow the keystore entries");
  return out;
}

Result<Keystore> Keystore::open(BytesView file, const Secret& passphrase) {
  TRY(const Secret key, derive_key(file, passphrase));
  auto opened = open_with_key(file, key);
  if (opened || opened.error().code != Errc::bad_passphrase) return opened;
  const std::optional<Secret> plain = without_windows_marks(passphrase);
  return plain ? open(file, *plain) : std::move(opened);
}

Result<void> Keystore::save_new(const std::string& path, const Secret& passphrase,
                                Cost cost) const {
  TRY(const Bytes file, seal(passphrase, cost));
  auto created = files::create_file(path, file);
  if (!created && created.error().code == Errc::already_exists) {
    return fail(Errc::already_exists, "there is a keystore already: " + path);
  }
  return created;
}

Result<Keystore> Keystore::load(const std::string& path, const Secret& passphrase) {
  TRY(const Bytes file, read_file(path));
  TRY(select_suite_of(file, path));
  return open(file, passphrase);
}

Result<Secret> read_passphrase(int file_descriptor) {
  constexpr std::size_t kPassphraseBytesMax = 1024;
  Secret buffer(kPassphraseBytesMax + 1);
  std::size_t size = 0;
  while (size < buffer.size()) {
    // Read single bytes, because the data after the line break belongs to the next reader.
    const ssize_t count = ::read(file_descriptor, buffer.mutable_view().data() + size, 1);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) {
      return fail(Errc::io_failed,
                  std::string("cannot read the passphrase: ") + std::strerror(errno));
    }
    if (count == 0 || buffer.view()[size] == '\n') break;
    ++size;
  }
  if (size == 0) return fail(Errc::bad_passphrase, "the passphrase is empty");
  if (size > kPassphraseBytesMax) {
    return fail(Errc::bad_passphrase, "the passphrase is longer than 1,024 bytes");
  }
  return Secret::copy_of(buffer.view().first(size));
}

}  // namespace baolian::crypto
