/// The routes of risk rules and flags (docs/guides/risk.md).
#pragma once

#include "formats/input/risk/rules_file.h"
#include "node/risk/flag.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct RulesSummary {
  std::uint32_t rules_version = 0;
  std::string name_zh = {};
  std::string name_en = {};
  std::uint64_t rule_count = 0;
  std::optional<TimeMs> published_ms = {};
  bool runs = true;
  bool may_stop = true;

  FIELDS(RulesSummary){
      FIELD(rules_version, "0: the default rules"),
      FIELD(name_zh, kAnyLength, "of the rules"),
      FIELD(name_en, kAnyLength, "the same in English"),
      FIELD(rule_count, "of this version"),
      FIELD(published_ms, "null for the default rules"),
      FIELD(runs, "always true"),
      FIELD(may_stop, "always true"),
  };
};

RECORD(RuleListInput,
    (std::string, name, "of the file, as the rules have it", .is_required = true, .max = 255),
    (std::string, text, "content of the file", .is_required = true,
     .max = input::kRuleFileBytesMax));

struct PublishRiskRules {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/risk/rules",
      /// After a mistake in the files, the earlier rules stay in force.
      .summary = "Replaces the risk rules of this institution.",
      .roles = {Role::compliance},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::string, rules, "content of the rules file", .is_required = true,
       .max = input::kRuleFileBytesMax),
      (std::vector<RuleListInput>, lists, "the lists that it names"));
  using Out = RulesSummary;
};

struct GetRiskRules {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/risk/rules",
      .summary = "The risk rules with their lists.",
      .roles = {Role::compliance, Role::claims_adjuster},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  struct In {
    bool only_public = false;
    std::optional<std::uint64_t> rules_version = {};

    FIELDS(In){
        NAMED_INPUT("public", only_public, "only the rules that hospitals may know", ),
        INPUT(rules_version, "default: the one in force", .max = UINT32_MAX),
    };
  };
  RECORD(Out,
      (Inline<RulesSummary>, summary, ""),
      (Inline<input::RuleFiles>, files, ""));
};

/// Of a flag on a bill it has no person, rule, item or amount.
struct ListedFlag {
  FlagId flag = {};
  FlagTopic topic = FlagTopic::bill;
  risk::Act act = risk::Act::mark;
  FlagState state = FlagState::open;
  TimeMs opened_ms = {};
  TimeMs due_ms = {};
  bool overdue = false;
  bool awaits_correction = false;
  std::optional<ClaimId> claim = {};
  std::optional<std::string> hospital_name = {};
  std::optional<std::string> rule = {};
  std::optional<MemberId> member = {};
  std::optional<std::string> login = {};
  std::optional<std::string> member_name = {};
  std::optional<std::string> day = {};
  std::optional<TimeMs> closed_ms = {};
  std::optional<MemberId> closed_by = {};
  std::optional<std::string> closed_by_name = {};

  FIELDS(ListedFlag){
      FIELD(flag, "its id"),
      FIELD(topic, "what was flagged"),
      FIELD(act, "a stop holds the payment"),
      FIELD(state, "open, or the result"),
      FIELD(opened_ms, "when the node found it"),
      FIELD(due_ms, "it should be reviewed by then"),
      FIELD(overdue, "it is open after that time"),
      FIELD(awaits_correction, "a confirmed mark on a bill that the hospital can still correct"),
      OMITTED_FIELD(claim, "of a bill"),
      OMITTED_FIELD(hospital_name, "of a bill"),
      OMITTED_FIELD(rule, "its id; a list leaves it out for a bill"),
      OMITTED_FIELD(member, "whose accesses or forms were flagged"),
      OMITTED_FIELD(login, "the same in an access log"),
      OMITTED_FIELD(member_name, "the name, or else the login or the first digits of the id"),
      OMITTED_FIELD(day, "on which the accesses began"),
      OMITTED_FIELD(closed_ms, "when it was closed"),
      OMITTED_FIELD(closed_by, "missing if it was closed automatically"),
      OMITTED_FIELD(closed_by_name, "the name, or else the first digits of the id"),
  };
};

enum class FlagChoice : std::uint8_t { waiting = 1, open, confirmed, unfounded, all };
constexpr auto enum_names(FlagChoice) {
  return std::to_array<std::string_view>({"", "waiting", "open", "confirmed", "unfounded", "all"});
}

struct ListFlags {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/risk/flags",
      /// Waiting and open flags come as stops, emergencies and marks, each by deadline.
      .summary = "The flags; for an adjuster only those on bills.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  struct In {
    FlagChoice state = FlagChoice::waiting;
    std::uint64_t limit = 100;
    std::optional<std::string> after = {};

    FIELDS(In){
        INPUT(state, "default waiting: open flags, and marks that await a correction"),
        INPUT(limit, "rows of a page; default 100, at most 1000", .is_positive = true),
        INPUT(after, "`next` of the page before"),
    };
  };
  RECORD(Out,
      (std::vector<ListedFlag>, flags, "of this page"),
      (std::optional<std::string>, next, "`after` of the next page; null at the end"),
      (RulesSummary, rules, "in force"));
};

/// Why a member cannot close a flag.
enum class ClosingBar : std::uint8_t { closed = 1, stop, role, own, enrolled };
constexpr auto enum_names(ClosingBar) {
  return std::to_array<std::string_view>({"", "closed", "stop", "role", "own", "enrolled"});
}

RECORD(FlagAmounts,
    (std::uint64_t, in_doubt_fen, "the part of the bill that is in question"),
    (std::uint64_t, at_risk_fen, "at most what the decision would add to the payout"),
    (std::uint64_t, saved_fen, "what the stay was paid less after the stop"),
    (std::string, currency, "ISO 4217"));

RECORD(FlagAccesses,
    (std::uint64_t, count, "of persons, forms, bills or emergency accesses"),
    (TimeMs, from_ms, "the first access"),
    (TimeMs, to_ms, "the last access"),
    (std::uint64_t, persons_to_notify, "how many get a notice if the flag is confirmed"),
    (std::vector<RecordId>, records, "opened in an emergency"),
    (std::vector<FlaggedAct>, accesses, "the first 1,000; of an emergency, the first one"));

struct ShowFlag {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/risk/flags/*",
      .summary = "What a rule found.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::string, flag, "its id, or at least 8 first digits", .place = Place::path));
  RECORD(Out,
      (Inline<ListedFlag>, listed, ""),
      (std::uint32_t, rules_version, "that has the rule; 0: the default rules"),
      (std::string, sentence_zh, "what the rule found"),
      (std::string, sentence_en, "the same in English"),
      (Inline<std::optional<FlagAmounts>>, amounts, ""),
      (Omitted<ClaimId>, other_claim, "of a readmission"),
      (Inline<std::optional<FlagAccesses>>, accesses, ""),
      (Omitted<std::string>, emergency_reason, "as the doctor stated it"),
      (std::string, closing_reason, "as entered; may be empty"),
      (std::optional<ClosingBar>, cannot_close,
       "why this user cannot close it; null: the user can"),
      (Height, access_height, "the block that records this access; 0: the staff log does"));
};

enum class FlagResult : std::uint8_t { confirmed = 1, unfounded };
constexpr auto enum_names(FlagResult) {
  return std::to_array<std::string_view>({"", "confirmed", "unfounded"});
}

struct CloseFlag {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/risk/flags/*/close",
      .summary = "Closes a mark: an adjuster one on a bill, a compliance officer any other.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::string, flag, "its id, or at least 8 first digits", .place = Place::path),
      (std::optional<FlagResult>, result, "confirmed: the bill or the access was wrong",
       .is_required = true),
      (std::string, reason, "in words", .is_required = true, .max = 1024),
      (std::optional<std::uint64_t>, count,
       "as it was shown; a flag on staff with another count stays open"));
  RECORD(Out,
      (Inline<ListedFlag>, listed, ""),
      (std::uint64_t, persons_to_notify, "how many get a notice"));
};

RECORD(FlagCounts,
    (std::uint64_t, flags, "opened in the month"),
    (std::uint64_t, stops, "among them"),
    (std::uint64_t, open, "among them, today"),
    (std::uint64_t, confirmed, "the same"),
    (std::uint64_t, unfounded, "the same"),
    (std::optional<std::uint64_t>, confirmed_percent,
     "of the reviewed flags; null if there is none"),
    (std::uint64_t, saved_fen, "by stops; a stay counts once in each row"));

RECORD(FlagsOfRule,
    (std::string, rule, "its id"),
    (Inline<FlagCounts>, counts, ""),
    (std::uint64_t, not_checked, "bills for which it lacked a fact"));

RECORD(FlagsOfHospital,
    (InstitutionId, hospital, "that reported the bills"),
    (std::string, name, "of the hospital"),
    (Inline<FlagCounts>, counts, ""));

RECORD(FlagsOfMember,
    (std::optional<MemberId>, member, "who closed the flags; null: closed automatically"),
    (std::string, name, "of the user, or else the first digits of the id"),
    (Inline<FlagCounts>, counts, ""));

struct GetRiskReport {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/risk/report",
      .summary = "The flags of a month and their results.",
      .roles = {Role::compliance},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::optional<std::string>, month, "such as 2026-12; default: this month"));
  RECORD(Out,
      (std::string, month, "of the report"),
      (std::string, currency, "ISO 4217"),
      (FlagCounts, total, "all flags"),
      (std::vector<FlagsOfRule>, by_rule, "most flags first"),
      (std::vector<FlagsOfHospital>, by_hospital, "flags on bills"),
      (std::vector<FlagsOfMember>, by_member, "closed flags"),
      (std::uint64_t, bills, "stays whose bill came before the rules in the month"),
      (std::uint64_t, not_checked, "those for which at least one rule lacked a fact"),
      (std::uint64_t, duplicates, "those that were stopped as probable duplicates"),
      (std::vector<std::string>, days_without_blocks, "the check of staff lacked their blocks"));
};

}  // namespace baolian::node::v1
