/// Indexes by the group of a person (docs/spec/person-answer.md). They point to rows that have the
/// ID number, and follow from those.
#pragma once

#include <optional>
#include <string_view>
#include <utility>

#include "crypto/hash.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Requires: a normalized number.
inline std::uint16_t group_of_person(std::string_view number) {
  const Hash hash = crypto::digest({as_bytes("person group"), as_bytes(number)});
  return static_cast<std::uint16_t>(read_big_endian(hash.view().first(2)) >> 6U);
}

/// Of stays whose person the node had lost when it indexed them. A restore can bring it back.
inline constexpr std::uint16_t kUnknownGroup = 0xFFFF;

using GroupKey = std::pair<Salt, Salt>;
inline Salt key_of_group(const NodeKeys& keys, std::uint16_t group) {
  return keys.keyed_hash("person group", encode(group));
}
/// A stolen disk shows neither the group nor what the row points to.
inline GroupKey key_in_group(const NodeKeys& keys, std::uint16_t group, BytesView row) {
  return {key_of_group(keys, group), keys.keyed_hash("row of group", row)};
}

struct QuestionPlace {
  Version<1> version{};
  TimeMs at{};
  MemberId member{};
  Height height{};
  std::uint64_t index = 0;
  Commitment query{};

  FIELDS(QuestionPlace){
      FIELD(at, "ms"),
      FIELD(member, "who asked"),
      FIELD(height, "0: it is in the staff log"),
      FIELD(index, "leaf, or number in the staff log"),
      FIELD(query, "key of kAuditQuestions"),
  };
};

struct QuestionCursor {
  Version<1> version{};
  std::uint64_t on_chain = 0;
  std::uint64_t in_staff_log = 0;
  TimeMs last_entry{};
  TimeMs lost_from{UINT64_MAX};
  TimeMs lost_to{};

  FIELDS(QuestionCursor){
      FIELD(on_chain, "next entry of the institution's list of reads"),
      FIELD(in_staff_log, "next entry"),
      FIELD(last_entry, "time of the one before; a restore can replace it"),
      FIELD(lost_from, "first time with an unknown question"),
      FIELD(lost_to, "last such time"),
  };
};

inline constexpr Table<GroupKey, EncounterId> kStaysOfGroups{89, "stays_of_groups",
                                                             TableClass::index};
inline constexpr Table<GroupKey, QuestionPlace> kQuestionsOfGroups{90, "questions_of_groups",
                                                                   TableClass::index};
inline constexpr Table<Height, QuestionCursor> kQuestionCursor{91, "question_cursor",
                                                               TableClass::index};

}  // namespace baolian::node
