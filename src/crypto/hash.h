/// The suite's hash H, with domain separation: every hash of the chain begins with a constant for
/// its kind of content.
#pragma once

#include <initializer_list>
#include <memory>
#include <string_view>

#include "core/bytes.h"
#include "core/ids.h"
#include "crypto/suite.h"

namespace baolian::crypto {

/// The leading constants. None is a prefix of another (a test checks this), so that two kinds of
/// content never give the same input. Merkle trees use the one-byte prefixes of RFC 9162
/// (ledger/merkle.h).
namespace domain {
inline constexpr std::string_view kTransaction = "tx";  ///< tx_hash = H("tx" || body || signature)
inline constexpr std::string_view kBatch = "batch";     ///< batch digest
inline constexpr std::string_view kNullBatch = "null";  ///< H("null" || chain_id || epoch || n)
inline constexpr std::string_view kHeader = "header";   ///< header hash
inline constexpr std::string_view kId = "id";           ///< ids that contracts assign
inline constexpr std::string_view kEpoch = "epoch";     ///< validators_hash
inline constexpr std::string_view kOperation =
    "operation";  ///< H(kind || content), signed by a cosignature
inline constexpr std::string_view kRecord =
    "record";  ///< record commitment (docs/spec/formats.md, section 2)
inline constexpr std::string_view kSubject = "subject";  ///< salted commitment to a subject
inline constexpr std::string_view kRecordList = "list";  ///< salted commitment to a record list
inline constexpr std::string_view kPolicy = "policy";    ///< id of a policy and its consent
inline constexpr std::string_view kConsent = "consent";  ///< H(consent), named by consent.confirm
inline constexpr std::string_view kSettlement = "settlement";  ///< what a bureau confirms of a bill
inline constexpr std::string_view kSalted = "salted";          ///< any other guessable value
inline constexpr std::string_view kAccumulator =
    "accumulator";  ///< salted commitment to an amount of a policy year
inline constexpr std::string_view kDecision = "decision";     ///< salted commitment to a decision
inline constexpr std::string_view kEscrow = "escrow";         ///< H(sealed escrow), in a decision
inline constexpr std::string_view kPublicContent = "public";  ///< content that is public (products)
inline constexpr std::string_view kWrap = "wrap";  ///< H(sealed wrap), H(ciphertext) in release
inline constexpr std::string_view kKeyCheck =
    "keycheck";  ///< check value of a keyed-tag key in genesis
inline constexpr std::string_view kSubjectLog = "sublog";  ///< log id of a subject
inline constexpr std::string_view kPedersenH = "baolian pedersen second generator v1";
}  // namespace domain

/// Incremental H. Not copyable, not thread-safe.
class Digest {
 public:
  Digest() : Digest(suite()) {}
  explicit Digest(Suite of);
  ~Digest();
  Digest(const Digest&) = delete;
  Digest& operator=(const Digest&) = delete;

  Digest& update(BytesView bytes);
  /// Returns the hash. The object is then ready for a new computation.
  Hash finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// H of the concatenated parts.
Hash digest(std::initializer_list<BytesView> parts);
inline Hash digest(BytesView bytes) { return digest({bytes}); }

/// In every suite: for TLS pins and for checksums of files, which standard tools compare.
Hash sha256(BytesView bytes);
class Sha256 : public Digest {
 public:
  Sha256() : Digest(Suite::standard) {}
};

/// H(domain || parts...).
Hash hash_in_domain(std::string_view domain, std::initializer_list<BytesView> parts);

/// HMAC with H (RFC 2104), for keyed tags and pseudonyms (vault/subject_keys.h).
Hash hmac(BytesView key, std::initializer_list<BytesView> parts);

/// CRC-32C (Castagnoli) for records of the consensus log. It detects accidental damage, not
/// manipulation. `seed` continues a computation: crc32c(b, crc32c(a)) is the CRC of a followed by
/// b.
std::uint32_t crc32c(BytesView bytes, std::uint32_t seed = 0);
/// The same without the SSE4.2 instruction: the fallback of crc32c, and its reference in tests.
std::uint32_t crc32c_portable(BytesView bytes, std::uint32_t seed = 0);

}  // namespace baolian::crypto
