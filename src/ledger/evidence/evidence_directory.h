/// Resolves ids and keys in evidence to names of institutions and roles of members. It uses the
/// genesis and the state rows that the file proves. Only for ledger/evidence.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "ledger/evidence/evidence_file.h"
#include "ledger/genesis.h"

namespace baolian::ledger {

class Directory {
 public:
  struct Entry {
    InstitutionId institution;
    MemberId id;
    MemberKind kind{};
    std::vector<Role> roles;
  };

  Directory(const Genesis& genesis, const Evidence& evidence);

  /// nullptr if neither the genesis nor the file names the institution.
  const std::string* find_institution(const InstitutionId& id) const;
  /// nullptr if neither has the member.
  const Entry* find_member(const InstitutionId& institution, const MemberId& id) const;
  const Entry* find_member(const PublicKey& signing_key) const;

 private:
  void add(const InstitutionId& institution, const Member& member);

  std::map<InstitutionId, std::string> institutions_;
  std::vector<Entry> members_;
  std::map<std::pair<InstitutionId, MemberId>, std::size_t> by_id_;
  std::map<PublicKey, std::size_t> by_key_;
};

}  // namespace baolian::ledger
