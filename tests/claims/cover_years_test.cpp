#include "claims/cover_years.h"

#include "support/catch.h"

namespace baolian::claims {
namespace {

CoverPeriod period_of_days(std::uint8_t number, std::uint32_t from, std::uint32_t to,
                           std::uint32_t agreed) {
  CoverPeriod out;
  out.id.bytes[0] = number;
  out.policy.from_day = from;
  out.policy.to_day = to;
  out.policy.enrolled_at = TimeMs{number};
  out.policy.life.ended_at = TimeMs{agreed - to};
  out.agreed_last_day = agreed;
  return out;
}

TEST_CASE("a policy within the agreed days of an ended one continues its year") {
  const auto ended = period_of_days(1, 1, 90, 365);
  const auto again = period_of_days(2, 365, 365, 365);
  const auto next = period_of_days(3, 366, 730, 730);
  const CoverPeriods all = {next, again, ended};
  CHECK(year_of(all, ended.id) == std::vector{ended.id, again.id});
  CHECK(year_of(all, again.id) == std::vector{ended.id, again.id});
  CHECK(year_of(all, next.id) == std::vector{next.id});
  CHECK(year_of(all, PolicyId{}).empty());
}

TEST_CASE("a policy under an added number has the year and the enrolment of the old one") {
  CoverPeriods all = {period_of_days(1, 1, 365, 365), period_of_days(2, 1, 365, 365),
                      period_of_days(3, 366, 730, 730)};
  all[1].policy.subject.value.bytes[0] = 1;
  CHECK(year_of(all, all[1].id) == std::vector{all[0].id, all[1].id});
  CHECK(year_of(all, all[2].id) == std::vector{all[2].id});
  CHECK(first_enrolment(all, all[1].policy, 0) == TimeMs{1});
}

TEST_CASE("a policy that never began holds no year open") {
  CoverPeriods all = {period_of_days(1, 1, 90, 365), period_of_days(2, 100, 464, 464)};
  all[0].policy.phase = contracts::PolicyPhase::lapsed;
  all[0].policy.life.ended_at = TimeMs{50};
  CHECK(year_of(all, all[0].id) == std::vector{all[0].id});
  CHECK(year_of(all, all[1].id) == std::vector{all[1].id});
  CHECK(year_at(all, all[1].id, TimeMs{51}) == std::vector{all[1].id});
  CHECK(year_at(all, all[1].id, TimeMs{49}) == std::vector{all[0].id, all[1].id});
}

TEST_CASE("the first enrolment of unbroken cover counts") {
  CoverPeriods all = {period_of_days(1, 1, 360, 365), period_of_days(2, 366, 730, 730),
                      period_of_days(3, 731, 1095, 1095)};
  CHECK(first_enrolment(all, all[2].policy, 4) == TimeMs{2});
  CHECK(first_enrolment(all, all[2].policy, 5) == TimeMs{1});
  all[1].policy.phase = contracts::PolicyPhase::lapsed;
  CHECK(first_enrolment(all, all[2].policy, 5) == TimeMs{3});
}

TEST_CASE("only another active policy takes a discharge from run-off cover") {
  CoverPeriods all = {period_of_days(1, 1, 365, 365), period_of_days(2, 366, 730, 730)};
  CHECK_FALSE(has_other_cover(all, all[0].id, 365));
  CHECK(has_other_cover(all, all[0].id, 366));
  all[0].number = "BIRT123456789";
  all[1].number = "999999198806150011";
  CHECK_FALSE(has_other_cover(all, all[0].id, 366));
  all[1].number = all[0].number;
  all[1].policy.phase = contracts::PolicyPhase::pending;
  CHECK_FALSE(has_other_cover(all, all[0].id, 366));
}

}  // namespace
}  // namespace baolian::claims
