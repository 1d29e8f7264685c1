/// What an insurer's node keeps of a letter to a person (correspondence/letter_store.h).
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/adjudication/explain.h"
#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

enum class HandoverBy : std::uint8_t { counter = 1, program = 2 };
constexpr auto enum_names(HandoverBy) {
  return std::array<std::string_view, 3>{"", "counter", "program"};
}

struct Handover {
  static constexpr std::string_view kTypeName = "Handover";
  HandoverBy by = HandoverBy::counter;
  InstitutionId place;  ///< institution of the counter
  MemberId member;      ///< the clerk; zeros: delivered by the program
  contracts::Language language{contracts::Language::zh};
  std::string form;   ///< number of the form that the person signed
  RequestId request;  ///< request id of claims.explained; zeros: not required
  TimeMs at;          ///< by the node's clock

  static constexpr auto fields() {
    return field_list(field("by", &Handover::by, "counter or program"),
                      field("place", &Handover::place, "whose counter"),
                      field("member", &Handover::member, "who stood there; zeros: a program"),
                      field("language", &Handover::language, "which text was given"),
                      field("form", &Handover::form, at_most(128), "paper that the person signed"),
                      field("request", &Handover::request, "id of claims.explained"),
                      field("at", &Handover::at, "by the node's clock, ms"));
  }
  friend bool operator==(const Handover&, const Handover&) = default;
};

/// Contains medical facts and identifies a person: stored only sealed.
struct Letter {
  static constexpr std::string_view kTypeName = "Letter";
  static constexpr std::uint32_t kTextBytesMax = 1024 * 1024 + 16 * 1024;
  Version<1> version;
  ClaimId claim;
  std::uint16_t number = 0;  ///< of the decision
  std::string person;        ///< person id
  TimeMs due;                ///< when the insurer must have delivered it; 0: not required
  bool asks_for_papers = false;
  std::string text_zh;
  std::string text_en;
  std::optional<Handover> handover;  ///< the latest attempt

  bool is_sent() const { return handover && handover->by == HandoverBy::program; }
  const std::string& text(contracts::Language language) const {
    return language == contracts::Language::en ? text_en : text_zh;
  }
  static constexpr auto fields() {
    return field_list(
        field("version", &Letter::version, "format version"),
        field("claim", &Letter::claim, "claim"),
        field("number", &Letter::number, "number of the decision"),
        field("person", &Letter::person, at_most(128), "person id"),
        field("due", &Letter::due, "by when it is owed, ms; 0 = not owed"),
        field("asks_for_papers", &Letter::asks_for_papers, "the claim waits for papers"),
        field("text_zh", &Letter::text_zh, at_most(kTextBytesMax), "in Chinese"),
        field("text_en", &Letter::text_en, at_most(kTextBytesMax), "in English"),
        field("handover", &Letter::handover, "the last one that was begun"));
  }
};

}  // namespace baolian::node
