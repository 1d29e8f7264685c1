/// What every answer to a write has.
#pragma once

#include "contracts/claims/state.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node::v1 {

using NamedRole = Named<"Role", Role>;
using NamedPurpose = Named<"Purpose", contracts::Purpose>;
using NamedRecordClass = Named<"RecordClass", contracts::RecordClass>;
using ClaimState = Named<"ClaimState", contracts::ClaimPhase>;

RECORD(WriteReceipt,
    (RequestId, request_id, "for a retry"),
    (TxId, tx_id, "of its transaction"),
    (Height, height, "of its block"),
    (std::uint64_t, leaf, "its place in the block"),
    (TimeMs, block_time_ms, "of its block"),
    (std::uint64_t, certified_ms, "how long the request took"),
    (std::string, status, "applied"),
    (std::string, code, "ok"),
    (Omitted<bool>, repeated, "the request id was used before"));

RECORD(AccessDenial,
    (OneOf<"denied">, outcome, "the chain refused the access"),
    (std::string, code, "its reason"));

RECORD(OperationToSign,
    (std::uint64_t, kind, "the number of the operation"),
    (std::string, content, "its canonical bytes"),
    (InstitutionId, institution, "that will send it"),
    (std::vector<std::string>, cosignatures, "that it has already"));
using ToSign = Named<"ToSign", OperationToSign>;

RECORD(WrittenOrToSign,
    (Inline<std::optional<WriteReceipt>>, written, ""),
    (RequestId, request_id, "for a retry"),
    (Omitted<ToSign>, to_sign, "what a key must sign first"),
    (Omitted<std::string>, nonce, "for the transaction, if an employee signs"),
    (Omitted<TimeMs>, due_ms, "the deadline of a review"),
    (Omitted<std::uint64_t>, other_consents, "to the same grantee, which outlast a revocation"));

inline WriteReceipt receipt_of(const OperationOutcome& outcome, std::uint64_t certified_ms) {
  return {.request_id = outcome.request_id,
          .tx_id = outcome.tx_id,
          .height = outcome.height,
          .leaf = outcome.leaf,
          .block_time_ms = outcome.block_time,
          .certified_ms = certified_ms,
          .status = "applied",
          .code = "ok"};
}

inline WrittenOrToSign nothing_to_sign(const WriteReceipt& receipt) {
  return {.written = receipt, .request_id = receipt.request_id};
}

}  // namespace baolian::node::v1
