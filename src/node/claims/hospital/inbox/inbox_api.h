/// The routes of a hospital's inbox (docs/spec/counter.md).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

/// The member `bill_version` of a request that sends a bill.
#define BILL_VERSION_INPUT \
  INPUT(bill_version, "the reported version that it replaces; `request_conflict` for another one")

RECORD(StayOfMessage,
    (std::string, number, "of the stay, as written; empty if it cannot be read"),
    (Omitted<EncounterId>, stay, "its id, if it is reported"),
    (OneOf<"draft|waiting|reported|outdated|refused">, state,
     "of this message's version; reported: also a cancellation without a report"),
    (std::string, code, "why it is refused; otherwise empty"));

RECORD(ListedMessage,
    (Hash, id, "the same for a repetition"),
    (TimeMs, arrived_ms, "the first time"),
    (MemberId, sender, "zeros: not known"),
    (OneOf<"discharge|settle|draft|reverse">, route, "on which it came"),
    (std::vector<StayOfMessage>, stays, "of its file"));

struct ListInbox {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/inbox",
      .summary = "The messages with bills that this node has got, and what came of their stays.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  struct In {
    std::optional<Hash> after = {};
    std::uint64_t limit = 50;

    FIELDS(In){
        INPUT(after, "`next` of the page before"),
        INPUT(limit, "messages; default 50", .is_positive = true, .max = 1000),
    };
  };
  RECORD(Out,
      (std::vector<ListedMessage>, messages, "the newest first"),
      (std::optional<Hash>, next, "for `after`; null on the last page"));
};

struct ListRejectedStays {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/rejected-stays",
      .summary = "Stays that a clerk must check, because their newest file may not be reported.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Row,
      (Hash, id, "the `fingerprint` of its task"),
      (std::string, number, "of the stay, as written"),
      (std::string, code, "its first validation error, or why it failed"),
      (TimeMs, arrived_ms, "time of the task's newest fact"));
  RECORD(Out, (std::vector<Row>, stays, "the oldest first"));
};

struct CloseRejectedStay {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/rejected-stays/*/close",
      .summary = "Takes a stay off that list: its reported bill is right, or it needs none.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
  };
  RECORD(In, (Hash, id, "as in that list", .place = Place::path));
  RECORD(Out, (std::string, number, "of the stay, as written"));
};

}  // namespace baolian::node::v1
