#include "node/audit/legal_bases.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "contracts/consent/consent.h"
#include "contracts/operations.h"
#include "node/audit/ask.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/records/access/record_access.h"
#include "node/runtime/base/audit_log_page.h"

namespace baolian::node {
namespace {

v1::LegalBasis consent_basis(const Services& services, const contracts::ConsentState& consent) {
  v1::LegalBasis out{.basis_id = contracts::id_cast<Hash>(consent.terms.id),
                     .kind = "consent",
                     .institution = consent.terms.grantee,
                     .institution_name = institution_name(services.state(), consent.terms.grantee),
                     .from_ms = std::max(consent.terms.from, consent.attested_at),
                     .to_ms = consent.terms.to,
                     .attested_by_name = institution_name(services.state(), consent.attested_by)};
  if (hides_other_hospitals(services))
    out.attested_by_name = counter_name(services, consent.attested_by);
  if (end_of(consent) == consent.revoked_at) out.ended_ms = consent.revoked_at;
  return out;
}

/// The state does not say when a claim was withdrawn or became void; its log does.
std::optional<TimeMs> claim_ended_at(const ledger::Chain& chain, const ClaimId& id) {
  const auto entries = chain.log_entries(audit::log_of(ledger::LogKind::claim, id), TimeMs{},
                                         TimeMs{UINT64_MAX}, 0, SIZE_MAX);
  const std::vector<OperationView> views = views_of(chain, entries);
  for (std::size_t i = views.size(); i-- > 0;) {
    for (const char* ending : {"claims.withdraw", "consent.revoke", "claims.amend_discharge"}) {
      if (views[i].operation == ending) return entries[i].entry.time;
    }
  }
  return std::nullopt;
}

v1::LegalBasis claim_basis(const Services& services, const ClaimId& id,
                           const contracts::ClaimState& claim, const InstitutionId& reader) {
  v1::LegalBasis out{.basis_id = contracts::id_cast<Hash>(id),
                     .kind = "claim",
                     .institution = reader,
                     .institution_name = institution_name(services.state(), reader),
                     .from_ms = claim.filed_at};
  const bool is_over = claim.phase == contracts::ClaimPhase::withdrawn ||
                       claim.phase == contracts::ClaimPhase::void_;
  // The reporter may still read under such a claim.
  if (is_over && reader == claim.insurer()) out.ended_ms = claim_ended_at(services.chain, id);
  return out;
}

}  // namespace

LegalBases legal_bases(const Services& services, const AccessList& accesses,
                       const std::vector<contracts::SubjectId>& subjects,
                       const std::vector<v1::ShownReportedRow>& reported) {
  std::set<InstitutionId> readers;
  std::set<ConsentId> consents;
  std::set<std::pair<ClaimId, InstitutionId>> claims;
  for (const AccessRow& row : accesses.rows) {
    readers.insert(row.originator.institution);
    // A refused reader may have named the consent or claim of another person.
    if (row.outcome == AccessOutcome::denied) continue;
    if (row.basis.kind == contracts::BasisKind::consent) {
      consents.insert(contracts::id_cast<ConsentId>(row.basis.id));
    } else if (row.basis.kind == contracts::BasisKind::claim) {
      claims.emplace(contracts::id_cast<ClaimId>(row.basis.id), row.originator.institution);
    }
  }
  for (const v1::ShownReportedRow& row : reported) readers.insert(row.reader);
  ConsentsLeftOut left_out;
  for (const contracts::SubjectId& subject : subjects) {
    for (const auto& consent : consents_of(services.state(), subject, &left_out)) {
      const bool had_effect = consent.attested_at.value > 0;
      if (had_effect && readers.contains(consent.terms.grantee) &&
          shows_consent(services, consent, /*knows_grantee=*/true))
        consents.insert(consent.terms.id);
    }
  }
  LegalBases out{.rows = {}, .consents_left_out = left_out.attested};
  for (const ConsentId& id : consents) {
    const auto consent = contracts::find_consent(services.state(), id);
    if (consent) out.rows.push_back(consent_basis(services, *consent));
  }
  for (const auto& [id, reader] : claims) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (claim) out.rows.push_back(claim_basis(services, id, *claim, reader));
  }
  return out;
}

}  // namespace baolian::node
