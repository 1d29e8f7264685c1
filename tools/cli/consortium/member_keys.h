/// Makes keys for persons and programs, and new keys in place of old ones. A new keystore waits
/// beside the old one (FILE.next) until the chain knows its keys.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/consortium/member_request.h"
#include "cli/runtime/client.h"
#include "crypto/keystore.h"
#include "node/runtime/base/config.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::cli {

/// A new member of the profile's institution.
struct NewMember {
  std::string files;  ///< path without ending: of .json, .keystore and .request.json
  ledger::MemberKind kind{ledger::MemberKind::person};
  std::vector<ledger::Role> roles;
  std::string software;  ///< programs: name and version
  MemberId responsible;  ///< programs: the person in charge
  TimeMs valid_to;
  std::string passphrase_file;  ///< the member's own
};

/// A person's new passphrase: from `file`, else typed. nullopt without a file in a trial, which its
/// weak keystores show. `option` is the one for `file`.
Result<std::optional<node::OwnPassphrase>> own_passphrase(const std::string& whose,
                                                          const std::string& file,
                                                          const std::string& option,
                                                          crypto::Keystore::Cost cost);

/// Writes the files. `like` is a profile of the same institution, whose addresses are copied.
Result<MemberRequest> make_member(const Profile& like, const NewMember& wanted);

/// Makes new keys for the profile's own member and writes KEYSTORE.next.
Result<MemberRequest> make_next_keys(const Profile& profile);

/// A copy of a keystore with new seeds in the entries whose names `is_renewed` accepts.
Result<crypto::Keystore> with_new_seeds(const crypto::Keystore& old,
                                        bool (*is_renewed)(const std::string& name));

/// The passphrase file that belongs to a keystore: NAME.passphrase, or `passphrase` beside it.
std::string passphrase_beside(const std::string& keystore);
/// The passphrase of a node's keystore, from the configured file or else from the one beside the
/// keystore: a systemd credential exists only while the service runs.
Result<crypto::Secret> read_node_passphrase(const node::Config& config);
/// The file that it reads.
std::string node_passphrase_file(const node::Config& config);

/// Errc::already_exists while there is a KEYSTORE.next: what changed in the keystore now would be
/// gone when that one takes its place.
Result<void> check_no_next_keystore(const std::string& keystore_file);

/// Replaces a keystore by KEYSTORE.next and keeps the old one as KEYSTORE.old.
/// Returns: Errc::not_found without KEYSTORE.next.
Result<void> take_next_keystore(const std::string& keystore_file);

}  // namespace baolian::cli
