#include "node/claims/hospital/outlets/outlet_stays.h"

#include <algorithm>
#include <utility>

#include "core/text.h"
#include "crypto/hash.h"
#include "node/runtime/base/outlet_member.h"

namespace baolian::node::regions {
namespace {

std::string code_of_outlet(const Hospital& outlet) {
  return outlet.name.substr(0, outlet.name.find(' '));
}

/// Empty for a stay that is not an outlet's.
std::string_view outlet_in_number(const Services& services, std::string_view number) {
  const std::size_t end = number.find('/');
  const bool is_of_outlet = services.config.region_office && end != std::string_view::npos &&
                            fhir::is_provider_code(number.substr(0, end));
  return number.substr(0, is_of_outlet ? end : 0);
}

/// The chain would allow all that the clearing centre may report.
Result<void> check_outlet_bill(const Hospital& outlet, const fhir::Discharge& discharge) {
  // Each costs some of the centre's tags of the day, and the daily limits count only requests.
  constexpr std::size_t kNumbersMax = 8;
  const contracts::ClaimPayload& bill = discharge.payload;
  if (bill.encounter_number.size() > contracts::kIdentifierBytesMax)
    return fail(Errc::bad_argument, "the number of an outlet's stay has at most 115 bytes");
  if (std::max({bill.invoices.size(), discharge.identifiers.size()}) > kNumbersMax)
    return fail(Errc::bad_argument, "an outlet's bill has at most 8 invoices and 8 identifiers");
  const bool is_sale = bill.kind() == contracts::BillKind::pharmacy_sale;
  if (bill.invoices.empty() || is_sale == outlet.name.starts_with('P')) return ok();
  return fail(Errc::bad_argument,
              "an outlet whose code begins with P sends only sales, and one with H sends none");
}

}  // namespace

std::optional<Hospital> outlet_of_member(const Services& services, const MemberId& member) {
  if (!services.config.region_office) return std::nullopt;
  const auto found = member_by_id(services.state(), services.self, member);
  if (!found || outlet_code(found->member.software).empty()) return std::nullopt;
  const std::string& software = found->member.software;
  const auto own = contracts::find_institution(services.state(), services.self);
  return Hospital{services.chain.chain_id(),
                  InstitutionId::from(crypto::digest(as_bytes(outlet_code(software))).view()),
                  clipped(own ? own->region : "", 6), std::string(outlet_title(software))};
}

std::string asked_stay_number(const Hospital& outlet, std::string_view number) {
  const std::string prefix = code_of_outlet(outlet) + "/";
  return (number.starts_with(prefix) ? "" : prefix) + std::string(number);
}

Result<fhir::DischargeFile> read_bills_of(const Services& services, const MemberId& sender,
                                          std::string_view file, fhir::FhirOptions options) {
  const auto outlet = outlet_of_member(services, sender);
  if (!outlet) return fhir::read_discharges(file, options);
  const std::string prefix = code_of_outlet(*outlet) + "/";
  options.provider_codes = {code_of_outlet(*outlet)};
  options.is_reported = [prefix, ask = options.is_reported](const std::string& number,
                                                            std::uint32_t day) {
    return ask(prefix + number, day);
  };
  TRY(fhir::DischargeFile out, fhir::read_discharges(file, options));
  // The daily limits count requests.
  if (out.discharges.size() + out.skipped.size() > 1)
    return fail(Errc::bad_argument, "an outlet sends one stay, visit or sale in each file");
  for (fhir::SkippedStay& one : out.skipped) {
    if (!one.encounter_number.empty()) one.encounter_number.insert(0, prefix);
    for (std::string& identifier : one.identifiers) identifier.insert(0, prefix);
  }
  for (fhir::Discharge& one : out.discharges) {
    contracts::ClaimPayload& bill = one.payload;
    bill.encounter_number.insert(0, prefix);
    TRY(check_outlet_bill(*outlet, one));
    for (std::string& identifier : one.identifiers) identifier.insert(0, prefix);
    bill.department =
        clipped(outlet->name + (bill.department.empty() ? "" : ", ") + bill.department,
                contracts::kNameBytesMax);
  }
  return out;
}

void keep_outlet_stay(const Services& services, const MemberId& sender, const std::string& number,
                      const EncounterId& stay) {
  const auto outlet = outlet_of_member(services, sender);
  if (!outlet || services.store.has(kOfficeStays, stay)) return;
  keep_office_stay(services, {.hospital = *outlet,
                              .sent_id = stay,
                              .sent_number = number.substr(number.find('/') + 1),
                              .id = stay,
                              .number = number});
}

bool is_stay_of(const Services& services, const Hospital& outlet, const EncounterId& stay) {
  return services.store.has(kStaysOfHospitals,
                            {hospital_key(services, outlet), stay_key(services, outlet, stay)});
}

bool are_of_two_providers(const Services& services, std::string_view number,
                          std::string_view other_number) {
  return outlet_in_number(services, number) != outlet_in_number(services, other_number);
}

bool are_of_two_providers(const Services& services, std::string_view number,
                          const EncounterId& other) {
  if (!services.config.region_office) return false;
  const auto row = or_throw(services.store.get(kOfficeStays, other));
  return are_of_two_providers(services, number, row ? row->number : "");
}

bool is_checked_elsewhere(const Services& services, std::string_view number) {
  return services.config.region_office && outlet_in_number(services, number).empty();
}

}  // namespace baolian::node::regions
