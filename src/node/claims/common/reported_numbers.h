/// Derives the tags of stays and invoices from their numbers. Differences in spelling do not
/// matter, because the normalized form is used (core/normalized_text.h). Nodes of an earlier
/// release used the number as written, including the spaces that export programs append. Such
/// reports must be found too, so that nothing is reported twice.
///
/// Once the evaluators' keys are in use, a caller needs a TagScope with the numbers. What has a tag
/// under the old key keeps it.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/ids.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// A fully digital invoice (数电票) has no code, and its number is unique in the country.
bool is_digital_invoice(std::string_view code, std::string_view number);

/// Tag of a stay at this institution.
EncounterTag stay_tag(const Services& services, std::string_view number);
/// The tags that the first stay with this number can have at any hospital.
std::vector<EncounterTag> stay_tags_at(const Services& services, const InstitutionId& hospital,
                                       std::string_view number);
/// Tag of an invoice. If it has no invoice code, its number is local to the institution, and `code`
/// is the id of the institution.
InvoiceTag invoice_tag(const Services& services, std::string_view code, std::string_view number);

/// The tags of an invoice with other counts of leading zeros in code and number. The last one is
/// the same for all of these spellings. Empty without a code: such numbers are local, and zeros may
/// tell them apart.
std::vector<InvoiceTag> invoice_spellings(const Services& services, std::string_view code,
                                          std::string_view number);

/// Tag of a stay whose number another stay of this institution has already: some hospitals begin
/// again each year, or use the number of the patient's file. `person` is a normalized id. A stay
/// keeps its tag when person or day are corrected, so a tag may be taken: count `attempt` up then.
EncounterTag further_stay_tag(const Services& services, std::string_view number,
                              const std::string& person, std::uint32_t admitted_day,
                              std::size_t attempt = 0);
/// Tag of an invoice without code whose number an invoice of another stay has already.
/// That for a new report, then the one under the old key.
std::vector<InvoiceTag> further_invoice_tags(const Services& services,
                                             const InstitutionId& hospital, std::string_view number,
                                             const EncounterId& stay);

bool is_stay_reported(const Services& services, const EncounterTag& tag);
/// The tag under which the chain has a stay of this institution; nullopt if it was not reported.
std::optional<EncounterTag> reported_stay(const Services& services, std::string_view number);
/// From protocol version 3 on, several reporters can have one invoice, each under another tag.
std::vector<InvoiceTag> reported_invoices(const Services& services, std::string_view code,
                                          std::string_view number);
/// The one of these against which the chain must judge a new report: this institution's own, or
/// else a paid one.
std::optional<InvoiceTag> reported_invoice(const Services& services, std::string_view code,
                                           std::string_view number);
/// The tags that an invoice with this number and no code can have in a report of this stay.
std::vector<InvoiceTag> local_invoice_tags(const Services& services, const InstitutionId& hospital,
                                           std::string_view number, const EncounterId& stay);
/// The tags under which these hospitals may have reported an invoice with this number and no code.
/// Without a code, several stays can have different invoices of one number. The tag of a further
/// one depends on its stay, so this computes a tag for each stay of the hospitals.
Result<std::set<InvoiceTag>> possible_local_invoices(const Services& services,
                                                     const std::vector<InstitutionId>& hospitals,
                                                     std::string_view number);

}  // namespace baolian::node
