/// An authority asks all institutions about a person (docs/spec/person-answer.md).
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "crypto/pedersen.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node {

enum class QuestionTopic : std::uint8_t {
  other,
  audit,
  own,
  cover,
  preview,
  policies,
  consents,
  claims,
  letters,
  records,
  stays,
  phones,
  staff_log,
};
constexpr auto enum_names(QuestionTopic) {
  return std::to_array<std::string_view>({"other", "audit", "own", "cover", "preview", "policies",
                                          "consents", "claims", "letters", "records", "stays",
                                          "phones", "staff_log"});
}

struct AskedQuestion {
  TimeMs at{};
  MemberId member{};
  QuestionTopic topic{};
  Height height{};
  std::uint32_t leaf = 0;

  FIELDS(AskedQuestion){
      FIELD(at, "ms"),
      FIELD(member, "who asked"),
      FIELD(topic, "for what"),
      FIELD(height, "0: only the staff log has it"),
      FIELD(leaf, "in that block"),
  };
};

struct InquiryScope {
  Height height{};
  std::uint32_t leaf = 0;
  TimeMs from{};
  TimeMs to{};

  FIELDS(InquiryScope){
      FIELD(height, "of the recorded question"),
      FIELD(leaf, "of the recorded question"),
      FIELD(from, "of the period, ms"),
      FIELD(to, "of the period, ms"),
  };
};

/// What an institution knows of its records beyond the chain.
struct StatedBills {
  static constexpr std::uint32_t kRecordsMax = 10'000;
  bool is_whole = false;
  std::vector<RecordId> own{};
  std::vector<RecordId> misfiled{};
  std::vector<RecordId> in_doubt{};
  std::vector<RecordId> moved{};

  FIELDS(StatedBills){
      FIELD(is_whole, "it knows the persons of all its other bills"),
      FIELD(own, at_most(kRecordsMax), "of the person"),
      FIELD(misfiled, at_most(kRecordsMax), "reported under this number, but perhaps another's"),
      FIELD(in_doubt, at_most(kRecordsMax), "reversed bills that may be the person's"),
      FIELD(moved, at_most(kRecordsMax), "those of `own` that had another number at first"),
  };
};

struct PersonListRequest {
  Version<kPersonListRequest> version{};
  RequestId request{};
  InquiryScope scope{};
  std::uint16_t group = 0;
  GroupElement blinded{};

  FIELDS(PersonListRequest){
      FIELD(request, "names the reply"),
      FIELD(scope, "question and period"),
      FIELD(group, "of the person"),
      FIELD(blinded, "the number"),
  };
};

/// What a hospital's access logs may hide about any person, in the period.
struct LogGaps {
  bool has_late_accesses = false;
  bool has_unlinked_looks = false;

  FIELDS(LogGaps){
      FIELD(has_late_accesses, "lines of hours that the chain calls complete wait for a report"),
      FIELD(has_unlinked_looks, "staff read lines whose patient was unknown, or may be corrected"),
  };
};

struct PersonListReply {
  static constexpr std::uint32_t kPersonsMax = 8192;
  Version<kPersonListReply> version{};
  RequestId request{};
  bool is_answered = false;
  GroupElement evaluated{};
  std::vector<GroupElement> persons{};
  StatedBills bills{};
  bool has_lost_questions = false;
  LogGaps log_gaps{};

  FIELDS(PersonListReply){
      FIELD(request, "of the request"),
      FIELD(is_answered, "false: the rest says nothing"),
      FIELD(evaluated, "the blinded number under a new key"),
      FIELD(persons, at_most(kPersonsMax), "numbers under that key"),
      FIELD(bills, "the answer for all other persons"),
      FIELD(has_lost_questions, "in the period"),
      FIELD(log_gaps, "of its access logs"),
  };
};

struct PersonAnswerRequest {
  Version<kPersonAnswerRequest> version{};
  RequestId request{};
  InquiryScope scope{};
  std::string number{};

  FIELDS(PersonAnswerRequest){
      FIELD(request, "names the reply"),
      FIELD(scope, "question and period"),
      FIELD(number, between(1, 128), "normalized"),
  };
};

struct PersonAnswerReply {
  static constexpr std::uint32_t kQuestionsMax = 2000;
  Version<kPersonAnswerReply> version{};
  RequestId request{};
  bool is_answered = false;
  StatedBills bills{};
  std::vector<AskedQuestion> questions{};
  bool has_more = false;

  FIELDS(PersonAnswerReply){
      FIELD(request, "of the request"),
      FIELD(is_answered, "false: the rest says nothing"),
      FIELD(bills, "of the person"),
      FIELD(questions, at_most(kQuestionsMax), "the oldest first"),
      FIELD(has_more, "further questions follow"),
  };
};

bool is_active_authority(const Services& services, const InstitutionId& id);
inline constexpr Call<PersonListRequest, PersonListReply> kPersonListCall{
    {.callers = is_active_authority,
     .timeout_ms = 5'000,
     .needs_only_connection = true,
     .in_upgrade_mode = true}};
inline constexpr Call<PersonAnswerRequest, PersonAnswerReply> kPersonAnswerCall{
    {.callers = is_active_authority,
     .timeout_ms = 8'000,
     .needs_only_connection = true,
     .in_upgrade_mode = true}};

}  // namespace baolian::node
