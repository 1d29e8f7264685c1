#include "formats/input/lists/list_line.h"

#include <algorithm>

#include "formats/fhir/money.h"
#include "formats/input/lists/family_number.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

using contracts::PremiumSource;

/// Each step returns why the line is refused.
class LineReader {
 public:
  LineReader(ListLine& line, const ListHeading& heading, const ListOptions& options,
             const ListRow& row)
      : line_(line),
        heading_(heading),
        options_(options),
        birth_(row.birth),
        is_confirmed_(row.is_confirmed) {}

  LineNote read() {
    for (const auto step :
         {&LineReader::read_last_day, &LineReader::read_birth, &LineReader::read_first_day,
          &LineReader::read_class, &LineReader::read_guardian, &LineReader::read_payer,
          &LineReader::read_family}) {
      if (LineNote note = (this->*step)()) return note;
    }
    return {};
  }
  bool needs_guardian() const {
    return line_.guardian.empty() && is_under_18(birth_, options_.today);
  }

 private:
  std::string_view cell(ListColumn column) const { return heading_.cell(line_.row.cells, column); }

  Result<fhir::PersonNumber> number_in(std::string_view text) const {
    return number_in_cell(text, options_.systems, /*is_strict=*/true);
  }

  LineNote read_last_day() {
    const std::string_view last = cell(ListColumn::to);
    const bool fits = last.empty() || may_mean_day(last, static_cast<std::int32_t>(options_.to),
                                                   options_.utc_offset_minutes);
    return {fits ? LineCode::none : LineCode::other_last_day};
  }

  LineNote read_birth() {
    const std::string_view text = cell(ListColumn::birth);
    if (text.empty()) {
      const bool is_needed = fhir::needs_birth_day(line_.person, options_.systems);
      return {is_needed ? LineCode::no_birth : LineCode::none};
    }
    if (birth_)
      return {fits_birthday(text, *birth_, options_.utc_offset_minutes) ? LineCode::none
                                                                        : LineCode::wrong_birth};
    const auto day = read_day(text, options_.utc_offset_minutes);
    if (!day) return {LineCode::wrong_birth};
    line_.birth = birth_ = *day;
    return {};
  }

  LineNote read_first_day() {
    const std::string_view text = cell(ListColumn::from);
    if (text.empty() && !options_.from) return {LineCode::wrong_day};
    line_.from_day = options_.from.value_or(0);
    if (!text.empty()) {
      const auto day = read_day(text, options_.utc_offset_minutes);
      if (!day && day.error().context == kTwoMeanings) return {LineCode::two_meanings};
      if (!day) return {LineCode::wrong_day};
      line_.from_day = static_cast<std::uint32_t>(std::max(*day, 0));
    }
    return options_.terms.check_days(line_.from_day, options_.to);
  }

  LineNote read_class() {
    const std::string_view named = cell(ListColumn::premium_class);
    LineNote note;
    class_ = options_.terms.choose_class(named.empty() ? options_.premium_class : named,
                                         age_on(birth_, line_.from_day), note);
    if (class_ == nullptr) return note;
    line_.premium_class = class_->id;
    for (const std::size_t column : heading_.of(ListColumn::amount)) {
      const std::string_view text = line_.row.cell(column);
      if (text.empty() || !class_->premium) continue;
      const auto amount = read_amount(text, options_.terms.minor_digits);
      if (amount && *amount == *class_->premium) continue;
      return {LineCode::wrong_amount,
              class_->name.zh + " (" + class_->name.en + ") " +
                  fhir::format_money(*class_->premium, options_.terms.minor_digits, "")};
    }
    return {};
  }

  /// Schools also name the parents of adults, who consent alone.
  LineNote read_guardian() {
    const std::string_view text = cell(ListColumn::guardian);
    if (text.empty() || !is_under_18(birth_, options_.today)) return {};
    auto guardian = number_in(text);
    if (!guardian) return {LineCode::wrong_guardian, guardian.error().context};
    if (is_under_18(birth_day(*guardian), options_.today) || guardian->number == line_.person) {
      return {LineCode::wrong_guardian, "it is that of a person under 18"};
    }
    line_.guardian = std::move(guardian->number);
    return {};
  }

  LineNote read_payer() {
    const EnrolmentTerms& terms = options_.terms;
    const Says source = value_of_cell(cell(ListColumn::source));
    const Says accounts = says::kOwnAccount | says::kRelativeAccount;
    if ((source & accounts) == 0 || (source & ~accounts) != 0) {
      // A policy that counts as paid has effect at once, so an empty cell is not taken for money.
      const bool is_unstated =
          cell(ListColumn::source).empty() && (is_confirmed_ || !heading_.has(ListColumn::source));
      if (!is_unstated && source != says::kMoney)
        return {LineCode::wrong_source, "write 现金, 银行转账, 个人账户 or 家庭共济"};
      if (options_.has_holder && terms.allows(PremiumSource::policyholder)) return {};
      return terms.check_source(PremiumSource::cash, *class_);
    }
    line_.payer = line_.person;
    if (const std::string_view text = cell(ListColumn::payer); !text.empty()) {
      auto payer = number_in(text);
      if (!payer) return {LineCode::wrong_payer, payer.error().context};
      line_.payer = std::move(payer->number);
    } else if ((source & says::kRelativeAccount) != 0) {
      return {LineCode::wrong_payer};
    }
    const bool is_own = line_.payer == line_.person;
    return terms.check_source(is_own ? PremiumSource::own_account : PremiumSource::lineal_account,
                              *class_);
  }

  LineNote read_family() {
    auto number = family_number(cell(ListColumn::family));
    if (!number) return {LineCode::wrong_family};
    line_.family = *std::move(number);
    return {};
  }

  ListLine& line_;
  const ListHeading& heading_;
  const ListOptions& options_;
  std::optional<std::int32_t> birth_;
  bool is_confirmed_;
  const contracts::ProductClass* class_ = nullptr;
};

}  // namespace

ListLine read_list_line(ListRow row, const ListHeading& heading, const ListOptions& options) {
  ListLine out{.row = std::move(row.row),
               .person = std::move(row.person),
               .ends_in_zeros = row.ends_in_zeros};
  LineReader reader(out, heading, options, row);
  if (row.is_skipped) {
    out.result = LineResult::row;
  } else if (row.note) {
    out.refuse(std::move(row.note));
  } else if (LineNote note = reader.read()) {
    out.refuse(std::move(note));
  } else if (reader.needs_guardian()) {
    out.result = LineResult::guardian;
    out.note = {LineCode::needs_guardian};
  } else {
    out.result = LineResult::insured;
  }
  return out;
}

}  // namespace baolian::input
