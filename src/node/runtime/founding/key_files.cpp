#include "node/runtime/founding/key_files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/file.h"
#include "crypto/random.h"

namespace baolian::node {
namespace {

constexpr std::size_t kCostOffset = 1;  // docs/spec/formats.md, Keystore

/// A random passphrase of 128 bits. Production nodes get their passphrase from a systemd
/// credential.
std::string new_passphrase() {
  FixedBytes<struct PassphraseTag, 16> raw;
  crypto::fill_random(raw.bytes);
  return raw.hex();
}

std::string config_text(const InstitutionKeys& keys) {
  constexpr std::string_view kText =
      R"(# Configuration of one node; all options are in docs/reference/options.md.
name = "{}"
institution = "{}"
data_directory = "data"
genesis = "../../genesis.json"
keystore = "node.keystore"
passphrase_file = "passphrase"
)";
  std::string out = fmt::format(kText, keys.slug, keys.institution.id.hex());
  if (!keys.addresses.mesh_listen.empty()) {
    out += fmt::format("mesh_listen = \"{}\"\n", keys.addresses.mesh_listen);
  }
  out += fmt::format("api_listen = \"{}\"\n", keys.addresses.api_listen);
  if (!keys.provider_codes.empty()) {
    out += "provider_codes = " + nlohmann::json(keys.provider_codes).dump() + "\n";
  }
  return out;
}

/// Only root can write the file of another user, and may then also give it back to him.
bool take_owner(const std::string& file, const struct stat& old) {
  return (old.st_uid == ::geteuid() && old.st_gid == ::getegid()) ||
         ::chown(file.c_str(), old.st_uid, old.st_gid) == 0;
}

}  // namespace

Result<void> write_new_file(const std::string& path, std::string_view content, unsigned mode) {
  const files::Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode));
  if (!file.is_open()) return fail(Errc::io_failed, "cannot create " + path);
  if (!files::write_all(file.value(), as_bytes(content)) || ::fsync(file.value()) != 0) {
    return fail(Errc::io_failed, "cannot write " + path);
  }
  return ok();
}

Result<void> replace_owned_file(const std::string& path, std::string_view content) {
  struct stat old {};
  if (::stat(path.c_str(), &old) != 0) return fail(Errc::not_found, "there is no file " + path);
  const std::string written = path + ".new";
  TRY(files::remove_file(written));
  TRY(write_new_file(written, content, old.st_mode & 0777U));
  if (!take_owner(written, old) || std::rename(written.c_str(), path.c_str()) != 0) {
    (void)files::remove_file(written);
    return fail(Errc::io_failed, "cannot replace " + path + "; run this as its owner or as root");
  }
  return files::sync_directory(files::directory_of(path));
}

Result<void> take_access_rights(const std::string& file, const std::string& from) {
  struct stat old {};
  const bool is_done = ::stat(from.c_str(), &old) == 0 &&
                       ::chmod(file.c_str(), old.st_mode & 0777U) == 0 && take_owner(file, old);
  if (is_done) return ok();
  return fail(Errc::io_failed, "cannot give " + file + " to the owner of " + from +
                                   "; run this as that user or as root");
}

Result<void> make_directories(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) return fail(Errc::io_failed, "cannot make " + path);
  return ok();
}

Result<void> check_new_directory(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::exists(path, error) || std::filesystem::is_empty(path, error)) return ok();
  return fail(Errc::already_exists, path + " holds something; name a new directory or empty it");
}

Result<crypto::Secret> write_passphrase(const std::string& path) {
  const std::string text = new_passphrase();
  TRY(write_new_file(path, text + "\n", 0600));
  return crypto::Secret::copy_of(as_bytes(text));
}

Result<std::string> write_node_files(const std::string& root, const InstitutionKeys& keys,
                                     crypto::Keystore::Cost cost) {
  const std::string directory = root + "/nodes/" + keys.slug;
  TRY(make_directories(directory));
  TRY(const crypto::Secret passphrase, write_passphrase(directory + "/passphrase"));
  TRY(keys.keystore.save_new(directory + "/node.keystore", passphrase, cost));
  TRY(write_new_file(directory + "/node.toml", config_text(keys), 0644));
  return directory + "/node.toml";
}

Result<std::string> write_member_keystore(const std::string& base, const crypto::Secret& signing,
                                          const crypto::Secret& encryption,
                                          crypto::Keystore::Cost cost, const OwnPassphrase* own) {
  crypto::Keystore keystore;
  TRY(keystore.add("member", signing.clone()));
  TRY(keystore.add("encryption", encryption.clone()));
  if (own != nullptr) {
    TRY(keystore.save_new(base + ".keystore", own->secret, cost));
    return own->file;
  }
  TRY(const crypto::Secret passphrase, write_passphrase(base + ".passphrase"));
  TRY(keystore.save_new(base + ".keystore", passphrase, cost));
  return std::filesystem::path(base).filename().string() + ".passphrase";
}

Result<std::string> write_profile_files(const std::string& root, const InstitutionKeys& keys,
                                        const InstitutionKeys::Holder& holder,
                                        const std::string& chain_id_hex,
                                        crypto::Keystore::Cost cost, const OwnPassphrase* own) {
  const std::string name = keys.slug + "-" + holder.slug;
  const std::string base = root + "/profiles/" + name;
  TRY(make_directories(root + "/profiles"));
  TRY(const std::string passphrase_file,
      write_member_keystore(base, holder.seed, holder.encryption_seed, cost, own));
  nlohmann::json profile = {{"institution", keys.institution.id.hex()},
                            {"institution_name", keys.institution.name},
                            {"member", holder.id.hex()},
                            {"api", "https://" + keys.addresses.api},
                            {"fingerprint", keys.api_fingerprint.hex()},
                            {"genesis", "../genesis.json"},
                            {"keystore", name + ".keystore"}};
  if (!passphrase_file.empty()) profile["passphrase_file"] = passphrase_file;
  if (!chain_id_hex.empty()) profile["chain_id"] = chain_id_hex;
  TRY(write_profile(base + ".json", std::move(profile)));
  return base + ".json";
}

Result<void> write_profile(const std::string& path, nlohmann::json profile) {
  profile["version"] = 1;
  profile["suite"] = enum_name(crypto::suite());
  return write_new_file(path, profile.dump(1) + "\n", 0644);
}

Result<void> replace_keystore(const std::string& path, const crypto::Keystore& keystore,
                              const crypto::Secret& passphrase) {
  TRY(const Bytes old, files::read_file(path));
  if (old.size() <= kCostOffset) return fail(Errc::truncated, path + " is no keystore");
  const auto cost = static_cast<crypto::Keystore::Cost>(old[kCostOffset]);
  TRY(const Bytes sealed, keystore.seal(passphrase, cost));
  return replace_owned_file(path, as_text(sealed));
}

Result<void> renew_passphrase(const std::string& keystore_path,
                              const std::string& passphrase_file) {
  const files::Descriptor file(::open(passphrase_file.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) return fail(Errc::io_failed, "cannot open " + passphrase_file);
  TRY(const crypto::Secret old, crypto::read_passphrase(file.value()));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(keystore_path, old));
  const std::string text = new_passphrase();
  const std::string kept = passphrase_file + ".next";
  TRY(files::remove_file(kept));
  TRY(write_new_file(kept, text + "\n", 0600));
  TRY(replace_keystore(keystore_path, keystore, crypto::Secret::copy_of(as_bytes(text))));
  TRY(replace_owned_file(passphrase_file, text + "\n"));
  return files::remove_file(kept);
}

}  // namespace baolian::node
