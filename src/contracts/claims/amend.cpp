/// Corrections by the reporter. claims.amend reports the next version of a bill. Before protocol
/// version 3, claims.amend_discharge withdraws a report, so that another one can follow.
#include <algorithm>
#include <set>

#include "contracts/claims/claims.h"
#include "contracts/claims/replacement.h"
#include "contracts/claims/report.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"
#include "contracts/records/records.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

using ledger::LogKind;
using ledger::Role;

constexpr std::size_t kClaimRecordsMax = 64;
/// Enough for a bill each week of the two years. A version can take three decisions (paper, person,
/// payout), and all of them must fit into the first half of kDecisionsMax.
constexpr std::uint16_t kBillVersionsMax = 128;
static_assert(3 * (kBillVersionsMax + 1) < kDecisionsMax / 2);

struct LiveClaim {
  ClaimId id;
  ClaimState state;
};

/// Claims of the encounter that are neither withdrawn nor void.
std::vector<LiveClaim> live_claims(const OperationContext& context, const EncounterId& encounter) {
  const Bytes prefix = keys::encounter_claims(encounter);
  std::vector<LiveClaim> out;
  std::size_t read = seeded_bug(Bug::contract_amend_reads_few) ? 3 : kAmendedClaimsMax + 1;
  if (context.rules().limits_claims) read = kClaimsPerEncounterMax;
  for (const auto& row : context.state.scan(prefix, prefix, read)) {
    const auto pointer = decode<ClaimPointer>(row.value);
    ASSERT(pointer.has_value());
    auto claim = find_claim(context.state, pointer->claim);
    ASSERT(claim.has_value());
    if (is_over(claim->phase)) continue;
    out.push_back({pointer->claim, *std::move(claim)});
  }
  return out;
}

/// Whether a payable decision was made that no other one can replace.
bool has_final_decision(const OperationContext& context, const std::vector<LiveClaim>& claims) {
  return std::ranges::any_of(claims, [&](const LiveClaim& claim) {
    return has_final_payout(context.state, claim.id, claim.state);
  });
}

/// Flags a claim whose report the reporter declared wrong, so that only persons of the insurer
/// decide on it.
void flag_claim(OperationContext& context, LiveClaim& claim) {
  claim.state.flags |= 1U << static_cast<unsigned>(FlagRule::corrected_too_late);
  context.state.write_as(keys::claim(claim.id), claim.state);
}

Code check_amendable(const OperationContext& context, const std::vector<LiveClaim>& claims) {
  if (claims.size() > kAmendedClaimsMax) return Code::too_many_claims;
  if (has_final_decision(context, claims)) return Code::payable_already_decided;
  const auto is_unopened = [&](const LiveClaim& claim) {
    const auto payout = find_payout(context.state, claim.id);
    return payout && context.state.read(keys::unopened(claim.id, payout->number));
  };
  return std::ranges::any_of(claims, is_unopened) ? Code::invoice_frozen : Code::applied;
}

Code check_next_bill(const OperationContext& context, const EncounterState& encounter,
                     const ClaimsAmend& content) {
  if (is_erased(context.state, encounter.payload.record)) return Code::record_erased;
  if (context.now() > encounter.lapses_at) return Code::filing_lapsed;
  // The consents of the claims may not reach a higher level, and no insurer could open the bill.
  if (content.payload.record != encounter.payload.record ||
      content.payload.version != encounter.payload.version + 1 ||
      content.payload.level > encounter.payload.level) {
    return Code::payload_version_wrong;
  }
  // A wrong last version can still be reversed.
  if (context.rules().limits_bill_versions && encounter.payload.version >= kBillVersionsMax &&
      (encounter.payload.version > kBillVersionsMax || !content.invoices.empty())) {
    return Code::payload_version_wrong;
  }
  const bool is_filed = encounter.care_subject || !content.filings.empty();
  if (is_filed && !content.disclosure) return Code::disclosure_missing;
  if (!is_filed && content.disclosure) return Code::disclosure_without_filing;
  if (encounter.care_subject && encounter.care_subject != content.disclosure->care_subject) {
    return Code::disclosure_differs;
  }
  const bool is_taken = std::ranges::any_of(content.invoices, [&](const InvoiceLine& line) {
    const auto invoice = find_invoice(context.state, line.tag, encounter.reporter);
    return invoice && invoice->encounter != content.encounter;
  });
  return is_taken ? Code::invoice_already_reported : Code::applied;
}

void close_left_out_invoices(OperationContext& context, const EncounterState& encounter,
                             const ClaimsAmend& content) {
  for (const InvoiceTag& tag : encounter.invoices) {
    if (std::ranges::count(content.invoices, tag, &InvoiceLine::tag) > 0) continue;
    if (free_invoice(context, content.encounter, encounter.reporter, tag)) continue;
    context.state.write_as(invoice_key(context.state, tag, encounter.reporter),
                           InvoiceState{{}, content.encounter, {}, {}, std::nullopt});
  }
}

/// The records of the new version, and as many earlier ones as fit. Supplements name items of the
/// earlier bill by their position, so they stay only as records that persons can read.
std::vector<RecordRef> further_records(const ledger::StateReader& state, const ClaimState& claim,
                                       const EncounterState& encounter) {
  std::set<RecordRef> out(encounter.records.begin(), encounter.records.end());
  // The basis `claim` would open an erased record to an insurer that never had it.
  std::erase_if(out, [&](const RecordRef& one) { return is_erased(state, one.record); });
  for (const auto* earlier : {&claim.supplements, &claim.records}) {
    for (const RecordRef& record : *earlier) {
      if (out.size() < kClaimRecordsMax) out.insert(record);
    }
  }
  return {out.begin(), out.end()};
}

void file_again(OperationContext& context, LiveClaim claim, const EncounterState& encounter) {
  ClaimState& state = claim.state;
  if (is_decided(state.phase)) state.reviews = 0;  // a review that is not over goes on
  state.payload.version = encounter.payload.version;
  state.records = further_records(context.state, state, encounter);
  state.supplements.clear();
  state.phase = ClaimPhase::filed;
  state.remaining_ms = 0;
  end_question(context, claim.id);
  context.state.erase(keys::missing_delivery(claim.id));
  if (const auto payout = find_payout(context.state, claim.id)) {
    end_explanation(context, {claim.id, payout->number}, state);
  } else {  // a revocation withdraws filed claims, but none with a payout
    context.state.write_as(keys::consent_claim(state.consent, claim.id), Marker{});
  }
  write_claim(context, claim.id, std::move(state), DeadlineKind::insurer_request,
              context.after(ParameterId::insurer_request_ms));
}

}  // namespace

Code amend_encounter(OperationContext& context, const ClaimsAmend& content) {
  TRY_CODE(check_bill(context, content));
  auto encounter = find_encounter(context.state, content.encounter);
  if (!encounter) return Code::encounter_unknown;
  if (encounter->reporter != context.sender.institution) return Code::not_the_reporter;
  TRY_CODE(check_next_bill(context, *encounter, content));
  TRY_CODE(check_claim_count(context, content.encounter, 0));
  std::vector<LiveClaim> claims = live_claims(context, content.encounter);
  TRY_CODE(check_amendable(context, claims));
  TRY_CODE(register_next_payload(context, content.payload));
  close_left_out_invoices(context, *encounter, content);
  const std::uint32_t claims_before = encounter->claims;
  TRY_CODE(store_bill(context, content.encounter, content, *encounter));
  EncounterAmended event{{}, content.encounter, encounter->reporter, content.payload.version, {}};
  for (LiveClaim& claim : claims) {
    context.log(LogKind::claim, claim.id, encounter->claims - claims_before + event.claims.size());
    event.claims.push_back({claim.id, claim.state.insurer()});
    file_again(context, std::move(claim), *encounter);
  }
  context.emit(event);
  return Code::applied;
}

Code amend_discharge(OperationContext& context, const ClaimsAmendDischarge& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  const auto encounter = find_encounter(context.state, content.encounter);
  if (!encounter) return Code::encounter_unknown;
  if (encounter->reporter != context.sender.institution) return Code::not_the_reporter;
  TRY_CODE(check_claim_count(context, content.encounter, 0));
  std::vector<LiveClaim> claims = live_claims(context, content.encounter);
  if (claims.size() > kAmendedClaimsMax) return Code::too_many_claims;
  const bool is_late = has_final_decision(context, claims);
  if (!is_late && context.rules().has_settlement) return Code::kind_retired;

  DischargeAmended event{.version = {},
                         .encounter = content.encounter,
                         .reporter = encounter->reporter,
                         .taken_back = !is_late,
                         .claims = {}};
  for (LiveClaim& claim : claims) {
    context.log(LogKind::claim, claim.id, event.claims.size());
    event.claims.push_back({claim.id, claim.state.insurer()});
    is_late ? flag_claim(context, claim)
            : end_claim(context, claim.id, std::move(claim.state), ClaimPhase::void_);
  }
  if (!is_late) {
    for (const InvoiceTag& invoice : encounter->invoices)
      context.state.erase(invoice_key(context.state, invoice, encounter->reporter));
    context.state.erase(keys::encounter(content.encounter));
  }
  context.log(LogKind::reports_of_institution, context.sender.institution);
  context.emit(event);
  return Code::applied;
}

}  // namespace baolian::contracts
