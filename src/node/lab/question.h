/// Questions and answers, and their public files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/catalog/operations.h"
#include "node/lab/noise.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::lab {

enum class Dimension : std::uint8_t {
  outside_catalogue,
  inside_catalogue,
  open,
  days,
  age,
  sex,
  county,
  insurance,
  diagnosis
};
constexpr auto enum_names(Dimension) {
  return std::to_array<std::string_view>({"outside_catalogue", "inside_catalogue", "open", "days",
                                          "age", "sex", "county", "insurance", "diagnosis"});
}
constexpr bool is_amount(Dimension one) { return one < Dimension::days; }
/// Over a person's bills.
constexpr bool is_sum(Dimension one) { return one <= Dimension::days; }
constexpr bool allows_fine(Dimension one) {
  return one != Dimension::county && one != Dimension::diagnosis;
}

inline constexpr std::uint64_t kFirstYear = 2000;
inline constexpr std::uint64_t kLastYear = 9998;
inline constexpr std::size_t kDimensionsMax = 3;
inline constexpr std::size_t kCellsMax = 20'000;
inline constexpr std::size_t kCountiesMax = 200;
inline constexpr std::uint32_t kPublicReasonBytesMax = 200;
inline constexpr std::uint32_t kLabFileBytesMax = 512 * 1024;
inline constexpr std::string_view kQuestionFile = "lab_question";
inline constexpr std::string_view kAnswerFile = "lab_answer";

/// Published files have exactly these members, so another one needs a new type of file.
struct Question {
  std::uint64_t year = 0;
  std::vector<Dimension> by{};
  std::string only{};
  std::vector<std::string> counties{};
  Noise noise = Noise::medium;
  std::string reason{};
  std::optional<InstitutionId> to{};

  std::uint32_t cost_hundredths() const { return level_of(noise).cost_hundredths; }

  FIELDS(Question){
      INPUT(year, "of the discharges; it must be over", .is_required = true),
      INPUT(by, "1 to 3 dimensions", .is_required = true),
      INPUT(only, "a range of principal diagnoses, such as C00-C97"),
      INPUT(counties, "for the dimension county, as the bureau's file writes them"),
      INPUT(noise, "default: medium"),
      INPUT(reason, "all members can read it"),
      INPUT(to, "a bureau; default: the first"),
  };
};

struct Answer {
  CatalogId question{};
  Question choices{};
  Counts counts{};
  std::string refused{};
  std::uint32_t budget_hundredths = 0;
  Hash salt{};

  FIELDS(Answer){
      FIELD(question, "its id"),
      FIELD(choices, "the question itself"),
      FIELD(counts, v1::kAnyLength, "with noise; none if it is refused"),
      FIELD(refused, v1::kAnyLength, "the officer's reason"),
      FIELD(budget_hundredths, "the bureau's option lab_budget"),
      FIELD(salt, "random, so that the file's hash does not reveal a small table"),
  };
};

/// Returns: Errc::bad_argument, which begins with the name of the wrong choice.
Result<void> check_question(const Question& question, std::uint64_t last_year = kLastYear);
Result<void> check_public_reason(std::string_view name, const std::string& text);
std::uint64_t year_of_day(std::uint32_t day);
/// "2" for 200, "0.25" for 25.
std::string hundredths_text(std::uint64_t hundredths);

/// Requires: checked texts.
contracts::PublicFile file_of(const Question& question);
contracts::PublicFile file_of(const Answer& answer);
/// nullopt unless it is valid and file_of() gives the same text.
std::optional<Question> read_question(const std::string& text);
std::optional<Answer> read_answer(const std::string& text);

}  // namespace baolian::node::lab
