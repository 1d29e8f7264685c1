#include "node/persons/correspondence/wrong_person_debt.h"

#include "contracts/membership/membership.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {

std::optional<std::uint32_t> reversing_version_of(const Services& services, const ClaimId& claim,
                                                  std::uint16_t number) {
  std::optional<std::uint32_t> out;
  for (; number > 0; --number) {
    const auto decision = contracts::find_decision(services.state(), claim, number);
    if (!decision) continue;
    const auto kept = services.openings.find(decision->decision);
    if (!kept || !kept->file.settlement) break;
    const auto& grant = kept->file.settlement->facts.grant;
    if (!grant || !grant->is_wrong_person) break;
    out = decision->payload_version;
  }
  return out;
}

Result<void> check_debt_is_final(const Services& services, const ClaimId& id,
                                 std::uint16_t number) {
  const auto claim = contracts::find_claim(services.state(), id);
  const auto amounts = services.openings.amounts(services.state(), id, number);
  if (!claim || !amounts || amounts->kept == 0 || !reversing_version_of(services, id, number))
    return ok();
  const auto answer = services.peers.call(kDebtCall, claim->reporter,
                                          {.height = services.chain.height(), .claim = id});
  if (answer && answer->is_final) return ok();
  // A hospital that has left the network can no longer change the amount.
  if (!answer &&
      contracts::standing_of(services.state(), claim->reporter) == contracts::Standing::removed)
    return ok();
  if (!answer) {
    return fail(Errc::timed_out,
                "the letter names a debt, which the hospital's node must confirm. That node does "
                "not answer; try again later");
  }
  return fail(Errc::request_conflict,
              "the letter waits, because money at the hospital's counter can change this person's "
              "debt. If 'counter show' there asks for the wrongly named person's part, a clerk "
              "must record it. Otherwise a new decision follows within five minutes");
}

}  // namespace baolian::node
