#include "cli/consortium/member_keys.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/file.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "crypto/signing.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::cli {
namespace {

/// The secrets of one member and the public keys that belong to them.
struct MemberKeys {
  crypto::Secret signing = crypto::new_seed();
  crypto::Secret encryption = crypto::new_seed();

  void fill(ledger::Member& member) const {
    member.signing_key = crypto::make_ed25519_signer(signing)->public_key();
    member.encryption_key = crypto::make_encryption_key_pair(encryption).public_key;
  }
};

/// A path as the profile's file has it: relative to the profile if possible.
std::string seen_from(const std::string& directory, const std::string& path) {
  std::error_code error;
  const auto relative = std::filesystem::relative(path, directory.empty() ? "." : directory, error);
  return error || relative.empty() ? path : relative.string();
}

/// Cost of the keystore that a profile names. So members of a network for trials get such
/// keystores too.
crypto::Keystore::Cost cost_like(const Profile& profile) {
  const auto file = files::read_file(profile.keystore_file);
  const auto cost = file ? crypto::Keystore::cost_of_file(*file) : file.error();
  return cost ? *cost : crypto::Keystore::Cost::moderate;
}

/// Makes a random passphrase and writes it into a new file.
Result<crypto::Secret> write_passphrase(const std::string& file) {
  FixedBytes<struct PassphraseTag, 16> passphrase;
  crypto::fill_random(passphrase.bytes);
  const std::string text = passphrase.hex();
  TRY(node::write_new_file(file, text + "\n", 0600));
  return crypto::Secret::copy_of(as_bytes(text));
}

}  // namespace

Result<MemberRequest> make_member(const Profile& like, const NewMember& wanted) {
  const MemberKeys keys;
  MemberRequest out;
  out.institution = like.institution;
  out.member.id = crypto::random_id<MemberId>();
  out.member.kind = wanted.kind;
  out.member.roles = wanted.roles;
  std::sort(out.member.roles.begin(), out.member.roles.end());
  out.member.valid_to = wanted.valid_to;
  out.member.software = wanted.software;
  out.member.responsible = wanted.responsible;
  keys.fill(out.member);

  TRY(write_member_request(wanted.files + ".request.json", out));
  TRY(const crypto::Secret passphrase, write_passphrase(wanted.files + ".passphrase"));
  crypto::Keystore keystore;
  TRY(keystore.add("member", keys.signing.clone()));
  TRY(keystore.add("encryption", keys.encryption.clone()));
  TRY(keystore.save_new(wanted.files + ".keystore", passphrase, cost_like(like)));
  const std::filesystem::path base(wanted.files);
  const std::string name = base.filename().string();
  const nlohmann::json profile = {
      {"version", 1},
      {"institution", like.institution.hex()},
      {"institution_name", like.institution_name},
      {"member", out.member.id.hex()},
      {"api", "https://" + like.host + ":" + std::to_string(like.port)},
      {"fingerprint", like.fingerprint.hex()},
      {"chain_id", like.chain_id.hex()},
      {"genesis", seen_from(base.parent_path().string(), like.genesis_file)},
      {"keystore", name + ".keystore"},
      {"passphrase_file", name + ".passphrase"}};
  TRY(node::write_new_file(wanted.files + ".json", profile.dump(1) + "\n", 0644));
  return out;
}

Result<crypto::Keystore> with_new_seeds(const crypto::Keystore& old,
                                        bool (*is_renewed)(const std::string& name)) {
  crypto::Keystore out;
  for (const auto& entry : old.entries()) {
    TRY(out.add(entry.name, is_renewed(entry.name) ? crypto::new_seed() : entry.secret.clone()));
  }
  return out;
}

/// The keystore of a member; an empty one if it was lost.
Result<crypto::Keystore> old_keystore(const Profile& profile) {
  std::error_code error;
  if (std::filesystem::exists(profile.keystore_file, error)) {
    TRY(const crypto::Secret passphrase, read_passphrase_file(profile.passphrase_file));
    return crypto::Keystore::load(profile.keystore_file, passphrase);
  }
  if (!std::filesystem::exists(profile.passphrase_file, error)) {
    TRY(write_passphrase(profile.passphrase_file));
  }
  crypto::Keystore out;
  TRY(out.add("member", crypto::new_seed()));
  TRY(out.add("encryption", crypto::new_seed()));
  return out;
}

/// Makes KEYSTORE.next, or takes the one that exists: the request for it may have been lost.
Result<crypto::Keystore> next_keystore(const Profile& profile) {
  const std::string file = profile.keystore_file + ".next";
  std::error_code error;
  TRY(const crypto::Keystore old, old_keystore(profile));
  TRY(const crypto::Secret passphrase, read_passphrase_file(profile.passphrase_file));
  if (std::filesystem::exists(file, error)) return crypto::Keystore::load(file, passphrase);
  TRY(crypto::Keystore next, with_new_seeds(old, [](const std::string& name) {
        return name == "member" || name == "encryption";
      }));
  TRY(next.save_new(file, passphrase, old.cost()));
  return next;
}

Result<MemberRequest> make_next_keys(const Profile& profile) {
  TRY(const crypto::Keystore next, next_keystore(profile));
  TRY(const crypto::Secret* signing, next.require("member"));
  TRY(const crypto::Secret* encryption, next.require("encryption"));
  const MemberKeys keys{signing->clone(), encryption->clone()};
  MemberRequest out;
  out.institution = profile.institution;
  out.member.id = profile.member;
  out.member.valid_to = TimeMs{1};
  keys.fill(out.member);
  return out;
}

std::string passphrase_beside(const std::string& keystore) {
  const std::filesystem::path path(keystore);
  std::error_code error;
  const auto named = std::filesystem::path(path).replace_extension(".passphrase");
  if (std::filesystem::exists(named, error)) return named.string();
  return (path.parent_path() / "passphrase").string();
}

std::string node_passphrase_file(const node::Config& config) {
  std::error_code error;
  const std::string& configured = config.passphrase_file;
  const bool is_there = !configured.empty() && std::filesystem::exists(configured, error);
  return is_there ? configured : passphrase_beside(config.keystore_file);
}

Result<crypto::Secret> read_node_passphrase(const node::Config& config) {
  return read_passphrase_file(node_passphrase_file(config));
}

Result<void> check_no_next_keystore(const std::string& keystore_file) {
  const std::string next = keystore_file + ".next";
  std::error_code error;
  if (!std::filesystem::exists(next, error)) return ok();
  return fail(Errc::already_exists,
              "new keys are under way in " + next +
                  ": first finish that with 'gov renew-node' or 'member renew-programs', or for a "
                  "person with 'member new-keys --finish'");
}

Result<void> take_next_keystore(const std::string& keystore_file) {
  const std::string next = keystore_file + ".next";
  std::error_code error;
  if (!std::filesystem::exists(next, error)) {
    return fail(Errc::not_found, next + " does not exist: make new keys first");
  }
  if (std::filesystem::exists(keystore_file, error)) {
    TRY(node::take_access_rights(next, keystore_file));
    // Two names for the old file: at no moment is there no keystore.
    std::filesystem::remove(keystore_file + ".old", error);
    std::filesystem::create_hard_link(keystore_file, keystore_file + ".old", error);
  }
  if (!error) std::filesystem::rename(next, keystore_file, error);
  if (error)
    return fail(Errc::io_failed, "cannot replace " + keystore_file + ": " + error.message());
  return files::sync_directory(std::filesystem::absolute(keystore_file).parent_path().string());
}

}  // namespace baolian::cli
