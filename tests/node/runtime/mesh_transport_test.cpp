#include "node/runtime/mesh/mesh_transport.h"

#include <chrono>
#include <future>
#include <mutex>

#include "core/file.h"
#include "ledger/fixture.h"
#include "ledger/genesis_json.h"
#include "node/consortium/maintenance/network_init.h"
#include "node/runtime/base/config.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;

TEST_CASE("an address that cannot be read stops no node", "[mesh-transport]") {
  const ledger::test::TemporaryDirectory directory;
  NetworkPlan plan = demo_plan(directory.path() + "/network");
  plan.keystore_cost = crypto::Keystore::Cost::test;
  plan.institutions = {{"hospital-a", "A", {InstitutionKind::hospital}, "330200", true},
                       {"hospital-b", "B", {InstitutionKind::hospital}, "330200", true}};
  const NetworkFiles files = init_network(plan).value();
  const Config config = load_config(files.nodes[0].config_file).value();
  const auto word = files::read_file(config.passphrase_file).value();
  const auto keystore = crypto::Keystore::load(
      config.keystore_file, crypto::Secret::copy_of(BytesView(word).first(word.size() - 1)));
  const NodeKeys keys = NodeKeys::load(keystore.value()).value();
  auto genesis =
      ledger::genesis_from_json(as_text(files::read_file(files.genesis_file).value())).value();
  genesis.institutions[0].nodes[0].address = "::1:7100";
  genesis.institutions[1].nodes[0].address = "::1:7100";
  REQUIRE(ledger::check_genesis(genesis).has_value());

  Replica::Config of_replica;
  of_replica.directory = directory.path() + "/data";
  of_replica.genesis = genesis;
  of_replica.signer = crypto::make_signer(*keystore->require(key_name::kConsensus).value());
  const auto replica = Replica::open(std::move(of_replica)).value();
  const auto memory = PeerIncarnations::open(directory.path() + "/peers.bin").value();
  MeshTransport::Config of_mesh;
  of_mesh.genesis = &genesis;
  of_mesh.keys = &keys;
  of_mesh.listen_host = "127.0.0.1";
  const auto mesh =
      MeshTransport::create(of_mesh, *replica, *memory, [](const std::string&, const Error&) {});
  REQUIRE(mesh.has_value());
  (*mesh)->start([](const auto&...) {});
  CHECK((*mesh)->peers().size() == 1);
  (*mesh)->stop();
}

/// One node of a network, as far as the mesh needs it.
struct Station {
  Station(const NetworkFiles& files, std::size_t place, const std::string& directory)
      : config(load_config(files.nodes[place].config_file).value()),
        genesis(ledger::genesis_from_json(as_text(files::read_file(files.genesis_file).value()))
                    .value()) {
    const auto word = files::read_file(config.passphrase_file).value();
    const auto keystore = crypto::Keystore::load(
        config.keystore_file, crypto::Secret::copy_of(BytesView(word).first(word.size() - 1)));
    keys.emplace(NodeKeys::load(keystore.value()).value());
    Replica::Config of_replica;
    of_replica.directory = directory;
    of_replica.genesis = genesis;
    of_replica.signer = crypto::make_signer(*keystore->require(key_name::kConsensus).value());
    replica = Replica::open(std::move(of_replica)).value();
    memory = PeerIncarnations::open(directory + "/peers.bin").value();
    const HostPort listen = parse_host_port(config.mesh_listen).value();
    mesh = MeshTransport::create({&genesis, &*keys, listen.host, listen.port}, *replica, *memory,
                                 [](const std::string&, const Error&) {})
               .value();
  }

  Config config;
  ledger::Genesis genesis;
  std::optional<NodeKeys> keys;
  std::unique_ptr<Replica> replica;
  std::unique_ptr<PeerIncarnations> memory;
  std::unique_ptr<MeshTransport> mesh;
};

TEST_CASE("a message that is larger than a frame arrives", "[mesh-transport]") {
  const ledger::test::TemporaryDirectory directory;
  NetworkPlan plan = demo_plan(directory.path() + "/network");
  plan.keystore_cost = crypto::Keystore::Cost::test;
  plan.institutions = {{"hospital-a", "A", {InstitutionKind::hospital}, "330200", true},
                       {"hospital-b", "B", {InstitutionKind::hospital}, "330200", true}};
  const NetworkFiles files = init_network(plan).value();
  Station sender(files, 0, directory.path() + "/a");
  Station receiver(files, 1, directory.path() + "/b");
  Bytes message(net::kFrameBytesMax + 1'500'000, 7);
  message.front() = 0xD9;
  message.back() = 8;
  std::promise<Bytes> arrived;
  std::once_flag is_first;
  receiver.mesh->start([&](const InstitutionId& from, Bytes bytes) {
    if (from != sender.config.institution) return;
    std::call_once(is_first, [&] { arrived.set_value(std::move(bytes)); });
  });
  sender.mesh->start([](const auto&...) {});
  auto future = arrived.get_future();
  for (int i = 0; i < 100; ++i) {  // nothing is sent before the two are connected
    sender.mesh->send_to_institution(receiver.config.institution, message);
    if (future.wait_for(std::chrono::milliseconds(300)) == std::future_status::ready) break;
  }
  REQUIRE(future.wait_for(std::chrono::seconds(0)) == std::future_status::ready);
  CHECK(future.get() == message);
  sender.mesh->stop();
  receiver.mesh->stop();
}

}  // namespace
}  // namespace baolian::node
