#include "cli/runtime/suite_option.h"

#include <CLI/CLI.hpp>

#include "crypto/suite.h"

namespace baolian::cli {

void add_suite_option(CLI::App& app, const Context& context) {
  app.add_option_function<std::string>(
         "--suite",
         [](const std::string& name) {
           const auto suite = enum_from_name<crypto::Suite>(name);
           const auto selected = crypto::select_suite(*suite, "--suite");
           if (!selected) throw CLI::ValidationError(selected.error().context);
         },
         "sm: SM2, SM3 and SM4. For a new network, and for commands that read no profile or "
         "genesis")
      ->transform(CLI::IsMember({"default", "sm"}, CLI::ignore_case));
  // A command may hash its input before it opens the profile.
  app.parse_complete_callback([&context] {
    if (const auto profile = read_profile(context.profile_path)) {
      crypto::presume_suite(profile->suite, profile->path);
    }
  });
}

void forget_suite_of_profile() {
  crypto::presume_suite(crypto::Suite::standard, "a command without --suite");
}

}  // namespace baolian::cli
