/// Keeps the bills that a hospital's system sends for the counter (docs/spec/counter.md, "Drafts").
///
/// Threads: safe for concurrent use.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "node/claims/hospital/drafts/draft_state.h"
#include "node/claims/hospital/drafts/drafts_api.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class DraftBills {
 public:
  /// All arguments outlive this object.
  DraftBills(const Services& services, const ReportedStays& reported)
      : services_(services), reported_(reported) {}

  std::vector<ApiRoute> routes();

 private:
  Result<v1::SendDraft::Out> send(const ApiCall& call, const v1::SendDraft::In& in);
  Result<v1::FindDrafts::Out> find(const ApiCall& call, const v1::FindDrafts::In& in);
  Result<v1::DiscardDraft::Out> discard(const ApiCall& call, const v1::DiscardDraft::In& in);
  /// Ends the drafts that this one succeeds or repeats. Returns whether one of them waited.
  Result<bool> replace_others(const DraftKey& key, const KeptDraft& draft, Changes& changes) const;
  void end(const DraftKey& key, DraftState state, Changes& changes) const;
  Result<Next> remove_ended();

  const Services& services_;
  const ReportedStays& reported_;
  Mutex writing_;
  Task cleaner_{services_.reconciler, {.name = "drafts", .has_low_priority = true}, [this] {
                  return remove_ended();
                }};
};

}  // namespace baolian::node
