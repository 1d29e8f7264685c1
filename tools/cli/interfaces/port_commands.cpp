#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/interfaces/interface_commands.h"
#include "crypto/random.h"
#include "ledger/genesis.h"
#include "node/interfaces/systems/port_programs.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct PortOptions {
  std::string port;
  std::string config = "/etc/baolian/node.toml";
  std::string person = "test";
};

Result<json> test_notice_port(const node::PortRun& run, const std::string& person) {
  node::Notice notice;
  notice.id = crypto::random_id<Hash>();
  notice.recipient = person;
  notice.text = "【测试】这是一条测试通知，无需处理。\n";
  TRY(node::run_notice_program(run, notice));
  return json{{"id", notice.id.hex()}, {"outcome", "delivered"}};
}

Result<json> test_payment_port(const node::PortRun& run, const std::string& person) {
  TRY(const ledger::Genesis genesis, read_genesis(run.config.genesis_file));
  const node::PaymentInstruction order{crypto::random_id<Hash>(), node::PayeeKind::person, person,
                                       1, genesis.currency};
  TRY(const auto first, node::run_payment_program(run, order));
  json out = {{"decision", order.decision.hex()},
              {"outcome", first ? enum_name(first->outcome) : "pending"}};
  if (!first) return out;
  if (first->outcome == node::PaymentOutcome::refused) {
    out["reason"] = first->reason;
    return out;
  }
  TRY(const auto second, node::run_payment_program(run, order));
  if (!second || second->reference != first->reference) {
    return fail(Errc::rejected,
                "the same order got another answer the second time, so it may have been paid "
                "twice. For a decision that is paid, the adapter must repeat the first reference");
  }
  out["reference"] = first->reference;
  if (run.config.payment_inquiry_program.empty()) return out;
  const auto found = node::run_inquiry_program(run, order.decision);
  if (!found || !*found || (*found)->reference != first->reference) {
    return fail(Errc::rejected,
                "it has paid, but payment_inquiry_program does not answer with that reference" +
                    (found ? "" : ": " + found.error().context));
  }
  return out;
}

Result<json> test_port(Context& context, const PortOptions& options) {
  TRY(const node::Config config, node::load_config(options.config));
  const bool is_payment = options.port == "payment";
  if ((is_payment ? config.payment_program : config.notice_program).empty()) {
    return fail(Errc::config_invalid,
                fmt::format("{} has no {}_program; see docs/integrate/adapters.md", options.config,
                            options.port));
  }
  const std::atomic<bool> stopping = false;
  const node::PortRun run{config, stopping, /*is_test=*/true};
  auto out = (is_payment ? test_payment_port : test_notice_port)(run, options.person);
  if (!out) return fail(Errc::io_failed, options.port + "_program: " + out.error().context);
  if (out->contains("reason")) context.exit = Exit::refused;
  return out;
}

void print_port_test(const json& answer) {
  print_filled(answer, answer.contains("reference")
                           ? "paid, reference {reference}; the same when repeated\n"
                       : answer.contains("reason") ? "refused: {reason}\n"
                                                   : "{outcome}\n");
}

}  // namespace

void add_port_commands(CLI::App& app, Context& context) {
  auto* command = add_group(app, "port", "Try the adapters that send notices and pay")
                      ->add_subcommand("test", "Run the adapter with test data, as the node would");
  command->footer(
      "A payment is of 0.01 and marked as a test. It is ordered twice and must be paid once.\n\n"
      "Example:\n  baolian port test payment --config node.toml");
  auto* options = add_action<PortOptions>(*command, context, test_port, print_port_test);
  command->add_option("port", options->port, "which adapter")
      ->required()
      ->check(CLI::IsMember({"payment", "notice"}));
  command->add_option("--config", options->config, "the node's configuration")
      ->capture_default_str();
  command->add_option("--person", options->person, "payee or recipient")->capture_default_str();
}

}  // namespace baolian::cli
