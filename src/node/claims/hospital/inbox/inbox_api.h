/// The route of a hospital's inbox (docs/spec/counter.md).
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

/// The member `bill_version` of a request that sends a bill.
#define BILL_VERSION_INPUT \
  INPUT(bill_version, "the reported version that it replaces; `request_conflict` for another one")

struct StayOfMessage {
  std::string number = {};
  std::optional<EncounterId> stay = {};
  std::string state = {};
  std::string code = {};

  FIELDS(StayOfMessage){
      FIELD(number, kAnyLength, "of the stay, as written; empty if it cannot be read"),
      OMITTED_FIELD(stay, "its id, if it is reported"),
      SHAPED_FIELD(state, "'draft'|'waiting'|'reported'|'outdated'|'refused'",
                   "of this message's version; reported: also a cancellation without a report"),
      FIELD(code, kAnyLength, "why it is refused; otherwise empty"),
  };
};

struct ListedMessage {
  Hash id = {};
  TimeMs arrived_ms = {};
  MemberId sender = {};
  std::string route = {};
  std::vector<StayOfMessage> stays = {};

  FIELDS(ListedMessage){
      FIELD(id, "the same for a repetition"),
      FIELD(arrived_ms, "the first time"),
      FIELD(sender, "zeros: not known"),
      SHAPED_FIELD(route, "'discharge'|'settle'|'draft'|'reverse'", "on which it came"),
      FIELD(stays, kAnyLength, "of its file"),
  };
};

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
  struct Out {
    std::vector<ListedMessage> messages = {};
    std::optional<Hash> next = {};

    FIELDS(Out){
        FIELD(messages, kAnyLength, "the newest first"),
        FIELD(next, "for `after`; null on the last page"),
    };
  };
};

}  // namespace baolian::node::v1
