#include "node/interfaces/systems/port_programs.h"

#include <spdlog/spdlog.h>

#include <nlohmann/json.hpp>

#include "core/clock.h"
#include "node/runtime/base/json_file.h"
#include "node/runtime/scheduling/program_run.h"

namespace baolian::node {
namespace {

using nlohmann::json;

/// `unpaid`: the outcome which says that no money has left.
Result<std::optional<PaymentAnswer>> read_payment_answer(const std::string& output,
                                                         const std::string& unpaid) {
  const auto text = json_file_text(output);
  const json object = text ? json::parse(*text, nullptr, false) : json();
  if (!object.is_object())
    return fail(Errc::bad_json, "its output is not one JSON object in UTF-8");
  const auto member = [&](const char* name) {
    const json value = object.value(name, json());
    if (value.is_number_integer()) return value.dump();  // a bank's reference may be a number
    return value.is_string() ? value.get<std::string>() : std::string();
  };
  if (member("outcome") == "pending") return std::optional<PaymentAnswer>();
  if (member("outcome") == unpaid) {
    std::string reason = member("reason").substr(0, PaymentAnswer::kReasonBytesMax);
    while (!is_utf8(reason)) reason.pop_back();
    return std::optional(PaymentAnswer{PaymentOutcome::refused, "", reason, wall_clock()});
  }
  if (member("outcome") != "paid") {
    return fail(Errc::bad_json, "its 'outcome' is none of paid, " + unpaid + " and pending");
  }
  if (!is_text_within(member("reference"), PaymentAnswer::kReferenceBytesMax)) {
    return fail(Errc::bad_json, "its 'reference' is no text of 1 to 128 bytes");
  }
  return std::optional(PaymentAnswer{PaymentOutcome::paid, member("reference"), "", wall_clock()});
}

template <typename T>
std::optional<std::string> port_problem(const std::string& port, const Result<T>& result) {
  if (result) return std::nullopt;
  return port + "_program failed: " + result.error().context +
         ". The node tries again; check it with `baolian port test " + port + "`";
}

}  // namespace

Result<void> run_notice_program(const PortRun& run, const Notice& notice) {
  const json input = {{"id", notice.id.hex()},
                      {"kind", enum_name(notice.kind)},
                      {"recipient", notice.recipient},
                      {"text", notice.text},
                      {"test", run.is_test}};
  return run_program(run.config.notice_program, as_bytes(input.dump() + "\n"),
                     run.config.notice_program_limit_ms, run.stopping);
}

Result<std::optional<PaymentAnswer>> run_payment_program(const PortRun& run,
                                                         const PaymentInstruction& instruction) {
  const json input = {{"decision", instruction.decision.hex()},
                      {"payee_kind", enum_name(instruction.kind)},
                      {"payee", instruction.payee},
                      {"amount_fen", instruction.amount},
                      {"currency", instruction.currency},
                      {"test", run.is_test}};
  TRY(const std::string output,
      ask_program(run.config.payment_program, as_bytes(input.dump() + "\n"),
                  run.config.payment_program_limit_ms, run.stopping));
  return read_payment_answer(output, "refused");
}

Result<std::optional<PaymentAnswer>> run_inquiry_program(const PortRun& run, const Hash& decision) {
  std::optional<PaymentAnswer> out;
  for (const char* const request : {"look_up", "cancel"}) {
    // No member of an order, so that a payment program that is named here by mistake cannot pay.
    const json input = {{"request", request}, {"order", decision.hex()}};
    TRY(const std::string output,
        ask_program(run.config.payment_inquiry_program, as_bytes(input.dump() + "\n"),
                    run.config.payment_program_limit_ms, run.stopping));
    TRY(out, read_payment_answer(output, "unpaid"));
    if (out) break;
  }
  return out;
}

Result<std::string> NoticeProgram::deliver(const Notice& notice) {
  const Result<void> sent = run_notice_program({config_, stopping_}, notice);
  if (!stopping_) report_(port_problem("notice", sent));
  if (!sent) return sent.error();
  return std::string("notice_program");
}

PaymentProgram::PaymentProgram(Reconciler& reconciler, const Config& config, IsOwed is_owed,
                               ReportProblem report)
    : config_(config),
      is_owed_(std::move(is_owed)),
      report_(std::move(report)),
      stopping_(reconciler.stopping()),
      runs_(
          reconciler, {.name = "payment_program", .concurrency = kRunsAtOnce},
          [](const auto&) { return KeyPage<Hash>(); },
          std::bind_front(&PaymentProgram::reconcile, this)) {}

void PaymentProgram::instruct(const PaymentInstruction& instruction, Done done) {
  begin(
      instruction.decision, [this, instruction] { return run(instruction); }, std::move(done));
}

void PaymentProgram::recall(const Hash& decision, const Done& done) {
  if (config_.payment_inquiry_program.empty()) return;
  const auto ask = [this, decision]() -> std::optional<PaymentAnswer> {
    if (stopping_) return std::nullopt;
    const auto answer = run_inquiry_program({config_, stopping_}, decision);
    if (answer) {
      report_failures(decision, answer);
      return *answer;
    }
    spdlog::warn("payment of decision {}: no answer of payment_inquiry_program ({}); asked again",
                 decision.hex(), answer.error().context);
    return std::nullopt;
  };
  begin(decision, ask, done);
}

bool PaymentProgram::is_busy_with(const Hash& decision) const {
  const std::lock_guard lock(mutex_);
  return begun_.contains(decision);
}

void PaymentProgram::begin(const Hash& decision, std::function<std::optional<PaymentAnswer>()> work,
                           Done done) {
  const std::lock_guard lock(mutex_);
  if (begun_.contains(decision)) return;
  begun_.emplace(decision, [ask = std::move(work), tell = std::move(done)] {
    if (const auto answer = ask()) tell(*answer);
  });
  runs_.enqueue(decision);
}

/// Never repeats a run: only the outbox knows whether an order may be sent again.
Next PaymentProgram::reconcile(const Hash& decision) {
  std::unique_lock lock(mutex_);
  const auto found = begun_.find(decision);
  if (found == begun_.end()) return Next::done();
  lock.unlock();
  found->second();
  lock.lock();
  begun_.erase(found);
  return Next::done();
}

/// The money of such a payment may have left, so the success of another must not end the warning.
void PaymentProgram::report_failures(const Hash& decision,
                                     const Result<std::optional<PaymentAnswer>>& answer) {
  const std::lock_guard lock(failures_mutex_);
  failures_.erase(decision);
  if (!answer) failures_.emplace(decision, answer.error());
  while (!failures_.empty() && !is_owed_(failures_.begin()->first))
    failures_.erase(failures_.begin());
  if (failures_.empty()) return report_(std::nullopt);
  const auto& [first, error] = *failures_.begin();
  const std::string cause = fmt::format("{} (decision {}; payments without a usable answer: {})",
                                        error.context, first.hex(), failures_.size());
  report_(port_problem("payment", Result<void>(fail(error.code, cause))));
}

std::optional<PaymentAnswer> PaymentProgram::run(const PaymentInstruction& instruction) {
  if (stopping_ || !is_owed_(instruction.decision)) return std::nullopt;
  const auto answer = run_payment_program({config_, stopping_}, instruction);
  if (!stopping_) report_failures(instruction.decision, answer);
  if (answer) return *answer;
  // No refusal: staff would take it for "not paid" and might pay by hand.
  spdlog::warn("payment of decision {}: no answer of the program ({}); asked again",
               instruction.decision.hex(), answer.error().context);
  return std::nullopt;
}

}  // namespace baolian::node
