/// Opens an escrow, checks it against the chain and returns its figures. Used by the regulator's
/// node and, on older chains, by the CLI of the person to whom escrows are sealed.
#pragma once

#include "contracts/adjudication/decision.h"
#include "crypto/sealed_box.h"
#include "node/audit/api/claim_api.h"
#include "node/runtime/base/decision_file.h"

namespace baolian::node {

/// The result of a decision, its lines, and whether every commitment on the chain opens. Returns:
/// Errc::evidence_invalid if the file belongs to another decision; codec errors.
Result<v1::OpenedEscrow> opened_escrow(const PolicyId& policy,
                                       const contracts::ClaimsDecide& content,
                                       const KeptDecision& kept);

/// What proves to others that the decision is the one on the chain: its canonical bytes and salt.
v1::DecisionOpening decision_opening(const KeptDecision& kept);

/// Opens a sealed escrow. Returns: Errc::cannot_open for another key; codec errors.
Result<KeptDecision> open_escrow(const crypto::EncryptionKeyRing& key, const Bytes& sealed);

}  // namespace baolian::node
