/// Counts the messages of a day. Each question and each bill can cost the office one of its
/// `pseudonyms_a_day`, so questions get one half of these and bills the other.
///
/// Threads: safe for concurrent use.
#pragma once

#include <optional>
#include <utility>

#include "core/mutex.h"
#include "node/claims/hospital/outlets/stay_owners.h"
#include "node/regions/protocol/messages.h"
#include "node/runtime/tables/office_tables.h"

namespace baolian::node::regions {

class DailyLimits {
 public:
  static constexpr std::uint64_t kQuestionsOfHospital = 500;
  /// For `bill`, `leave` and `show`. Other messages get one answer.
  static constexpr std::uint64_t kAnswersOfExport = 16;

  /// `store` outlives this object.
  explicit DailyLimits(const LocalStore& store) : store_(store) {}

  /// Its ids are keyed hashes.
  struct Counted {
    MessageKind kind = MessageKind::cover;
    Salt region = {};
    Salt hospital = {};
    Salt operation = {};
    std::uint32_t block_day = 0;
  };
  /// Counts each answer, durably. nullopt: the office may answer. A refused message is not
  /// counted. Returns: the errors of the store.
  Result<std::optional<Answer>> count(const Counted& message, std::uint32_t today,
                                      std::uint64_t pseudonyms_a_day);
  /// The same, with the clock and the parameter of this node. `at`: of the message's block.
  Result<std::optional<Answer>> count(const Services& services, MessageKind kind,
                                      const Hospital& sender, const Salt& operation, TimeMs at);

 private:
  using Key = std::pair<CivilDay, Salt>;
  Result<std::uint64_t> add_one(const Key& key, Changes& changes) const;
  Result<void> forget_old(std::uint32_t today, Changes& changes) REQUIRES(mutex_);

  const LocalStore& store_;
  Mutex mutex_;  // also guards the rows
  std::optional<Key> forgotten_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node::regions
