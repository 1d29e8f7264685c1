/// Communication of the parties in the claim simulation: transactions that are resent unchanged
/// until they are certified, the certified operations in order, and a channel between parties that
/// loses, duplicates and delays messages.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "core/prng.h"
#include "sim/claims/claim_script.h"
#include "sim/claims/stage.h"

namespace baolian::sim {

/// One operation of a certified block with its outcome.
struct Certified {
  Height height;
  TimeMs time;
  TxId tx;
  bool whole = false;  ///< the transaction was rejected as a whole
  ledger::Operation operation;
  ledger::Receipt receipt;

  contracts::Code code() const { return static_cast<contracts::Code>(receipt.code); }
  bool applied() const { return receipt.status == ledger::ReceiptStatus::applied; }
};

/// All certified operations so far, read from any node.
class CertifiedFeed {
 public:
  explicit CertifiedFeed(Stage& stage) : stage_(stage) {}

  /// Adds the operations that were certified since the last call.
  void poll();
  const std::vector<Certified>& entries() const { return entries_; }
  const Certified* find(const TxId& id) const;

 private:
  void take(const ledger::Chain& chain, Height height);

  Stage& stage_;
  Height next_{1};
  std::vector<Certified> entries_;
  std::map<TxId, std::size_t> by_tx_;
};

/// Messages between parties, outside of the chain.
class PartyChannel {
 public:
  struct Faults {
    std::uint64_t delay_ms_max = 20;
    std::uint64_t drop_percent = 0;
    std::uint64_t duplicate_percent = 0;
  };
  PartyChannel(EventQueue& events, Prng prng) : events_(events), prng_(prng) {}

  void set_faults(const Faults& faults) { faults_ = faults; }
  void send(const std::function<void()>& deliver);

 private:
  EventQueue& events_;
  Prng prng_;
  Faults faults_;
};

/// What can happen in a history of settlements.
enum class Occurrence : std::uint8_t {
  bill_up,
  bill_down,
  reversal,
  reissue,
  departure,
  paid_at_counter,
  paid_by_bank,
  taken_back,
  kept,
  money_back,
  paid_more_unchanged,  ///< a claim was decided again, because another one paid less
  paid_out_of_order,    ///< before an earlier payer, which was silent
  excess_refused,
  payee_refused,
  account_settled,
  negative_account,
  reopened,
  grant_fell_for_year,
  set_off,
  fall_refused,
  charge_refused,
  payment_refused,
  overpayment_refused,
};
constexpr auto enum_names(Occurrence) {
  return std::to_array<std::string_view>({"bill_up",
                                          "bill_down",
                                          "reversal",
                                          "reissue",
                                          "departure",
                                          "paid_at_counter",
                                          "paid_by_bank",
                                          "taken_back",
                                          "kept",
                                          "money_back",
                                          "paid_more_unchanged",
                                          "paid_out_of_order",
                                          "excess_refused",
                                          "payee_refused",
                                          "account_settled",
                                          "negative_account",
                                          "reopened",
                                          "grant_fell_for_year",
                                          "set_off",
                                          "fall_refused",
                                          "charge_refused",
                                          "payment_refused",
                                          "overpayment_refused"});
}

/// Counts of occurrences and of refusals.
struct ClaimTally {
  std::map<Occurrence, std::uint64_t> occurred;
  std::map<contracts::Code, std::uint64_t> refused;

  void add(const ClaimTally& other);
};

/// The surroundings of the parties. Ownership: none.
struct ClaimScene {
  const ClaimWorld& world;
  ClaimScript& script;
  Stage& stage;
  CertifiedFeed& feed;
  PartyChannel& channel;
  ClaimTally& tally;
  bool paused = false;         ///< while wall-clock time leaps
  std::size_t enrolments = 0;  ///< enrolments whose known consents the bureau has confirmed
  EventQueue& events = stage.events;
  Checker& checker = stage.checker;

  /// Parties stand in the trace under a number that no node has.
  void trace(std::string_view what, BytesView bytes) { stage.trace.event(1000, what, bytes); }
  void count(Occurrence what) { ++tally.occurred[what]; }
  /// Reports a violation together with the code with which an operation ended.
  void violation(const std::string& what, const Certified& entry) {
    checker.violation(what + ": " + std::string(contracts::code_name(entry.code())));
  }
  /// The state of a running node, executed but perhaps not certified; nullptr if no node runs.
  const ledger::StateReader* state(Prng& prng) const;
};

/// Sends the transactions of one member key.
class ClaimWire {
 public:
  using Done = std::function<void(const Certified&)>;
  ClaimWire(ClaimScene& scene, std::shared_ptr<const crypto::Signer> signer, Prng prng)
      : scene_(scene), signer_(std::move(signer)), prng_(prng) {}

  /// Resends an operation until it is certified, then calls `done` once. An expired transaction is
  /// signed again.
  void submit(ledger::Operation operation, Done done);
  template <typename Content>
  void submit(const Content& content, Done done,
              std::vector<ledger::Cosignature> cosignatures = {}) {
    auto operation = contracts::make_operation(content, draw_id<RequestId>(prng_));
    operation.cosignatures = std::move(cosignatures);
    submit(std::move(operation), std::move(done));
  }
  void step();
  bool idle() const { return open_.empty(); }

 private:
  struct Open {
    node::SharedBytes bytes;
    ledger::Operation operation;
    Done done;
    Tick resend_at;
  };
  void send(const node::SharedBytes& bytes) {
    scene_.stage.submit(bytes, prng_, "a party's transaction");
  }
  void finish(Open open, const Certified& entry);

  ClaimScene& scene_;
  std::shared_ptr<const crypto::Signer> signer_;
  Prng prng_;
  std::uint64_t next_nonce_ = 1;
  std::map<TxId, Open> open_;
};

}  // namespace baolian::sim
