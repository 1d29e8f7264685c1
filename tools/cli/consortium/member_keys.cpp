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
    member.signing_key = crypto::make_signer(signing)->public_key();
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

}  // namespace

Result<std::optional<node::OwnPassphrase>> own_passphrase(const std::string& whose,
                                                          const std::string& file,
                                                          const std::string& option,
                                                          crypto::Keystore::Cost cost) {
  std::optional<node::OwnPassphrase> out;
  if (file.empty() && cost != crypto::Keystore::Cost::moderate) return out;
  TRY(crypto::Secret secret,
      file.empty() ? choose_passphrase(whose, option) : read_passphrase_file(file));
  std::error_code error;
  const bool is_lasting = std::filesystem::is_regular_file(file, error);  // a pipe is not
  out = node::OwnPassphrase{std::move(secret),
                            is_lasting ? std::filesystem::absolute(file, error).string() : ""};
  return out;
}

Result<MemberRequest> make_member(const Profile& like, const NewMember& wanted) {
  const std::filesystem::path base(wanted.files);
  const std::string name = base.filename().string();
  const crypto::Keystore::Cost cost = cost_like(like);
  std::optional<node::OwnPassphrase> own;
  if (wanted.kind == ledger::MemberKind::person || !wanted.passphrase_file.empty()) {
    TRY(own, own_passphrase(name, wanted.passphrase_file, "--passphrase-file", cost));
  }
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
  TRY(const std::string passphrase_file,
      node::write_member_keystore(wanted.files, keys.signing, keys.encryption, cost,
                                  own ? &*own : nullptr));
  nlohmann::json profile = {{"institution", like.institution.hex()},
                            {"institution_name", like.institution_name},
                            {"member", out.member.id.hex()},
                            {"api", "https://" + like.host + ":" + std::to_string(like.port)},
                            {"fingerprint", like.fingerprint.hex()},
                            {"chain_id", like.chain_id.hex()},
                            {"genesis", seen_from(base.parent_path().string(), like.genesis_file)},
                            {"keystore", name + ".keystore"}};
  if (!passphrase_file.empty()) profile["passphrase_file"] = passphrase_file;
  TRY(node::write_profile(wanted.files + ".json", std::move(profile)));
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
Result<crypto::Keystore> old_keystore(const Profile& profile, const crypto::Secret& passphrase) {
  std::error_code error;
  if (std::filesystem::exists(profile.keystore_file, error)) {
    return crypto::Keystore::load(profile.keystore_file, passphrase);
  }
  crypto::Keystore out;
  TRY(out.add("member", crypto::new_seed()));
  TRY(out.add("encryption", crypto::new_seed()));
  return out;
}

/// The present passphrase, or a new one if it was lost with the keystore.
Result<crypto::Secret> next_passphrase(const Profile& profile) {
  std::error_code error;
  const auto is_there = [&](const std::string& file) {
    return std::filesystem::exists(file, error);
  };
  if (is_there(profile.keystore_file) || is_there(profile.keystore_file + ".next") ||
      is_there(profile.passphrase_file)) {
    return keystore_passphrase(profile.keystore_file, profile.passphrase_file);
  }
  return profile.passphrase_file.empty()
             ? choose_passphrase(profile.keystore_file, "'passphrase_file' in the profile")
             : node::write_passphrase(profile.passphrase_file);
}

/// Makes KEYSTORE.next, or takes the one that exists: the request for it may have been lost.
Result<crypto::Keystore> next_keystore(const Profile& profile) {
  const std::string file = profile.keystore_file + ".next";
  std::error_code error;
  TRY(const crypto::Secret passphrase, next_passphrase(profile));
  TRY(const crypto::Keystore old, old_keystore(profile, passphrase));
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
