#include "node/audit/person/answer_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "contracts/facts.h"
#include "contracts/state.h"
#include "crypto/hash.h"
#include "ledger/evidence/evidence_directory.h"
#include "ledger/json.h"
#include "ledger/members.h"

namespace baolian::node {
namespace {

using ledger::invalid_evidence;

Result<std::string> proved_authority(const ledger::Genesis& genesis,
                                     const ledger::Evidence& evidence, const InstitutionId& id) {
  const auto may_sign = [](ledger::InstitutionKind kind) {
    return kind == ledger::InstitutionKind::medical_insurance ||
           kind == ledger::InstitutionKind::regulator;
  };
  const auto founders = ledger::first_members(genesis);
  for (const ledger::Institution& one : founders.institutions()) {
    if (one.id == id && std::ranges::any_of(one.kinds, may_sign)) return one.name;
  }
  const ledger::NameProofs later = evidence.added.names.value_or(ledger::NameProofs{});
  for (const ledger::NamedInstitution& one : later.institutions) {
    const auto state = decode<contracts::InstitutionState>(one.value);
    if (one.id == id && state && std::ranges::any_of(state->kinds, may_sign)) return one.name;
  }
  return invalid_evidence("the signer is of no bureau or regulator");
}

/// The chain accepted this statement from this key, so the key was valid when it signed.
Result<std::string> check_answer_signer(const AnswerFile& file, const ledger::Evidence& question,
                                        const ledger::Genesis& genesis) {
  const auto* const proofs = std::get_if<ledger::OperationProofs>(&question.proofs);
  const Hash id = answer_id(file.statement);
  const KeptQuestion kept = question_for_file(id);
  const auto recorded = crypto::commit(crypto::domain::kSalted, kept.salt, encode(kept.question));
  const auto records_it = [&](const ledger::Fact& fact) {
    return fact.name == "query_commitment" && fact.value == recorded.hex();
  };
  if (proofs == nullptr || question.facts.empty() ||
      std::ranges::none_of(question.facts.front().facts, records_it)) {
    return invalid_evidence("the first part does not record this statement");
  }
  const ledger::Directory directory(genesis, question);
  const auto* const signer = directory.find_member(proofs->leaf.sender);
  if (signer == nullptr || std::ranges::count(signer->roles, ledger::Role::gateway) == 0) {
    return invalid_evidence("no gateway sent the question");
  }
  if (!crypto::verifier().verify(proofs->leaf.sender, answer_signed_bytes(id), file.signature)) {
    return invalid_evidence("the signature of the statement is not valid");
  }
  return proved_authority(genesis, question, signer->institution);
}

Result<void> check_answer_file(std::string_view text, const ledger::Genesis& genesis,
                               VerifiedAnswer& out) {
  TRY(const auto parsed, ledger::parse_json_text(text, {.bytes_max = ledger::kEvidenceBytesMax}));
  TRY(out.file, ledger::from_json_form<AnswerFile>(parsed));
  const AnswerFile& file = out.file;
  if (file.format != kAnswerFormat) return invalid_evidence("the file has another format");
  if (file.parts.size() != file.statement.parts.size() + 1)
    return invalid_evidence("a part was removed or added");
  std::set<Hash> visits;
  for (std::size_t i = 0; i < file.parts.size(); ++i) {
    const auto& part = out.parts.emplace_back(ledger::verify_evidence(
        file.parts[i], genesis, crypto::verifier(), contracts::fact_reader()));
    if (!part.ok) {
      if (i == 0 && part.verdict == ledger::Verdict::other_genesis)
        out.whole.verdict = part.verdict;
      return invalid_evidence(fmt::format("part {}: {}", i + 1, part.steps.back().detail));
    }
    if (i > 0 && part_name(part.question) != file.statement.parts[i - 1].proves) {
      return invalid_evidence(fmt::format("part {} is not the one that was signed", i + 1));
    }
    const auto* const list = std::get_if<ledger::LogWindowQuestion>(&part.question);
    if (list != nullptr && list->log.kind == ledger::LogKind::denials_of_subject)
      visits.insert(list->log.id);
  }
  TRY(out.authority, check_answer_signer(file, out.parts.front().shown, genesis));
  if (visits.size() != file.statement.visits) return invalid_evidence("a visit has no list");
  if (file.person && crypto::commit(crypto::domain::kSubject, file.person->salt,
                                    as_bytes(file.person->number)) != file.statement.person) {
    return invalid_evidence("the number of the person is not the one that was signed");
  }
  return ok();
}

}  // namespace

std::string part_name(const ledger::EvidenceQuestion& question) {
  if (const auto* const list = std::get_if<ledger::LogWindowQuestion>(&question)) {
    return fmt::format("{}/{}/{}/{}", enum_name(list->log.kind), list->log.id.hex(),
                       list->from.value, list->to.value);
  }
  const auto* const one = std::get_if<ledger::OperationQuestion>(&question);
  return one == nullptr ? "state" : fmt::format("{}/{}", one->tx_hash.hex(), one->op_index);
}

Hash answer_id(const AnswerStatement& statement) { return crypto::digest(encode(statement)); }

KeptQuestion question_for_file(const Hash& id) {
  // Nobody can guess the id, because the statement has a salted commitment.
  return {{}, {{}, "evidence-file", {}, {}}, Salt::from(id.view())};
}

Bytes answer_signed_bytes(const Hash& id) {
  Bytes out = to_bytes("baolian answer 1");
  append(out, id.view());
  return out;
}

bool is_answer_file(std::string_view text) {
  // A member's text in other evidence can have the same word, but not behind this key.
  constexpr std::string_view kKey = "\"format\"";
  const std::size_t key = text.find(kKey);
  if (key == std::string_view::npos) return false;
  const std::size_t value = text.find_first_not_of(" \t\r\n:\"", key + kKey.size());
  return value != std::string_view::npos && text.substr(value).starts_with(kAnswerFormat);
}

VerifiedAnswer verify_answer(std::string_view text, const ledger::Genesis& genesis) {
  VerifiedAnswer out;
  const Result<void> checked = check_answer_file(text, genesis, out);
  out.whole.ok = checked.has_value();
  if (checked) {
    out.whole.verdict = ledger::Verdict::holds;
  } else if (checked.error().code == Errc::unknown_version) {
    out.whole.verdict = ledger::Verdict::newer_version;
  }
  out.whole.steps.push_back({"an authority signed these parts and rows", out.whole.ok,
                             checked ? out.authority : checked.error().context});
  return out;
}

}  // namespace baolian::node
