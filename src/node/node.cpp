#include "node/node.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <map>

#include "core/clock.h"
#include "core/file.h"
#include "ledger/members.h"
#include "net/https_server.h"
#include "net/pem_identity.h"
#include "net/text_server.h"
#include "node/api/api.h"
#include "node/api/api_attestation.h"
#include "node/api/case_routes.h"
#include "node/api/letter_routes.h"
#include "node/api/review_routes.h"
#include "node/audit/audit_routes.h"
#include "node/base/attested_consents.h"
#include "node/base/genesis_file.h"
#include "node/base/logging.h"
#include "node/base/services.h"
#include "node/base/version.h"
#include "node/discharges/discharge_reporter.h"
#include "node/event_dispatcher.h"
#include "node/governance/governance_routes.h"
#include "node/governance/network_card.h"
#include "node/maintenance/history_exchange.h"
#include "node/maintenance/required_files.h"
#include "node/mesh/mesh_transport.h"
#include "node/monitoring/administrator_term.h"
#include "node/monitoring/metrics.h"
#include "node/monitoring/monitor.h"
#include "node/records/record_access.h"
#include "node/store/commitment_openings.h"
#include "node/store/old_files.h"
#include "node/store/store_copy.h"
#include "node/submit/outbox.h"
#include "node/submit/readiness.h"
#include "node/submit/submission_queue.h"
#include "replica/pruner.h"
#include "replica/replica.h"
#include "replica/work_queue.h"

namespace baolian::node {
namespace {

/// Threads that decide claims. Each mostly waits for blocks or for the hospital's countersignature.
constexpr std::size_t kAdjudicationThreads = 8;
/// Limits of the pruner's poll interval, which is 1 % of the retention.
constexpr std::uint64_t kPrunePollMinMs = 200;
constexpr std::uint64_t kPrunePollMaxMs = 60'000;

Result<MemberId> vault_member_of(const ledger::StateReader& state, const InstitutionId& self,
                                 const PublicKey& key) {
  const auto member = member_of_key(state, key);
  if (member && member->institution == self) return member->member.id;
  return fail(Errc::config_invalid, "the vault key is no member of this institution");
}

}  // namespace

/// Members in the order of construction; destroyed in reverse.
struct Node::State {
  Config config;
  ledger::Genesis genesis;
  crypto::Keystore keystore;
  std::optional<NodeKeys> keys;
  std::shared_ptr<const crypto::Signer> consensus_signer;
  std::optional<vault::SubjectKeys> subjects;
  std::shared_ptr<const ledger::Archive> archive;
  std::unique_ptr<Replica> replica;
  std::optional<MemberDirectory> directory;
  std::optional<AttestedConsents> consents;
  std::unique_ptr<Pruner> pruner;  // null if blocks are never pruned
  std::optional<vault::RecordStore> records;
  std::unique_ptr<LocalStore> local;
  std::optional<StoreCopier> copier;
  std::unique_ptr<StaffLog> staff_log;
  std::optional<RecordAccess> access;
  std::optional<vault::ReleaseGate> gate;
  std::optional<ConsentForms> forms;
  std::optional<CommitmentOpenings> openings;
  std::unique_ptr<PublicContents> contents;
  std::optional<ClaimantIndex> claimants;
  std::unique_ptr<PendingDecisions> pending_decisions;
  std::unique_ptr<PeerIncarnations> incarnations;
  std::unique_ptr<MeshTransport> mesh;
  std::unique_ptr<Monitor> monitor;
  std::unique_ptr<Submitter> submitter;
  std::optional<Readiness> readiness;
  std::optional<Services> services;
  std::optional<FileChannel> notice_channel;
  std::unique_ptr<NotificationOutbox> notices;
  std::unique_ptr<Attestor> attestor;
  std::unique_ptr<AttestationClient> attestation;
  std::unique_ptr<AttestationApi> attestation_api;
  std::unique_ptr<LetterOutbox> letters;
  std::unique_ptr<LetterCounter> letter_counter;
  std::unique_ptr<LetterRoutes> letter_routes;
  std::optional<UnfiledEncounters> stays;
  std::unique_ptr<ClaimFiler> filings;
  std::optional<ReportedStays> reported;
  std::optional<UnsentDischarges> unsent;
  std::unique_ptr<DischargeReporter> discharges;
  std::unique_ptr<RecordSender> sender;
  std::unique_ptr<DeliveryReceiver> receiver;
  std::unique_ptr<EmbeddedPaymentService> payment_service;
  std::unique_ptr<PaymentOutbox> payments;
  std::optional<ClaimWork> work;
  std::optional<ClaimIndex> index;
  std::unique_ptr<ClaimAdjudicator> adjudication;
  std::unique_ptr<DecisionCountersigner> countersign;
  std::unique_ptr<BillDeposits> deposits;
  std::unique_ptr<ContentExchange> content_exchange;
  std::unique_ptr<OpeningsRecovery> recovery;
  std::unique_ptr<ClaimAgent> claims;
  std::optional<ClaimNotices> claim_notices;
  std::unique_ptr<AuditRoutes> audit;
  std::optional<GovernanceAgent> governance;
  std::unique_ptr<EventDispatcher> dispatcher;
  std::unique_ptr<HistoryExchange> history;
  std::unique_ptr<SubmissionQueue> transactions;
  std::unique_ptr<Api> api;
  std::unique_ptr<net::HttpsServer> server;
  contracts::NodesAt card;    ///< of network_card or kept_card(); empty if there is none
  std::string waits_because;  ///< why this node only receives blocks; empty: it does not
  bool is_joining = false;
  std::unique_ptr<net::HttpsServer> public_server;  // null if not configured
  Bytes public_certificate;                         // in use, with its authorities
  std::unique_ptr<net::TextServer> metrics_server;  // null if not configured
  Height known_certified;  ///< newest certified height in the log at the start
  std::atomic<bool> failed{false};
  std::atomic<bool> needs_restart{false};
  std::atomic<bool> stopped{false};
  WorkQueue sweeper{"sweeper", 1, /*niceness=*/10};
  WarningLog warning_log;
  std::uint64_t votes_saved_ms = 0;
  std::uint64_t said_waiting_ms = 0;
  std::uint64_t nodes_kept_ms = 0;
  std::vector<contracts::NodeState> kept_nodes;  ///< those in kept_card()

  void save_received_votes();
  void check_programs();
  void watch_local_store();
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
  Result<void> open_services();
  Result<void> open_local_data();
  void open_transactions();
  Result<void> open_claims();
  Result<void> open_api();
  Result<void> open_public_api();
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
  TRY(NodeKeys loaded, NodeKeys::load(keystore));
  keys.emplace(std::move(loaded));
  TRY(vault::SubjectKeys derivation, vault::SubjectKeys::load(keystore, genesis));
  subjects.emplace(std::move(derivation));
  TRY(const crypto::Secret* seed, keystore.require(key_name::kConsensus));
  consensus_signer = crypto::make_ed25519_signer(*seed);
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
         std::any_of(card.nodes.begin(), card.nodes.end(), [&](const auto& one) {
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
  const auto newest = make_network_card(chain);
  if (!newest) return;  // nodes of protocol version 1 never change
  const auto kept = files::replace_file(kept_card(), as_bytes(network_card_to_json(*newest)));
  if (kept) kept_nodes = std::move(nodes);
}

Result<void> Node::State::open_replica() {
  archive = std::make_shared<const ledger::Archive>(
      config.data_directory + "/archive", ledger::chain_id_of(genesis), config.archive_span);
  Replica::Config replica_config;
  replica_config.archive = archive;
  replica_config.directory = config.data_directory;
  replica_config.genesis = genesis;
  replica_config.signer = consensus_signer;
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
    if (!is_joining && known_certified <= replica->chain().height()) {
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
    replica->submit(std::move(bytes), [](const Result<TxHash>&) {});
    return ok();
  };
  ports.clock = wall_clock;
  ports.steady_ms = steady_ms;
  ports.peer_warnings = [this] {
    std::vector<std::string> out = mesh->warnings();
    for (std::string& text : monitor->obstacles()) out.push_back(std::move(text));
    return out;
  };
  Submitter::Config submitter_config;
  submitter_config.request_ids_kept_ms = config.request_ids_kept_ms;
  submitter = std::make_unique<Submitter>(submitter_config, std::move(ports), replica->chain(),
                                          std::move(outbox));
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
  MeshTransport::Config mesh_config{&genesis, &*keys, listen.host, listen.port,
                                    config.peer_addresses};
  TRY(mesh, MeshTransport::create(mesh_config, *replica, *incarnations,
                                  [this](const std::string& peer, const Error& error) {
                                    spdlog::debug("mesh: {}: {}: {}", peer, errc_name(error.code),
                                                  error.context);
                                    monitor->on_problem(peer, error);
                                  }));
  monitor = std::make_unique<Monitor>(
      Monitor::Parts{config, genesis, *replica, *mesh, keys->consensus().public_key()},
      [this](ReplicaId to, Bytes bytes) {
        mesh->send(to, MessageClass::sync, std::make_shared<const Bytes>(std::move(bytes)));
      });
  // At once, because the time of the answer tells the difference of the clocks.
  mesh->set_node_handler(
      [this](ReplicaId from, BytesView message) { return monitor->on_message(from, message); });
  return ok();
}

Result<void> Node::State::open_services() {
  TRY(vault::RecordStore store, vault::RecordStore::open(config.data_directory + "/vault",
                                                         keys->key_encryption_key().clone(), 1));
  records.emplace(std::move(store));
  gate.emplace(*records, keys->vault_encryption());
  TRY(const MemberId vault_member, vault_member_of(replica->chain().state(), config.institution,
                                                   keys->member(key_name::kVault).public_key()));
  TRY(local, open_local_store(config.data_directory, keys->key_encryption_key(), wall_clock()));
  copier.emplace(*local, config.data_directory);
  TRY(staff_log,
      StaffLog::open(config.data_directory + "/staff-log", keys->key_encryption_key().clone()));
  TRY(staff_log->begin(vault_member, wall_clock(),
                       std::filesystem::exists(config.data_directory + "/agents.cursor")));
  access.emplace(RecordAccess::Parts{genesis, replica->chain(), *submitter, *records, *keys,
                                     config.institution, vault_member, *local, *staff_log});
  forms.emplace(*local);
  TRY(open_local_data());
  readiness.emplace(config.institution,
                    Readiness::Ports{[this] { return mesh->connected_institutions(); },
                                     [this](const InstitutionId& to, Bytes bytes) {
                                       mesh->send_to_institution(to, std::move(bytes));
                                     },
                                     [this] { return replica->chain().certified_height(); }});
  services.emplace(Services{config, genesis, config.institution, vault_member, *keys, *subjects,
                            replica->chain(), *submitter, *records, *access, *local, *forms,
                            *openings, *readiness,
                            [this](const InstitutionId& to, Bytes bytes) {
                              mesh->send_to_institution(to, std::move(bytes));
                            },
                            wall_clock, *directory, consents.emplace(replica->chain())});
  TRY(FileChannel channel, FileChannel::open(config.data_directory + "/notices"));
  notice_channel.emplace(std::move(channel));
  TRY(notices, NotificationOutbox::open(*local, *notice_channel));
  TRY(attestor, Attestor::open(*services, *notices));
  attestation = std::make_unique<AttestationClient>(*services, *attestor);
  attestation_api = std::make_unique<AttestationApi>(*services, *attestation);
  stays.emplace(*local, keys->key_encryption_key(), *subjects);
  filings = std::make_unique<ClaimFiler>(*services, *stays, *claimants, *notices);
  reported.emplace(*services, *stays, *claimants);
  TRY(UnsentDischarges waiting,
      UnsentDischarges::open(config.data_directory + "/unsent-discharges", *keys));
  unsent.emplace(std::move(waiting));
  discharges = std::make_unique<DischargeReporter>(
      *services, DischargeReporter::Stores{*contents, *claimants, *stays, *reported, *unsent},
      *filings);
  sender = std::make_unique<RecordSender>(*services, *gate, *claimants);
  receiver = std::make_unique<DeliveryReceiver>(*services, *gate, config.data_directory + "/vault");
  open_transactions();
  return open_claims();
}

void Node::State::open_transactions() {
  SubmissionQueue::Ports ports;
  ports.send = [this](Bytes bytes, std::function<void(Result<TxHash>)> done) {
    replica->submit(std::move(bytes), std::move(done));
  };
  ports.serves = [this](const ledger::TransactionBody& body) {
    const auto member = member_of_key(services->state(), body.sender);
    return member.has_value() && (member->institution == services->self || is_governance(body));
  };
  ports.now_ms = steady_ms;
  transactions = std::make_unique<SubmissionQueue>(SubmissionQueue::Config{}, std::move(ports),
                                                   replica->chain());
}

/// Opens the stores that the institution keeps beside its medical records.
Result<void> Node::State::open_local_data() {
  const std::string& data = config.data_directory;
  openings.emplace(*local);
  TRY(contents, PublicContents::open(data + "/contents"));
  claimants.emplace(*local);
  TRY(pending_decisions, PendingDecisions::open(*local));
  return ok();
}

Result<void> Node::State::open_claims() {
  const std::string& data = config.data_directory;
  TRY(payment_service, EmbeddedPaymentService::open(data + "/payment-service", wall_clock));
  const auto is_owed = [this](const PaymentOrder& one) {
    return is_unpaid(services->state(), one.claim, one.number) && monitor->has_caught_up();
  };
  TRY(payments, PaymentOutbox::open(*local, *payment_service, wall_clock, {.is_owed = is_owed}));
  work.emplace(wall_clock, [this](const InstitutionId& id) { return readiness->since(id); });
  index.emplace(*services);
  adjudication = std::make_unique<ClaimAdjudicator>(
      *services, ClaimAdjudicator::Stores{*contents, *claimants, *pending_decisions, *work},
      kAdjudicationThreads);
  TRY(deposits, BillDeposits::open(*services, *sender, data + "/deposits"));
  countersign = std::make_unique<DecisionCountersigner>(
      *services, [this](const ClaimId& claim) { work->look_at(claim); });
  content_exchange = std::make_unique<ContentExchange>(
      *services, *contents, [this](std::optional<std::string> problem) {
        monitor->set_problem("contents", std::move(problem));
      });
  letters = std::make_unique<LetterOutbox>(
      *services, *claimants,
      LetterOutbox::Config{.program = config.letter_program,
                           .program_limit_ms = config.letter_program_limit_ms});
  letter_counter = std::make_unique<LetterCounter>(*services, *letters);
  letter_routes = std::make_unique<LetterRoutes>(*services, *letters, *letter_counter);
  monitor->set_problem("local", loss_warning(*local));
  recovery = std::make_unique<OpeningsRecovery>(
      *services, *contents, *claimants, [this](std::optional<std::string> problem) {
        monitor->set_problem("openings", std::move(problem));
      });
  claims = std::make_unique<ClaimAgent>(
      *services, ClaimAgent::Parts{*work, *index, *adjudication, *pending_decisions, *payments,
                                   *claimants, *letters, *recovery});
  claim_notices.emplace(*services, *claimants, *notices);
  audit = std::make_unique<AuditRoutes>(*services, *receiver, *contents, *claimants);
  governance.emplace(*services);
  dispatcher = std::make_unique<EventDispatcher>(
      *services,
      EventDispatcher::Parts{*discharges, *filings, *sender, *receiver, *attestation, *claims,
                             *index, *claim_notices, *countersign, *adjudication, *deposits,
                             *content_exchange, *notices, *letters, *letter_counter,
                             audit->escrows(), *governance, *recovery});
  return ok();
}

Result<void> Node::State::open_api() {
  TRY(const crypto::Secret* key, keystore.require(key_name::kHttps));
  TRY(const crypto::Secret* certificate, keystore.require(key_name::kHttpsCertificate));
  TRY(const HostPort listen, parse_host_port(config.api_listen));
  ApiParts parts{
      *discharges,
      *receiver,
      *attestation,
      *adjudication,
      *index,
      *payments,
      *contents,
      *replica,
      *monitor,
      [this](const auto& call, const auto& log) { return audit->rights().admit(call, log); },
      [this](const auto& facts) { return audit->rights().check_operation(facts); }};
  const std::vector<ApiRoute> routes =
      joined({attestation_api->routes(), attestation_api->enrolment_routes(),
              letter_routes->routes(), review_routes(*adjudication),
              case_routes(*services, *contents, *pending_decisions, *work), audit->routes(),
              governance_routes(*services, [this] { return mesh->connected_institutions(); })});
  api = std::make_unique<Api>(*services, std::move(parts), *transactions, known_certified,
                              net::certificate_fingerprint(certificate->view()), routes);
  net::HttpsServerConfig server_config;
  server_config.listen_address = listen.host;
  server_config.listen_port = listen.port;
  server_config.identity.certificate_der = to_bytes(certificate->view());
  server_config.identity.private_key_der = key->clone();
  server_config.body_bytes_max = config.api_body_mib * 1024 * 1024;
  server_config.check_header = api->header_check();
  TRY(server, net::HttpsServer::start(std::move(server_config), api->handler()));
  auto opened = open_public_api();
  if (opened || opened.error().code != Errc::tls_failed) return opened;
  // The validator's vote and the first address do not depend on this certificate.
  monitor->set_problem("public_api_listen", "public_api_listen: " + opened.error().context);
  return ok();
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
  net::HttpsServerConfig server_config;
  server_config.listen_address = listen.host;
  server_config.listen_port = listen.port;
  server_config.body_bytes_max = config.api_body_mib * 1024 * 1024;
  server_config.check_header = api->header_check();
  server_config.allows_tls12 = true;  // of Windows before Server 2022, for example
  server_config.identity = std::move(identity);
  public_server.reset();  // frees the port
  TRY(public_server, net::HttpsServer::start(std::move(server_config), api->handler()));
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

/// Only receives blocks: the chain on this disk ends before the operation that registered this
/// node's keys, so nothing else could work. The program starts the node again as soon as the chain
/// has it.
void Node::State::follow() {
  spdlog::info("receiving blocks first: {}", waits_because);
  said_waiting_ms = steady_ms();
  replica->on_certified([this](Height height) {
    directory->refresh();
    if (keys->check(directory->members(), config.institution, was_member())) {
      needs_restart = true;
    } else if (!is_joining && height >= known_certified) {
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
  net::TextServerConfig server_config;
  server_config.listen_address = listen->host;
  server_config.listen_port = listen->port;
  auto started =
      net::TextServer::start(std::move(server_config), [this] { return metrics_text(figures()); });
  if (!started) {
    spdlog::info("no metrics: {}; choose another metrics_listen", started.error().context);
    return;
  }
  metrics_server = *std::move(started);
  spdlog::info("metrics: http://{}:{}/metrics", listen->host, metrics_server->bound_port());
}

void Node::State::run() {
  replica->on_certified([this](Height height) {
    submitter->on_certified(height);
    transactions->on_certified(height);
    dispatcher->on_certified(height);
  });
  const auto missing =
      missing_records_warning(config.data_directory, replica->chain().state(), config.institution);
  monitor->set_problem("records", missing);
  const auto own = ledger::read_as<contracts::InstitutionState>(
      replica->chain().state(), contracts::keys::institution(config.institution));
  monitor->set_lacks_keys(own && own->is(ledger::InstitutionKind::hospital) &&
                          !discharges->can_report());
  check_programs();
  history = std::make_unique<HistoryExchange>(
      HistoryExchange::Config{},
      HistoryExchange::Ports{replica->chain(), archive,
                             [this](const InstitutionId& to, Bytes message) {
                               mesh->send_to_institution(to, std::move(message));
                             },
                             [this] { return mesh->connected_institutions(); }});
  replica->start(*mesh);
  mesh->start([this](const InstitutionId& from, Bytes message) {
    if (HistoryExchange::takes(message)) return history->on_message(from, std::move(message));
    dispatcher->on_message(from, std::move(message));
  });
  history->start();
  submitter->start();
  transactions->start();
  dispatcher->start(known_certified);
  dispatcher->on_certified(replica->chain().certified_height());
  if (pruner) pruner->start();
  // These folders have files for each claim, so the start does not wait for their listing.
  for (const char* folder : {"/vault/records", "/notices", "/payment-service"}) {
    sweeper.post([path = config.data_directory + folder] { (void)files::sweep_temporaries(path); });
  }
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
  out.warnings = warnings().size();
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
  TRY(state->open_replica());
  TRY(state->open_mesh());
  if (!state->waits_because.empty()) {
    state->follow();
    return std::unique_ptr<Node>(new Node(std::move(state)));
  }
  TRY(state->open_submitter());
  TRY(state->open_services());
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
  if (state_ == nullptr || state_->stopped.exchange(true)) return;
  // The HTTPS server stops first, so that no new requests arrive. Submitter and DeliveryReceiver
  // follow, because threads wait for their outcomes, which may never come without a quorum. The
  // replica stops last and flushes the chain.
  if (state_->metrics_server) state_->metrics_server->stop();
  if (state_->public_server) state_->public_server->stop();
  if (state_->server) state_->server->stop();
  if (state_->submitter) state_->submitter->stop();
  if (state_->receiver) state_->receiver->stop();
  if (state_->api) state_->api->stop();
  if (state_->discharges) state_->discharges->stop();
  if (state_->adjudication) state_->adjudication->stop();
  if (state_->attestor) state_->attestor->stop();
  if (state_->letters) state_->letters->stop();
  if (state_->claims) state_->claims->stop();
  if (state_->dispatcher) state_->dispatcher->stop();
  if (state_->pruner) state_->pruner->stop();
  if (state_->transactions) state_->transactions->stop();
  if (state_->history) state_->history->stop();
  if (state_->mesh) state_->mesh->stop();
  if (state_->incarnations) static_cast<void>(state_->incarnations->votes().save());
  if (state_->replica) state_->replica->stop();
}

bool Node::has_failed() const { return state_->failed; }
bool Node::needs_restart() const { return state_->needs_restart; }

std::optional<std::string> Node::exclusion() const { return state_->mesh->exclusion(); }

/// Too many peers ignore this node's votes: it would only disturb. It goes on as an observer.
void Node::give_up_ignored_votes() {
  State& state = *state_;
  if (!state.replica->is_validator() || state.replica->has_lost_votes() || state.needs_restart) {
    return;
  }
  if (!state.mesh->are_votes_ignored()) return;
  for (const std::string& text : state.mesh->warnings()) spdlog::warn("{}", text);
  const auto given_up =
      give_up_votes(state.config.data_directory, state.keys->consensus().public_key());
  if (given_up) state.needs_restart = true;  // the program starts the node again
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

void Node::State::watch_local_store() {
  copier->watch();
  monitor->set_problem("local rows", local->rows().problem());
  if (failed || !is_store_lost(config.data_directory)) return;
  // Rows would go to files that have no name any more.
  spdlog::error("local/ was removed, so the node stops: run `baolian restore BACKUP --missing`");
  failed = true;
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
  if (state_->submitter == nullptr) return state_->say_what_it_waits_for();
  give_up_ignored_votes();
  state_->watch_local_store();
  state_->check_programs();
  state_->keep_known_nodes();
  state_->monitor->watch();
  for (const auto& line : state_->warning_log.look(state_->warnings(), steady_ms())) {
    spdlog::log(line.is_over ? spdlog::level::info : spdlog::level::warn, "{}", line.text);
  }
}

Node::Sync Node::sync() const {
  const Replica::Status now = state_->replica->status();
  Sync out;
  out.snapshot = now.transfer.height;
  out.chunks = now.transfer.chunks;
  out.chunks_total = ledger::kChunkCount;
  out.fetched_bytes = now.transfer.bytes;
  out.snapshot_bytes = now.transfer.bytes_total;
  out.sources = now.transfer.sources;
  out.executed = now.consensus.executed;
  out.highest_seen = now.consensus.highest_seen;
  for (const auto& peer : state_->mesh->peers()) out.connected_peers += peer.connected ? 1U : 0U;
  return out;
}
std::uint16_t Node::api_port() const { return state_->server ? state_->server->bound_port() : 0; }
std::uint16_t Node::mesh_port() const { return state_->mesh->bound_port(); }

}  // namespace baolian::node
