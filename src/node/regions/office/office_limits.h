/// How an office divides its threads and its time among senders. A request counts against its
/// address until its evidence has verified, and only then against a region. So a stranger who names
/// a region takes nothing from it.
///
/// Threads: safe for concurrent use; no function waits. Times are those of a steady clock.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "core/mutex.h"

namespace baolian::node::regions {

/// A sender gets one more only while it has fewer than are left. The first can thus take half, the
/// next a quarter, and a directory of 300 needs no 300 small shares.
constexpr bool has_share(std::uint64_t own, std::uint64_t of_all, std::uint64_t limit) {
  return own + of_all < limit;
}

/// A hospital's own count half again, so it leaves a fifth of its region's share to the others.
constexpr bool hospital_has_share(std::uint64_t own, std::uint64_t of_region, std::uint64_t of_all,
                                  std::uint64_t limit) {
  return has_share(of_region + own / 2, of_all, limit);
}

/// Holds a place while it exists. Null: there was none.
using HeldPlace = std::shared_ptr<const void>;

/// Places that are divided by has_share(). A HeldPlace may outlive them.
class SharedPlaces {
 public:
  SharedPlaces(std::uint64_t limit, std::uint64_t each_max) : limit_(limit), each_max_(each_max) {}
  /// `hospital`: within the sender, if that is a region.
  HeldPlace take(const std::string& sender, const std::string& hospital = {}) const;

 private:
  struct Counts {
    Mutex mutex;
    std::uint64_t all GUARDED_BY(mutex) = 0;
    std::map<std::string, std::multiset<std::string>> held GUARDED_BY(mutex);
  };
  const std::uint64_t limit_;
  const std::uint64_t each_max_;
  const std::shared_ptr<Counts> counts_ = std::make_shared<Counts>();
};

class OfficeLimits {
 public:
  static constexpr std::uint64_t kVerifyingMax = 64;
  static constexpr std::uint64_t kWorkingMax = 128;

  /// For a request whose body is not read yet.
  HeldPlace receive(const std::string& address, std::uint64_t bytes, std::uint64_t now_ms);
  /// All addresses that have never sent a valid message share one part.
  HeldPlace verify(const std::string& address);
  /// The request was not valid, so the address must wait longer.
  void note_invalid(const std::string& address, std::uint64_t bytes, std::uint64_t now_ms);

  struct Sender {
    std::string address;
    std::string region;
    std::string hospital;
    std::string operation;
  };
  /// For a request that has verified.
  HeldPlace work(const Sender& sender, std::uint64_t now_ms);

 private:
  bool spend(const std::string& who, std::uint64_t cost_ms, std::uint64_t now_ms) REQUIRES(mutex_);

  const SharedPlaces receiving_{512, 48};
  const SharedPlaces verifying_{kVerifyingMax, kVerifyingMax};
  const SharedPlaces working_{kWorkingMax, kWorkingMax};
  Mutex mutex_;
  /// Until when each sender has used its rate.
  std::map<std::string, std::uint64_t> spent_until_ GUARDED_BY(mutex_);
  std::uint64_t swept_at_ GUARDED_BY(mutex_) = 0;
  std::map<std::string, std::string> region_of_address_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node::regions
