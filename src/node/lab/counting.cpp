#include "node/lab/counting.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <deque>
#include <filesystem>
#include <map>
#include <set>

#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"
#include "contracts/claims/payload.h"
#include "core/file.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/fhir/person_number.h"
#include "node/insurance/pricing/bill_table.h"
#include "node/insurance/pricing/growth.h"
#include "node/insurance/pricing/person_forms.h"
#include "node/lab/cells.h"
#include "node/lab/stated_totals.h"

namespace baolian::node::lab {
namespace {

constexpr std::int64_t kLifeDaysMax = 43'830;  // 120 years
constexpr std::uint32_t kPlausibleStayDays = 730;

/// A later line can cancel any bill, so a person's sums are known only at the end.
struct CountedBill {
  std::uint64_t person = 0;   ///< the first bytes of a hash
  std::uint64_t content = 0;  ///< likewise, of days, diagnoses, amounts and equal_persons
  std::uint64_t total = 0;
  std::uint64_t paid_by_basic = 0;
  std::uint64_t class_c = 0;
  std::uint32_t line = 0;
  std::uint32_t discharged = 0;
  std::uint32_t days = 0;
  std::uint32_t equal_persons = 1;
  std::uint16_t diagnosis = kOtherDiagnosis;
  std::uint8_t age = kUnknownAge;
  std::uint8_t sex = kUnknownSex;
  std::uint8_t county = 0;
  std::uint8_t insurance = kOtherInsurance;
  pricing::PersonForm form{};
};
static_assert(sizeof(CountedBill) == 64 && kCountiesMax <= UINT8_MAX);

std::uint64_t summand_of(const CountedBill& bill, Dimension dimension) {
  if (dimension == Dimension::days) return bill.days;
  if (dimension == Dimension::outside_catalogue) return bill.class_c;
  const std::uint64_t open = bill.total - bill.paid_by_basic;
  return dimension == Dimension::open ? open : open - std::min(open, bill.class_c);
}

/// `bills`: of one person, the last one first.
std::size_t cell_of_person(const std::vector<CountedBill>& bills, Dimension dimension) {
  const auto first_known = [&](std::uint8_t CountedBill::*member, std::uint8_t unknown) {
    for (const CountedBill& bill : bills) {
      if (bill.*member != unknown) return bill.*member;
    }
    return unknown;
  };
  if (dimension == Dimension::age) return first_known(&CountedBill::age, kUnknownAge);
  if (dimension == Dimension::sex) return first_known(&CountedBill::sex, kUnknownSex);
  if (dimension == Dimension::county) return bills.front().county;
  if (dimension == Dimension::insurance) return bills.front().insurance;
  if (dimension == Dimension::diagnosis)
    return std::ranges::max_element(bills, {}, &CountedBill::total)->diagnosis;
  std::uint64_t sum = 0;
  for (const CountedBill& bill : bills)
    sum = contracts::add_limited(sum, summand_of(bill, dimension));
  return row_of(dimension, is_amount(dimension) ? sum / 100 : sum);
}

std::uint8_t age_cell(std::int32_t birth, std::uint64_t year) {
  // Only those born on 1 January have had their birthday.
  const std::chrono::year_month_day eve{std::chrono::sys_days(std::chrono::days(birth - 1))};
  const int age = std::max(0, static_cast<int>(year) - int{eve.year()} - 1);
  return static_cast<std::uint8_t>(row_of(Dimension::age, static_cast<std::uint64_t>(age)));
}

/// Returns: nullopt if the day of birth is implausible, or the number tells another band.
std::optional<std::uint8_t> checked_age_cell(const pricing::Bill& bill, std::uint64_t year,
                                             const fhir::FhirOptions& options) {
  if (!bill.birth) return kUnknownAge;
  const std::int64_t lived = std::int64_t{bill.discharged_day} - *bill.birth;
  if (lived < 0 || lived > kLifeDaysMax) return std::nullopt;
  const std::uint8_t age = age_cell(*bill.birth, year);
  const auto by_number = pricing::bill_of_person(bill.person, options.person_id_systems).birth;
  // Databases write day 0, 1970-01-01, for a missing date.
  if (by_number ? age_cell(*by_number, year) != age : *bill.birth == 0) return std::nullopt;
  return age;
}

/// The digits are those of GB/T 2261.1. Returns: nullopt if the text contradicts the number.
std::optional<std::uint8_t> sex_cell(std::string_view text, const std::string& person,
                                     const fhir::FhirOptions& options) {
  std::uint8_t stated = kUnknownSex;
  if (input::is_any(text, {"女", "女性", "F", "FEMALE", "2"})) stated = 0;
  if (input::is_any(text, {"男", "男性", "M", "MALE", "1"})) stated = 1;
  const auto number = fhir::read_person_number(person, options.person_id_systems);
  if (!number || !number->birth || pricing::has_lost_digits(person)) return stated;
  const auto by_number = static_cast<std::uint8_t>((number->number.at(16) - '0') % 2);
  if (stated != kUnknownSex && stated != by_number) return std::nullopt;
  return by_number;
}

/// The digits are the national platform's `insutype`.
std::uint8_t insurance_cell(std::string_view text) {
  if (input::is_any(text, {"390", "391"}) ||
      input::has_any(text, {"居民", "新农合", "合作医疗", "RESIDENT"}))
    return 1;
  if (text == "310" || input::has_any(text, {"职工", "EMPLOYEE"})) return 0;
  return kOtherInsurance;
}

class PersonCounter {
 public:
  PersonCounter(const Question& question, input::Sheet& sheet)
      : question_(question),
        sheet_(sheet),
        columns_(sheet),
        needed_(question.by.begin(), question.by.end()) {
    if (!question.only.empty()) needed_.insert(Dimension::diagnosis);
    for (const std::string& name : question.counties)
      counties_.emplace(normalized(name), static_cast<std::uint8_t>(counties_.size()));
    out_.counts.resize(cell_count(question));
  }

  Result<void> find_columns() {
    TRY(columns_.check());
    TRY(find_column(Dimension::sex, {"SEX", "GENDER", "GEND", "性别"}));
    TRY(find_column(Dimension::county,
                    {"COUNTY", "INSU_ADMDVS", "区县", "县区", "参保区县", "所属区县", "参保地"}));
    return find_column(Dimension::insurance,
                       {"INSURANCE", "INSUTYPE", "险种", "险种类型", "参保类型", "医保类型"});
  }

  Result<void> add(const input::SheetRow& row) {
    totals_.add(sheet_.notes(), row);
    if (!row.is_data) return ok();
    if (row.fault.empty()) sheet_.notes().look_at(row.line, row.cells);
    ++out_.file.lines;
    const auto bill = columns_.read(row, options_);
    if (!bill) {
      leave_out(out_.file.unreadable, row.line, bill.error().context);
      weigh_left_out(row);
    } else if (year_of_day(bill->discharged_day) != question_.year) {
      leave_out(out_.file.of_other_years, row.line, "discharged in another year");
      weigh_left_out(row);
    } else {
      TRY(const CountedBill one, counted(row, *bill));
      if (one.equal_persons != 1) out_.has_equal_persons = true;
      if (bill->is_refund) {
        refunds_.emplace(std::pair(one.person, one.content), one);
      } else {
        bills_.push_back(one);
        forms_.add(one.form);
        if (columns_.lacks_class_c(row)) shares_.without_class_c.add(one.total, 0);
      }
    }
    return ok();
  }

  Result<ExactCounts> finish() {
    TRY(columns_.check_persons());
    std::sort(bills_.begin(), bills_.end(), [](const CountedBill& a, const CountedBill& b) {
      if (a.person != b.person) return a.person < b.person;
      return a.discharged != b.discharged ? a.discharged < b.discharged : a.line < b.line;
    });
    std::vector<CountedBill> own;
    for (auto at = bills_.begin(); at != bills_.end(); own.clear()) {
      for (const std::uint64_t person = at->person; at != bills_.end() && at->person == person;
           ++at) {
        if (refunds_.extract({person, at->content}).empty()) own.push_back(*at);
      }
      if (own.size() > 1) drop_repeated(own);
      std::ranges::reverse(own);
      if (!own.empty()) TRY(count(own));
    }
    for (const auto& one : refunds_) {
      leave_out(out_.file.unreadable, one.second.line, "a refund without its bill");
      shares_.left_out.add(one.second.total, one.second.class_c);
    }
    TRY(check_file());
    shares_.contradicted_total = totals_.contradicted_line();
    shares_.has_paid_by_basic = out_.file.paid_by_basic_fen > 0;
    out_.doubts = file_doubts(question_, std::move(shares_));
    out_.file.notes = sheet_.notes().summary();
    return std::move(out_);
  }

 private:
  Result<void> find_column(Dimension dimension, input::Words titles) {
    if (!needed_.contains(dimension)) return ok();
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < sheet_.notes().width(); ++i) {
      if (input::is_any(sheet_.notes().title(i), titles)) found.push_back(i);
    }
    found = sheet_.use(enum_name(dimension), found);
    if (found.size() == 1) places_[dimension] = found.front();
    if (found.size() <= 1) return ok();
    return fail(Errc::bad_argument,
                fmt::format("several columns mean {}; name the right one with --columns",
                            enum_name(dimension)));
  }

  std::string cell(const input::SheetRow& row, Dimension dimension) const {
    const auto place = places_.find(dimension);
    return place == places_.end() ? std::string() : normalized(row.cell(place->second));
  }

  void leave_out(std::uint64_t& lines, std::size_t line, std::string_view why) {
    ++lines;
    if (shares_.first_left_out != 0) return;
    shares_.first_left_out = line;
    out_.file.first_left_out = fmt::format("line {}: {}", line, why);
  }

  /// By its highest amount, because the total can be the wrong one.
  void weigh_left_out(const input::SheetRow& row) {
    const input::TableNotes& notes = sheet_.notes();
    bool is_known = row.fault.empty() && row.cell(notes.width()).empty();
    double highest = 0;
    double class_c = 0;
    for (std::size_t i = 0; i < notes.width(); ++i) {
      const std::string_view meaning = notes.meaning(i);
      if (meaning != "total" && meaning != "paid_by_basic" && meaning != "class_c") continue;
      const auto amount = pricing::signed_fen(row.cell(i));
      if (!amount && meaning == "total") is_known = false;
      if (amount) highest = std::max(highest, std::abs(*amount));
      if (amount && meaning == "class_c") class_c = std::abs(*amount);
    }
    shares_.left_out.add({1, highest, class_c});
    if (!is_known && shares_.first_without_amount == 0) shares_.first_without_amount = row.line;
  }

  /// Exports that overlap have the same stay twice.
  void drop_repeated(std::vector<CountedBill>& own) {
    std::set<std::uint64_t> contents;
    std::set<std::pair<std::uint32_t, std::uint32_t>> stays;
    for (const CountedBill& bill : std::exchange(own, {})) {
      if (!contents.insert(bill.content).second) {
        ++out_.file.repeated;
        shares_.repeated.add(bill.total, bill.class_c);
        continue;
      }
      if (!stays.emplace(bill.discharged, bill.days).second)
        shares_.same_stay.add(bill.total, bill.class_c);
      own.push_back(bill);
    }
  }

  Result<CountedBill> counted(const input::SheetRow& row, const pricing::Bill& bill) {
    TRY(const contracts::ClaimPayload stay, contracts::decode_bill(bill.payload));
    CountedBill out{
        .person = first_bytes(crypto::digest(as_bytes(bill.person)).view()),
        .content = first_bytes(crypto::digest(BytesView(bill.payload)).view()) ^ bill.equal_persons,
        .total = stay.invoices.front().total.value_or(0),
        .paid_by_basic = stay.invoices.front().basic_pool.value_or(0),
        .class_c = stay.items.back().amount.value_or(0),
        .line = static_cast<std::uint32_t>(row.line),
        .discharged = stay.discharged_day,
        .days = std::max(1U, stay.discharged_day - stay.admitted_day),
        .equal_persons = bill.equal_persons,
        .form = pricing::person_form(bill.person)};
    for (const Dimension one : needed_) {
      const std::string text = cell(row, one);
      bool is_told = true;
      bool is_plausible = one != Dimension::days || out.days <= kPlausibleStayDays;
      if (one == Dimension::age) {
        is_told = bill.birth.has_value();
        const auto age = checked_age_cell(bill, question_.year, options_);
        out.age = age.value_or(kUnknownAge);
        is_plausible = age.has_value();
      } else if (one == Dimension::sex) {
        const auto sex = sex_cell(text, bill.person, options_);
        out.sex = sex.value_or(kUnknownSex);
        is_plausible = sex.has_value();
        is_told = !is_plausible || out.sex != kUnknownSex;
      } else if (one == Dimension::county) {
        const auto named = counties_.find(text);
        out.county =
            named == counties_.end() ? static_cast<std::uint8_t>(counties_.size()) : named->second;
        is_told = !text.empty();
        if (is_told && !bill.is_refund) shares_.counties[text].add(out.total, out.class_c);
      } else if (one == Dimension::insurance) {
        out.insurance = insurance_cell(text);
        is_told = out.insurance != kOtherInsurance;
      } else if (one == Dimension::diagnosis) {
        if (!stay.diagnoses.empty()) out.diagnosis = diagnosis_cell(stay.diagnoses.front().code);
        is_told = out.diagnosis != kOtherDiagnosis;
      }
      if (is_told) told_.insert(one);
      if (!is_plausible && !bill.is_refund) shares_.implausible[one].add(out.total, out.class_c);
      if (!is_told && !bill.is_refund) shares_.unknown[one].add(out.total, out.class_c);
    }
    return out;
  }

  Result<void> count(std::vector<CountedBill>& own) {
    const auto refund = refunds_.lower_bound({own.front().person, 0});
    if (refund != refunds_.end() && refund->first.first == own.front().person)
      return fail(Errc::bad_argument,
                  fmt::format("line {}: {}", refund->second.line, pricing::kRefundDiffers));
    const std::uint32_t persons = own.front().equal_persons;
    const auto add_to = [&](std::uint64_t& sum, std::uint64_t amount) {
      sum = contracts::add_limited(sum, pricing::scaled(amount, persons, 1));
    };
    out_.file.persons += persons;
    for (const CountedBill& bill : own) {
      if (bill.equal_persons != persons)
        return fail(Errc::bad_argument,
                    fmt::format("line {}: {}", bill.line, pricing::kEqualPersonsDiffer));
      ++shares_.months[contracts::civil_month(bill.discharged) % 12];
      shares_.counted.add(bill.total, bill.class_c);
      if (own.size() > 1 && forms_.is_unusual(bill.form))
        shares_.merged.add(bill.total, bill.class_c);
      if (bill.total < 100 * kUsualYuanMin || bill.total > 100 * kUsualYuanMax)
        ++shares_.unusual_totals;
      add_to(out_.file.total_fen, bill.total);
      add_to(out_.file.paid_by_basic_fen, bill.paid_by_basic);
      add_to(out_.file.class_c_fen, bill.class_c);
    }
    std::erase_if(own, [&](const CountedBill& bill) {
      return bill.diagnosis < only_.first || bill.diagnosis > only_.second;
    });
    if (own.empty()) return ok();
    std::size_t index = 0;
    for (const Dimension one : question_.by)
      index = index * cell_count(question_, one) + cell_of_person(own, one);
    out_.counts.at(index) += persons;
    return ok();
  }

  Result<void> check_file() const {
    const FileSums& file = out_.file;
    if (100 * (file.unreadable + file.of_other_years) > file.lines) {
      return fail(Errc::bad_argument, fmt::format("of {} lines, {} are unreadable and {} are of "
                                                  "another year; the limit is 1 %. Begin with {}",
                                                  file.lines, file.unreadable, file.of_other_years,
                                                  file.first_left_out));
    }
    if (file.persons == 0) return fail(Errc::bad_argument, "the file has no bill");
    for (const Dimension one : needed_) {
      if (told_.contains(one)) continue;
      return fail(Errc::bad_argument,
                  fmt::format("no line tells the {}; add the column, or name it with --columns",
                              enum_name(one)));
    }
    return ok();
  }

  const Question& question_;
  input::Sheet& sheet_;
  pricing::BillColumns columns_;
  const fhir::FhirOptions options_{};
  const std::pair<std::uint16_t, std::uint16_t> only_ = diagnosis_range(question_.only).value();
  std::set<Dimension> needed_;
  std::set<Dimension> told_;  ///< by at least one line
  std::map<Dimension, std::size_t> places_;
  std::map<std::string, std::uint8_t> counties_;
  std::deque<CountedBill> bills_;  ///< a vector would need room for a copy when it grows
  /// By person and content.
  std::multimap<std::pair<std::uint64_t, std::uint64_t>, CountedBill> refunds_;
  pricing::PersonForms forms_;
  StatedTotals totals_;
  FileShares shares_;
  ExactCounts out_;
};

/// Always the same for a pipe.
std::pair<std::uintmax_t, std::filesystem::file_time_type> size_and_time(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return {};
  return {size, std::filesystem::last_write_time(path, error)};
}

Result<void> add_stored_choices(const std::string& path, input::TableChoices& choices) {
  const auto bytes = files::read_file(path);
  if (!bytes && bytes.error().code == Errc::not_found) return ok();
  if (!bytes) return bytes.error();
  auto tree =
      nlohmann::json::parse(std::string(as_text(*bytes)), nullptr, /*allow_exceptions=*/false);
  const auto take = [&](const char* name, std::string& choice) {
    if (!tree.contains(name) || !tree.at(name).is_string()) return;
    if (choice.empty()) choice = tree.at(name).get<std::string>();
    tree.erase(name);
  };
  take("columns", choices.columns);
  take("rows", choices.rows);
  take("sheet", choices.sheet);
  take("encoding", choices.encoding);
  if (tree.is_object() && tree.empty()) return ok();
  return fail(
      Errc::bad_argument,
      path +
          R"( must be UTF-8 JSON with columns, rows, sheet or encoding: {"columns": "total=E"})");
}

}  // namespace

std::vector<std::string_view> column_meanings() {
  std::vector<std::string_view> out = pricing::BillColumns::meanings();
  for (const Dimension one : {Dimension::sex, Dimension::county, Dimension::insurance})
    out.push_back(enum_name(one));
  return out;
}

std::string choices_path(const std::string& path) {
  return std::filesystem::path(path).replace_extension(".choices.json").string();
}

Result<ExactCounts> count_persons(const Question& question, const std::string& path,
                                  input::TableChoices choices, const ReadingProgress& progress) {
  TRY(add_stored_choices(choices_path(path), choices));
  const auto before = size_and_time(path);
  TRY(input::Sheet sheet,
      input::Sheet::open(
          path, pricing::BillColumns::is_heading,
          {.choices = choices,
           .meanings = column_meanings(),
           .limits = {.advice =
                          "export only the stays of one year, and the columns that are read"}}));
  PersonCounter counter(question, sheet);
  TRY(counter.find_columns());
  for (std::size_t rows = 0;; ++rows) {
    if (progress && rows % 4096 == 0) TRY(progress(sheet.percent_read()));
    TRY(const std::optional<input::SheetRow> row, sheet.next());
    if (!row) break;
    TRY(counter.add(*row));
  }
  if (size_and_time(path) != before)
    return fail(Errc::bad_argument,
                "the file changed while it was read; wait until it is complete");
  return counter.finish();
}

}  // namespace baolian::node::lab
