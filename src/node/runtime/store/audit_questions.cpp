#include "node/runtime/store/audit_questions.h"

#include "crypto/commitment.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

Commitment commitment_of(const KeptQuestion& question) {
  return crypto::commit(crypto::domain::kSalted, question.salt, encode(question.question));
}

Hash order_id(const Salt& salt, std::string_view reference) {
  return contracts::id_cast<Hash>(
      crypto::commit(crypto::domain::kSalted, salt, as_bytes(reference)));
}

Result<KeptQuestion> question_of(const LocalStore& store, const Commitment& commitment) {
  TRY(std::optional<KeptQuestion> question, store.get(kAuditQuestions, commitment));
  if (question) return *std::move(question);
  return fail(Errc::not_found, "this node keeps no such question");
}

}  // namespace baolian::node
