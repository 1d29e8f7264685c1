#include "node/runtime/founding/login_file.h"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/file.h"

namespace baolian::node {
namespace {

Result<std::string> text_in_profile(const std::string& path, std::string_view text,
                                    const char* name) {
  const auto profile = nlohmann::json::parse(text, nullptr, false);
  if (!profile.contains(name) || !profile[name].is_string()) {
    return fail(Errc::config_invalid, path + " is no profile: it lacks '" + name + "'");
  }
  return profile[name].get<std::string>();
}

}  // namespace

Result<std::string> login_file_text(const std::string& profile_path) {
  TRY(const Bytes profile, files::read_file(profile_path));
  TRY(const std::string name, text_in_profile(profile_path, as_text(profile), "keystore"));
  TRY(const Bytes keystore,
      files::read_file((std::filesystem::path(profile_path).parent_path() / name).string()));
  return login_file_text(profile_path, as_text(profile), keystore);
}

Result<std::string> login_file_text(const std::string& profile_path, std::string_view profile_text,
                                    BytesView keystore) {
  nlohmann::json out = {{"baolian_login", 1},
                        {"name", std::filesystem::path(profile_path).stem().string()},
                        {"keystore", to_hex(keystore)}};
  for (const char* name :
       {"chain_id", "institution", "institution_name", "member", "fingerprint"}) {
    TRY(out[name], text_in_profile(profile_path, profile_text, name));
  }
  // A file's name need not be UTF-8.
  return out.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace baolian::node
