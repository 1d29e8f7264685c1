/// A hospital's node without a network: its real keys, stores and services on a chain in memory.
/// Each transaction that it sends becomes a certified block of its own at once.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "contracts/execute.h"
#include "core/clock.h"
#include "ledger/fixture.h"
#include "ledger/genesis_json.h"
#include "node/consortium/maintenance/network_init.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/submit/outbox.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"
#include "support/catch.h"

namespace baolian::node::test {

/// The files of a network of one hospital, one insurer and a bureau.
struct NetworkOfTest {
  ledger::test::TemporaryDirectory directory;
  NetworkFiles files;
  ledger::Genesis genesis;

  explicit NetworkOfTest(std::uint16_t protocol_version) {
    using ledger::InstitutionKind;
    NetworkPlan plan = demo_plan(directory.path() + "/network");
    plan.keystore_cost = crypto::Keystore::Cost::test;
    plan.protocol_version = protocol_version;
    plan.institutions = {{"hospital-a", "Hospital", {InstitutionKind::hospital}, "330200", true},
                         {"insurer-a", "Insurer", {InstitutionKind::insurer}, "330200", true},
                         {"bureau",
                          "Bureau",
                          {InstitutionKind::regulator, InstitutionKind::medical_insurance},
                          "330200",
                          false}};
    files = init_network(plan).value();
    genesis = ledger::genesis_from_json(read_text(files.genesis_file)).value();
  }
  static std::string read_text(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  }
  /// Version 2 is the last whose nodes hold the pseudonym keys, and so need no evaluators.
  static const NetworkOfTest& with_shared_keys() {
    static const NetworkOfTest one(2);
    return one;
  }
  static const NetworkOfTest& of_first_release() {
    static const NetworkOfTest one(1);
    return one;
  }
};

class HospitalNode {
 public:
  HospitalNode() : HospitalNode(NetworkOfTest::with_shared_keys()) { upgrade(); }
  /// For tests of the upgrade: the chain has the rules of its genesis until upgrade().
  explicit HospitalNode(const NetworkOfTest& network)
      : network_(network),
        config_(load_config(network_.files.nodes[0].config_file).value()),
        keystore_(open_keystore()),
        keys_(NodeKeys::load(keystore_).value()),
        subjects_(vault::SubjectKeys::load(keystore_, network_.genesis).value()),
        chain_(ledger::Chain::open(ledger::make_memory_store(), network_.genesis,
                                   contracts::genesis_writes(network_.genesis))
                   .value()),
        members_(*chain_),
        consents_(std::in_place, *chain_),
        submitter_(Submitter::Config{.expiry_ms = 1'000,
                                     .answer_ms = 100,
                                     .resend_ms = 100,
                                     .unanswered_wait_ms = 2'000},
                   Submitter::Ports{[this](const Bytes& bytes) { return execute(bytes); },
                                    [this] { return clock(); }, [] { return steady_ms(); }},
                   *chain_, Outbox::open(path("outbox.log")).value()),
        records_(vault::RecordStore::open(path("vault"), kek()).value()),
        vault_(
            member_of_key(chain_->state(), keys_.member(key_name::kVault).public_key())->member.id),
        store_(LocalStore::open(path("local"), kek()).value()),
        staff_log_(StaffLog::open(path("staff-log"), kek()).value()),
        forms_(*store_),
        openings_(*store_),
        readiness_(self(), {[this] { return connected; }, [](const InstitutionId&, const Bytes&) {},
                            [] { return Height(); },
                            [this](const InstitutionId& id) { reconciler_.on_online(id); }}),
        services_{config_,
                  network_.genesis,
                  self(),
                  vault_,
                  keys_,
                  subjects_,
                  *chain_,
                  submitter_,
                  records_,
                  reinterpret_cast<RecordAccess&>(access_),
                  *store_,
                  *staff_log_,
                  forms_,
                  openings_,
                  readiness_,
                  [this](const InstitutionId& to, const Bytes& message) {
                    if (on_sent) on_sent(to, message);
                  },
                  [this] { return clock(); },
                  members_,
                  *consents_,
                  pseudonyms_,
                  reconciler_,
                  peers_,
                  flags_,
                  risk_rules_} {
    peers_.on_certified({});
    submitter_.start();
  }
  ~HospitalNode() {
    submitter_.stop();
    peers_.stop();
    reconciler_.stop();
  }

  const Services& services() const { return services_; }
  ledger::Chain& chain() { return *chain_; }
  InstitutionId self() const { return config_.institution; }
  InstitutionId insurer() const { return network_.genesis.institutions[1].id; }
  vault::StorageKeys kek() const { return keys_.storage(); }
  std::string path(const std::string& name) const { return directory_.path() + "/" + name; }

  TimeMs clock() const {
    const TimeMs now = wall_clock() + ahead_ms_;
    if (on_clock) std::exchange(on_clock, nullptr)();
    return now;
  }
  /// Called once, when the thread that set it has read the clock.
  static inline thread_local std::function<void()> on_clock;
  void move_clock(std::uint64_t ms) { ahead_ms_ += ms; }
  /// While the line is cut, nothing is executed and nothing is answered.
  void cut_line(bool is_cut) { is_cut_ = is_cut; }
  /// write() adds no log entries, by which the node learns of new consents.
  void read_consents_again() { consents_.emplace(*chain_); }

  /// Gets messages to other institutions.
  std::function<void(const InstitutionId& to, const Bytes&)> on_sent;
  std::set<InstitutionId> connected;

  /// Writes a row of the state, in a block without transactions.
  template <typename T>
  void write(Bytes key, const T& value) {
    append([&](ledger::ExecutedBlock& block) { block.writes[std::move(key)] = encode(value); });
  }
  /// The chain gets the rules of this version, as after `baolian gov upgrade`.
  void upgrade(std::uint16_t protocol_version = crypto::kProtocolVersionMax) {
    append([&](ledger::ExecutedBlock& block) {
      crypto::EpochRecord next = chain_->epoch_at(block.height);
      next.epoch = next.epoch.next();
      next.first_height = block.height.next();
      next.protocol_version = protocol_version;
      block.next_epoch = next;
    });
  }

 private:
  crypto::Keystore open_keystore() const {
    std::string word = NetworkOfTest::read_text(config_.passphrase_file);
    word.pop_back();
    return crypto::Keystore::load(config_.keystore_file, crypto::Secret::copy_of(as_bytes(word)))
        .value();
  }

  template <typename Fill>
  void append(const Fill& fill) {
    const std::lock_guard lock(mutex_);
    ledger::ExecutedBlock block;
    block.height = chain_->height().next();
    block.timestamp = std::max(clock(), chain_->header(chain_->height())->timestamp);
    block.batch_digest = ledger::test::numbered<Hash>(block.height.value);
    fill(block);
    chain_->append(std::move(block));
    const Height height = chain_->height();
    chain_->put_certificate(ledger::test::certificate_of(*chain_->header(height)));
    submitter_.on_certified(height);
    peers_.on_certified(height);
  }

  Result<void> execute(const Bytes& bytes) {
    if (is_cut_) return fail(Errc::busy, "the line is cut");
    const auto transaction = decode<ledger::Transaction>(bytes).value();
    const TxId id = ledger::tx_id(transaction.body);
    if (chain_->find_transaction(id)) return ok();
    append([&](ledger::ExecutedBlock& block) {
      const contracts::BlockContext context{chain_->genesis(),  chain_->epoch_at(block.height),
                                            chain_->chain_id(), block.height,
                                            block.timestamp,    crypto::ed25519_verifier()};
      ledger::StateOverlay state(chain_->executing_state());
      contracts::begin_block(context, state);
      block.transactions = {bytes};
      block.ids = {id};
      contracts::execute_transaction(context, transaction, ledger::tx_hash(bytes), id, state,
                                     block);
      block.writes = state.take_writes();
    });
    return ok();
  }

  const NetworkOfTest& network_;
  ledger::test::TemporaryDirectory directory_;
  Config config_;
  crypto::Keystore keystore_;
  NodeKeys keys_;
  vault::SubjectKeys subjects_;
  std::unique_ptr<ledger::Chain> chain_;
  MemberDirectory members_;
  std::optional<AttestedConsents> consents_;
  std::atomic<std::uint64_t> ahead_ms_{0};
  std::atomic<bool> is_cut_{false};
  std::mutex mutex_;  // one block at a time
  Submitter submitter_;
  vault::RecordStore records_;
  MemberId vault_;
  /// The parts under test open no record. So this is only the place of a RecordAccess.
  alignas(RecordAccess) std::array<std::byte, sizeof(RecordAccess)> access_{};
  std::unique_ptr<LocalStore> store_;
  std::unique_ptr<StaffLog> staff_log_;
  ConsentForms forms_;
  CommitmentOpenings openings_;
  Readiness readiness_;
  /// Not started: tests call run_due().
  Reconciler reconciler_{[this] { return wall_clock() + ahead_ms_; }};
  Peers peers_{
      services_,
      reconciler_,
      {[this](const InstitutionId& to, Bytes message) { services_.send(to, std::move(message)); },
       [this] { return connected; }}};
  Pseudonyms pseudonyms_{services_, nullptr};  ///< these chains have no evaluators
  Flags flags_{*store_};
  PublishedRules risk_rules_{*store_, network_.genesis.minor_digits};
  Services services_;
};

}  // namespace baolian::node::test
