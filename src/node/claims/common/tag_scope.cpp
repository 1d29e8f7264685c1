#include "node/claims/common/tag_scope.h"

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {
namespace {

thread_local const TagScope* scope_of_thread = nullptr;

/// Export programs drop or add the leading zeros of digits.
std::string without_zeros(const std::string& text) {
  if (text.find_first_not_of("0123456789") != std::string::npos) return text;
  const std::size_t first = text.find_first_not_of('0');
  return first == std::string::npos ? text : text.substr(first);
}

// A normalized text has no line breaks. The hash limits the length.
std::string stay_input(const InstitutionId& hospital, std::string_view number) {
  return crypto::digest(as_bytes("stay\n" + hospital.hex() + "\n" + normalized(number))).hex();
}

/// Zeros may tell numbers without a code apart.
std::string invoice_input(std::string_view code, std::string_view number) {
  const std::string bare_code = without_zeros(normalized(code));
  const std::string bare =
      bare_code.empty() ? normalized(number) : without_zeros(normalized(number));
  return crypto::digest(as_bytes("invoice\n" + bare_code + "\n" + bare)).hex();
}

}  // namespace

TagScope::TagScope(const Services& services)
    : services_(services),
      outer_(std::exchange(scope_of_thread, this)),
      is_evaluated_(services.pseudonyms.are_evaluated()) {}

TagScope::~TagScope() { scope_of_thread = outer_; }

void TagScope::add_stay(const InstitutionId& hospital, std::string_view number) {
  if (is_evaluated_) inputs_.push_back(stay_input(hospital, number));
}

void TagScope::add_invoice(std::string_view code, std::string_view number) {
  if (is_evaluated_) inputs_.push_back(invoice_input(code, number));
}

void TagScope::add(const fhir::Discharge& discharge) {
  add_stay(services_.self, discharge.payload.encounter_number);
  for (const std::string& number : discharge.identifiers) add_stay(services_.self, number);
  for (const contracts::Invoice& invoice : discharge.payload.invoices) {
    add_invoice(invoice.code, invoice.number);
    if (discharge.numbered_by_id.empty()) continue;
    add_invoice("", invoice.number);
    add_invoice(services_.self.hex(), invoice.number);
  }
}

Result<void> TagScope::ask(bool is_own) {
  constexpr std::uint64_t kKeepMs = 31 * std::uint64_t{86'400'000};
  if (is_evaluated_ ? !services_.pseudonyms.can_tag() : !services_.subjects.can_tag()) {
    return fail(Errc::not_authorized, "this node has no key for the tags of stays and invoices");
  }
  if (!is_evaluated_) return ok();
  TRY(services_.pseudonyms.ready_calendar());
  TRY(const auto found, services_.pseudonyms.secrets(inputs_, {kTagKey}, is_own ? kKeepMs : 0));
  for (std::size_t i = 0; i < found.size(); ++i) secrets_[inputs_[i]] = found[i].at(kTagKey);
  return ok();
}

std::optional<NumberSecret> TagScope::find(const std::string& input) {
  const auto found = scope_of_thread->secrets_.find(input);
  ASSERT(found != scope_of_thread->secrets_.end());
  return found->second;
}

std::optional<NumberSecret> TagScope::of_stay(const InstitutionId& hospital,
                                              std::string_view number) {
  if (scope_of_thread == nullptr || !scope_of_thread->is_evaluated_) return std::nullopt;
  return find(stay_input(hospital, number));
}

std::optional<NumberSecret> TagScope::of_invoice(std::string_view code, std::string_view number) {
  if (scope_of_thread == nullptr || !scope_of_thread->is_evaluated_) return std::nullopt;
  return find(invoice_input(code, number));
}

}  // namespace baolian::node
