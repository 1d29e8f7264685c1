/// Strong types for identifiers and numbers. The compiler rejects a Height where a View is
/// expected.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <string>

#include "core/bytes.h"

namespace baolian {

/// A byte string of fixed size. `Tag` makes types with different meanings distinct. All zeros by
/// default.
template <typename Tag, std::size_t Size>
struct FixedBytes {
  static constexpr std::size_t kSize = Size;
  std::array<std::uint8_t, Size> bytes{};

  BytesView view() const { return bytes; }
  std::string hex() const { return to_hex(bytes); }
  bool is_zero() const {
    for (const std::uint8_t b : bytes) {
      if (b != 0) return false;
    }
    return true;
  }

  /// Requires: view.size() == Size.
  static FixedBytes from(BytesView view) {
    ASSERT(view.size() == Size);
    FixedBytes out;
    std::memcpy(out.bytes.data(), view.data(), Size);
    return out;
  }
  /// The first bytes of a longer value, such as a hash.
  static FixedBytes from_prefix(const auto& longer) {
    static_assert(sizeof longer.bytes >= Size);
    return from(longer.view().first(Size));
  }
  /// Returns: Errc::bad_hex if `text` is not hexadecimal or has another length.
  static Result<FixedBytes> from_hex_text(std::string_view text) {
    TRY(const Bytes raw, from_hex(text));
    if (raw.size() != Size) {
      return fail(Errc::bad_hex, "expected " + std::to_string(Size * 2) + " hexadecimal digits");
    }
    return from(raw);
  }

  /// Compares words inline. The compiler would call memcmp for an array, and trees compare many
  /// hashes.
  friend bool operator==(const FixedBytes& a, const FixedBytes& b) {
    std::uint64_t different = 0;
    std::size_t at = 0;
    for (; at + sizeof different <= Size; at += sizeof different) {
      different |= a.word(at) ^ b.word(at);
    }
    for (; at < Size; ++at) different |= static_cast<std::uint64_t>(a.bytes[at] ^ b.bytes[at]);
    return different == 0;
  }
  friend std::strong_ordering operator<=>(const FixedBytes& a, const FixedBytes& b) {
    // Random values almost always differ in their first bytes.
    if constexpr (Size >= sizeof(std::uint64_t)) {
      const std::uint64_t first = first_bytes(a.bytes);
      const std::uint64_t other = first_bytes(b.bytes);
      if (first != other) return first <=> other;
    }
    const int order = std::memcmp(a.bytes.data(), b.bytes.data(), Size);
    return order <=> 0;
  }

 private:
  std::uint64_t word(std::size_t at) const {
    std::uint64_t out = 0;
    std::memcpy(&out, bytes.data() + at, sizeof out);
    return out;
  }
};

/// Hash function for unordered containers. Use it only for keys that no outsider can choose freely
/// (hashes, public keys), because it takes the last bytes as they are. Never let a result depend on
/// the iteration order of such a container.
struct FixedBytesHash {
  template <typename Tag, std::size_t Size>
  std::size_t operator()(const FixedBytes<Tag, Size>& id) const {
    static_assert(Size >= sizeof(std::size_t));
    std::size_t out = 0;
    std::memcpy(&out, id.bytes.data() + (Size - sizeof out), sizeof out);
    return out;
  }
};

/// A 64-bit number. `Tag` makes types with different meanings distinct.
template <typename Tag>
struct Number {
  std::uint64_t value = 0;

  friend auto operator<=>(const Number&, const Number&) = default;
  Number next() const { return {value + 1}; }
  Number& operator++() {
    ++value;
    return *this;
  }
};

template <typename Tag>
Number<Tag> operator+(Number<Tag> a, std::uint64_t b) {
  return {a.value + b};
}

// Values of the suite's hash.
using Hash = FixedBytes<struct HashTag, 32>;
using ChainId = FixedBytes<struct ChainIdTag, 32>;  ///< H(canonical genesis)
using TxHash = FixedBytes<struct TxHashTag, 32>;    ///< H("tx" || body || signature)
using TxId = FixedBytes<struct TxIdTag, 32>;        ///< H(body)

// Random or derived identifiers on the chain.
using RequestId = FixedBytes<struct RequestIdTag, 16>;  ///< chosen at random by the sender
using InstitutionId = FixedBytes<struct InstitutionIdTag, 32>;
using MemberId = FixedBytes<struct MemberIdTag, 32>;
using RecordId = FixedBytes<struct RecordIdTag, 32>;
using ConsentId = FixedBytes<struct ConsentIdTag, 32>;
using PolicyId = FixedBytes<struct PolicyIdTag, 32>;
using ProductId = FixedBytes<struct ProductIdTag, 32>;
using CatalogId = FixedBytes<struct CatalogIdTag, 32>;
using ClaimId = FixedBytes<struct ClaimIdTag, 32>;
using GrantId = FixedBytes<struct GrantIdTag, 32>;
using ProposalId = FixedBytes<struct ProposalIdTag, 32>;
using EncounterId = FixedBytes<struct EncounterIdTag, 32>;    ///< H(reporter || EncounterTag)
using Commitment = FixedBytes<struct CommitmentTag, 32>;      ///< salted hash commitment
using GroupElement = FixedBytes<struct GroupElementTag, 32>;  ///< ristretto255, canonical
using Salt = FixedBytes<struct SaltTag, 32>;

// HMACs. Only the holder of the key can relate them to values.
using Pseudonym = FixedBytes<struct PseudonymTag, 32>;        ///< of a person, for one audience
using EncounterTag = FixedBytes<struct EncounterTagTag, 32>;  ///< of a hospital's number for a stay
using InvoiceTag = FixedBytes<struct InvoiceTagTag, 32>;      ///< of an invoice's code and number
using DayTag = FixedBytes<struct DayTagTag, 32>;              ///< of a person and a day of the stay

/// An algorithm byte, then the raw key. crypto/suite.h has the numbers.
using PublicKey = FixedBytes<struct PublicKeyTag, 33>;
using EncryptionKey = FixedBytes<struct EncryptionKeyTag, 33>;
/// The signer's PublicKey names the algorithm.
using Signature = FixedBytes<struct SignatureTag, 64>;

using Height = Number<struct HeightTag>;
using View = Number<struct ViewTag>;
using Epoch = Number<struct EpochTag>;
using Tick = Number<struct TickTag>;  ///< milliseconds of a monotonic clock
using PersistId = Number<struct PersistIdTag>;
using TimeMs = Number<struct TimeMsTag>;  ///< milliseconds since 1970-01-01T00:00Z
using Nonce = Number<struct NonceTag>;

/// 0-based position of a validator in the ascending key list of its epoch.
using ValidatorIndex = std::uint16_t;

}  // namespace baolian
