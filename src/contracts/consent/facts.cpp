#include "contracts/facts_writer.h"

namespace baolian::contracts {
namespace {

void write_terms(FactWriter& facts, const ConsentTerms& terms) {
  facts.enforced("consent", terms.id.hex());
  facts.enforced("subject", subject_text(terms.subject));
  facts.enforced("grantee", terms.grantee.hex());
  facts.vouched("giver", name_text(terms.giver));
  facts.vouched("purposes", set_text(terms.purposes));
  facts.vouched("classes", set_text(terms.classes));
  facts.vouched("level_ceiling", name_text(terms.level_ceiling));
  facts.vouched("holds_from",
                terms.from.value == 0 ? std::string("when_given") : facts.time(terms.from));
  facts.vouched("holds_to", facts.time(terms.to));
  facts.vouched("automatic_reading", name_text(terms.automatic));
  if (terms.encounter) facts.vouched("encounter", terms.encounter->hex());
  if (!terms.exceptions.empty()) {
    facts.vouched("exceptions", std::to_string(terms.exceptions.size()));
  }
}

void write_give(FactWriter& facts, const ConsentGive& content, const ConsentGiven& event) {
  write_terms(facts, content.terms);
  facts.enforced("attestation", name_text(event.attestation));
  if (!event.attested_by.is_zero()) facts.enforced("attested_by", event.attested_by.hex());
}

void write_confirm(FactWriter& facts, const ConsentConfirm& content,
                   const ConsentsConfirmed& event) {
  facts.enforced("attestation", name_text(event.attestation));
  if (!event.attested_by.is_zero()) facts.enforced("attested_by", event.attested_by.hex());
  for (std::size_t i = 0; i < content.consents.size(); ++i) {
    facts.set_line(static_cast<std::uint16_t>(i));
    facts.enforced("consent", content.consents[i].id.hex());
    facts.enforced("terms_hash", content.consents[i].hash.hex());
  }
}

void write_revoke(FactWriter& facts, const ConsentRevoke& content, const ConsentRevoked& event) {
  facts.enforced("consent", event.consent.hex());
  facts.enforced("subject", subject_text(event.subject));
  facts.enforced("grantee", event.grantee.hex());
  facts.vouched("the_person_wants_it", "yes");
  facts.employee(content.employee);
  const auto withdrawn = find_event<ClaimsWithdrawn>(facts.receipt());
  if (!withdrawn) return;
  facts.enforced("claims_withdrawn", std::to_string(withdrawn->claims.size()));
  for (std::size_t i = 0; i < withdrawn->claims.size(); ++i) {
    facts.set_line(static_cast<std::uint16_t>(i));
    facts.enforced("claim_withdrawn", withdrawn->claims[i].claim.hex());
    facts.enforced("insurer", withdrawn->claims[i].insurer.hex());
  }
}

void write_register_key(FactWriter& facts, const PersonKeyRegistered& event) {
  facts.enforced("subject", subject_text(event.subject));
  facts.enforced("person_key", event.key ? event.key->hex() : "none");
  facts.enforced("attested_by", event.attested_by.hex());
  if (event.key) facts.stated("key_is_the_persons", "yes", institution_text(event.attested_by));
}

}  // namespace

std::span<const FactHandler> consent_facts() {
  static constexpr FactHandler kHandlers[] = {
      {OperationKind::consent_give, decoded<write_give>},
      {OperationKind::consent_confirm, decoded<write_confirm>},
      {OperationKind::consent_revoke, decoded<write_revoke>},
      {OperationKind::consent_register_key, decoded<write_register_key>},
  };
  return kHandlers;
}

}  // namespace baolian::contracts
