#include "node/regions/protocol/proved_message.h"

#include <utility>
#include <variant>

#include "contracts/operations.h"
#include "ledger/evidence/evidence_facts.h"

namespace baolian::node::regions {
namespace {

std::optional<contracts::RecordsExport> applied_export_in(const ledger::OperationLeaf& leaf) {
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!receipt || receipt->status != ledger::ReceiptStatus::applied || !operation) {
    return std::nullopt;
  }
  const auto content = contracts::content_of<contracts::RecordsExport>(*operation);
  return content ? std::optional(*content) : std::nullopt;
}

}  // namespace

Result<ProvedMessage> prove_message(const Request& request, const ledger::Evidence& evidence) {
  const auto* const proofs = std::get_if<ledger::OperationProofs>(&evidence.proofs);
  const auto operation = proofs != nullptr ? applied_export_in(proofs->leaf) : std::nullopt;
  if (!operation) return ledger::invalid_evidence("the evidence proves no applied records.export");
  if (operation->message != request.commitment()) {
    return ledger::invalid_evidence("the message is not the one that the hospital has recorded");
  }
  TRY(Message message, read_message(request.message));
  if (operation->stay != exported_stay(message)) {
    return ledger::invalid_evidence("the message names another stay or version than its export");
  }
  return ProvedMessage{std::move(message), *operation, crypto::sha256(encode(proofs->leaf)),
                       evidence.header.height, evidence.header.timestamp};
}

}  // namespace baolian::node::regions
