#include "node/runtime/founding/institution_directory.h"

#include <arpa/inet.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "core/clock.h"
#include "core/file.h"
#include "formats/fhir/fhir.h"
#include "ledger/genesis_json.h"
#include "ledger/members.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/key_files.h"
#include "node/runtime/founding/pseudonym_keys.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

constexpr std::string_view kCardSuffix = ".card.json";

bool is_ip_address(const std::string& host) {
  in6_addr parsed{};
  return ::inet_pton(AF_INET, host.c_str(), &parsed) == 1 ||
         ::inet_pton(AF_INET6, host.c_str(), &parsed) == 1;
}

std::string with_port(const std::string& host, std::uint16_t port) {
  if (port == 0) return {};
  const bool is_ipv6 = host.contains(':');
  return (is_ipv6 ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

/// An insurer's own pseudonym key goes into its keystore, and its check value into its card.
Result<void> add_subject_key(InstitutionKeys& keys, InstitutionCard& card, bool joins) {
  if (!has_kind(keys.institution, ledger::InstitutionKind::insurer)) return ok();
  const InstitutionId& id = keys.institution.id;
  crypto::Secret key = crypto::new_seed();
  card.subject_key_checks.push_back({id, vault::key_check(id.view(), key)});
  const std::string_view prefix = joins ? kJoinedPrefix : key_name::kSubjectPrefix;
  return keys.keystore.add(std::string(prefix) + id.hex(), std::move(key));
}

/// The card that `keys new` wrote into this directory.
Result<InstitutionCard> own_card(const std::string& directory) {
  TRY(const std::vector<std::string> names, files::names_in(directory, kCardSuffix));
  std::error_code error;
  for (const std::string& name : names) {
    if (!std::filesystem::exists(directory + "/nodes/" + name + "/node.toml", error)) continue;
    const std::string path = directory + "/" + name + std::string(kCardSuffix);
    TRY(const Bytes text, files::read_file(path));
    return read_card(as_text(text), path);
  }
  return fail(Errc::not_found, directory +
                                   " has no card and node of an institution; name the "
                                   "directory that `baolian keys new` made");
}

/// Whether the genesis has the institution of the card. It may say otherwise whether a node votes.
bool has_institution(const ledger::Genesis& genesis, const InstitutionCard& card) {
  const auto found = ledger::first_members(genesis).institution(card.institution.id);
  if (found == nullptr) return false;
  ledger::Institution same = *found;
  for (std::size_t i = 0; i < same.nodes.size() && i < card.institution.nodes.size(); ++i) {
    same.nodes[i].votes = card.institution.nodes[i].votes;
  }
  return same == card.institution;
}

Result<void> put_genesis(const std::string& path, std::string_view json, const ChainId& chain) {
  std::error_code error;
  if (!std::filesystem::exists(path, error)) return write_new_file(path, json, 0644);
  TRY(const ledger::Genesis existing, load_genesis(path));
  if (ledger::chain_id_of(existing) == chain) return ok();
  return fail(Errc::already_exists, path +
                                        " is of another chain; remove it if no node has run on "
                                        "it");
}

Result<void> put_chain_id(const std::string& profile, const ChainId& chain) {
  TRY(const Bytes text, files::read_file(profile));
  nlohmann::json json = nlohmann::json::parse(as_text(text), nullptr, false);
  if (!json.is_object()) return fail(Errc::bad_json, profile + " is no profile");
  if (json.value("chain_id", nlohmann::json()) == chain.hex()) return ok();
  json["chain_id"] = chain.hex();
  return replace_owned_file(profile, json.dump(1) + "\n");
}

/// Puts the genesis into the directory and its chain id into the profiles.
Result<void> take_genesis(const std::string& directory, std::string_view json,
                          const ChainId& chain) {
  TRY(put_genesis(directory + "/genesis.json", json, chain));
  TRY(const std::vector<std::string> profiles, files::names_in(directory + "/profiles", ".json"));
  for (const std::string& name : profiles) {
    TRY(put_chain_id(directory + "/profiles/" + name + ".json", chain));
  }
  return ok();
}

Result<void> check_new_plan(const InstitutionPlan& plan) {
  if (!is_short_name(plan.slug)) {
    return fail(Errc::bad_argument, "a short name is 1 to 32 of a-z, 0-9 and -");
  }
  if (plan.region.empty()) {
    return fail(Errc::bad_argument, "--region is missing: its code of GB/T 2260, or its name");
  }
  const bool has_bills = std::ranges::any_of(plan.kinds, [](ledger::InstitutionKind kind) {
    return kind == ledger::InstitutionKind::hospital || kind == ledger::InstitutionKind::pharmacy;
  });
  if ((has_bills && plan.provider_codes.empty()) ||
      !std::ranges::all_of(plan.provider_codes, fhir::is_provider_code)) {
    return fail(Errc::bad_argument,
                "a hospital or pharmacy needs --provider-code with its national code "
                "(定点医药机构编号: H or P and 11 digits), once for each campus");
  }
  return ok();
}

}  // namespace

Result<InstitutionCard> sign_card(const InstitutionKeys& keys, InstitutionCard card) {
  TRY(const crypto::Secret* consensus, keys.keystore.require(key_name::kConsensus));
  const auto node = crypto::make_signer(*consensus);
  const auto administrator = crypto::make_signer(keys.holders.front().seed);
  card.created = wall_clock();
  card.short_name = keys.slug;
  card.institution = keys.institution;
  card.api_address = keys.addresses.api;
  return make_card(std::move(card), {administrator.get(), node.get()});
}

Result<NodeAddresses> plan_addresses(const AddressPlan& plan) {
  const std::string& api_host = plan.api_host.empty() ? plan.host : plan.api_host;
  if (plan.host.empty()) {
    return fail(Errc::bad_argument,
                "--host is missing: the name or IP address at which other "
                "institutions reach this node");
  }
  for (const std::string& host : {plan.host, api_host}) {
    if (check_node_address(with_port(host, plan.api_port))) continue;
    return fail(Errc::bad_argument, "'" + host +
                                        "' is no name and no IP address; ports have options of "
                                        "their own, --mesh-port and --api-port");
  }
  if (plan.mesh_port == plan.api_port) {
    return fail(Errc::bad_argument, "--mesh-port and --api-port must differ");
  }
  const std::string& mesh_listen = !plan.listen.empty()  ? plan.listen
                                   : plan.mesh_port == 0 ? api_host
                                                         : plan.host;
  const std::string& api_listen = plan.listen.empty() ? api_host : plan.listen;
  for (const std::string& address : {mesh_listen, api_listen}) {
    if (is_ip_address(address)) continue;
    return fail(Errc::bad_argument, address +
                                        " is no IP address; name that of this machine with "
                                        "--listen");
  }
  return NodeAddresses{with_port(plan.host, plan.mesh_port), with_port(api_host, plan.api_port),
                       with_port(mesh_listen, plan.mesh_port), with_port(api_listen, plan.api_port),
                       api_host};
}

Result<InstitutionFiles> create_institution(const NewInstitution& wanted) {
  const std::string& root = wanted.directory;
  TRY(check_new_directory(root));
  TRY(check_new_plan(wanted.plan));
  TRY(const NodeAddresses addresses, plan_addresses(wanted.addresses));
  std::optional<ChainId> joined;
  if (!wanted.genesis_json.empty()) {
    TRY(const ledger::Genesis genesis, ledger::genesis_from_json(wanted.genesis_json));
    joined = ledger::chain_id_of(genesis);
  }
  TRY(InstitutionKeys keys,
      make_institution_keys(wanted.plan, addresses, FirstPersons::administrators));
  InstitutionFiles out;
  TRY(add_subject_key(keys, out.card, joined.has_value()));
  TRY(out.card, sign_card(keys, std::move(out.card)));
  // Before the first file, so that a typing error leaves nothing behind.
  std::vector<std::optional<OwnPassphrase>> chosen(keys.holders.size());
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    if (!wanted.passphrase_of || keys.holders[i].kind != ledger::MemberKind::person) continue;
    TRY(chosen[i], wanted.passphrase_of(keys.holders[i].slug));
  }

  TRY(make_directories(root));
  TRY(out.config_file, write_node_files(root, keys, wanted.keystore_cost));
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    TRY(std::string profile,
        write_profile_files(root, keys, keys.holders[i], "", wanted.keystore_cost,
                            chosen[i] ? &*chosen[i] : nullptr));
    out.profiles.push_back(std::move(profile));
  }
  if (joined) TRY(take_genesis(root, wanted.genesis_json, *joined));
  // Written last: a card without its keys would be of no use.
  out.card_file = root + "/" + keys.slug + std::string(kCardSuffix);
  TRY(write_new_file(out.card_file, card_to_json(out.card), 0644));
  return out;
}

Result<ledger::Genesis> adopt_genesis(const std::string& directory, std::string_view genesis_json) {
  TRY(ledger::Genesis genesis, ledger::genesis_from_json(genesis_json));
  TRY(const InstitutionCard card, own_card(directory));
  if (!has_institution(genesis, card)) {
    return fail(Errc::bad_argument, "the genesis does not have " + card.institution.name +
                                        " as in its card; it was built from another card");
  }
  // The coordinator could have edited the file after `genesis build` checked the cards.
  const ledger::InstitutionList founders = ledger::first_members(genesis).institutions();
  TRY(check_different({founders.begin(), founders.end()}));
  for (const ledger::Institution& one : founders) {
    if (!one.nodes.empty()) continue;
    return fail(Errc::bad_argument, "the genesis has " + one.name +
                                        " without a node, so it was not built from cards alone. "
                                        "Ask the coordinator, and tell the other institutions");
  }
  TRY(take_genesis(directory, genesis_json, ledger::chain_id_of(genesis)));
  return genesis;
}

}  // namespace baolian::node
