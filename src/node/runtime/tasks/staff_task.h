/// Whatever waits for staff. A task follows from the state; the node stores only the answers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

/// What the node does not do while a task is open.
enum class Held : std::uint8_t {
  report = 1,        ///< of a bill
  split,             ///< the counter's split is not complete
  countersignature,  ///< of a decision that pays more
  refund,            ///< at the counter
  decision,          ///< of an insurer's program
  bank_order,
  erasure,         ///< the sending of a request
  destruction,     ///< of a record
  region_account,  ///< with another region
};
constexpr auto enum_names(Held) {
  return std::to_array<std::string_view>({"", "report", "split", "countersignature", "refund",
                                          "decision", "bank_order", "erasure", "destruction",
                                          "region_account"});
}

/// One line of what a person sees before answering. It must not change with the clock alone,
/// because the fingerprint covers it.
struct TaskFact {
  std::string name = {};
  std::string text = {};
  std::optional<std::int64_t> fen = {};
  std::optional<TimeMs> at_ms = {};
  std::string choice = {};

  FIELDS(TaskFact){
      FIELD(name, at_most(64), "what the fact is, such as `total`"),
      FIELD(text, at_most(UINT32_MAX), "its value or an English sentence; may be empty"),
      FIELD(fen, "its amount"),
      FIELD(at_ms, "its time"),
      FIELD(choice, at_most(64), "the choice that it describes; empty: the whole task"),
  };
};

/// The subject of a task is the id of a stay, claim, order or message. Zeros: the whole node.
template <typename Id>
Hash as_subject(const Id& id) {
  return Hash::from(id.view());
}

struct StaffTask {
  std::string kind = {};
  Hash subject = {};
  /// How staff know the subject, such as a stay's number. Lists show it, so it is not medical.
  std::string label = {};
  std::vector<TaskFact> facts = {};
  /// Empty: the task has no answer, and ends with its cause.
  std::vector<std::string> choices = {"accept"};
  std::vector<Held> holds = {};
};

struct TaskAnswer {
  Version<1> version{};
  std::string kind = {};
  Hash fingerprint = {};
  Hash facts = {};
  std::string choice = {};
  std::string note = {};
  MemberId member = {};
  TimeMs at = {};

  FIELDS(TaskAnswer){
      FIELD(kind, at_most(64), "of the task"),
      FIELD(fingerprint, "that the member accepted"),
      FIELD(facts, "the same hash without the number of earlier answers"),
      FIELD(choice, at_most(64), "one of the task's"),
      FIELD(note, at_most(4096), "the member's words"),
      FIELD(member, "who answered"),
      FIELD(at, "when"),
  };
};

}  // namespace baolian::node
