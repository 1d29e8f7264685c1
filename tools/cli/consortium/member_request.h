/// The file with which a person or program asks to become a member, or for new keys. It has only
/// public keys: the secret ones stay with their owner.
#pragma once

#include <string>

#include "core/codec.h"
#include "ledger/genesis.h"

namespace baolian::cli {

struct MemberRequest {
  Version<1> version;
  InstitutionId institution;
  ledger::Member member;

  FIELDS(MemberRequest){
      FIELD(institution, "of the user"),
      FIELD(member, "public keys, roles, validity"),
  };
};

/// Returns: the errors of reading JSON, with the file's name.
Result<MemberRequest> read_member_request(const std::string& file);
/// Creates the file; it must not exist.
Result<void> write_member_request(const std::string& file, const MemberRequest& request);

}  // namespace baolian::cli
