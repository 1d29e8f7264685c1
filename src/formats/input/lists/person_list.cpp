#include "formats/input/lists/person_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <utility>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "formats/input/lists/list_doubts.h"
#include "formats/input/lists/list_frame.h"
#include "formats/input/lists/list_periods.h"
#include "formats/input/workbook_writer.h"

namespace baolian::input {
namespace {

constexpr std::size_t kPersonsOfPart = 1'000;
constexpr std::size_t kRowsOfPart = 5'000;
constexpr std::size_t kRefusedCellsMax = 1'000;
constexpr std::uint32_t kTwoNames = 1U << 31;
constexpr std::array<std::string_view, 3> kRefusedColumns{"行号", "原因", "reason"};

/// A resident number without its check character, which follows from it; for others a hash.
std::uint64_t key_of_person(const std::string& number) {
  if (!fhir::has_resident_form(number)) return std::hash<std::string>{}(number) | 1ULL << 63;
  std::uint64_t out = 0;
  std::from_chars(number.data(), number.data() + number.size() - 1, out);
  return out;
}

std::uint32_t key_of_name(std::string_view name) {
  if (name.empty()) return 0;
  return static_cast<std::uint32_t>(std::hash<std::string>{}(normalized(name))) | 1U;
}

std::size_t count_filled(const Cells& cells) {
  return cells.size() - static_cast<std::size_t>(std::ranges::count(cells, std::string()));
}

/// Whether the column of the insured persons is not that of their guardians or payers.
bool has_own_numbers(const ListHeading& heading) {
  const auto& numbers = heading.of(ListColumn::number);
  return !numbers.empty() &&
         std::ranges::count(heading.of(ListColumn::guardian), numbers[0]) == 0 &&
         std::ranges::count(heading.of(ListColumn::payer), numbers[0]) == 0;
}

Error no_column_of_numbers() {
  return fail(Errc::bad_argument,
              "none of the first 30 rows has a heading for the insured persons' numbers, such "
              "as 身份证号; name the column, for example number=C with --columns");
}

nlohmann::json request_line(const ListLine& line, const ListHeading& heading, std::uint32_t to) {
  nlohmann::json out = {{"person", {{"value", line.person}}},
                        {"class", std::to_string(line.premium_class)},
                        {"from", contracts::civil_date_text(line.from_day)},
                        {"to", contracts::civil_date_text(to)}};
  if (!line.guardian.empty()) out["guardian"] = line.guardian;
  if (!line.payer.empty()) {
    out["payer"] = line.payer;
    out["premium_source"] = line.payer == line.person ? "own_account" : "lineal_account";
  }
  if (line.birth) {
    const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{*line.birth}}};
    out["birth"] =
        fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                    static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
  }
  const std::string_view county = heading.cell(line.row.cells, ListColumn::county);
  if (!county.empty()) out["county"] = county;
  return out;
}

/// Writes what the node has done into the lines that were sent.
Result<void> take_answer(const nlohmann::json& answer, std::vector<ListLine*> sent,
                         ListCounts& counts) try {
  for (const auto& one : answer.at("refused")) {
    sent.at(one.at("line").get<std::size_t>() - 1)
        ->refuse({code_of_name(one.at("code").get<std::string>())});
  }
  for (const auto& place : answer.at("skipped")) {
    ListLine& line = *sent.at(place.get<std::size_t>() - 1);
    line.result = LineResult::insured;
    line.note = {LineCode::already};
  }
  counts.without_consent += answer.value("skipped_without_consent", std::uint64_t{0});
  std::erase_if(sent, [](const ListLine* line) {
    return line->result == LineResult::refused || line->note.code == LineCode::already;
  });
  for (std::size_t i = 0; i < sent.size(); ++i) {
    ListLine& line = *sent[i];
    const auto& state = answer.at("lines").at(i).at("state");
    if (state != "confirmed") ++counts.without_consent;
    if (state == "needs_guardian") {
      line.result = LineResult::guardian;
      line.note = {LineCode::needs_guardian};
    }
    if (line.payer.empty()) continue;
    line.result = LineResult::pending;
    if (!line.note) line.note = {LineCode::waits_for_debit};
  }
  return ok();
} catch (const std::exception&) {
  return fail(Errc::bad_json, "the node's answer does not fit the lines that were sent");
}

void count_line(const ListLine& line, ListCounts& counts) {
  if (line.result == LineResult::row) return;
  ++(line.result == LineResult::refused     ? counts.refused
     : line.note.code == LineCode::repeated ? counts.repeated
     : line.note.code == LineCode::already  ? counts.already
     : line.result == LineResult::pending   ? counts.pending
     : line.result == LineResult::guardian  ? counts.guardian
                                            : counts.insured);
}

/// The lines of one request, and the rows among and behind them.
struct ListPart {
  std::vector<ListLine> rows;
  std::size_t persons = 0;
  std::set<std::string> payers;
};

/// Divides the rows into parts, and passes them on in order when their results are known. The
/// division depends only on the file, because a node recognizes a repeated part by its lines.
class ListParts {
 public:
  using Request = std::function<nlohmann::json(const ListLine&)>;
  using Done = std::function<void(ListLine&)>;
  ListParts(const PersonList::Sender& sender, ListCounts& counts, Request request, Done done)
      : sender_(sender), counts_(counts), request_(std::move(request)), done_(std::move(done)) {}

  Result<void> add(ListLine line) {
    if (sender_.send && line.is_to_enrol()) {
      ++next_.persons;
      if (!line.payer.empty()) next_.payers.insert(line.payer);
    }
    if (next_.persons > 0) {
      next_.rows.push_back(std::move(line));
      return next_.persons < kPersonsOfPart && next_.rows.size() < kRowsOfPart ? ok() : send();
    }
    // Rows wait only for the answer about a person before them.
    if (sent_.empty()) {
      done_(line);
      return ok();
    }
    sent_.back().rows.push_back(std::move(line));
    return sent_.back().rows.size() < kRowsOfPart ? ok() : finish();
  }

  Result<void> finish() {
    if (next_.persons > 0) TRY(send());
    while (!sent_.empty()) TRY(receive());
    return ok();
  }

 private:
  Result<void> send() {
    auto lines = nlohmann::json::array();
    for (const ListLine& line : next_.rows) {
      if (line.is_to_enrol()) lines.push_back(request_(line));
    }
    // If an account has too little for a whole family, the earlier part must come first.
    const auto shares_payer = [&](const ListPart& part) {
      return std::ranges::any_of(next_.payers,
                                 [&](const auto& one) { return part.payers.contains(one); });
    };
    while (sent_.size() >= sender_.parts_max() || std::ranges::any_of(sent_, shares_payer)) {
      TRY(receive());
    }
    sender_.send(std::move(lines));
    sent_.push_back(std::exchange(next_, {}));
    while (sent_.size() >= sender_.parts_max()) TRY(receive());
    return ok();
  }

  Result<void> receive() {
    TRY(const nlohmann::json answer, sender_.receive());
    std::vector<ListLine*> persons;
    for (ListLine& line : sent_.front().rows) {
      if (line.is_to_enrol()) persons.push_back(&line);
    }
    TRY(take_answer(answer, std::move(persons), counts_));
    for (ListLine& line : sent_.front().rows) done_(line);
    sent_.pop_front();
    return ok();
  }

  const PersonList::Sender& sender_;
  ListCounts& counts_;
  const Request request_;
  const Done done_;
  ListPart next_;
  std::deque<ListPart> sent_;
};

/// Doubts an unread column that may give the line another class than it gets.
void look_for_class(TableNotes& notes, const ListLine& line, const EnrolmentTerms& terms) {
  if (terms.classes.size() < 2) return;
  for (std::size_t i = 0; i < line.row.cells.size(); ++i) {
    if (!notes.is_unread(i) || line.row.cells[i].empty()) continue;
    const std::string text = normalized(line.row.cells[i]);
    const bool is_plan =
        ends_with_any(notes.title(i), {"计划", "计划名称", "方案", "方案名称", "套餐", "档位",
                                       "档次", "版本", "保障类型", "保障等级", "PLAN", "TIER"});
    const auto named = std::ranges::find_if(terms.classes, [&](const auto& one) {
      return text == normalized(one.name.zh) || text == normalized(one.name.en) ||
             (is_plan && text == std::to_string(one.id));
    });
    if (named == terms.classes.end() ? is_plan || ends_with_any(text, {"版", "档"})
                                     : named->id != line.premium_class)
      notes.doubt_column(line.row.line, i, "a plan or class", {"class"});
  }
}

/// A policy that counts as paid has effect at once, and the bureau does not debit its premium.
void look_for_source(TableNotes& notes, const ListLine& line, const ListHeading& heading) {
  if (!heading.of(ListColumn::source).empty() &&
      heading.cell(line.row.cells, ListColumn::source).empty())
    notes.ask_about_line(line.row.line, heading.cell(heading.titles, ListColumn::source),
                         "an empty cell");
}

}  // namespace

nlohmann::json PersonList::request_without_lines() {
  return {{"refuse_lines", true},
          {"purposes", {"HPAYMT"}},
          {"classes", {"bill", "clinical_summary", "document"}}};
}

Result<Sheet> PersonList::open(const Open& opener) const {
  ListHeading named;
  TRY(named.name_columns(options_.choices.columns));
  bool has_begun = false;
  const auto is_heading = [&](const Cells& cells) {
    if (named.of(ListColumn::number).empty()) {
      return !has_long_number(cells) && has_own_numbers(read_heading(cells)) &&
             (cells.size() == 1 || count_filled(cells) > 1) &&
             // A note such as "填表说明：身份证号码请以文本格式填写" can fill a row alone.
             (cells.size() > 1 || cells[0].size() <= std::string_view("被保险人身份证号码").size());
    }
    // An unknown heading: the first row with a word in that column and in another one.
    has_begun = has_begun || has_long_number(cells);
    const std::string word = normalized(named.cell(cells, ListColumn::number));
    return !has_begun && !word.empty() && count_digits(word) == 0 && count_filled(cells) > 1;
  };
  TableRules rules = list_rules(options_.choices, LineAction::Kind::insures);
  rules.limits = options_.limits;
  return opener(is_heading, rules);
}

Result<void> PersonList::take_heading(const Sheet& sheet) {
  heading_row_ = sheet.heading().value_or(SheetRow());
  Cells& cells = heading_row_.cells;
  const std::size_t own = cells.size() - std::min(cells.size(), kRefusedColumns.size());
  is_of_refused_ = std::ranges::equal(std::span(cells).subspan(own), kRefusedColumns);
  if (is_of_refused_) cells.resize(own);
  width_ = cells.size();
  heading_ = read_heading(cells);
  if (!sheet.heading()) heading_.columns.front() = {0};  // one number in each line
  TRY(heading_.name_columns(options_.choices.columns));
  if (sheet.heading() && !has_own_numbers(heading_)) return no_column_of_numbers();
  if (!heading_.of(ListColumn::from).empty()) return ok();
  if (!options_.from) {
    return fail(Errc::bad_argument, "the list has no column of first days; name the first day");
  }
  const LineNote note = options_.terms.check_days(*options_.from, options_.to);
  if (note) return fail(Errc::bad_argument, note.reason());
  return ok();
}

Result<void> PersonList::read(Sheet& sheet,
                              const std::function<Result<void>(ListLine)>& take) const {
  note_columns(sheet, heading_, LineAction::Kind::insures);
  const auto is_person = [&](const std::string& cell) {
    const auto person = fhir::read_person_number(cell, options_.systems);
    return person && person->birth;
  };
  for (const SheetRow& row : sheet.above_heading()) {
    ListLine line{row};
    if (std::ranges::any_of(row.cells, is_person)) line.refuse({LineCode::above_heading});
    TRY(take(std::move(line)));
  }
  if (sheet.heading()) TRY(take({heading_row_}));
  for (bool has_begun = sheet.heading().has_value();;) {
    TRY(std::optional<SheetRow> row, sheet.next());
    if (!row) return ok();
    if (is_of_refused_) row->cells.resize(heading_row_.cells.size());
    // Without a heading, titles stand above the first number.
    has_begun = has_begun || count_filled(row->cells) > 1 || has_long_number(row->cells) ||
                (!row->cells.empty() && fhir::read_person_number(row->cells[0], options_.systems));
    ListLine line = has_begun && row->is_data ? read_list_line(*std::move(row), heading_, options_)
                                              : ListLine{*std::move(row)};
    if (line.row.is_data && line.result == LineResult::row)
      sheet.notes().leave_out(line.row.line, "no person");
    TRY(take(std::move(line)));
  }
}

Result<PersonList> PersonList::check(Open open, ListOptions options, const Watch& watch) {
  PersonList out;
  out.open_ = std::move(open);
  out.options_ = std::move(options);
  ListFrame frame(LineAction::Kind::insures);
  TRY(Sheet sheet, out.open(std::bind_front(&ListFrame::open, &frame, out.open_)));
  TRY(out.take_heading(sheet));
  // Without a heading, a number beside others could be anybody's.
  const bool is_plain =
      !sheet.heading() && !has_any(normalized(out.options_.choices.columns), {"NUMBER"});
  std::size_t persons = 0;
  std::size_t zeros = 0;
  EmptyChanges changes;
  std::set<std::int32_t> first_days;
  const auto last = static_cast<std::int32_t>(out.options_.to);
  const std::vector<ListColumn> meanings{ListColumn::from, ListColumn::to, ListColumn::change};
  const auto take = [&](const ListLine& line) -> Result<void> {
    TRY(watch(line.row, sheet.percent_read()));
    frame.look_at(sheet, line.row);
    if (line.result == LineResult::row) return ok();
    if (is_plain && count_filled(line.row.cells) > 1) {
      return no_column_of_numbers();
    }
    ++persons;
    changes.look_at(line.row.line, out.heading_.cell(line.row.cells, ListColumn::change));
    if (line.ends_in_zeros) ++zeros;
    if (line.is_to_enrol()) {
      ++out.lines_to_enrol_;
      const auto first = static_cast<std::int32_t>(line.from_day);
      first_days.insert(first);
      look_at_unread(sheet.notes(), line.row.line, line.row.cells,
                     {LineAction::Kind::insures, first, last, first}, meanings);
      look_for_source(sheet.notes(), line, out.heading_);
      look_for_class(sheet.notes(), line, out.options_.terms);
    }
    out.width_ = std::max(out.width_, line.row.cells.size());
    if (line.person.empty()) return ok();
    out.listed_.push_back(
        {key_of_person(line.person), static_cast<std::uint32_t>(line.row.line) & (kTwoNames - 1),
         line.is_to_enrol(), key_of_name(out.heading_.cell(line.row.cells, ListColumn::name))});
    return ok();
  };
  if (const auto read = out.read(sheet, take); !read && !is_doubt(read.error()))
    return read.error();
  out.notes_ = sheet.notes();
  frame.finish(out.notes_);
  // A note below the last person can name a period too.
  for (const std::int32_t first : first_days)
    look_at_periods(out.notes_, {LineAction::Kind::insures, first, last});
  changes.report(out.notes_, out.options_.choices);
  const Result<void> checked = out.notes_.check();
  if (persons == 0 && (checked || is_question(checked.error())))
    return fail(Errc::bad_argument, "the list names no person");
  if (!checked) return checked.error();
  out.width_ = std::min(out.width_, kRefusedCellsMax);
  out.refuses_zeros_ = are_rounded(zeros, persons);
  out.compare_lines();
  return out;
}

void PersonList::compare_lines() {
  std::ranges::sort(listed_, {}, [](const Listed& one) {
    return std::pair<std::uint64_t, std::uint32_t>(one.person, +one.line);
  });
  for (auto first = listed_.begin(), end = first; first != listed_.end(); first = end) {
    end = std::find_if(first, listed_.end(),
                       [&](const Listed& one) { return one.person != first->person; });
    const auto named = std::find_if(first, end, [](const Listed& one) { return one.other != 0; });
    const std::uint32_t name = named == end ? 0 : named->other;
    const auto renamed = std::find_if(
        named, end, [&](const Listed& one) { return one.other != 0 && one.other != name; });
    const auto accepted =
        std::find_if(first, end, [](const Listed& one) { return one.is_accepted != 0; });
    for (auto one = first; one != end; ++one) {
      if (renamed != end) {
        one->other = kTwoNames | (one->other == name ? renamed : named)->line;
      } else {
        one->other = (accepted == end ? one : accepted)->line;
      }
    }
  }
}

Result<void> PersonList::judge_in_list(ListLine& line) const {
  if (!line.is_to_enrol()) return ok();
  const std::pair<std::uint64_t, std::size_t> wanted(key_of_person(line.person), line.row.line);
  const auto place = [](const Listed& one) {
    return std::pair<std::uint64_t, std::size_t>(one.person, +one.line);
  };
  const auto found = std::ranges::lower_bound(listed_, wanted, {}, place);
  if (found == listed_.end() || place(*found) != wanted) {
    return fail(Errc::io_failed, "the file has changed while it was read");
  }
  if (line.ends_in_zeros && refuses_zeros_) {
    line.refuse({LineCode::ends_in_zeros});
  } else if ((found->other & kTwoNames) != 0) {
    line.refuse({LineCode::two_names, "", found->other & ~kTwoNames});
  } else if (found->other != line.row.line) {
    line.result = LineResult::insured;
    line.note = {LineCode::repeated, "", found->other};
  }
  return ok();
}

Cells PersonList::refused_heading() const {
  Cells out = heading_row_.cells;
  out.resize(width_);
  const auto& numbers = heading_.of(ListColumn::number);
  if (heading_row_.line == 0 && !numbers.empty() && numbers[0] < width_) {
    out[numbers[0]] = "证件号码";
  }
  out.insert(out.end(), kRefusedColumns.begin(), kRefusedColumns.end());
  return out;
}

Result<ListOutcome> PersonList::run(const Enrol& enrol, const Show& show) const {
  if (!enrol) return run_with({}, show);
  nlohmann::json part;
  return run_with({.send = [&](nlohmann::json lines) { part = std::move(lines); },
                   .receive = [&] { return enrol(std::exchange(part, nullptr)); },
                   .parts_max = [] { return std::size_t{1}; }},
                  show);
}

Result<ListOutcome> PersonList::run_with(const Sender& sender, const Show& show) const {
  ListOutcome out;
  out.left_out = notes_.left_out();
  const auto request = [&](const ListLine& line) {
    return request_line(line, heading_, options_.to);
  };
  const auto fill = [&](const AddRow& add_refused) -> Result<void> {
    ListParts parts(sender, out.counts, request, [&](ListLine& line) {
      count_line(line, out.counts);
      show(line);
      if (line.result != LineResult::refused) return;
      Cells cells = std::move(line.row.cells);
      cells.resize(width_);
      cells.insert(cells.end(),
                   {std::to_string(line.row.line), line.note.reason_zh(), line.note.reason()});
      add_refused(cells);
    });
    TRY(Sheet sheet, open(open_));
    const auto take = [&](ListLine line) -> Result<void> {
      TRY(judge_in_list(line));
      return parts.add(std::move(line));
    };
    TRY(read(sheet, take));
    return parts.finish();
  };
  TRY(out.refused_workbook, make_workbook(refused_heading(), fill));
  if (out.counts.refused == 0) out.refused_workbook.clear();
  return out;
}

}  // namespace baolian::input
