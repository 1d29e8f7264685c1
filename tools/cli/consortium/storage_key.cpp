#include "cli/consortium/storage_key.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/consortium/member_keys.h"
#include "cli/runtime/output.h"
#include "core/clock.h"
#include "core/file.h"
#include "node/consortium/maintenance/stopped_node.h"
#include "node/runtime/founding/key_files.h"
#include "node/runtime/store/reencryption.h"

namespace baolian::cli {
namespace {

using nlohmann::json;
using node::ReencryptionState;
using vault::StorageKeys;

struct StorageKeyOptions {
  std::string config = "node.toml";
  std::string passphrase_file;
  bool keeps_passphrase = false;
  bool confirm = false;
};

struct StorageKeystore {
  files::Descriptor lock;  ///< a second command would overwrite the key that this one adds
  std::string file;
  crypto::Secret passphrase;
  crypto::Keystore keystore;
  StorageKeys keys;

  static Result<StorageKeystore> open(const std::string& path, const std::string& passphrase_file) {
    StorageKeystore out;
    out.file = path;
    out.lock = files::Descriptor(::open(files::directory_of(path).c_str(), O_RDONLY | O_CLOEXEC));
    if (out.lock.is_open() && ::flock(out.lock.value(), LOCK_EX | LOCK_NB) != 0) {
      return fail(Errc::busy, "another command is changing " + path);
    }
    TRY(out.passphrase, read_passphrase_file(passphrase_file));
    TRY(out.keystore, crypto::Keystore::load(path, out.passphrase));
    TRY(out.keys, StorageKeys::load(out.keystore));
    return out;
  }
  Result<void> save(const StorageKeys& next) const {
    TRY(check_no_next_keystore(file));
    TRY(const crypto::Keystore changed, next.stored_in(keystore));
    return node::replace_keystore(file, changed, passphrase);
  }
};

Result<void> note_reencryption(const std::string& data, const ReencryptionState& state) {
  const node::AsOwner owner(data);
  return state.write(data);
}

/// Older backups need the old passphrase. Returns the new file that has it.
Result<std::string> keep_old_passphrase(const std::string& file, const crypto::Secret& passphrase) {
  for (int number = 1;; ++number) {
    const std::string path = fmt::format("{}.old-{}", file, number);
    const auto made = files::create_file(path, passphrase.view());
    if (made) return path;
    if (made.error().code != Errc::already_exists) return made.error();
  }
}

Result<json> remove_old_key(const StorageKeystore& own, const std::string& data,
                            bool is_confirmed) {
  const auto answer = [&](const char* step) {
    return json{{"step", step}, {"key", own.keys.number()}};
  };
  const ReencryptionState state = ReencryptionState::read(data);
  if (state.keys != own.keys.id()) return answer("restart");
  if (!state.is_done) return answer("encrypting");
  if (state.unreadable > 0 && !is_confirmed) {
    return fail(Errc::cannot_open,
                fmt::format("{} files or rows open with no key; 'baolian audit verify-node' names "
                            "them. Restore them and restart the node, or add --confirm to remove "
                            "the old key all the same",
                            state.unreadable));
  }
  const StorageKeys next = own.keys.without_old();
  TRY(own.save(next));
  TRY(note_reencryption(data, {next.id(), true}));
  return answer("removed");
}

Result<json> replace_storage_key(const StorageKeyOptions& options) {
  TRY(const node::Config config, node::load_config(options.config));
  TRY(check_no_next_keystore(config.keystore_file));
  const std::string file =
      options.passphrase_file.empty() ? node_passphrase_file(config) : options.passphrase_file;
  TRY(StorageKeystore own, StorageKeystore::open(config.keystore_file, file));
  if (own.keys.has_old()) return remove_old_key(own, config.data_directory, options.confirm);
  TRY(const StorageKeys next, own.keys.replaced(wall_clock()));
  json answer = {{"step", "added"}, {"key", next.number()}, {"passphrase_file", file}};
  // Each backup has the keystore, so the new key must never be under the old passphrase.
  if (!options.keeps_passphrase) {
    TRY(answer["old_passphrase_file"], keep_old_passphrase(file, own.passphrase));
    TRY(node::renew_passphrase(own.file, file));
    TRY(own.passphrase, read_passphrase_file(file));
  }
  TRY(own.save(next));
  return answer;
}

void print_storage_step(const json& answer) {
  const std::string step = exact_text_at(answer, "step");
  if (step == "removed") {
    return print_filled(answer,
                        "the old key is removed; storage key {key:d} is the only one. "
                        "Make a backup now. If the node's folder has *keystore.old, delete it: "
                        "it may hold the old key.\n");
  }
  if (step == "encrypting") {
    return fmt::print(
        "the node has not encrypted all data again yet. Keep it running, see "
        "'baolian node status', then run this again.\n");
  }
  print_filled(answer, "the keystore has the new storage key {key:d}.\n");
  if (answer.contains("old_passphrase_file")) {
    print_filled(answer,
                 "- The PASSPHRASE IS NEW too. Copy {passphrase_file} to a safe place: new backups "
                 "need it.\n- Move {old_passphrase_file} there too: older backups need it.\n");
  } else if (step == "added") {
    fmt::print("- The passphrase is the same: whoever knows it can open new backups.\n");
  }
  fmt::print("- Restart the node. Run this again when 'baolian node status' asks for it.\n");
}

}  // namespace

void add_storage_key_command(CLI::App& keys_group, Context& context) {
  auto* command = keys_group.add_subcommand(
      "replace-storage", "Replace the key that encrypts the data on the node's disk");
  command->footer(
      "Once a year, and after a theft of the keystore. On the node's machine:\n"
      "1. run it: the keystore gets a new key and a new passphrase\n"
      "2. restart the node: it encrypts its data again while it works (node status)\n"
      "3. run it again: it removes the old key\n\n"
      "Example:\n  baolian keys replace-storage --config /etc/baolian/node.toml");
  auto* options =
      add_action<StorageKeyOptions>(*command, context, replace_storage_key, print_storage_step);
  command->add_option("--config", options->config, "node.toml of the node; default: ./node.toml");
  auto* keeps = command->add_flag("--keep-passphrase", options->keeps_passphrase,
                                  "you have just changed it yourself (keys passphrase)");
  command
      ->add_option("--passphrase-file", options->passphrase_file,
                   "of the node's keystore; default: as configured, else beside it")
      ->needs(keeps);
  command->add_flag("--confirm", options->confirm,
                    "remove the old key also if damaged files or rows were found");
}

Result<bool> take_storage_keys(const std::string& backup, const node::Config& config,
                               const std::optional<crypto::Secret>& passphrase) {
  const std::string& data = config.data_directory;
  const std::string needed = ReencryptionState::read(backup + "/data").keys;
  const std::string used = ReencryptionState::read(data).keys;
  const auto own = StorageKeystore::open(config.keystore_file, node_passphrase_file(config));
  // A restore needs no passphrase if node and backup have one and the same key.
  if (!own && needed == used && !used.contains(',')) return false;
  if (!own) return own.error();
  StorageKeys next = own->keys;
  if (needed.empty() ? next.number() > 1 : needed != next.id()) {
    const auto keystore = crypto::Keystore::load(backup + "/config/keystore",
                                                 passphrase ? *passphrase : own->passphrase);
    if (!keystore) {
      return fail(keystore.error().code,
                  "the backup has another storage key, and its keystore does not open: name the "
                  "passphrase of that time with --passphrase-file (" +
                      keystore.error().context + ")");
    }
    TRY(const StorageKeys theirs, StorageKeys::load(*keystore));
    next = next.with_keys_of(theirs);
    // Data must not return to a key that was replaced.
    if (theirs.number() > next.number()) {
      TRY(next, next.replaced(wall_clock()));
    }
  }
  if (!next.has_old()) return false;
  std::error_code error;
  if (std::filesystem::exists(data, error)) TRY(note_reencryption(data, {next.id(), false}));
  if (next.id() != own->keys.id()) TRY(own->save(next));
  return true;
}

}  // namespace baolian::cli
