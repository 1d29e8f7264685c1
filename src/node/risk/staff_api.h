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
  struct In {
    FIELDS(In){};
  };
  struct Out {
    std::uint64_t accesses = 0;
    std::uint64_t forms = 0;
    std::uint64_t opened = 0;
    std::uint64_t changed = 0;
    std::uint64_t closed = 0;
    bool has_visits = false;
    std::vector<std::string> days_without_blocks{};

    FIELDS(Out){
        FIELD(accesses, "of the days that were checked"),
        FIELD(forms, "of these days"),
        FIELD(opened, "new flags"),
        FIELD(changed, "open flags that name other accesses now"),
        FIELD(closed, "flags whose rule finds nothing any more"),
        FIELD(has_visits, "false: rules of the kind no_visit did not run"),
        FIELD(days_without_blocks, kAnyLength, "their check is incomplete"),
    };
  };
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
  struct Out {
    std::uint64_t visits = 0;
    std::uint64_t without_number = 0;
    std::uint64_t unreadable = 0;
    std::vector<std::string> notes{};
    std::vector<std::string> left_out{};
    std::vector<access_log::RejectedLine> unreadable_lines{};
    std::string unreadable_base64{};

    FIELDS(Out){
        FIELD(visits, "lines that were stored"),
        FIELD(without_number, "lines that name no person"),
        FIELD(unreadable, "lines that were not taken"),
        FIELD(notes, kAnyLength, "what was assumed, and the first unreadable lines"),
        FIELD(left_out, kAnyLength, "sheets, rows and columns"),
        FIELD(unreadable_lines, kAnyLength, "the first 10,000"),
        FIELD(unreadable_base64, kAnyLength, "a file of these; empty unless it was asked for"),
    };
  };
};

}  // namespace baolian::node::v1
