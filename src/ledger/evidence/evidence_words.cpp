#include <algorithm>
#include <set>

#include "crypto/hash.h"
#include "crypto/validator_set.h"
#include "ledger/evidence/evidence_speaker.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

Sentence say_group(const Speaker& speaker, const FactGroup& group) {
  TwoTexts facts;
  for (const Fact& fact : group.facts) {
    const Sentence piece = speaker.say_fact(
        fact, speaker.value_or(fact.name, fact.value, quoted_unless_plain(fact.value)),
        speaker.value_or("by", fact.by, quoted_unless_plain(fact.by)));
    facts.en += (facts.en.empty() ? "" : "; ") + piece.en;
    facts.zh += (facts.zh.empty() ? "" : "；") + piece.zh;
  }
  return speaker.say(group.entry ? 30 : 31,
                     {{"entry", std::to_string(group.entry.value_or(0))}, {"facts", facts}});
}

struct Words {
  const Evidence& evidence;
  const Genesis& genesis;
  Speaker speaker{evidence.texts};

  std::string time(TimeMs ms) const {
    return evidence_time(ms, evidence.texts, genesis.utc_offset_minutes);
  }

  /// The bounds of a window with milliseconds, because no other sentence contains them.
  std::string exact_time(TimeMs ms) const {
    return evidence.texts == 1 ? time(ms) : exact_chain_time(ms, genesis.utc_offset_minutes);
  }

  Sentence question(const LogWindowQuestion& q) const {
    const auto log = speaker.value("log", enum_name(q.log.kind));
    ASSERT(log.has_value());
    return speaker.say(1, {{"log", *log},
                           {"id", q.log.id.hex()},
                           {"from", exact_time(q.from)},
                           {"to", exact_time(q.to)}});
  }
  Sentence question(const OperationQuestion& q) const {
    return speaker.say(q.op_index == kWholeTransaction ? 3 : 2,
                       {{"tx_hash", q.tx_hash.hex()}, {"op_index", std::to_string(q.op_index)}});
  }
  Sentence question(const StateQuestion& q) const {
    return speaker.say(
        4, {{"key", to_hex(q.key)}, {"height", std::to_string(evidence.header.height.value)}});
  }

  /// The record of the certificate's epoch, which is the last one of the trail.
  const crypto::EpochRecord& epoch() const {
    return evidence.trail.empty() ? first_members(genesis).epoch() : evidence.trail.back().next;
  }

  /// Whether an epoch before the certificate's used Raft. Requires: the trail is not empty.
  bool has_earlier_raft() const {
    const auto is_raft = [](const crypto::EpochRecord& record) {
      return record.consensus_kind == crypto::ConsensusKind::raft;
    };
    return is_raft(first_members(genesis).epoch()) ||
           std::any_of(evidence.trail.begin(), evidence.trail.end() - 1,
                       [&](const EpochTransition& link) { return is_raft(link.next); });
  }

  /// The number of signers that are nodes of the genesis, and the number of their institutions. An
  /// institution can sign with several nodes.
  std::pair<std::size_t, std::size_t> homes_of_signers() const {
    std::set<PublicKey> signers;
    for (const crypto::IndexedSignature& signature : evidence.certificate.signatures) {
      if (signature.validator >= epoch().validators.size()) continue;
      signers.insert(epoch().validators[signature.validator]);
    }
    std::size_t known = 0;
    std::size_t institutions = 0;
    for (const Institution& institution : first_members(genesis).institutions()) {
      const auto own =
          std::count_if(institution.nodes.begin(), institution.nodes.end(),
                        [&](const Node& node) { return signers.contains(node.consensus_key); });
      known += static_cast<std::size_t>(own);
      if (own > 0) ++institutions;
    }
    return {known, institutions};
  }

  void chain(std::vector<Sentence>& out) const {
    const auto [known, institutions] = homes_of_signers();
    const Header& certified =
        evidence.certified_header ? *evidence.certified_header : evidence.header;
    const crypto::Quorum quorum{epoch().validators.size()};
    const bool is_raft = epoch().consensus_kind == crypto::ConsensusKind::raft;
    out.push_back(speaker.say(is_raft ? 11 : 10,
                              {{"height", std::to_string(certified.height.value)},
                               {"time", time(certified.timestamp)},
                               {"chain", in_quotes(genesis.name)},
                               {"chain_id", evidence.chain_id.hex()},
                               {"signers", std::to_string(evidence.certificate.signatures.size())},
                               {"validators", std::to_string(quorum.validator_count)},
                               {"quorum", std::to_string(quorum.quorum(epoch().consensus_kind))},
                               {"known", std::to_string(known)},
                               {"institutions", std::to_string(institutions)}}));
    if (!evidence.certified_header) return;
    out.push_back(speaker.say(12, {{"height", std::to_string(evidence.header.height.value)},
                                   {"time", time(evidence.header.timestamp)}}));
  }

  Sentence answer(const LogWindowProofs& proofs) const {
    if (proofs.window.frontier.count == 0) {
      return speaker.say(27, {{"height", std::to_string(evidence.header.height.value)},
                              {"id", std::get<LogWindowQuestion>(evidence.question).log.id.hex()}});
    }
    const std::size_t count = evidence.facts.size();
    return speaker.say(count > 0 ? 20 : 21, {{"count", std::to_string(count)}});
  }
  Sentence answer(const OperationProofs& proofs) const {
    const auto receipt = decode<Receipt>(proofs.leaf.receipt);
    ASSERT(receipt.has_value());  // collect_facts() has decoded it
    const auto number =
        static_cast<std::uint16_t>(22 + static_cast<std::uint16_t>(receipt->status));
    return speaker.say(number, {{"code", std::to_string(receipt->code)}});
  }
  Sentence answer(const StateProofs& proofs) const {
    if (!proofs.value) return speaker.say(26);
    return speaker.say(25, {{"bytes", std::to_string(proofs.value->size())},
                            {"algorithm", std::string(crypto::facts_of(crypto::suite()).hash_name)},
                            {"hash", crypto::digest(*proofs.value).hex()}});
  }
};

}  // namespace

bool is_of_subject(LogKind kind) {
  return kind == LogKind::reads_of_subject || kind == LogKind::denials_of_subject ||
         kind == LogKind::consents_of_subject;
}

bool is_of_amounts(LogKind kind) {
  return kind == LogKind::claim || kind == LogKind::claims_of_insurer ||
         kind == LogKind::payouts_of_insurer;
}

std::size_t count_erasures(const Evidence& evidence) {
  if (evidence.texts < 4) return 0;
  return static_cast<std::size_t>(std::ranges::count_if(evidence.facts, [](const FactGroup& group) {
    return find_fact(group, "erasure") != nullptr;
  }));
}

Sentence evidence_question(const Evidence& evidence, const Genesis& genesis) {
  const Words words{.evidence = evidence, .genesis = genesis};
  return std::visit([&](const auto& question) { return words.question(question); },
                    evidence.question);
}

std::vector<Sentence> evidence_words(const Evidence& evidence, const Genesis& genesis) {
  const Words words{.evidence = evidence, .genesis = genesis};
  std::vector<Sentence> out;
  if (evidence.texts >= 2) out = evidence_summary(evidence, genesis);
  out.push_back(evidence_question(evidence, genesis));
  words.chain(out);
  if (evidence.texts >= 2) return out;
  out.push_back(
      std::visit([&](const auto& proofs) { return words.answer(proofs); }, evidence.proofs));
  for (const FactGroup& group : evidence.facts) out.push_back(say_group(words.speaker, group));
  return out;
}

std::vector<Sentence> evidence_limits(const Evidence& evidence, const Genesis& genesis) {
  const Words words{.evidence = evidence, .genesis = genesis};
  std::vector<Sentence> out;
  const auto say = [&](std::uint16_t number, const TextArguments& arguments = {}) {
    out.push_back(words.speaker.say(number, arguments));
  };
  say(60);
  if (const auto* window = std::get_if<LogWindowQuestion>(&evidence.question)) {
    say(61);
    say(62, {{"from", words.time(window->from)}, {"to", words.time(window->to)}});
    const bool is_named = evidence.added.person.has_value();
    if (is_of_subject(window->log.kind) && !is_named) say(70);
    if (is_named) say(74);
    if (is_of_subject(window->log.kind) && words.epoch().protocol_version >= 3) say(77);
    if (evidence.texts >= 2 && is_of_amounts(window->log.kind)) say(75);
  } else if (std::holds_alternative<OperationQuestion>(evidence.question)) {
    say(63);
  } else {
    say(64, {{"height", std::to_string(evidence.header.height.value)}});
  }
  const auto is_report = [](const FactGroup& group) {
    return find_fact(group, "report_number") != nullptr;
  };
  if (std::ranges::any_of(evidence.facts, is_report)) say(78);
  if (count_erasures(evidence) > 0) say(79);
  const auto is_export = [](const FactGroup& group) { return find_fact(group, "home") != nullptr; };
  if (evidence.texts >= 4 && std::ranges::any_of(evidence.facts, is_export)) say(80);
  say(65);
  if (!std::holds_alternative<StateQuestion>(evidence.question)) say(71);
  say(66);
  say(genesis.subject_id_scheme == 0 ? 67 : 76);
  const crypto::Quorum quorum{words.epoch().validators.size()};
  const bool is_raft = words.epoch().consensus_kind == crypto::ConsensusKind::raft;
  say(is_raft ? 69 : 68, {{"faulty", std::to_string(quorum.faulty_max())},
                          {"validators", std::to_string(quorum.validator_count)}});
  if (evidence.trail.empty()) return out;
  say(72, {{"changes", std::to_string(evidence.trail.size())}});
  if (words.has_earlier_raft()) say(73);
  return out;
}

}  // namespace baolian::ledger
