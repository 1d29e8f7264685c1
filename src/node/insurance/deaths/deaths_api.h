/// The routes of a bureau's register of deaths (docs/spec/policies.md).
#pragma once

#include "node/insurance/policies/life_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

RECORD(DeathInput,
    (PersonInput, person, "who has died, or is alive", .is_required = true),
    (std::string, died_on, "a date, or `alive`", .is_required = true));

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
  RECORD(Out,
      (std::uint64_t, entered, "new and changed entries"),
      (std::uint64_t, unchanged, "lines that the register had"),
      (std::vector<std::string>, tasks,
       "one `reported_death` for each line that differs from its entry"),
      (std::vector<RefusedLine>, refused,
       "lines with an impossible day, or with two days for one person"));
};

RECORD(RegisteredDeath,
    (std::string, person, "the number"),
    (std::string, died_on, "a date, or `alive`"),
    (TimeMs, entered_ms, "time of entry"),
    (Omitted<MemberId>, member, "the officer; absent for an insurer's record on the chain"));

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
  RECORD(Out,
      (std::vector<RegisteredDeath>, deaths, "in no useful order"),
      (std::optional<std::string>, next, "for `after`; null on the last page"));
};

}  // namespace baolian::node::v1
