#include "cli/regions/outlet_commands.h"

#include <CLI/CLI.hpp>

#include "cli/runtime/json_form.h"
#include "cli/runtime/signed_operation.h"
#include "crypto/random.h"
#include "crypto/suite.h"
#include "ledger/genesis_json.h"
#include "node/regions/hospital/regions_api.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::cli {
namespace {

using nlohmann::json;
using node::OutletCard;

struct NewOutletOptions {
  std::string folder;
  OutletCard card;
  std::string office;
  std::string fingerprint;
  std::string genesis;
};

Result<json> new_outlet(const NewOutletOptions& options) {
  TRY(const ledger::Genesis genesis, read_genesis(options.genesis));
  const crypto::Secret seed = crypto::new_seed();
  OutletCard card = options.card;
  card.key = crypto::make_signer(seed)->public_key();
  TRY(check_outlet_card(card));
  TRY(node::parse_host_port(options.office));
  const auto fingerprint = Hash::from_hex_text(options.fingerprint);
  if (!fingerprint) return fail(Errc::bad_argument, "--fingerprint must be 64 hexadecimal digits");
  TRY(node::check_new_directory(options.folder));

  TRY(node::make_directories(options.folder));
  const std::string base = options.folder + "/outlet";
  TRY(const std::string passphrase_file,
      node::write_member_keystore(base, seed, crypto::new_seed(),
                                  crypto::Keystore::Cost::interactive, nullptr));
  TRY(write_text_file(options.folder + "/genesis.json", ledger::genesis_to_json(genesis)));
  const json profile = {{"institution", InstitutionId{}.hex()},
                        {"institution_name", card.name},
                        {"member", node::outlet_member_id(card.key).hex()},
                        {"api", "https://" + options.office},
                        {"fingerprint", fingerprint->hex()},
                        {"chain_id", ledger::chain_id_of(genesis).hex()},
                        {"genesis", "genesis.json"},
                        {"keystore", "outlet.keystore"},
                        {"passphrase_file", passphrase_file}};
  TRY(node::write_profile(base + ".json", profile));
  TRY(write_form(base + ".card.json", card));
  return json{{"profile", base + ".json"}, {"card", base + ".card.json"}, {"key", card.key.hex()}};
}

/// Returns whether the chain has this member, valid and unchanged. Refuses a second key for a code,
/// because an outlet's stays and account belong to its code.
Result<bool> is_admitted(const Context& context, const ledger::Member& wanted) {
  TRY(const json answer, context.get("/v1/members"));
  for (const json& row : answer["members"]) {
    const std::string software = exact_text_at(row, "software");
    const std::string member = exact_text_at(row, "member");
    const bool is_valid = row.value("valid", false);
    if (member == wanted.id.hex() && is_valid && software == wanted.software) return true;
    if (member == wanted.id.hex()) {
      return fail(Errc::already_exists,
                  "this key was admitted as '" + software +
                      "'. Another name or code, or a suspended outlet, needs a new card");
    }
    if (is_valid && node::outlet_code(software) == node::outlet_code(wanted.software)) {
      return fail(Errc::already_exists,
                  "another key has this outlet's code. If the card replaces it, first run 'baolian "
                  "member suspend " +
                      member.substr(0, 12) + "'");
    }
  }
  return false;
}

struct AddOutletOptions {
  std::string card;
};

Result<json> add_outlet(Context& context, const AddOutletOptions& options) {
  constexpr std::size_t kCardBytesMax = 64 << 10;
  TRY(const auto card, read_form<OutletCard>(options.card, kCardBytesMax));
  TRY(crypto::select_suite_of(card.key, options.card));
  TRY(check_outlet_card(card));
  TRY(const Profile profile, context.profile());
  TRY(const json regions, context.call<v1::ListRegions>({}));
  if (regions["own_entry"].is_null())
    return fail(Errc::not_authorized, "only a clearing centre has outlets");
  const ledger::Member member = outlet_member(card, profile.member);
  TRY(const bool is_added, is_admitted(context, member));
  if (!is_added) TRY(send_signed(context, contracts::MembershipEnrolMember{{}, member}));
  const std::string title(node::outlet_title(member.software));
  TRY(context.post("/v1/members/" + member.id.hex() + "/name", {{"name", title}}));
  return json{{"member", member.id.hex()},
              {"code", card.code},
              {"name", title.substr(card.code.size() + 1)},
              {"key", card.key.hex()},
              {"repeated", is_added}};
}

}  // namespace

void add_outlet_commands(CLI::App& app, Context& context) {
  CLI::App& group =
      *add_group(app, "outlet", "Clinics and pharmacies that settle through a clearing centre");
  CLI::App& make = *group.add_subcommand("new", "Make an outlet's key, profile and card");
  make.footer(
      "Run it at the outlet. The clearing centre gives you its genesis file, and the address and\n"
      "fingerprint that its 'baolian region list' prints.\n\n"
      "Example:\n  baolian outlet new clinic --code H33020500017 --name 'Riverside Clinic' \\\n"
      "    --office centre.example:7101 --fingerprint e02a… --genesis genesis.json");
  auto* options = add_action<NewOutletOptions>(
      make, context, new_outlet,
      "{profile}: the outlet's profile\n"
      "{card}: give it to the clearing centre, which runs 'baolian outlet add'\nkey: {key}\n");
  make.add_option("folder", options->folder, "a new one, for the files")->required();
  make.add_option("--code", options->card.code, "the outlet's national code (定点医药机构编号)")
      ->required();
  make.add_option("--name", options->card.name, "as patients and auditors know it")->required();
  make.add_option("--office", options->office, "HOST:PORT of the clearing centre's API")
      ->required();
  make.add_option("--fingerprint", options->fingerprint, "of its certificate")->required();
  make.add_option("--genesis", options->genesis, "the network's genesis file")->required();

  CLI::App& add = *group.add_subcommand("add", "Admit an outlet, as security administrator");
  add.footer(
      "First check that the card comes from the holder of its code: the clearing centre owes it "
      "the\n"
      "payouts. 'baolian member suspend' ends an outlet.\n\n"
      "Example:\n  baolian outlet add outlet.card.json");
  add.add_option("card",
                 add_action<AddOutletOptions>(add, context, add_outlet,
                                              "outlet {code} {name} is admitted\nkey: {key}\n")
                     ->card,
                 "by 'baolian outlet new'")
      ->required();
}

}  // namespace baolian::cli
