/// The routes of what waits for staff (docs/spec/tasks.md).
#pragma once

#include "node/runtime/api/typed_route.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node::v1 {

/// The member `accept` of a request that can stop for a person.
#define ACCEPT_INPUT \
  INPUT(accept, "the `fingerprint` of the refusal, once a person has seen its facts")

RECORD(ListedTask,
    (std::string, id, "kind and subject"),
    (std::string, kind, "such as `order_unknown`"),
    (Hash, subject, "the id of its stay, claim, order or message; zeros: the whole node"),
    (std::string, label, "how staff know the subject, such as a stay's number"),
    (std::string, summary, "what is the matter, in English"),
    (std::vector<Held>, holds, "what waits for it"));

struct ShownTask {
  static constexpr std::string_view kSchema = "Task";
  ListedTask task = {};
  std::vector<TaskFact> facts = {};
  std::vector<std::string> choices = {};
  Hash fingerprint = {};
  std::string currency = {};

  FIELDS(ShownTask){
      INLINE_FIELDS(task),
      FIELD(facts, kAnyLength, "what a person must see before the answer"),
      FIELD(choices, kAnyLength, "empty: it takes no answer, and ends with its cause"),
      FIELD(fingerprint, "of these facts, for `accept`"),
      FIELD(currency, kAnyLength, "ISO 4217"),
  };
};

struct ListTasks {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/tasks",
      .summary = "The open tasks of the user's roles.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  struct In {
    std::string kind = {};
    std::string without = {};
    std::string after = {};
    std::uint64_t limit = 100;

    FIELDS(In){
        INPUT(kind, "only this kind"),
        INPUT(without, "kinds to leave out, with commas", .max = 1000),
        INPUT(after, "`next` of the page before"),
        INPUT(limit, "rows; default 100", .is_positive = true, .max = 1000),
    };
  };
  RECORD(Out,
      (std::vector<ListedTask>, tasks, "by kind"),
      (std::optional<std::string>, next, "for `after`; null on the last page"));
};

struct ShowTask {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/tasks/*",
      .summary = "The facts and choices of an open task.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string, task, "its id; eight digits of the subject suffice", .place = Place::path));
  using Out = ShownTask;
};

struct AnswerTask {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/tasks/*/answer",
      .summary = "Answers a task, if its facts are still those that were shown.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string, task, "its id", .place = Place::path),
      (Hash, accept, "its `fingerprint`", .is_required = true),
      (std::string, choice, "one of its `choices`; needed if it has several", .max = 64),
      (std::string, note, "the reason, for later readers", .max = 1000));
  RECORD(Out,
      (std::string, id, "of the task"),
      (std::string, choice, "that counts"),
      (MemberId, member, "who answered first"),
      (TimeMs, at_ms, "when"));
};

}  // namespace baolian::node::v1
