#include "node/interfaces/dashboard/tally.h"

#include <array>

#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "node/audit/ask.h"

namespace baolian::node::dashboard {
namespace {

using contracts::event_as;

constexpr std::array kCounted = {&Counts::stays,      &Counts::claims, &Counts::automatic,
                                 &Counts::at_counter, &Counts::paid,   &Counts::payment_ms,
                                 &Counts::overdue,    &Counts::refused};

void subtract_counts(Counts& sum, const Counts& less) {
  for (const auto one : kCounted) sum.*one -= less.*one;
}

}  // namespace

Month month_at(const Services& services, TimeMs time) {
  return Month{
      contracts::civil_month(contracts::civil_day(time, services.genesis.utc_offset_minutes))};
}

void add_counts(Counts& sum, const Counts& more) {
  for (const auto one : kCounted) sum.*one += more.*one;
}

bool reports_stays(const Services& services, const InstitutionId& id) {
  const auto one = contracts::find_institution(services.state(), id);
  return one &&
         (one->is(ledger::InstitutionKind::hospital) || one->is(ledger::InstitutionKind::pharmacy));
}

bool insures(const Services& services, const InstitutionId& id) {
  const auto one = contracts::find_institution(services.state(), id);
  return one && one->is(ledger::InstitutionKind::insurer);
}

Tally::Tally(const Services& services) : services_(services), sees_all_(is_authority(services)) {}

void Tally::note_grant(const GrantId& id) {
  const auto grant = contracts::find_grant(services_.state(), id);
  if (grant && grant->basis.kind == contracts::BasisKind::claim) {
    claims_.insert(contracts::id_cast<ClaimId>(grant->basis.id));
  }
}

void Tally::note_changes(const ledger::Event& event) {
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) claims_.insert(id);
  if (const auto report = event_as<contracts::Reported>(event)) {
    if (sees(report->reporter)) note_stay(report->encounter);
  } else if (const auto amended = event_as<contracts::DischargeAmended>(event)) {
    note_stay(amended->encounter);
  } else if (const auto granted = event_as<contracts::Granted>(event)) {
    if (sees(granted->reader) || sees(granted->custodian)) note_grant(granted->grant);
  } else if (const auto released = event_as<contracts::Released>(event)) {
    if (sees(released->reader) || sees(released->custodian)) note_grant(released->grant);
  } else if (const auto deposited = event_as<contracts::Deposited>(event)) {
    claims_.insert(deposited->claim);
  }
}

void Tally::note_history(const ledger::Event& event, TimeMs time) {
  if (const auto decided = event_as<contracts::ClaimDecided>(event)) {
    if (decided->persons == 0 && decided->outcome != contracts::Outcome::needs_person) return;
    if (!sees(decided->insurer) && !sees(decided->reporter)) return;
    manual_.insert(decided->claim);
    claims_.insert(decided->claim);
  } else if (const auto denied = event_as<contracts::Denied>(event)) {
    const InstitutionId& reader = denied->reader;
    if (!sees(reader)) return;
    const InstitutionId hospital = reports_stays(services_, reader) ? reader : InstitutionId{};
    const InstitutionId insurer = insures(services_, reader) ? reader : InstitutionId{};
    ++differences_[{month_at(services_, time), {hospital, insurer}}].refused;
  }
}

Counts Tally::count_claim(const ClaimId& id, const contracts::ClaimState& claim, TimeMs now) const {
  using contracts::DeadlineKind;
  const ledger::StateReader& state = services_.state();
  const auto has_passed = [now](TimeMs due) { return due != TimeMs{} && due < now; };
  Counts out{.claims = 1};
  bool is_late = claim.due_kind != DeadlineKind::none &&
                 claim.due_kind != DeadlineKind::person_paper && has_passed(claim.due);
  bool is_decided = false;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto one = contracts::find_decision(state, id, number);
    if (!one) continue;
    // The hospital is also the payee of a corrected bill, wherever the patient is.
    if (!is_decided && one->payload_version == 1 && one->settled &&
        one->settled->payee == contracts::PayeeKind::institution) {
      out.at_counter = 1;
    }
    is_decided = true;
    if (one->paid_at == TimeMs{}) {
      is_late = is_late || has_passed(one->pay_due);
    } else if (out.paid == 0) {
      out.paid = 1;
      out.payment_ms = one->paid_at.value - claim.filed_at.value;
    }
    is_late = is_late || (one->owes_explanation() && has_passed(one->explain_due));
  }
  if (is_decided && !manual_.contains(id) && !services_.store.has(kManualClaims, id))
    out.automatic = 1;
  const auto asked =
      ledger::read_as<contracts::QuestionState>(state, contracts::keys::question(id));
  if (is_late || (asked && has_passed(asked->due))) out.overdue = 1;
  return out;
}

CountedStay Tally::count_stay(const EncounterId& id, TimeMs now) const {
  const auto stay = contracts::find_encounter(services_.state(), id);
  if (!stay) return {};
  CountedStay out{.hospital = stay->reporter};
  if (sees(stay->reporter)) {
    out.parts.push_back({month_at(services_, stay->reported_at), {}, {.stays = 1}});
  }
  std::set<InstitutionId> insurers;
  for (const auto& [claim_id, claim] : contracts::claims_of_stay(services_.state(), id)) {
    if (contracts::is_over(claim.phase) || (!sees(claim.reporter) && !sees(claim.insurer())))
      continue;
    Counts counts = count_claim(claim_id, claim, now);
    if (insurers.insert(claim.insurer()).second) counts.stays = 1;
    out.parts.push_back({month_at(services_, claim.filed_at), claim.insurer(), counts});
  }
  return out.parts.empty() ? CountedStay{} : out;
}

Result<Changes> Tally::finish(TimeMs now) {
  Changes out;
  for (const ClaimId& id : manual_) out.put(kManualClaims, id, Mark());
  for (const ClaimId& id : claims_) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && (sees(claim->reporter) || sees(claim->insurer()))) note_stay(claim->encounter);
  }
  for (const EncounterId& id : stays_) {
    TRY(const auto stored, services_.store.get(kCountedStays, id));
    const CountedStay before = stored.value_or(CountedStay{});
    const CountedStay after = count_stay(id, now);
    if (after == before) continue;
    for (const StayPart& part : before.parts) {
      subtract_counts(differences_[{part.month, {before.hospital, part.insurer}}], part.counts);
    }
    for (const StayPart& part : after.parts) {
      add_counts(differences_[{part.month, {after.hospital, part.insurer}}], part.counts);
    }
    after.parts.empty() ? out.erase(kCountedStays, id) : out.put(kCountedStays, id, after);
  }
  for (auto& [cell, counts] : differences_) {
    TRY(const auto stored, services_.store.get(kTotals, cell));
    if (stored) add_counts(counts, *stored);
    out.put(kTotals, cell, counts);
  }
  return out;
}

}  // namespace baolian::node::dashboard
