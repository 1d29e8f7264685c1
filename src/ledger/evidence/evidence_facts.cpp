#include "ledger/evidence/evidence_facts.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "ledger/chain/log_proof.h"
#include "ledger/evidence/evidence_signers.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/members.h"

namespace baolian::ledger {

Error invalid_evidence(std::string what) { return fail(Errc::evidence_invalid, std::move(what)); }

bool is_one_line(std::string_view text) {
  return is_utf8(text) && std::all_of(text.begin(), text.end(), [](char c) {
           return static_cast<unsigned char>(c) >= 0x20 && c != 0x7F;
         });
}

namespace {

bool is_fact_name(std::string_view name) {
  return !name.empty() && name.size() <= 64 && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.';
  });
}

Result<void> check_fact(const Fact& fact) {
  const bool is_short = fact.value.size() <= 2048 && fact.by.size() <= 512;
  if (is_fact_name(fact.name) && is_short && is_one_line(fact.value) && is_one_line(fact.by) &&
      is_enum_value<Label>(static_cast<std::uint64_t>(fact.label))) {
    return ok();
  }
  return invalid_evidence("a fact of the operation has no proper name, value or label");
}

Fact enforced(std::string_view name, std::string value) {
  return {.name = std::string(name), .value = std::move(value), .label = Label::enforced, .by = {}};
}

/// Refuses a leaf that contradicts itself. Only a bug of this program could have made one.
Result<void> check_leaf(const OperationLeaf& leaf, const Receipt& receipt) {
  const bool is_whole = leaf.op_index == kWholeTransaction;
  if (is_whole != (receipt.status == ReceiptStatus::transaction_rejected) ||
      is_whole != leaf.operation.empty()) {
    return invalid_evidence("a leaf says only in part that its whole transaction was rejected");
  }
  if ((receipt.status == ReceiptStatus::applied) != (receipt.code == 0)) {
    return invalid_evidence("a receipt's code contradicts its status");
  }
  return ok();
}

/// The facts that the ledger reads itself. Since texts version 2 the number of a kind is omitted if
/// the kind has a name, and a code if it is 0.
std::vector<Fact> frame_facts(const OperationLeaf& leaf, const std::optional<Operation>& operation,
                              const Receipt& receipt, bool has_kind, std::uint16_t texts) {
  std::vector<Fact> facts = {enforced("transaction", leaf.tx_hash.hex()),
                             enforced("sender", leaf.sender.hex())};
  if (operation && (texts == 1 || !has_kind)) {
    facts.push_back(enforced("operation_kind", std::to_string(operation->kind)));
  }
  facts.push_back(enforced("outcome", std::string(enum_name(receipt.status))));
  if (texts == 1 || receipt.code != 0) {
    facts.push_back(enforced("code", std::to_string(receipt.code)));
  }
  return facts;
}

/// The facts of every operation leaf, and those that the reader adds for its kind.
Result<std::vector<Fact>> leaf_facts(const OperationLeaf& leaf, const FactReader& reader,
                                     const FactForm& form, const Signers& signers) {
  const auto receipt = decode<Receipt>(leaf.receipt);
  if (!receipt)
    return invalid_evidence("the receipt of a leaf does not decode: " + receipt.error().context);
  TRY(check_leaf(leaf, *receipt));
  std::optional<Operation> operation;
  if (leaf.op_index != kWholeTransaction) {
    auto decoded = decode<Operation>(leaf.operation);
    if (!decoded)
      return invalid_evidence("the operation of a leaf does not decode: " +
                              decoded.error().context);
    operation = std::move(*decoded);
  }
  TRY(std::vector<Fact> more, reader.facts(leaf, form));
  if (form.texts >= 4 && operation) more = signers.attribute(leaf, *operation, std::move(more));
  const bool has_kind = !more.empty() && more.front().name == "operation";
  std::vector<Fact> facts = frame_facts(leaf, operation, *receipt, has_kind, form.texts);
  for (Fact& fact : more) {
    TRY(check_fact(fact));
    facts.push_back(std::move(fact));
  }
  return facts;
}

/// The form of facts about an operation at this height.
FactForm form_at(const Evidence& evidence, const Genesis& genesis, Height height) {
  FactForm form{.texts = evidence.texts,
                .utc_offset_minutes = genesis.utc_offset_minutes,
                .protocol_version = first_members(genesis).epoch().protocol_version};
  for (const EpochTransition& link : evidence.trail) {
    if (link.next.first_height <= height) form.protocol_version = link.next.protocol_version;
  }
  return form;
}

/// The facts of a group: those of the block, then those of the leaf that are about this line or
/// about no line.
std::vector<Fact> shown(TimeMs time, Height height, std::optional<std::uint16_t> line,
                        const FactForm& form, const std::vector<Fact>& of_leaf) {
  std::vector<Fact> facts = {
      enforced("block_height", std::to_string(height.value)),
      enforced("block_time", evidence_time(time, form.texts, form.utc_offset_minutes))};
  if (line && *line != 0) facts.push_back(enforced("line", std::to_string(*line)));
  for (const Fact& fact : of_leaf) {
    if (line && fact.line && *fact.line != *line) continue;
    facts.push_back(fact);
    facts.back().line.reset();
  }
  return facts;
}

Result<std::vector<FactGroup>> window_facts(const Evidence& evidence, const Genesis& genesis,
                                            const FactReader& reader, const Signers& signers) {
  const auto& question = std::get<LogWindowQuestion>(evidence.question);
  const auto* const proofs = std::get_if<LogWindowProofs>(&evidence.proofs);
  ASSERT(proofs != nullptr);
  std::map<Hash, std::uint32_t> leaf_of;
  for (std::size_t i = 0; i < proofs->leaves.size(); ++i) {
    leaf_of.emplace(merkle_leaf_hash(encode(proofs->leaves[i])), static_cast<std::uint32_t>(i));
  }
  std::vector<std::optional<std::vector<Fact>>> by_leaf(proofs->leaves.size());
  std::vector<FactGroup> groups;
  std::uint64_t index = first_index_in_window(proofs->window, question.from);
  for (const LogEntry& entry : entries_in_window(proofs->window, question.from, question.to)) {
    const auto leaf = leaf_of.find(entry.leaf_hash);
    if (leaf == leaf_of.end()) return invalid_evidence("the operation of an entry is missing");
    const FactForm form = form_at(evidence, genesis, entry.height);
    auto& facts = by_leaf[leaf->second];
    if (!facts) {
      TRY(facts.emplace(), leaf_facts(proofs->leaves[leaf->second], reader, form, signers));
    }
    groups.push_back({.entry = index++,
                      .leaf = leaf->second,
                      .facts = shown(entry.time, entry.height, entry.line, form, *facts)});
  }
  return groups;
}

/// Names of facts whose value is the id of an institution.
constexpr std::array<std::string_view, 19> kInstitutionFacts = {
    "attested_by", "brought_by",     "challenger", "confirmed_by", "countersigned_by", "custodian",
    "debtor",      "erased_by",      "flag_on",    "grantee",      "holder",           "insurer",
    "keeper",      "other_reporter", "publisher",  "reader",       "regulator",        "reporter",
    "via"};

}  // namespace

FactReader no_facts() {
  return {.facts = [](const OperationLeaf&, const FactForm&) -> Result<std::vector<Fact>> {
            return std::vector<Fact>{};
          },
          .institution_key = [](const InstitutionId& id) { return to_bytes(id.view()); },
          .institution_name = [](BytesView) { return std::optional<std::string>{}; },
          .member_key = [](const PublicKey& key) { return to_bytes(key.view()); },
          .signing_key = [](const StateReader&, const InstitutionId&,
                            const MemberId&) { return std::optional<PublicKey>{}; },
          .is_question = [](const OperationLeaf&) { return false; }};
}

Result<std::vector<FactGroup>> collect_facts(const Evidence& evidence, const Genesis& genesis,
                                             const FactReader& reader) {
  Signers signers(evidence, genesis);
  for (const ProvedBlock& block : evidence.signers.blocks) {
    const FactForm form = form_at(evidence, genesis, block.header.height);
    for (const OperationProofs& question : block.questions) {
      TRY(const std::vector<Fact> facts, leaf_facts(question.leaf, reader, form, signers));
      TRY(signers.add_question(question.leaf, facts));
    }
  }
  if (std::holds_alternative<LogWindowQuestion>(evidence.question)) {
    return window_facts(evidence, genesis, reader, signers);
  }
  std::vector<FactGroup> groups;
  if (const auto* proofs = std::get_if<OperationProofs>(&evidence.proofs)) {
    const Header& header = evidence.header;
    const FactForm form = form_at(evidence, genesis, header.height);
    TRY(const std::vector<Fact> of_leaf, leaf_facts(proofs->leaf, reader, form, signers));
    groups.push_back(
        {.entry = std::nullopt,
         .leaf = 0,
         .facts = shown(header.timestamp, header.height, std::nullopt, form, of_leaf)});
  }
  return groups;
}

bool is_institution_fact(std::string_view name) {
  return std::ranges::contains(kInstitutionFacts, name);
}

std::vector<InstitutionId> unnamed_institutions(const Evidence& evidence, const Genesis& genesis) {
  std::set<InstitutionId> out;
  for (const ProvedBlock& block : evidence.signers.blocks) {
    for (const ProvedMember& one : block.members) out.insert(one.row.institution);
  }
  for (const FactGroup& group : evidence.facts) {
    for (const Fact& fact : group.facts) {
      if (!is_institution_fact(fact.name)) continue;
      if (const auto id = InstitutionId::from_hex_text(fact.value)) out.insert(*id);
    }
  }
  for (const Institution& known : first_members(genesis).institutions()) out.erase(known.id);
  return {out.begin(), out.end()};
}

}  // namespace baolian::ledger
