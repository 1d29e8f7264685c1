/// Recomputes a decision from its openings. Checks every commitment on the chain, runs the engine
/// on the same inputs, and compares the results exactly.
#pragma once

#include <string>
#include <vector>

#include "node/claims/common/case_file.h"

namespace baolian::node {

struct Recomputation {
  struct Check {
    std::string what;
    bool holds = false;
  };
  contracts::Decision decided;
  std::uint64_t recomputed = 0;  ///< by the engine now
  std::vector<Check> checks;
  std::string explanation_zh;
  std::string explanation_en;

  bool holds() const;
};

/// Checks all commitments of a payable decision against its openings.
std::vector<Recomputation::Check> check_openings(const PolicyId& policy,
                                                 const contracts::ClaimsDecide& content,
                                                 const KeptDecision& kept);

/// Runs the engine version that made the decision on the same inputs. Requires: `file` has the code
/// map of the decision. Returns: Errc::unknown_version if this program is older than that engine.
Result<contracts::Decision> decide_again(const CaseFile& file, const KeptDecision& kept,
                                         const contracts::Decision& decided);

/// Compares what the insurer gave the engine with bill and chain. Requires: decide_again() has
/// succeeded with this `file`. Returns: the errors of do_terms_hold().
Result<std::vector<Recomputation::Check>> check_stated_facts(const Services& services,
                                                             const PublicContents& contents,
                                                             const CaseFile& file,
                                                             const contracts::ClaimsDecide& content,
                                                             const DecisionFile& decided);

/// Recomputes a payable decision of an opened claim. An earlier version of the bill is opened for
/// `person`, as in open_case(). Returns: Errc::not_found if this node does not have the openings,
/// that version or a public content.
Result<Recomputation> recompute(const Services& services, const PublicContents& contents,
                                CaseFile file, const contracts::ClaimsDecide& content,
                                const contracts::MemberState* person = nullptr);

}  // namespace baolian::node
