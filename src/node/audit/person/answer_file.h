/// One file with all evidence of an answer. An authority signs which parts belong to it, and what
/// the chain cannot prove (docs/spec/person-answer.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/evidence/evidence.h"
#include "node/runtime/store/audit_questions.h"

namespace baolian::node {

inline constexpr std::string_view kAnswerFormat = "baolian-signed-answer";
inline constexpr std::uint32_t kAnswerItemsMax = 10'000'000;

struct AnswerLine {
  std::string en;
  std::string zh;

  FIELDS(AnswerLine){FIELD(en, at_most(4096), "English"), FIELD(zh, at_most(4096), "Chinese")};
};

struct AnswerPart {
  std::string query;
  std::string proves;

  FIELDS(AnswerPart){
      FIELD(query, at_most(256), "for GET /v1/audit/evidence"),
      FIELD(proves, at_most(256), "part_name() of its question"),
  };
};

struct AnswerStatement {
  Version<1> version;
  Commitment person;
  std::uint32_t visits = 0;
  std::vector<AnswerPart> parts;
  std::vector<AnswerLine> summary;
  std::vector<AnswerLine> rows;
  std::vector<AnswerLine> gaps;

  FIELDS(AnswerStatement){
      FIELD(person, "to the number"),
      FIELD(visits, "pseudonyms of the person that have lists"),
      FIELD(parts, at_most(kAnswerItemsMax), "those of the file, without its first"),
      FIELD(summary, at_most(kAnswerItemsMax), "question, period and counts"),
      FIELD(rows, at_most(kAnswerItemsMax), "what no list proves"),
      FIELD(gaps, at_most(kAnswerItemsMax), "what the answer lacks"),
  };
};

struct AnswerFile {
  static constexpr Limits kPartLimits{.max = kAnswerItemsMax,
                                      .item_max = ledger::kEvidenceBytesMax};
  std::string format;
  AnswerStatement statement;
  Signature signature;
  std::optional<ledger::PersonNumber> person;
  std::vector<std::string> parts;

  FIELDS(AnswerFile){
      FIELD(format, at_most(64), "kAnswerFormat"),
      FIELD(statement, "what is signed"),
      FIELD(signature, "by the sender of the first part"),
      FIELD(person, "null: the file does not name the person"),
      FIELD(parts, kPartLimits, "texts of evidence files; the first records the statement"),
  };
};

std::string part_name(const ledger::EvidenceQuestion& question);
Hash answer_id(const AnswerStatement& statement);
Bytes answer_signed_bytes(const Hash& id);
/// The question by which the chain records a statement.
KeptQuestion question_for_file(const Hash& id);

/// Whether the text claims this format, also if it is damaged.
bool is_answer_file(std::string_view text);

struct VerifiedAnswer {
  ledger::Verification whole;  ///< only `ok`, `verdict` and `steps`
  AnswerFile file;
  std::string authority;
  std::vector<ledger::Verification> parts;
};
VerifiedAnswer verify_answer(std::string_view text, const ledger::Genesis& genesis);

}  // namespace baolian::node
