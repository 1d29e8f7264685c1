#include "contracts/state.h"

#include <algorithm>

#include "contracts/rules.h"

namespace baolian::contracts {
namespace {

InstitutionId reporter_of(const ledger::StateReader& state, const InvoiceState& invoice) {
  const auto encounter = find_encounter(state, invoice.encounter);
  return encounter ? encounter->reporter : InstitutionId{};
}

}  // namespace

std::optional<InstitutionState> find_institution(const ledger::StateReader& state,
                                                 const InstitutionId& id) {
  return ledger::read_as<InstitutionState>(state, keys::institution(id));
}

std::optional<RecordState> find_record(const ledger::StateReader& state, const RecordId& id) {
  return ledger::read_as<RecordState>(state, keys::record(id));
}

bool is_erased(const ledger::StateReader& state, const RecordId& id) {
  const auto record = find_record(state, id);
  return record && record->is_erased();
}

std::optional<ChainId> home_of_stay(const ledger::StateReader& state, const EncounterId& id) {
  const auto stay = find_encounter(state, id);
  return stay ? home_of_bill(state, stay->payload.record) : std::nullopt;
}

std::optional<ChainId> home_of_bill(const ledger::StateReader& state, const RecordId& id) {
  const auto record = find_record(state, id);
  return record ? record->marks.home : std::nullopt;
}

TimeMs erasable_from(const ledger::StateReader& state, const RecordId& id,
                     std::uint64_t filing_lapse_ms) {
  const auto record = find_record(state, id);
  if (!record || record->record_class != RecordClass::bill) return {};
  if (!record->subject && !record->marks.home) return {};
  const auto first = ledger::read_as<RecordVersion>(state, keys::record_version({id, 1}));
  ASSERT(first.has_value());
  return first->registered_at + filing_lapse_ms + 1;
}

std::optional<ErasureState> find_erasure(const ledger::StateReader& state, const RecordId& id,
                                         const InstitutionId& institution) {
  return ledger::read_as<ErasureState>(state, keys::erasure(id, institution));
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

std::optional<PolicyDeathState> find_death(const ledger::StateReader& state, const PolicyId& id) {
  return ledger::read_as<PolicyDeathState>(state, keys::policy_death(id));
}

std::optional<EncounterState> find_encounter(const ledger::StateReader& state,
                                             const EncounterId& id) {
  return ledger::read_as<EncounterState>(state, keys::encounter(id));
}

std::optional<InvoiceState> find_invoice(const ledger::StateReader& state, const InvoiceTag& tag,
                                         const InstitutionId& reporter) {
  return ledger::read_as<InvoiceState>(state, invoice_key(state, tag, reporter));
}

Bytes invoice_key(const ledger::StateReader& state, const InvoiceTag& tag,
                  const InstitutionId& reporter) {
  Bytes shared = keys::invoice(tag);
  const auto rules = ledger::read_as<ChainRules>(state, keys::rules());
  if (!rules || !Rules{rules->contracts_version}.keeps_invoices_by_reporter) return shared;
  const auto old = ledger::read_as<InvoiceState>(state, shared);
  return old && reporter_of(state, *old) == reporter ? shared : keys::invoice(tag, reporter);
}

std::vector<InvoiceOfReporter> invoices_of_tag(const ledger::StateReader& state,
                                               const InvoiceTag& tag) {
  std::vector<InvoiceOfReporter> out;
  const Bytes shared = keys::invoice(tag);
  ledger::for_each_row(state, shared, [&](const ledger::KeyValue& row) {
    const auto invoice = decode<InvoiceState>(row.value);
    ASSERT(invoice.has_value());
    out.push_back(
        {row.key == shared ? reporter_of(state, *invoice) : keys::last_id<InstitutionId>(row.key),
         *invoice});
  });
  return out;
}

std::optional<InstitutionId> find_paid_double(const ledger::StateReader& state,
                                              const InvoiceTag& tag,
                                              const InstitutionId& reporter) {
  for (const InvoiceOfReporter& one : invoices_of_tag(state, tag)) {
    // Each payout changes the balance, also one of 0. Voiding the decision restores it.
    // A correction resets the balance and leaves the payouts.
    if (one.reporter != reporter && (one.invoice.balance != one.invoice.reported ||
                                     has_payout_on(state, one.invoice.encounter, tag))) {
      return one.reporter;
    }
  }
  return std::nullopt;
}

std::optional<ClaimState> find_claim(const ledger::StateReader& state, const ClaimId& id) {
  return ledger::read_as<ClaimState>(state, keys::claim(id));
}

std::optional<DecisionState> find_decision(const ledger::StateReader& state, const ClaimId& claim,
                                           std::uint16_t number) {
  return ledger::read_as<DecisionState>(state, keys::decision(claim, number));
}

std::optional<PayoutState> find_payout(const ledger::StateReader& state, const ClaimId& claim) {
  return ledger::read_as<PayoutState>(state, keys::payout(claim));
}

bool has_final_payout(const ledger::StateReader& state, const ClaimId& id,
                      const ClaimState& claim) {
  const bool has_payout = is_decided(claim.phase) || claim.reviews > 0;
  return has_payout && !state.read(keys::payout(id));
}

bool has_payout_on(const ledger::StateReader& state, const EncounterId& encounter,
                   const InvoiceTag& tag) {
  const auto names_it = [&](const ledger::KeyValue& row) {
    const auto pointer = decode<ClaimPointer>(row.value);
    const auto payout = pointer ? find_payout(state, pointer->claim) : std::nullopt;
    return payout && std::ranges::count(payout->lines, tag, &InvoicePayout::invoice) > 0;
  };
  return ledger::find_row(state, keys::encounter_claims(encounter), names_it);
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
