#include "node/lab/question.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "formats/input/table.h"
#include "node/lab/cells.h"

namespace baolian::node::lab {
namespace {

constexpr std::size_t kCountyBytesMax = 64;
constexpr std::int64_t kCellCountMax = 1'000'000'000;

Error wrong_choice(std::string_view name, std::string_view what) {
  return fail(Errc::bad_argument, fmt::format("'{}' {}", name, what));
}

Result<void> check_counties(const Question& question) {
  if (std::ranges::count(question.by, Dimension::county) == 0) {
    if (question.counties.empty()) return ok();
    return wrong_choice("counties", "needs the dimension county");
  }
  if (question.counties.empty() || question.counties.size() > kCountiesMax)
    return wrong_choice("counties", "must have 1 to 200 names");
  std::set<std::string> seen = {"", "OTHER"};
  for (const std::string& name : question.counties) {
    const std::string plain = normalized(name);
    if (!seen.insert(plain).second)
      return wrong_choice("counties", "has a name that is empty, repeated or \"other\"");
    // The names become cells of CSV files, and must be no formulas there.
    if (name.size() > kCountyBytesMax || input::printable(name) != name ||
        plain.find_first_of(",;\"=+@") != plain.npos || plain.starts_with('-')) {
      return wrong_choice("counties",
                          "takes names of up to 64 bytes, without , ; \" = + @ or a leading -");
    }
  }
  return ok();
}

template <typename File>
std::optional<File> read_canonical(const std::string& text) {
  if (text.size() > kLabFileBytesMax) return std::nullopt;
  const auto tree = nlohmann::json::parse(text, nullptr, /*allow_exceptions=*/false);
  if (!tree.is_object()) return std::nullopt;
  File out;
  api::read_json(tree, out);
  if (file_of(out).text != text) return std::nullopt;
  return out;
}

}  // namespace

Result<void> check_public_reason(std::string_view name, const std::string& text) {
  if (text.size() <= kPublicReasonBytesMax && input::printable(text) == text) return ok();
  return wrong_choice(name, "must be one line of UTF-8 with at most 200 bytes");
}

Result<void> check_question(const Question& question, std::uint64_t last_year) {
  const std::vector<Dimension>& by = question.by;
  if (question.year < kFirstYear || question.year > last_year)
    return wrong_choice("year", "must be a year from 2000 on that is over");
  if (by.empty() || by.size() > kDimensionsMax ||
      std::set<Dimension>(by.begin(), by.end()).size() != by.size())
    return wrong_choice("by", "must have 1 to 3 different dimensions");
  if (std::ranges::count_if(by, is_sum) > 1)
    return wrong_choice("by",
                        "takes only one of outside_catalogue, inside_catalogue, open and days");
  if (!diagnosis_range(question.only))
    return wrong_choice("only", "must be an ascending range of diagnoses, such as C00-C97");
  TRY(check_counties(question));
  if (const std::size_t cells = cell_count(question); cells > kCellsMax)
    return wrong_choice("by", fmt::format("gives {} cells, and the limit is {}", cells, kCellsMax));
  if (question.noise == Noise::fine &&
      !(question.only.empty() && std::ranges::all_of(by, allows_fine)))
    return wrong_choice("noise", "must be medium or coarse with 'only', county or diagnosis");
  return check_public_reason("reason", question.reason);
}

std::uint64_t year_of_day(std::uint32_t day) { return 1970 + contracts::civil_month(day) / 12; }

std::string hundredths_text(std::uint64_t hundredths) {
  return fmt::format("{:g}", static_cast<double>(hundredths) / 100);
}

contracts::PublicFile file_of(const Question& question) {
  return {{}, std::string(kQuestionFile), api::answer_json(question).dump()};
}

contracts::PublicFile file_of(const Answer& answer) {
  return {{}, std::string(kAnswerFile), api::answer_json(answer).dump()};
}

std::optional<Question> read_question(const std::string& text) {
  auto out = read_canonical<Question>(text);
  if (!out || !out->to || !check_question(*out)) return std::nullopt;
  return out;
}

std::optional<Answer> read_answer(const std::string& text) {
  auto out = read_canonical<Answer>(text);
  const auto is_count = [](std::int64_t one) {
    return one >= -kCellCountMax && one <= kCellCountMax;
  };
  if (!out || !out->choices.to || !check_question(out->choices) ||
      !check_public_reason("refused", out->refused) ||
      out->counts.size() != (out->refused.empty() ? cell_count(out->choices) : 0) ||
      !std::ranges::all_of(out->counts, is_count)) {
    return std::nullopt;
  }
  return out;
}

}  // namespace baolian::node::lab
