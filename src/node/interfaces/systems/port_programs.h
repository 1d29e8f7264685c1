/// Programs of the institution that send notices and pay (docs/integrate/adapters.md). Each run
/// gets one JSON object on its standard input.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "node/claims/insurer/payments/payment_service.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/base/config.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

struct PortRun {
  const Config& config;
  const std::atomic<bool>& stopping;
  bool is_test = false;
};
/// Returns: the errors of run_program().
Result<void> run_notice_program(const PortRun& run, const Notice& notice);
/// nullopt: pending. After an error nobody knows whether the program has paid. Errors have none of
/// its output, which may name a person.
Result<std::optional<PaymentAnswer>> run_payment_program(const PortRun& run,
                                                         const PaymentInstruction& instruction);
/// Looks the order up, and cancels it if it is still open. A refusal: it is unpaid for good.
Result<std::optional<PaymentAnswer>> run_inquiry_program(const PortRun& run, const Hash& decision);

/// Tells the operator why the last run failed; nullopt: it did not.
using ReportProblem = std::function<void(std::optional<std::string>)>;

class NoticeProgram final : public NoticeChannel {
 public:
  NoticeProgram(const Reconciler& reconciler, const Config& config, ReportProblem report)
      : config_(config), report_(std::move(report)), stopping_(reconciler.stopping()) {}

  Result<std::string> deliver(const Notice& notice) override;

 private:
  const Config& config_;
  const ReportProblem report_;
  const std::atomic<bool>& stopping_;
};

/// Invariant: at most one run for a decision at a time. A stop kills the runs, and their orders
/// stay open.
class PaymentProgram final : public PaymentService {
 public:
  static constexpr std::size_t kRunsAtOnce = 4;
  /// Asked just before a run: a decision can become void while it waits behind slow runs.
  using IsOwed = std::function<bool(const Hash& decision)>;

  PaymentProgram(Reconciler& reconciler, const Config& config, IsOwed is_owed,
                 ReportProblem report);

  void instruct(const PaymentInstruction& instruction, Done done) override;
  void recall(const Hash& decision, const Done& done) override;
  bool is_busy_with(const Hash& decision) const override;

 private:
  Next reconcile(const Hash& decision);
  void begin(const Hash& decision, std::function<std::optional<PaymentAnswer>()> work, Done done);
  std::optional<PaymentAnswer> run(const PaymentInstruction& instruction);
  void report_failures(const Hash& decision, const Result<std::optional<PaymentAnswer>>& answer);

  const Config& config_;
  const IsOwed is_owed_;
  const ReportProblem report_;
  const std::atomic<bool>& stopping_;
  mutable std::mutex mutex_;
  std::map<Hash, std::function<void()>> begun_;  ///< waiting or running
  std::mutex failures_mutex_;
  std::map<Hash, Error> failures_;  ///< payments whose last run gave no usable answer
  Controller<Hash> runs_;
};

}  // namespace baolian::node
