/// The routes with which a data officer asks for an erasure, and an auditor for its state.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/types.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

/// docs/spec/erasure.md explains the values of these enums.
enum class ErasureStep : std::uint8_t { not_asked = 1, waits, stopped, sent, cancelled, erased };
constexpr auto enum_names(ErasureStep) {
  return std::to_array<std::string_view>(
      {"", "not_asked", "waits", "stopped", "sent", "cancelled", "erased"});
}

enum class ErasureReason : std::uint8_t {
  notice = 1,
  objection,
  in_use,
  restore,
  doubtful,
  officer,
  custodian,
  counter
};
constexpr auto enum_names(ErasureReason) {
  return std::to_array<std::string_view>({"", "notice", "objection", "in_use", "restore",
                                          "doubtful", "officer", "custodian", "counter"});
}

enum class CopyState : std::uint8_t { destroyed = 1, kept, waits, overdue, unconfirmed };
constexpr auto enum_names(CopyState) {
  return std::to_array<std::string_view>(
      {"", "destroyed", "kept", "waits", "overdue", "unconfirmed"});
}

enum class ErasureGap : std::uint8_t {
  other_custodians = 1,
  bills_without_claim,
  lost_keys,
  lost_rows,
  lost_blocks,
};
constexpr auto enum_names(ErasureGap) {
  return std::to_array<std::string_view>(
      {"", "other_custodians", "bills_without_claim", "lost_keys", "lost_rows", "lost_blocks"});
}

struct ErasedCopy {
  InstitutionId institution{};
  std::string institution_name{};
  bool has_left = false;
  CopyState state = CopyState::waits;
  std::optional<std::string> kept_until{};
  std::optional<TimeMs> answered_ms{};

  FIELDS(ErasedCopy){
      FIELD(institution, "the custodian, or who got a copy"),
      FIELD(institution_name, kAnyLength, "its name"),
      FIELD(has_left, "it was suspended or removed, so it cannot answer"),
      FIELD(state, "unconfirmed: a copy was sent, and its arrival was never confirmed"),
      FIELD(kept_until, kAnyLength, "the day that it named"),
      FIELD(answered_ms, "time of its newest receipt"),
  };
};

struct ErasureOfRecord {
  static constexpr std::string_view kSchema = "ErasureOfRecord";
  RecordId record{};
  std::optional<RecordId> source_of{};
  InstitutionId custodian{};
  std::string custodian_name{};
  contracts::RecordClass record_class = contracts::RecordClass::document;
  TimeMs registered_ms{};
  bool lacks_claim = false;
  bool can_ask = false;
  ErasureStep state = ErasureStep::not_asked;
  std::optional<ErasureReason> reason{};
  std::optional<TimeMs> not_before_ms{};
  std::optional<std::string> form{};
  std::optional<TimeMs> erased_ms{};
  std::vector<ErasedCopy> copies{};
  std::optional<std::string> stay_number{};
  std::optional<std::string> admitted{};
  std::optional<std::string> discharged{};

  FIELDS(ErasureOfRecord){
      FIELD(record, "its id"),
      FIELD(source_of, "the bill with which this source document is erased"),
      FIELD(custodian, "who registered it"),
      FIELD(custodian_name, kAnyLength, "its name"),
      FIELD(record_class, "coarse class"),
      FIELD(registered_ms, "time of its first version"),
      FIELD(lacks_claim, "a bill without a claim; after its erasure it can never get one"),
      FIELD(can_ask, "this institution can take a request for it now"),
      FIELD(state, "of this node's task; sent: the outcome is not known yet"),
      FIELD(reason, "why it waits or has stopped, or would"),
      FIELD(not_before_ms, "the node sends the erasure within a day after this time"),
      FIELD(form, kAnyLength,
            "number of the request's form; for an erased record, only if that request erased it"),
      FIELD(erased_ms, "block time of the erasure"),
      FIELD(copies, kAnyLength, "of an erased record, the custodian's first"),
      OMITTED_FIELD(stay_number,
                    "of a bill that is not erased, in a person's list at its hospital"),
      OMITTED_FIELD(admitted, "civil date, with `stay_number`"),
      OMITTED_FIELD(discharged, "the same"),
  };
};

RECORD(ErasureList,
    (std::vector<ErasureOfRecord>, records, "source documents follow their bill"),
    (std::vector<ErasureGap>, left_out, "what the list may lack"),
    (std::uint64_t, drafts, "the person's bills that this node keeps for its counter"));

RECORD(HeldDestruction,
    (RecordId, record, "an erased record"),
    (std::string, doubt, "other_person, still_needed, other_reports or other_nodes"));

struct EraseRecords {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/records/erase",
      .summary = "Checks, takes or cancels a person's request for the erasure of records.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer};
  RECORD(In,
      (std::optional<PersonInput>, person, "whose records; only confirm_destruction needs none"),
      (std::string, form, "number of the signed form; a request needs it", .max = 128),
      (std::optional<std::vector<RecordId>>, records,
       "only these; without it, the drafts and all without a warning"),
      (bool, check, "only list the records"),
      (bool, cancel, "drop the tasks that are not done"),
      (std::string, confirm_destruction, "the warning about `records` that the caller has decided",
       .max = 32),
      (bool, only_drafts, "delete the drafts, and ask for no record"));
  RECORD(Out,
      (Inline<ErasureList>, list, ""),
      (std::uint64_t, changed, "tasks that were stored, cancelled or confirmed"),
      (std::uint64_t, deleted_drafts, "by this request"));
};

struct AuditErasure {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/erasure",
      .summary = "Lists the erasures of a person, or else those that are stopped or overdue.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  RECORD(In,
      (std::optional<PersonInput>, person, "whose records"),
      (std::optional<RecordId>, after, "without a person: `next` of the previous page"),
      (bool, only_held, "without a person: answer only `held`"));
  RECORD(Out,
      (Inline<ErasureList>, list, ""),
      (std::optional<RecordId>, next, "the list goes on, also after an empty page"),
      (std::vector<HeldDestruction>, held,
       "first page without a person: destructions that wait for a data officer here"));
};

}  // namespace baolian::node::v1
