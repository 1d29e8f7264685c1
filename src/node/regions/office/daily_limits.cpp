#include "node/regions/office/daily_limits.h"

#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "node/regions/office/office_limits.h"

namespace baolian::node::regions {

/// Returns the count before.
Result<std::uint64_t> DailyLimits::add_one(const Key& key, Changes& changes) const {
  TRY(const auto before, store_.get(kOfficeCounts, key));
  changes.put(kOfficeCounts, key, before.value_or(0) + 1);
  return before.value_or(0);
}

/// Each message erases more rows than it writes. Their evidence has expired long ago.
Result<void> DailyLimits::forget_old(std::uint32_t today, Changes& changes) {
  constexpr std::uint64_t kKeptDays = 3;
  TRY(const auto oldest, store_.keys(kOfficeCounts, forgotten_, 8));
  for (const Key& key : oldest) {
    if (key.first.value + kKeptDays >= today) break;
    changes.erase(kOfficeCounts, key);
    forgotten_ = key;
  }
  return ok();
}

Result<std::optional<Answer>> DailyLimits::count(const Counted& message, std::uint32_t today,
                                                 std::uint64_t pseudonyms_a_day) {
  const bool is_bill = message.kind == MessageKind::bill;
  const bool is_question =
      message.kind == MessageKind::cover || message.kind == MessageKind::preview;
  const bool is_account = message.kind == MessageKind::account;
  const auto key_of = [&](const Salt& whose) {
    const Hash hash = crypto::digest({whose.view(), as_bytes(is_bill ? "bills" : "questions")});
    return Key{CivilDay{today}, Salt::from(hash.view())};
  };
  const MutexLock lock(mutex_);
  Changes changes;
  const Key operation{CivilDay{message.block_day}, message.operation};
  TRY(const std::uint64_t repeats, add_one(operation, changes));
  // Each answer writes to the staff log, and can record reads on the chain.
  const bool is_single = is_question || is_account || message.kind == MessageKind::print;
  if (repeats >= (is_single ? 1 : kAnswersOfExport))
    return std::optional(refused(Refusal::already_answered, "this message has had its answer"));
  if (is_question || is_account) {
    TRY(const std::uint64_t of_hospital, add_one(key_of(message.hospital), changes));
    if (of_hospital >= kQuestionsOfHospital) {
      return std::optional(refused(Refusal::daily_limit,
                                   "this hospital has sent the office its 500 questions of today"));
    }
  }
  if ((is_bill && repeats == 0) || is_question) {
    TRY(const std::uint64_t of_region, add_one(key_of(message.region), changes));
    TRY(const std::uint64_t of_all, add_one(key_of(Salt{}), changes));
    if (!has_share(of_region, of_all, pseudonyms_a_day / 2)) {
      return std::optional(
          refused(Refusal::daily_limit,
                  "this region has used today's share of the office's pseudonyms_a_day"));
    }
    if (is_bill) {
      TRY(const std::uint64_t of_hospital, add_one(key_of(message.hospital), changes));
      if (!hospital_has_share(of_hospital, of_region, of_all, pseudonyms_a_day / 2)) {
        return std::optional(refused(Refusal::daily_limit,
                                     "this hospital has used today's share of its region's bills"));
      }
    }
  }
  TRY(forget_old(today, changes));
  store_.commit(std::move(changes));
  return std::optional<Answer>();
}

Result<std::optional<Answer>> DailyLimits::count(const Services& services, MessageKind kind,
                                                 const Hospital& sender, const Salt& operation,
                                                 TimeMs at) {
  const std::int16_t offset = services.genesis.utc_offset_minutes;
  return count({kind, services.keys.keyed_hash("office region", sender.chain_id.view()),
                hospital_key(services, sender), operation, contracts::civil_day(at, offset)},
               contracts::civil_day(services.clock(), offset),
               contracts::parameter(services.epoch(), contracts::ParameterId::pseudonyms_a_day));
}

}  // namespace baolian::node::regions
