/// baolian(1): the command line of hospitals, insurers, auditors. Thin: every command speaks to the
/// API of the profile's node, or works on files alone (network init, discharge --dry-run, verify).
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>

#include "cli/claims/account_commands.h"
#include "cli/claims/counter_commands.h"
#include "cli/claims/desk_commands.h"
#include "cli/consortium/administration_commands.h"
#include "cli/consortium/resume_commands.h"
#include "cli/dashboard/dashboard_command.h"
#include "cli/erasure/erasure_commands.h"
#include "cli/explorer/chain_commands.h"
#include "cli/insurance/death_commands.h"
#include "cli/insurance/finance_commands.h"
#include "cli/interfaces/feed_commands.h"
#include "cli/interfaces/interface_commands.h"
#include "cli/interfaces/token_commands.h"
#include "cli/lab/lab_commands.h"
#include "cli/persons/notice_commands.h"
#include "cli/records/access_log_commands.h"
#include "cli/regions/invoice_commands.h"
#include "cli/regions/outlet_commands.h"
#include "cli/regions/region_commands.h"
#include "cli/risk/flag_commands.h"
#include "cli/risk/run_command.h"
#include "cli/risk/try_command.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/completion.h"
#include "cli/runtime/help.h"
#include "cli/runtime/language.h"
#include "cli/runtime/output.h"
#include "cli/runtime/removed_names.h"
#include "cli/runtime/sender_commands.h"
#include "cli/runtime/short_ids.h"
#include "cli/runtime/suite_option.h"
#include "cli/runtime/task_commands.h"
#include "cli/runtime/terminal.h"
#include "crypto/random.h"
#include "ledger/evidence/evidence_file.h"
#include "messages/catalogue.h"
#include "node/runtime/base/version.h"
#include "protect_process.h"

namespace {

void add_all_commands(CLI::App& app, baolian::cli::Context& context) {
  baolian::cli::add_help(app, context);
  baolian::cli::add_completion_commands(app);
  baolian::cli::add_network_commands(app, context);
  baolian::cli::add_keys_commands(app, context);
  baolian::cli::add_genesis_commands(app, context);
  baolian::cli::add_governance_commands(app, context);
  baolian::cli::add_member_commands(app, context);
  baolian::cli::add_token_commands(app, context);
  baolian::cli::add_node_commands(app, context);
  baolian::cli::add_task_commands(app, context);
  baolian::cli::add_sender_commands(app, context);
  baolian::cli::add_feed_commands(app, context);
  baolian::cli::add_dashboard_command(app, context);
  baolian::cli::add_service_commands(app, context);
  baolian::cli::add_backup_commands(app, context);
  baolian::cli::add_emergency_commands(app, context);
  baolian::cli::add_consent_commands(app, context);
  baolian::cli::add_record_commands(app, context);
  baolian::cli::add_policy_commands(app, context);
  baolian::cli::add_death_commands(app, context);
  baolian::cli::add_administration_commands(app, context);
  baolian::cli::add_discharge_command(app, context);
  baolian::cli::add_counter_commands(app, context);
  baolian::cli::add_claim_commands(app, context);
  baolian::cli::add_payment_commands(app, context);
  baolian::cli::add_account_commands(app, context);
  baolian::cli::add_finance_commands(app, context);
  baolian::cli::add_letter_commands(app, context);
  baolian::cli::add_notice_commands(app, context);
  baolian::cli::add_desk_commands(app, context);
  baolian::cli::add_resume_commands(app, context);
  baolian::cli::add_catalog_commands(app, context);
  baolian::cli::add_lab_commands(app, context);
  baolian::cli::add_chain_commands(app, context);
  baolian::cli::add_search_commands(app, context);
  baolian::cli::add_port_commands(app, context);
  CLI::App& risk = *baolian::cli::add_group(app, "risk", "Rules that flag bills and accesses");
  baolian::cli::add_published_rule_commands(risk, context);
  baolian::cli::add_flag_commands(risk, context);
  baolian::cli::add_risk_run_command(risk, context);
  baolian::cli::add_risk_try_command(risk, context);
  baolian::cli::add_audit_commands(app, context);
  baolian::cli::add_access_log_commands(app, context);
  baolian::cli::add_verify_command(app, context);
  baolian::cli::add_region_commands(app, context);
  baolian::cli::add_outlet_commands(app, context);
  baolian::cli::add_invoice_commands(app, context);
  baolian::cli::add_erasure_commands(app, context);
  baolian::cli::add_archive_commands(app, context);
}

/// Prints the help, the version, or what is wrong with the arguments. Returns the exit code.
int end_parsing(const CLI::App& app, baolian::cli::Context& context, const CLI::ParseError& error,
                const std::vector<std::string_view>& arguments) {
  const auto removed =
      error.get_exit_code() == 0 ? std::nullopt : baolian::cli::advice_on_removed_name(arguments);
  if (removed) {
    context.failed(baolian::fail(baolian::Errc::bad_argument, *removed));
  } else if (const auto unknown = baolian::cli::advice_on_unknown_word(app, context, arguments)) {
    std::fprintf(stderr, "%s\n", unknown->c_str());
  } else if (error.get_exit_code() != 0 && baolian::cli::is_chinese() &&
             !std::ranges::contains(arguments, "--json")) {
    std::fprintf(stderr, "%s\n  %s\n", baolian::messages::usage_in_chinese(error.what()).c_str(),
                 error.what());
  } else if (app.exit(error) == 0) {
    return 0;
  }
  return static_cast<int>(baolian::cli::Exit::usage);
}

int run(int argc, char** argv) {
  baolian::cli::Context context;
  baolian::cli::use_zone_of(context);
  CLI::App app("baolian: health-insurance claims and data-access auditing on a permissioned chain",
               "baolian");
  app.footer(
      "Exit codes: 0 done, 1 failed, 2 usage, 3 refused by the chain or the node, 4 node not\n"
      "reachable, 5 evidence does not verify or a node's data is damaged, 6 intact but behind the\n"
      "checkpoint. Every command has --help.");
  app.set_version_flag("--version", baolian::node::version_text());
  app.add_option("--profile", context.profile_path, "the file that names your key and your node")
      ->envname("BAOLIAN_PROFILE");
  app.add_flag("--json", context.json, "answers as JSON for programs");
  app.add_option("--timeout-ms", context.timeout_ms, "how long to wait for an answer");
  app.add_option(
      "--request-id", context.request_id,
      "32 hexadecimal digits. Repeats a write safely: a known request id returns the first "
      "outcome");
  app.add_option("--evidence-version", context.evidence_version,
                 "with --prove: an earlier version of the file, for a recipient's older program")
      ->check(CLI::Range(1, int{baolian::ledger::kEvidenceVersionMax}));
  baolian::cli::add_suite_option(app, context);
  app.require_subcommand(1);
  app.fallthrough();

  add_all_commands(app, context);

  try {
    baolian::cli::accept_short_ids(app, context);
    app.parse(argc, argv);
  } catch (const baolian::cli::UnknownId& unknown) {
    context.failed(unknown.error);
  } catch (const CLI::ParseError& error) {
    return end_parsing(app, context, error, {argv + 1, argv + argc});
  } catch (const std::exception& error) {
    if (std::ferror(stdout) != 0) return static_cast<int>(baolian::cli::Exit::failed);
    // The JSON library throws at such a text. A file's name may have any encoding, so the
    // arguments are not checked before.
    for (int i = 1; i < argc; ++i) {
      if (baolian::is_utf8(argv[i])) continue;
      context.failed(baolian::fail(
          baolian::Errc::bad_argument,
          "argument " + std::to_string(i) + " is not UTF-8; set the terminal to UTF-8"));
      return static_cast<int>(context.exit);
    }
    std::fprintf(stderr, "baolian: unexpected: %s\n", error.what());
    return static_cast<int>(baolian::cli::Exit::failed);
  }
  return static_cast<int>(context.exit);
}

}  // namespace

int main(int argc, char** argv) {
  baolian::tools::protect_process();
  if (baolian::tools::secrets_can_reach_swap(std::size_t{1} << 20)) {
    std::fprintf(stderr, "warning: %s\n", baolian::tools::kSwapWarning);
  }
  baolian::crypto::initialize();
  baolian::cli::guard_terminal();
  return baolian::cli::finish_output(run(argc, argv));
}
