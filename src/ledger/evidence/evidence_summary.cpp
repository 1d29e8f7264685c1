/// The five lines at the beginning of evidence since version 2.
#include <set>

#include "crypto/hash.h"
#include "ledger/evidence/evidence_directory.h"
#include "ledger/evidence/evidence_speaker.h"
#include "ledger/evidence/evidence_texts.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

/// Counts accesses: the entries granted, released and received of one grant count once.
std::size_t count_rows(const std::vector<FactGroup>& facts) {
  std::set<std::string> grants;
  std::size_t others = 0;
  for (const FactGroup& group : facts) {
    const Fact* const grant = find_fact(group, "grant");
    if (grant == nullptr) {
      ++others;
    } else {
      grants.insert(grant->value);
    }
  }
  return others + grants.size();
}

class Summary {
 public:
  Summary(const Evidence& evidence, const Genesis& genesis)
      : evidence_(evidence),
        genesis_(genesis),
        directory_(genesis, evidence),
        speaker_(evidence.texts) {}

  std::vector<Sentence> lines() {
    std::visit([this](const auto& question) { add(question); }, evidence_.question);
    return std::move(out_);
  }

 private:
  void say(std::uint16_t number, const TextArguments& arguments = {}) {
    out_.push_back(speaker_.say(number, arguments));
  }
  std::string time(TimeMs ms) const {
    return evidence_time(ms, evidence_.texts, genesis_.utc_offset_minutes);
  }

  // ---- logs

  void add(const LogWindowQuestion& question) {
    const std::size_t rows = count_rows(evidence_.facts);
    const auto log = speaker_.value("log", enum_name(question.log.kind));
    ASSERT(log.has_value());
    if (const std::size_t erasures = count_erasures(evidence_); erasures > 0) {
      say(109, {{"log", *log},
                {"rows", std::to_string(rows - erasures)},
                {"erasures", std::to_string(erasures)}});
    } else {
      say(rows > 0 ? 101 : 102, {{"log", *log}, {"rows", std::to_string(rows)}});
    }
    const bool is_known = say_whose(question.log);
    const bool is_from_start = question.from <= genesis_.created;
    say(is_from_start ? 122 : 121, {{"from", time(question.from)}, {"to", time(question.to)}});
    const bool is_unused = std::get<LogWindowProofs>(evidence_.proofs).window.frontier.count == 0;
    say(completeness(question.log.kind, is_unused && !is_known));
    say(not_proved(question.log.kind));
  }

  /// A bill belongs to its person's lists only since its first claim. An authority that hands out
  /// letters or opens decisions holds no bill, so the chain does not name its staff.
  std::uint16_t completeness(LogKind kind, bool may_be_mistyped) const {
    const bool lacks_bills =
        kind == LogKind::reads_of_subject || kind == LogKind::denials_of_subject;
    const crypto::EpochRecord& epoch =
        evidence_.trail.empty() ? first_members(genesis_).epoch() : evidence_.trail.back().next;
    if (is_of_subject(kind) && epoch.protocol_version >= 3) return lacks_bills ? 139 : 140;
    if (lacks_bills && evidence_.texts >= 3) return may_be_mistyped ? 136 : 135;
    if (may_be_mistyped) return 132;
    if (kind == LogKind::reads_of_record && evidence_.texts >= 3) return 137;
    return kind == LogKind::reads_at_institution && evidence_.texts >= 3 ? 138 : 131;
  }

  /// Returns: whether the log's id is known to be in use: that of alarms, of a known institution,
  /// or of a person in a statement.
  bool say_whose(const LogId& log) {
    switch (log.kind) {
      case LogKind::alarms:
        say(117, {{"chain", in_quotes(genesis_.name)}});
        return true;
      case LogKind::reads_of_record:
        say(112, {{"id", log.id.hex()}});
        return false;
      case LogKind::claim:
        say(113, {{"id", log.id.hex()}});
        return false;
      case LogKind::reads_of_subject:
      case LogKind::denials_of_subject:
      case LogKind::consents_of_subject:
        return say_person(log);
      case LogKind::reads_by_institution:
      case LogKind::reads_at_institution:
      case LogKind::denials_by_institution:
      case LogKind::claims_of_insurer:
      case LogKind::reports_of_institution:
      case LogKind::payouts_of_insurer:
        break;
    }
    return say_institution(InstitutionId::from(log.id.view()), log.id.hex());
  }

  bool say_institution(const InstitutionId& id, const std::string& otherwise) {
    const std::string* const name = directory_.find_institution(id);
    if (name == nullptr) {
      say(118, {{"id", otherwise}});
    } else {
      say(111, {{"name", *name}});
    }
    return name != nullptr;
  }

  bool say_person(const LogId& log) {
    const auto& person = evidence_.added.person;
    if (!person) {
      say(114, {{"id", log.id.hex()}});
      return false;
    }
    const auto* const signer = directory_.find_member(person->link.signer);
    const std::string* const name =
        signer == nullptr ? nullptr : directory_.find_institution(signer->institution);
    say(person->number ? 115 : 116,
        {{"number", person->number ? quoted_unless_plain(person->number->number) : std::string()},
         {"name", name == nullptr ? person->link.signer.hex() : *name},
         {"time", time(person->link.made_at)}});
    return true;
  }

  static std::uint16_t not_proved(LogKind kind) {
    switch (kind) {
      case LogKind::payouts_of_insurer:
        return 142;
      case LogKind::claim:
      case LogKind::claims_of_insurer:
      case LogKind::reports_of_institution:
        return 143;
      case LogKind::consents_of_subject:
        return 144;
      case LogKind::alarms:
        return 145;
      case LogKind::reads_of_record:
      case LogKind::reads_of_subject:
      case LogKind::reads_by_institution:
      case LogKind::reads_at_institution:
      case LogKind::denials_of_subject:
      case LogKind::denials_by_institution:
        break;
    }
    return 141;
  }

  // ---- operations and state values

  void say_moment() {
    say(123, {{"time", time(evidence_.header.timestamp)},
              {"height", std::to_string(evidence_.header.height.value)}});
  }

  /// The texts of a code; the code itself if it has none.
  TwoTexts reason(const FactGroup& group) const {
    for (const std::string_view name : {"denied_because", "code_name", "code"}) {
      const Fact* const code = find_fact(group, name);
      if (code != nullptr) return speaker_.value_or("reason", code->value, code->value);
    }
    return {};
  }

  TwoTexts operation(const FactGroup& group) const {
    if (const Fact* const name = find_fact(group, "operation")) {
      // Published files about a refused report have no words for it.
      if (name->value == "records.report" && find_fact(group, "code") != nullptr) {
        return {name->value, name->value};
      }
      return speaker_.value_or("operation", name->value, name->value);
    }
    const Fact* const kind = find_fact(group, "operation_kind");
    const Sentence text = speaker_.say(148, {{"kind", kind == nullptr ? "-" : kind->value}});
    return {text.en, text.zh};
  }

  void add(const OperationQuestion& question) {
    ASSERT(evidence_.facts.size() == 1);
    const FactGroup& group = evidence_.facts.front();
    std::uint16_t number = 103;
    if (find_fact(group, "denied_because") != nullptr) number = 108;
    if (find_fact(group, "code") != nullptr) number = 104;
    if (question.op_index == kWholeTransaction) number = 105;
    say(number, {{"operation", operation(group)}, {"reason", reason(group)}});
    const PublicKey& sender = std::get<OperationProofs>(evidence_.proofs).leaf.sender;
    const auto* const member = directory_.find_member(sender);
    if (member == nullptr) {
      say(118, {{"id", sender.hex()}});
    } else {
      say_institution(member->institution, sender.hex());
    }
    say_moment();
    say(133);
    say(146);
  }

  void add(const StateQuestion& question) {
    const auto& value = std::get<StateProofs>(evidence_.proofs).value;
    if (value) {
      say(106, {{"bytes", std::to_string(value->size())},
                {"algorithm", std::string(crypto::facts_of(crypto::suite()).hash_name)},
                {"hash", crypto::digest(*value).hex()}});
    } else {
      say(107);
    }
    say(119, {{"key", to_hex(question.key)}});
    say_moment();
    say(134);
    say(147);
  }

  const Evidence& evidence_;
  const Genesis& genesis_;
  Directory directory_;
  Speaker speaker_;
  std::vector<Sentence> out_;
};

}  // namespace

std::vector<Sentence> evidence_summary(const Evidence& evidence, const Genesis& genesis) {
  return Summary(evidence, genesis).lines();
}

}  // namespace baolian::ledger
