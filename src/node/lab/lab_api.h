/// The routes of the data laboratory.
#pragma once

#include "contracts/adjudication/explain.h"
#include "node/lab/answer_chart.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

enum class LabState : std::uint8_t {
  open = 1,
  approved,
  reading,
  publishing,
  answered,
  refused,
  ended
};
constexpr auto enum_names(LabState) {
  return std::to_array<std::string_view>(
      {"", "open", "approved", "reading", "publishing", "answered", "refused", "ended"});
}

struct LabQuestion {
  CatalogId question{};
  lab::Question choices{};
  InstitutionId asker{};
  std::string asker_name{};
  TimeMs asked_ms{};
  std::uint32_t cost_hundredths = 0;
  LabState state = LabState::open;
  bool may_approve = false;
  std::optional<unsigned> percent_read{};
  std::optional<std::string> error{};
  std::optional<std::string> refused{};
  std::optional<TimeMs> answered_ms{};

  FIELDS(LabQuestion){
      FIELD(question, "its id"),
      FIELD(choices, "what is asked"),
      FIELD(asker, "an institution"),
      FIELD(asker_name, kAnyLength, "its name"),
      FIELD(asked_ms, "block time"),
      FIELD(cost_hundredths, "what an answer takes of the year's budget"),
      FIELD(state, "only the bureau's node knows approved, reading and publishing"),
      FIELD(may_approve, "the caller can approve or refuse it now"),
      FIELD(percent_read, "of the year's file"),
      FIELD(error, kAnyLength,
            "why the last approval gave no answer; only for the bureau's data officers"),
      FIELD(refused, kAnyLength, "the bureau's reason"),
      FIELD(answered_ms, "block time of the answer or refusal"),
  };
};

RECORD(LabYear,
    (std::uint64_t, year, "of the bills"),
    (std::uint64_t, spent_hundredths, "with the unknown files"),
    (std::uint64_t, left_hundredths, "of the budget"));

RECORD(LabBureau,
    (InstitutionId, bureau, "its id"),
    (std::string, name, "its name"),
    (std::uint32_t, budget_hundredths, "of each year"),
    (std::uint64_t, unknown_files, "its files that this node lacks; each costs 200 in every year"),
    (std::vector<LabYear>, years, "the last year, and each one with an answer"));

RECORD(LabDimension,
    (lab::Dimension, dimension, "a value of 'by'"),
    (lab::Label, title, "for people"),
    (std::uint64_t, cells, "county has one more for each name"),
    (bool, is_sum, "a question has at most one of these"),
    (bool, allows_fine, "the noise fine; 'only' never allows it"));

RECORD(LabNoise,
    (lab::Noise, noise, "its name"),
    (std::uint32_t, cost_hundredths, "of one answer"),
    (std::uint32_t, deviation_hundredths, "standard deviation of one count"));

struct LabAllowed {
  std::uint64_t first_year = lab::kFirstYear;
  std::uint64_t last_year = 0;
  std::uint64_t dimensions_max = lab::kDimensionsMax;
  std::uint64_t cells_max = lab::kCellsMax;
  std::uint64_t counties_max = lab::kCountiesMax;
  std::vector<LabDimension> dimensions{};
  std::vector<LabNoise> noises{};

  FIELDS(LabAllowed){
      FIELD(first_year, "of a question"),
      FIELD(last_year, "the newest that is over"),
      FIELD(dimensions_max, "of a question"),
      FIELD(cells_max, "the product of its dimensions' cells"),
      FIELD(counties_max, "names"),
      FIELD(dimensions, kAnyLength, "all"),
      FIELD(noises, kAnyLength, "all"),
  };
};

struct ListLabQuestions {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/lab/questions",
      .summary = "The laboratory's questions, its budgets and the allowed choices.",
      .roles = kAnyMember,
      .retry = Retry::runs_again};
  RECORD(In, (std::optional<std::uint64_t>, year, "only questions about this year"));
  RECORD(Out,
      (std::vector<LabQuestion>, questions, "the newest first"),
      (std::uint64_t, left_out, "questions beyond 20 open and 20 ended ones of an institution"),
      (std::vector<LabBureau>, bureaus, "with their budgets"),
      (LabAllowed, allowed, "the choices of a question"),
      (bool, may_ask, "by the caller's roles and the institution"));
};

struct AskLab {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/lab/questions",
      .summary = "Asks a bureau how many persons are in each cell of a table.",
      .roles = {Role::data_officer, Role::claims_adjuster},
      .retry = Retry::by_operation};
  RECORD(In,
      (Inline<lab::Question>, choices, ""),
      (bool, again, "also if the same is open or answered"));
  RECORD(Out,
      (Inline<LabQuestion>, question, ""),
      (bool, is_new, "false: this is an earlier question with the same choices"),
      (std::uint64_t, left_hundredths, "of the year's budget"));
};

struct ShowLabQuestion {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/lab/questions/*",
                                .summary = "A question, and its answer as table, chart and bills.",
                                .roles = kAnyMember,
                                .retry = Retry::runs_again};
  RECORD(In,
      (std::string, question, "its id, or the first digits", .place = Place::path),
      (std::optional<contracts::Language>, language, "adds csv and chart_svg"),
      (Inline<lab::ChartChoices>, chart, ""));
  RECORD(Out,
      (Inline<LabQuestion>, question, ""),
      (std::vector<lab::Label>, doubts,
       "what an approval must accept; only if the caller can approve"),
      (std::optional<Hash>, fingerprint, "of the warnings, for `accept`; null without any"),
      (std::optional<lab::AnswerTable>, table, "if it is answered"),
      (std::optional<lab::AnswerBills>, bills, "of an answer by one amount, with or without age"),
      (Omitted<std::string>, csv, "the table as a file"),
      (Omitted<std::string>, chart_svg, "the chart as a file"));
};

struct ApproveLabQuestion {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/lab/questions/*/approval",
      .summary = "A person of the asked bureau approves or refuses a question.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer};
  struct In {
    std::string question = {};
    std::optional<std::string> refuse = {};
    std::optional<Hash> accept = {};
    std::string total = {};
    std::string paid_by_basic = {};
    std::string class_c = {};
    FIELDS(In){
        INPUT(question, "its id, or the first digits", .place = Place::path),
        INPUT(refuse, "the reason; all institutions can read it"),
        ACCEPT_INPUT,
        INPUT(total, "control total: the year's sum in the accounts, in yuan", .max = 64),
        INPUT(paid_by_basic, "control total: the year's sum in the accounts, in yuan", .max = 64),
        INPUT(class_c, "control total: the year's sum in the accounts, in yuan", .max = 64),
    };
  };
  RECORD(Out,
      (CatalogId, question, "its id; the question shows the progress"),
      (lab::Question, choices, "what is asked"));
};

}  // namespace baolian::node::v1
