#include "risk/staff_rules.h"

#include <string>

#include "support/catch.h"

namespace baolian::risk {
namespace {

constexpr std::uint32_t kStaffDay = 20'790;  // 2026-12-03

/// Minutes after the beginning of that day at +08:00.
TimeMs at_minute(std::uint64_t minute) {
  return TimeMs{(kStaffDay * 1440ULL - 480 + minute) * 60'000};
}

StaffDay staff_day(std::uint32_t later = 0) {
  return {kStaffDay + later, at_minute(1440ULL * later), at_minute(14'400)};
}

/// Reads another person at each of these minutes. The minute is the person's number.
StaffMember reading_at(std::initializer_list<std::uint64_t> minutes) {
  StaffMember out{"赵一", "own", {"外科"}};
  for (const std::uint64_t minute : minutes)
    out.acts.push_back({at_minute(minute), std::to_string(minute), true, true});
  return out;
}

std::uint32_t staff_count(const Rule& rule, const StaffMember& member,
                          const StaffDay& day = staff_day()) {
  return check_staff(rule, member, day).value_or(StaffFinding{}).count;
}

TEST_CASE("persons_read counts different persons in less than its minutes") {
  const Rule rule{.kind = Kind::persons_read, .most = 2, .minutes = 60};
  CHECK(staff_count(rule, reading_at({0, 1, 59})) == 3);
  CHECK(staff_count(rule, reading_at({0, 1, 60})) == 0);
  StaffMember again = reading_at({0, 1, 2});
  again.acts[2].about = "0";
  CHECK(staff_count(rule, again) == 0);

  const auto found = check_staff(rule, reading_at({0, 1, 2, 300, 605, 606, 607, 608}), staff_day())
                         .value_or(StaffFinding{});
  CHECK(found.count == 4);
  CHECK(found.numbers == std::set<std::string>{"0", "1", "2", "605", "606", "607", "608"});
  CHECK(found.sentence.en.starts_with(
      "On 2026-12-03 from 10:05 to 10:08 this user opened records of 4 persons."));
}

TEST_CASE("accesses across midnight belong to the day on which they began") {
  const Rule rule{.kind = Kind::persons_read, .most = 2, .minutes = 60, .hours = Hours{1320, 360}};
  const StaffMember member = reading_at({1439, 1440, 1441, 1442});
  CHECK(staff_count(rule, member) == 4);
  CHECK(staff_count(rule, member, staff_day(1)) == 0);
  CHECK(staff_count(rule, reading_at({1439, 1490, 1491, 1500}), staff_day(1)) == 3);
  CHECK(staff_count(rule, reading_at({1319, 1320, 1321, 1322})) == 3);
  CHECK(staff_count(rule, reading_at({358, 359, 360})) == 0);
}

TEST_CASE("forms and accesses are counted apart") {
  StaffMember member = reading_at({0, 1, 2, 3, 4});
  member.acts[0].is_form = member.acts[4].is_form = true;
  CHECK(staff_count({.kind = Kind::forms, .most = 1, .minutes = 60}, member) == 2);
  CHECK(staff_count({.kind = Kind::persons_read, .most = 1, .minutes = 60}, member) == 3);
}

TEST_CASE("no_visit looks its days before and after an access for treatment") {
  Rule rule{.kind = Kind::no_visit, .days = 30};
  StaffDay day = staff_day();
  day.visits = {{"1", {{"钱", "内科", 1, kStaffDay - 30}}},
                {"2", {{"钱", "内科", 1, kStaffDay - 31}}},
                {"3", {{"钱", "内科", kStaffDay + 30, UINT32_MAX}}},
                {"4", {{"钱", "内科", kStaffDay + 31, UINT32_MAX}}}};
  StaffMember member = reading_at({1, 2, 3, 4, 5, 6, 7, 1440});
  member.acts[5].has_number = false;
  member.acts[6].is_treatment = false;
  rule.at_least = 3;
  CHECK(check_staff(rule, member, day).value_or(StaffFinding{}).numbers ==
        std::set<std::string>{"2", "4", "5"});
  rule.at_least = 4;
  CHECK(staff_count(rule, member, day) == 0);
}

TEST_CASE("colleagues and namesakes need a visit in the reader's department") {
  for (const Whose whose : {Whose::colleague, Whose::same_surname}) {
    const Rule rule{.kind = Kind::no_visit, .days = 30, .of = whose};
    const std::uint32_t if_colleague = whose == Whose::colleague ? 1 : 0;
    StaffMember member = reading_at({1});
    const auto count_with = [&](std::vector<Visit> visits) {
      StaffDay day = staff_day();
      day.staff_numbers = {"1"};
      day.visits["1"] = std::move(visits);
      return staff_count(rule, member, day);
    };
    const Visit elsewhere{"赵", "内科", 1, kStaffDay};
    CHECK(count_with({}) == if_colleague);
    CHECK(count_with({{"赴", "内科", 1, kStaffDay}}) == if_colleague);
    CHECK(count_with({elsewhere}) == 1);
    CHECK(count_with({elsewhere, {"赵", "外科", 1, kStaffDay}}) == 0);
    CHECK(count_with({{"赵", "", 1, kStaffDay}}) == 0);
    member.number = "1";
    CHECK(count_with({elsewhere}) == 0);
  }
}

TEST_CASE("no_task waits until the time for the work is over") {
  const Rule rule{.kind = Kind::no_task, .days = 1};
  StaffMember member = reading_at({1, 2, 3, 4});
  member.acts[1].task_at = at_minute(1442);
  member.acts[2].task_at = at_minute(1444);
  member.acts[3].task_at = StaffAct::kNever;
  StaffDay day = staff_day();
  CHECK(staff_count(rule, member, day) == 2);
  day.now = at_minute(1443);
  CHECK(staff_count(rule, member, day) == 0);
}

}  // namespace
}  // namespace baolian::risk
