#include "node/records/access/claim_records.h"

#include "contracts/claims/payers.h"
#include "contracts/consent/consent.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "crypto/hash.h"
#include "node/records/access/record_access.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node {
namespace {

/// A block from before the end of a grant may still be on its way.
constexpr std::uint64_t kLateBlockMs = 5'000;

/// Whether the request was denied or its grant can still bring the record. A grant that ended, or
/// that brought another record, needs another request: the custodian may have corrected the cause.
/// So does a record that was lost with the disk.
bool is_answered(const Services& services, const contracts::RecordRef& record,
                 const ledger::Receipt& receipt) {
  const auto granted = contracts::find_event<contracts::Granted>(receipt);
  if (!granted) return true;
  const auto grant = contracts::find_grant(services.state(), granted->grant);
  if (!grant || grant->phase == contracts::GrantPhase::mismatched) return false;
  if (grant->phase == contracts::GrantPhase::received) return services.records.contains(record);
  // Only later operations erase a grant that has ended, so a quiet chain keeps its row.
  return services.clock() <= grant->ends_at + kLateBlockMs;
}

IdempotentSubmission step_of(const Services& services, const ClaimId& claim,
                             const contracts::RecordRef& record) {
  const auto facts = record_facts(services.state(), record);
  return {"request_record", crypto::hash_in_domain("step", {claim.view(), encode(record)}),
          [&services, record](const ledger::Receipt& receipt) {
            return is_answered(services, record, receipt);
          },
          // A grant ends after two minutes, so the custodian's node must be able to answer now.
          facts ? facts->record.custodian : InstitutionId{}};
}

/// Whether the first decision waits for nothing but the bill: no paper, other payer or adjuster.
bool waits_only_for_bill(const Services& services, const contracts::ClaimState& claim) {
  if (claim.phase != contracts::ClaimPhase::filed || claim.next_decision != 1) return false;
  if (!claim.supplements.empty()) return false;
  if (const auto restore = open_restore(services.store); !restore || *restore) return false;
  const ledger::StateReader& state = services.state();
  const auto consent = contracts::find_consent(state, claim.consent);
  const auto product = contracts::find_product(state, claim.product, claim.product_version);
  return consent && consent->terms.automatic != contracts::AutomaticReading::refused && product &&
         !product->content.is_zero() &&
         contracts::claims_of_stay(state, claim.encounter).size() == 1;
}

}  // namespace

Result<TimeMs> request_claim_record(const Services& services, const ClaimId& claim,
                                    const contracts::RecordRef& record) {
  TRY(services.access.check_original_exists(record.record));
  const auto agent = member_of_key(services.state(), services.agent_key().public_key());
  if (!agent) return fail(Errc::not_authorized, "the agent's key is no member of the chain");
  contracts::RecordsRequest content;
  content.record = record;
  content.purpose = contracts::Purpose::hpaymt;
  content.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(claim)};
  content.mode = contracts::ReadMode::automatic;
  content.trigger = contracts::Trigger::claim_filed;
  content.recipient = services.vault_member;
  content.originator = {services.self, agent->member.id, contracts::SignedBy::member};
  return submit_once(services, step_of(services, claim, record), content);
}

bool is_claim_record_refused(const Services& services, const ClaimId& claim,
                             const contracts::RecordRef& record) {
  const auto receipt = step_receipt(services, step_of(services, claim, record));
  return receipt && !contracts::find_event<contracts::Granted>(*receipt);
}

std::optional<GrantId> granted_claim_record(const Services& services, const ClaimId& claim,
                                            const contracts::RecordRef& record) {
  const auto receipt = step_receipt(services, step_of(services, claim, record));
  const auto granted = receipt ? contracts::find_event<contracts::Granted>(*receipt) : std::nullopt;
  return granted ? std::optional(granted->grant) : std::nullopt;
}

std::optional<ledger::Operation> reading_with_receipt(const Services& services, const GrantId& id) {
  // After a receipt that comes too late, the person's list would show a refused access.
  constexpr std::uint64_t kMarginMs = 60'000;
  const auto grant = contracts::find_grant(services.state(), id);
  if (!grant || grant->basis.kind != contracts::BasisKind::claim) return std::nullopt;
  if (grant->phase != contracts::GrantPhase::released ||
      grant->recipient != services.vault_member || grant->ends_at < services.clock() + kMarginMs)
    return std::nullopt;
  const auto claim_id = contracts::id_cast<ClaimId>(grant->basis.id);
  const auto claim = contracts::find_claim(services.state(), claim_id);
  if (!claim || claim->insurer() != services.self || claim->payload != grant->record)
    return std::nullopt;
  if (!waits_only_for_bill(services, *claim)) return std::nullopt;
  return services.access.first_reading(claim_id, grant->record);
}

}  // namespace baolian::node
