#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "ledger/chain/log_proof.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/evidence_signer_proofs.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/trail.h"

namespace baolian::ledger {
namespace {

/// The operation leaves of consecutive entries, each once. Entries of one block are adjacent, so
/// each block is read once.
Result<std::vector<OperationLeaf>> leaves_of(const Chain& chain,
                                             std::span<const LogEntry> entries) {
  std::vector<OperationLeaf> out;
  std::set<Hash> known;
  std::vector<OperationLeaf> block;
  Height loaded;  // block 0 has no entries
  for (const LogEntry& entry : entries) {
    if (known.contains(entry.leaf_hash)) continue;
    if (entry.height != loaded) {
      TRY(block, chain.read_leaves(entry.height));
      loaded = entry.height;
    }
    OperationLeaf leaf =
        entry.operation < block.size() ? std::move(block[entry.operation]) : OperationLeaf{};
    if (merkle_leaf_hash(encode(leaf)) != entry.leaf_hash) {
      return fail(Errc::store_corrupt,
                  "a stored operation is not the one in the log; check this node's store");
    }
    known.insert(entry.leaf_hash);
    out.push_back(std::move(leaf));
  }
  return out;
}

Result<void> check_version(std::uint16_t version) {
  if (version >= 1 && version <= kEvidenceVersionMax) return ok();
  return fail(Errc::bad_argument, "evidence has the versions 1 to " +
                                      std::to_string(kEvidenceVersionMax) + ", not " +
                                      std::to_string(version));
}

/// Proves the names of institutions by their state rows. All proofs must be of one height, so a
/// block that is executed in between starts the proofs again.
Result<NameProofs> prove_names(const Chain& chain, const std::vector<InstitutionId>& ids,
                               const FactReader& reader) {
  constexpr int kTries = 100;
  for (int i = 0; i < kTries; ++i) {
    NameProofs out;
    std::optional<Height> at;
    bool is_one_height = true;
    for (const InstitutionId& id : ids) {
      Chain::StateAnswer answer = chain.prove_state(reader.institution_key(id));
      is_one_height = is_one_height && answer.at == at.value_or(answer.at);
      at = answer.at;
      auto name = answer.value ? reader.institution_name(*answer.value) : std::nullopt;
      if (!name) continue;  // an id that a sender stated, but no institution has
      out.institutions.push_back({.id = id,
                                  .name = std::move(*name),
                                  .value = std::move(*answer.value),
                                  .state = std::move(answer.proof)});
    }
    if (!is_one_height) continue;
    out.header = *chain.header(*at);
    return out;
  }
  return fail(Errc::not_certified, "blocks come faster than names can be proved; ask again");
}

}  // namespace

/// Makes drafts.
class EvidenceMaker {
 public:
  EvidenceMaker(const Chain& chain, EvidenceQuestion question, std::uint16_t version)
      : chain_(chain) {
    draft_.evidence_.texts = version;
    draft_.evidence_.chain_id = chain.chain_id();
    draft_.evidence_.question = std::move(question);
  }

  /// Sets the header whose roots the proofs refer to. Returns: Errc::not_found.
  Result<void> stand_on(Height height) {
    const auto header = chain_.header(height);
    if (!header)
      return fail(Errc::not_found,
                  "this node has not executed block " + std::to_string(height.value));
    draft_.evidence_.header = *header;
    return ok();
  }
  TimeMs header_time() const { return draft_.evidence_.header.timestamp; }

  Result<EvidenceDraft> finish(EvidenceProofs proofs, const FactReader& reader) {
    Evidence& evidence = draft_.evidence_;
    evidence.proofs = std::move(proofs);
    // Facts depend on the rules of their epoch. finish_evidence() adds headers and certificates.
    for (Epoch epoch{1}; epoch <= evidence.header.epoch; ++epoch) {
      const auto record = chain_.epoch(epoch);
      if (record) evidence.trail.push_back({.header = {}, .certificate = {}, .next = *record});
    }
    TRY(evidence.facts, collect_facts(evidence, chain_.genesis(), reader));
    if (evidence.texts == 1) return std::move(draft_);
    if (evidence.texts >= 4) TRY(prove_signers(evidence, chain_, reader));
    auto unnamed = unnamed_institutions(evidence, chain_.genesis());
    // Further institutions appear with their ids.
    unnamed.resize(std::min<std::size_t>(unnamed.size(), NameProofs::kInstitutionsMax));
    if (unnamed.empty()) return std::move(draft_);
    TRY(NameProofs names, prove_names(chain_, unnamed, reader));
    if (!names.institutions.empty()) evidence.added.names = std::move(names);
    return std::move(draft_);
  }

 private:
  const Chain& chain_;
  EvidenceDraft draft_;
};

Height EvidenceDraft::at() const {
  Height out = evidence_.header.height;
  if (evidence_.added.names) out = std::max(out, evidence_.added.names->header.height);
  for (const ProvedBlock& one : evidence_.signers.blocks) out = std::max(out, one.header.height);
  return out;
}

Result<void> EvidenceDraft::add_person(PersonStatement statement, const Chain& chain,
                                       const crypto::Verifier& verifier) {
  if (evidence_.texts == 1) {
    return fail(Errc::bad_argument, "a file of version 1 has no place for a person's statement");
  }
  const auto* const window = std::get_if<LogWindowQuestion>(&evidence_.question);
  if (window == nullptr) return invalid_evidence("only the list of a person can name him");
  TRY(check_person_statement(statement, window->log, chain.genesis(), chain.chain_id(), verifier));
  evidence_.added.person = std::move(statement);
  return ok();
}

Result<EvidenceDraft> draft_log_evidence(const Chain& chain, const LogId& log, TimeMs from,
                                         TimeMs to, const FactReader& reader,
                                         std::uint16_t version) {
  TRY(check_version(version));
  EvidenceMaker maker(chain, LogWindowQuestion{.log = log, .from = from, .to = to}, version);
  Height at;
  TRY(LogWindowProof window, chain.prove_log_window(log, from, to, at));
  TRY(maker.stand_on(at));
  if (maker.header_time() < to) {
    return fail(Errc::not_certified,
                "the newest block is older than the end of the window: entries could still be "
                "added; choose an "
                "end in the past or ask again after the next block");
  }
  TRY(std::vector<OperationLeaf> leaves, leaves_of(chain, entries_in_window(window, from, to)));
  return maker.finish(LogWindowProofs{.window = std::move(window), .leaves = std::move(leaves)},
                      reader);
}

Result<EvidenceDraft> draft_operation_evidence(const Chain& chain, Height height,
                                               std::uint32_t leaf_index, const FactReader& reader,
                                               std::uint16_t version) {
  TRY(check_version(version));
  TRY(const std::vector<Hash> path, chain.prove_operation(height, leaf_index));
  TRY(std::vector<OperationLeaf> leaves, chain.read_leaves(height));
  ASSERT(leaf_index < leaves.size());  // prove_operation() has checked it
  OperationLeaf& leaf = leaves[leaf_index];
  EvidenceMaker maker(chain, OperationQuestion{.tx_hash = leaf.tx_hash, .op_index = leaf.op_index},
                      version);
  TRY(maker.stand_on(height));
  return maker.finish(
      OperationProofs{.leaf = std::move(leaf), .path = with_sides(path, leaf_index, leaves.size())},
      reader);
}

Result<EvidenceDraft> draft_state_evidence(const Chain& chain, BytesView key,
                                           std::uint16_t version) {
  TRY(check_version(version));
  if (key.empty() || key.size() > kStateKeyBytesMax) {
    return fail(Errc::bad_argument,
                "a state key has 1 to " + std::to_string(kStateKeyBytesMax) + " bytes");
  }
  EvidenceMaker maker(chain, StateQuestion{.key = to_bytes(key)}, version);
  Chain::StateAnswer answer = chain.prove_state(key);
  TRY(maker.stand_on(answer.at));
  return maker.finish(
      StateProofs{.value = std::move(answer.value), .state = std::move(answer.proof)}, no_facts());
}

Result<std::string> finish_evidence(const Chain& chain, const EvidenceDraft& draft) {
  Evidence evidence = draft.evidence_;
  const Height at = draft.at();
  Height certified = at;
  auto certificate = chain.certificate(certified);
  // The nearest certificate is by the validators of the block's own epoch.
  while (!certificate && certified < chain.certified_height()) {
    ++certified;
    certificate = chain.certificate(certified);
  }
  if (!certificate) {
    return fail(Errc::not_certified,
                "block " + std::to_string(at.value) +
                    " is not certified yet; ask again after the next certificate");
  }
  evidence.certificate = std::move(*certificate);
  if (certified != evidence.header.height) {
    evidence.certified_header = chain.header(certified);
    TRY(evidence.history, chain.prove_history(evidence.header.height, certified));
  }
  if (evidence.added.names && evidence.added.names->header.height != certified) {
    TRY(evidence.added.names->history,
        chain.prove_history(evidence.added.names->header.height, certified));
  }
  for (ProvedBlock& block : evidence.signers.blocks) {
    if (block.header.height == certified) continue;
    TRY(block.history, chain.prove_history(block.header.height, certified));
  }
  TRY(evidence.trail, chain.trail(evidence.certificate.epoch));
  evidence.words = evidence_words(evidence, chain.genesis());
  evidence.limits = evidence_limits(evidence, chain.genesis());
  std::string text = evidence_text(evidence);
  if (text.size() > kEvidenceBytesMax) {
    return fail(Errc::limit_exceeded, "the evidence would have " + std::to_string(text.size()) +
                                          " bytes; ask for shorter windows, one after the other");
  }
  return text;
}

}  // namespace baolian::ledger
