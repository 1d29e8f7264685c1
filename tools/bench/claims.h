/// The workload `paid`: discharges reported to the hospitals' nodes, each followed until its claim
/// is paid. An operation is a claim.
///
/// A client has one file under way. Its claims count when the hospital's feed has `claim.paid` for
/// all of them.
#pragma once

#include <array>
#include <atomic>
#include <deque>
#include <mutex>
#include <vector>

#include "bench/enrolment.h"
#include "bench/paid_feed.h"

namespace baolian::bench {

class Claims final : public ApiWork {
 public:
  Claims(const Settings& settings, std::vector<Insurer> insurers, std::vector<Holder> registrars,
         Persons persons)
      : settings_(settings),
        insurers_(std::move(insurers)),
        registrars_(std::move(registrars)),
        persons_(persons) {}

  Result<std::uint64_t> prepare() override;
  Result<void> run_client(Crew& crew, std::size_t number, Tally& tally) override;
  /// `stages`: milliseconds from when the discharge was due to the block time of each step, which
  /// is the primary's clock as it proposes: the block's certificate is not in them. They are those
  /// of the first client's claims.
  void describe(nlohmann::json& report, std::uint64_t from_us, std::uint64_t to_us) const override;

 private:
  static constexpr std::size_t kStages = 4;  ///< filed, opened, decided, paid
  struct Story {
    std::uint64_t due_us = 0;
    std::array<double, kStages> stage_ms{};
  };
  /// A file whose claims are followed.
  struct Followed {
    std::uint64_t due_us = 0;
    double due_ms = 0;  ///< the same by the civil clock
    std::vector<std::string> claims;
  };
  std::optional<Followed> report(Crew& crew, Caller& caller, std::uint64_t due_us, Tally& tally);
  void note(Caller& caller, const Followed& claim);

  const Settings& settings_;
  std::vector<Insurer> insurers_;
  std::vector<Holder> registrars_;
  std::deque<PaidFeed> feeds_;  ///< one for each registrar
  Persons persons_;
  std::atomic<std::uint64_t> next_stay_{0};
  mutable std::mutex mutex_;
  std::vector<Story> stories_;
};

}  // namespace baolian::bench
