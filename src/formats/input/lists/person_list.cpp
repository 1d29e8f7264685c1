#include "formats/input/lists/person_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <deque>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "formats/input/workbook_writer.h"

namespace baolian::input {
namespace {

constexpr std::size_t kPersonsOfPart = 1'000;
constexpr std::size_t kRowsOfPart = 5'000;
constexpr std::size_t kRefusedCellsMax = 1'000;
constexpr std::uint32_t kTwoNames = 1U << 31;
constexpr std::uint32_t kListedLineMask = (1U << 30) - 1;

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

nlohmann::json request_line(const ListLine& line, const ListHeading& heading, std::uint32_t to) {
  nlohmann::json out = {{"person", {{"value", line.person}}},
                        {"class", std::to_string(line.premium_class)},
                        {"from", contracts::civil_date_text(line.from_day)},
                        {"to", contracts::civil_date_text(to)}};
  if (!line.guardian.empty()) out["guardian"] = line.guardian;
  if (!line.family.empty()) out["family"] = line.family;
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

}  // namespace

nlohmann::json PersonList::request_without_lines() {
  return {{"refuse_lines", true},
          {"purposes", {"HPAYMT"}},
          {"classes", {"bill", "clinical_summary", "document"}}};
}

Result<ListReader> PersonList::open() const {
  return ListReader::open(open_, {ListPurpose::imports, options_.choices, options_.systems,
                                  options_.terms.minor_digits, options_.limits});
}

Result<void> PersonList::check_first_day(const ListHeading& heading) const {
  if (heading.has(ListColumn::from)) return ok();
  if (!options_.from) {
    return fail(Errc::bad_argument, "the list has no column of first days; name the first day");
  }
  const LineNote note = options_.terms.check_days(*options_.from, options_.to);
  if (note) return fail(Errc::bad_argument, note.reason());
  return ok();
}

Result<void> PersonList::read(ListReader& reader,
                              const std::function<Result<void>(ListLine)>& take) const {
  while (true) {
    TRY(std::optional<ListRow> row, reader.next_row());
    if (!row) return ok();
    TRY(take(read_list_line(*std::move(row), reader.heading(), options_)));
  }
}

Result<PersonList> PersonList::check(OpenTable open, ListOptions options, const Watch& watch) {
  PersonList out;
  out.open_ = std::move(open);
  out.options_ = std::move(options);
  TRY(ListReader reader, out.open());
  TRY(out.check_first_day(reader.heading()));
  out.width_ = reader.heading().row.cells.size();
  std::size_t persons = 0;
  std::size_t zeros = 0;
  const auto take = [&](const ListLine& line) -> Result<void> {
    TRY(watch(line.row, reader.percent_read()));
    if (line.result == LineResult::row) return ok();
    ++persons;
    if (line.ends_in_zeros) ++zeros;
    if (line.is_to_enrol()) ++out.lines_to_enrol_;
    out.width_ = std::max(out.width_, line.row.cells.size());
    if (line.person.empty()) return ok();
    out.listed_.push_back({key_of_person(line.person),
                           static_cast<std::uint32_t>(line.row.line) & kListedLineMask,
                           line.ends_in_zeros, line.is_to_enrol(),
                           key_of_name(reader.heading().cell(line.row.cells, ListColumn::name))});
    return ok();
  };
  TRY(out.read(reader, take));
  if (persons == 0) return fail(Errc::bad_argument, "the list names no person");
  out.heading_ = reader.heading();
  out.width_ = std::min(out.width_, kRefusedCellsMax);
  out.refuses_zeros_ = are_rounded(zeros, persons);
  out.compare_lines();
  out.preview_ = reader.preview();
  out.preview_.persons = 0;
  out.preview_.refused = persons - out.lines_to_enrol_;
  for (const Listed& one : out.listed_) {
    if (one.is_accepted == 0) continue;
    if ((one.other & kTwoNames) != 0 || (one.ends_in_zeros != 0 && out.refuses_zeros_)) {
      ++out.preview_.refused;
    } else if (one.other == one.line) {
      ++out.preview_.persons;
    }
  }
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
  Cells out = heading_.row.cells;
  out.resize(width_);
  const auto& numbers = heading_.of(ListColumn::number);
  if (heading_.row.line == 0 && !numbers.empty() && numbers[0] < width_) {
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
  out.left_out = preview_.skipped;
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
    TRY(ListReader reader, open());
    const auto take = [&](ListLine line) -> Result<void> {
      TRY(judge_in_list(line));
      return parts.add(std::move(line));
    };
    TRY(read(reader, take));
    return parts.finish();
  };
  TRY(out.refused_workbook, make_workbook(refused_heading(), fill));
  if (out.counts.refused == 0) out.refused_workbook.clear();
  return out;
}

}  // namespace baolian::input
