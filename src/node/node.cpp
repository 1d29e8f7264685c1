#include "node/node.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <functional>

#include "contracts/state_keys.h"
#include "core/clock.h"
#include "core/file.h"
#include "ledger/members.h"
#include "net/https_server.h"
#include "net/pem_identity.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/governance/governance_routes.h"
#include "node/consortium/governance/network_card.h"
#include "node/consortium/maintenance/block_backfill.h"
#include "node/institution_parts.h"
#include "node/interfaces/console/console_routes.h"
#include "node/interfaces/console/feed.h"
#include "node/interfaces/console/site.h"
#include "node/interfaces/systems/openapi.h"
#include "node/interfaces/systems/tokens.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/pseudonyms/key_warnings.h"
#include "node/runtime/api/api.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/logging.h"
#include "node/runtime/base/services.h"
#include "node/runtime/base/version.h"
#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/mesh/mesh_transport.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/monitoring/administrator_term.h"
#include "node/runtime/monitoring/metrics.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/submit/outbox.h"
#include "node/runtime/submit/submission_queue.h"
#include "node/runtime/submit/submitter.h"
#include "replica/log/vote_files.h"
#include "replica/pruner.h"
#include "replica/replica.h"

namespace baolian::node {
namespace {

/// Limits of the pruner's poll interval, which is 1 % of the retention.
constexpr std::uint64_t kPrunePollMinMs = 200;
constexpr std::uint64_t kPrunePollMaxMs = 60'000;

}  // namespace

/// Members in the order of construction; destroyed in reverse.
struct Node::State {
  Config config;
  ledger::Genesis genesis;
  crypto::Keystore keystore;
  std::optional<NodeKeys> keys;
  std::optional<vault::SubjectKeys> subjects;
  std::shared_ptr<const ledger::Archive> archive;
  std::unique_ptr<Replica> replica;
  std::optional<MemberDirectory> directory;
  std::unique_ptr<Pruner> pruner;  // null if blocks are never pruned
  std::unique_ptr<PeerIncarnations> incarnations;
  std::unique_ptr<MeshTransport> mesh;
  std::unique_ptr<Monitor> monitor;
  std::unique_ptr<Submitter> submitter;
  std::unique_ptr<InstitutionParts> institution;
  std::unique_ptr<BlockBackfill> backfill;
  std::unique_ptr<SubmissionQueue> transactions;
  std::unique_ptr<Feed> feed;
  std::optional<Tokens> tokens;
  std::unique_ptr<Api> api;
  std::unique_ptr<ConsoleSite> site;
  std::unique_ptr<net::HttpsServer> console_server;  // null if not configured
  std::unique_ptr<net::HttpsServer> server;
  contracts::NodesAt card;    ///< of network_card or kept_card(); empty if there is none
  std::string waits_because;  ///< why this node only receives blocks; empty: it does not
  bool is_joining = false;
  /// Only the keys of its programs are unknown. A kill can lose the block that registered them.
  bool awaits_programs = false;
  std::unique_ptr<net::HttpsServer> public_server;   // null if not configured
  Bytes public_certificate;                          // in use, with its authorities
  std::unique_ptr<net::HttpsServer> metrics_server;  // null if not configured
  Height known_certified;  ///< newest certified height in the log at the start
  /// See store_history.h. The submitter starts when this ends.
  std::atomic<bool> is_unconfirmed{false};
  std::atomic<bool> failed{false};
  std::atomic<bool> needs_restart{false};
  std::atomic<bool> stopped{false};
  WarningLog warning_log;
  std::uint64_t votes_saved_ms = 0;
  std::uint64_t began_waiting_ms = 0;
  std::uint64_t said_waiting_ms = 0;
  std::uint64_t nodes_kept_ms = 0;
  std::vector<contracts::NodeState> kept_nodes;  ///< those in kept_card()

  void save_received_votes();
  void check_programs();
  bool has_lost_directory() const;
  Result<void> check_directory();
  void confirm_new_directory();
  void give_up_ignored_votes();
  void end_if_programs_stay_unknown();
  void say_what_it_waits_for();
  Result<void> load_keys(const crypto::Secret& passphrase);
  std::string kept_card() const { return config.data_directory + "/network-card.json"; }
  Result<void> read_known_nodes();
  void keep_known_nodes();
  Result<void> open_replica();
  NodeKeys::WasMember was_member() const;
  bool has_newer_keys(const ledger::Members& members) const;
  Result<void> open_submitter();
  Result<void> open_mesh();
  void open_transactions();
  net::HttpsServerConfig https_config(const HostPort& listen, net::TlsIdentity identity) const;
  Result<void> open_api();
  Result<void> open_public_api();
  void open_console();
  void open_metrics();
  void run();
  void follow();
  MetricFigures figures() const;
  std::vector<std::string> warnings() const;
};

Result<void> Node::State::load_keys(const crypto::Secret& passphrase) {
  TRY(genesis, load_genesis(config.genesis_file));
  TRY(keystore, crypto::Keystore::load(config.keystore_file, passphrase));
  if (!keystore.is_protected()) {
    spdlog::warn("the keystore was made for tests: anyone who can read it has this node's keys");
  }
  TRY(keys, NodeKeys::load(keystore));
  TRY(subjects, vault::SubjectKeys::load(keystore, genesis));
  return ok();
}

/// A keystore from a backup can have replaced keys of the node's programs. The node starts with
/// them, so that a security administrator can register new ones.
NodeKeys::WasMember Node::State::was_member() const {
  return [this](const PublicKey& key) {
    const auto member = member_of_key(replica->chain().state(), key);
    return member && member->institution == config.institution;
  };
}

/// Whether blocks that are missing here can have keys that the chain on this disk does not know.
/// New keys of the programs count only without any block: an old keystore has unknown ones as well.
bool Node::State::has_newer_keys(const ledger::Members& members) const {
  if (keys->has_unknown_node(members, config.institution, was_member())) return true;
  if (!config.network_card.empty() && !members.institution(config.institution)) return true;
  const PublicKey own = keys->consensus().public_key();
  const auto home = members.home_of(own);
  const bool is_own = home != nullptr && home->id == config.institution;
  if (is_own && replica->chain().height().value == 0) return true;
  return replica->chain().height() < card.at &&
         std::ranges::any_of(card.nodes, [&](const auto& one) {
           return one.node.consensus_key == own && one.institution == config.institution;
         });
}

/// The chain of a node that lost its store knows the other nodes' first keys only.
Result<void> Node::State::read_known_nodes() {
  if (!config.network_card.empty()) {
    TRY(const Bytes text, files::read_file(config.network_card));
    TRY(card, read_network_card(as_text(text), genesis));
    return ok();
  }
  const auto text = files::read_file(kept_card());
  if (!text) return ok();
  if (auto kept = read_network_card(as_text(*text), genesis)) {
    card = *std::move(kept);
  } else {
    spdlog::warn("{} is not used: {}", kept_card(), kept.error().context);
  }
  return ok();
}

void Node::State::keep_known_nodes() {
  constexpr std::uint64_t kEveryMs = 10'000;
  const ledger::Chain& chain = replica->chain();
  const std::uint64_t now_ms = steady_ms();
  if (now_ms < nodes_kept_ms + kEveryMs || chain.certified_height() < chain.height()) return;
  nodes_kept_ms = now_ms;
  auto nodes = contracts::read_nodes(genesis, chain.state());
  if (nodes == kept_nodes) return;
  const auto newest = make_network_card(chain, *submitter);
  if (!newest) return;  // nodes of protocol version 1 never change
  const auto kept = files::replace_file(kept_card(), as_bytes(network_card_to_json(*newest)));
  if (kept) kept_nodes = std::move(nodes);
}

Result<void> Node::State::open_replica() {
  archive = std::make_shared<const ledger::Archive>(
      config.data_directory + "/archive", ledger::chain_id_of(genesis), config.archive_span);
  TRY(const crypto::Secret* seed, keystore.require(key_name::kConsensus));
  Replica::Config replica_config;
  replica_config.archive = archive;
  replica_config.directory = config.data_directory;
  replica_config.genesis = genesis;
  replica_config.signer = crypto::make_signer(*seed);
  replica_config.log_segment_bytes = config.log_segment_mib * 1024 * 1024;
  replica_config.driver.flush_quiet_ms = config.store_flush_ms;
  replica_config.on_alarm = [this](const std::string& reason) {
    spdlog::error("consensus stopped: {}", reason);
    failed = true;
    if (monitor) monitor->on_stopped();
  };
  replica_config.on_restart_needed = [this] { needs_restart = true; };
  replica_config.on_snapshot_problem = [](const std::string& reason) {
    spdlog::warn("no snapshot was made: {}", reason);
  };
  replica_config.snapshot_heights = config.snapshot_heights;
  replica_config.snapshot_gap_ms = 1000ULL * config.snapshot_gap_s;
  replica_config.driver.snapshots.wants_snapshot = config.wants_snapshot;
  TRY(read_known_nodes());
  replica_config.known_nodes = card;
  TRY(replica, Replica::open(std::move(replica_config)));
  directory.emplace(replica->chain());
  const auto checked = keys->check(directory->members(), config.institution, was_member());
  known_certified = replica->status().consensus.certified;
  // After a crash the log is ahead of the store. A new node has no blocks at all.
  const ledger::Members members = directory->members();
  is_joining = has_newer_keys(members);
  if (!checked) {
    const std::string removed =
        removed_by(replica->chain().state(), keys->consensus().public_key(), config.institution);
    waits_because = removed.empty() ? checked.error().context
                                    : "this node was removed from the network by " + removed;
    awaits_programs =
        !is_joining &&
        keys->check(members, config.institution, [](const PublicKey&) { return true; }).has_value();
    if (!is_joining && !awaits_programs && known_certified <= replica->chain().height()) {
      return fail(checked.error().code, waits_because);
    }
  }
  if (!config.retention_ms) return ok();
  pruner = std::make_unique<Pruner>(
      Pruner::Config{
          .retention_ms = *config.retention_ms,
          .poll_ms = std::clamp(*config.retention_ms / 100, kPrunePollMinMs, kPrunePollMaxMs)},
      Pruner::Ports{replica->chain(), archive, [this](Height last) { replica->prune(last); },
                    [this](std::atomic<bool>& cancelled) { replica->reclaim(cancelled); }});
  return ok();
}

Result<void> Node::State::open_submitter() {
  TRY(std::unique_ptr<Outbox> outbox, Outbox::open(config.data_directory + "/outbox.log"));
  Submitter::Ports ports;
  ports.send = [this](Bytes bytes) -> Result<void> {
    TRY(replica->submit(std::move(bytes)));  // what a full pool refuses is sent again sooner
    return ok();
  };
  ports.clock = wall_clock;
  ports.steady_ms = steady_ms;
  ports.peer_warnings = [this] {
    std::vector<std::string> out = mesh->warnings();
    for (std::string& text : monitor->obstacles()) out.push_back(std::move(text));
    return out;
  };
  submitter = std::make_unique<Submitter>(
      Submitter::Config{.request_ids_kept_ms = config.request_ids_kept_ms}, std::move(ports),
      replica->chain(), std::move(outbox));
  return ok();
}

Result<void> Node::State::open_mesh() {
  const std::string peers_file = config.data_directory + "/peers.bin";
  auto peers = PeerIncarnations::open(peers_file);
  if (!peers) {
    return fail(peers.error().code, peers_file + " or " + peers_file +
                                        ".votes is damaged; remove both, and this node learns "
                                        "anew what it knew of the others (" +
                                        peers.error().context + ")");
  }
  incarnations = *std::move(peers);
  TRY(const HostPort listen, parse_host_port(config.mesh_listen));
  const auto on_problem = [this](const std::string& peer, const Error& error) {
    spdlog::debug("mesh: {}: {}: {}", peer, errc_name(error.code), error.context);
    monitor->on_problem(peer, error);
  };
  TRY(mesh,
      MeshTransport::create({&genesis, &*keys, listen.host, listen.port, config.peer_addresses},
                            *replica, *incarnations, on_problem));
  monitor = std::make_unique<Monitor>(
      Monitor::Parts{config, *replica, *mesh, keys->consensus().public_key()},
      [this](ReplicaId to, Bytes bytes) {
        mesh->send(to, MessageClass::sync, std::make_shared<const Bytes>(std::move(bytes)));
      });
  // At once, because the time of the answer tells the difference of the clocks.
  mesh->set_node_handler(std::bind_front(&Monitor::on_message, monitor.get()));
  return ok();
}

void Node::State::open_transactions() {
  SubmissionQueue::Ports ports;
  ports.send = [this](Bytes bytes, std::function<void(Result<TxHash>)> done) {
    replica->submit(std::move(bytes), std::move(done));
  };
  ports.serves = [this](const ledger::TransactionBody& body) {
    const ledger::StateReader& now = replica->chain().state();
    const auto member = member_of_key(now, body.sender);
    const Attestor& attestor = institution->api_parts().attestation.attestor();
    return member && (member->institution == config.institution || is_governance(body)) &&
           std::ranges::all_of(body.operations, [&](const ledger::Operation& operation) {
             return may_send(institution->services(), attestor, *member, operation);
           });
  };
  ports.now_ms = steady_ms;
  transactions = std::make_unique<SubmissionQueue>(SubmissionQueue::Config{}, std::move(ports),
                                                   replica->chain());
}

net::HttpsServerConfig Node::State::https_config(const HostPort& listen,
                                                 net::TlsIdentity identity) const {
  return {.listen_address = listen.host,
          .listen_port = listen.port,
          .identity = std::move(identity),
          .body_bytes_max = config.api_body_mib * 1024 * 1024,
          .check_header = api->header_check()};
}

Result<void> Node::State::open_api() {
  TRY(const crypto::Secret* key, keystore.require(key_name::kHttps));
  TRY(const crypto::Secret* certificate, keystore.require(key_name::kHttpsCertificate));
  TRY(const HostPort listen, parse_host_port(config.api_listen));
  const Hash fingerprint = net::certificate_fingerprint(certificate->view());
  TRY(site, ConsoleSite::open(institution->services(), fingerprint));
  auto routes = joined(
      {resource_routes(), institution->routes(), console_routes(institution->services(), *feed)});
  routes = with_list_of_routes(joined({routes, token_routes(*tokens, routes)}));
  ApiDescription description = describe_routes(routes);
  api = std::make_unique<Api>(institution->services(), institution->api_parts(), *transactions,
                              known_certified, fingerprint, std::move(routes),
                              std::move(description), std::bind_front(&Tokens::admit, &*tokens),
                              institution->open_office(fingerprint));
  net::TlsIdentity identity;
  identity.certificate_der = to_bytes(certificate->view());
  identity.private_key_der = key->clone();
  institution->open_syslog(identity);
  open_console();
  TRY(server, net::HttpsServer::start(https_config(listen, std::move(identity)),
                                      site->handler(Listener::api, api->handler())));
  auto opened = open_public_api();
  if (opened || opened.error().code != Errc::tls_failed) return opened;
  // The validator's vote and the first address do not depend on this certificate.
  monitor->set_problem("public_api_listen", "public_api_listen: " + opened.error().context);
  return ok();
}

/// A port that is in use must not cost the network a validator.
void Node::State::open_console() {
  const auto listen = parse_host_port(config.console_listen);
  if (!listen) return;  // not configured
  net::HttpsServerConfig server_config = https_config(*listen, {});
  server_config.uses_tls = false;
  auto started = net::HttpsServer::start(std::move(server_config),
                                         site->handler(Listener::console, api->handler()));
  if (!started) {
    return monitor->set_problem("console_listen", "console_listen: " + started.error().context);
  }
  console_server = *std::move(started);
  spdlog::info("console: http://{}:{}/", listen->host, console_server->bound_port());
}

/// Opens the listener with the institution's own certificate, or opens it again if the certificate
/// has changed. A certificate that cannot be used leaves the running listener as it is.
Result<void> Node::State::open_public_api() {
  if (config.public_api_listen.empty()) return ok();
  TRY(const HostPort listen, parse_host_port(config.public_api_listen));
  TRY(net::TlsIdentity identity,
      net::load_pem_identity(config.public_api_certificate, config.public_api_key));
  Bytes certificate = identity.certificate_der;
  for (const Bytes& authority : identity.authorities_der) append(certificate, authority);
  if (public_server && certificate == public_certificate) return ok();
  TRY(const net::CertificateDates dates, net::chain_dates(identity));
  net::HttpsServerConfig server_config = https_config(listen, std::move(identity));
  public_server.reset();  // frees the port
  TRY(public_server, net::HttpsServer::start(std::move(server_config),
                                             site->handler(Listener::public_api, api->handler())));
  public_certificate = std::move(certificate);
  monitor->set_certificate(dates);
  spdlog::info("public api: https://{}:{}", listen.host, public_server->bound_port());
  return ok();
}

/// The keys of the node's programs can be replaced while it runs, or were before its keystore was
/// restored from a backup. A replaced key is valid for ten more minutes.
void Node::State::check_programs() {
  monitor->set_problem("administrators",
                       term_warning(directory->members(), config.institution, wall_clock()));
  if (keys->check(directory->members(), config.institution)) {
    monitor->set_problem("programs", std::nullopt);
    monitor->set_programs_ended(false);
    return;
  }
  const auto gateway =
      member_of_key(replica->chain().state(), keys->member(key_name::kGateway).public_key());
  monitor->set_programs_ended(!gateway || !gateway->is_valid_at(wall_clock()));
  monitor->set_problem("programs",
                       "the keys of this node's programs were replaced: restart it. If that does "
                       "not help, its keystore is an older copy, and a security administrator runs "
                       "'baolian member renew-programs'");
}

/// A node signs nothing in an unconfirmed directory. So if the chain has a signature of its
/// programs, they made it with another directory, and that one has the institution's data.
bool Node::State::has_lost_directory() const {
  const auto has_signed = [this](std::string_view name) {
    return keys->has_member(name) &&
           ledger::read_as<contracts::NonceWindow>(
               replica->chain().state(), contracts::keys::nonce(keys->member(name).public_key()))
               .has_value();
  };
  return is_unconfirmed && (has_signed(key_name::kGateway) || has_signed(key_name::kAgent) ||
                            has_signed(key_name::kVault) || has_signed(key_name::kAttestor));
}

Result<void> Node::State::check_directory() {
  is_unconfirmed = is_directory_unconfirmed(config.data_directory);
  if (!has_lost_directory()) return ok();
  return fail(Errc::config_invalid,
              "the data directory " + config.data_directory +
                  " is new, but the chain shows that this node has worked before. Mount its disk, "
                  "or correct data_directory. If the disk is lost, run `baolian restore BACKUP "
                  "--missing`; without any backup, `baoliand --accept-data-loss`");
}

void Node::State::confirm_new_directory() {
  if (!is_unconfirmed) return;
  const bool has_all_blocks = monitor->has_caught_up();
  if (has_lost_directory()) {
    needs_restart = true;  // check_directory() then ends the program
  } else if (has_all_blocks) {
    if (const auto confirmed = confirm_directory(config.data_directory); !confirmed) {
      spdlog::error("{}", confirmed.error().context);
      failed = true;
      return;
    }
    is_unconfirmed = false;
    submitter->start();
    monitor->set_directory_confirmed(true);
  }
}

/// Only receives blocks: the chain on this disk ends before the operation that registered this
/// node's keys, so nothing else could work. The program starts the node again as soon as the chain
/// has it.
void Node::State::follow() {
  spdlog::info("receiving blocks first, up to the one that registers this node's keys");
  began_waiting_ms = said_waiting_ms = steady_ms();
  replica->on_certified([this](Height height) {
    directory->refresh();
    if (keys->check(directory->members(), config.institution, was_member())) {
      needs_restart = true;
    } else if (!is_joining && !awaits_programs && height >= known_certified) {
      spdlog::error("{}", waits_because);
      failed = true;
    }
  });
  replica->start(*mesh);
  mesh->start([](const InstitutionId&, Bytes) {});
}

/// A node works without metrics, so an address in use does not prevent the start.
void Node::State::open_metrics() {
  if (config.metrics_listen.empty()) return;
  const auto listen = parse_host_port(config.metrics_listen);
  ASSERT(listen.has_value());  // checked with the configuration
  auto started = net::HttpsServer::start(
      {.listen_address = listen->host,
       .listen_port = listen->port,
       .identity = {},
       .thread_count = 1,
       .connections_max = 16,
       .body_bytes_max = 1024,
       .uses_tls = false},
      [this](const net::HttpRequest& request, const net::Responder& responder) {
        constexpr const char* kText = "text/plain; version=0.0.4; charset=utf-8";
        responder.respond(request.path == "/metrics"
                              ? net::HttpResponse{200, kText, metrics_text(figures())}
                              : net::HttpResponse{404, kText, "the page is /metrics\n"});
      });
  if (!started) {
    spdlog::info("no metrics: {}; choose another metrics_listen", started.error().context);
    return;
  }
  metrics_server = *std::move(started);
  spdlog::info("metrics: http://{}:{}/metrics", listen->host, metrics_server->bound_port());
}

void Node::State::run() {
  feed = std::make_unique<Feed>(institution->services());
  replica->on_certified([this](Height height) {
    submitter->on_certified(height);
    transactions->on_certified(height);
    if (!has_lost_directory()) institution->on_certified(height);
    feed->on_certified();
  });
  check_programs();
  const Services& services = institution->services();
  backfill = std::make_unique<BlockBackfill>(
      BlockBackfill::Config{}, BlockBackfill::Ports{replica->chain(), archive, services.send,
                                                    services.reconciler, services.peers});
  mesh->set_connection_handler(
      std::bind_front(&InstitutionParts::on_connection, institution.get()));
  mesh->set_release_handler([&services](const PublicKey& node, bool is_old) {
    keep_reads_format_4(services, node, !is_old);
  });
  replica->start(*mesh);
  mesh->start(std::bind_front(&Peers::on_message, &services.peers));
  monitor->set_directory_confirmed(!is_unconfirmed);
  if (!is_unconfirmed) submitter->start();
  transactions->start();
  institution->start();
  if (pruner) pruner->start();
}

MetricFigures Node::State::figures() const {
  const Replica::Status status = replica->status();
  const Submitter::Counts operations = submitter->counts();
  const net::HttpsCounters https = server->counters();
  MetricFigures out;
  out.facts = monitor->facts();
  out.view_changes = monitor->view_changes();
  out.pool_transactions = status.pool_transactions;
  out.pool_bytes = status.pool_bytes;
  out.refused_pushes = status.figures.pushes_refused;
  out.refused_messages = status.figures.rejected_inputs + status.figures.undecodable;
  out.refused_requests = https.refused_requests;
  out.requests = https.requests;
  out.operations_applied = operations.applied;
  out.operations_rejected = operations.rejected;
  out.operations_expired = operations.expired;
  out.log_syncs = status.log_syncs;
  const Services& services = institution->services();
  out.controllers = services.reconciler.status();
  out.warnings = warnings().size() + old_key_warnings(services).size();
  const auto backups = read_backup_list(config.data_directory);
  if (backups && !backups->empty()) {
    out.newest_backup = backups->front().time_ms;
    out.is_backup_damaged = backups->front().damaged;
  }
  out.backup_lacks_key_parts =
      backups && lacks_keys(*backups, services.store.rows(), config.keystore_file);
  out.version = version_number();
  out.commit = commit_id();
  return out;
}

std::vector<std::string> Node::State::warnings() const {
  std::vector<std::string> out = submitter->warnings();
  for (std::string& text : monitor->approaching()) out.push_back(std::move(text));
  return out;
}

Node::Node(std::unique_ptr<State> state) : state_(std::move(state)) {}

Node::~Node() { stop(); }

Result<std::unique_ptr<Node>> Node::start(Config config, const crypto::Secret& passphrase) {
  auto state = std::make_unique<State>();
  state->config = std::move(config);
  std::error_code error;
  std::filesystem::create_directories(state->config.data_directory, error);
  if (error) {
    return fail(Errc::io_failed, "cannot make the data directory " + state->config.data_directory +
                                     ": " + error.message());
  }
  TRY(state->load_keys(passphrase));
  TRY(mark_unused_directory(state->config.data_directory));
  TRY(state->open_replica());
  TRY(state->check_directory());
  TRY(state->open_mesh());
  if (!state->waits_because.empty()) {
    state->follow();
    return std::unique_ptr<Node>(new Node(std::move(state)));
  }
  TRY(state->open_submitter());
  TRY(state->institution,
      InstitutionParts::open({state->config, state->genesis, *state->keys, *state->subjects,
                              *state->replica, *state->directory, *state->mesh, *state->monitor,
                              *state->submitter, state->known_certified}));
  TRY(state->tokens.emplace(state->institution->services()).erase_restored());
  state->open_transactions();
  state->run();
  std::unique_ptr<Node> out(new Node(std::move(state)));
  TRY(out->state_->open_api());
  out->state_->open_metrics();
  const ledger::Chain& chain = out->state_->replica->chain();
  if (chain.base().value > 0) {
    spdlog::info("this chain began with a snapshot of block {}", chain.base().value);
  }
  spdlog::info("chain {} height {}, {}", chain.chain_id().hex().substr(0, 16), chain.height().value,
               out->state_->replica->is_validator() ? "validator" : "observer");
  spdlog::info("{}", crypto::trust_words(chain.epoch_at(chain.height().next())));
  return out;
}

void Node::stop() {
  if (state_->stopped.exchange(true)) return;
  if (state_->feed) state_->feed->end_waiting();  // or the servers would wait for its requests
  // The HTTPS server stops first, so that no new requests arrive. Submitter and DeliveryReceiver
  // follow, because threads wait for their outcomes, which may never come without a quorum. The
  // replica stops last and flushes the chain.
  if (state_->metrics_server) state_->metrics_server->stop();
  if (state_->console_server) state_->console_server->stop();
  if (state_->public_server) state_->public_server->stop();
  if (state_->server) state_->server->stop();
  // Before waits end, so that no controller takes that for a failure or for another node's silence.
  if (state_->institution) state_->institution->services().reconciler.request_stop();
  if (state_->submitter) state_->submitter->stop();
  if (state_->institution) state_->institution->end_waiting();
  if (state_->api) state_->api->stop();
  if (state_->institution) state_->institution->stop();
  if (state_->pruner) state_->pruner->stop();
  if (state_->transactions) state_->transactions->stop();
  if (state_->mesh) state_->mesh->stop();
  if (state_->incarnations) static_cast<void>(state_->incarnations->votes().save());
  if (state_->replica) state_->replica->stop();
}

bool Node::has_failed() const { return state_->failed; }
bool Node::needs_restart() const { return state_->needs_restart; }

std::optional<std::string> Node::exclusion() const { return state_->mesh->exclusion(); }

/// Too many peers ignore this node's votes: it would only disturb. It goes on as an observer.
void Node::State::give_up_ignored_votes() {
  if (!replica->is_validator() || replica->is_silenced() || needs_restart) return;
  if (!mesh->are_votes_ignored()) return;
  for (const std::string& text : mesh->warnings()) spdlog::warn("{}", text);
  const auto given_up = give_up_votes(config.data_directory, keys->consensus().public_key());
  if (given_up) needs_restart = true;  // the program starts the node again
}

void Node::reload(const Config& config) {
  if (state_->config.log_level != config.log_level) {
    state_->config.log_level = config.log_level;
    set_log_level(config.log_level);
    spdlog::info("log_level is {} now", config.log_level);
  }
  std::optional<std::string> problem;
  if (auto opened = state_->open_public_api(); !opened) {
    problem = "public_api_listen: " + opened.error().context;
  }
  state_->monitor->set_problem("public_api_listen", std::move(problem));
}

void Node::State::save_received_votes() {
  const std::uint64_t now_ms = steady_ms();
  if (now_ms < votes_saved_ms + 1'000) return;
  votes_saved_ms = now_ms;
  if (auto saved = incarnations->votes().save(); !saved) spdlog::error("{}", saved.error().context);
}

/// A node that has all blocks of its peers waits in vain for one that admits its programs' keys.
void Node::State::end_if_programs_stay_unknown() {
  constexpr std::uint64_t kPeersAnswerMs = 20'000;
  if (awaits_programs && !needs_restart && steady_ms() > began_waiting_ms + kPeersAnswerMs &&
      replica->chain().height() >= replica->status().consensus.highest_seen) {
    spdlog::error("{}", waits_because);
    failed = true;
  }
}

/// For a node that only receives blocks.
void Node::State::say_what_it_waits_for() {
  constexpr std::uint64_t kAgainMs = 300'000;
  if (steady_ms() < said_waiting_ms + kAgainMs) return;
  said_waiting_ms = steady_ms();
  spdlog::info("receiving blocks, {} so far: {}", replica->chain().height().value, waits_because);
}

void Node::watch() {
  state_->save_received_votes();
  if (state_->submitter == nullptr) {
    state_->end_if_programs_stay_unknown();
    return state_->say_what_it_waits_for();
  }
  state_->give_up_ignored_votes();
  if (!state_->failed && !state_->institution->watch()) state_->failed = true;
  state_->check_programs();
  state_->keep_known_nodes();
  state_->monitor->watch();
  state_->confirm_new_directory();
  for (const auto& line : state_->warning_log.look(state_->warnings(), steady_ms())) {
    spdlog::log(line.is_over ? spdlog::level::info : spdlog::level::warn, "{}", line.text);
  }
}

Node::Sync Node::sync() const {
  const Replica::Status now = state_->replica->status();
  Sync out{now.transfer, now.consensus.executed, now.consensus.highest_seen};
  for (const auto& peer : state_->mesh->peers())
    out.connected_peers += peer.reach.is_present ? 1U : 0U;
  return out;
}

Result<std::string> Node::openapi() const {
  if (!state_->api) return std::string();
  return state_->api->openapi();
}
std::uint16_t Node::api_port() const { return state_->server ? state_->server->bound_port() : 0; }
std::uint16_t Node::mesh_port() const { return state_->mesh->bound_port(); }

}  // namespace baolian::node
