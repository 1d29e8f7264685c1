/// The way of a chain of protocol version 1 to version 2.
#include <algorithm>
#include <set>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "ledger/members.h"

namespace baolian::contracts {
namespace {

/// Institutions with a validator, ascending. Under version 1 these never change.
std::vector<InstitutionId> first_voters(const BlockContext& block) {
  const ledger::Members members = ledger::first_members(block.genesis);
  std::set<InstitutionId> out;
  for (const PublicKey& validator : block.epoch.validators) {
    const auto home = members.home_of(validator);
    if (home != nullptr) out.insert(home->id);
  }
  return {out.begin(), out.end()};
}

}  // namespace

Hash version_switch_hash(const VersionSwitch& content) {
  return crypto::hash_in_domain(
      "version switch",
      {encode(VersionSwitchBody{{}, content.protocol_version, content.not_after})});
}

Code switch_protocol_version(OperationContext& context) {
  const auto content = decode<VersionSwitch>(context.operation.content);
  const crypto::EpochRecord& epoch = context.block.epoch;
  if (!content || content->protocol_version != 2 || epoch.protocol_version != 1 ||
      content->not_after < context.now()) {
    return Code::kind_reserved;
  }
  const std::vector<InstitutionId> voters = first_voters(context.block);
  const auto signers =
      count_signers(context, version_switch_hash(*content), content->signatures, voters);
  if (!signers || !is_enough(epoch, *signers, voters.size())) return Code::kind_reserved;
  crypto::EpochRecord next = epoch;
  raise_protocol_version(next);
  // Another switch is pending: version 1 has no code for that.
  const Code code = fix_epoch(context.block, context.state, std::move(next), context.events);
  return code == Code::applied ? code : Code::kind_reserved;
}

}  // namespace baolian::contracts
