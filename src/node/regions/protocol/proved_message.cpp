#include "node/regions/protocol/proved_message.h"

#include <algorithm>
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

Result<void> check_sent_file(std::string_view file) {
  // Parsed JSON takes many times its size. Those marks that stand in texts count too.
  constexpr std::size_t kBytesMax = 4 << 20;
  constexpr std::ptrdiff_t kValuesMax = 200'000;
  const auto precedes_value = [](char one) { return one == ',' || one == '[' || one == '{'; };
  if (file.size() <= kBytesMax && std::ranges::count_if(file, precedes_value) <= kValuesMax)
    return ok();
  return fail(Errc::limit_exceeded,
              "the genesis and the evidence may each have 4 MiB and 200,000 values");
}

Result<void> check_names_export(std::string_view evidence_file) {
  const auto evidence = ledger::parse_evidence(evidence_file);
  if (!evidence) return ledger::invalid_evidence("evidence: " + evidence.error().context);
  const auto* const proofs = std::get_if<ledger::OperationProofs>(&evidence->proofs);
  if (proofs != nullptr && applied_export_in(proofs->leaf)) return ok();
  return ledger::invalid_evidence("the evidence proves no applied records.export");
}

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
  return ProvedMessage{std::move(message), *operation, crypto::digest(encode(proofs->leaf)),
                       evidence.header.height, evidence.header.timestamp};
}

}  // namespace baolian::node::regions
