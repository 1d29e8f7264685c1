#include "formats/fhir/national/visit.h"

#include "core/normalized_text.h"

namespace baolian::fhir {
namespace {

/// A registration fee has this type beside any other.
constexpr std::string_view kRegistrationFee = "12";

/// The answer has what the platform has booked.
std::string med_type_of(const NationalInvoice& invoice) {
  const std::string booked = code_of(invoice.settlement, "med_type");
  return booked.empty() ? code_of(member_in(invoice.call->input, "data"), "med_type") : booked;
}

}  // namespace

Result<CareKind> kind_of_care(const NationalStay& stay) {
  if (stay.series == CallSeries::stay) return CareKind::stay;
  const NationalInvoice& last = stay.invoices.back();
  // A pharmacy can use the calls of a visit.
  if (stay.series == CallSeries::sale || normalized(last.call->provider).starts_with('P'))
    return CareKind::sale;
  std::string type;
  for (const NationalInvoice& one : stay.invoices) {
    const std::string own = med_type_of(one);
    if (one.is_cancelled || own.empty() || own == kRegistrationFee) continue;
    if (!type.empty() && type != own) {
      return one.call->refuse("the valid settlements of this visit differ in med_type");
    }
    type = own;
  }
  if (type.empty()) type = code_of(stay.consultation, "med_type");
  if (type.empty()) type = med_type_of(last);
  if (type == "11" || type == kRegistrationFee) return CareKind::ordinary_visit;
  if (type == "13" || type == "1301") return CareKind::emergency;
  if (type == "14") return CareKind::special_visit;
  if (type == "41") return CareKind::sale;
  return last.call->refuse(
      "med_type is none of 11, 12, 13, 1301, 14 and 41, so the kind of bill is not known; send "
      "this "
      "visit as FHIR with its report-kind");
}

std::string prescription_of_sale(const NationalInvoice& invoice, std::vector<std::string>& notes) {
  std::string out;
  for (const FeeLine& line : invoice.lines) {
    const std::string number = field_of(line.request, "rxno");
    if (out.empty()) out = number;
    if (number.empty() || same_normalized(number, out)) continue;
    notes.push_back(invoice.call->place() +
                    ": the sale has several prescriptions, and its bill names only the first");
    break;
  }
  return out;
}

}  // namespace baolian::fhir
