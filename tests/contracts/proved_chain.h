/// What a World executed as a chain with certificates, to take evidence from it.
#pragma once

#include <algorithm>
#include <memory>
#include <string>

#include "contracts/facts.h"
#include "contracts/fixture.h"
#include "ledger/evidence/evidence.h"
#include "ledger/make_evidence.h"
#include "ledger/storage/memory_store.h"

namespace baolian::contracts::test {

/// A chain in memory that takes what a World executed, one block an outcome, certified by one
/// validator.
class ProvedChain {
 public:
  explicit ProvedChain(const World& world)
      : genesis_(world.genesis()), validator_(world.validator()) {
    auto opened =
        ledger::Chain::open(ledger::make_memory_store(), genesis_, genesis_writes(genesis_));
    REQUIRE(opened.has_value());
    chain_ = std::move(*opened);
  }

  void append(const RunOutcome& outcome, TimeMs time) {
    ledger::ExecutedBlock block;
    block.height = chain_->height().next();
    block.timestamp = time;
    // Chain::append keeps bodies beside receipts; the body of this leaf is made again from it.
    ledger::Transaction transaction;
    transaction.body.chain_id = chain_->chain_id();
    transaction.body.sender = outcome.leaf.sender;
    transaction.body.nonce = Nonce{block.height.value};
    transaction.body.operations = {*decode<ledger::Operation>(outcome.leaf.operation)};
    const Bytes bytes = encode(transaction);
    block.transactions = {bytes};
    block.ids = {ledger::tx_id(transaction.body)};
    auto leaf = outcome.leaf;
    leaf.tx_hash = ledger::tx_hash(bytes);
    block.leaves = {leaf};
    for (const auto& append : outcome.appends) block.appends.push_back({0, append});
    certify(chain_->append(std::move(block)));
  }

  /// An applied operation that ran just now.
  RunOutcome take(const World& world, RunOutcome outcome) {
    REQUIRE(outcome.applied());
    append(outcome, TimeMs{world.now.value - 1000});
    return outcome;
  }

  Result<std::string> prove(const ledger::LogId& log, TimeMs from, TimeMs to,
                            std::uint16_t version = 1) const {
    return ledger::make_log_evidence(*chain_, log, from, to, fact_reader(), version);
  }
  ledger::Verification verify(const std::string& file) const {
    return ledger::verify_evidence(file, genesis_, crypto::verifier(), fact_reader());
  }

  const ledger::Chain& chain() const { return *chain_; }

 private:
  void certify(const ledger::Header& header) {
    crypto::ExecCertificate certificate;
    certificate.epoch = header.epoch;
    certificate.vote = {.height = header.height, .header_hash = ledger::header_hash(header)};
    const Hash body = crypto::digest(encode(certificate.vote));
    certificate.signatures = {{.validator = 0,
                               .signature = validator_.sign_object(
                                   crypto::ObjectType::exec, header.chain_id, header.epoch, body)}};
    chain_->put_certificate(certificate);
  }

  ledger::Genesis genesis_;
  const crypto::Signer& validator_;
  std::unique_ptr<ledger::Chain> chain_;
};

}  // namespace baolian::contracts::test
