/// Keeps two commands from enrolling a person at the same moment: each would find that the person
/// has no policy yet, and every stay would be paid twice.
#pragma once

#include <memory>
#include <mutex>
#include <set>

#include "contracts/policies/operations.h"
#include "core/result.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class EnrolmentTurns {
 public:
  /// Lasts until the policies are on the chain. Outlived by the object that gave it.
  class Turn {
   public:
    Turn(EnrolmentTurns& turns, std::set<contracts::SubjectId> persons)
        : turns_(&turns), persons_(std::move(persons)) {}
    ~Turn() { turns_->end(persons_); }
    Turn(const Turn&) = delete;
    Turn& operator=(const Turn&) = delete;

   private:
    EnrolmentTurns* turns_;
    std::set<contracts::SubjectId> persons_;
  };

  /// Returns: Errc::busy if another enrolment of one of these persons has not ended.
  Result<std::unique_ptr<const Turn>> begin(std::set<contracts::SubjectId> persons) {
    const std::lock_guard lock(mutex_);
    for (const contracts::SubjectId& one : persons) {
      if (!enrolling_.contains(one)) continue;
      return fail(
          Errc::busy,
          "another command enrols one of these persons at this moment: repeat yours when it "
          "has ended");
    }
    enrolling_.insert(persons.begin(), persons.end());
    return std::make_unique<const Turn>(*this, std::move(persons));
  }

 private:
  void end(const std::set<contracts::SubjectId>& persons) {
    const std::lock_guard lock(mutex_);
    for (const contracts::SubjectId& one : persons) enrolling_.erase(one);
  }

  std::mutex mutex_;
  std::set<contracts::SubjectId> enrolling_;
};

}  // namespace baolian::node
