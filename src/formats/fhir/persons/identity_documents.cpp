#include "formats/fhir/persons/identity_documents.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/persons/countries.h"
#include "vault/subject_keys.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kDocumentSystems = "https://baolian.example/fhir/NamingSystem/";
constexpr std::string_view kCapitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view kDecimals = "0123456789";
constexpr std::size_t kPrefixLength = 3;

struct DocumentForm {
  std::string_view name;
  std::string_view prefix;
  std::string_view first;  ///< what its first character can be; only digits follow
  std::size_t length = 0;
  const char* needed = nullptr;
};
/// In the order of Document.
constexpr std::array<DocumentForm, 4> kDocumentForms{{
    {"hk-macao-permit", "HMP", "HM", 9, "a Hong Kong or Macao permit has H or M and 8 digits"},
    {"taiwan-permit", "TWP", kDecimals, 8, "a Taiwan permit has 8 digits, also leading zeros"},
    {"birth-certificate", "BIR", kCapitals, 10, "a birth certificate has a letter and 9 digits"},
    {"passport", "", "", 0,
     "a passport needs its country, such as USA, and then 5 to 12 letters or digits"},
}};

const DocumentForm& form_of(Document document) {
  return kDocumentForms.at(std::to_underlying(document));
}

template <typename Fits>
std::optional<Document> find_document(const Fits& fits) {
  const auto found = std::ranges::find_if(kDocumentForms, fits);
  if (found == kDocumentForms.end()) return std::nullopt;
  return static_cast<Document>(found - kDocumentForms.begin());
}

/// Empty if the text names no country.
std::string country_code(std::string_view text) {
  const std::string name = normalized(text);
  if (name.size() == kPrefixLength && name.find_first_not_of(kCapitals) == std::string::npos)
    return kCountries.contains(" " + name) ? name : "";
  for (std::size_t at = 0; !name.empty();) {
    at = kCountries.find(name + " ", at + 1);
    if (at == std::string_view::npos) break;
    const std::size_t entry = kCountries.rfind(' ', at) + 1;
    if (entry + kPrefixLength == at) return std::string(kCountries.substr(entry, kPrefixLength));
  }
  return "";
}

bool has_document_form(const DocumentForm& form, std::string_view number) {
  if (number.size() <= kPrefixLength) return false;
  const std::string_view prefix = number.substr(0, kPrefixLength);
  const std::string_view value = number.substr(kPrefixLength);
  if (!form.prefix.empty()) {
    return prefix == form.prefix && value.size() == form.length && form.first.contains(value[0]) &&
           value.find_first_not_of(kDecimals, 1) == std::string_view::npos;
  }
  const auto is_allowed = [](char c) { return kCapitals.contains(c) || kDecimals.contains(c); };
  // Without a digit it is a word, such as CHENXIAOMING.
  return value.size() >= 5 && value.size() <= 12 && std::ranges::all_of(number, is_allowed) &&
         value.find_first_of(kDecimals) != std::string_view::npos && !country_code(prefix).empty();
}

}  // namespace

std::optional<Document> document_of_system(std::string_view system) {
  return find_document([&](const DocumentForm& one) {
    return same_normalized(system, std::string(kDocumentSystems).append(one.name));
  });
}

std::optional<Document> document_of_national_code(std::string_view code) {
  if (code == "04" || code == "05") return Document::hk_macao_permit;
  if (code == "06") return Document::taiwan_permit;
  if (code == "08") return Document::passport;
  if (code == "990201") return Document::birth_certificate;
  return std::nullopt;
}

std::optional<Document> document_of_number(std::string_view number) {
  return find_document([&](const DocumentForm& one) { return has_document_form(one, number); });
}

Result<std::string> number_of_document(Document document, std::string_view value,
                                       std::string_view country) {
  const DocumentForm& form = form_of(document);
  std::string number = vault::normalize_person_id(value);
  const std::string prefix = form.prefix.empty() ? country_code(country) : std::string(form.prefix);
  if (!number.starts_with(prefix)) number.insert(0, prefix);
  // Two further digits count how often a permit was issued.
  const bool is_permit =
      document == Document::hk_macao_permit || document == Document::taiwan_permit;
  const std::size_t length = kPrefixLength + form.length;
  if (is_permit && number.size() == length + 2 &&
      number.find_first_not_of(kDecimals, length) == std::string::npos)
    number.resize(length);
  if (has_document_form(form, number)) return number;
  return fail(Errc::bad_argument, form.needed);
}

Result<PersonNumber> read_document_number(std::string_view text, std::optional<Document> document,
                                          std::string_view country,
                                          const std::vector<std::string>& systems) {
  auto own = read_chain_number(text, systems);
  if (own) return own;
  const std::string number = vault::normalize_person_id(text);
  if (!document) {
    document = find_document([&](const DocumentForm& one) {
      return one.prefix.empty() ? has_document_form(one, number) : number.starts_with(one.prefix);
    });
  }
  if (document) {
    TRY(std::string whole, number_of_document(*document, number, country));
    return PersonNumber{std::move(whole), std::nullopt};
  }
  const std::size_t letters = number.find_first_not_of(kCapitals);
  const bool lacks_document = letters <= 2 && number.size() >= 8 &&
                              number.size() <= (letters == 0 ? 8U : 10U) &&
                              number.find_first_not_of(kDecimals, letters) == std::string::npos;
  if (!lacks_document) return own;
  return fail(Errc::bad_argument,
              "this number does not show its document; write HMP (Hong Kong, Macao), TWP (Taiwan), "
              "BIR (birth certificate) or a passport's country, such as USA, before it");
}

bool needs_birth_day(const std::string& number, const std::vector<std::string>& systems) {
  return document_of_number(number) && !read_chain_number(number, systems);
}

contracts::PersonId identifier_of(const std::string& number,
                                  const std::vector<std::string>& systems) {
  // A system of the chain's own takes any number, so one that finds a birth in it goes first.
  std::string taker;
  for (const std::string& system : systems) {
    const auto read = read_chain_number(number, {system});
    if (read && (taker.empty() || read->birth || !read->defect.empty())) taker = system;
  }
  const auto document = document_of_number(number);
  if (!taker.empty() || !document) return {taker, number};
  const DocumentForm& form = form_of(*document);
  return {std::string(kDocumentSystems).append(form.name), number.substr(form.prefix.size())};
}

}  // namespace baolian::fhir
