/// The documents that name a person on every chain, besides its `person_id_systems`
/// (docs/spec/policies.md). The system is no part of a pseudonym, so their numbers have a prefix.
#pragma once

#include "contracts/claims/payload.h"
#include "formats/fhir/person_number.h"

namespace baolian::fhir {

/// Of a Patient's documents, the first in this order counts.
enum class Document : std::uint8_t { hk_macao_permit, taiwan_permit, birth_certificate, passport };

std::optional<Document> document_of_system(std::string_view system);
/// By `psn_cert_type` of the national interface.
std::optional<Document> document_of_national_code(std::string_view code);
/// By its prefix and form. Requires: a normalized number.
std::optional<Document> document_of_number(std::string_view number);

/// The number with its prefix, which `value` may have already. `country`: of a passport, as three
/// letters or in Chinese. Returns: Errc::bad_argument with the form that is needed.
Result<std::string> number_of_document(Document document, std::string_view value,
                                       std::string_view country = {});

/// As read_person_number(), but only with the chain's own systems.
Result<PersonNumber> read_chain_number(std::string_view text,
                                       const std::vector<std::string>& systems);
/// As read_person_number(), for a source that names the document apart. A number that one of
/// `systems` takes gets no prefix, because its pseudonym must not change.
Result<PersonNumber> read_document_number(std::string_view text, std::optional<Document> document,
                                          std::string_view country,
                                          const std::vector<std::string>& systems);
/// Whether an enrolment under this normalized number must state the day of birth.
bool needs_birth_day(const std::string& number, const std::vector<std::string>& systems);

/// System and value in FHIR of a normalized number. The system is empty if none takes it.
contracts::PersonId identifier_of(const std::string& number,
                                  const std::vector<std::string>& systems);

}  // namespace baolian::fhir
