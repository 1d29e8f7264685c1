/// The routes for what a node knows about the files of a sender (docs/spec/tables.md).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

/// The members `encoding` and `sender` of a request with a file.
#define SENDER_INPUTS                                                                 \
  INPUT(encoding, "of a text without a byte-order mark, such as GB18030", .max = 32), \
      INPUT(sender, "whose saved options apply; default: the user's", .max = 255)

inline constexpr Roles kSenderKeepers = {Role::data_officer, Role::claims_adjuster, Role::attestor};

struct TableLayout {
  std::vector<std::string> heading = {};
  std::string columns = {};
  std::string rows = {};
  std::string sheet = {};
  std::string purpose = {};

  FIELDS(TableLayout){
      FIELD(heading, list_of_bytes(8'192, 8'192),
            "the options apply to tables with these cells in a row"),
      FIELD(columns, at_most(65'536), "as --columns"),
      FIELD(rows, at_most(65'536), "as --rows"),
      FIELD(sheet, at_most(65'536), "as --sheet"),
      FIELD(purpose, at_most(32), "for which the options apply"),
  };
};

struct Sender {
  std::string name = {};
  std::string encoding = {};
  std::vector<MemberId> members = {};
  std::vector<TableLayout> layouts = {};

  FIELDS(Sender){
      FIELD(name, at_most(255),
            "also the host in its syslog messages, or its log adapter's system"),
      FIELD(encoding, at_most(32), "of all its files; empty: none is saved"),
      FIELD(members, at_most(1'000), "whose files are this sender's unless they name another"),
      FIELD(layouts, at_most(20), "one for each heading and purpose"),
  };
};

struct ListSenders {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/senders",
      .summary = "The saved options for the files of each sender.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::string, name, "only this sender"));
  RECORD(Out, (std::vector<Sender>, senders, "at most 1,000"));
};

RECORD(LayoutInput,
    (std::vector<std::string>, heading, "the cells of the table's heading"),
    (std::string, columns, "as --columns", .max = 4'096),
    (std::string, rows, "as --rows, without the numbers of lines below the heading", .max = 4'096),
    (std::string, sheet, "as --sheet", .max = 255),
    (std::string, purpose,
     "needed: that of a list's preview, or `log` for access logs and visits", .max = 32));

struct SaveSender {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/senders",
      .summary = "Saves options for the files of a sender. What the request leaves out stays.",
      .roles = kSenderKeepers,
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, name, "of the sender", .is_required = true, .max = 255),
      (std::string, encoding, "of all its files and syslog messages, such as GB18030", .max = 32),
      (std::optional<MemberId>, member, "whose files are this sender's unless they name another"),
      (std::optional<LayoutInput>, layout, "replaces the options for this heading and purpose"));
  using Out = Sender;
};

struct RemoveSender {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/senders/remove",
      .summary = "Forgets the options of a sender.",
      .roles = kSenderKeepers,
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::string, name, "of the sender", .is_required = true, .max = 255));
  RECORD(Out, (bool, removed, "false: there was no such sender"));
};

}  // namespace baolian::node::v1
