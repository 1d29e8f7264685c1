/// What the counter needs for patients who are insured in another region. src/node/regions/hospital
/// implements it.
#pragma once

#include <optional>
#include <string>

#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node {

/// Who causes the messages about a stay.
struct ExportSender {
  std::optional<MemberId> clerk{};  ///< none: the node by itself
  bool is_settling = false;         ///< the clerk runs `counter settle`
  std::uint64_t wait_ms = 0;        ///< for the insurers
  /// When the clerk's request came. An attempt that has failed since then is not repeated for it.
  TimeMs since{};
};

/// Threads: safe for concurrent use.
class HomeRegions {
 public:
  using Locked = KeyLocks<EncounterId>::Locked;
  virtual ~HomeRegions() = default;

  /// The task for this input; without a region in it, the one that the stay has. It is not stored
  /// yet. `stay`: zeros if there is none. Returns: Errc::bad_argument for a wrong region or form.
  virtual Result<std::optional<ExportTask>> task_for(const v1::RegionInput& in,
                                                     const EncounterId& stay,
                                                     const std::string& person) const = 0;

  /// These two return Errc::rejected if the office refuses the content, and Errc::busy if it gives
  /// no answer.
  virtual Result<Cover> cover(const ApiCall& call, const ExportTask& task, std::uint32_t day) = 0;
  virtual Result<Preview> preview(const ApiCall& call, const ExportTask& task,
                                  const EncounterId& stay, const contracts::ClaimPayload& bill) = 0;

  /// No other thread sends a message about the stay while the result exists.
  virtual Locked lock(const EncounterId& stay) = 0;
  /// Stores the task. The controller goes on with it once the lock is free.
  virtual void keep(const Locked& locked, const EncounterId& stay, const ExportTask& task) = 0;
  /// Sends what is owed, or else asks for the split. The task keeps the answer or the failure.
  /// Returns: the office's note about a bill; the errors of the local store.
  virtual Result<std::string> exchange(const Locked& locked, const EncounterId& stay,
                                       const ExportSender& sender) = 0;
};

}  // namespace baolian::node
