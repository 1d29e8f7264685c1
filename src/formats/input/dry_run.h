/// The output of `baolian discharge FILE --dry-run`: the discharges that a Bundle would give,
/// computed without a node. It contains personal data (an encounter number, codes, amounts): show
/// it only to the person who has the file, and never log it.
#pragma once

#include <string>

#include "formats/fhir/fhir.h"

namespace baolian::input {

/// {"discharges":[{"encounter","person_number_fits","admitted","discharged","currency",
/// "total_minor","items":[{"code","amount_minor"}],"problems":[]}],
/// "skipped":[{"encounter","error","message"}],"passed_over":[texts]}, indented, with a final
/// newline.
///
/// Discharges are in the order of the Bundle, and times are as written in the source. total_minor
/// is the sum of the invoices; it is null if one has no total. amount_minor is null if the item has
/// no amount, and negative for a return. Problems are texts such as "items_total_mismatch 7500".
/// A discharge has "kind", "interim", "reversed", "settlement_number", "registration" and
/// "prescription" only if they are not at their default.
std::string dry_run_json(const fhir::DischargeFile& file);

/// The same information as a text for people, with the names of items.
std::string dry_run_text(const fhir::DischargeFile& file, int utc_offset_minutes);

}  // namespace baolian::input
