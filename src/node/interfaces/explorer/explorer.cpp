#include "node/interfaces/explorer/explorer.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <memory>

#include "contracts/facts.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/evidence_report.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/services.h"

namespace baolian::node::explorer {
namespace {

constexpr std::size_t kBlocksOfPage = 20;

Result<void> await_block(const ApiCall& call, Height height) {
  const ledger::Chain& chain = call.services.chain;
  if (height <= chain.certified_height()) return ok();
  if (height <= chain.height()) return call.reach_certified(height, std::chrono::seconds(20));
  return fail(Errc::not_found, fmt::format("this node has no block {}; its newest is {}",
                                           height.value, chain.certified_height().value));
}

v1::ChainBlock block_row(const ledger::Chain& chain, Height height,
                         const ledger::SharedLeaves& leaves) {
  v1::ChainBlock out{.height = height};
  if (const auto header = chain.header(height)) {
    out.hash = ledger::header_hash(*header);
    out.time_ms = header->timestamp;
  }
  if (leaves) out.operation_count = leaves->size();
  return out;
}

Result<v1::ListChainBlocks::Out> list_blocks(const ApiCall& call,
                                             const v1::ListChainBlocks::In& in) {
  const ledger::Chain& chain = call.services.chain;
  v1::ListChainBlocks::Out out;
  std::uint64_t left = std::min(in.from.value_or(UINT64_MAX), chain.certified_height().value) + 1;
  while (left > 0 && out.blocks.size() < kBlocksOfPage) {
    const Height height{--left};
    TRY(const auto leaves, leaves_if_kept(chain, height));
    out.blocks.push_back(block_row(chain, height, leaves));
  }
  if (left > 0) out.next_from = left - 1;
  return out;
}

/// A node does not keep every certificate. The next one covers the blocks below it.
void add_signers(const Services& services, v1::ShowChainBlock::Out& out) {
  const ledger::Chain& chain = services.chain;
  const ledger::Members members = services.members();
  for (Height at = std::max(out.block.height, chain.base()); at <= chain.certified_height(); ++at) {
    const auto certificate = chain.certificate(at);
    if (!certificate) continue;
    const auto epoch = chain.epoch(certificate->epoch);
    if (!epoch) return;
    out.certified_at = at;
    out.validators = epoch->validators.size();
    for (const crypto::IndexedSignature& one : certificate->signatures) {
      const PublicKey& key = epoch->validators[one.validator];
      const auto home = members.home_of(key);
      out.signers.push_back(home ? home->name : key.hex());
    }
    std::ranges::sort(out.signers);
    return;
  }
}

Result<v1::ShowChainBlock::Out> show_block(const ApiCall& call, const v1::ShowChainBlock::In& in) {
  const ledger::Chain& chain = call.services.chain;
  const Height height{in.height.value_or(chain.certified_height().value)};
  TRY(await_block(call, height));
  TRY(const auto leaves, leaves_if_kept(chain, height));
  v1::ShowChainBlock::Out out{.block = block_row(chain, height, leaves)};
  if (const auto header = chain.header(height); header && height.value > 0) {
    out.parent_hash = header->parent_hash;
    add_signers(call.services, out);
  }
  for (std::uint64_t index = in.from; leaves && index < leaves->size(); ++index) {
    if (out.operations.size() == kOperationsOfPage) {
      out.next_from = index;
      break;
    }
    TRY(auto one, visible_operation(call, height, index, (*leaves)[index]));
    if (one) {
      out.operations.push_back(std::move(*one));
    } else {
      ++out.withheld;
    }
  }
  return out;
}

Result<v1::ChainOperation> operation_row_of(const Services& services, Height height,
                                            std::uint64_t index,
                                            const ledger::OperationLeaf& leaf) {
  TRY(const ledger::OperationRow row, ledger::operation_row(leaf));
  const std::string kind(contracts::kind_name(row.kind));
  const ledger::TwoTexts title =
      kind.empty() ? ledger::TwoTexts{"not executed", "未执行"}
                   : ledger::Speaker(ledger::kEvidenceVersionMax).value_or("operation", kind, kind);
  const auto sender = member_of_key(services.state(), leaf.sender);
  return v1::ChainOperation{
      .height = height,
      .leaf = index,
      .transaction = leaf.tx_hash,
      .kind = kind,
      .title = {title.zh, title.en},
      .sender_name =
          sender ? institution_name(services.state(), sender->institution) : leaf.sender.hex(),
      .is_applied = row.status == ledger::ReceiptStatus::applied};
}

/// The reports of both languages have the same rows and facts.
void add_words(const ledger::Evidence& evidence, const ledger::Genesis& genesis,
               v1::ShowChainOperation::Out& out) {
  const ledger::EvidenceReport zh(evidence, genesis, ledger::Language::zh);
  const ledger::EvidenceReport en(evidence, genesis, ledger::Language::en);
  const auto rows_zh = zh.rows();
  const auto rows_en = en.rows();
  for (std::size_t i = 0; !rows_en.empty() && i < ledger::EvidenceReport::kColumns; ++i) {
    if (rows_en[0][i].empty() || rows_en[0][i] == "-") continue;
    out.summary.push_back({{zh.headings()[i], en.headings()[i]}, {rows_zh[0][i], rows_en[0][i]}});
  }
  const auto facts_zh = zh.facts();
  const auto facts_en = en.facts();
  for (std::size_t i = 0; !facts_en.empty() && i < facts_en[0].size(); ++i) {
    out.facts.push_back({facts_zh[0][i], facts_en[0][i]});
  }
}

std::vector<Hash> searchable_ids(const ledger::Evidence& evidence) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"transaction", "claim", "claim_filed", "claim_opened", "record", "consent", "basis_id",
       "policy", "encounter", "product", "catalog", "proposal", "member", "employee"});
  std::vector<Hash> out;
  for (const ledger::FactGroup& group : evidence.facts) {
    for (const ledger::Fact& fact : group.facts) {
      // A version may follow the id.
      const auto id = Hash::from_hex_text(fact.value.substr(0, 2 * Hash::kSize));
      if (id && std::ranges::count(kNames, fact.name) > 0) out.push_back(*id);
    }
  }
  return out;
}

Result<v1::ShowChainOperation::Out> show_operation(const ApiCall& call,
                                                   const v1::ShowChainOperation::In& in) {
  const ledger::Chain& chain = call.services.chain;
  const Height height{in.height};
  TRY(await_block(call, height));
  TRY(const ledger::EvidenceDraft draft,
      ledger::draft_operation_evidence(chain, height, static_cast<std::uint32_t>(in.leaf),
                                       contracts::fact_reader(), ledger::kEvidenceVersionMax));
  TRY(call.node.admit_operation(draft.facts()));
  TRY(await_block(call, draft.at()));
  TRY(const std::string file, ledger::finish_evidence(chain, draft));
  TRY(const ledger::Evidence evidence, ledger::parse_evidence(file));
  v1::ShowChainOperation::Out out;
  TRY(out.operation, operation_row_of(call.services, height, in.leaf,
                                      std::get<ledger::OperationProofs>(evidence.proofs).leaf));
  add_words(evidence, chain.genesis(), out);
  out.ids = searchable_ids(evidence);
  return out;
}

}  // namespace

Result<ledger::SharedLeaves> leaves_if_kept(const ledger::Chain& chain, Height height) {
  if (height.value > 0 && height <= chain.base()) return ledger::SharedLeaves{};
  auto leaves = chain.read_leaves(height);
  if (leaves) return std::make_shared<const std::vector<ledger::OperationLeaf>>(std::move(*leaves));
  if (leaves.error().code == Errc::pruned) return ledger::SharedLeaves{};
  return leaves.error();
}

Result<std::optional<v1::ChainOperation>> visible_operation(const ApiCall& call, Height height,
                                                            std::uint64_t index,
                                                            const ledger::OperationLeaf& leaf) {
  TRY(v1::ChainOperation row, operation_row_of(call.services, height, index, leaf));
  const ledger::FactForm form{
      .texts = ledger::kEvidenceVersionMax,
      .protocol_version = call.services.chain.epoch_at(height).protocol_version};
  // Drafting the evidence would read the whole block again for each operation.
  std::vector<ledger::FactGroup> groups(1);
  TRY(groups[0].facts, contracts::read_facts(leaf, form));
  groups[0].facts.push_back({.name = "sender", .value = leaf.sender.hex()});
  groups[0].facts.push_back({.name = "outcome", .value = row.is_applied ? "applied" : "rejected"});
  if (!call.node.admit_operation(groups)) return std::optional<v1::ChainOperation>{};
  return std::optional{std::move(row)};
}

std::vector<ApiRoute> explorer_routes(HashIndex& index) {
  return {v1::route<v1::ListChainBlocks>(list_blocks), v1::route<v1::ShowChainBlock>(show_block),
          v1::route<v1::ShowChainOperation>(show_operation),
          v1::route<v1::SearchChain>(std::bind_front(search_chain, std::ref(index)))};
}

}  // namespace baolian::node::explorer
