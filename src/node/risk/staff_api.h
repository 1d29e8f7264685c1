/// The requests for the rules on staff.
#pragma once

#include "formats/access_log/rejected_lines.h"
#include "node/runtime/senders/senders_api.h"

namespace baolian::node::v1 {

struct RunRiskRules {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/risk/run",
      /// It looks at the days whose sources changed since their last check.
      .summary = "Runs the rules on staff at once.",
      .roles = {Role::compliance},
      .retry = Retry::runs_again,
  };
  using In = NoInputs;
  RECORD(Out,
      (std::uint64_t, accesses, "of the days that were checked"),
      (std::uint64_t, forms, "of these days"),
      (std::uint64_t, opened, "new flags"),
      (std::uint64_t, changed, "open flags that name other accesses now"),
      (std::uint64_t, closed, "flags whose rule finds nothing any more"),
      (bool, has_visits, "false: rules of the kind no_visit did not run"),
      (std::vector<std::string>, days_without_blocks, "their check is incomplete"));
};

struct TakeVisits {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/visits",
      /// A table with the columns number, name, department, from and to.
      .summary = "Takes the hospital's registrations and stays, for the rules on staff.",
      .roles = {Role::gateway, Role::agent, Role::data_officer},
      .retry = Retry::runs_again,
      .takes_file = true,
      .is_known_by_content = true,
      .allows_token = true,
  };
  struct In {
    std::string columns = {};
    std::string rows = {};
    std::string sheet = {};
    std::string encoding = {};
    std::string sender = {};
    bool more = false;
    bool unreadable_file = false;

    FIELDS(In){
        INPUT(columns, "as the option --columns"),
        INPUT(rows, "as the option --rows"),
        INPUT(sheet, "as the option --sheet"),
        SENDER_INPUTS,
        INPUT(more, "further parts of this list follow, and the hourly check waits for them"),
        INPUT(unreadable_file, "answer with a file of the unreadable lines"),
    };
  };
  RECORD(Out,
      (std::uint64_t, visits, "lines that were stored"),
      (std::uint64_t, without_number, "lines that name no person"),
      (std::uint64_t, unreadable, "lines that were not taken"),
      (std::vector<std::string>, notes, "what was assumed, and the first unreadable lines"),
      (std::vector<std::string>, left_out, "sheets, rows and columns"),
      (std::vector<access_log::RejectedLine>, unreadable_lines, "the first 10,000"),
      (std::string, unreadable_base64, "a file of these; empty unless it was asked for"));
};

}  // namespace baolian::node::v1
