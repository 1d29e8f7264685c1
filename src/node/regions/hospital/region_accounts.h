/// The monthly accounts between offices and hospitals, at either side, and the notes of their bank
/// transfers (docs/spec/regions.md).
///
/// Threads: safe for concurrent use.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/clock.h"
#include "core/mutex.h"
#include "node/regions/hospital/amount_checks.h"
#include "node/regions/hospital/exporter.h"

namespace baolian::node {

struct HomeAccount {
  Version<1> version{};
  TimeMs at{};
  regions::Account account{};
  std::string signed_answer{};

  FIELDS(HomeAccount){
      FIELD(at, "when it was asked for"),
      FIELD(account, "as the office sent it"),
      FIELD(signed_answer, at_most(regions::kAnswerBytesMax), "the hospital's proof"),
  };
};

struct RegionTransfer {
  Version<1> version{};
  std::int64_t sum_fen = 0;
  std::string reference{};

  FIELDS(RegionTransfer){
      FIELD(sum_fen, "what was transferred for the month in all"),
      FIELD(reference, at_most(128), "of the bank"),
  };
};

namespace regions {

class RegionAccounts {
 public:
  /// All arguments outlive this object.
  RegionAccounts(const Services& services, const DirectoryInForce& directory, Exporter& exporter);

  Result<v1::RegionAccountList> list(const ApiCall& call, const v1::ListRegionAccounts::In& in);
  Result<v1::RegionAccountList> note_transfer(const ApiCall& call,
                                              const v1::NoteRegionTransfer::In& in);

 private:
  struct Entry {
    std::pair<ChainId, InstitutionId> party{};
    v1::RegionAccount shown{};
  };

  Result<std::vector<Entry>> at_office(const ApiCall& call, std::uint16_t month) const;
  Result<std::vector<Entry>> at_hospital(const ApiCall& call, std::uint16_t month);
  Result<std::vector<Entry>> entries(const ApiCall& call, std::uint16_t month);
  Result<v1::RegionAccountList> with_transfers(std::vector<Entry> all, std::uint16_t month) const;
  Result<void> fetch(const ChainId& home, std::uint16_t month,
                     const std::optional<MemberId>& clerk);
  Result<void> compare_splits(const ChainId& home, const std::vector<EncounterId>& stays);
  using CreditedStays = std::map<EncounterId, CreditedStay>;
  Result<std::map<ChainId, CreditedStays>> credited_stays() const;
  Result<std::vector<v1::StayDifference>> differences(const ApiCall& call, const ChainId& home,
                                                      std::uint16_t month,
                                                      const CreditedStays& stays,
                                                      const Stopwatch* spent);
  Result<Next> fetch_daily(const ChainId& home);
  std::uint32_t day_of(TimeMs time) const;

  const Services& services_;
  const DirectoryInForce& directory_;
  Exporter& exporter_;
  KeyLocks<ChainId> homes_;
  Mutex mutex_;
  /// The sum that a member was shown last, by party and month.
  std::map<std::tuple<MemberId, std::string, std::uint16_t>, std::optional<std::int64_t>> seen_
      GUARDED_BY(mutex_);
  Controller<ChainId> daily_;
};

}  // namespace regions
}  // namespace baolian::node
