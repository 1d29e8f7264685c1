/// The command groups of baolian(1). Each adds its subcommands with help and examples to the
/// application; what a command does runs as CLI11's callback and sets context.exit.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <type_traits>

#include "cli/runtime/client.h"
#include "cli/runtime/output.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// A command that only has subcommands, one of which must be named.
CLI::App* add_group(CLI::App& app, const char* name, const char* what);

// Single options, for commands without a struct of options. The command's callback must keep the
// result, which gets the value.
std::shared_ptr<const std::string> add_required(CLI::App& command, const char* name,
                                                const char* what);
std::shared_ptr<const std::string> add_optional(CLI::App& command, const char* name,
                                                const char* what, const char* initial = "");
std::shared_ptr<const bool> add_switch(CLI::App& command, const char* name, const char* what);
/// --person and --person-file, for read_one_person(). Both texts live as long as the command.
void add_person_options(CLI::App& command, std::string& number, std::string& file);

/// The command does `work` and reports the error that it returns.
void on_run(CLI::App& command, Context& context, std::function<Result<void>()> work);

/// The command shows the answer of `ask`, which takes the options, or the context and the options.
/// Returns the options, which live as long as the command.
template <typename Options, typename Ask, typename Print>
Options* add_action(CLI::App& command, Context& context, Ask ask, Print people) {
  const auto options = std::make_shared<Options>();
  on_run(command, context, [&context, options, ask, people] {
    if constexpr (std::is_invocable_v<Ask, Options&>) {
      show(context, ask(*options), people);
    } else {
      show(context, ask(context, *options), people);
    }
    return ok();
  });
  return options.get();
}

void add_network_commands(CLI::App& app, Context& context);
void add_node_commands(CLI::App& app, Context& context);
void add_doctor_command(CLI::App& node_group, Context& context);
/// `keys`: an institution's own keys and its public card.
void add_keys_commands(CLI::App& app, Context& context);
/// `genesis`: a new network from the cards of its institutions.
void add_genesis_commands(CLI::App& app, Context& context);
/// `gov`: proposals and votes on members, nodes and parameters.
void add_governance_commands(CLI::App& app, Context& context);
/// `gov renew-node`: a new consensus and TLS key, which the other institutions must accept.
void add_node_renewal(CLI::App& governance_group, Context& context);
/// `gov upgrade`: the votes that lead from an old protocol version to version 4.
void add_upgrade_command(CLI::App& governance_group, Context& context);
/// `member`: persons and programs of the own institution.
void add_member_commands(CLI::App& app, Context& context);
/// `member renew-programs`: new keys of gateway, agent, vault and attestor.
void add_program_renewal(CLI::App& member_group, Context& context);
/// `backup` and `restore`.
void add_backup_commands(CLI::App& app, Context& context);
void add_service_commands(CLI::App& app, Context& context);
/// `emergency`: a plan after the loss of too many validators.
void add_emergency_commands(CLI::App& app, Context& context);
void add_consent_commands(CLI::App& app, Context& context);
/// Into the group `consent`: what an attestor does.
void add_attestor_commands(CLI::App& consent_group, Context& context);
/// Into the group `policy`: cover that starts in the past.
void add_past_cover_commands(CLI::App& policy_group, Context& context);
void add_record_commands(CLI::App& app, Context& context);
void add_policy_commands(CLI::App& app, Context& context);
/// Into the group `product`, which add_policy_commands makes.
void add_product_commands(CLI::App& product_group, Context& context);
void add_publish_command(CLI::App& product_group, Context& context);
void add_catalog_commands(CLI::App& app, Context& context);
void add_policy_show_command(CLI::App& policy_group, Context& context);
void add_discharge_command(CLI::App& app, Context& context);
void add_claim_commands(CLI::App& app, Context& context);
/// Commands below `claim`, and `payment`, and `audit payout`.
void add_decision_commands(CLI::App& claim_group, Context& context);
/// Below `claim`: what adjusters do.
void add_review_commands(CLI::App& claim_group, Context& context);
/// `policy manual-review`.
void add_manual_review_command(CLI::App& policy_group, Context& context);
void add_payment_commands(CLI::App& app, Context& context);
void add_letter_commands(CLI::App& app, Context& context);
void add_payout_command(CLI::App& audit_group, Context& context);
/// `audit verify-node`.
void add_verify_node_command(CLI::App& audit_group, Context& context);
void add_audit_commands(CLI::App& app, Context& context);
void add_verify_command(CLI::App& app, Context& context);
void add_archive_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
