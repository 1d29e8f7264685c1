/// Reads the decisions of a policy year for an audit. The chain says which policies and decisions
/// there are, and the hospitals' reports and bills say in which order they count.
#pragma once

#include <functional>

#include "claims/year_audit.h"
#include "node/claims/common/case_file.h"

namespace baolian::node {

/// How an insurer or a regulator opens what the chain names. The reader trusts none of it.
struct AuditSources {
  std::function<Result<KeptDecision>(const contracts::ClaimState&, const contracts::ClaimsDecide&)>
      decision;
  /// A recorded access.
  std::function<Result<contracts::ClaimPayload>(const ClaimId&, const contracts::RecordRef&)> bill;
  std::function<Result<OpenedBalance>(const PolicyId&)> sums;
  /// The hospital's word about a version of the bill. Empty: this node may not ask.
  std::function<Result<bool>(const contracts::ClaimState&, std::uint32_t)> is_wrong_person{};
};

/// Ownership: refers to both arguments.
AuditSources sources_of_insurer(const Services& services, const contracts::MemberState& auditor);

/// What opens the total and the accumulators of a policy of this insurer. Returns: Errc::not_found.
Result<OpenedBalance> open_own_sums(const Services& services, const PolicyId& policy);

/// Never a part of the year. The audited claim has the order that it states, which the caller
/// compares with its bill. Returns: the errors of the sources; Errc::evidence_invalid if something
/// does not open; Errc::busy if the year has changed meanwhile.
Result<claims::CoverHistory> read_cover_history(const Services& services,
                                                const PublicContents& contents,
                                                const AuditSources& sources, const CaseFile& file);

}  // namespace baolian::node
