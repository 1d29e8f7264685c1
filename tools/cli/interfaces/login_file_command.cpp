#include "cli/interfaces/login_file_command.h"

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/output.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "node/runtime/founding/login_file.h"

namespace baolian::cli {
namespace {

/// The passphrase as a browser will get it from the keyboard: without what an editor adds.
Result<crypto::Secret> passphrase_for_browser(const crypto::Secret& chosen) {
  std::string_view text = as_text(chosen.view());
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (text.ends_with('\r')) text.remove_suffix(1);
  TRY(check_chosen_passphrase(text));
  return crypto::Secret::copy_of(as_bytes(text));
}

/// Has only the signing key, because the console needs no other.
Result<Bytes> keystore_for_browser(const Profile& profile, const std::string& passphrase_file) {
  TRY(const crypto::Secret old_passphrase,
      keystore_passphrase(profile.keystore_file, profile.passphrase_file));
  TRY(const crypto::Keystore whole, crypto::Keystore::load(profile.keystore_file, old_passphrase));
  TRY(const crypto::Secret* seed, whole.require("member"));
  TRY(const crypto::Secret chosen, passphrase_file.empty()
                                       ? choose_passphrase("the console", "--passphrase-file")
                                       : read_passphrase_file(passphrase_file));
  TRY(const crypto::Secret passphrase, passphrase_for_browser(chosen));
  crypto::Keystore out;
  TRY(out.add("member", seed->clone()));
  return out.seal(passphrase, whole.cost());
}

Result<nlohmann::json> write_login_file(const Context& context, const std::string& file,
                                        const std::string& passphrase_file) {
  TRY(const Profile profile, context.profile());
  if (::access(file.c_str(), F_OK) == 0) {
    return fail(Errc::already_exists, file + " exists; remove it or choose another name");
  }
  const bool is_chosen = !passphrase_file.empty() || ::isatty(STDIN_FILENO) == 1;
  TRY(const Bytes keystore, is_chosen ? keystore_for_browser(profile, passphrase_file)
                                      : files::read_file(profile.keystore_file));
  TRY(const std::string profile_text, read_json_file(profile.path, std::size_t{64} * 1024));
  TRY(const std::string text, node::login_file_text(profile.path, profile_text, keystore));
  TRY(files::create_file(file, as_bytes(text)));
  return nlohmann::json{{"login_file", file},
                        {"passphrase_file", is_chosen ? passphrase_file : profile.passphrase_file}};
}

void print_login_file(const nlohmann::json& made) {
  const std::string file = made.value("passphrase_file", "");
  fmt::print("{}: select it in the console, and type {}\n", made.value("login_file", ""),
             file.empty() ? "your passphrase" : "the passphrase in " + file);
}

}  // namespace

void add_login_file(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "login-file", "Make the file with which the profile's user signs in to the console");
  const auto file = add_required(*command, "file", "where to write it");
  const auto passphrase_file =
      add_optional(*command, "--passphrase-file",
                   "its first line is the passphrase for the console. Default: ask on the "
                   "terminal; without a terminal, the profile's passphrase");
  command->footer(
      "Example:\n  baolian --profile doctor-1.json member login-file doctor-1.login.json");
  command->callback([&context, file, passphrase_file] {
    show(context, write_login_file(context, *file, *passphrase_file), print_login_file);
  });
}

}  // namespace baolian::cli
