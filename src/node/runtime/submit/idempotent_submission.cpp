#include "node/runtime/submit/idempotent_submission.h"

#include "contracts/parameters.h"
#include "crypto/hash.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

/// Below this number an attempt is encoded as one byte of the hashed text.
constexpr std::uint32_t kByteAttempts = 250;
/// Pauses after an attempt that expired or was rejected with its whole transaction. A wrong clock
/// may cause this for a while.
constexpr Backoff kWithoutEffect{.first_ms = 1'000};
/// Pauses after an attempt that was executed without the wanted result. They are longer, because an
/// executed attempt may appear in a person's list of accesses.
constexpr Backoff kWithoutResult{.first_ms = 60'000};
constexpr std::uint64_t kStepLookAgainMs = 60'000;
constexpr TimeMs kNotByTime{UINT64_MAX};

struct Attempt {
  RequestId id;
  std::uint32_t number = 0;
  TimeMs executed_before;      ///< block time of the last one without result; 0: none
  std::uint32_t executed = 0;  ///< earlier attempts without result
};

/// State of a step. Neither member is set while an attempt is sent and its outcome is not known.
struct SubmissionState {
  std::optional<ledger::Receipt> done{};
  std::optional<Attempt> due{};  ///< the attempt to send next
};

SubmissionState progress_of(const Submitter& submitter, const IdempotentSubmission& step) {
  TimeMs executed_before;
  std::uint32_t executed = 0;
  for (std::uint32_t number = 0;; ++number) {
    const RequestId id = step_request_id(step.name, step.of, number);
    const auto earlier = submitter.outcome_of(id);
    if (earlier) {
      if (earlier->receipt.status == ledger::ReceiptStatus::transaction_rejected) continue;
      if (!step.is_done || step.is_done(earlier->receipt)) return {.done = earlier->receipt};
      executed_before = earlier->block_time;
      ++executed;
      continue;
    }
    const Errc code = earlier.error().code;
    if (code == Errc::not_found) return {.due = Attempt{id, number, executed_before, executed}};
    // Pruned: the attempt may have been executed before this node joined. Sending another one is
    // safe: the caller checks the state first, and a contract refuses what is already done.
    const bool is_over = code == Errc::timed_out || code == Errc::pruned;
    if (!is_over) return {};
  }
}

/// The time until which the attempt must wait; nullopt: it need not.
std::optional<TimeMs> waits_until(const Services& services, const IdempotentSubmission& step,
                                  const Attempt& due) {
  const std::optional<TimeMs> ready_since =
      step.answered_by.is_zero() ? TimeMs{} : services.readiness.since(step.answered_by);
  if (!ready_since) return kNotByTime;
  if (due.executed_before == TimeMs{} || *ready_since > due.executed_before) return std::nullopt;
  const std::uint64_t pause = kWithoutResult.pause_ms(due.executed);
  const TimeMs end = due.executed_before + pause;
  if (Backoff::is_due(end.value, services.clock().value, pause)) return std::nullopt;
  return end;
}

/// A vote can set weights with which only each operation alone fits into a transaction.
bool fit_together(const crypto::EpochRecord& epoch, const ledger::Operation& first,
                  const ledger::Operation& second) {
  return contracts::declared_weight(epoch, first) + contracts::declared_weight(epoch, second) <
         contracts::parameter(epoch, contracts::ParameterId::transaction_weight_max);
}

}  // namespace

RequestId step_request_id(std::string_view name, const Hash& of, std::uint32_t attempt) {
  // Outboxes of earlier releases hold ids of this one-byte form.
  const auto byte = static_cast<std::uint8_t>(attempt);
  const Bytes number = attempt < kByteAttempts ? Bytes{byte} : encode(attempt);
  const Hash hash =
      crypto::hash_in_domain("step", {as_bytes(name), as_bytes("/"), of.view(), BytesView(number)});
  return RequestId::from_prefix(hash);
}

TimeMs submit_once(const Services& services, const IdempotentSubmission& step,
                   ledger::Operation operation) {
  const TimeMs now = services.clock();
  const SubmissionState progress = progress_of(services.submitter, step);
  if (progress.done) return step.is_done ? now + kStepLookAgainMs : kNotByTime;
  if (!progress.due) return now + kWithoutEffect.first_ms;
  if (const auto until = waits_until(services, step, *progress.due)) return *until;
  operation.request_id = progress.due->id;
  std::vector<ledger::Operation> operations = {std::move(operation)};
  if (step.followed_by && fit_together(services.epoch(), operations.front(), *step.followed_by)) {
    operations.push_back(*step.followed_by);
  }
  services.submitter.submit(services.agent_key(), std::move(operations), [](const auto&) {});
  return now + kWithoutEffect.pause_ms(progress.due->number + 1);
}

std::optional<RequestId> next_request_id(const Services& services, std::string_view name,
                                         const Hash& of) {
  const auto never = [](const ledger::Receipt&) { return false; };
  const auto due = progress_of(services.submitter, {name, of, never}).due;
  return due ? std::optional(due->id) : std::nullopt;
}

std::optional<ledger::Receipt> step_receipt(const Services& services,
                                            const IdempotentSubmission& step) {
  return progress_of(services.submitter, step).done;
}

}  // namespace baolian::node
