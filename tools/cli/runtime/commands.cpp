#include "cli/runtime/commands.h"

#include <CLI/CLI.hpp>

namespace baolian::cli {

CLI::App* add_group(CLI::App& app, const char* name, const char* what) {
  return app.add_subcommand(name, what)->require_subcommand(1);
}

std::shared_ptr<const std::string> add_required(CLI::App& command, const char* name,
                                                const char* what) {
  auto value = std::make_shared<std::string>();
  command.add_option(name, *value, what)->required();
  return value;
}

std::shared_ptr<const std::string> add_optional(CLI::App& command, const char* name,
                                                const char* what, const char* initial) {
  auto value = std::make_shared<std::string>(initial);
  command.add_option(name, *value, what);
  return value;
}

std::shared_ptr<const bool> add_switch(CLI::App& command, const char* name, const char* what) {
  auto value = std::make_shared<bool>(false);
  command.add_flag(name, *value, what);
  return value;
}

void add_person_options(CLI::App& command, std::string& number, std::string& file) {
  command.add_option("--person", number, "the person's number");
  command.add_option("--person-file", file, "file with that number; - = stdin");
}

void on_run(CLI::App& command, Context& context, std::function<Result<void>()> work) {
  command.callback([&context, run = std::move(work)] {
    if (const Result<void> done = run(); !done) context.failed(done.error());
  });
}

}  // namespace baolian::cli
