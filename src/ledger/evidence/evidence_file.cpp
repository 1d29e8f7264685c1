#include "ledger/evidence/evidence_file.h"

#include <utility>

#include "ledger/json.h"

namespace baolian::ledger {
namespace {

constexpr std::array<std::string_view, 3> kQuestionKinds = {"log_window", "operation", "state"};

/// Moves a member out of an object, so that the rest can be read strictly.
Result<Json> take(Json& object, const char* key) {
  const auto found = object.find(key);
  if (found == object.end()) return fail(Errc::bad_json, std::string(key) + ": missing");
  Json value = std::move(*found);
  object.erase(found);
  return value;
}

template <typename Question, typename Proofs>
Result<void> read_kind(const Json& question, const Json& proofs, Evidence& out) {
  TRY(out.question, from_json_form<Question>(question));
  TRY(out.proofs, from_json_form<Proofs>(proofs));
  return ok();
}

/// The file's version. Returns: Errc::unknown_version for one above kEvidenceVersionMax.
Result<std::uint16_t> take_version(Json& object) {
  TRY(const Json format, take(object, "format"));
  if (format != kEvidenceFormat) return fail(Errc::bad_json, "format: this is no evidence file");
  TRY(const Json version, take(object, "version"));
  if (!version.is_number_unsigned() || version < 1) {
    return fail(Errc::bad_json, "version: expected a number from 1 on");
  }
  if (version > kEvidenceVersionMax) {
    return fail(Errc::unknown_version, "version: this program knows the versions 1 to " +
                                           std::to_string(kEvidenceVersionMax) +
                                           " of evidence files");
  }
  return version.get<std::uint16_t>();
}

Result<EvidenceAdditions> take_additions(Json& object) {
  Json added = Json::object();
  TRY(added["names"], take(object, "names"));
  TRY(added["person"], take(object, "person"));
  return from_json_form<EvidenceAdditions>(added);
}

}  // namespace

std::string_view question_kind(const EvidenceQuestion& question) {
  return kQuestionKinds[question.index()];
}

std::string evidence_text(const Evidence& evidence) {
  Json object = to_json_form(evidence);
  object["format"] = kEvidenceFormat;
  object["version"] = evidence.texts;
  if (evidence.texts >= 2) object.update(to_json_form(evidence.added));
  if (evidence.texts >= 4) object.update(to_json_form(evidence.signers));
  object["question"] =
      std::visit([](const auto& question) { return to_json_form(question); }, evidence.question);
  object["question"]["kind"] = question_kind(evidence.question);
  object["proofs"] =
      std::visit([](const auto& proofs) { return to_json_form(proofs); }, evidence.proofs);
  return json_text(object) + "\n";
}

Result<Evidence> parse_evidence(std::string_view text) {
  TRY(Json object, parse_json_text(text, {.bytes_max = kEvidenceBytesMax}));
  if (!object.is_object()) return fail(Errc::bad_json, "this is no evidence file");
  TRY(const std::uint16_t version, take_version(object));
  EvidenceAdditions added;
  if (version >= 2) {
    TRY(added, take_additions(object));
  }
  SignerProofs signers;
  if (version >= 4) {
    Json part = Json::object();
    TRY(part["blocks"], take(object, "blocks"));
    TRY(signers, from_json_form<SignerProofs>(part));
  }
  TRY(Json question, take(object, "question"));
  TRY(const Json proofs, take(object, "proofs"));
  if (!question.is_object()) return fail(Errc::bad_json, "question: expected an object");
  TRY(const Json kind, take(question, "kind"));
  TRY(Evidence evidence, from_json_form<Evidence>(object));
  if (evidence.texts != version) {
    return fail(Errc::bad_json, "texts: a file of version " + std::to_string(version) +
                                    " has texts of the same version");
  }
  evidence.added = std::move(added);
  evidence.signers = std::move(signers);
  if (kind == kQuestionKinds[0]) {
    TRY((read_kind<LogWindowQuestion, LogWindowProofs>(question, proofs, evidence)));
  } else if (kind == kQuestionKinds[1]) {
    TRY((read_kind<OperationQuestion, OperationProofs>(question, proofs, evidence)));
  } else if (kind == kQuestionKinds[2]) {
    TRY((read_kind<StateQuestion, StateProofs>(question, proofs, evidence)));
  } else {
    return fail(Errc::bad_json,
                "question.kind: this program knows log_window, operation and state");
  }
  return evidence;
}

}  // namespace baolian::ledger
