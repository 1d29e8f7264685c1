/// A flag: something that a rule found, and that a person has to look at (docs/spec/risk.md).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/types.h"
#include "core/codec.h"
#include "risk/finding.h"

namespace baolian::node {

/// It is a key of the store, so an id that depends on a person needs a hash under a key.
using FlagId = Hash;

inline constexpr std::uint64_t kFlagDueMs = 30 * 86'400'000ULL;
inline constexpr std::uint64_t kEmergencyFlagDueMs = 7 * 86'400'000ULL;

enum class FlagTopic : std::uint8_t { bill = 1, staff = 2, emergency = 3 };
constexpr auto enum_names(FlagTopic) {
  return std::to_array<std::string_view>({"", "bill", "staff", "emergency"});
}

enum class FlagState : std::uint8_t { open = 1, confirmed = 2, unfounded = 3 };
constexpr auto enum_names(FlagState) {
  return std::to_array<std::string_view>({"", "open", "confirmed", "unfounded"});
}

/// A claim that a stop has kept from the program.
struct StoppedClaim {
  ClaimId claim{};
  std::uint16_t from_decision = 0;
  std::uint64_t grant = 0;
  std::uint64_t expense = 0;

  FIELDS(StoppedClaim){
      FIELD(claim, "its id"),
      FIELD(from_decision, "number of its next decision when it was stopped"),
      FIELD(grant, "that the program would have given then, minor units"),
      FIELD(expense, "that the program would count for the newest stopped version"),
  };
};

/// A version of a stopped bill, with which each correction is compared.
struct FlaggedVersion {
  contracts::RecordRef record{};
  risk::Finding finding{};
  std::uint32_t rules_version = 0;

  FIELDS(FlaggedVersion){
      FIELD(record, "the version of the bill"),
      FIELD(finding, "what the rule found in it"),
      FIELD(rules_version, "under which it did"),
  };
};

struct FlaggedBill {
  EncounterId stay{};
  contracts::RecordRef record{};
  InstitutionId hospital{};
  ClaimId claim{};
  risk::Finding finding{};
  std::uint64_t at_risk = 0;
  std::uint64_t saved = 0;
  std::optional<ClaimId> other_claim{};
  std::uint32_t last_version = 0;
  std::vector<StoppedClaim> stopped{};
  std::vector<FlaggedVersion> versions{};

  FIELDS(FlaggedBill){
      FIELD(stay, "of the bill"),
      FIELD(record, "the version of the bill to which `finding` refers"),
      FIELD(hospital, "that reported the stay"),
      FIELD(claim, "the first claim of the stay that got the flag"),
      FIELD(finding, "numbers and places of items"),
      FIELD(at_risk, "minor units"),
      FIELD(saved, "what the stay was paid less; of several stops, a report counts the highest"),
      FIELD(other_claim, "of a readmission"),
      FIELD(last_version, "the newest version of the bill to which the flag applies"),
      FIELD(stopped, at_most(65'536), "the claims that it holds or held"),
      FIELD(versions, at_most(65'536), "all flagged since the stop; empty: only `record`"),
  };
};

inline constexpr std::uint32_t kFlaggedActsMax = 1000;

struct FlaggedAct {
  TimeMs time_ms{};
  std::string person{};

  FIELDS(FlaggedAct){
      FIELD(time_ms, "of the access or the form"),
      FIELD(person, at_most(256), "the person's number; empty: not known"),
  };
};

struct FlaggedStaff {
  std::optional<MemberId> member{};
  std::string login{};
  std::string name{};
  std::uint32_t day = 0;
  TimeMs from{};
  TimeMs to{};
  std::uint32_t count = 0;
  std::vector<std::string> persons{};
  bool is_notified = false;
  std::string sentence_zh{};
  std::string sentence_en{};
  std::string reason{};
  std::vector<RecordId> records{};
  std::vector<FlaggedAct> acts{};

  FIELDS(FlaggedStaff){
      FIELD(member, "none: a login that is no member"),
      FIELD(login, at_most(1024), "in an access log; empty: none"),
      FIELD(name, at_most(1024), "from the list of staff; empty: not known"),
      FIELD(day, "civil day on which the accesses began"),
      FIELD(from, "first access"),
      FIELD(to, "last access"),
      FIELD(count, "of persons, forms, bills or emergency accesses"),
      FIELD(persons, list_of_bytes(1'000'000, 256), "distinct numbers: who is told if confirmed"),
      FIELD(is_notified, "the notices improper_access are posted"),
      FIELD(sentence_zh, at_most(8192), "what the rule found; empty for an emergency"),
      FIELD(sentence_en, at_most(8192), "the same"),
      FIELD(reason, at_most(65'536), "of an emergency, as the doctor stated it"),
      FIELD(records, at_most(100'000), "opened in an emergency"),
      FIELD(acts, at_most(kFlaggedActsMax), "the first ones that a rule on staff counted"),
  };
};

struct Flag {
  Version<1> version{};
  FlagId id{};
  FlagTopic topic = FlagTopic::bill;
  std::string rule{};
  std::uint32_t rules_version = 0;
  bool is_stop = false;
  FlagState state = FlagState::open;
  TimeMs opened_at{};
  TimeMs due_at{};
  TimeMs closed_at{};
  std::optional<MemberId> closed_by{};
  std::string closing_reason{};
  std::optional<FlaggedBill> bill{};
  std::optional<FlaggedStaff> staff{};

  FIELDS(Flag){
      FIELD(id, "follows from what was flagged"),
      FIELD(topic, "what was flagged"),
      FIELD(rule, at_most(256), "id of the rule, or `sample`, or `emergency`"),
      FIELD(rules_version, "0: the default rules"),
      FIELD(is_stop, "false: a mark"),
      FIELD(state, "open, or the result"),
      FIELD(opened_at, "civil time, ms"),
      FIELD(due_at, "a person should have looked by then"),
      FIELD(closed_at, "0 while open"),
      FIELD(closed_by, "none: open, or closed by the program"),
      FIELD(closing_reason, at_most(4096), "as entered"),
      FIELD(bill, "for the topic bill"),
      FIELD(staff, "for the other topics"),
  };
};

/// What the month's report counts of a stay, besides its flags.
struct CheckedStay {
  Version<1> version{};
  std::vector<std::string> not_checked{};
  bool is_duplicate = false;

  FIELDS(CheckedStay){
      FIELD(not_checked, list_of_bytes(65'536, 256), "rules that lacked a fact"),
      FIELD(is_duplicate, "it was stopped as a probable duplicate"),
  };
};

}  // namespace baolian::node
