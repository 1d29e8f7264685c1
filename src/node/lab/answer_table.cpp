#include "node/lab/answer_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "contracts/adjudication/rules.h"
#include "node/insurance/pricing/growth.h"

namespace baolian::node::lab {
namespace {

constexpr std::uint64_t kPersonsForPricing = 50'000;
constexpr std::array<unsigned, kUnknownAge> kMiddleAges = {9, 31, 52, 67, 82};

/// The harmonic mean of the row's ends, because more persons are near the lower one.
std::uint64_t fen_of_row(std::size_t row) {
  const auto starts = row_starts(Dimension::open);
  if (row == 0) return 5'000;
  if (row + 1 == starts.size()) return 125'000'000;
  return pricing::scaled(200 * starts[row], starts[row + 1], starts[row] + starts[row + 1]);
}

}  // namespace

std::vector<std::size_t> AnswerTable::place_of(std::size_t index) const {
  std::vector<std::size_t> out(axes.size());
  for (std::size_t axis = axes.size(); axis-- > 0;) {
    out[axis] = index % axes[axis].cells.size();
    index /= axes[axis].cells.size();
  }
  return out;
}

std::vector<std::vector<std::string>> AnswerTable::rows(bool is_chinese) const {
  std::vector<std::vector<std::string>> out(1);
  for (const TableAxis& axis : axes) out[0].push_back(axis.title.text(is_chinese));
  out[0].emplace_back(is_chinese ? "人数" : "Persons");
  for (std::size_t index = 0; index < counts.size(); ++index) {
    std::vector<std::string>& row = out.emplace_back();
    for (const std::size_t cell : place_of(index))
      row.push_back(axes[row.size()].cells[cell].text(is_chinese));
    row.push_back(std::to_string(counts[index]));
  }
  return out;
}

std::string AnswerTable::csv(bool is_chinese) const {
  std::string out;
  // check_question() allows no name that needs quotes.
  for (const auto& row : rows(is_chinese)) out += fmt::format("{}\n", fmt::join(row, ","));
  // Excel knows UTF-8 only by its byte-order mark.
  const bool is_ascii = std::ranges::all_of(out, [](char c) { return (c & 0x80) == 0; });
  return is_ascii ? out : "\xEF\xBB\xBF" + out;
}

AnswerTable table_of(const Question& question, Counts counts) {
  AnswerTable out{{}, std::move(counts), level_of(question.noise).deviation_hundredths};
  for (const Dimension one : question.by) {
    TableAxis& axis = out.axes.emplace_back(TableAxis{title_of(one)});
    for (std::size_t cell = 0; cell < cell_count(question, one); ++cell)
      axis.cells.push_back(cell_label(question, one, cell));
  }
  return out;
}

Result<AnswerBills> bills_of(const Question& question, const Counts& counts) {
  std::vector<Dimension> rest = question.by;
  const bool has_age = std::erase(rest, Dimension::age) > 0;
  if (rest.size() != 1 || !is_amount(rest[0]))
    return fail(Errc::bad_argument, "bills need an answer by one amount, or by one amount and age");
  const std::size_t rows = cell_count(question, rest[0]);
  const std::size_t bands = counts.size() / rows;
  AnswerBills out{
      "person,birth,admitted,discharged,diagnosis,total,paid_by_basic,class_c,equal_persons,lab_"
      "answer\n"};
  std::vector<std::string> lines;
  double squares = 0;
  for (std::size_t band = 0, line = 0; band < bands; ++band) {
    const std::string birth = has_age && band != kUnknownAge
                                  ? fmt::format("{}-07-01", question.year - kMiddleAges[band] - 1)
                                  : "";
    // Dropping negative counts would leave only the noise that raises payouts.
    std::int64_t persons = 0;
    for (std::size_t row = rows; row-- > 0;) {
      persons += counts[is_amount(question.by[0]) ? row * bands + band : band * rows + row];
      const std::uint64_t fen = fen_of_row(row);
      squares += std::pow(static_cast<double>(fen), 2);
      if (persons <= 0) continue;
      const std::string amount = fmt::format("{}.{:02}", fen / 100, fen % 100);
      out.sum_fen = contracts::add_limited(
          out.sum_fen, pricing::scaled(fen, static_cast<std::uint64_t>(persons), 1));
      lines.push_back(
          fmt::format("{0},{1},{2}-07-01,{2}-07-01,,{3},0.00,{4},{5}", ++line, birth, question.year,
                      amount, rest[0] == Dimension::outside_catalogue ? amount : "0.00", persons));
      out.persons += static_cast<std::uint64_t>(std::exchange(persons, 0));
    }
  }
  out.noise_fen = static_cast<std::uint64_t>(std::sqrt(squares) *
                                             level_of(question.noise).deviation_hundredths / 100);
  out.suits_pricing = out.persons >= kPersonsForPricing && 100 * out.noise_fen <= out.sum_fen;
  for (const std::string& line : lines) {
    out.csv += fmt::format("{},{}{}{}\n", line, enum_name(rest[0]),
                           question.only.empty() ? "" : "/" + question.only,
                           out.suits_pricing ? "" : "/noisy");
  }
  return out;
}

}  // namespace baolian::node::lab
