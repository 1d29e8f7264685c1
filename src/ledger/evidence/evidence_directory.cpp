#include "ledger/evidence/evidence_directory.h"

#include "ledger/members.h"

namespace baolian::ledger {

Directory::Directory(const Genesis& genesis, const Evidence& evidence) {
  for (const Institution& institution : first_members(genesis).institutions()) {
    institutions_.emplace(institution.id, institution.name);
    for (const Member& member : institution.members) add(institution.id, member);
  }
  for (const ProvedBlock& block : evidence.signers.blocks) {
    for (const ProvedMember& one : block.members) add(one.row.institution, one.row.member);
  }
  const std::optional<NameProofs>& names = evidence.added.names;
  if (!names) return;
  for (const NamedInstitution& one : names->institutions) institutions_.emplace(one.id, one.name);
}

void Directory::add(const InstitutionId& institution, const Member& member) {
  by_id_.emplace(std::pair(institution, member.id), members_.size());
  by_key_.emplace(member.signing_key, members_.size());
  members_.push_back({institution, member.id, member.kind, member.roles});
}

const std::string* Directory::find_institution(const InstitutionId& id) const {
  const auto found = institutions_.find(id);
  return found == institutions_.end() ? nullptr : &found->second;
}

const Directory::Entry* Directory::find_member(const InstitutionId& institution,
                                               const MemberId& id) const {
  const auto found = by_id_.find({institution, id});
  return found == by_id_.end() ? nullptr : &members_[found->second];
}

const Directory::Entry* Directory::find_member(const PublicKey& signing_key) const {
  const auto found = by_key_.find(signing_key);
  return found == by_key_.end() ? nullptr : &members_[found->second];
}

}  // namespace baolian::ledger
