/// For a request that has several transactions under way, and waits for their outcomes later.
#pragma once

#include <future>
#include <memory>

#include "node/runtime/submit/submitter.h"

namespace baolian::node {

using PendingOutcomes = std::future<Result<std::vector<OperationOutcome>>>;

/// The callback for Submitter::submit() that completes `outcomes`.
inline auto completion_of(PendingOutcomes& outcomes) {
  auto promise = std::make_shared<std::promise<Result<std::vector<OperationOutcome>>>>();
  outcomes = promise->get_future();
  return [promise](Result<std::vector<OperationOutcome>> result) {
    promise->set_value(std::move(result));
  };
}

}  // namespace baolian::node
