#include "contracts/calendar.h"
#include "contracts/facts_writer.h"

namespace baolian::contracts {
namespace {

void write_product(FactWriter& facts, const ProductRegister& content) {
  const std::string by = institution_text(content.insurer);
  facts.enforced("product", content.product.hex());
  facts.enforced("product_version", std::to_string(content.product_version));
  facts.enforced("insurer", content.insurer.hex());
  facts.stated("content_hash", content.content.hex(), by);
  facts.stated("cover_basis", name_text(content.cover_basis), by);
  facts.stated("authorization", name_text(content.authorization), by);
  facts.stated("payer_rank", std::to_string(content.payer_rank), by);
  facts.stated("premium_sources", set_text(content.premium_sources), by);
  facts.stated("starts_from", civil_date_text(content.from_day), by);
  facts.stated("starts_to", civil_date_text(content.to_day), by);
}

void write_enrol(FactWriter& facts, const PoliciesEnrol& content, const Enrolled& event) {
  // Since protocol version 2 an attestor's signature on an enrolment covers the policies, not the
  // consents.
  const bool has_consents =
      !facts.has_texts(2) || event.attestation != Attestation::grantee_attested;
  const auto consented = [&](std::string_view name, std::string value) {
    if (has_consents) return facts.vouched(name, std::move(value));
    facts.stated(name, std::move(value), "sender");
  };
  facts.enforced("product", content.product.hex());
  facts.enforced("product_version", std::to_string(content.product_version));
  facts.enforced("insurer", event.insurer.hex());
  facts.enforced("lines", std::to_string(event.lines));
  facts.enforced("attestation", name_text(event.attestation));
  if (!event.attested_by.is_zero()) facts.enforced("attested_by", event.attested_by.hex());
  consented("purposes", set_text(content.purposes));
  consented("classes", set_text(content.classes));
  consented("level_ceiling", name_text(content.level_ceiling));
  consented("automatic_reading", name_text(content.automatic));
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const EnrolLine& line = content.lines[i];
    facts.set_line(static_cast<std::uint16_t>(i));
    facts.enforced("policy", policy_id(line).hex());
    facts.enforced("subject", subject_text(line.subject));
    facts.vouched("premium_class", std::to_string(line.premium_class));
    facts.vouched("premium_source", name_text(line.premium_source));
    facts.vouched("cover_from", civil_date_text(line.from_day));
    facts.vouched("cover_to", civil_date_text(line.to_day));
    facts.enforced("consent", enrolment_consent(policy_id(line)).hex());
    consented("holds_to", facts.time(line.consent_to));
  }
}

}  // namespace

std::span<const FactHandler> policy_facts() {
  static constexpr FactHandler kHandlers[] = {
      {OperationKind::product_register, decoded<write_product>},
      {OperationKind::policies_enrol, decoded<write_enrol>},
  };
  return kHandlers;
}

}  // namespace baolian::contracts
