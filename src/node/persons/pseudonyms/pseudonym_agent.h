/// Connects the parts of this folder with the mesh, and tells the operator what is wrong with them.
#pragma once

#include <functional>
#include <string>

#include "node/persons/pseudonyms/evaluator.h"
#include "node/persons/pseudonyms/evaluator_client.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class PseudonymAgent {
 public:
  using SetProblem = std::function<void(const std::string& subject, std::optional<std::string>)>;
  /// Does not use `services` before the node starts, so that they can refer to pseudonyms().
  PseudonymAgent(const Services& services, Reconciler& reconciler, Peers& peers,
                 SetProblem set_problem);

  Pseudonyms& pseudonyms() { return pseudonyms_; }
  Evaluator& evaluator() { return evaluator_; }

  /// Evaluators that are known to give this node no pseudonyms, with the reason.
  std::map<InstitutionId, std::string_view> unable_evaluators();

 private:
  Served<EvaluateReply> answer(const InstitutionId& from, const EvaluateRequest& request,
                               bool is_last);
  Next reconcile();
  void report_problems(std::size_t lacking_parts, bool is_stuck) const;

  const Services& services_;
  const SetProblem set_problem_;
  Evaluator evaluator_;
  EvaluatorClient client_;
  Pseudonyms pseudonyms_;
  KeyParts parts_;
  // Only for reconcile().
  std::size_t lacking_parts_ = 0;
  std::optional<std::uint64_t> settled_at_ms_;  ///< when no keys were owed, by the steady clock
  Task keys_;
};

}  // namespace baolian::node
