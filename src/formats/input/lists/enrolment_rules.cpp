#include "formats/input/lists/enrolment_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "contracts/parameters.h"
#include "core/normalized_text.h"

namespace baolian::input {
namespace {

struct LineWords {
  std::string_view name;
  std::string_view en;
  std::string_view zh;
};

constexpr std::size_t kLineCodes = static_cast<std::size_t>(LineCode::other) + 1;
/// In the order of LineCode. {} is the other line.
constexpr std::array<LineWords, kLineCodes> kLineWords{{
    {"", "", ""},
    {"repeated", "the same person as in line {}; counted once", "与第{}行为同一人，只计一次"},
    {"already", "the person has a policy of this product already", "已参保，未重复投保"},
    {"needs_guardian", "under 18: the consent has no effect until a guardian consents",
     "未满18周岁，监护人同意后授权方可生效"},
    {"waits_for_debit", "the policy has effect when the bureau has debited the premium",
     "待医保部门从个人账户扣费后生效"},
    {"unreadable", "the line cannot be read", "本行格式有误，无法读取"},
    {"above_heading", "a person's number stands above the table's heading",
     "证件号码位于表头上方，请移至表头下方"},
    {"shifted", "the line has more cells than the heading", "本行列数多于表头，内容可能错位"},
    {"no_number", "the line lacks the insured person's number", "缺少被保险人的证件号码"},
    {"wrong_number", "the person's number is wrong", "证件号码有误，请核对位数和校验位"},
    {"rounded",
     "a spreadsheet rounded the number; give its column the format text and enter the number "
     "again",
     "证件号码已被表格软件转为数值，末位丢失；请将该列设为文本格式后重新录入"},
    {"ends_in_zeros",
     "the number ends in 000, as too many of this list do: a spreadsheet probably rounded it; "
     "if it is right, use baolian policy enrol --person",
     "名单中以000结尾的号码过多，疑似被表格软件取整；请核对原件，确认无误的请单独投保"},
    {"two_names", "line {} has the same number with another name",
     "与第{}行证件号码相同但姓名不同"},
    {"leaves", "the list reports that this person leaves; baolian policy end ends a policy",
     "减员不能通过导入办理，请办理保单终止"},
    {"wrong_birth", "the date of birth does not fit the number, or is no day",
     "出生日期有误或与证件号码不符"},
    {"not_born", "the person is born after the first day of cover", "出生日期晚于生效日期"},
    {"wrong_amount", "the amount is not the premium of the person's class",
     "金额与该版本的保费不符"},
    {"wrong_day", "the first day is missing or is no day of the calendar",
     "生效日期缺失或不是有效日期"},
    {"two_meanings", "the first day can have two meanings; write it as 2027-01-31",
     "生效日期写法有歧义，请按“2027-01-31”格式填写"},
    {"unknown_class", "the product has no such class", "产品没有该版本"},
    {"wrong_class", "the person's age does not fit the class, or any class", "年龄不符合投保条件"},
    {"class_needed", "several classes fit the person; name one", "可投保多个版本，请注明版本"},
    {"wrong_guardian", "the guardian's number is wrong", "监护人证件号码有误，或监护人未满18周岁"},
    {"wrong_payer", "the payer's number is missing or wrong", "缴费人证件号码缺失或有误"},
    {"wrong_source", "the product does not allow this source of the premium",
     "产品不支持该缴费方式"},
    {"no_premium", "the class has no premium that the bureau could debit",
     "该版本未设定保费，无法从个人账户扣费"},
    {"wrong_cover",
     "the cover is empty, shorter than the chain allows (28 days by default), or longer than 366 "
     "days",
     "保障期间有误：起止颠倒、不足最短天数（默认28天）或超过366天"},
    {"outside_product",
     "the first day is outside the days of this version of the product, or more than a year "
     "ahead; --product-version names another version",
     "生效日期不在该产品版本的可投保期间内，或在一年之后；请核对日期或改选产品版本"},
    {"past",
     "the cover starts in the past; an officer of the bureau signs that: baolian policy "
     "enrol-past",
     "生效日期已过，追溯参保须经医保部门审批"},
    {"ended", "the person's policy of this product ended early; --again insures the person again",
     "该人员的保单已提前终止；如需再次投保，请选择重新投保"},
    {"overlaps",
     "the person's policy of this product covers some of these days; begin after its last day",
     "与已有保单的保障期间部分重叠，请从原保单到期次日起保"},
    {"too_many_policies", "the person has too many policies with this insurer",
     "该人员在本公司的保单数量已达上限"},
    {"died",
     "a policy of this person was ended because of death; if that was wrong, use baolian policy "
     "enrol --again",
     "该人员已登记死亡；如登记有误，请用 baolian policy enrol --again 单独投保"},
    {"unknown_change",
     "the column of changes says neither that the person joins nor leaves; write 增员 or 减员, or "
     "leave "
     "the column out with --columns change=-",
     "无法识别增减类型，请填写“增员”或“减员”"},
    {"other_last_day",
     "the line's last day is not that of --to; import it with its own --to, or leave the column "
     "out with --columns to=-",
     "终止日期与本次导入的保障止期不一致，请分开导入"},
    {"year_continues",
     "the policy continues the year of an ended one, with its deductibles and limits; leave "
     "out --new-policy-year, or begin after that year",
     "新保单延续原保单年度，免赔额和限额连续计算，不能另起保单年度"},
    {"after_policy_year",
     "the policy continues the year of an ended one and must end with it; enrol later days as "
     "a renewal",
     "新保单延续原保单年度，保障止期不得晚于原约定止期；此后的期间请办理续保"},
    {"other_change", "the list reports another change for this person than is being made",
     "本行的变动类型与本次办理的业务不符"},
    {"other_status", "the line's status is empty or does not fit this list",
     "本行状态为空或与本次办理的业务不符"},
    {"contrary_title", "the line stands below a title that contradicts this list's purpose",
     "本行上方的标题或工作表名称与本次办理的业务不符；确需办理的，请删除该标题或本行的退回原因"},
    {"note_in_name", "the name has a note; remove it, or take the line with --rows use=LINE",
     "姓名后附有备注，请核实后删除"},
    {"not_in_money",
     "the line does not say that the premium is paid in money; baolian policy import debits "
     "personal accounts",
     "缴费方式为空或不是现金、转账等方式；个人账户缴费请通过名单导入办理"},
    {"not_paid", "the amount is missing, zero or not that of the line's other amounts",
     "金额为空、为零或前后不一致"},
    {"no_birth", "an enrolment under this document needs the day of birth",
     "使用该证件投保须填写出生日期"},
    {"wrong_family",
     "the family number has no digit, is rounded, belongs to another policyholder, or has 30 "
     "persons already",
     "家庭号不含数字、已被表格软件取整、已用于其他投保单位，或该家庭已满30人"},
    {"other_family_year",
     "relatives share a deductible only with the same last day of cover, and this family has "
     "another one",
     "家庭成员的保障止期须一致才能共用免赔额，本人的止期与该家庭不同"},
    {"other", "", "本行内容有误"},
}};

const LineWords& words_of(LineCode code) { return kLineWords.at(static_cast<std::size_t>(code)); }

std::chrono::year_month_day date_of_day(std::int64_t day) {
  return std::chrono::sys_days{std::chrono::days{day}};
}

}  // namespace

std::string_view code_name(LineCode code) { return words_of(code).name; }

LineCode code_of_name(std::string_view name) {
  const auto found = std::ranges::find(kLineWords, name, &LineWords::name);
  if (found == kLineWords.end()) return LineCode::unreadable;
  return static_cast<LineCode>(found - kLineWords.begin());
}

std::string LineNote::reason() const {
  const std::string text = fmt::format(fmt::runtime(words_of(code).en), other_line);
  return text + (text.empty() || detail.empty() ? "" : ": ") + detail;
}

std::string LineNote::reason_zh() const {
  const std::string text = fmt::format(fmt::runtime(words_of(code).zh), other_line);
  // These details have no English sentence, only a class with its premium, or a day.
  const bool is_neutral = code == LineCode::wrong_amount || code == LineCode::other_family_year;
  return is_neutral && !detail.empty() ? text + "：" + detail : text;
}

EnrolmentTerms EnrolmentTerms::of(const contracts::Product& product) {
  return {product.classes(), product.premium_sources, product.from_day, product.to_day,
          product.minor_digits};
}

bool EnrolmentTerms::allows(contracts::PremiumSource source) const {
  return std::ranges::count(sources, source) > 0;
}

LineNote EnrolmentTerms::check_days(std::uint32_t from, std::uint32_t to) const {
  if (from < from_day || from > to_day) return {LineCode::outside_product};
  if (from > to || to - from >= contracts::kCoverDaysMax) return {LineCode::wrong_cover};
  return {from < earliest_day ? LineCode::past : LineCode::none};
}

LineNote EnrolmentTerms::check_source(contracts::PremiumSource source,
                                      const contracts::ProductClass& premium_class) const {
  if (!allows(source)) return {LineCode::wrong_source};
  if (!contracts::is_account(source)) return {};
  return {premium_class.premium ? LineCode::none : LineCode::no_premium};
}

const contracts::ProductClass* EnrolmentTerms::choose_class(std::string_view named,
                                                            std::optional<int> age,
                                                            LineNote& note) const {
  const contracts::ProductClass* out = nullptr;
  LineCode fault = LineCode::unknown_class;
  for (const contracts::ProductClass& one : classes) {
    if (!named.empty() && !same_normalized(named, one.name.zh) &&
        !same_normalized(named, one.name.en) && !same_normalized(named, std::to_string(one.id))) {
      continue;
    }
    fault = age.value_or(0) < 0 ? LineCode::not_born : LineCode::wrong_class;
    if (age && (*age < one.age_from || *age > one.age_to)) continue;
    if (out != nullptr) {
      note = {LineCode::class_needed};
      return nullptr;
    }
    out = &one;
  }
  if (out == nullptr) note = {fault};
  return out;
}

std::optional<std::int32_t> birth_day(const fhir::PersonNumber& person) {
  if (!person.birth) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year{person.birth->year},
                                         std::chrono::month{person.birth->month},
                                         std::chrono::day{person.birth->day}};
  return static_cast<std::int32_t>(std::chrono::sys_days{date}.time_since_epoch().count());
}

std::optional<int> age_on(std::optional<std::int32_t> birth, std::uint32_t day) {
  if (!birth) return std::nullopt;
  const std::chrono::year_month_day born = date_of_day(*birth);
  const std::chrono::year_month_day then = date_of_day(day);
  const bool is_before_birthday = then.month() / then.day() < born.month() / born.day();
  return static_cast<int>(then.year()) - static_cast<int>(born.year()) -
         (is_before_birthday ? 1 : 0);
}

}  // namespace baolian::input
