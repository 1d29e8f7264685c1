/// Transactions: one signature over up to 1,000 operations, each with a receipt of its own
/// (formats.md).
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/signing.h"

namespace baolian::ledger {

inline constexpr std::uint32_t kOperationsMax = 1000;
inline constexpr std::uint32_t kTransactionBytesMax = 256 * 1024;
inline constexpr std::uint32_t kOperationContentBytesMax = 240 * 1024;
/// op_index of the single leaf of a transaction that was rejected as a whole.
inline constexpr std::uint16_t kWholeTransaction = 0xFFFF;

/// The capacity in which a cosigner signs an operation.
enum class Capacity : std::uint8_t {
  originator = 0,
  attestor = 1,
  countersigner = 2,
  second_approver = 3,
  person = 4  ///< the insured person, with a key that belongs to no member
};
constexpr auto enum_names(Capacity) {
  return std::array<std::string_view, 5>{"originator", "attestor", "countersigner",
                                         "second_approver", "person"};
}

/// A further signature over the whole content of one operation.
struct Cosignature {
  Capacity capacity{};
  PublicKey key;
  Nonce nonce;       ///< originators: in the key's nonce window; others: 0
  TimeMs not_after;  ///< compared with the block time
  Signature signature;

  FIELDS(Cosignature){
      FIELD(capacity, "in which capacity the key signs"),
      FIELD(key, "algorithm byte and raw public key"),
      FIELD(nonce, "originator: nonce window of the key; else 0"),
      FIELD(not_after, "last block time at which it holds, ms"),
      FIELD(signature, "over CosignBody, object type cosign"),
  };
};

/// The content that a cosignature signs, under ObjectType::cosign and epoch 0.
struct CosignBody {
  Capacity capacity{};
  PublicKey key;
  InstitutionId sender_institution;  ///< institution of the transaction's sender
  Nonce nonce;
  TimeMs not_after;
  Hash operation_hash;  ///< H("operation" || u16 kind || content)

  FIELDS(CosignBody){
      FIELD(capacity, "as in the cosignature"),
      FIELD(key, "as in the cosignature"),
      FIELD(sender_institution, "institution of the transaction's sender"),
      FIELD(nonce, "as in the cosignature"),
      FIELD(not_after, "as in the cosignature"),
      FIELD(operation_hash, "H(\"operation\" || u16 kind || content)"),
  };
};

struct Operation {
  std::uint16_t kind = 0;  ///< contracts/operations.h; an unknown kind is rejected
  RequestId request_id;    ///< random; lets the institution recognise repeated requests
  Bytes content;           ///< canonical bytes of the kind's content type
  std::vector<Cosignature> cosignatures;

  FIELDS(Operation){
      FIELD(kind, "operation kind"),
      FIELD(request_id, "16 random bytes, never an institution's serial"),
      FIELD(content, at_most(kOperationContentBytesMax), "canonical content of the kind"),
      FIELD(cosignatures, at_most(4), "second signatures over the whole content"),
  };
};

struct TransactionBody {
  Version<1> version;
  ChainId chain_id;
  PublicKey sender;   ///< key of a member, never a consensus or TLS key
  Nonce nonce;        ///< RULES.md X1: window of 1,024 per sender
  TimeMs expires_at;  ///< the block time at execution must not be later
  std::vector<Operation> operations;

  FIELDS(TransactionBody){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(sender, "member key that signs"),
      FIELD(nonce, "exactly once with the sender key"),
      FIELD(expires_at, "last block time at which it may execute, ms"),
      FIELD(operations, between(1, kOperationsMax), "independent operations"),
  };
};

struct Transaction {
  TransactionBody body;
  Signature signature;  ///< ObjectType::transaction, epoch 0, over H(body)

  FIELDS(Transaction){
      FIELD(body, "what is signed"),
      FIELD(signature, "by body.sender, object type transaction"),
  };
};

/// H(body): the transaction's id, also used for replay protection.
TxId tx_id(const TransactionBody& body);
/// The same from the canonical bytes of a whole transaction, which end with the signature.
/// Requires: more bytes than a signature.
TxId tx_id_of_canonical(BytesView canonical_transaction);
/// H("tx" || canonical transaction). Batches list this hash, and caches use it as their key.
TxHash tx_hash(BytesView canonical_transaction);
/// tx_hash() and tx_id_of_canonical() of many transactions at once. Bytes that are too short for a
/// transaction get the id of an empty body.
std::pair<std::vector<TxHash>, std::vector<TxId>> tx_hashes_and_ids(
    const std::vector<Bytes>& transactions);
/// H("operation" || u16 kind || content).
Hash operation_hash(const Operation& operation);

/// Signs a body. Requires: body.sender == signer.public_key().
Transaction sign_transaction(TransactionBody body, const crypto::Signer& signer);
/// Makes a cosignature for an operation that `sender_institution` will send.
Cosignature cosign(const Operation& operation, Capacity capacity,
                   const InstitutionId& sender_institution, Nonce nonce, TimeMs not_after,
                   const ChainId& chain, const crypto::Signer& signer);
/// True if the cosignature is by its key over this operation. Call it at execution: the sender's
/// institution is not known earlier.
bool check_cosignature(const Operation& operation, const Cosignature& cosignature,
                       const InstitutionId& sender_institution, const ChainId& chain,
                       const crypto::Verifier& verifier);

/// Checks everything that needs no state: canonical encoding, sizes, chain id, and the signature
/// under the sender's key. Returns: codec errors; Errc::wrong_chain; Errc::bad_signature;
/// Errc::limit_exceeded.
Result<Transaction> check_transaction(BytesView canonical_transaction, const ChainId& chain,
                                      const crypto::Verifier& verifier);
/// Also sets `id`, which the check computes anyway.
Result<Transaction> check_transaction(BytesView canonical_transaction, const ChainId& chain,
                                      const crypto::Verifier& verifier, TxId& id);

// ------------------------------------------------------------------ receipts

enum class ReceiptStatus : std::uint8_t { applied = 0, rejected = 1, transaction_rejected = 2 };
constexpr auto enum_names(ReceiptStatus) {
  return std::array<std::string_view, 3>{"applied", "rejected", "transaction_rejected"};
}

struct Event {
  std::uint16_t kind = 0;  ///< contracts/events.h
  Bytes body;              ///< canonical bytes of the kind's body type

  FIELDS(Event){
      FIELD(kind, "event kind"),
      FIELD(body, at_most(8192), "canonical body of the kind"),
  };
};

struct Receipt {
  Version<1> version;
  ReceiptStatus status{};
  std::uint16_t code = 0;  ///< 0 when applied; contracts/codes.h otherwise
  std::vector<Event> events;

  FIELDS(Receipt){
      FIELD(status, "what became of the operation"),
      FIELD(code, "0, or why it was rejected"),
      FIELD(events, at_most(32), "what happened, provable"),
  };
};

/// Leaf of operations_root. One inclusion path proves the sender, the operation and its result.
struct OperationLeaf {
  TxHash tx_hash;
  std::uint16_t op_index = 0;  ///< in the transaction, or kWholeTransaction
  PublicKey sender;
  Bytes operation;  ///< canonical Operation; empty for kWholeTransaction
  Bytes receipt;    ///< canonical Receipt

  FIELDS(OperationLeaf){
      FIELD(tx_hash, "hash of the signed transaction"),
      FIELD(op_index, "position in the transaction; 65535 = the whole transaction"),
      FIELD(sender, "key that signed"),
      FIELD(operation, at_most(kTransactionBytesMax), "canonical operation or empty"),
      FIELD(receipt, at_most(kTransactionBytesMax + 8192 * 33), "canonical receipt"),
  };
};

}  // namespace baolian::ledger
