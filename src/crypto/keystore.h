/// The node's secrets in one encrypted file. Argon2id derives the key from the passphrase.
/// The suite's cipher encrypts the entries and authenticates the header. Opening a file selects its
/// suite, and returns the error of select_suite(). The file has mode 0600. It is written under a
/// temporary name, fsynced and renamed. Layout: docs/spec/formats.md, Keystore.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "crypto/secret.h"

namespace baolian::crypto {

/// Named secrets: "consensus", "tls", "https", "member/…", "subject-key/…", "kek/1".
class Keystore {
 public:
  struct Entry {
    std::string name;  ///< 1..128 bytes of [a-z0-9/_.-]
    Secret secret;     ///< 1..8192 bytes
  };

  /// Cost of Argon2id. `moderate` (256 MiB, 3 passes) is for production, `interactive` (64 MiB, 2
  /// passes) for trials with many nodes on one machine, `test` (8 KiB, 1 pass) for automated tests:
  /// it protects nothing. The header contains the cost and is authenticated.
  enum class Cost : std::uint8_t { moderate = 1, interactive = 2, test = 3 };

  static constexpr std::size_t kEntriesMax = 1024;

  Keystore() = default;

  /// Returns: Errc::bad_argument for a bad name or size, Errc::already_exists, Errc::limit_exceeded
  /// above kEntriesMax.
  Result<void> add(std::string name, Secret secret);
  /// The secret, or nullptr if there is none of this name. Valid until the keystore changes.
  const Secret* find(std::string_view name) const;
  /// Like find(), for secrets that must exist. Returns: Errc::not_found.
  Result<const Secret*> require(std::string_view name) const;
  const std::vector<Entry>& entries() const { return entries_; }
  /// A copy, of the same cost, without the entries whose names begin with `prefix`.
  Keystore without(std::string_view prefix) const;
  /// Cost of the file that was opened; `moderate` if there was none.
  Cost cost() const { return cost_; }
  bool is_protected() const { return cost_ != Cost::test; }
  /// Cost of a keystore file, without its passphrase. Returns: the codec's errors.
  static Result<Cost> cost_of_file(BytesView file);

  /// The content of the keystore file, with a fresh salt and nonce. Returns: Errc::bad_passphrase
  /// if the passphrase is empty, Errc::busy if there is not enough memory for Argon2id.
  Result<Bytes> seal(const Secret& passphrase, Cost cost) const;
  /// Returns: Errc::bad_passphrase for a wrong passphrase or changed bytes, which cannot be
  /// distinguished; Errc::truncated, Errc::unknown_version and the other codec errors for a
  /// malformed file; Errc::busy as seal().
  static Result<Keystore> open(BytesView file, const Secret& passphrase);

  /// The two steps of open(): the slow derivation of the key, and decryption. A program that opens
  /// a file repeatedly can keep the key and forget the passphrase. Errors as open().
  static Result<Secret> derive_key(BytesView file, const Secret& passphrase);
  static Result<Keystore> open_with_key(BytesView file, const Secret& key);

  /// Writes a new file. Returns: Errc::io_failed, Errc::already_exists (the existing file stays
  /// unchanged), and the errors of seal().
  Result<void> save_new(const std::string& path, const Secret& passphrase, Cost cost) const;
  /// Returns: Errc::not_found, Errc::io_failed, Errc::limit_exceeded for a file that is too large,
  /// and the errors of open().
  static Result<Keystore> load(const std::string& path, const Secret& passphrase);

 private:
  std::vector<Entry> entries_;  // ascending by name
  Cost cost_ = Cost::moderate;
};

/// Reads a passphrase from a file descriptor up to a line break or the end. Passphrases never come
/// from argv or the environment, because other processes can read those. Returns: Errc::io_failed;
/// Errc::bad_passphrase if the passphrase is empty or longer than 1,024 bytes.
Result<Secret> read_passphrase(int file_descriptor);

}  // namespace baolian::crypto
