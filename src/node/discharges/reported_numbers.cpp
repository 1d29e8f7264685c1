#include "node/discharges/reported_numbers.h"

#include <algorithm>
#include <array>
#include <set>

#include "contracts/claims/encounter_id.h"
#include "contracts/state.h"
#include "contracts/state_keys.h"
#include "core/normalized_text.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

/// Widths of CHAR columns that export programs pad with spaces.
constexpr std::array<std::size_t, 9> kColumnWidths{10, 12, 16, 18, 20, 24, 30, 32, 50};
constexpr std::size_t kSpacesMax = 4;
constexpr std::size_t kCodeDigitsMax = 12;
constexpr std::size_t kNumberDigitsMax = 20;

std::string in_lower_case(std::string text) {
  for (char& c : text) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return text;
}

/// Spellings that an earlier release may have used: upper or lower case, with a leading space or
/// with trailing spaces.
std::set<std::string> usual_spellings(std::string_view number) {
  const std::string plain = normalized(number);
  std::set<std::string> out{std::string(number), " " + plain};
  for (const std::string& form : {plain, in_lower_case(plain)}) {
    for (std::size_t spaces = 0; spaces <= kSpacesMax; ++spaces) {
      out.insert(form + std::string(spaces, ' '));
    }
    for (const std::size_t width : kColumnWidths) {
      if (width > form.size()) out.insert(form + std::string(width - form.size(), ' '));
    }
  }
  return out;
}

/// The number with each count of leading zeros: export programs drop or add them. Only the number
/// itself if it has other characters than digits.
std::vector<std::string> with_zeros(const std::string& number, std::size_t digits_max) {
  const bool is_digits = number.find_first_not_of("0123456789") == std::string::npos;
  const std::size_t first = number.find_first_not_of('0');
  if (!is_digits || first == std::string::npos || number.size() > digits_max) return {number};
  const std::string plain = number.substr(first);
  std::vector<std::string> out;
  for (std::size_t size = plain.size(); size <= digits_max; ++size) {
    out.push_back(std::string(size - plain.size(), '0') + plain);
  }
  return out;
}

/// A chain keeps its reports after an upgrade, so the rules of its genesis count.
bool has_old_reports(const Services& services) {
  const std::uint16_t first = ledger::first_members(services.genesis).epoch().protocol_version;
  return !contracts::Rules{first}.normalizes_numbers;
}

bool is_invoice_reported(const Services& services, const InvoiceTag& tag) {
  return !contracts::invoices_of_tag(services.state(), tag).empty();
}

}  // namespace

EncounterTag stay_tag(const Services& services, std::string_view number) {
  return services.subjects.encounter_tag(services.self, normalized(number));
}

InvoiceTag invoice_tag(const Services& services, std::string_view code, std::string_view number) {
  return services.subjects.invoice_tag(normalized(code), normalized(number));
}

std::vector<InvoiceTag> invoice_spellings(const Services& services, std::string_view code,
                                          std::string_view number) {
  std::vector<InvoiceTag> out;
  if (normalized(code).empty()) return out;
  for (const std::string& code_spelling : with_zeros(normalized(code), kCodeDigitsMax)) {
    for (const std::string& spelling : with_zeros(normalized(number), kNumberDigitsMax)) {
      out.push_back(invoice_tag(services, code_spelling, spelling));
    }
  }
  return out;
}

EncounterTag further_stay_tag(const Services& services, std::string_view number,
                              const std::string& person, std::uint32_t admitted_day,
                              std::size_t attempt) {
  // A normalized number has no line breaks, so this text is the number of no other stay.
  std::string text = normalized(number) + "\n" + person + "\n" + std::to_string(admitted_day);
  if (attempt > 0) text += "\n" + std::to_string(attempt);
  return services.subjects.encounter_tag(services.self, text);
}

InvoiceTag further_invoice_tag(const Services& services, const InstitutionId& hospital,
                               std::string_view number, const EncounterId& stay) {
  return services.subjects.invoice_tag(hospital.hex(), normalized(number) + "\n" + stay.hex());
}

std::vector<InvoiceTag> reported_local_invoices(const Services& services,
                                                const InstitutionId& hospital,
                                                std::string_view number) {
  const std::optional<InvoiceTag> first = reported_invoice(services, "", number);
  std::set<InvoiceTag> out;
  ledger::for_each_row(services.state(), to_bytes("encounter/"), [&](const ledger::KeyValue& row) {
    const auto stay = decode<contracts::EncounterState>(row.value);
    if (!stay || (!hospital.is_zero() && stay->reporter != hospital)) return;
    const auto id = keys::last_id<EncounterId>(row.key);
    for (const InvoiceTag& tag : stay->invoices) {
      const bool is_it = tag == first ||
                         tag == invoice_tag(services, stay->reporter.hex(), number) ||
                         tag == further_invoice_tag(services, stay->reporter, number, id);
      if (is_it) out.insert(tag);
    }
  });
  return {out.begin(), out.end()};
}

bool is_stay_reported(const Services& services, const EncounterTag& tag) {
  return services.state()
      .read(keys::encounter(contracts::encounter_id(services.self, tag)))
      .has_value();
}

std::optional<EncounterTag> reported_stay(const Services& services, std::string_view number) {
  const EncounterTag usual = stay_tag(services, number);
  if (is_stay_reported(services, usual)) return usual;
  if (!has_old_reports(services)) return std::nullopt;
  for (const std::string& spelling : usual_spellings(number)) {
    const EncounterTag tag = services.subjects.encounter_tag(services.self, spelling);
    if (is_stay_reported(services, tag)) return tag;
  }
  return std::nullopt;
}

std::optional<InvoiceTag> reported_invoice(const Services& services, std::string_view code,
                                           std::string_view number) {
  const InvoiceTag usual = invoice_tag(services, code, number);
  if (is_invoice_reported(services, usual)) return usual;
  for (const InvoiceTag& tag : invoice_spellings(services, code, number)) {
    if (is_invoice_reported(services, tag)) return tag;
  }
  if (!has_old_reports(services)) return std::nullopt;
  const std::set<std::string> numbers = usual_spellings(number);
  for (const std::string& code_spelling : usual_spellings(code)) {
    for (const std::string& number_spelling : numbers) {
      const InvoiceTag tag = services.subjects.invoice_tag(code_spelling, number_spelling);
      if (is_invoice_reported(services, tag)) return tag;
    }
  }
  return std::nullopt;
}

}  // namespace baolian::node
