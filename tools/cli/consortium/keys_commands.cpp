#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <thread>

#include "cli/consortium/founding_text.h"
#include "cli/consortium/member_keys.h"
#include "cli/consortium/storage_key.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/suite_option.h"
#include "contracts/calendar.h"
#include "formats/input/table.h"
#include "ledger/genesis_json.h"
#include "ledger/members.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/base/stored_members.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/institution_directory.h"
#include "node/runtime/founding/key_files.h"
#include "node/runtime/founding/pseudonym_keys.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct KeysNewOptions {
  node::NewInstitution wanted;
  std::string kinds;
  std::string joins;
  std::map<std::string, std::string> passphrase_files;  ///< by administrator
  bool observes = false;
  std::optional<std::uint16_t> mesh_port;
  bool fast_cost = false;
  bool test_cost = false;
};

struct KeysPassOptions {
  std::vector<std::string> names;
  std::string config = "node.toml";
  std::string passphrase_file;
  std::string card;
  std::vector<std::string> joined;
  std::string fingerprint;
  std::string output;
};

struct PassphraseOptions {
  std::string keystore;
  std::string current;
  std::string next;
};

// ------------------------------------------------------------------ keys new

std::string passphrase_option(const std::string& administrator) {
  return "--" + administrator + "-passphrase-file";
}

Result<json> new_keys(const KeysNewOptions& options) {
  forget_suite_of_profile();
  node::NewInstitution wanted = options.wanted;
  TRY(wanted.plan.kinds, parse_kinds(options.kinds));
  wanted.plan.votes = !options.observes;
  if (options.mesh_port || options.observes)
    wanted.addresses.mesh_port = options.mesh_port.value_or(0);
  wanted.keystore_cost = options.test_cost   ? crypto::Keystore::Cost::test
                         : options.fast_cost ? crypto::Keystore::Cost::interactive
                                             : crypto::Keystore::Cost::moderate;
  wanted.passphrase_of = [&options, cost = wanted.keystore_cost](const std::string& administrator) {
    return own_passphrase(options.wanted.plan.slug + "-" + administrator,
                          options.passphrase_files.at(administrator),
                          passphrase_option(administrator), cost);
  };
  if (!options.joins.empty()) {
    TRY(wanted.genesis_json, read_json_file(options.joins, ledger::kGenesisJsonBytesMax));
    TRY(ledger::genesis_from_json(wanted.genesis_json, options.joins));
  }
  TRY(const node::InstitutionFiles files, node::create_institution(wanted));
  return json{{"institution", files.card.institution.id.hex()},
              {"name", files.card.institution.name},
              {"region", files.card.institution.region},
              {"suite", enum_name(crypto::suite())},
              {"card", files.card_file},
              {"fingerprint", node::spoken_fingerprint(node::card_hash(files.card))},
              {"mesh", files.card.institution.nodes.front().address},
              {"api", "https://" + files.card.api_address},
              {"config", files.config_file},
              {"profiles", files.profiles}};
}

void print_new_keys(json made) {
  if (made["mesh"] == "") made["mesh"] = "no open port: the node only dials";
  print_filled(made,
               "keys of     {name}, region {region}\nmesh        {mesh}\nAPI         {api}\n"
               "suite       {suite}\npublic keys {card}\nfingerprint {fingerprint}\n\n"
               "Send the public key file to the other institutions. All else in this directory is "
               "secret.\n");
}

void add_new_options(CLI::App& command, KeysNewOptions& options) {
  node::NewInstitution& wanted = options.wanted;
  command.add_option("directory", wanted.directory, "new directory")->required();
  command
      .add_option("--short-name", wanted.plan.slug,
                  "names files and the node: 1 to 32 of a-z, 0-9, -")
      ->required();
  command.add_option("--name", wanted.plan.name, "public name")->required();
  command
      .add_option("--kind", options.kinds,
                  "hospital, insurer, pharmacy, medical_insurance, regulator, operator; several "
                  "with +")
      ->required();
  command.add_option("--region", wanted.plan.region, "GB/T 2260 code or name")->required();
  command
      .add_option("--provider-code", wanted.plan.provider_codes,
                  "required of a hospital or pharmacy: its national code (定点医药机构编号); "
                  "once for each campus")
      ->allow_extra_args(false);
  command
      .add_option("--host", wanted.addresses.host,
                  "name or IP address at which other institutions reach the node")
      ->required();
  command
      .add_option("--mesh-port", options.mesh_port,
                  "for other nodes; default 7100, and none for an observer")
      ->check(CLI::Range(1, 65535));
  command.add_option("--api-host", wanted.addresses.api_host,
                     "name or IP address for the own staff; default: --host");
  command.add_option("--api-port", wanted.addresses.api_port, "for the own staff; default 7101")
      ->check(CLI::Range(1, 65535));
  command.add_option("--listen", wanted.addresses.listen,
                     "IP address of this machine, if the hosts are names or another machine "
                     "forwards to it");
  command.add_flag("--observer", options.observes,
                   "the node does not vote, and needs no open port");
  command.add_option("--joins", options.joins,
                     "genesis file of a running network that the institution joins by a vote");
  command
      .add_option("--departments", wanted.plan.departments,
                  "systems with a key of their own, 0 to 64: they sign operations themselves")
      ->check(CLI::Range(0, 64));
  for (const char* const administrator : {"security", "system", "compliance"}) {
    command.add_option(passphrase_option(administrator), options.passphrase_files[administrator],
                       "for scripts: this administrator's own file with the passphrase");
  }
  command.add_flag("--fast-keystores", options.fast_cost,
                   "for trials: weaker protection, and all passphrases in files");
  command.add_flag("--test-keystores", options.test_cost, "no protection: for automated tests");
}

void add_new_command(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("new", "Create the keys of this institution, and its public key file");
  command->footer(
      "Run it on a machine of the institution. It makes the keys of the node and of three\n"
      "administrators: security, system and compliance. Each types a passphrase that is not\n"
      "stored. Employees make their own keys later, with `member new`.\n\n"
      "For a network with SM2, SM3 and SM4, each founder adds --suite sm. With --joins, the\n"
      "genesis names the suite.\n\n"
      "Examples:\n"
      "  baolian keys new hospital-a --short-name hospital-a --name 'First Hospital' \\\n"
      "    --kind hospital --region 330200 --provider-code H33020000001 --host 192.0.2.11\n"
      "  baolian keys new bureau --short-name bureau --name 'Insurance Bureau' \\\n"
      "    --kind medical_insurance+regulator --region 330200 \\\n"
      "    --host node.bureau.example --listen 192.0.2.14\n"
      "  baolian keys new insurer-b --short-name insurer-b --name 'Bay Life' \\\n"
      "    --kind insurer --region 330200 --host 192.0.2.15 --joins genesis.json");
  auto* options = add_action<KeysNewOptions>(*command, context, new_keys, print_new_keys);
  add_new_options(*command, *options);
}

// ------------------------------------------------------------------ keys show

json card_json(const node::InstitutionCard& card) {
  json members = json::array();
  for (const auto& member : card.institution.members) {
    members.push_back({{"member", member.id.hex()},
                       {"kind", std::string(enum_name(member.kind))},
                       {"roles", listed_names(member.roles)}});
  }
  json nodes = json::array();
  for (const auto& one : card.institution.nodes) {
    nodes.push_back({{"address", one.address}, {"votes", one.votes}});
  }
  json created = json::array();
  for (const auto& check : card.subject_key_checks) {
    created.push_back(check.audience.is_zero() ? "care" : "own");
  }
  if (card.invoice_tag_check) created.push_back("invoice");
  if (card.day_tag_check) created.push_back("day");
  return {{"file", "card"},
          {"institution", card.institution.id.hex()},
          {"name", card.institution.name},
          {"short_name", card.short_name},
          {"kinds", kinds_text(card.institution)},
          {"region", card.institution.region},
          {"created", card.created.value},
          {"api", "https://" + card.api_address},
          {"nodes", nodes},
          {"members", members},
          {"created_keys", created},
          {"suite", enum_name(crypto::suite())},
          {"fingerprint", node::spoken_fingerprint(node::card_hash(card))}};
}

/// What an entry of a keystore is for. Entries of later versions have no words here.
std::string entry_words(const std::string& name) {
  static const std::map<std::string, std::string> kWords = {
      {"consensus", "identifies the node and signs its votes"},
      {"tls", "connections to other nodes"},
      {"https", "private key of the API's certificate"},
      {"https-certificate", "certificate of the API"},
      {"member/gateway", "signs the institution's operations"},
      {"member/agent", "signs what the node does automatically"},
      {"member/attestor", "attests what persons agreed to"},
      {"member/vault", "receives records"},
      {"encryption/vault", "opens what others seal to the institution"},
      {"kek/since", "when the storage key was made"},
      {"tag/invoice", "pseudonym key: invoice"},
      {"tag/day", "pseudonym key: day"},
      {"subject/" + InstitutionId{}.hex(), "pseudonym key: care"},
      {"forgotten/pseudonyms", "says that the old pseudonym keys were removed"},
      {"member", "signs as this person"},
      {"encryption", "opens what is sealed to this person"}};
  const auto found = kWords.find(name);
  if (found != kWords.end()) return found->second;
  if (name.starts_with("kek/old/")) return "old storage key, until no data needs it";
  if (name.starts_with("kek/hash/")) return "makes salts and the hashes that name rows";
  if (name.starts_with("kek/")) return "encrypts the data on the node's disk";
  const bool is_of_insurer = name.starts_with("subject/") || name.starts_with("joined/");
  return is_of_insurer ? "pseudonym key of an insurer" : "";
}

/// The named file, else the one beside the keystore. Empty: its holder types the passphrase.
std::string stored_passphrase(const std::string& keystore, const std::string& named) {
  if (!named.empty()) return named;
  const std::string file = passphrase_beside(keystore);
  std::error_code error;
  return std::filesystem::exists(file, error) ? file : "";
}

Result<crypto::Secret> present_passphrase(const std::string& keystore, const std::string& file) {
  auto out = keystore_passphrase(keystore, file);
  if (out || !file.empty()) return out;
  return fail(out.error().code, "type the passphrase of " + keystore +
                                    " at a terminal, or name its file with --passphrase-file");
}

Result<json> show_keystore(const std::string& path, const std::string& passphrase_file) {
  TRY(const crypto::Secret passphrase,
      present_passphrase(path, stored_passphrase(path, passphrase_file)));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(path, passphrase));
  json entries = json::array();
  for (const auto& entry : keystore.entries()) {
    entries.push_back({{"name", entry.name}, {"what", entry_words(entry.name)}});
  }
  return json{{"file", "keystore"}, {"protected", keystore.is_protected()}, {"entries", entries}};
}

Result<json> show_keys_file(const std::string& path, const std::string& passphrase_file) {
  TRY(const std::string text, read_text_file(path, node::kCardBytesMax));
  // The first byte of a keystore is the number of its suite.
  if (text.empty() || !enum_name(static_cast<crypto::Suite>(text.front())).empty()) {
    return show_keystore(path, passphrase_file);
  }
  TRY(const std::string card_text, read_json_file(path, node::kCardBytesMax));
  TRY(const node::InstitutionCard card, node::read_card(card_text, path));
  return card_json(card);
}

void print_keys_file(const json& shown) {
  if (exact_text_at(shown, "file") == "keystore") {
    fmt::print("{}",
               member_table(shown, "entries", {{"entry", "name"}, {"what it is for", "what"}}));
    if (!shown["protected"].get<bool>()) {
      fmt::print("warning: made for tests: anyone who can read the file has these keys\n");
    }
    return;
  }
  print_filled(shown, "{name}  ({kinds}, region {region})\n");
  print_filled(shown,
               "fingerprint {fingerprint}\ninstitution {institution}\nsuite       {suite}\nmade    "
               "    {created:time}\n");
  for (const json& one : shown["nodes"]) {
    fmt::print("node        {}, {}\n", text_at(one, "address"),
               one["votes"].get<bool>() ? "validator" : "observer");
  }
  print_filled(shown, "API         {api}\n");
  fmt::print("created the pseudonym keys: {}\n\n", listed(shown["created_keys"], "none"));
  print_table(shown, "members", {{"user", "member:id"}, "kind", "roles"});
}

/// `own`: the card that must be among them; may be empty.
Result<json> show_cards(const std::string& path, const std::string& own) {
  TRY(const auto cards, load_cards({path}));
  TRY(const std::string fingerprint, node::cards_fingerprint(cards));
  json out = {{"file", "cards"}, {"fingerprint", fingerprint}, {"own", nullptr}};
  for (const node::InstitutionCard& card : cards) out["cards"].push_back(card_json(card));
  if (own.empty()) return out;
  TRY(const node::InstitutionCard card, load_card(own));
  if (std::ranges::count(cards, node::card_hash(card), node::card_hash) == 0) {
    return fail(Errc::bad_argument,
                path + " lacks your public key file of " + card.institution.name +
                    ", or has another one in its place. Tell the publisher before the vote");
  }
  out["own"] = card.institution.name;
  return out;
}

void print_cards(const json& shown) {
  input::Table table({{"institution"}, {"kinds"}, {"node"}});
  for (const json& card : shown["cards"]) {
    for (const json& one : card["nodes"]) {
      table.add_row({text_at(card, "name"), text_at(card, "kinds"), text_at(one, "address")});
    }
  }
  fmt::print("{}\nfiles       {}\nfingerprint {}\n", table.text(), shown["cards"].size(),
             text_at(shown, "fingerprint"));
  if (!shown["own"].is_null())
    print_filled(shown, "the public key file of {own} is among them, unchanged\n");
}

void add_show_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("show", "Describe a public key file or a keystore in words");
  command->footer(
      "A public key file is checked first. Compare its fingerprint by telephone: it proves that\n"
      "both have the same file. A folder of such files has the fingerprint that voters see.\n\n"
      "Examples:\n"
      "  baolian keys show hospital-a.card.json\n"
      "  baolian keys show cards --own /etc/baolian/hospital-a.card.json\n"
      "  baolian keys show nodes/hospital-a/node.keystore");
  const auto file =
      add_required(*command, "file", "public key file, folder of such files, or keystore");
  const auto passphrase =
      add_optional(*command, "--passphrase-file", "of a keystore; default: beside it");
  const auto own =
      add_optional(*command, "--own", "your public key file: fails unless the folder has it");
  command->callback([file, passphrase, own, &context] {
    if (std::error_code error; !own->empty() || std::filesystem::is_directory(*file, error)) {
      return show(context, show_cards(*file, *own), print_cards);
    }
    show(context, show_keys_file(*file, *passphrase), print_keys_file);
  });
}

// ------------------------------------------------------------------ keys passphrase

Result<json> change_passphrase(const PassphraseOptions& options) {
  TRY(check_no_next_keystore(options.keystore));
  const std::string current = stored_passphrase(options.keystore, options.current);
  if (options.next.empty() && !current.empty()) {
    TRY(node::renew_passphrase(options.keystore, current));
    return json{{"keystore", options.keystore}, {"passphrase_file", current}};
  }
  TRY(const crypto::Secret old, present_passphrase(options.keystore, current));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(options.keystore, old));
  TRY(const crypto::Secret next, options.next.empty()
                                     ? choose_passphrase(options.keystore, "--new-passphrase-file")
                                     : read_passphrase_file(options.next));
  TRY(node::replace_keystore(options.keystore, keystore, next));
  return json{{"keystore", options.keystore}, {"passphrase_file", options.next}};
}

void add_passphrase_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("passphrase", "Change the passphrase of a keystore");
  command->footer(
      "Without --new-passphrase-file, a random passphrase replaces the one in its file, and\n"
      "nothing else has to be changed. A person without such a file types the old and the new\n"
      "one. Old copies of the keystore still open with the old one.\n\n"
      "Examples:\n"
      "  baolian keys passphrase nodes/hospital-a/node.keystore\n"
      "  baolian keys passphrase profiles/hospital-a-doctor.keystore --new-passphrase-file my.txt");
  auto* options =
      add_action<PassphraseOptions>(*command, context, change_passphrase, [](const json& done) {
        const bool is_typed = exact_text_at(done, "passphrase_file").empty();
        if (is_typed) return print_filled(done, "{keystore} now opens with the new passphrase\n");
        print_filled(done, "{keystore} now opens with the passphrase in {passphrase_file}\n");
      });
  command->add_option("keystore", options->keystore, "keystore of a node or person")->required();
  command->add_option("--passphrase-file", options->current,
                      "file with the current passphrase; default: beside the keystore");
  command->add_option("--new-passphrase-file", options->next, "file with the new passphrase");
}

// ------------------------------------------------------------------ keys pass, keys accept

/// What passing and accepting need of the own node.
struct OwnNode {
  node::Config config;
  ledger::Genesis genesis;
  crypto::Secret passphrase;
  crypto::Keystore keystore;
  std::vector<node::InstitutionCard> joined;  ///< of institutions that joined after the genesis

  /// As in the genesis or in its card.
  Result<ledger::Institution> institution(const InstitutionId& id) const {
    const auto known = ledger::first_members(genesis).institution(id);
    if (known != nullptr) return *known;
    for (const auto& card : joined) {
      if (card.institution.id == id) return card.institution;
    }
    return fail(Errc::bad_argument,
                "institution " + id.hex().substr(0, 12) +
                    " is not in the genesis; name its public key file with --joined");
  }
};

/// The card that `keys new` wrote beside the directory `nodes`, or beside the configuration if the
/// node's files were moved up.
std::string own_card_path(const std::string& config_file, const std::string& name) {
  const auto folder = std::filesystem::absolute(config_file).parent_path();
  const auto beside = folder / (name + ".card.json");
  std::error_code error;
  if (std::filesystem::exists(beside, error)) return beside.string();
  return (folder.parent_path().parent_path() / beside.filename()).string();
}

Result<OwnNode> open_own_node(const KeysPassOptions& options) {
  const std::string& passphrase_file = options.passphrase_file;
  OwnNode out;
  TRY(out.config, node::load_config(options.config));
  std::vector<std::string> cards = options.joined;
  std::error_code error;
  const std::string own = own_card_path(options.config, out.config.name);
  if (std::filesystem::exists(own, error)) cards.push_back(own);
  for (const std::string& path : cards) {
    TRY(out.joined.emplace_back(), load_card(path));
  }
  TRY(out.genesis, node::load_genesis(out.config.genesis_file));
  if (out.genesis.subject_id_scheme != 0) {
    return fail(Errc::bad_argument,
                "this network has no pseudonym keys in keystores: its nodes ask the key holders");
  }
  TRY(out.passphrase, passphrase_file.empty() ? read_node_passphrase(out.config)
                                              : read_passphrase_file(passphrase_file));
  TRY(out.keystore, crypto::Keystore::load(out.config.keystore_file, out.passphrase));
  return out;
}

/// The receiver as the chain on this machine has it. A card can say anything: an insurer that calls
/// itself a hospital would get the keys of its competitors.
Result<ledger::Institution> receiver_of(const node::InstitutionCard& card, const OwnNode& own,
                                        const std::string& fingerprint) {
  constexpr int kTries = 10;  // a running node writes its newest blocks after a pause
  constexpr auto kTryEvery = std::chrono::milliseconds(500);
  if (!fingerprint.empty() && fingerprint != node::spoken_fingerprint(node::card_hash(card))) {
    return fail(Errc::bad_argument,
                "the public key file of " + card.institution.name + " has another fingerprint");
  }
  for (int i = 0; i < kTries; ++i) {
    if (i > 0) std::this_thread::sleep_for(kTryEvery);
    TRY(const auto members, node::stored_members(own.config.data_directory, own.genesis));
    for (const ledger::Institution& one : members) {
      if (one.id == card.institution.id) return one;
    }
    if (!node::running_process(own.config)) break;
  }
  return fail(
      Errc::bad_argument,
      card.institution.name +
          " is not in the chain on this machine. The institutions must vote on its public key file "
          "first (baolian gov propose --add)");
}

Result<json> pass_on(const KeysPassOptions& options) {
  TRY(const OwnNode own, open_own_node(options));
  TRY(const node::InstitutionCard card, load_card(options.card));
  TRY(const ledger::Institution to, receiver_of(card, own, options.fingerprint));
  TRY(const node::PassedKeys passed, node::pass_keys(own.genesis, own.config.institution,
                                                     own.keystore, options.names, to, own.joined));
  const std::string output = options.output.empty()
                                 ? own.config.name + "-to-" + card.short_name + ".keys.json"
                                 : options.output;
  TRY(write_text_file(output, node::passed_keys_to_json(passed)));
  json names = json::array();
  for (const auto& key : node::pseudonym_keys(own.genesis, own.joined)) {
    for (const auto& one : passed.keys) {
      if (one.entry == key.entry) names.push_back(key.name);
    }
  }
  return json{{"file", output}, {"to", to.name}, {"keys", names}};
}

void add_own_node_options(CLI::App& command, KeysPassOptions& options) {
  command.add_option("--config", options.config, "node.toml of the own node; default: ./node.toml");
  command.add_option("--passphrase-file", options.passphrase_file,
                     "of the node's keystore; default: as configured, else beside it");
  command.add_option(
      "--joined", options.joined,
      "public key files of other institutions that joined after the genesis: of the insurer "
      "whose key it is, and of the sender");
}

void add_pass_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "pass", "Pass on the pseudonym keys of a network founded on version 1 or 2");
  command->footer(
      "Keys: care, invoice, day, own (this insurer's), the name of an insurer, or all: every key\n"
      "that this node has and the receiver may have. Only the receiver can open the file. An\n"
      "institution knows a key for good, also after it has left the network.\n\n"
      "Examples:\n"
      "  baolian keys pass all --to hospital-b.card.json --config nodes/hospital-a/node.toml\n"
      "  baolian keys pass own --to hospital-b.card.json --config nodes/insurer-a/node.toml");
  auto options = std::make_shared<KeysPassOptions>();
  command->add_option("key", options->names, "names of keys, or all")->required();
  command->add_option("--to", options->card, "public key file of the receiver")->required();
  add_own_node_options(*command, *options);
  command->add_option("--output", options->output, "file to write");
  command->add_option("--fingerprint", options->fingerprint,
                      "of the public key file, to check that it is the right one");
  command->callback([options, &context] {
    show(context, pass_on(*options), [](const json& passed) {
      fmt::print("{} for {}: {}\n", text_at(passed, "file"), text_at(passed, "to"),
                 input::printable(listed(passed["keys"])));
    });
  });
}

Result<json> accept_file(const std::string& path, const KeysPassOptions& options) {
  TRY(OwnNode own, open_own_node(options));
  TRY(check_no_next_keystore(own.config.keystore_file));
  TRY(const std::string text, read_json_file(path, node::kCardBytesMax));
  TRY(const node::PassedKeys passed, node::read_passed_keys(text));
  TRY(const ledger::Institution self, own.institution(own.config.institution));
  TRY(const ledger::Institution from, own.institution(passed.from));
  TRY(const std::vector<std::string> added,
      node::accept_keys(passed, own.genesis, self, from, own.keystore, own.joined));
  if (!added.empty()) {
    TRY(node::replace_keystore(own.config.keystore_file, own.keystore, own.passphrase));
  }
  TRY(const vault::SubjectKeys held, vault::SubjectKeys::load(own.keystore, own.genesis));
  json missing = json::array();
  for (const auto& key : node::missing_keys(own.genesis, self, held)) {
    missing.push_back(key.name);
  }
  return json{{"from", from.name}, {"keys", added}, {"missing", missing}};
}

void print_accepted(const json& accepted) {
  if (accepted["keys"].empty()) {
    fmt::print("the node already has these keys\n");
  } else {
    fmt::print("added, from {}: {}\nRestart the node: it reads its keys when it starts.\n",
               text_at(accepted, "from"), input::printable(listed(accepted["keys"])));
  }
  for (const json& name : accepted["missing"]) {
    fmt::print("still missing: {}\n", input::printable(name.get<std::string>()));
  }
}

void add_accept_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("accept", "Add keys that another institution passed on");
  command->footer(
      "Each key is compared with its check value in the genesis.\n\n"
      "Example:\n"
      "  baolian keys accept hospital-a-to-hospital-b.keys.json --config "
      "nodes/hospital-b/node.toml");
  auto options = std::make_shared<KeysPassOptions>();
  const auto file = add_required(*command, "file", "file that `keys pass` wrote");
  add_own_node_options(*command, *options);
  command->callback(
      [file, options, &context] { show(context, accept_file(*file, *options), print_accepted); });
}

// ------------------------------------------------------------------ keys forget-old

Result<json> forget_old(const KeysPassOptions& options) {
  constexpr std::uint32_t kNeededDays = 1'096;  // a year of cover, and two to file its claims
  TRY(OwnNode own, open_own_node(options));
  TRY(check_no_next_keystore(own.config.keystore_file));
  TRY(const auto members, node::stored_members(own.config.data_directory, own.genesis));
  for (const ledger::Institution& one : members) {
    const bool is_authority = node::has_kind(one, ledger::InstitutionKind::medical_insurance) ||
                              node::has_kind(one, ledger::InstitutionKind::regulator);
    if (one.id == own.config.institution && is_authority) {
      return fail(Errc::bad_argument,
                  "a bureau or regulator keeps the old keys: `audit person` needs them");
    }
  }
  TRY(const auto first, node::stored_first_key_day(own.config.data_directory, own.genesis));
  if (!first)
    return fail(Errc::bad_argument,
                "the old keys are in use: the chain has no keys of pseudonym key holders");
  if (contracts::civil_day(now_ms(), own.genesis.utc_offset_minutes) < *first + kNeededDays) {
    return fail(Errc::bad_argument,
                "policies under the old keys can still get claims; run this command from " +
                    contracts::civil_date_text(*first + kNeededDays) + " on");
  }
  TRY(const TimeMs block_time, node::stored_block_time(own.config.data_directory));
  const std::uint32_t block_day = contracts::civil_day(block_time, own.genesis.utc_offset_minutes);
  if (block_day < *first + kNeededDays) {
    return fail(Errc::bad_argument,
                fmt::format("the old keys are needed until {}, and this node's newest block is of "
                            "{}. Check this machine's clock; if it is right, let the node get a "
                            "newer block first",
                            contracts::civil_date_text(*first + kNeededDays),
                            contracts::civil_date_text(block_day)));
  }
  crypto::Keystore rest = own.keystore.without(node::key_name::kSubjectPrefix)
                              .without(node::kJoinedPrefix)
                              .without("tag/");
  const std::size_t removed = own.keystore.entries().size() - rest.entries().size();
  if (rest.find(vault::kForgottenEntry) == nullptr) {
    TRY(rest.add(std::string(vault::kForgottenEntry), crypto::new_seed()));
  }
  TRY(node::replace_keystore(own.config.keystore_file, rest, own.passphrase));
  return json{{"removed", removed}};
}

void add_forget_command(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("forget-old", "Remove the pseudonym keys from before the key holders");
  command->footer(
      "Run it three years after the key holders' first keys began, or later. Afterwards only\n"
      "the bureau and the regulator find a person's visits from before those keys.\n\n"
      "Example:\n  baolian keys forget-old --config nodes/hospital-a/node.toml");
  auto* options = add_action<KeysPassOptions>(
      *command, context, forget_old,
      "{removed:d} keys removed. Restart the node, and delete older copies of its keystore.\n");
  add_own_node_options(*command, *options);
  command->remove_option(command->get_option("--joined"));
}

}  // namespace

void add_keys_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "keys", "Keys of this institution, and its public key file");
  add_new_command(*group, context);
  add_show_command(*group, context);
  add_passphrase_command(*group, context);
  add_storage_key_command(*group, context);
  add_forget_command(*group, context);
  add_pass_command(*group, context);
  add_accept_command(*group, context);
}

}  // namespace baolian::cli
