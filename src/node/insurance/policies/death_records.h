/// Deaths that an insurer records, corrects or takes back (docs/spec/policies.md, Ending a policy).
///
/// A file for the officer can wait for days. It holds only while the facts on which it was prepared
/// hold, so it never undoes a newer record.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/policies/life.h"
#include "node/insurance/policies/life_api.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// From an insurer to the bureau, which alone can link a person's files of two insurers.
struct DeathFileQuestion {
  Version<kDeathFileQuestion> version{};
  RequestId request{};
  std::vector<Commitment> lines{};

  FIELDS(DeathFileQuestion){
      FIELD(request, "names the answer"),
      FIELD(lines, at_most(contracts::kPolicyLinesMax), "the evidence of each line of the file")};
};

struct DeathFileAnswer {
  Version<kDeathFileAnswer> version{};
  RequestId request{};
  std::optional<std::uint32_t> outdated{};

  FIELDS(DeathFileAnswer){
      FIELD(request, "of the question"),
      FIELD(outdated, "the first line whose death was taken back since the officer saw it")};
};

void serve_death_files(const Services& services);

/// Keeps the present facts of each line, for check_deaths_are_current().
Result<void> stamp_deaths(const Services& services, const contracts::PoliciesEnd& end);
/// Passes other ends, and files of older programs. May wait for the bureau's node.
Result<void> check_deaths_are_current(const Services& services, const contracts::PoliciesEnd& end);
/// At the bureau: remembers that the officer sees this line. Returns a warning; may be empty.
Result<std::string> note_for_officer(const Services& services, const std::string& person,
                                     const contracts::EndLine& line, std::uint32_t died_on,
                                     Changes& changes);

/// The last day of a policy that this death does not shorten. The policy gets back what an earlier
/// record took, up to a newer policy of its product. `died_on` nullopt: the person is alive.
Result<std::uint32_t> restored_last_day(const Services& services, const PolicyId& id,
                                        const contracts::PolicyState& policy,
                                        std::optional<std::uint32_t> died_on);
/// Says which days the operation has restored, and which ones it could not.
Result<void> add_corrected_cover(const Services& services, const contracts::PoliciesEnd& end,
                                 TimeMs posted_at, v1::Changed& out);

}  // namespace baolian::node
