#include <algorithm>
#include <set>
#include <utility>

#include "ledger/chain/log_proof.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/evidence_facts.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/members.h"
#include "ledger/trail.h"

namespace baolian::ledger {
namespace {

/// Whether the text begins like an evidence file and does not end like one.
bool is_cut(std::string_view file) {
  const bool begins =
      file.starts_with("{\n \"certificate\": {") || file.starts_with("{\n \"blocks\": [");
  return begins && !file.ends_with("\n}\n");
}

Result<void> check_path(const OperationProofs& proofs, const Header& header) {
  Hash root = merkle_leaf_hash(encode(proofs.leaf));
  for (const PathStep& step : proofs.path) {
    root = step.side == Side::left ? merkle_node_hash(step.hash, root)
                                   : merkle_node_hash(root, step.hash);
  }
  if (root == header.operations_root) return ok();
  return invalid_evidence("the path does not lead to the operations root");
}

/// Verifies one file. Each check adds a step; the first that fails is the last.
class Judge {
 public:
  Judge(const Genesis& genesis, const crypto::Verifier& verifier, const FactReader& reader)
      : genesis_(genesis), verifier_(verifier), reader_(reader) {}

  Verification judge(std::string_view file) {
    if (!run(file)) return std::move(out_);
    out_.ok = true;
    out_.verdict = Verdict::holds;
    out_.question_text = question_text();
    out_.words = evidence_.words;
    out_.limits = evidence_.limits;
    out_.facts = evidence_.facts;
    out_.question = evidence_.question;
    out_.shown = std::move(evidence_);
    speak_newest(out_.shown);
    return std::move(out_);
  }

 private:
  /// Always in texts version 1, because programs parse it.
  std::string question_text() const {
    Evidence question;
    question.header = evidence_.header;
    question.question = evidence_.question;
    return evidence_question(question, genesis_).en;
  }

  /// Replaces the texts by those of the newest version. If that fails, the evidence keeps its own
  /// texts: a valid file of version 1 stays valid.
  void speak_newest(Evidence& evidence) const {
    if (evidence.texts == kEvidenceVersionMax) return;
    const std::uint16_t texts = std::exchange(evidence.texts, kEvidenceVersionMax);
    auto facts = collect_facts(evidence, genesis_, reader_);
    if (!facts) {
      evidence.texts = texts;
      return;
    }
    evidence.facts = std::move(*facts);
    evidence.words = evidence_words(evidence, genesis_);
    evidence.limits = evidence_limits(evidence, genesis_);
  }

  bool run(std::string_view file) {
    const Result<void> is_read = read(file);
    return step("the file is an evidence file of version " + std::to_string(evidence_.texts),
                is_read) &&
           step("the file is in canonical form", canonical(file)) &&
           step("the file is of the chain of this genesis", same_chain()) &&
           step("the validators follow from the genesis", trail()) &&
           step("the certified header is of this chain and epoch",
                check_header(certified(), chain_, epoch_)) &&
           step("the certificate has enough valid signatures", certificate()) &&
           step("the proof's header belongs to the certified history", history()) && proofs() &&
           additions() && step("the facts are those of the proved operations", facts()) &&
           step("the words are those of the facts", words());
  }

  bool step(std::string what, Result<void> result) {
    const bool holds = result.has_value();
    out_.steps.push_back({.what = std::move(what),
                          .ok = holds,
                          .detail = holds ? std::exchange(detail_, {}) : result.error().context});
    return holds;
  }

  const Header& certified() const {
    return evidence_.certified_header ? *evidence_.certified_header : evidence_.header;
  }

  Result<void> read(std::string_view file) {
    const bool is_named = file.contains(kEvidenceFormat);
    auto evidence =
        is_named ? parse_evidence(file) : fail(Errc::bad_json, "this is no evidence file");
    if (!evidence) {
      if (evidence.error().code == Errc::unknown_version) {
        out_.verdict = Verdict::newer_version;
      } else if (is_cut(file)) {
        out_.verdict = Verdict::incomplete;
      } else if (!is_named) {
        out_.verdict = Verdict::no_evidence;
      }
      return evidence.error();
    }
    evidence_ = std::move(*evidence);
    detail_ = std::to_string(file.size()) + " bytes, question " +
              std::string(question_kind(evidence_.question));
    return ok();
  }

  Result<void> canonical(std::string_view file) const {
    if (evidence_text(evidence_) == file) return ok();
    return invalid_evidence("written again, the content gives other bytes than the file's");
  }

  Result<void> same_chain() {
    // If the file's header agrees with its chain id, the file is probably unchanged but of another
    // chain. This verdict stands until the ids are compared.
    if (evidence_.header.chain_id == evidence_.chain_id) out_.verdict = Verdict::other_genesis;
    TRY(check_genesis(genesis_));
    constexpr auto kToy = static_cast<std::uint8_t>(crypto::Algorithm::toy);
    if (genesis_.signature_algorithm == kToy && &verifier_ != &crypto::toy_verifier()) {
      return fail(Errc::genesis_invalid, "a genesis of the simulator proves nothing");
    }
    chain_ = chain_id_of(genesis_);
    if (evidence_.chain_id != chain_) {
      return fail(Errc::wrong_chain,
                  "the file names another chain id than the hash of this genesis");
    }
    out_.verdict = Verdict::changed;
    detail_ = chain_.hex();
    return ok();
  }

  Result<void> trail() {
    TRY(epoch_, follow_trail(genesis_, chain_, evidence_.trail, verifier_));
    detail_ = "epoch " + std::to_string(epoch_.epoch.value) + ", " +
              std::to_string(epoch_.validators.size()) + " validators";
    return ok();
  }

  Result<void> certificate() {
    TRY(check_certified(certified(), evidence_.certificate, chain_, epoch_, verifier_));
    const crypto::Quorum quorum{epoch_.validators.size()};
    detail_ = block_name(certified()) + ", " +
              std::to_string(evidence_.certificate.signatures.size()) + " of " +
              std::to_string(epoch_.validators.size()) + " validators, needed are " +
              std::to_string(quorum.quorum(epoch_.consensus_kind));
    return ok();
  }

  /// Checks the path from a lower header to the history root of the certified one.
  Result<void> check_below(const Header& header, const std::vector<Hash>& path,
                           const std::string& path_name) const {
    if (header.chain_id != chain_)
      return invalid_evidence(block_name(header) + " is of another chain");
    TRY(const Hash root, root_from_inclusion(merkle_leaf_hash(header_hash(header).view()),
                                             header.height.value, certified().height.value, path));
    if (root == certified().history_root) return ok();
    return invalid_evidence(path_name + " does not lead to the history root");
  }

  Result<void> history() {
    if (!evidence_.certified_header) {
      if (!evidence_.history.empty())
        return invalid_evidence("a header that is certified itself needs no history");
      detail_ = "it is the certified header";
      return ok();
    }
    TRY(check_below(evidence_.header, evidence_.history, "the path"));
    detail_ = block_name(evidence_.header) + " below " + block_name(certified());
    return ok();
  }

  bool proofs() {
    if (const auto* window = std::get_if<LogWindowProofs>(&evidence_.proofs)) {
      const auto& question = std::get<LogWindowQuestion>(evidence_.question);
      return step("the window of the log is complete and in order",
                  complete(question, window->window)) &&
             step("the operations are those that the entries name", operations(question, *window));
    }
    if (const auto* operation = std::get_if<OperationProofs>(&evidence_.proofs)) {
      return step(
          "the operation is under the operations root",
          operation_under_root(std::get<OperationQuestion>(evidence_.question), *operation));
    }
    const auto& state = std::get<StateProofs>(evidence_.proofs);
    return step("the value is under the state root",
                check_state_proof(evidence_.header.state_root,
                                  std::get<StateQuestion>(evidence_.question).key, state.value,
                                  state.state));
  }

  Result<void> complete(const LogWindowQuestion& question, const LogWindowProof& window) {
    const Header& header = evidence_.header;
    TRY(check_log_window(header.state_root, header.timestamp, question.log, question.from,
                         question.to, window));
    detail_ = std::to_string(entries_in_window(window, question.from, question.to).size()) +
              " of " + std::to_string(window.frontier.count) + " entries, " + block_name(header);
    return ok();
  }

  Result<void> operations(const LogWindowQuestion& question, const LogWindowProofs& proofs) {
    std::set<Hash> known;
    std::size_t next = 0;
    for (const LogEntry& entry : entries_in_window(proofs.window, question.from, question.to)) {
      if (!known.insert(entry.leaf_hash).second) continue;
      if (next == proofs.leaves.size()) return invalid_evidence("an operation is missing");
      if (merkle_leaf_hash(encode(proofs.leaves[next])) != entry.leaf_hash) {
        return invalid_evidence("operation " + std::to_string(next) +
                                " is not the one that its entry names");
      }
      ++next;
    }
    if (next != proofs.leaves.size())
      return invalid_evidence("there are operations that no entry names");
    detail_ = std::to_string(next) + " operations";
    return ok();
  }

  Result<void> operation_under_root(const OperationQuestion& question,
                                    const OperationProofs& proofs) {
    const OperationLeaf& leaf = proofs.leaf;
    if (leaf.tx_hash != question.tx_hash || leaf.op_index != question.op_index) {
      return invalid_evidence("the operation is not the one that was asked for");
    }
    TRY(check_path(proofs, evidence_.header));
    detail_ = block_name(evidence_.header);
    return ok();
  }

  /// Checks the optional parts: names of institutions, the statement on a person, and signers.
  bool additions() {
    const EvidenceAdditions& added = evidence_.added;
    return (!added.names || step("the names are those of the state", names(*added.names))) &&
           (!added.person || step("a bureau signed whose list this is", person(*added.person))) &&
           (evidence_.signers.blocks.empty() ||
            step("the members and questions are those of the chain", signers()));
  }

  /// Checks that a further header is the certified one or below it.
  Result<void> check_in_history(const Header& header, const std::vector<Hash>& path,
                                const std::string& path_name) const {
    if (header != certified()) return check_below(header, path, path_name);
    if (path.empty()) return ok();
    return invalid_evidence("a header that is certified itself needs no history");
  }

  Result<void> signers() {
    std::optional<Height> before;
    for (const ProvedBlock& block : evidence_.signers.blocks) {
      if (before && block.header.height <= *before) {
        return invalid_evidence("the blocks are out of order");
      }
      before = block.header.height;
      TRY(check_in_history(block.header, block.history, "the path of " + block_name(block.header)));
      for (const ProvedMember& one : block.members) {
        TRY(check_state_proof(block.header.state_root,
                              reader_.member_key(one.row.member.signing_key), encode(one.row),
                              one.state));
      }
      for (const OperationProofs& one : block.questions) TRY(check_path(one, block.header));
    }
    detail_ = std::to_string(evidence_.signers.blocks.size()) + " blocks";
    return ok();
  }

  Result<void> names(const NameProofs& names) {
    TRY(check_in_history(names.header, names.history, "the path of the names' block"));
    const Members known = first_members(genesis_);
    std::optional<InstitutionId> before;
    for (const NamedInstitution& one : names.institutions) {
      if (known.institution(one.id) || (before && !(*before < one.id)))
        return invalid_evidence("names are out of order, or of institutions of the genesis");
      before = one.id;
      TRY(check_state_proof(names.header.state_root, reader_.institution_key(one.id), one.value,
                            one.state));
      if (reader_.institution_name(one.value) != one.name)
        return invalid_evidence("an institution has another name in the state");
    }
    detail_ = std::to_string(names.institutions.size()) + " institutions";
    return ok();
  }

  Result<void> person(const PersonStatement& statement) {
    const auto* const window = std::get_if<LogWindowQuestion>(&evidence_.question);
    if (window == nullptr) return invalid_evidence("only the list of a person can name him");
    TRY(const InstitutionId by,
        check_person_statement(statement, window->log, genesis_, chain_, verifier_));
    detail_ = "stated by the institution " + by.hex();
    return ok();
  }

  Result<void> facts() {
    TRY(const std::vector<FactGroup> found, collect_facts(evidence_, genesis_, reader_));
    if (found != evidence_.facts)
      return invalid_evidence("the facts of the file are not those of the operations");
    return ok();
  }

  Result<void> words() {
    if (evidence_words(evidence_, genesis_) != evidence_.words) {
      return invalid_evidence("the words of the file are not those of its facts");
    }
    if (evidence_limits(evidence_, genesis_) != evidence_.limits) {
      return invalid_evidence("the limits of the file are not those of its kind");
    }
    return ok();
  }

  const Genesis& genesis_;
  const crypto::Verifier& verifier_;
  const FactReader& reader_;
  Verification out_;
  std::string detail_;
  Evidence evidence_;
  ChainId chain_;
  crypto::EpochRecord epoch_;
};

}  // namespace

Verification verify_evidence(std::string_view file, const Genesis& genesis,
                             const crypto::Verifier& verifier, const FactReader& reader) {
  return Judge(genesis, verifier, reader).judge(file);
}

}  // namespace baolian::ledger
