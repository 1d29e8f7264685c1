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

struct LabYear {
  std::uint64_t year = 0;
  std::uint64_t spent_hundredths = 0;
  std::uint64_t left_hundredths = 0;

  FIELDS(LabYear){FIELD(year, "of the bills"), FIELD(spent_hundredths, "with the unknown files"),
                  FIELD(left_hundredths, "of the budget")};
};

struct LabBureau {
  InstitutionId bureau{};
  std::string name{};
  std::uint32_t budget_hundredths = 0;
  std::uint64_t unknown_files = 0;
  std::vector<LabYear> years{};

  FIELDS(LabBureau){
      FIELD(bureau, "its id"),
      FIELD(name, kAnyLength, "its name"),
      FIELD(budget_hundredths, "of each year"),
      FIELD(unknown_files, "its files that this node lacks; each costs 200 in every year"),
      FIELD(years, kAnyLength, "the last year, and each one with an answer"),
  };
};

struct LabDimension {
  lab::Dimension dimension{};
  lab::Label title{};
  std::uint64_t cells = 0;
  bool is_sum = false;
  bool allows_fine = false;

  FIELDS(LabDimension){
      FIELD(dimension, "a value of 'by'"),
      FIELD(title, "for people"),
      FIELD(cells, "county has one more for each name"),
      FIELD(is_sum, "a question has at most one of these"),
      FIELD(allows_fine, "the noise fine; 'only' never allows it"),
  };
};

struct LabNoise {
  lab::Noise noise{};
  std::uint32_t cost_hundredths = 0;
  std::uint32_t deviation_hundredths = 0;

  FIELDS(LabNoise){FIELD(noise, "its name"), FIELD(cost_hundredths, "of one answer"),
                   FIELD(deviation_hundredths, "standard deviation of one count")};
};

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
  struct In {
    std::optional<std::uint64_t> year = {};
    FIELDS(In){INPUT(year, "only questions about this year")};
  };
  struct Out {
    std::vector<LabQuestion> questions{};
    std::uint64_t left_out = 0;
    std::vector<LabBureau> bureaus{};
    LabAllowed allowed{};
    bool may_ask = false;
    FIELDS(Out){
        FIELD(questions, kAnyLength, "the newest first"),
        FIELD(left_out, "questions beyond 20 open and 20 ended ones of an institution"),
        FIELD(bureaus, kAnyLength, "with their budgets"),
        FIELD(allowed, "the choices of a question"),
        FIELD(may_ask, "by the caller's roles and the institution"),
    };
  };
};

struct AskLab {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/lab/questions",
      .summary = "Asks a bureau how many persons are in each cell of a table.",
      .roles = {Role::data_officer, Role::claims_adjuster},
      .retry = Retry::by_operation};
  struct In {
    lab::Question choices = {};
    bool again = false;
    FIELDS(In){INLINE_INPUTS(choices), INPUT(again, "also if the same is open or answered")};
  };
  struct Out {
    LabQuestion question{};
    bool is_new = false;
    std::uint64_t left_hundredths = 0;
    FIELDS(Out){
        INLINE_FIELDS(question),
        FIELD(is_new, "false: this is an earlier question with the same choices"),
        FIELD(left_hundredths, "of the year's budget"),
    };
  };
};

struct ShowLabQuestion {
  static constexpr Route kRoute{.method = "GET",
                                .path = "/v1/lab/questions/*",
                                .summary = "A question, and its answer as table, chart and bills.",
                                .roles = kAnyMember,
                                .retry = Retry::runs_again};
  struct In {
    std::string question = {};
    std::optional<contracts::Language> language = {};
    lab::ChartChoices chart = {};
    FIELDS(In){INPUT(question, "its id, or the first digits", .place = Place::path),
               INPUT(language, "adds csv and chart_svg"), INLINE_INPUTS(chart)};
  };
  struct Out {
    LabQuestion question{};
    std::vector<lab::Label> doubts{};
    std::optional<Hash> fingerprint{};
    std::optional<lab::AnswerTable> table{};
    std::optional<lab::AnswerBills> bills{};
    std::optional<std::string> csv{};
    std::optional<std::string> chart_svg{};
    FIELDS(Out){
        INLINE_FIELDS(question),
        FIELD(doubts, kAnyLength, "what an approval must accept; only if the caller can approve"),
        FIELD(fingerprint, "of the doubts, for `accept`; null without any"),
        FIELD(table, "if it is answered"),
        FIELD(bills, "of an answer by one amount, with or without age"),
        OMITTED_FIELD(csv, "the table as a file"),
        OMITTED_FIELD(chart_svg, "the chart as a file"),
    };
  };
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
        INPUT(refuse, "the reason; all members can read it"),
        ACCEPT_INPUT,
        INPUT(total, "control total: the year's sum in the accounts, in yuan", .max = 64),
        INPUT(paid_by_basic, "control total: the year's sum in the accounts, in yuan", .max = 64),
        INPUT(class_c, "control total: the year's sum in the accounts, in yuan", .max = 64),
    };
  };
  struct Out {
    CatalogId question{};
    lab::Question choices{};
    FIELDS(Out){FIELD(question, "its id; the question shows the progress"),
                FIELD(choices, "what is asked")};
  };
};

}  // namespace baolian::node::v1
