/// All keys (state_keys.h) and values of the state of the native contracts, and the look-ups
/// of the most common rows.
#pragma once

#include "contracts/catalog/state.h"
#include "contracts/claims/state.h"
#include "contracts/consent/state.h"
#include "contracts/membership/governance_state.h"
#include "contracts/membership/state.h"
#include "contracts/policies/state.h"
#include "contracts/records/state.h"
#include "contracts/state_keys.h"
#include "ledger/storage/state_view.h"

namespace baolian::contracts {

std::optional<InstitutionState> find_institution(const ledger::StateReader& state,
                                                 const InstitutionId& id);
std::optional<RecordState> find_record(const ledger::StateReader& state, const RecordId& id);
/// False also for an unknown record.
bool is_erased(const ledger::StateReader& state, const RecordId& id);
/// The chain to which the stay was exported. None also for an unknown stay.
std::optional<ChainId> home_of_stay(const ledger::StateReader& state, const EncounterId& id);
std::optional<ChainId> home_of_bill(const ledger::StateReader& state, const RecordId& id);
/// The first block time at which records.erase takes the record. Only a bill with a person or a
/// home waits.
TimeMs erasable_from(const ledger::StateReader& state, const RecordId& id,
                     std::uint64_t filing_lapse_ms);
std::optional<ErasureState> find_erasure(const ledger::StateReader& state, const RecordId& id,
                                         const InstitutionId& institution);
std::optional<GrantState> find_grant(const ledger::StateReader& state, const GrantId& id);
std::optional<ProductState> find_product(const ledger::StateReader& state, const ProductId& id,
                                         std::uint32_t version);
std::optional<PolicyState> find_policy(const ledger::StateReader& state, const PolicyId& id);
std::optional<PolicyDeathState> find_death(const ledger::StateReader& state, const PolicyId& id);
std::optional<EncounterState> find_encounter(const ledger::StateReader& state,
                                             const EncounterId& id);
/// The row that counts for this reporter. Before protocol version 3 a tag has one row for all.
std::optional<InvoiceState> find_invoice(const ledger::StateReader& state, const InvoiceTag& tag,
                                         const InstitutionId& reporter);
/// The key that this row has, or gets with a report.
Bytes invoice_key(const ledger::StateReader& state, const InvoiceTag& tag,
                  const InstitutionId& reporter);
struct InvoiceOfReporter {
  InstitutionId reporter;
  InvoiceState invoice;
};
/// The rows of all reporters of a tag.
std::vector<InvoiceOfReporter> invoices_of_tag(const ledger::StateReader& state,
                                               const InvoiceTag& tag);
/// Another reporter of this tag whose invoice has a payable decision.
std::optional<InstitutionId> find_paid_double(const ledger::StateReader& state,
                                              const InvoiceTag& tag, const InstitutionId& reporter);
std::optional<ClaimState> find_claim(const ledger::StateReader& state, const ClaimId& id);
std::optional<DecisionState> find_decision(const ledger::StateReader& state, const ClaimId& claim,
                                           std::uint16_t number);
std::optional<PayoutState> find_payout(const ledger::StateReader& state, const ClaimId& claim);
/// Whether the claim has a payable decision from before protocol version 3. Later decisions add to
/// such a one, and its bill cannot be corrected.
bool has_final_payout(const ledger::StateReader& state, const ClaimId& id, const ClaimState& claim);
/// Whether the payout of a claim of the encounter names this invoice.
bool has_payout_on(const ledger::StateReader& state, const EncounterId& encounter,
                   const InvoiceTag& tag);
/// All rows node/, ascending by consensus key. There are none before protocol version 2.
std::vector<NodeState> stored_nodes(const ledger::StateReader& state);

}  // namespace baolian::contracts
