/// The files of one institution: genesis.json, nodes/NAME/ (node.toml, node.keystore, passphrase)
/// and profiles/NAME-ROLE.* for each member. Files with secrets have mode 0600. The node, programs
/// and the persons of a trial network get a random passphrase in a file beside their keystore.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/keystore.h"
#include "node/runtime/founding/institution_keys.h"

namespace baolian::node {

/// Creates a file with its final mode, so that others can never read a passphrase.
/// Returns: Errc::io_failed, also if the file exists.
Result<void> write_new_file(const std::string& path, std::string_view content, unsigned mode);
/// Replaces a file. Mode and owner remain, so that the node can still read it. After a crash the
/// file is the old or the new one. Returns: Errc::not_found, Errc::io_failed.
Result<void> replace_owned_file(const std::string& path, std::string_view content);
/// Gives a new file the mode and the owner of the one that it will replace. Returns:
/// Errc::io_failed.
Result<void> take_access_rights(const std::string& file, const std::string& from);
/// Returns: Errc::io_failed.
Result<void> make_directories(const std::string& path);
/// Returns: Errc::already_exists if the directory exists and is not empty.
Result<void> check_new_directory(const std::string& path);

/// Makes a random passphrase and writes it into a new file.
Result<crypto::Secret> write_passphrase(const std::string& path);

/// Writes the files of the node into `root`/nodes/SLUG. Returns the path of node.toml.
Result<std::string> write_node_files(const std::string& root, const InstitutionKeys& keys,
                                     crypto::Keystore::Cost cost);

/// A passphrase that a person has chosen. No copy of it is written.
struct OwnPassphrase {
  crypto::Secret secret;
  std::string file;  ///< the person's own, which the profile names; empty: commands ask for it
};

/// Writes BASE.keystore with a member's two seeds. Without `own`, it also writes BASE.passphrase.
/// Returns the `passphrase_file` of the profile BASE.json; empty if it has none.
Result<std::string> write_member_keystore(const std::string& base, const crypto::Secret& signing,
                                          const crypto::Secret& encryption,
                                          crypto::Keystore::Cost cost, const OwnPassphrase* own);

/// Writes the files of one member into `root`/profiles. Returns the path of the profile.
/// `chain_id_hex` is empty before the genesis exists; adopt_genesis() adds it.
Result<std::string> write_profile_files(const std::string& root, const InstitutionKeys& keys,
                                        const InstitutionKeys::Holder& holder,
                                        const std::string& chain_id_hex,
                                        crypto::Keystore::Cost cost,
                                        const OwnPassphrase* own = nullptr);

/// Writes a new profile with these members, its version and the suite.
Result<void> write_profile(const std::string& path, nlohmann::json profile);

/// Replaces a keystore file as replace_owned_file(), with the same cost of its passphrase. Returns
/// also: the errors of Keystore::seal().
Result<void> replace_keystore(const std::string& path, const crypto::Keystore& keystore,
                              const crypto::Secret& passphrase);

/// Gives a keystore a random passphrase and writes that into the file of the old one. After a crash
/// between the two, PASSPHRASE_FILE.next has the new one.
Result<void> renew_passphrase(const std::string& keystore_path, const std::string& passphrase_file);

}  // namespace baolian::node
