// The rules of the register of deaths and of the task possible_death.
#include "node/claims/insurer/cases/death_task.h"
#include "node/insurance/deaths/death_lists.h"
#include "support/catch.h"

namespace baolian::node::deaths_test {

GivenDeath given(std::uint32_t died_on, std::uint64_t entered_at) {
  return {.person = "999999198001010011", .died_on = died_on, .entered_at = TimeMs{entered_at}};
}

TEST_CASE("deaths: the later entry wins in any order of fetches", "[deaths]") {
  std::array entries{given(100, 1), given(90, 2), given(kNoDeath, 3)};
  do {
    std::optional<DeathEntry> known;
    for (const GivenDeath& one : entries) {
      if (const auto next = entry_after_fetch(known, one, TimeMs{50})) known = next;
    }
    REQUIRE(known.has_value());
    CHECK(known.value().died_on == kNoDeath);
  } while (std::ranges::next_permutation(entries, {}, &GivenDeath::entered_at).found);
}

TEST_CASE("deaths: an entry remembers when the insurer learned of it", "[deaths]") {
  const DeathEntry first = entry_after_fetch({}, given(100, 1), TimeMs{10}).value();
  CHECK(first.known_at == TimeMs{10});
  CHECK_FALSE(entry_after_fetch(first, given(100, 1), TimeMs{20}).has_value());
  // A second bureau's equal entry undoes no ruling.
  CHECK(entry_after_fetch(first, given(100, 2), TimeMs{20}).value().known_at == TimeMs{10});

  const auto moved = entry_after_fetch(first, given(120, 2), TimeMs{20});
  const DeathEntry alive = entry_after_fetch(moved, given(kNoDeath, 3), TimeMs{30}).value();
  CHECK(alive.known_at == TimeMs{30});
  CHECK(alive.replaced.value().died_on == 100);
  CHECK(alive.replaced.value().known_at == TimeMs{10});

  GivenDeath of_chain = given(100, 4);
  of_chain.is_of_chain = true;
  CHECK(entry_after_fetch({}, of_chain, TimeMs{10}).value().known_at == TimeMs{4});
}

TEST_CASE("deaths: a death before the discharge concerns the grant, any death the payee",
          "[deaths]") {
  DeathFacts facts{.death = {.day = 99}, .discharged_day = 100, .granted = 5};
  CHECK(next_death_step(facts) == DeathStep::check_grant);
  facts.is_in_review = true;
  CHECK(next_death_step(facts) == DeathStep::decide);
  for (const std::uint32_t day : {100U, kDayNotStated}) {
    facts.death.day = day;
    CHECK(next_death_step(facts) == DeathStep::none);
  }
  facts.owed_to_the_dead = 5;
  CHECK(next_death_step(facts) == DeathStep::name_heir);

  facts = {.death = {.day = 99}, .discharged_day = 100};
  CHECK(next_death_step(facts) == DeathStep::none);
  facts.granted = 5;
  facts.is_grant_checked = true;
  CHECK(next_death_step(facts) == DeathStep::none);
  facts.owed_to_the_dead = 5;
  CHECK(next_death_step(facts) == DeathStep::name_heir);
}

TEST_CASE("deaths: the number of a bill's problem gives the latest day of death", "[deaths]") {
  contracts::ClaimPayload bill;
  bill.discharged_day = 100;
  CHECK_FALSE(stated_day_of_death(bill).has_value());
  const auto [number, day] = GENERATE(
      table<std::int64_t, std::uint32_t>({{1, 99U}, {2, 100U}, {12, 110U}, {INT64_MIN, 99U}}));
  bill.problems.push_back({contracts::ProblemCode::possible_death, number});
  CHECK(stated_day_of_death(bill).value() == day);
}

}  // namespace baolian::node::deaths_test
