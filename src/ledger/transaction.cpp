#include "ledger/transaction.h"

#include <algorithm>
#include <array>

#include "crypto/hash.h"
#include "crypto/hash_batch.h"

namespace baolian::ledger {
namespace {

Hash cosign_body_hash(const Operation& operation, const Cosignature& cosignature,
                      const InstitutionId& sender_institution) {
  const CosignBody body{.capacity = cosignature.capacity,
                        .key = cosignature.key,
                        .sender_institution = sender_institution,
                        .nonce = cosignature.nonce,
                        .not_after = cosignature.not_after,
                        .operation_hash = operation_hash(operation)};
  return crypto::digest(encode(body));
}

/// H(body) is both the transaction's id and the hash that is signed.
Hash hash_of(const TxId& id) { return Hash::from(id.view()); }

bool is_signing_algorithm(const PublicKey& key) {
  // Accept the simulator's algorithm here; the production verifier rejects its keys.
  return crypto::suite_signing_with(crypto::algorithm_of(key)) == crypto::suite();
}

}  // namespace

TxId tx_id(const TransactionBody& body) { return TxId::from(crypto::digest(encode(body)).view()); }

TxId tx_id_of_canonical(BytesView canonical_transaction) {
  ASSERT(canonical_transaction.size() > Signature::kSize);
  const BytesView body =
      canonical_transaction.first(canonical_transaction.size() - Signature::kSize);
  return TxId::from(crypto::digest(body).view());
}

TxHash tx_hash(BytesView canonical_transaction) {
  return TxHash::from(
      crypto::hash_in_domain(crypto::domain::kTransaction, {canonical_transaction}).view());
}

std::pair<std::vector<TxHash>, std::vector<TxId>> tx_hashes_and_ids(
    const std::vector<Bytes>& transactions) {
  std::vector<Hash> hashes(2 * transactions.size());
  crypto::HashBatch batch;
  for (std::size_t i = 0; i < transactions.size(); ++i) {
    const BytesView bytes = transactions[i];
    const std::size_t body_size = bytes.size() - std::min(bytes.size(), Signature::kSize);
    batch.add({as_bytes(crypto::domain::kTransaction), bytes}, hashes[2 * i]);
    batch.add({bytes.first(body_size)}, hashes[2 * i + 1]);
  }
  batch.finish();
  std::pair<std::vector<TxHash>, std::vector<TxId>> out;
  for (std::size_t i = 0; i < transactions.size(); ++i) {
    out.first.push_back(TxHash::from(hashes[2 * i].view()));
    out.second.push_back(TxId::from(hashes[2 * i + 1].view()));
  }
  return out;
}

Hash operation_hash(const Operation& operation) {
  const std::array<std::uint8_t, 2> kind = {static_cast<std::uint8_t>(operation.kind & 0xFF),
                                            static_cast<std::uint8_t>(operation.kind >> 8)};
  return crypto::hash_in_domain(crypto::domain::kOperation, {kind, operation.content});
}

Transaction sign_transaction(TransactionBody body, const crypto::Signer& signer) {
  ASSERT(body.sender == signer.public_key());
  Transaction transaction{.body = std::move(body), .signature = {}};
  const Hash body_hash = hash_of(tx_id(transaction.body));
  transaction.signature = signer.sign_object(crypto::ObjectType::transaction,
                                             transaction.body.chain_id, Epoch{0}, body_hash);
  return transaction;
}

Cosignature cosign(const Operation& operation, Capacity capacity,
                   const InstitutionId& sender_institution, Nonce nonce, TimeMs not_after,
                   const ChainId& chain, const crypto::Signer& signer) {
  ASSERT(capacity == Capacity::originator || nonce.value == 0);
  Cosignature cosignature{.capacity = capacity,
                          .key = signer.public_key(),
                          .nonce = nonce,
                          .not_after = not_after,
                          .signature = {}};
  cosignature.signature =
      signer.sign_object(crypto::ObjectType::cosign, chain, Epoch{0},
                         cosign_body_hash(operation, cosignature, sender_institution));
  return cosignature;
}

bool check_cosignature(const Operation& operation, const Cosignature& cosignature,
                       const InstitutionId& sender_institution, const ChainId& chain,
                       const crypto::Verifier& verifier) {
  return verifier.verify_object(cosignature.key, crypto::ObjectType::cosign, chain, Epoch{0},
                                cosign_body_hash(operation, cosignature, sender_institution),
                                cosignature.signature);
}

Result<Transaction> check_transaction(BytesView canonical_transaction, const ChainId& chain,
                                      const crypto::Verifier& verifier) {
  TxId id;
  return check_transaction(canonical_transaction, chain, verifier, id);
}

Result<Transaction> check_transaction(BytesView canonical_transaction, const ChainId& chain,
                                      const crypto::Verifier& verifier, TxId& id) {
  if (canonical_transaction.size() > kTransactionBytesMax) {
    return fail(Errc::limit_exceeded, "a transaction has at most " +
                                          std::to_string(kTransactionBytesMax) +
                                          " bytes; send the operations in several transactions");
  }
  TRY(Transaction transaction, decode<Transaction>(canonical_transaction));
  if (transaction.body.chain_id != chain) {
    return fail(Errc::wrong_chain,
                "the transaction names another chain; sign it for the chain id of this node");
  }
  if (!is_signing_algorithm(transaction.body.sender)) {
    return fail(Errc::bad_signature, "the sender's key is of an algorithm that cannot sign");
  }
  // Strict decoding accepts only canonical bytes, so the body need not be encoded again.
  id = tx_id_of_canonical(canonical_transaction);
  if (!verifier.verify_object(transaction.body.sender, crypto::ObjectType::transaction, chain,
                              Epoch{0}, hash_of(id), transaction.signature)) {
    return fail(Errc::bad_signature,
                "the transaction's signature is not by the sender key it carries");
  }
  return transaction;
}

}  // namespace baolian::ledger
