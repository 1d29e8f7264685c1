/// Submits the operations that an agent owes by itself, without a request of a client. They must be
/// executed and must not be repeated.
///
/// The request id of each attempt is derived from the step. After a restart the outbox therefore
/// knows which attempts were already sent. Attempts are unlimited; the pause between them grows up
/// to one hour.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "contracts/operations.h"
#include "ledger/transaction.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct IdempotentSubmission {
  std::string_view name;  ///< static text
  Hash of;                ///< id of the grant, claim or decision
  /// Whether this receipt completes the step; null: any executed attempt does. If it returns false,
  /// the step is sent again. If it returns true, the step is checked again every minute, because a
  /// later event can undo the result.
  std::function<bool(const ledger::Receipt&)> is_done = nullptr;
  /// The institution whose node must act on the operation; zeros: none. While it has no node that
  /// can answer (readiness.h), nothing is sent. The caller asks again when one is back.
  InstitutionId answered_by = {};
  /// Comes next in the same transaction, if it fits. Requires: its request id is unused.
  std::optional<ledger::Operation> followed_by = {};
};

/// Submits the operation under the request id of the next attempt, signed by the agent key. Does
/// nothing if the step is completed, if an attempt has no outcome yet, or during a pause.
///
/// Returns when to call it again if the state then says that the step is still owed; the greatest
/// time: not by time.
TimeMs submit_once(const Services& services, const IdempotentSubmission& step,
                   ledger::Operation operation);
template <typename Content>
TimeMs submit_once(const Services& services, const IdempotentSubmission& step,
                   const Content& content) {
  return submit_once(services, step, contracts::make_operation(content, RequestId{}));
}

/// The receipt that completed the step; nullopt if there is none yet.
std::optional<ledger::Receipt> step_receipt(const Services& services,
                                            const IdempotentSubmission& step);

/// For a caller that sends the operation itself and waits: the request id of the next attempt.
/// nullopt while an earlier attempt has no outcome, also after a restart.
std::optional<RequestId> next_request_id(const Services& services, std::string_view name,
                                         const Hash& of);

/// The request id of an attempt; attempts count from 0.
RequestId step_request_id(std::string_view name, const Hash& of, std::uint32_t attempt);

}  // namespace baolian::node
