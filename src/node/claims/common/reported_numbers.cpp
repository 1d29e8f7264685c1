#include "node/claims/common/reported_numbers.h"

#include <algorithm>
#include <array>
#include <set>

#include "contracts/claims/encounter_id.h"
#include "contracts/state.h"
#include "contracts/state_keys.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/common/tag_scope.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/operation_tables.h"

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
  return !contracts::Rules{first}.normalizes_numbers && services.subjects.can_tag();
}

bool is_invoice_reported(const Services& services, const InvoiceTag& tag) {
  return !contracts::invoices_of_tag(services.state(), tag).empty();
}

template <typename Tag>
Tag evaluated_tag(const NumberSecret& secret, std::initializer_list<BytesView> parts = {}) {
  return Tag::from(crypto::hmac(secret.view(), parts).view());
}

/// Whether a report has or had this tag, or a consent names it.
bool is_tag_in_use(const Services& services, const EncounterTag& tag) {
  const EncounterId stay = contracts::encounter_id(services.self, tag);
  return is_stay_reported(services, tag) || services.store.has(kStaysOfConsents, stay) ||
         services.store.has(kPersons, contracts::id_cast<Hash>(stay));
}

/// `further` tells stays of one number apart; empty for the first.
EncounterTag own_stay_tag(const Services& services, std::string_view number,
                          const std::string& further) {
  const auto secret = TagScope::of_stay(services.self, number);
  if (!secret || services.subjects.can_tag()) {
    const EncounterTag old =
        services.subjects.encounter_tag(services.self, normalized(number) + further);
    if (!secret || is_tag_in_use(services, old)) return old;
  }
  if (further.empty()) return evaluated_tag<EncounterTag>(*secret);
  // Other hospitals get this secret too. They must not be able to try persons' numbers with it.
  return evaluated_tag<EncounterTag>(*secret,
                                     {services.keys.keyed_hash("stay", as_bytes(further)).view()});
}

/// The tag for a new report, then those of earlier ones.
std::vector<InvoiceTag> tags_of_invoice(const Services& services, const InstitutionId& hospital,
                                        std::string_view code, std::string_view number) {
  std::vector<InvoiceTag> out;
  const auto secret = TagScope::of_invoice(code, number);
  // Equal numbers without a code at two hospitals are no doubled invoice.
  const BytesView place = normalized(code).empty() ? hospital.view() : BytesView();
  // Released programs reported a fully digital invoice under the tag of its hospital.
  if (secret && is_digital_invoice(code, number)) {
    out.push_back(evaluated_tag<InvoiceTag>(*secret, {BytesView()}));
  }
  if (secret) out.push_back(evaluated_tag<InvoiceTag>(*secret, {place}));
  if (!secret || services.subjects.can_tag()) {
    out.push_back(services.subjects.invoice_tag(normalized(code), normalized(number)));
  }
  return out;
}

}  // namespace

bool is_digital_invoice(std::string_view code, std::string_view number) {
  constexpr std::size_t kDigits = 20;
  const std::string digits = normalized(number);
  // It begins with the year. A hospital's own number may be padded with zeros.
  return normalized(code).empty() && digits.size() == kDigits && digits.front() != '0' &&
         digits.find_first_not_of("0123456789") == std::string::npos;
}

EncounterTag stay_tag(const Services& services, std::string_view number) {
  return own_stay_tag(services, number, "");
}

std::vector<EncounterTag> stay_tags_at(const Services& services, const InstitutionId& hospital,
                                       std::string_view number) {
  std::vector<EncounterTag> out;
  if (const auto secret = TagScope::of_stay(hospital, number)) {
    out.push_back(evaluated_tag<EncounterTag>(*secret));
  }
  if (services.subjects.can_tag()) out.push_back(services.subjects.encounter_tag(hospital, number));
  return out;
}

InvoiceTag invoice_tag(const Services& services, std::string_view code, std::string_view number) {
  return tags_of_invoice(services, services.self, code, number).front();
}

std::vector<InvoiceTag> invoice_spellings(const Services& services, std::string_view code,
                                          std::string_view number) {
  std::vector<InvoiceTag> out;
  if (is_digital_invoice(code, number)) out.push_back(invoice_tag(services, code, number));
  if (normalized(code).empty()) return out;
  if (TagScope::of_invoice(code, number)) out.push_back(invoice_tag(services, code, number));
  if (!services.subjects.can_tag()) return out;
  for (const std::string& code_spelling : with_zeros(normalized(code), kCodeDigitsMax)) {
    for (const std::string& spelling : with_zeros(normalized(number), kNumberDigitsMax)) {
      out.push_back(services.subjects.invoice_tag(code_spelling, spelling));
    }
  }
  return out;
}

EncounterTag further_stay_tag(const Services& services, std::string_view number,
                              const std::string& person, std::uint32_t admitted_day,
                              std::size_t attempt) {
  // A normalized number has no line breaks, so this text is the number of no other stay.
  std::string text = "\n" + person + "\n" + std::to_string(admitted_day);
  if (attempt > 0) text += "\n" + std::to_string(attempt);
  return own_stay_tag(services, number, text);
}

std::vector<InvoiceTag> further_invoice_tags(const Services& services,
                                             const InstitutionId& hospital, std::string_view number,
                                             const EncounterId& stay) {
  std::vector<InvoiceTag> out;
  const auto secret = TagScope::of_invoice("", number);
  if (secret) out.push_back(evaluated_tag<InvoiceTag>(*secret, {hospital.view(), stay.view()}));
  if (!secret || services.subjects.can_tag()) {
    out.push_back(
        services.subjects.invoice_tag(hospital.hex(), normalized(number) + "\n" + stay.hex()));
  }
  return out;
}

std::vector<InvoiceTag> local_invoice_tags(const Services& services, const InstitutionId& hospital,
                                           std::string_view number, const EncounterId& stay) {
  std::vector<InvoiceTag> out = further_invoice_tags(services, hospital, number, stay);
  for (const std::string& code : {std::string(), hospital.hex()}) {
    std::ranges::copy(tags_of_invoice(services, hospital, code, number), std::back_inserter(out));
  }
  return out;
}

Result<std::set<InvoiceTag>> possible_local_invoices(const Services& services,
                                                     const std::vector<InstitutionId>& hospitals,
                                                     std::string_view number) {
  std::set<InvoiceTag> out;
  for (const InstitutionId& hospital : hospitals) {
    out.insert_range(local_invoice_tags(services, hospital, number, {}));
    const std::pair first{hospital, std::pair<EncounterId, InvoiceTag>()};
    TRY(services.store.find_key(kInvoicesOfHospitals, first, [&](const auto& key) {
      if (key.first != hospital) return true;
      const auto& [stay, tag] = key.second;
      if (std::ranges::contains(further_invoice_tags(services, hospital, number, stay), tag))
        out.insert(tag);
      return false;
    }));
  }
  return out;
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

std::vector<InvoiceTag> reported_invoices(const Services& services, std::string_view code,
                                          std::string_view number) {
  std::vector<InvoiceTag> all = tags_of_invoice(services, services.self, code, number);
  std::ranges::copy(invoice_spellings(services, code, number), std::back_inserter(all));
  if (has_old_reports(services)) {
    const std::set<std::string> numbers = usual_spellings(number);
    for (const std::string& code_spelling : usual_spellings(code)) {
      for (const std::string& one : numbers)
        all.push_back(services.subjects.invoice_tag(code_spelling, one));
    }
  }
  std::vector<InvoiceTag> out;
  for (const InvoiceTag& tag : all) {
    if (is_invoice_reported(services, tag) && std::ranges::count(out, tag) == 0) out.push_back(tag);
  }
  return out;
}

std::optional<InvoiceTag> reported_invoice(const Services& services, std::string_view code,
                                           std::string_view number) {
  const std::vector<InvoiceTag> tags = reported_invoices(services, code, number);
  if (tags.empty()) return std::nullopt;
  return std::ranges::max(tags, {}, [&](const InvoiceTag& tag) {
    return std::pair(contracts::find_invoice(services.state(), tag, services.self).has_value(),
                     contracts::find_paid_double(services.state(), tag, services.self).has_value());
  });
}

}  // namespace baolian::node
