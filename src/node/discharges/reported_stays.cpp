#include "node/discharges/reported_stays.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/events.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "fhir/comparable_bill.h"
#include "node/discharges/reported_numbers.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

constexpr std::size_t kReportsOfBlockMax = 100'000;

Hash bill_hash(const contracts::ClaimPayload& bill) {
  const std::string text = fhir::comparable_bill(bill);
  return crypto::sha256(as_bytes(text));
}

std::vector<EarlierReport::Claim> claims_of(const Services& services,
                                            const EncounterId& encounter) {
  std::vector<EarlierReport::Claim> out;
  const Bytes prefix = keys::encounter_claims(encounter);
  for (const auto& row : services.state().scan(prefix, prefix, contracts::kAmendedClaimsMax)) {
    const auto pointer = decode<contracts::ClaimPointer>(row.value);
    const auto claim = pointer ? contracts::find_claim(services.state(), pointer->claim)
                               : std::optional<contracts::ClaimState>();
    if (claim && !contracts::is_over(claim->phase)) out.push_back({pointer->claim, *claim});
  }
  return out;
}

}  // namespace

BillHashes hashes_of(const contracts::ClaimPayload& bill) {
  contracts::ClaimPayload stripped = bill;
  stripped.encounter_number.clear();
  stripped.admitted = TimeMs{bill.admitted_day};
  stripped.discharged = TimeMs{bill.discharged_day};
  for (contracts::Invoice& invoice : stripped.invoices) {
    invoice.code.clear();
    const std::string number = normalized(invoice.number);
    invoice.number = number.substr(std::min(number.find_first_not_of('0'), number.size()));
  }
  return {{}, bill_hash(bill), bill_hash(stripped)};
}

StayFacts facts_of(const contracts::ClaimPayload& bill) {
  return {vault::normalize_person_id(bill.person.value), bill.admitted_day, bill.discharged_day};
}

/// The name does not show the bill: it depends on a key of this node.
Salt ReportedStays::copy_name(const Hash& stripped_bill) const {
  return services_.keys.salt_of("reported-bill",
                                RequestId::from(stripped_bill.view().first(RequestId::kSize)));
}

void ReportedStays::keep(const Commitment& record_list, const BillHashes& bill,
                         const EncounterId& stay, const std::string& number, TimeMs arrived) const {
  Changes changes;
  changes.put(kArrivals, record_list, arrived);
  changes.put(kBills, record_list, bill);
  // The chain may refuse this report because of the valid one, which must stay known.
  if (!find_copy(bill, {})) {
    changes.put(kStaysOfBills, copy_name(bill.stripped), KeptStay{{}, stay, number});
  }
  services_.store.commit(std::move(changes));
}

void ReportedStays::keep_repeated(const EarlierReport& report, TimeMs arrived) const {
  if (arrived > report.arrived) services_.store.put(kArrivals, report.state.record_list, arrived);
}

std::optional<std::string> ReportedStays::find_copy(const BillHashes& bill,
                                                    const StaysOfFile& file) const {
  const auto in_file = file.bills.find(bill.stripped);
  if (in_file != file.bills.end()) return in_file->second;
  const auto kept = services_.store.get(kStaysOfBills, copy_name(bill.stripped));
  if (!kept || !*kept) return std::nullopt;
  const KeptStay& stay = **kept;
  // The other report may have been refused, or corrected since.
  const auto reported = ledger::read_as<contracts::EncounterState>(services_.state(),
                                                                   keys::encounter(stay.encounter));
  if (!reported) return std::nullopt;
  const auto valid = services_.store.get(kBills, reported->record_list);
  const bool is_same = valid && *valid && (*valid)->stripped == bill.stripped;
  return is_same ? std::optional(stay.number) : std::nullopt;
}

std::optional<EarlierReport> ReportedStays::report_of(const EncounterTag& tag) const {
  return report_of(contracts::encounter_id(services_.self, tag));
}

std::optional<EarlierReport> ReportedStays::report_of(const EncounterId& encounter) const {
  EarlierReport out;
  out.encounter = encounter;
  auto state =
      ledger::read_as<contracts::EncounterState>(services_.state(), keys::encounter(out.encounter));
  if (!state) return std::nullopt;
  out.state = *std::move(state);
  out.claims = claims_of(services_, out.encounter);
  for (const EarlierReport::Claim& claim : out.claims) {
    const bool can_end = contracts::is_readable(claim.state) && claim.state.reviews == 0;
    out.has_decision = out.has_decision || !can_end;
  }
  out.is_case_open =
      !out.claims.empty() &&
      std::all_of(out.claims.begin(), out.claims.end(), [](const EarlierReport::Claim& claim) {
        return claim.state.has_flag(contracts::FlagRule::corrected_too_late);
      });
  out.bill = kept_bill(out.state.record_list);
  const auto arrived = services_.store.get(kArrivals, out.state.record_list);
  out.arrived = arrived && *arrived ? **arrived : out.state.reported_at;
  // Lost after the last backup. No insurer can get the bill, or no claim can be filed. So a new
  // report replaces it, whatever it says.
  const bool has_bill =
      services_.records.contains({out.state.payload.record, out.state.payload.version});
  const bool is_lost =
      !out.bill &&
      (!has_bill ||
       (out.claims.empty() && !stays_.find(out.state.record_list, encounter, out.state.lapses_at)));
  if (is_lost && !out.has_decision) out.bill = Hash{};
  return out;
}

std::optional<Hash> ReportedStays::kept_bill(const Commitment& record_list) const {
  const auto kept = services_.store.get(kBills, record_list);
  return kept && *kept ? std::optional((*kept)->bill) : std::nullopt;
}

bool ReportedStays::is_same_stay(const EncounterId& encounter,
                                 const contracts::EncounterState& reported,
                                 const contracts::ClaimPayload& bill) const {
  // An invoice with a code exists once. So the person or the days were corrected.
  const bool has_its_invoice = std::any_of(
      bill.invoices.begin(), bill.invoices.end(), [&](const contracts::Invoice& invoice) {
        const auto tag = invoice.code.empty()
                             ? std::nullopt
                             : reported_invoice(services_, invoice.code, invoice.number);
        return tag && std::binary_search(reported.invoices.begin(), reported.invoices.end(), *tag);
      });
  if (has_its_invoice) return true;
  StayFacts earlier;
  if (const auto stay = stays_.find(reported.record_list, encounter, reported.lapses_at)) {
    earlier = {stay->person, stay->admitted_day, stay->discharged_day};
  } else if (const auto person = claimants_.find(encounter)) {
    earlier = {vault::normalize_person_id(*person),
               contracts::first_day_of_month(reported.first_month),
               contracts::first_day_of_month(reported.last_month + 1U) - 1};
  } else {
    return true;
  }
  if (facts_of(bill).is_same(earlier)) return true;
  // If nothing else differs, the person was corrected.
  contracts::ClaimPayload with_that_person = bill;
  with_that_person.person.value = earlier.person;
  return bill_hash(with_that_person) == kept_bill(reported.record_list);
}

/// The tag of a further stay has its person and day. A correction of these is found by its invoice.
std::optional<ReportedStays::Place> ReportedStays::owner_of_invoices(
    const contracts::ClaimPayload& bill) const {
  const ledger::StateReader& state = services_.state();
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto tag = reported_invoice(services_, invoice.code, invoice.number);
    const auto owner =
        tag ? ledger::read_as<contracts::InvoiceState>(state, keys::invoice(*tag)) : std::nullopt;
    auto earlier = owner ? report_of(owner->encounter) : std::nullopt;
    if (!earlier || earlier->state.reporter != services_.self) continue;
    const auto number = number_of(*earlier);
    const bool is_it = number && same_normalized(*number, bill.encounter_number) &&
                       is_same_stay(earlier->encounter, earlier->state, bill);
    const auto place = is_it ? position_of(*earlier) : std::nullopt;
    if (!place) continue;
    const auto leaves = services_.chain.shared_leaves(place->height);
    if (!leaves) continue;
    const auto operation = decode<ledger::Operation>((*leaves)[place->leaf].operation);
    if (!operation) continue;
    const auto report = contracts::content_of<contracts::ClaimsReport>(*operation);
    if (report) return Place{report->encounter, std::move(earlier)};
  }
  return std::nullopt;
}

std::optional<std::string> ReportedStays::number_of(const EarlierReport& report) const {
  const auto bill = services_.store.get(kBills, report.state.record_list);
  if (!bill || !*bill) return std::nullopt;
  const auto stay = services_.store.get(kStaysOfBills, copy_name((*bill)->stripped));
  return stay && *stay ? std::optional((*stay)->number) : std::nullopt;
}

ReportedStays::Place ReportedStays::place_of(const contracts::ClaimPayload& bill,
                                             const StaysOfFile& file) const {
  const StayFacts stay = facts_of(bill);
  const EncounterTag further =
      further_stay_tag(services_, bill.encounter_number, stay.person, stay.admitted_day);
  if (auto earlier = report_of(further)) return {further, std::move(earlier)};
  if (const auto reported = reported_stay(services_, bill.encounter_number)) {
    auto earlier = report_of(*reported);
    if (!earlier || is_same_stay(earlier->encounter, earlier->state, bill)) {
      return {*reported, std::move(earlier)};
    }
    return owner_of_invoices(bill).value_or(Place{further, std::nullopt});
  }
  const EncounterTag first = stay_tag(services_, bill.encounter_number);
  const auto other = file.stays.find(first);
  const bool is_other = other != file.stays.end() && !other->second.is_same(stay);
  return {is_other ? further : first, std::nullopt};
}

InvoiceTag ReportedStays::tag_of(const contracts::ClaimPayload& bill,
                                 const contracts::Invoice& invoice, bool is_id,
                                 const EncounterId& stay, const StaysOfFile& file) const {
  const std::string code = is_id ? services_.self.hex() : invoice.code;
  const bool is_local = code.empty() || is_id;
  // Use the tag of an earlier report if there is one, so that the chain refuses the duplicate.
  const auto reported = reported_invoice(services_, code, invoice.number);
  const InvoiceTag tag = reported.value_or(invoice_tag(services_, code, invoice.number));
  if (!is_local) {
    for (const InvoiceTag& spelling : invoice_spellings(services_, code, invoice.number)) {
      if (!reported && file.invoices.contains(spelling)) return spelling;
    }
    return tag;
  }
  const InvoiceTag further = further_invoice_tag(services_, invoice.number, stay);
  if (!reported) return file.invoices.contains(tag) ? further : tag;
  const auto owner =
      ledger::read_as<contracts::InvoiceState>(services_.state(), keys::invoice(tag));
  const auto other = owner ? ledger::read_as<contracts::EncounterState>(
                                 services_.state(), keys::encounter(owner->encounter))
                           : std::nullopt;
  const bool is_same =
      !other || owner->encounter == stay ||
      (other->reporter == services_.self && is_same_stay(owner->encounter, *other, bill));
  return is_same ? tag : further;
}

std::vector<RecordId> ReportedStays::records_of(const EarlierReport& report) const {
  std::vector<RecordId> out = {report.state.payload.record};
  const auto stay = stays_.find(report.state.record_list, report.encounter, report.state.lapses_at);
  if (stay) {
    for (const contracts::RecordRef& document : stay->records) out.push_back(document.record);
  }
  const Bytes prefix = keys::encounter_claims(report.encounter);
  for (const auto& row : services_.state().scan(prefix, prefix, contracts::kAmendedClaimsMax)) {
    const auto pointer = decode<contracts::ClaimPointer>(row.value);
    const auto claim = pointer ? contracts::find_claim(services_.state(), pointer->claim)
                               : std::optional<contracts::ClaimState>();
    if (!claim) continue;
    for (const contracts::RecordRef& paper : claim->supplements) out.push_back(paper.record);
  }
  return out;
}

std::optional<ReportedStays::Position> ReportedStays::position_of(
    const EarlierReport& report) const {
  const ledger::LogId log{ledger::LogKind::reports_of_institution,
                          contracts::id_cast<Hash>(services_.self)};
  const TimeMs from = report.state.reported_at;
  for (const auto& [index, entry] :
       services_.chain.log_entries(log, from, from + 1, 0, kReportsOfBlockMax)) {
    const auto leaves = services_.chain.shared_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) continue;
    const auto receipt = decode<ledger::Receipt>((*leaves)[entry.operation].receipt);
    const auto reported =
        receipt ? contracts::find_event<contracts::Reported>(*receipt) : std::nullopt;
    if (reported && reported->encounter == report.encounter) {
      return Position{entry.height, entry.operation};
    }
  }
  return std::nullopt;
}

}  // namespace baolian::node
