#include "cli/risk/run_command.h"

#include <fmt/format.h>

#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/risk/staff_api.h"

namespace baolian::cli {
namespace {

void print_staff_run(const nlohmann::json& answer) {
  print_filled(answer,
               "checked on the days that changed: accesses: {accesses:d}; forms: {forms:d}\n"
               "flags opened: {opened:d}; changed: {changed:d}; closed: {closed:d}\n");
  const auto run = node::v1::answer_of<node::v1::RunRiskRules>(answer);
  if (!run.has_visits)
    fmt::print(
        "rules of the kind no_visit did not run; a hospital needs 'baolian access visits'\n");
  for (const std::string& day : run.days_without_blocks)
    fmt::print("INCOMPLETE: this node lacks blocks of {}\n", input::printable(day));
  fmt::print("'baolian risk list' shows the open flags\n");
}

}  // namespace

void add_risk_run_command(CLI::App& risk_group, Context& context) {
  add_command<v1::RunRiskRules>(
      risk_group, context,
      {"run", "Run the hourly rules on staff at once", "Example:\n  baolian risk run"},
      print_staff_run);
}

}  // namespace baolian::cli
