/// What an insurer's node keeps of a letter to a person (persons/correspondence/letter_store.h).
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
  HandoverBy by = HandoverBy::counter;
  InstitutionId place;  ///< institution of the counter
  MemberId member;      ///< the clerk; zeros: delivered by the program
  contracts::Language language{contracts::Language::zh};
  std::string form;   ///< number of the form that the person signed
  RequestId request;  ///< request id of claims.explained; zeros: not required
  TimeMs at;          ///< by the node's clock

  FIELDS(Handover){
      FIELD(by, "counter or program"),
      FIELD(place, "whose counter"),
      FIELD(member, "who stood there; zeros: a program"),
      FIELD(language, "which text was given"),
      FIELD(form, at_most(128), "paper that the person signed"),
      FIELD(request, "id of claims.explained"),
      FIELD(at, "by the node's clock, ms"),
  };
};

struct LetterNumber {
  std::uint16_t number = 0;
  FIELDS(LetterNumber){FIELD(number, "number of the decision")};
};

/// Contains medical facts and identifies a person: stored only sealed.
struct Letter {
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
  FIELDS(Letter){
      FIELD(claim, "claim"),
      FIELD(number, "number of the decision"),
      FIELD(person, at_most(128), "person id"),
      FIELD(due, "by when it is owed, ms; 0 = not owed"),
      FIELD(asks_for_papers, "the claim waits for papers"),
      FIELD(text_zh, at_most(kTextBytesMax), "in Chinese"),
      FIELD(text_en, at_most(kTextBytesMax), "in English"),
      FIELD(handover, "the last one that was begun"),
  };
};

}  // namespace baolian::node
