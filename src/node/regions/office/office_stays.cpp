#include "node/regions/office/office_stays.h"

#include <algorithm>
#include <utility>

#include "claims/relayed_numbers.h"
#include "contracts/calendar.h"
#include "contracts/claims/amounts.h"
#include "contracts/claims/encounter_id.h"
#include "core/normalized_text.h"
#include "formats/fhir/persons/identity_documents.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/common/tag_scope.h"
#include "node/runtime/store/restores.h"

namespace baolian::node::regions {
namespace {

bool are_amounts(std::initializer_list<std::optional<std::uint64_t>> all) {
  return std::ranges::none_of(all, [](const auto& one) { return one > contracts::kAmountMax; });
}

/// nullptr if there is none.
const char* defect_of_sent_bill(const contracts::ClaimPayload& bill, const ledger::Genesis& home,
                                std::uint32_t last_day) {
  if ((std::ranges::count(home.person_id_systems, bill.person.system) == 0 &&
       !fhir::document_of_system(bill.person.system)) ||
      vault::normalize_person_id(bill.person.value).empty()) {
    return "the home region does not take this kind of ID number";
  }
  if (bill.is_handed_in()) return "only a clearing centre reports an invoice that was handed in";
  if (bill.discharged_day < bill.admitted_day) return "the stay ends before it begins";
  if (bill.discharged_day > last_day) return "the discharge lies in the future";
  const auto is_on = [&](TimeMs time, std::uint32_t day) {
    return time.value / 86'400'000 <= std::uint64_t{day} + 1 &&
           contracts::civil_day(time, home.utc_offset_minutes) == day;
  };
  if (!is_on(bill.admitted, bill.admitted_day) || !is_on(bill.discharged, bill.discharged_day)) {
    return "its days do not agree with its times";
  }
  for (const contracts::Invoice& one : bill.invoices) {
    if (!are_amounts({one.total, one.basic_pool, one.serious_illness, one.aid, one.account,
                      one.cash, one.rest, one.other_funds})) {
      return "an amount of an invoice is too high";
    }
  }
  for (const contracts::Item& one : bill.items) {
    if (one.invoice >= bill.invoices.size()) return "an item belongs to no invoice";
    if (!are_amounts({one.amount, one.self_pay})) return "an amount of an item is too high";
  }
  return nullptr;
}

}  // namespace

EncounterId id_of_number(const Services& services, const std::string& number) {
  return contracts::encounter_id(
      services.self, reported_stay(services, number).value_or(stay_tag(services, number)));
}

Result<OfficeStay> find_office_stay(const Services& services, const Hospital& hospital,
                                    const EncounterId& sent_id) {
  const std::pair key(hospital_key(services, hospital), stay_key(services, hospital, sent_id));
  TRY(const auto id, services.store.get(kStaysOfHospitals, key));
  TRY(auto kept, services.store.get(kOfficeStays, id.value_or(EncounterId{})));
  if (kept) return *std::move(kept);
  // Keys of rows are readable on the disk, and the number must not be.
  const Salt hidden = services.keys.keyed_hash("office stay number", key.second.view());
  OfficeStay out{.hospital = hospital,
                 .sent_id = sent_id,
                 .number = claims::relayed_stay_number(hospital.region, hidden)};
  TRY(const TimeMs restored_at, last_restore(services.store));
  if (restored_at == TimeMs{}) return out;
  TagScope tags(services);
  tags.add_stay(services.self, out.number);
  TRY(tags.ask(/*is_own=*/true));
  if (!reported_stay(services, out.number)) return out;
  out.id = id_of_number(services, out.number);
  keep_office_stay(services, out);
  return out;
}

Result<std::uint32_t> version_taken(const Services& services, const OfficeStay& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay.id);
  if (!reported) return stay.is_cancelled ? stay.highest_version : 0U;
  TRY(const auto version, services.store.get(kRelayedVersions, reported->record_list));
  return version.value_or(0);
}

Result<contracts::ClaimPayload> read_sent_bill(BytesView bytes, const ledger::Genesis& home,
                                               std::uint32_t last_day) {
  auto bill = contracts::decode_bill(bytes);
  if (!bill) return fail(Errc::bad_argument, "the bill cannot be read: " + bill.error().context);
  if (const char* const defect = defect_of_sent_bill(*bill, home, last_day)) {
    return fail(Errc::bad_argument, std::string("the bill is not taken: ") + defect);
  }
  // The reporting node sets these.
  bill->records.clear();
  bill->openings = {};
  bill->details.settlement_salt = {};
  bill->details.is_at_counter = false;
  bill->details.refund.reset();
  if (!bill->context) bill->context.emplace();
  contracts::set_fact(bill->context->facts,
                      {contracts::BillFact::away, contracts::FactValue::kYes});
  return bill;
}

Result<fhir::Discharge> relayed_discharge(const Services& services, const OfficeStay& stay,
                                          contracts::ClaimPayload bill) {
  const Salt hospital = hospital_key(services, stay.hospital);
  for (contracts::Invoice& one : bill.invoices) {
    if (!normalized(one.code).empty()) continue;
    one.code.clear();
    if (is_digital_invoice(one.code, one.number)) continue;
    one.number = claims::relayed_invoice_number(hospital, one.number);
    if (one.number.size() > contracts::kIdentifierBytesMax) {
      return fail(Errc::bad_argument, "an invoice without a code has a number above 110 bytes");
    }
  }
  bill.department = clipped(stay.hospital.name + ", " + bill.encounter_number +
                                (bill.department.empty() ? "" : ", ") + bill.department,
                            contracts::kNameBytesMax);
  bill.encounter_number = stay.number;
  fhir::Discharge out;
  out.has_bill = true;
  out.is_reversed = bill.invoices.empty();
  out.payload = std::move(bill);
  return out;
}

}  // namespace baolian::node::regions
