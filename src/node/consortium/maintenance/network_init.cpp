#include "node/consortium/maintenance/network_init.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <optional>
#include <set>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/random.h"
#include "ledger/genesis_json.h"
#include "ledger/members.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/founding/key_files.h"
#include "node/runtime/founding/login_file.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;

/// The first port that the system uses for outgoing connections. A restarted node could find such a
/// port in use. 0: unknown.
std::uint16_t first_outgoing_port() {
  std::ifstream file("/proc/sys/net/ipv4/ip_local_port_range");
  std::uint16_t first = 0;
  return file >> first ? first : std::uint16_t{0};
}

/// Assigns ports to the plan's nodes: ascending from the base, or free ones of this host. Each
/// socket stays bound until all ports are assigned, because otherwise the system could return a
/// port twice.
class Ports {
 public:
  explicit Ports(std::uint16_t base) : next_(base) {}

  Result<std::uint16_t> take() {
    if (next_ != 0) return next_++;
    const std::uint16_t end = first_outgoing_port();
    for (int attempt = 0; end > kFirstPort && attempt < kAttemptsMax; ++attempt) {
      std::array<std::uint8_t, 2> random{};
      crypto::fill_random(random);
      const unsigned choice = random[0] * 256U + random[1];
      const unsigned count = static_cast<unsigned>(end) - kFirstPort;
      const auto port = bind_port(static_cast<std::uint16_t>(kFirstPort + choice % count));
      if (port) return *port;
    }
    const auto port = bind_port(0);
    if (!port) return fail(Errc::io_failed, "no free port; choose one with --base-port");
    return *port;
  }

 private:
  static constexpr std::uint16_t kFirstPort = 10'000;
  static constexpr int kAttemptsMax = 100;

  /// Binds this port, or any free one for 0. Returns nullopt if it is in use.
  std::optional<std::uint16_t> bind_port(std::uint16_t port) {
    files::Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (!socket.is_open()) return std::nullopt;
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    socklen_t size = sizeof address;
    const bool found =
        ::bind(socket.value(), reinterpret_cast<sockaddr*>(&address), size) == 0 &&
        ::getsockname(socket.value(), reinterpret_cast<sockaddr*>(&address), &size) == 0;
    if (!found) return std::nullopt;
    bound_.push_back(std::move(socket));
    return ntohs(address.sin_port);
  }

  std::uint16_t next_ = 0;
  std::vector<files::Descriptor> bound_;
};

Result<ledger::Genesis> make_genesis_of(const NetworkPlan& plan,
                                        const std::vector<InstitutionKeys>& institutions) {
  std::vector<NamedInstitution> named;
  for (const auto& one : institutions) named.emplace_back(one.slug, &one.institution);
  TRY(std::vector<InstitutionId> evaluators, choose_evaluators(plan, named));
  std::vector<ledger::Institution> members;
  for (const auto& one : institutions) members.push_back(one.institution);
  return make_genesis(plan, wall_clock(), std::move(members), std::move(evaluators));
}

Result<void> check_plan(const NetworkPlan& plan) {
  TRY(check_new_directory(plan.directory));
  std::set<std::string> slugs;
  for (const auto& institution : plan.institutions) {
    if (!is_short_name(institution.slug)) {
      return fail(Errc::bad_argument, "a short name is 1 to 32 of a-z, 0-9 and -");
    }
    if (!slugs.insert(institution.slug).second) {
      return fail(Errc::bad_argument, "two institutions have the short name " + institution.slug);
    }
  }
  const std::size_t ports = (plan.has_console ? 3U : 2U) * plan.institutions.size();
  if (plan.console_port + plan.institutions.size() > 65'535) {
    return fail(Errc::bad_argument, "the ports from the console port on end above 65535");
  }
  if (plan.base_port != 0 && plan.base_port + ports > 65'535) {
    return fail(Errc::bad_argument, "the ports from the base port on end above 65535");
  }
  TRY(check_parameters(plan));
  if (std::ranges::any_of(plan.institutions, &InstitutionPlan::votes)) return ok();
  return fail(Errc::bad_argument, "at least one institution must vote");
}

Result<InstitutionKeys> make_keys(const InstitutionPlan& institution, const NetworkPlan& plan,
                                  Ports& ports) {
  TRY(const std::uint16_t mesh_port, ports.take());
  TRY(const std::uint16_t api_port, ports.take());
  const std::string mesh = institution.votes || !plan.observers_only_dial
                               ? plan.host + ":" + std::to_string(mesh_port)
                               : "";
  const std::string api = plan.host + ":" + std::to_string(api_port);
  return make_institution_keys(institution, {mesh, api, mesh, api, plan.host},
                               FirstPersons::with_example_staff);
}

Result<void> add_consoles(const NetworkPlan& plan, Ports& ports, NetworkFiles& network) {
  for (NodeFiles& one : network.nodes) {
    TRY(const std::uint16_t port, ports.take());
    one.console_address = "127.0.0.1:" + std::to_string(port);
    TRY(const Bytes config, files::read_file(one.config_file));
    std::string text(as_text(config));
    text += "console_listen = \"" + one.console_address + "\"\n";
    if (plan.is_demonstration) text += "console_demo = \"../..\"\n";
    TRY(replace_owned_file(one.config_file, text));
  }
  TRY(make_directories(plan.directory + "/logins"));
  for (const std::string& profile : network.profiles) {
    const std::string name = std::filesystem::path(profile).stem();
    TRY(const std::string login, login_file_text(profile));
    TRY(write_new_file(plan.directory + "/logins/" + name + ".login.json", login, 0600));
  }
  return ok();
}

}  // namespace

NetworkPlan demo_plan(std::string directory) {
  NetworkPlan plan;
  plan.directory = std::move(directory);
  plan.chain_name = "baolian demo";
  plan.keystore_cost = crypto::Keystore::Cost::interactive;
  plan.institutions = {
      {"hospital-a", "甬江第一医院", {InstitutionKind::hospital}, "330200", true},
      {"hospital-b", "明州中心医院", {InstitutionKind::hospital}, "330200", true},
      {"insurer-a", "东海人寿保险", {InstitutionKind::insurer}, "330200", true},
      {"insurer-b", "四明健康保险", {InstitutionKind::insurer}, "330200", true},
      {"bureau",
       "医疗保障局（观察节点）",
       {InstitutionKind::medical_insurance, InstitutionKind::regulator},
       "330200",
       false},
  };
  return plan;
}

Result<NetworkFiles> init_network(const NetworkPlan& plan) {
  TRY(check_plan(plan));
  std::vector<InstitutionKeys> institutions;
  Ports ports(plan.base_port);
  for (const auto& institution : plan.institutions) {
    TRY(InstitutionKeys keys, make_keys(institution, plan, ports));
    institutions.push_back(std::move(keys));
  }
  TRY(const ledger::Genesis genesis, make_genesis_of(plan, institutions));

  NetworkFiles out;
  out.chain_id_hex = ledger::chain_id_of(genesis).hex();
  out.epoch = ledger::first_members(genesis).epoch();
  out.warnings = trial_warnings(genesis);
  for (const InstitutionId& id : genesis.evaluators) {
    for (const auto& one : institutions) {
      if (one.institution.id == id) out.evaluators.push_back(one.slug);
    }
  }
  TRY(make_directories(plan.directory));
  out.genesis_file = plan.directory + "/genesis.json";
  TRY(write_new_file(out.genesis_file, ledger::genesis_to_json(genesis), 0644));
  for (std::size_t i = 0; i < institutions.size(); ++i) {
    const InstitutionKeys& one = institutions[i];
    TRY(std::string config, write_node_files(plan.directory, one, plan.keystore_cost));
    out.nodes.push_back({one.slug, one.institution.name, std::move(config), one.addresses.api,
                         plan.institutions[i].votes});
    for (const auto& holder : one.holders) {
      TRY(std::string profile,
          write_profile_files(plan.directory, one, holder, out.chain_id_hex, plan.keystore_cost));
      out.profiles.push_back(std::move(profile));
    }
  }
  Ports console_ports(plan.console_port);
  if (plan.has_console)
    TRY(add_consoles(plan, plan.console_port == 0 ? ports : console_ports, out));
  return out;
}

}  // namespace baolian::node
