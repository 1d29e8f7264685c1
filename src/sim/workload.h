/// Simulated clients. They sign transactions and resend the same bytes until the outcome is
/// certified. They do not know which nodes are Byzantine.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "core/prng.h"
#include "sim/claims/stage.h"

namespace baolian::sim {

class Workload {
 public:
  struct Options {
    std::uint64_t pause_ms_max = 200;  ///< longest pause between two transactions of one client
    std::uint64_t outstanding_max = 4;
    std::uint64_t operations_max = 5;  ///< per transaction
    std::uint64_t resend_ms = 1500;
    /// In the liveness phase, keep sending new transactions until the old ones have ended.
    /// Otherwise progress with some transactions could hide that the oldest ones are stuck (V1).
    bool goes_on = false;
  };
  Workload(Stage& stage, const Options& options, Prng prng);

  void start();
  /// Stops sending new transactions, or with goes_on stops when the open ones have ended. Resends
  /// each open transaction until a correct node for which `stays` is true has admitted it. From
  /// then on the network must complete it.
  void drain(std::function<bool(const SimNode&)> stays);
  bool all_settled() const { return settled_ == submitted_; }
  std::size_t submitted() const { return submitted_; }
  std::size_t settled() const { return settled_; }

 private:
  struct Open {
    node::SharedBytes bytes;
    Tick resend_at;
    bool is_old = false;  ///< sent before the liveness phase
    /// The correct node that admitted it in the liveness phase, and the run of that node. A node
    /// that restarts from a snapshot has lost its pool.
    const SimNode* holder = nullptr;
    std::uint64_t holder_run = 0;
  };
  struct Client {
    Sender sender;
    std::uint64_t next_nonce = 1;
    Tick submit_at;
    std::map<TxId, Open> open;
    std::vector<RecordId> records;
  };
  void step(std::size_t index);
  void submit_new(Client& client);
  void send(Open& open);
  static bool is_held(const Open& open);
  ledger::Operation make_operation(Client& client);

  Stage& stage_;
  Options options_;
  Prng prng_;
  std::vector<Client> clients_;
  std::function<bool(const SimNode&)> stays_;  ///< set in the liveness phase
  std::size_t old_left_ = 0;
  std::size_t submitted_ = 0;
  std::size_t settled_ = 0;
};

}  // namespace baolian::sim
