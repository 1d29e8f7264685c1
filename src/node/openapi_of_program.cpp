#include "node/openapi_of_program.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "crypto/keystore.h"
#include "node/consortium/maintenance/network_init.h"
#include "node/node.h"

namespace baolian::node {
namespace {

Result<std::string> openapi_of_node_in(const std::string& directory) {
  NetworkPlan plan = demo_plan(directory);
  plan.institutions.resize(1);
  plan.keystore_cost = crypto::Keystore::Cost::test;
  TRY(const NetworkFiles network, init_network(plan));
  TRY(Config config, load_config(network.nodes.front().config_file));
  config.api_listen = config.mesh_listen = "127.0.0.1:0";
  config.metrics_listen.clear();
  const int file = ::open(config.passphrase_file.c_str(), O_RDONLY | O_CLOEXEC);
  const auto passphrase = crypto::read_passphrase(file);
  ::close(file);
  if (!passphrase) return passphrase.error();
  TRY(const auto running, Node::start(std::move(config), *passphrase));
  return running->openapi();
}

}  // namespace

Result<std::string> openapi_of_program() {
  std::error_code error;
  std::string directory = std::filesystem::temp_directory_path(error) / "baolian-openapi-XXXXXX";
  if (error || ::mkdtemp(directory.data()) == nullptr) {
    return fail(Errc::io_failed, "cannot make a temporary directory; set TMPDIR");
  }
  auto out = openapi_of_node_in(directory);
  std::filesystem::remove_all(directory, error);
  return out;
}

}  // namespace baolian::node
