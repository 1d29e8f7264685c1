#include "formats/input/lists/list_line.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "formats/fhir/money.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/lists/harmless_texts.h"
#include "formats/input/table_cells.h"
#include "vault/subject_keys.h"

namespace baolian::input {
namespace {

using contracts::PremiumSource;

/// Each step returns why the line is refused.
class LineReader {
 public:
  LineReader(ListLine& line, const ListHeading& heading, const ListOptions& options)
      : line_(line), heading_(heading), options_(options) {}

  /// A total, a note, or an empty row of a form that has only its serial number.
  bool has_no_person() const {
    const Cells& cells = line_.row.cells;
    if (line_.row.is_blank()) return true;
    if (count_digits(cell(ListColumn::number)) >= kLongNumber || has_long_number(cells)) {
      return false;
    }
    if (is_about_list(cells)) return true;
    const auto is_filled = [](const std::string& one) { return !one.empty(); };
    const std::string first = normalized(*std::ranges::find_if(cells, is_filled));
    for (const std::string_view word : {"注:", "备注", "说明", "负责人:", "经办人:"}) {
      if (first.starts_with(word)) return true;
    }
    if (!cell(ListColumn::number).empty()) return false;
    if (!heading_.of(ListColumn::name).empty()) return cell(ListColumn::name).empty();
    return std::ranges::count_if(cells, is_filled) == 1 && count_digits(first) == first.size();
  }

  LineNote read() {
    if (heading_.is_shifted(line_.row.cells)) return {LineCode::shifted};
    for (const auto step :
         {&LineReader::read_person, &LineReader::read_change, &LineReader::read_birth,
          &LineReader::read_first_day, &LineReader::read_class, &LineReader::read_guardian,
          &LineReader::read_payer}) {
      if (LineNote note = (this->*step)()) return note;
    }
    return {};
  }
  bool needs_guardian() const {
    return line_.guardian.empty() && is_under_18(birth_, options_.today);
  }

 private:
  std::string_view cell(ListColumn column) const { return heading_.cell(line_.row.cells, column); }

  /// Also test persons need a right check character here: a list is typed by hand.
  Result<fhir::PersonNumber> number_in(std::string_view text) const {
    if (is_rounded(text)) return fail(Errc::bad_argument, "a spreadsheet rounded it");
    TRY(fhir::PersonNumber out, fhir::read_person_number(text, options_.systems));
    if (!out.defect.empty()) return fail(Errc::bad_argument, out.defect);
    return out;
  }

  LineNote read_person() {
    const std::string_view text = cell(ListColumn::number);
    if (is_rounded(text)) return {LineCode::rounded};
    const std::string number = vault::normalize_person_id(text);
    if (count_digits(number) == 0 || heading_.lacks_a_number(line_.row.cells))
      return {LineCode::no_number};
    line_.ends_in_zeros = fhir::has_resident_form(number) && number.ends_with("000");
    auto person = number_in(number);
    if (!person && line_.ends_in_zeros) return {LineCode::rounded};
    if (!person)
      return {LineCode::wrong_number,
              cause_of_wrong_number(text, person.error().context, options_.systems)};
    birth_ = birth_day(*person);
    line_.person = std::move(person->number);
    for (const std::size_t column : heading_.of(ListColumn::number)) {
      const std::string_view more = line_.row.cell(column);
      if (more.empty() || more == text) continue;
      const auto other = number_in(more);
      if (other && other->number != line_.person) return {LineCode::several_numbers};
    }
    return {};
  }

  LineNote read_change() {
    const ListedChange change = listed_change(cell(ListColumn::change));
    if (change == ListedChange::leaves || !leaving_mark(line_.row.cells).empty())
      return {LineCode::leaves};
    if (change == ListedChange::unknown) return {LineCode::unknown_change};
    const std::string_view last = cell(ListColumn::to);
    const bool fits = last.empty() || may_mean_day(last, static_cast<std::int32_t>(options_.to),
                                                   options_.utc_offset_minutes);
    return {fits ? LineCode::none : LineCode::other_last_day};
  }

  LineNote read_birth() {
    const std::string_view text = cell(ListColumn::birth);
    if (text.empty()) return {};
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
    const std::string_view text = cell(ListColumn::amount);
    if (text.empty() || !class_->premium) return {};
    const auto amount = read_amount(text, options_.terms.minor_digits);
    if (amount && *amount == *class_->premium) return {};
    return {LineCode::wrong_amount,
            class_->name.zh + " (" + class_->name.en + ") " +
                fhir::format_money(*class_->premium, options_.terms.minor_digits, "")};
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
    const std::string_view source = cell(ListColumn::source);
    if (const std::string way = normalized(source); !is_account_source(way)) {
      if (!way.empty() && !is_money_source(way))
        return {LineCode::wrong_source, "write 现金, 银行转账, 个人账户 or 家庭共济"};
      if (options_.has_holder && terms.allows(PremiumSource::policyholder)) return {};
      return terms.check_source(PremiumSource::cash, *class_);
    }
    line_.payer = line_.person;
    if (const std::string_view text = cell(ListColumn::payer); !text.empty()) {
      auto payer = number_in(text);
      if (!payer) return {LineCode::wrong_payer, payer.error().context};
      line_.payer = std::move(payer->number);
    } else if (says_relative(source)) {
      return {LineCode::wrong_payer};
    }
    const bool is_own = line_.payer == line_.person;
    return terms.check_source(is_own ? PremiumSource::own_account : PremiumSource::lineal_account,
                              *class_);
  }

  ListLine& line_;
  const ListHeading& heading_;
  const ListOptions& options_;
  std::optional<std::int32_t> birth_;
  const contracts::ProductClass* class_ = nullptr;
};

}  // namespace

std::string cause_of_wrong_number(std::string_view cell, const std::string& reason,
                                  const std::vector<std::string>& systems) {
  if (const auto visible = fhir::check_visible(cell, "the number"); !visible)
    return visible.error().context;
  const std::string text = normalized(cell);
  if (ends_with_any(text, {".0", ".00"})) {
    return "a spreadsheet took the number for an amount; give its column the format text and enter "
           "the number again";
  }
  const bool is_other_document =
      !text.empty() && text[0] >= 'A' && text[0] <= 'Z' && text.size() < kLongNumber;
  const bool has_only_residents =
      systems.size() == 1 && same_normalized(systems[0], "urn:oid:2.16.156.10011.1.3");
  return is_other_document && has_only_residents
             ? reason + "; this network takes resident numbers only"
             : reason;
}

ListLine read_list_line(SheetRow row, const ListHeading& heading, const ListOptions& options) {
  ListLine out{std::move(row)};
  LineReader reader(out, heading, options);
  if (!out.row.fault.empty()) {
    out.refuse({LineCode::unreadable, out.row.fault});
  } else if (reader.has_no_person()) {
    out.result = LineResult::row;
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
