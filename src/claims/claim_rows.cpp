#include "claims/claim_rows.h"

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/events.h"
#include "contracts/parameters.h"
#include "contracts/state.h"
#include "crypto/pedersen.h"

namespace baolian::claims {
namespace {

namespace keys = contracts::keys;
using contracts::ClaimPhase;
using contracts::ClaimState;
using contracts::PayerPlace;
using ledger::read_as;
using ledger::StateReader;

bool is_undecided(const StateReader& state, const ClaimOfStay& one) {
  // In a review, the claim can have a decision.
  return contracts::is_readable(one.claim) && !current_payout(state, one) &&
         !contracts::has_final_payout(state, one.id, one.claim);
}

bool pays_before(const StateReader& state, const ClaimOfStay& other, const PayerPlace& own) {
  const auto place = is_undecided(state, other) ? place_of(state, other.claim) : std::nullopt;
  return place && *place < own;
}

void add_stay(const StateReader& state, ClaimRows& rows) {
  const ClaimState& claim = rows.claim;
  const bool takes_decision = contracts::takes_decision(state, rows.id, claim);
  const auto own = takes_decision ? place_of(state, claim) : std::nullopt;
  rows.has_product = own.has_value();
  const bool waits = own && is_undecided(state, {rows.id, claim});
  for (const ClaimOfStay& one : claims_of_stay(state, claim.encounter)) {
    rows.is_corrected_too_late |= one.claim.has_flag(contracts::FlagRule::corrected_too_late);
    if (one.id == rows.id) continue;
    rows.other_claims.push_back(one.id);
    if (contracts::is_decidable(one.claim.phase))
      rows.deciding_insurers.insert(one.claim.insurer());
    if (waits && pays_before(state, one, *own)) {
      rows.earlier_payer_until = claim.opened_at + kEarlierPayerMs;
    }
  }
}

void add_records(const StateReader& state, ClaimRows& rows) {
  rows.records.push_back({rows.claim.payload, rows.claim.reporter});
  for (const contracts::RecordRef& one : rows.claim.supplements) {
    const auto record = contracts::find_record(state, one.record);
    rows.records.push_back({one, record ? record->custodian : InstitutionId{}});
  }
}

void add_decisions(const StateReader& state, ClaimRows& rows) {
  for (std::uint16_t number = 1; number < rows.claim.next_decision; ++number) {
    DecisionRow& row = rows.decisions.emplace_back();
    row.number = number;
    row.payable = contracts::find_decision(state, rows.id, number);
    if (!row.payable || row.payable->countersigning == contracts::Countersigning::countersigned) {
      continue;
    }
    row.unopened = read_as<contracts::UnopenedDecision>(state, keys::unopened(rows.id, number));
  }
}

template <typename Event>
void add_claims(const ledger::Event& event, std::vector<ClaimId>& out) {
  const auto body = contracts::event_as<Event>(event);
  if (!body) return;
  if constexpr (requires { body->claim; }) {
    out.push_back(body->claim);
  } else if constexpr (requires { body->alarms; }) {
    for (const auto& one : body->alarms) out.push_back(one.claim);
  } else {
    for (const auto& one : body->claims) out.push_back(one.claim);
  }
}

template <typename... Events>
std::vector<ClaimId> claims_named(const ledger::Event& event) {
  std::vector<ClaimId> out;
  (add_claims<Events>(event, out), ...);
  return out;
}

}  // namespace

std::vector<ClaimOfStay> earlier_payers(const StateReader& state, const ClaimOfStay& own) {
  std::vector<ClaimOfStay> out = payers_of(state, own.claim.encounter);
  out.erase(std::ranges::find(out, own.id, &ClaimOfStay::id), out.end());
  std::erase_if(out, [&](const ClaimOfStay& one) { return is_undecided(state, one); });
  return out;
}

std::optional<GroupElement> balance_before(const StateReader& state, const ClaimOfStay& claim,
                                           const InvoiceTag& tag) {
  const auto invoice = contracts::find_invoice(state, tag, claim.claim.reporter);
  if (!invoice) return std::nullopt;
  std::vector<ClaimOfStay> returned = later_payers(state, claim);
  returned.push_back(claim);
  return *crypto::add(invoice->balance, contracts::current_lines(state, returned)[tag]);
}

GroupElement total_before(const StateReader& state, const ClaimOfStay& claim) {
  GroupElement out = total_of(state, claim.claim.policy);
  const auto own = contracts::find_payout(state, claim.id);
  if (!own) return out;
  for (const contracts::InvoicePayout& line : own->lines) out = *crypto::subtract(out, line.payout);
  return *crypto::subtract(*crypto::subtract(out, own->benefit), own->kept);
}

bool builds_on_stay(const StateReader& state, const ClaimState& claim,
                    const contracts::ClaimsDecide& content) {
  const auto stay = contracts::find_encounter(state, claim.encounter);
  if (content.payload_version != claim.payload.version ||
      (content.settlement &&
       (!stay || stay->settlement.decisions != content.settlement->sequence))) {
    return false;
  }
  return std::ranges::all_of(content.lines, [&](const contracts::PayoutLine& line) {
    return line.invoice &&
           balance_before(state, {content.claim, claim}, *line.invoice) == line.balance_before;
  });
}

std::optional<TimeMs> question_time(const StateReader& state, const ClaimId& claim,
                                    std::uint16_t number) {
  const auto question = read_as<contracts::QuestionState>(state, keys::question(claim));
  if (!question || question->number != number) return std::nullopt;
  return question->asked_at;
}

GroupElement total_of(const StateReader& state, const PolicyId& policy) {
  const auto total = read_as<contracts::PolicyTotal>(state, keys::policy_total(policy));
  return total ? total->total : GroupElement{};
}

bool is_unchanged(const StateReader& state, const PolicyId& policy,
                  const contracts::AccumulatorLine& line) {
  const auto stands =
      read_as<contracts::AccumulatorState>(state, keys::accumulator(policy, line.id));
  return (stands ? stands->amount : Commitment{}) == line.before;
}

std::optional<ClaimRows> read_claim(const StateReader& state, const crypto::EpochRecord& epoch,
                                    const ClaimId& id) {
  auto claim = contracts::find_claim(state, id);
  if (!claim) return std::nullopt;
  ClaimRows out;
  out.id = id;
  out.claim = *std::move(claim);
  out.receive_ms = contracts::parameter(epoch, contracts::ParameterId::release_end_ms);
  out.payout = contracts::find_payout(state, id);
  add_stay(state, out);
  add_decisions(state, out);
  if (contracts::is_readable(out.claim)) add_records(state, out);
  if (out.claim.phase == ClaimPhase::filed) {
    out.is_reported_missing = state.read(keys::missing_delivery(id)).has_value();
  }
  if (contracts::is_decidable(out.claim.phase) || out.payout) {
    out.is_asked = question_time(state, id, out.claim.next_decision).has_value();
  }
  if (out.claim.phase == ClaimPhase::filed || contracts::is_decidable(out.claim.phase) ||
      out.payout) {
    const auto consent = contracts::find_consent(state, out.claim.consent);
    out.may_program_read =
        !consent || consent->terms.automatic != contracts::AutomaticReading::refused;
  }
  return out;
}

std::vector<ClaimId> claims_of(const StateReader& state, const ledger::Event& event) {
  using namespace contracts;
  if (const auto received = event_as<Received>(event)) {
    const auto grant = contracts::find_grant(state, received->grant);
    if (!grant || grant->basis.kind != BasisKind::claim) return {};
    return {id_cast<ClaimId>(grant->basis.id)};
  }
  return claims_named<Filed, ClaimOpened, ClaimSupplemented, ClaimDecided, ClaimPaid,
                      ClaimExplained, ClaimWithdrawn, ClaimsWithdrawn, DischargeAmended,
                      ReviewRequested, ReporterAsked, LateCountersigned, RegulatorCountersigned,
                      DeliveryMissed, DecisionChallenged, DecisionVoided, AlarmsRaised,
                      EncounterAmended, ClaimReopened>(event);
}

}  // namespace baolian::claims
