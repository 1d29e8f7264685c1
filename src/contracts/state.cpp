#include "contracts/state.h"

namespace baolian::contracts {

std::optional<InstitutionState> find_institution(const ledger::StateReader& state,
                                                 const InstitutionId& id) {
  return ledger::read_as<InstitutionState>(state, keys::institution(id));
}

std::optional<RecordState> find_record(const ledger::StateReader& state, const RecordId& id) {
  return ledger::read_as<RecordState>(state, keys::record(id));
}

std::optional<GrantState> find_grant(const ledger::StateReader& state, const GrantId& id) {
  return ledger::read_as<GrantState>(state, keys::grant(id));
}

std::optional<ProductState> find_product(const ledger::StateReader& state, const ProductId& id,
                                         std::uint32_t version) {
  return ledger::read_as<ProductState>(state, keys::product(id, version));
}

std::optional<PolicyState> find_policy(const ledger::StateReader& state, const PolicyId& id) {
  return ledger::read_as<PolicyState>(state, keys::policy(id));
}

std::optional<EncounterState> find_encounter(const ledger::StateReader& state,
                                             const EncounterId& id) {
  return ledger::read_as<EncounterState>(state, keys::encounter(id));
}

std::optional<InvoiceState> find_invoice(const ledger::StateReader& state, const InvoiceTag& tag) {
  return ledger::read_as<InvoiceState>(state, keys::invoice(tag));
}

std::optional<ClaimState> find_claim(const ledger::StateReader& state, const ClaimId& id) {
  return ledger::read_as<ClaimState>(state, keys::claim(id));
}

std::optional<DecisionState> find_decision(const ledger::StateReader& state, const ClaimId& claim,
                                           std::uint16_t number) {
  return ledger::read_as<DecisionState>(state, keys::decision(claim, number));
}

std::vector<NodeState> stored_nodes(const ledger::StateReader& state) {
  std::vector<NodeState> out;
  ledger::for_each_row(state, keys::nodes(), [&](const ledger::KeyValue& row) {
    auto node = decode<NodeState>(row.value);
    ASSERT(node.has_value());
    out.push_back(*std::move(node));
  });
  return out;
}

}  // namespace baolian::contracts
