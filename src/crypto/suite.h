/// The algorithms of a network (docs/spec/formats.md, Suites). One process has one suite: the first
/// genesis, card, profile or keystore that it reads selects it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/ids.h"
#include "core/result.h"

namespace baolian::crypto {

enum class Suite : std::uint8_t {
  standard = 1,  ///< SHA-256, Ed25519, X25519, XChaCha20-Poly1305
  sm = 2         ///< SM3, SM2, SM4
};
constexpr auto enum_names(Suite) { return std::array<std::string_view, 3>{"", "default", "sm"}; }

inline constexpr std::array kSuites{Suite::standard, Suite::sm};

/// First byte of every key. An SM2 key whose y is odd has the next number.
enum class Algorithm : std::uint8_t {
  ed25519 = 1,
  x25519 = 2,
  sm2_signing = 3,
  sm2_encryption = 5,
  toy = 0x7F  ///< simulator only
};

struct SuiteFacts {
  std::uint8_t hash_algorithm;  ///< as in a genesis
  Algorithm signing;
  Algorithm encryption;
  std::uint16_t protocol_version_min;
  std::string_view hash_name;
  std::string_view all_names;
};
const SuiteFacts& facts_of(Suite which);

/// `source` names the file or option. Thread-safe. Returns: Errc::wrong_chain with both sources if
/// the other suite is selected.
Result<void> select_suite(Suite wanted, std::string_view source);
/// Selects the suite of a signing key, if it has one. Returns: the error of select_suite().
Result<void> select_suite_of(const PublicKey& key, std::string_view source);
/// Sets what suite() selects if nothing was selected before. At the start that is the default.
void presume_suite(Suite presumed, std::string_view source);
/// Every hash calls it, so a selection that comes too late fails.
Suite suite();

/// The same for both parities of an SM2 key.
Algorithm algorithm_of(const PublicKey& key);
Algorithm algorithm_of(const EncryptionKey& key);
/// nullopt if no suite signs with it. The simulator's signatures belong to the default.
std::optional<Suite> suite_signing_with(Algorithm algorithm);

/// Whether the key's first byte is that of the selected suite.
bool is_signing_key(const PublicKey& key);
bool is_encryption_key(const EncryptionKey& key);

}  // namespace baolian::crypto
