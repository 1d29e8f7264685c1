/// The routes of a bureau's register of deaths (docs/spec/policies.md).
#pragma once

#include "node/insurance/policies/life_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

struct DeathInput {
  PersonInput person = {};
  std::string died_on = {};

  FIELDS(DeathInput){
      INPUT(person, "who has died, or is alive", .is_required = true),
      INPUT(died_on, "a date, or `alive`", .is_required = true),
  };
};

struct EnterDeaths {
  static constexpr std::size_t kLinesMax = 1'000;
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/deaths",
      .summary = "Enters deaths into the bureau's register, or takes them back.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    std::vector<DeathInput> lines = {};
    bool stops_at_change = false;
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(lines, "1 to 1,000 persons", .is_required = true),
        INPUT(stops_at_change,
              "a line that differs from its entry stops the request, and opens no task"),
        ACCEPT_INPUT,
    };
  };
  struct Out {
    std::uint64_t entered = 0;
    std::uint64_t unchanged = 0;
    std::vector<std::string> tasks = {};
    std::vector<RefusedLine> refused = {};

    FIELDS(Out){
        FIELD(entered, "new and changed entries"),
        FIELD(unchanged, "lines that the register had"),
        FIELD(tasks, kAnyLength, "one `reported_death` for each line that differs from its entry"),
        FIELD(refused, kAnyLength, "lines with an impossible day, or with two days for one person"),
    };
  };
};

struct RegisteredDeath {
  std::string person = {};
  std::string died_on = {};
  TimeMs entered_ms = {};
  std::optional<MemberId> member = {};

  FIELDS(RegisteredDeath){
      FIELD(person, kAnyLength, "the number"),
      FIELD(died_on, kAnyLength, "a date, or `alive`"),
      FIELD(entered_ms, "time of entry"),
      OMITTED_FIELD(member, "the officer; absent for an insurer's record on the chain"),
  };
};

struct ListDeaths {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/deaths",
      .summary = "The bureau's register of deaths.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    std::optional<std::string> after = {};
    std::uint64_t limit = 100;

    FIELDS(In){
        INPUT(after, "`next` of the page before"),
        INPUT(limit, "rows; default 100", .is_positive = true, .max = 1000),
    };
  };
  struct Out {
    std::vector<RegisteredDeath> deaths = {};
    std::optional<std::string> next = {};

    FIELDS(Out){
        FIELD(deaths, kAnyLength, "in no useful order"),
        FIELD(next, kAnyLength, "for `after`; null on the last page"),
    };
  };
};

}  // namespace baolian::node::v1
