#include "formats/fhir/person_number.h"

#include <algorithm>
#include <chrono>

#include "core/normalized_text.h"
#include "formats/fhir/persons/identity_documents.h"
#include "vault/subject_keys.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kResidentSystem = "urn:oid:2.16.156.10011.1.3";
constexpr std::string_view kSocialSecuritySystem = "http://hl7.org/fhir/sid/us-ssn";
constexpr std::string_view kSyntheaSystem = "https://github.com/synthetichealth/synthea";
constexpr std::string_view kTestRegion = "999999";
constexpr std::size_t kRegionLength = 6;
constexpr std::size_t kResidentLength = 18;
constexpr std::size_t kOldResidentLength = 15;  // without century and check character
constexpr std::size_t kSocialSecurityLength = 9;
constexpr std::size_t kSyntheaLength = 32;  // a UUID without its hyphens

bool is_decimal(char c) { return c >= '0' && c <= '9'; }
bool is_letter_or_digit(char c) { return is_decimal(c) || (c >= 'A' && c <= 'Z'); }
bool are_digits(std::string_view text) { return std::all_of(text.begin(), text.end(), is_decimal); }

std::uint32_t digits_value(std::string_view digits) {
  std::uint32_t out = 0;
  for (const char c : digits) out = out * 10 + static_cast<std::uint32_t>(c - '0');
  return out;
}

std::optional<CivilDate> birth_date(std::string_view number) {
  const auto year = static_cast<std::int32_t>(digits_value(number.substr(6, 4)));
  const std::uint32_t month = digits_value(number.substr(10, 2));
  const std::uint32_t day = digits_value(number.substr(12, 2));
  const std::chrono::year_month_day date{std::chrono::year{year}, std::chrono::month{month},
                                         std::chrono::day{day}};
  if (year < 1850 || !date.ok()) return std::nullopt;
  return CivilDate{year, month, day};
}

/// The last character that belongs to the first 17 digits: ISO 7064 MOD 11-2.
char check_character(std::string_view number) {
  std::uint32_t sum = 0;
  for (const char c : number.substr(0, kResidentLength - 1)) {
    sum = (sum + static_cast<std::uint32_t>(c - '0')) * 2 % 11;
  }
  const std::uint32_t check = (12 - sum) % 11;
  return check == 10 ? 'X' : static_cast<char>('0' + check);
}

/// The present form of a number with 15 digits; nullopt if its date of birth is no date. Then it is
/// another number, for example that of a company.
std::optional<std::string> present_form(const std::string& number) {
  if (number.size() != kOldResidentLength || !are_digits(number)) return std::nullopt;
  std::string out = number.substr(0, kRegionLength) + "19" + number.substr(kRegionLength);
  if (!birth_date(out)) return std::nullopt;
  out.push_back(check_character(out));
  return out;
}

Result<PersonNumber> read_resident(const std::string& number) {
  PersonNumber out{number, birth_date(number)};
  if (!out.birth) {
    out.defect = "the birth date in the number is no date";
  } else if (number.back() != check_character(number)) {
    out.defect = "the number's last character does not fit the others";
  }
  if (out.defect.empty() || number.starts_with(kTestRegion)) return out;
  return fail(Errc::bad_argument, out.defect);
}

bool has_form_of(std::string_view system, std::string_view number) {
  if (same_normalized(system, kResidentSystem)) return false;  // checked by read_person_number()
  if (same_normalized(system, kSocialSecuritySystem)) {
    return number.size() == kSocialSecurityLength && are_digits(number);
  }
  if (same_normalized(system, kSyntheaSystem)) {
    return number.size() == kSyntheaLength && std::all_of(number.begin(), number.end(), [](char c) {
             return is_decimal(c) || (c >= 'A' && c <= 'F');
           });
  }
  return number.size() >= 5 && std::all_of(number.begin(), number.end(), is_letter_or_digit);
}

/// A resident number with too many or too few digits, or with a letter in place of a digit. An
/// unknown system would accept it.
bool is_mistyped_resident(std::string_view number) {
  const auto digits =
      static_cast<std::size_t>(std::count_if(number.begin(), number.end(), is_decimal));
  return number.size() >= kOldResidentLength && number.size() <= kResidentLength + 1 &&
         digits + 2 >= number.size();
}

std::string wrong_form(std::string_view number, bool has_residents) {
  if (number.empty()) return "there is no number";
  if (number.contains('*')) {
    return "the number is masked with '*'; give the whole number";
  }
  if (has_residents && are_digits(number)) {
    return "a resident number has 18 characters, this one has " + std::to_string(number.size());
  }
  const bool is_nearly_one =
      number.size() == kResidentLength && std::count_if(number.begin(), number.end(), is_decimal) >=
                                              std::ptrdiff_t{kResidentLength / 2};
  if (has_residents && is_nearly_one) {
    return "a resident number has 17 digits and then a digit or X; this one has another character, "
           "perhaps the letter O for 0";
  }
  return "this text is no person's number";
}

}  // namespace

bool has_resident_form(std::string_view number) {
  return number.size() == kResidentLength && are_digits(number.substr(0, kResidentLength - 1)) &&
         (is_decimal(number.back()) || number.back() == 'X');
}

Result<PersonNumber> read_person_number(std::string_view text,
                                        const std::vector<std::string>& systems) {
  return read_document_number(text, std::nullopt, {}, systems);
}

Result<PersonNumber> read_chain_number(std::string_view text,
                                       const std::vector<std::string>& systems) {
  const std::string number = vault::normalize_person_id(text);
  const bool has_residents =
      std::any_of(systems.begin(), systems.end(),
                  [](const std::string& one) { return same_normalized(one, kResidentSystem); });
  if (has_residents && has_resident_form(number)) return read_resident(number);
  if (has_residents) {
    if (const auto present = present_form(number)) return read_resident(*present);
  }
  const bool is_mistyped = has_residents && is_mistyped_resident(number);
  for (const auto& system : systems) {
    if (!is_mistyped && has_form_of(system, number)) return PersonNumber{number, std::nullopt};
  }
  return fail(Errc::bad_argument, wrong_form(number, has_residents));
}

bool is_test_person(std::string_view number) {
  return has_resident_form(number) && number.starts_with(kTestRegion);
}

}  // namespace baolian::fhir
