#include "node/insurance/pricing/bill_table.h"

#include <algorithm>

#include "contracts/adjudication/payout.h"
#include "core/normalized_text.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/person_number.h"
#include "formats/input/lists/family_number.h"
#include "formats/input/table_words.h"
#include "node/insurance/pricing/texts.h"

namespace baolian::node::pricing {
namespace {

struct ColumnNames {
  const char* name;
  std::vector<std::string_view> others;  ///< normalized; errors show the first
  /// Of the national interface, without "_". Only the first one found counts.
  std::vector<std::string_view> national{};
};

/// In the order of BillColumns::Column.
const std::vector<ColumnNames>& column_names() {
  static const std::vector<ColumnNames> names = {
      {"person",
       {"身份证号", "身份证号码", "证件号码", "公民身份号码", "人员编号", "个人编号"},
       {"PSNNO", "CERTNO"}},
      {"admitted", {"入院日期", "入院时间"}, {"ADMTIME", "BEGNDATE", "BEGNTIME"}},
      {"discharged", {"出院日期", "出院时间"}, {"DSCGTIME", "ENDDATE", "ENDTIME"}},
      {"diagnosis",
       {"诊断编码", "诊断代码", "主要诊断编码", "出院诊断编码", "疾病编码"},
       {"DSCGMAINDIAGCODE", "MAINDIAGCODE", "DIAGCODE"}},
      {"total", {"医疗总费用", "医疗费总额", "总费用", "费用总额", "总金额"}, {"MEDFEESUMAMT"}},
      {"paid_by_basic",
       {"医保支付", "医保支付金额", "基金支付总额", "统筹支付", "统筹基金支付", "统筹基金支出"},
       {"FUNDPAYSUMAMT", "HIFPPAY"}},
      {"class_c",
       {"自费金额", "全自费金额", "自费费用", "丙类费用", "目录外费用"},
       {"FULAMTOWNPAYAMT"}},
      {"birth", {"出生日期"}, {"BRDY"}},
      {"class", {"版本", "投保版本"}},
      {"pre_existing", {"既往症", "是否既往症"}},
      {"equal_persons", {}},
      {"family", {"家庭号"}},
      {"kind", {"账单类型"}},
      {"settled", {}},
      {"hospital_grade", {}},
      {"away", {}},
      {"referral", {}},
      {"emergency", {}},
      {"other_fund",
       {"大病保险支付", "大病支付", "大额支付", "医疗救助支付", "医疗救助基金支出", "公务员补助",
        "公务员补助支付", "其他基金支付"}},
      {"above_price_limit", {"超限价自费费用", "超限价自费", "超限价金额"}, {"OVERLMTSELFPAY"}},
  };
  return names;
}

Error in_column(std::size_t column, const std::string& what) {
  return fail(Errc::bad_argument, std::string(column_names()[column].name) + ": " + what);
}

Result<std::uint32_t> day_of_stay(std::size_t column, std::string_view cell,
                                  int utc_offset_minutes) {
  TRY(const std::int32_t day,
      fhir::with_place(column_names()[column].name, input::read_day(cell, utc_offset_minutes)));
  if (day < 0) return in_column(column, "the day is before 1970");
  return static_cast<std::uint32_t>(day);
}

Result<std::optional<bool>> yes_or_no(std::size_t column, std::string_view cell) {
  const std::string text = normalized(cell);
  if (text.empty()) return std::optional<bool>();
  for (const std::string_view word : {"YES", "Y", "TRUE", "1", "是", "有"}) {
    if (text == word) return std::optional(true);
  }
  for (const std::string_view word : {"NO", "N", "FALSE", "0", "否", "无"}) {
    if (text == word) return std::optional(false);
  }
  return in_column(column, "write yes or no (是, 否), or nothing");
}

Result<std::uint8_t> grade_in(std::size_t column, const std::string& text) {
  if (input::is_any(text, {"NONE", "无等级", "未定级", "未评级"})) return std::uint8_t{0};
  std::uint8_t grade = 0;
  for (const std::string word : {"一", "二", "三"}) {
    if (text == std::to_string(++grade) ||
        input::starts_with_any(text, {word + "级", word + "甲", word + "乙"}))
      return grade;
  }
  return in_column(column, "write 1, 2, 3 or none (一级, 二级, 三级, 未定级), or nothing");
}

/// The national platform's codes for stays.
bool is_code_of_stay(const std::string& text) {
  return text.find_first_not_of("0123456789") == text.npos &&
         (text.starts_with("21") || input::is_any(text, {"22", "28", "52"}));
}

Result<contracts::BillKind> kind_in(std::size_t column, const std::string& text) {
  using enum contracts::BillKind;
  if (is_code_of_stay(text) ||
      input::is_any(text, {"INPATIENT_DISCHARGE", "INPATIENT", "住院", "普通住院"}))
    return inpatient_discharge;
  if (input::is_any(text, {"OUTPATIENT", "门诊", "普通门诊", "门急诊", "急诊", "11", "12", "13"}))
    return outpatient;
  if (input::is_any(text, {"SPECIAL_OUTPATIENT", "门诊慢特病", "特病门诊", "门特", "门慢", "14"}))
    return special_outpatient;
  if (input::is_any(text, {"PHARMACY_SALE", "药店购药", "定点药店购药", "41"}))
    return pharmacy_sale;
  if (text == "THERAPY_COURSE") return therapy_course;
  return in_column(column,
                   "write inpatient (住院), outpatient (普通门诊), special_outpatient "
                   "(门诊慢特病), pharmacy_sale (药店购药) or therapy_course");
}

/// The name of a disease in place of its code would match no range, and nobody would notice.
bool is_code(std::string_view text) {
  const auto is_ascii = [](char c) { return c > ' ' && c < 0x7F; };
  return text.size() <= contracts::kIdentifierBytesMax && is_ascii(text.front()) &&
         text.find_first_of("0123456789") != std::string_view::npos;
}

bool may_name_fund(std::string_view title) {
  return input::has_any(title, {"基金", "支付", "支出", "救助", "补助", "补充", "补偿", "大病",
                                "大额", "报销", "兜底", "减免", "FUND", "AID", "PAY"}) &&
         !input::has_any(title, {"个人", "账户", "个账", "现金", "自付", "自费", "比例", "方式",
                                 "日期", "时间", "范围", "起付", "CASH", "ACCOUNT"});
}

/// Without the column `kind` each line counts as a stay, so other columns must not deny that.
void look_for_other_care(input::TableNotes& notes, const input::SheetRow& row, bool may_read_kind) {
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (!notes.is_unread(i) || row.cells[i].empty()) continue;
    const std::string_view title = notes.title(i);
    // A stay can begin in the outpatient department.
    if (input::has_any(title, {"入院", "来源", "科", "机构", "医院", "诊断"})) continue;
    const std::string text = normalized(row.cells[i]);
    if (input::starts_with_any(title, {"医疗类别", "MED_TYPE"}) && is_code_of_stay(text)) continue;
    const bool is_kind = input::starts_with_any(
        title, {"医疗类", "就诊类", "就医类", "就诊方式", "MED_TYPE", "VISIT_TYPE"});
    const bool is_stay = input::has_any(text, {"住院", "INPATIENT"}) && !text.starts_with("非");
    if (input::has_any(text, {"门诊", "门特", "门慢", "门急诊", "购药", "OUTPATIENT"}) ||
        (is_kind && !is_stay)) {
      notes.doubt_line(row.line, "not known as a stay by column " + input::column_letters(i),
                       (may_read_kind ? "--columns kind=" + input::column_letters(i) + ", " : "") +
                           "--rows ignore={} or --columns ignore=" + input::column_letters(i));
    }
  }
}

/// What exports write for a value that they do not have. Requires: a normalized text.
bool is_placeholder(std::string_view text) {
  constexpr std::array<std::string_view, 17> kWords = {
      "无", "暂无", "空",     "不详", "未知", "缺失", "新生儿", "无名氏", "—",
      "——", "NULL", "(NULL)", "NONE", "NA",   "NAN",  "N/A",    "\\N"};
  const bool is_one_digit = text.size() > 8 && text.find_first_not_of(text[0]) == text.npos;
  return text.find_first_not_of("-/?.") == text.npos || text.starts_with("#N") || is_one_digit ||
         std::ranges::count(kWords, text) > 0;
}

/// The amount without its minus or the parentheses of accounting; nullopt if it has neither.
std::optional<std::string> without_minus(std::string_view cell) {
  if (cell.find_first_of("123456789") == cell.npos ||
      cell.find_first_not_of("0123456789.,") == cell.npos)
    return std::nullopt;
  std::string text = normalized(cell);
  if (text.starts_with('(') && text.ends_with(')')) return text.substr(1, text.size() - 2);
  for (const std::string_view minus : {"-", "−"}) {
    const std::size_t at = text.find(minus);
    if (at < text.find_first_of("0123456789") || text.ends_with(minus))
      return text.erase(at, minus.size());
  }
  return std::nullopt;
}

std::vector<std::size_t> places_of(const ColumnNames& names,
                                   const std::vector<std::string>& heading) {
  std::string own = normalized(names.name);
  std::erase(own, '_');
  std::vector<std::size_t> out;
  std::vector<std::string> texts;
  for (std::size_t place = 0; place < heading.size(); ++place) {
    std::string& text = texts.emplace_back(normalized(heading[place]));
    text.resize(std::min(text.size(), text.find('(')));  // the sheet checks the unit
    std::erase(text, '_');
    if (text == own || std::ranges::count(names.others, text) > 0) out.push_back(place);
  }
  for (const std::string_view name : names.national) {
    if (!out.empty()) break;
    for (std::size_t place = 0; place < texts.size(); ++place) {
      if (texts[place] == name) out.push_back(place);
    }
  }
  return out;
}

}  // namespace

std::optional<double> signed_fen(std::string_view cell) {
  const std::optional<std::string> refund = without_minus(cell);
  const auto fen = input::read_amount(refund ? std::string_view(*refund) : cell, 2);
  if (!fen) return std::nullopt;
  return static_cast<double>(*fen) * (refund ? -1 : 1);
}

BillColumns::BillColumns(input::Sheet& sheet, For use) : notes_(sheet.notes()), use_(use) {
  const auto heading = sheet.heading() ? sheet.heading()->cells : std::vector<std::string>();
  const auto is_all_funds = [&](std::size_t place) {
    return input::has_any(notes_.title(place),
                          {"PAID_BY_BASIC", "FUND_PAY_SUMAMT", "FUNDPAYSUMAMT"}) ||
           notes_.title(place).starts_with("基金支付总额");
  };
  const auto is_pool = [&](std::size_t place) { return notes_.title(place).starts_with("统筹"); };
  for (std::size_t column = 0; column < kColumns; ++column) {
    if (!is_read(column, use)) continue;
    std::vector<std::size_t> found = places_of(column_names()[column], heading);
    if (column == paid_by_basic && std::ranges::any_of(found, is_all_funds))
      std::erase_if(found, is_pool);
    // Only the pool is known to be without the other funds.
    if (column == other_fund && std::ranges::none_of(places_[paid_by_basic], is_pool)) {
      std::erase_if(found, [&](std::size_t place) { return notes_.title(place) != "OTHER_FUND"; });
    }
    const bool is_amount = (column >= total && column <= class_c) || column >= other_fund;
    const input::Holds other = column == person ? input::Holds::person : input::Holds::text;
    places_[column] =
        sheet.use(column_names()[column].name, found, is_amount ? input::Holds::amount : other);
  }
  if (std::ranges::any_of(places_[paid_by_basic], is_all_funds)) return;
  for (std::size_t place = 0; place < heading.size(); ++place) {
    if (notes_.is_unread(place) && may_name_fund(notes_.title(place)))
      unread_funds_.push_back(place);
  }
}

std::vector<std::string_view> BillColumns::meanings(For use) {
  std::vector<std::string_view> out;
  for (std::size_t column = 0; column < kColumns; ++column) {
    if (is_read(column, use)) out.emplace_back(column_names()[column].name);
  }
  return out;
}

bool BillColumns::is_heading(const std::vector<std::string>& cells) {
  return std::ranges::count_if(column_names(), [&](const ColumnNames& one) {
           return !places_of(one, cells).empty();
         }) >= 3;
}

Result<void> BillColumns::check() const {
  std::string missing;
  for (std::size_t column = 0; column < other_fund; ++column) {
    const std::vector<std::size_t>& places = places_[column];
    const ColumnNames& names = column_names()[column];
    if (places.size() > 1) {
      return fail(Errc::bad_argument, "the columns " + input::column_letters(places[0]) + " and " +
                                          input::column_letters(places[1]) + " both mean " +
                                          names.name + "; name the right one with --columns");
    }
    if (!places.empty() || column >= birth || (column == admitted && !places_[kind].empty()))
      continue;
    missing.append(missing.empty() ? "" : ", ").append(names.name);
    missing.append(" (").append(names.others.front()).append(")");
  }
  if (missing.empty()) return ok();
  return fail(Errc::bad_argument, "the table needs a heading with the columns " + missing +
                                      "; or name them, as in --columns total=E");
}

std::string_view BillColumns::cell(const input::SheetRow& row, Column column) const {
  return places_[column].empty() ? std::string_view() : row.cell(places_[column].front());
}

Result<void> BillColumns::read_kind_and_facts(const input::SheetRow& row,
                                              contracts::ClaimPayload& out) const {
  contracts::BillContext context;
  const std::string kind_text = normalized(cell(row, kind));
  if (!places_[kind].empty()) {
    TRY(const contracts::BillKind found, kind_in(kind, kind_text));
    context.is_ordinary_visit = found == contracts::BillKind::outpatient;
    out.details.kind = context.is_ordinary_visit ? contracts::ReportKind::special_outpatient
                                                 : static_cast<contracts::ReportKind>(found);
  }
  if (input::is_any(kind_text, {"急诊", "13"})) {
    context.facts = {{contracts::BillFact::emergency, contracts::FactValue::kYes}};
  }
  for (std::size_t i = 0; i < contracts::kStatedFacts.size(); ++i) {
    const std::size_t column = first_fact + i;
    const std::string text = normalized(cell(row, static_cast<Column>(column)));
    if (text.empty()) continue;
    contracts::FactValue one{contracts::kStatedFacts[i], 0};
    if (one.fact == contracts::BillFact::hospital_grade) {
      TRY(one.value, grade_in(column, text));
    } else {
      TRY(const std::optional<bool> answer, yes_or_no(column, text));
      one.value = answer == true ? contracts::FactValue::kYes : contracts::FactValue::kNo;
    }
    contracts::set_fact(context.facts, one);
  }
  if (context.is_ordinary_visit || !context.facts.empty()) out.context = std::move(context);
  return ok();
}

Result<contracts::ClaimPayload> BillColumns::read_stay(const input::SheetRow& row,
                                                       int utc_offset_minutes) const {
  contracts::ClaimPayload out;
  // The engine reads neither, but a payload without them cannot be encoded.
  out.person = {"table", "1"};
  out.encounter_number = "1";
  TRY(read_kind_and_facts(row, out));
  const bool is_one_day =
      out.kind() != contracts::BillKind::inpatient_discharge && cell(row, admitted).empty();
  const Column first_day = is_one_day ? discharged : admitted;
  TRY(out.admitted_day, day_of_stay(first_day, cell(row, first_day), utc_offset_minutes));
  TRY(out.discharged_day, day_of_stay(discharged, cell(row, discharged), utc_offset_minutes));
  if (out.discharged_day < out.admitted_day) return in_column(discharged, "it is before admitted");
  const std::string codes = normalized(cell(row, diagnosis));
  for (const std::string& code : parts_of(codes, ",;|")) {
    if (code.empty()) continue;
    if (!is_code(code) || out.diagnoses.size() == contracts::kDiagnosesMax) {
      return in_column(diagnosis, "write codes such as I63.9, with a semicolon between them");
    }
    out.diagnoses.push_back({"", code, "",
                             out.diagnoses.empty() ? contracts::DiagnosisRole::principal
                                                   : contracts::DiagnosisRole::comorbidity});
  }
  return out;
}

Result<void> BillColumns::read_invoice(const input::SheetRow& row, unsigned minor_digits,
                                       bool is_refund, contracts::ClaimPayload& out) const {
  const auto amount = [&](Column column) -> Result<std::uint64_t> {
    std::uint64_t sum = 0;
    for (const std::size_t place : places_[column]) {
      std::string text(row.cell(place));
      // The accounting format shows 0 as a dash.
      if ((text.empty() && column >= class_c) || (text == "-" && column != total)) continue;
      if (is_refund) text = without_minus(text).value_or(text);
      TRY(const std::uint64_t part,
          fhir::with_place(column_names()[column].name, input::read_amount(text, minor_digits)));
      sum = std::min(sum + std::min(part, contracts::kExpenseMax + 1), contracts::kExpenseMax + 1);
    }
    return sum;
  };
  TRY(const std::uint64_t whole, amount(total));
  TRY(const std::uint64_t pool, amount(paid_by_basic));
  TRY(const std::uint64_t others, amount(other_fund));
  TRY(std::uint64_t outside, amount(class_c));
  TRY(const std::uint64_t above_limit, amount(above_price_limit));
  outside += above_limit;
  const std::uint64_t basic = pool + others;
  if (whole > contracts::kExpenseMax) return in_column(total, "it is too large");
  if (basic > whole) return in_column(paid_by_basic, "it is more than total");
  if (outside > whole) return in_column(class_c, "it is more than total");
  contracts::Invoice& invoice = out.invoices.emplace_back();
  invoice.number = out.encounter_number;
  invoice.total = whole;
  invoice.basic_pool = basic;
  invoice.cash = whole - basic;
  out.items.resize(2);
  out.items[0].amount = whole - outside;
  out.items[0].catalogue_class = contracts::CatalogueClass::a;
  out.items[1].amount = outside;
  out.items[1].catalogue_class = contracts::CatalogueClass::c;
  return ok();
}

Result<Bill> BillColumns::read_person(const input::SheetRow& row,
                                      const fhir::FhirOptions& options) {
  constexpr std::size_t kSpreadsheetDigits = 15;
  const std::string number(cell(row, person));
  if (input::is_rounded(number)) {
    return in_column(person, "a spreadsheet program rounded the number; export the column as text");
  }
  Bill out = bill_of_person(number, options.person_id_systems);
  if (is_placeholder(out.person)) return in_column(person, "it is empty, or names nobody");
  if (number.size() > kSpreadsheetDigits + 1 &&
      number.find_first_not_of("0123456789") == number.npos) {
    ++long_numbers_;
    if (number.find_first_not_of('0', kSpreadsheetDigits) == number.npos) {
      const auto checked = fhir::read_person_number(number, options.person_id_systems);
      if (!checked || !checked->birth || !checked->defect.empty()) ++rounded_numbers_;
    }
  }
  out.class_name = normalized(cell(row, premium_class));
  if (out.person.size() > contracts::kIdentifierBytesMax)
    return in_column(person, "it is too long");
  if (out.class_name.size() > contracts::kNameBytesMax) {
    return in_column(premium_class, "it is too long");
  }
  TRY(const std::string relatives, input::family_number(cell(row, family)));
  if (!relatives.empty()) out.family = std::hash<std::string>()(relatives);
  if (cell(row, birth).empty()) return out;
  TRY(const std::int32_t born,
      fhir::with_place("birth", input::read_day(cell(row, birth), options.utc_offset_minutes)));
  if (!out.birth && births_.try_emplace(out.person, born).first->second != born) {
    notes_.doubt_line(row.line, "an earlier line has this person with another day of birth",
                      "give each person a number of their own, or --columns birth=-");
  }
  out.birth = born;
  return out;
}

Result<void> BillColumns::check_persons() const {
  if (2 * rounded_numbers_ <= long_numbers_) return ok();
  return in_column(person,
                   "most numbers end in zeros after 15 digits, so a spreadsheet program has "
                   "rounded them; export the column as text");
}

Result<Bill> BillColumns::read(const input::SheetRow& row, const fhir::FhirOptions& options) {
  if (!row.fault.empty()) return fail(Errc::bad_argument, row.fault);
  for (const std::size_t place : unread_funds_) {
    if (row.cell(place).find_first_of("123456789") != std::string_view::npos) {
      notes_.doubt_column(row.line, place, "an amount of a fund", {"other_fund"});
    }
  }
  if (places_[kind].empty()) look_for_other_care(notes_, row, use_ == For::simulation);
  const bool is_refund = without_minus(cell(row, total)).has_value();
  auto bill = read_bill(row, options, is_refund);
  if (is_refund && !bill) {
    notes_.doubt_line(row.line, "a refund that cannot be read", "correct it, or --rows ignore={}");
  }
  return bill;
}

Result<Bill> BillColumns::read_bill(const input::SheetRow& row, const fhir::FhirOptions& options,
                                    bool is_refund) {
  TRY(Bill out, read_person(row, options));
  TRY(contracts::ClaimPayload payload, read_stay(row, options.utc_offset_minutes));
  TRY(read_invoice(row, options.minor_digits, is_refund, payload));
  if (!cell(row, birth).empty() && out.birth > std::int64_t{payload.discharged_day}) {
    return in_column(birth, "it is after discharged");
  }
  if (const std::string_view text = cell(row, equal_persons); !text.empty()) {
    const auto persons = input::read_amount(text, 0);
    if (!persons || *persons == 0 || *persons > 1'000'000'000)
      return in_column(equal_persons, "write a whole number from 1 to 1,000,000,000");
    out.equal_persons = static_cast<std::uint32_t>(*persons);
  }
  out.is_refund = is_refund;
  TRY(out.is_pre_existing, yes_or_no(pre_existing, cell(row, pre_existing)));
  out.is_visit = payload.kind() == contracts::BillKind::outpatient;
  out.discharged_day = payload.discharged_day;
  out.payload = contracts::encode_bill(payload);
  return out;
}

}  // namespace baolian::node::pricing
