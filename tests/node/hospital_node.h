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
#include "contracts/state_keys.h"
#include "core/clock.h"
#include "crypto/hash.h"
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
#include "node/runtime/tasks/staff_tasks.h"
#include "support/catch.h"

namespace baolian::node::test {

/// The files of a network of one hospital, one insurer and a bureau.
struct NetworkOfTest {
  ledger::test::TemporaryDirectory directory;
  NetworkFiles files;
  ledger::Genesis genesis;

  /// Entries of the hospital's keystore, if the network began without evaluators.
  std::vector<std::string> old_keys;

  NetworkOfTest() {
    using ledger::InstitutionKind;
    NetworkPlan plan = demo_plan(directory.path() + "/network");
    plan.keystore_cost = crypto::Keystore::Cost::test;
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
  static const NetworkOfTest& current() {
    static const NetworkOfTest one;
    return one;
  }
  /// For data that an earlier release left. No command founds such a network, so this changes the
  /// genesis.
  template <std::uint16_t kVersion>
  static const NetworkOfTest& founded_on() {
    static const NetworkOfTest one(kVersion);
    return one;
  }
  static crypto::Secret old_key(const std::string& entry) {
    return crypto::Secret::copy_of(crypto::digest(as_bytes(entry)).view());
  }

 private:
  explicit NetworkOfTest(std::uint16_t protocol_version) : NetworkOfTest() {
    genesis.epoch.protocol_version = protocol_version;
    if (contracts::Rules{protocol_version}.has_evaluators) return;
    genesis.evaluators.clear();
    genesis.subject_id_scheme = 0;
    const auto add_key = [this](const std::string& entry, BytesView name) {
      old_keys.push_back(entry);
      return vault::key_check(name, old_key(entry));
    };
    genesis.invoice_tag_check = add_key("tag/invoice", as_bytes("invoice"));
    genesis.day_tag_check = add_key("tag/day", as_bytes("day"));
    for (const InstitutionId& audience : {kCare, genesis.institutions[1].id}) {
      genesis.subject_key_checks.push_back(
          {audience, add_key("subject/" + audience.hex(), audience.view())});
    }
  }
};

class HospitalNode {
 public:
  HospitalNode() : HospitalNode(NetworkOfTest::current()) {}
  /// The chain has the rules of its genesis until upgrade().
  explicit HospitalNode(const NetworkOfTest& network)
      : network_(network),
        config_(load_config(network_.files.nodes[0].config_file).value()),
        keystore_(open_keystore()),
        keys_(NodeKeys::load(keystore_).value()),
        subjects_(vault::SubjectKeys::load(keystore_, network_.genesis).value()),
        chain_(ledger::Chain::open(ledger::make_memory_store(), network_.genesis,
                                   first_state(network_.genesis))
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
                  risk_rules_,
                  tasks_} {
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

  /// The person as a patient: the node keeps the secrets.
  Person patient(const std::string& number) {
    return pseudonyms_.find(number, {.is_own = true}).value();
  }
  /// The person's pseudonym in policies of insurer().
  contracts::SubjectId insured(const std::string& number) {
    return patient(number).lasting(insurer(), pseudonyms_.today()).value();
  }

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
    append([&](const auto&, auto& state, auto&) { state.write_as(std::move(key), value); });
  }
  /// The chain gets the newest rules, as after `baolian gov upgrade`.
  void upgrade() {
    append([&](const auto&, auto&, ledger::ExecutedBlock& block) {
      crypto::EpochRecord next = chain_->epoch_at(block.height);
      next.epoch = next.epoch.next();
      next.first_height = block.height.next();
      next.protocol_version = crypto::kProtocolVersionMax;
      block.next_epoch = next;
    });
    append([](const auto&, auto&, auto&) {});
  }

 private:
  crypto::Keystore open_keystore() const {
    std::string word = NetworkOfTest::read_text(config_.passphrase_file);
    word.pop_back();
    auto out =
        crypto::Keystore::load(config_.keystore_file, crypto::Secret::copy_of(as_bytes(word)))
            .value();
    for (const std::string& entry : network_.old_keys) {
      REQUIRE(out.add(entry, NetworkOfTest::old_key(entry)).has_value());
    }
    return out;
  }

  /// The evaluators have made their first keys.
  static ledger::StateOverlay::Writes first_state(const ledger::Genesis& genesis) {
    auto out = contracts::genesis_writes(genesis);
    if (genesis.evaluators.empty()) return out;
    for (const std::uint32_t day : {contracts::kTagKeys, contracts::kFoundingKeys}) {
      out[contracts::keys::pseudonym_keys(day)] = encode(contracts::PseudonymKeysState{
          {}, day, genesis.evaluators, std::vector<GroupElement>(contracts::kEvaluators), 0b111});
    }
    return out;
  }

  /// Answers in place of the evaluators.
  static Result<std::vector<NumberSecret>> evaluate(const Evaluation& asked) {
    std::vector<NumberSecret> out;
    for (const KeyName& key : asked.keys) {
      for (const std::string& number : asked.numbers) {
        const Hash secret = crypto::hmac(crypto::digest(encode(key)).view(), {as_bytes(number)});
        out.push_back(NumberSecret::from(secret.view()));
      }
    }
    return out;
  }

  template <typename Fill>
  void append(const Fill& fill) {
    const std::lock_guard lock(mutex_);
    ledger::ExecutedBlock block;
    block.height = chain_->height().next();
    block.timestamp = std::max(clock(), chain_->header(chain_->height())->timestamp);
    block.batch_digest = ledger::test::numbered<Hash>(block.height.value);
    const contracts::BlockContext context{chain_->genesis(),  chain_->epoch_at(block.height),
                                          chain_->chain_id(), block.height,
                                          block.timestamp,    crypto::verifier()};
    ledger::StateOverlay state(chain_->executing_state());
    contracts::begin_block(context, state);
    fill(context, state, block);
    block.writes = state.take_writes();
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
    append([&](const auto& context, auto& state, ledger::ExecutedBlock& block) {
      block.transactions = {bytes};
      block.ids = {id};
      contracts::execute_transaction(context, transaction, ledger::tx_hash(bytes), id, state,
                                     block);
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
  Pseudonyms pseudonyms_{services_, evaluate};
  Flags flags_{*store_};
  PublishedRules risk_rules_{*store_, network_.genesis.minor_digits};
  StaffTasks tasks_{*store_, keys_, [this] { return clock(); }, network_.genesis.currency};
  Services services_;
};

}  // namespace baolian::node::test
