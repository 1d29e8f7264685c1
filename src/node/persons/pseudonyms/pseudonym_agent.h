/// Connects the parts of this folder with the mesh, and tells the operator what is wrong with them.
///
/// Questions have threads of their own: an attestor that waits for the evaluators must not keep
/// this node from answering as one.
#pragma once

#include <functional>
#include <string>
#include <thread>

#include "node/persons/pseudonyms/evaluator.h"
#include "node/persons/pseudonyms/evaluator_client.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/mesh/institution_requests.h"

namespace baolian::node {

class PseudonymAgent {
 public:
  struct Ports {
    std::function<std::set<InstitutionId>()> connected;
    std::function<void(const std::string& subject, std::optional<std::string>)> set_problem;
  };
  /// Does not use `services` before start().
  PseudonymAgent(const Services& services, Ports ports);
  ~PseudonymAgent() { stop(); }

  Pseudonyms& pseudonyms() { return pseudonyms_; }
  Evaluator& evaluator() { return evaluator_; }

  /// Evaluators that are known to give this node no pseudonyms, with the reason.
  std::map<InstitutionId, std::string_view> unable_evaluators();

  /// Requires: the node has executed its own blocks again.
  void start();
  void stop();
  void on_certified(Height height) { requests_.on_certified(height); }
  static bool takes(std::uint8_t kind) { return kEvaluateRequest <= kind && kind <= kKeyPartReply; }
  void on_message(const InstitutionId& from, Bytes message);

 private:
  std::optional<Height> answer(const InstitutionId& from, BytesView message, bool is_last);
  void run();
  void report_problems(std::size_t lacking_parts, bool is_stuck) const;

  const Services& services_;
  const Ports ports_;
  Evaluator evaluator_;
  EvaluatorClient client_;
  Pseudonyms pseudonyms_;
  KeyParts parts_;
  InstitutionRequests requests_;
  Mutex mutex_;
  ConditionVariable stopped_;
  bool stopping_ GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace baolian::node
