#include "node/regions/office/office_limits.h"

#include <algorithm>

namespace baolian::node::regions {
namespace {

/// A request costs its sender some time, and a sender may be this far ahead of the clock.
constexpr std::uint64_t kBurstMs = 8'000;
constexpr std::uint64_t kAddressCostMs = 8;
constexpr std::uint64_t kAddressBytesEachMs = 16'000;
constexpr std::uint64_t kInvalidCostMs = 100;
constexpr std::uint64_t kOperationCostMs = 500;
constexpr std::uint64_t kHospitalCostMs = 20;
constexpr std::uint64_t kRegionCostMs = 10;
constexpr std::size_t kKnownAddressesMax = 100'000;

}  // namespace

HeldPlace SharedPlaces::take(const std::string& sender, const std::string& hospital) const {
  Counts& counts = *counts_;
  const MutexLock lock(counts.mutex);
  const auto found = counts.held.find(sender);
  const std::uint64_t own = found == counts.held.end() ? 0 : found->second.size();
  const std::uint64_t of_hospital =
      own == 0 || hospital.empty() ? 0 : found->second.count(hospital);
  if (own >= each_max_ || !hospital_has_share(of_hospital, own, counts.all, limit_)) return nullptr;
  const auto place = counts.held[sender].insert(hospital);
  ++counts.all;
  const auto give_back = [shared = counts_, sender, place](const void*) {
    Counts& later = *shared;
    const MutexLock again(later.mutex);
    --later.all;
    later.held[sender].erase(place);
    if (later.held[sender].empty()) later.held.erase(sender);
  };
  return {&counts, give_back};
}

bool OfficeLimits::spend(const std::string& who, std::uint64_t cost_ms, std::uint64_t now_ms) {
  if (now_ms >= swept_at_ + kBurstMs) {
    std::erase_if(spent_until_, [&](const auto& one) { return one.second <= now_ms; });
    swept_at_ = now_ms;
  }
  std::uint64_t& until = spent_until_[who];
  const std::uint64_t next = std::max(until, now_ms) + cost_ms;
  if (next > now_ms + kBurstMs) return false;
  until = next;
  return true;
}

HeldPlace OfficeLimits::receive(const std::string& address, std::uint64_t bytes,
                                std::uint64_t now_ms) {
  const MutexLock lock(mutex_);
  const std::uint64_t cost_ms = std::max(kAddressCostMs, bytes / kAddressBytesEachMs);
  return spend(address, cost_ms, now_ms) ? receiving_.take(address) : nullptr;
}

HeldPlace OfficeLimits::verify(const std::string& address) {
  const MutexLock lock(mutex_);
  const auto known = region_of_address_.find(address);
  return verifying_.take(known == region_of_address_.end() ? "" : known->second);
}

void OfficeLimits::note_invalid(const std::string& address, std::uint64_t bytes,
                                std::uint64_t now_ms) {
  const MutexLock lock(mutex_);
  std::uint64_t& until = spent_until_[address];
  until = std::max(until, now_ms) + kInvalidCostMs + 4 * bytes / kAddressBytesEachMs;
}

HeldPlace OfficeLimits::work(const Sender& sender, std::uint64_t now_ms) {
  const MutexLock lock(mutex_);
  // The narrowest first: whoever repeats a copy of one request must not use up its hospital's rate.
  if (!spend("operation " + sender.operation, kOperationCostMs, now_ms) ||
      !spend("hospital " + sender.region + sender.hospital, kHospitalCostMs, now_ms) ||
      !spend("region " + sender.region, kRegionCostMs, now_ms)) {
    return nullptr;
  }
  if (region_of_address_.size() >= kKnownAddressesMax) region_of_address_.clear();
  region_of_address_[sender.address] = sender.region;
  return working_.take(sender.region, sender.hospital);
}

}  // namespace baolian::node::regions
