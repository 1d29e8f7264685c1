#include "sim/claims/claim_script.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "crypto/commitment.h"

namespace baolian::sim {

using contracts::ClaimPayload;

ClaimPayload draw_empty_payload(const ClaimWorld& world, Prng& prng) {
  ClaimPayload payload;
  payload.person = {"urn:sim:person", draw_id<RequestId>(prng).hex()};
  payload.encounter_number = draw_id<RequestId>(prng).hex();
  // Covers begin today. An earlier stay would need the signature of the bureau's officer.
  payload.admitted_day = world.today;
  payload.discharged_day = world.today;
  payload.admitted = TimeMs{std::uint64_t{payload.admitted_day} * 86'400'000};
  payload.discharged = TimeMs{std::uint64_t{payload.discharged_day} * 86'400'000};
  return payload;
}

Bill make_bill(const ClaimWorld& world, const InsuredPerson& person, ClaimPayload payload,
               Prng& prng) {
  payload.openings.subject = {person.care, draw_id<Salt>(prng)};
  payload.openings.record_list_salt = draw_id<Salt>(prng);
  for (const contracts::Invoice& invoice : payload.invoices) {
    const auto amount = contracts::initial_balance(invoice);
    ASSERT(amount.has_value());
    payload.openings.balances.push_back({*amount, draw_blinding(prng)});
  }
  Bill bill;
  bill.payload = std::move(payload);
  contracts::ClaimsReport& report = bill.report;
  report.encounter = draw_id<EncounterTag>(prng);
  bill.encounter = contracts::encounter_id(world.hospital.institution, report.encounter);
  report.payload.record = draw_id<RecordId>(prng);
  report.payload.level = contracts::Level::two;
  report.payload.commitment =
      crypto::commit(crypto::domain::kRecord, draw_id<Salt>(prng), encode(bill.payload));
  for (const contracts::BalanceOpening& balance : bill.payload.openings.balances) {
    bill.tags.push_back(draw_id<InvoiceTag>(prng));
    report.invoices.push_back({bill.tags.back(), committed(balance)});
  }
  std::sort(report.invoices.begin(), report.invoices.end());
  report.first_month =
      static_cast<std::uint16_t>(contracts::civil_month(bill.payload.admitted_day));
  report.last_month =
      static_cast<std::uint16_t>(contracts::civil_month(bill.payload.discharged_day));
  const contracts::SubjectOpening& subject = bill.payload.openings.subject;
  report.subject_commitment =
      crypto::commit(crypto::domain::kSubject, subject.salt, encode(subject.subject));
  const Salt& list_salt = bill.payload.openings.record_list_salt;
  report.record_list = contracts::commit_record_list(list_salt, {});
  for (const auto& cover : person.covers) {
    if (cover) report.filings.push_back({cover->subject, cover->consent()});
  }
  std::sort(report.filings.begin(), report.filings.end());
  contracts::Disclosure disclosure{person.care, {}, list_salt, {}};
  for (int i = 0; i < 4; ++i) disclosure.day_tags.push_back(draw_id<DayTag>(prng));
  std::sort(disclosure.day_tags.begin(), disclosure.day_tags.end());
  report.disclosure = std::move(disclosure);
  report.vault = world.hospital.vault;
  return bill;
}

bool ClaimScript::has_consent(const ConsentId& consent) const {
  const auto is_named = [&](const auto& cover) { return cover && cover->consent() == consent; };
  return std::ranges::any_of(
      persons, [&](const InsuredPerson& one) { return std::ranges::any_of(one.covers, is_named); });
}

std::size_t ClaimScript::claims_of(const Bill& bill) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      persons[bill.person].covers, [](const auto& cover) { return cover.has_value(); }));
}

}  // namespace baolian::sim
