#include "node/runtime/base/start_check.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string>

#include "core/file.h"
#include "crypto/keystore.h"
#include "ledger/members.h"
#include "net/pem_identity.h"
#include "node/runtime/base/disk_space.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/stored_members.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

/// Less would fill up within moments, and the store may not survive a full disk.
constexpr std::uint64_t kRoomBytesMin = 64ULL << 20;

/// The nearest existing parent directory. The node creates the missing ones.
std::filesystem::path existing(std::filesystem::path path) {
  std::error_code ignored;
  path = std::filesystem::absolute(path, ignored);
  while (!path.empty() && path != path.root_path() && !std::filesystem::exists(path, ignored)) {
    path = path.parent_path();
  }
  return path;
}

Result<void> check_disk(const std::string& directory) {
  const std::string path = existing(directory).string();
  if (::access(path.c_str(), W_OK | X_OK) != 0) {
    return fail(Errc::io_failed, "this user cannot write to " + path + " (data_directory)");
  }
  const auto space = disk_space(path);
  if (!space || space->room_bytes() >= kRoomBytesMin) return ok();
  return fail(Errc::io_failed, "the disk of " + path + " is full: " + space->words() +
                                   " are free, at least " + room_words(kRoomBytesMin) +
                                   " are needed; free some and start again");
}

/// Whether the node's ports are free, or used by the running node.
enum class PortUse : std::uint8_t { free, by_node };

/// Listens on the address and closes it again. While the node runs, only the address is checked, on
/// any free port.
Result<void> check_address(const std::string& name, const std::string& text, PortUse use) {
  TRY(const HostPort address, parse_host_port(text));
  const auto bad = [&](const std::string& what) {
    return fail(Errc::config_invalid, name + " = \"" + text + "\": " + what);
  };
  sockaddr_in v4{};
  sockaddr_in6 v6{};
  v4.sin_family = AF_INET;
  const std::uint16_t port = use == PortUse::free ? htons(address.port) : std::uint16_t{0};
  v4.sin_port = port;
  v6.sin6_family = AF_INET6;
  v6.sin6_port = port;
  const bool is_v4 = ::inet_pton(AF_INET, address.host.c_str(), &v4.sin_addr) == 1;
  if (!is_v4 && ::inet_pton(AF_INET6, address.host.c_str(), &v6.sin6_addr) != 1) {
    return bad("must be an IP address and a port, such as 127.0.0.1:8443");
  }
  const files::Descriptor socket(
      ::socket(is_v4 ? AF_INET : AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!socket.is_open()) return bad(std::strerror(errno));
  const int yes = 1;
  ::setsockopt(socket.value(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  const auto* const bound =
      is_v4 ? reinterpret_cast<const sockaddr*>(&v4) : reinterpret_cast<const sockaddr*>(&v6);
  const socklen_t size = is_v4 ? sizeof v4 : sizeof v6;
  if (::bind(socket.value(), bound, size) == 0 && ::listen(socket.value(), 1) == 0) return ok();
  if (errno == EADDRINUSE) return bad("another program listens there; choose another port");
  if (errno == EADDRNOTAVAIL) return bad("is no address of this machine");
  return bad(std::strerror(errno));
}

/// The default address of the metrics is not checked: if it is in use, the node runs without
/// metrics.
Result<void> check_addresses(const Config& config, PortUse use) {
  TRY(check_address("mesh_listen", config.mesh_listen, use));
  TRY(check_address("api_listen", config.api_listen, use));
  if (!config.metrics_listen.empty() && config.metrics_listen != Config{}.metrics_listen) {
    TRY(check_address("metrics_listen", config.metrics_listen, use));
  }
  if (!config.console_listen.empty()) {
    TRY(check_address("console_listen", config.console_listen, use));
  }
  if (config.public_api_listen.empty()) return ok();
  return check_address("public_api_listen", config.public_api_listen, use);
}

/// A keystore is compared with the members that the chain on this disk has. Newer keys are in
/// blocks that the node gets first (Node::State::open_replica).
Result<void> check_keys(const Config& config, const ledger::Genesis& genesis,
                        const NodeKeys& keys) {
  TRY(auto institutions, stored_members(config.data_directory, genesis));
  const ledger::Members first = ledger::first_members(genesis);
  const ledger::Members members(
      ledger::InstitutionList(
          std::make_shared<const std::vector<ledger::Institution>>(std::move(institutions))),
      first.epoch());
  // With replaced keys of its programs, the node starts and asks for new ones.
  const auto was_member = [](const PublicKey&) { return true; };
  const bool is_newer = members.institution(config.institution) == nullptr ||
                        keys.has_unknown_node(members, config.institution, was_member);
  if (is_newer || !config.network_card.empty()) return ok();
  return keys.check(members, config.institution, was_member);
}

}  // namespace

std::optional<int> writer_of(const std::string& store) {
  const files::Descriptor file(::open((store + "/LOCK").c_str(), O_RDWR | O_CLOEXEC));
  if (!file.is_open()) return std::nullopt;
  struct flock lock {};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  const bool is_known = ::fcntl(file.value(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  return is_known ? std::optional(static_cast<int>(lock.l_pid)) : std::nullopt;
}

std::optional<int> running_process(const Config& config) {
  return writer_of(config.data_directory + "/store");
}

Result<void> check_machine(const Config& config) {
  if (const auto process = running_process(config)) {
    return fail(Errc::busy, "another baoliand (process " + std::to_string(*process) + ") uses " +
                                config.data_directory +
                                "; stop it, or start with another "
                                "configuration");
  }
  return check_disk(config.data_directory);
}

Result<void> check_start(const Config& config, const crypto::Secret& passphrase) {
  TRY(const ledger::Genesis genesis, load_genesis(config.genesis_file));
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(config.keystore_file, passphrase));
  TRY(const NodeKeys keys, NodeKeys::load(keystore));
  TRY(check_keys(config, genesis, keys));
  if (!config.network_card.empty()) {
    const auto card = files::read_file(config.network_card);
    if (!card) return fail(card.error().code, "network_card: " + card.error().context);
  }
  TRY(vault::SubjectKeys::load(keystore, genesis));
  for (const std::string_view name :
       {key_name::kConsensus, key_name::kHttps, key_name::kHttpsCertificate}) {
    TRY(keystore.require(name));
  }
  TRY(const HostPort mesh, parse_host_port(config.mesh_listen));
  TRY(const HostPort api, parse_host_port(config.api_listen));
  if (mesh.port != 0 && mesh.port == api.port && mesh.host == api.host) {
    return fail(Errc::config_invalid,
                "mesh_listen and api_listen are the same address; each needs a port of its own");
  }
  if (!config.public_api_listen.empty()) {
    TRY(net::load_pem_identity(config.public_api_certificate, config.public_api_key));
  }
  if (running_process(config)) return check_addresses(config, PortUse::by_node);
  TRY(check_disk(config.data_directory));
  return check_addresses(config, PortUse::free);
}

}  // namespace baolian::node
