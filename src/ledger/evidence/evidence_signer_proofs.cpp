#include "ledger/evidence/evidence_signer_proofs.h"

#include <algorithm>
#include <map>
#include <set>

#include "ledger/chain/log_proof.h"
#include "ledger/evidence/evidence_signers.h"
#include "ledger/evidence/evidence_speaker.h"

namespace baolian::ledger {
namespace {

class SignerProver {
 public:
  SignerProver(Evidence& evidence, const Chain& chain, const FactReader& reader)
      : evidence_(evidence), chain_(chain), reader_(reader), known_(chain.genesis(), evidence) {}

  Result<void> prove() {
    TRY(prove_questions());
    TRY(take_blocks());
    for (const FactGroup& group : evidence_.facts) TRY(prove_members(group));
    return take_blocks();
  }

 private:
  const OperationLeaf& leaf_of(const FactGroup& group) const {
    const auto* const window = std::get_if<LogWindowProofs>(&evidence_.proofs);
    if (window != nullptr) return window->leaves[group.leaf];
    return std::get<OperationProofs>(evidence_.proofs).leaf;
  }

  /// The height of each group of facts.
  std::vector<Height> heights() const {
    const auto* const proofs = std::get_if<LogWindowProofs>(&evidence_.proofs);
    if (proofs == nullptr) return {evidence_.header.height};
    const auto& asked = std::get<LogWindowQuestion>(evidence_.question);
    std::vector<Height> out;
    for (const LogEntry& entry : entries_in_window(proofs->window, asked.from, asked.to)) {
      out.push_back(entry.height);
    }
    return out;
  }

  Result<ProvedBlock*> block_at(Height height) {
    const auto header = chain_.header(height);
    if (!header) return fail(Errc::pruned, "this node lacks block " + std::to_string(height.value));
    is_changed_ = true;
    blocks_[height].header = *header;
    return &blocks_[height];
  }

  Result<void> take_blocks() {
    if (!std::exchange(is_changed_, false)) return ok();
    evidence_.signers.blocks.clear();
    for (const auto& [height, block] : blocks_) evidence_.signers.blocks.push_back(block);
    TRY(evidence_.facts, collect_facts(evidence_, chain_.genesis(), reader_));
    return ok();
  }

  Result<void> prove_questions() {
    std::map<Height, std::vector<const OperationLeaf*>> readings;
    const std::vector<Height> at = heights();
    for (std::size_t i = 0; i < evidence_.facts.size(); ++i) {
      const FactGroup& group = evidence_.facts[i];
      if (is_read_on_request(group.facts)) readings[at[i]].push_back(&leaf_of(group));
    }
    for (const auto& [height, of_block] : readings) TRY(prove_questions_of(height, of_block));
    return ok();
  }

  Result<void> prove_questions_of(Height height,
                                  const std::vector<const OperationLeaf*>& readings) {
    TRY(const std::vector<OperationLeaf> leaves, chain_.read_leaves(height));
    for (std::uint32_t i = 0; i < leaves.size(); ++i) {
      const auto is_tied = [&](const auto* one) { return is_tied_to_question(*one, leaves[i]); };
      if (!reader_.is_question(leaves[i]) || std::ranges::none_of(readings, is_tied)) continue;
      TRY(const std::vector<Hash> path, chain_.prove_operation(height, i));
      TRY(ProvedBlock* const block, block_at(height));
      block->questions.push_back({.leaf = leaves[i], .path = with_sides(path, i, leaves.size())});
    }
    return ok();
  }

  /// Returns: the institution of the key; nullopt if it is no member's.
  Result<std::optional<InstitutionId>> prove_key(const PublicKey& key) {
    if (const auto* const known = known_.find_member(key)) return std::optional(known->institution);
    const auto [home, is_new] = homes_.try_emplace(key);
    if (!is_new) return home->second;
    Chain::StateAnswer answer = chain_.prove_state(reader_.member_key(key));
    if (!answer.value) return home->second;
    TRY(MemberRow row, decode<MemberRow>(*answer.value));
    home->second = row.institution;
    TRY(ProvedBlock* const block, block_at(answer.at));
    block->members.push_back({.row = std::move(row), .state = std::move(answer.proof)});
    return home->second;
  }

  Result<void> prove_id(const InstitutionId& institution, const Fact* fact) {
    if (fact == nullptr) return ok();
    TRY(const MemberId id, MemberId::from_hex_text(fact->value));
    if (known_.find_member(institution, id) != nullptr) return ok();
    if (!ids_.emplace(institution, id).second) return ok();
    if (const auto key = reader_.signing_key(chain_.state(), institution, id)) TRY(prove_key(*key));
    return ok();
  }

  Result<void> prove_members(const FactGroup& group) {
    const OperationLeaf& leaf = leaf_of(group);
    TRY(const std::optional<InstitutionId> home, prove_key(leaf.sender));
    // The chain has not checked the cosigners of a rejected operation.
    if (find_fact(group, "code") != nullptr) return ok();
    TRY(const Operation operation, decode<Operation>(leaf.operation));
    for (const Cosignature& one : operation.cosignatures) {
      if (one.capacity != Capacity::person) TRY(prove_key(one.key));
    }
    if (home) TRY(prove_id(*home, find_fact(group, "acting_member")));
    const Fact* const named = find_fact(group, "reader");
    if (named == nullptr) return ok();
    TRY(const InstitutionId institution, InstitutionId::from_hex_text(named->value));
    TRY(prove_id(institution, find_fact(group, "member")));
    return prove_id(institution, find_fact(group, "asked_by"));
  }

  Evidence& evidence_;
  const Chain& chain_;
  const FactReader& reader_;
  Directory known_;
  std::map<Height, ProvedBlock> blocks_;
  bool is_changed_ = false;  ///< blocks_ has more than the evidence
  std::map<PublicKey, std::optional<InstitutionId>> homes_;
  std::set<std::pair<InstitutionId, MemberId>> ids_;
};

}  // namespace

std::vector<PathStep> with_sides(std::span<const Hash> path, std::uint64_t index,
                                 std::uint64_t size) {
  std::vector<PathStep> out;
  for (const bool is_left : left_siblings(index, size)) {
    out.push_back({.side = is_left ? Side::left : Side::right, .hash = path[out.size()]});
  }
  return out;
}

Result<void> prove_signers(Evidence& evidence, const Chain& chain, const FactReader& reader) {
  return SignerProver(evidence, chain, reader).prove();
}

}  // namespace baolian::ledger
