#include "node/risk/flags.h"

#include <algorithm>
#include <utility>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr std::size_t kOverdueFlagsCounted = 100;

Hash flag_group_of_day(std::uint32_t day) {
  return crypto::digest(as_bytes("flags of day " + std::to_string(day)));
}

Hash flag_group(const Flag& flag) {
  if (flag.bill) return Hash::from(flag.bill->stay.view());
  return flag_group_of_day(flag.staff ? flag.staff->day : 0);
}

}  // namespace

std::optional<FlagPlace> place_in_list(const Flag& flag) {
  const std::pair order(flag.due_at, flag.id);
  if (flag.state == FlagState::open) {
    if (flag.topic == FlagTopic::emergency) return FlagPlace(FlagQueue::emergencies, order);
    return FlagPlace(flag.is_stop ? FlagQueue::stops : FlagQueue::marks, order);
  }
  if (flag.state == FlagState::confirmed && flag.bill && !flag.is_stop && flag.closed_by) {
    return FlagPlace(FlagQueue::confirmed_marks, order);
  }
  return std::nullopt;
}

Flags::Locked Flags::lock_stay(const EncounterId& stay) {
  return locks_.lock({Hash::from(stay.view())});
}

Flags::Locked Flags::lock_day(std::uint32_t day) { return locks_.lock({flag_group_of_day(day)}); }

Flags::Locked Flags::lock(const Flag& flag) { return locks_.lock({flag_group(flag)}); }

Result<std::optional<Flag>> Flags::find(const FlagId& id) const { return store_.get(kFlags, id); }

Result<std::vector<Flag>> Flags::of_group(const Hash& group) const {
  TRY(const auto rows, store_.scan_of(kFlagsByGroup, group));
  std::vector<Flag> out;
  for (const auto& row : rows) {
    TRY(auto flag, find(row.key.second));
    if (flag) out.push_back(*std::move(flag));
  }
  std::ranges::sort(out, {}, [](const Flag& one) { return std::pair(one.opened_at, one.id); });
  return out;
}

Result<std::vector<Flag>> Flags::of_stay(const EncounterId& stay) const {
  return of_group(Hash::from(stay.view()));
}

Result<std::vector<Flag>> Flags::of_day(std::uint32_t day) const {
  return of_group(flag_group_of_day(day));
}

Result<void> Flags::find_listed(const std::optional<FlagPlace>& after, const Visit& visit) const {
  Result<std::optional<Flag>> flag = std::optional<Flag>();
  TRY(store_.find_key(kListedFlags, after, [&](const FlagPlace& place) {
    flag = find(place.second.second);
    // A restore of missing rows can bring back an earlier place.
    return !flag || (*flag && place_in_list(**flag) == place && visit(std::move(**flag)));
  }));
  if (!flag) return flag.error();
  return ok();
}

Result<void> Flags::find_opened(TimeMs from, TimeMs to, const Visit& visit) const {
  Result<std::optional<Flag>> flag = std::optional<Flag>();
  TRY(store_.find_key(kFlagsByTime, std::pair(from, Hash()), [&](const auto& key) {
    if (key.first >= to) return true;
    flag = find(key.second);
    return !flag || (*flag && (*flag)->opened_at == key.first && visit(std::move(**flag)));
  }));
  if (!flag) return flag.error();
  return ok();
}

Result<void> Flags::put(const Locked& /*locked*/, const std::vector<Flag>& flags, Changes also) {
  std::vector<const Flag*> closed;
  for (const Flag& flag : flags) {
    TRY(const auto before, find(flag.id));
    const auto place = place_in_list(flag);
    if (before) {
      const auto left = place_in_list(*before);
      if (left && left != place) also.erase(kListedFlags, *left);
      if (before->state == FlagState::open && flag.state != FlagState::open)
        closed.push_back(&flag);
    }
    also.put(kFlags, flag.id, flag);
    if (place) also.put(kListedFlags, *place, {});
    also.put(kFlagsByTime, {flag.opened_at, flag.id}, {});
    also.put(kFlagsByGroup, {flag_group(flag), flag.id}, {});
  }
  if (also.size() > 0) store_.commit(std::move(also));
  for (const Flag* flag : closed) {
    for (const auto& listener : listeners_) listener(*flag);
  }
  return ok();
}

void Flags::on_closed(std::function<void(const Flag&)> listener) {
  listeners_.push_back(std::move(listener));
}

Result<void> Flags::note_check(std::uint32_t month, const EncounterId& stay, CheckedStay check) {
  const std::pair key(CheckMonth{month}, stay);
  TRY(const auto before, store_.get(kCheckedStays, key));
  if (before) {
    check.is_duplicate = check.is_duplicate || before->is_duplicate;
    if (encode(check) == encode(*before)) return ok();
  }
  Changes change;
  change.put(kCheckedStays, key, check);
  store_.commit_later(std::move(change));
  return ok();
}

void Flags::note_day(std::uint32_t day, bool lacks_blocks) {
  if (store_.has(kDaysWithoutBlocks, {day}) == lacks_blocks) return;
  lacks_blocks ? store_.put(kDaysWithoutBlocks, {day}, {})
               : store_.erase(kDaysWithoutBlocks, {day});
}

Result<std::optional<std::string>> Flags::overdue_warning(TimeMs now) const {
  std::string text;
  for (const FlagQueue queue : {FlagQueue::emergencies, FlagQueue::marks}) {
    const FlagPlace end(queue, {now, Hash()});
    std::size_t count = 0;
    TRY(find_listed(FlagPlace(queue, {}), [&](const Flag& flag) {
      return place_in_list(flag) >= end || ++count == kOverdueFlagsCounted;
    }));
    if (count == 0) continue;
    text.append(queue == FlagQueue::marks ? "marks" : "flags on emergency accesses")
        .append(" are overdue: ")
        .append(std::to_string(count))
        .append(count == kOverdueFlagsCounted ? " or more; " : "; ");
  }
  if (text.empty()) return std::optional<std::string>();
  return std::optional(text + "`baolian risk list` shows them");
}

}  // namespace baolian::node
