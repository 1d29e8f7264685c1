#include <algorithm>
#include <set>
#include <tuple>

#include "contracts/claims/claims.h"
#include "core/clock.h"
#include "node/audit/key_rows.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/insurer/desk/letter_routes.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/interfaces/phone/my_api.h"
#include "node/interfaces/phone/own_data.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/persons/correspondence/letter_text.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_index.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/base/audit_log_page.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using ledger::LogKind;

constexpr std::uint64_t kReminderMs = 30 * std::uint64_t{86'400'000};
constexpr std::uint64_t kFoldedMs = 3'600'000;

/// Cheap enough to be asked every few seconds; the lists are not.
Result<v1::MyStatus::Out> my_status(const ApiCall& call, const PhoneOwner& owner,
                                    const v1::MyStatus::In&) {
  const Services& services = call.services;
  std::uint64_t entries = 0;
  const auto add = [&](const ledger::LogId& log) {
    entries += services.chain.log_frontier(log).count;
  };
  std::set<InstitutionId> insurers;
  for (const auto& subject : services.pseudonyms.with_consents(owner.person)) {
    add({LogKind::consents_of_subject, contracts::subject_log_id(subject)});
    const bool needs_key =
        !services.pseudonyms.are_evaluated() || key_of_subject(services, subject);
    if (!subject.is_care() && needs_key) insurers.insert(subject.audience);
  }
  for (const auto& visit : owner.records.visits) {
    add({LogKind::denials_of_subject, contracts::subject_log_id(visit)});
  }
  for (const RecordId& id : owner.records.records) {
    if (whose_record(services, owner, id) == Whose::own)
      add(audit::log_of(LogKind::reads_of_record, id));
  }
  TRY(const auto claims, claims_of_owner(services, owner));
  for (const OwnClaim& claim : claims) add(audit::log_of(LogKind::claim, claim.id));
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    entries += source.last_number;
  }
  return v1::MyStatus::Out{.person = masked_recipient(owner.number),
                           .registered = !owner.admission,
                           .insurers = {insurers.begin(), insurers.end()},
                           .revision = entries};
}

bool is_for_employee(const v1::ShownAccess& row) { return row.asked_by || row.for_unnamed_person; }

/// Without ids: after a correction they would lead to the claim of another person.
v1::MyAccesses::Row access_for_owner(const Services& services, const v1::ShownAccess& row) {
  const auto record = contracts::find_record(services.state(), row.record);
  v1::MyAccesses::Row out{
      .time_ms = row.time_ms,
      .height = row.height,
      .leaf = row.leaf,
      .outcome = row.outcome,
      .reader_name = row.reader_name,
      .read_by = is_for_employee(row) ? "person" : row.read_by,
      .purpose = std::string(enum_name(row.purpose)),
      .basis = row.basis,
      .class_ = std::string(record ? enum_name(record->record_class) : "document"),
      .code = row.code,
      .letter_for_name = row.letter_for_name,
      .repeated = 1};
  const auto roles =
      is_for_employee(row) ? row.asked_by_roles.value_or(std::vector<Role>()) : row.roles;
  for (const Role role : roles) out.roles.emplace_back(enum_name(role));
  return out;
}

/// Whether a program did the same again soon.
bool is_repetition(const v1::ShownAccess& earlier, const v1::ShownAccess& later) {
  const auto kind = [](const v1::ShownAccess& row) {
    return std::tie(row.read_by, row.reader, row.record, row.purpose, row.basis, row.code,
                    row.letter_for_name);
  };
  return earlier.read_by == "program" && earlier.time_ms + kFoldedMs > later.time_ms &&
         kind(earlier) == kind(later) && !is_for_employee(earlier) && !is_for_employee(later);
}

std::vector<v1::MyAccesses::Row> folded_accesses(const Services& services,
                                                 const std::vector<v1::ShownAccess>& rows) {
  std::vector<v1::MyAccesses::Row> out;
  const v1::ShownAccess* first = nullptr;
  for (const v1::ShownAccess& row : rows) {
    if (first != nullptr && is_repetition(*first, row)) {
      ++out.back().repeated;
      if (row.outcome == "read" || row.outcome == "received") out.back().outcome = row.outcome;
    } else {
      out.push_back(access_for_owner(services, row));
      first = &row;
    }
  }
  return out;
}

/// Of a record that the chain does not connect with the person, its hospital's word counts.
Whose whose_stated(const Services& services, const PhoneOwner& owner, const Inquiry& inquiry,
                   const RecordId& id) {
  if (inquiry.states(&StatedBills::misfiled, id)) return Whose::other;
  const bool is_added =
      std::ranges::count(owner.records.records, id) == 0 && inquiry.states(&StatedBills::own, id);
  return is_added ? Whose::own : whose_record(services, owner, id);
}

/// The phone shows no employee, no id of a record, nothing that may be another person's, and not
/// the person's own looks.
void trim_for_owner(v1::MyAccesses::Out& out) {
  const auto drop_member = [](auto& row) {
    row.member.reset();
    row.member_name.reset();
  };
  for (v1::LeftOutRow& row : out.gaps.left_out) row.records.reset();
  if (out.inquiry) {
    std::erase_if(out.inquiry->questions, [](const auto& row) { return row.topic == "own"; });
    std::ranges::for_each(out.inquiry->questions, drop_member);
  }
  for (v1::ShownErasure& row : out.erasures) {
    row.record.reset();
    row.member.reset();
  }
  std::ranges::for_each(out.keys, drop_member);
  std::erase_if(out.reports->reported,
                [](const auto& row) { return row.corrected == "to_other_person"; });
  for (v1::ShownReportedRow& row : out.reports->reported) {
    drop_member(row);
    row.code.reset();
  }
}

Result<v1::MyAccesses::Out> my_accesses(Phones& phones, const ApiCall& call,
                                        const PhoneOwner& owner, const v1::MyAccesses::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in);
  TRY(const auto reported, phones.reported(*call.node.reported, owner, window.from, window.to));
  TRY(const Inquiry inquiry,
      phones.ask_all(owner, window, call.node.monitor.expect_blocks().has_value()));
  TRY(PersonAccesses found, find_accesses(services, owner.records, window, inquiry));
  std::set<InstitutionId> corrected;
  const auto is_foreign = [&](const RecordId& id) {
    if (found.inherited.contains(id)) return false;
    const Whose whose = whose_stated(services, owner, inquiry, id);
    const auto record = contracts::find_record(services.state(), id);
    if (whose != Whose::own && record) corrected.insert(record->custodian);
    return whose != Whose::own;
  };
  std::erase_if(found.accesses.rows,
                [&](const auto& row) { return is_foreign(row.record.record); });
  std::erase_if(found.accesses.erasures, [&](const auto& row) { return is_foreign(row.record); });
  std::vector<v1::ShownAccess> accesses = accesses_answer(services.state(), found.accesses);
  v1::MyAccesses::Out out{.gaps = gaps_of(found.accesses)};
  std::vector<v1::LeftOutRow>& left_out = out.gaps.left_out;
  out.inquiry = inquiry.answer(services, left_out);
  audit::add_unrecorded_denials(services.chain, window, left_out);
  add_unseen_visits(services, left_out);
  for (const FoundRow& row : reported.found.rows) {
    if (reported.misreported.contains(row)) corrected.insert(row.place.reporter);
  }
  for (const InstitutionId& id : corrected) {
    left_out.push_back(audit::left_out_row(services, "corrected_stays", id));
  }
  for (const InstitutionId& id : found.left_out) {
    left_out.push_back(audit::left_out_row(services, "bills_without_claim", id));
  }
  if (!found.in_doubt.empty()) left_out.push_back(reversed_bills_row(services));
  if (found.has_claim) audit::add_letter_readers(services, left_out);
  const auto is_own = [&](const contracts::ClaimState& claim) {
    const auto stay = contracts::find_encounter(services.state(), claim.encounter);
    const RecordId& bill = claim.payload.record;
    return inquiry.states(&StatedBills::moved, bill) ||
           (stay && owner.records.has(stay->care_subject) &&
            whose_stated(services, owner, inquiry, bill) == Whose::own);
  };
  if (is_authority(services)) TRY(add_own_staff(services, is_own, window, accesses, out.gaps));
  out.accesses = folded_accesses(services, accesses);
  out.erasures = erasures_answer(services.state(), found.accesses);
  TRY(out.keys, key_rows(services, owner.person.lasting(), window));
  out.reports = call.node.reported->shown(reported, /*with_listed=*/false, left_out);
  trim_for_owner(out);
  return out;
}

Result<v1::MyConsents::Out> my_consents(Phones& phones, const ApiCall& call,
                                        const PhoneOwner& owner, const v1::NoInputs&) {
  TRY(phones.record_look(owner));
  return list_consents(call, owner.number, std::nullopt, /*sees_insurers=*/true);
}

std::vector<v1::MyClaims::Step> steps_of_claim(const Services& services, const ClaimId& id) {
  const auto entries = services.chain.log_entries(audit::log_of(LogKind::claim, id), {},
                                                  TimeMs{UINT64_MAX}, 0, SIZE_MAX);
  const auto views = views_of(services.chain, entries);
  std::vector<v1::MyClaims::Step> out;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    out.push_back({.time_ms = entries[i].entry.time, .operation = views[i].operation});
  }
  return out;
}

/// The sum of the claim's newest letter, which does not count as handed over by this.
void add_own_payout(LetterCounter& letters, const ClaimId& id, const contracts::ClaimState& claim,
                    v1::MyClaims::Row& row) {
  const bool is_decided = claim.phase == ClaimPhase::decided || claim.phase == ClaimPhase::paid ||
                          claim.phase == ClaimPhase::closed;
  if (!is_decided || row.decisions.empty()) return;
  const std::uint16_t number = row.decisions.back();
  const auto figures =
      letters.figures(claim.insurer(), {{}, id, number, contracts::Language::zh, std::nullopt});
  if (figures) row.payable_fen = figures->money ? figures->money->paid : figures->payable;
}

Result<v1::MyClaims::Out> my_claims(Phones& phones, LetterCounter& letters, const ApiCall& call,
                                    const PhoneOwner& owner, const v1::MyClaims::In& in) {
  constexpr int kAmountsWithinMs = 5'000;
  TRY(phones.record_look(owner));
  const Stopwatch watch;
  if (in.amounts) TRY(phones.log_use(owner, "my letter", "amounts"));
  const Services& services = call.services;
  TRY(const auto claims, claims_of_owner(services, owner));
  v1::MyClaims::Out out{.all_hospitals = serves_all_claims(services)};
  for (const auto& [id, claim, is_in_doubt] : claims) {
    v1::MyClaims::Row row{
        .state = letter_state(services, id, claim), .in_doubt = is_in_doubt, .letter_here = true};
    const auto terms =
        contracts::find_product(services.state(), claim.product, claim.product_version);
    if (const auto product = call.node.contents.product(terms ? terms->content : Hash{})) {
      row.product_name = product->name.zh;
      row.product_name_en = product->name.en;
    }
    for (const std::uint16_t number : decisions_before(services.state(), id, claim.next_decision)) {
      if (!is_outdated(services.state(), id, number)) row.decisions.push_back(number);
    }
    if (!is_in_doubt) {
      row.reporter_name = institution_name(services.state(), claim.reporter);
      row.filed_ms = claim.filed_at;
      row.steps = steps_of_claim(services, id);
      if (in.amounts && watch.ms() < kAmountsWithinMs) add_own_payout(letters, id, claim, row);
    }
    out.claims.push_back(std::move(row));
  }
  return out;
}

Result<v1::MyLetter::Out> my_letter(const Phones& phones, LetterCounter& letters,
                                    const ApiCall& call, const PhoneOwner& owner,
                                    const v1::MyLetter::In& in) {
  LetterVisit visit;
  visit.claim = in.claim;
  TRY(const OwnClaim claim, claim_of_owner(call.services, owner, visit.claim));
  visit.language = in.language.value_or(contracts::Language::zh);
  visit.number = static_cast<std::uint16_t>(in.decision);
  TRY(call.node.monitor.expect_blocks());
  visit.form = "key " + owner.key.hex();
  // No member reads it here. The insurer's node records that its program opens the letter.
  visit.log = [&] { return phones.log_use(owner, "my letter", claim.id.hex()); };
  visit.record = [] { return Result<Height>(Height{}); };
  TRY(const LetterAnswer letter, letters.hand_over(visit));
  v1::MyLetter::Out out{.claim = claim.id,
                        .decision = letter.number,
                        .letter = letter.text,
                        .more = letter.more,
                        .height = letter.height};
  const auto figures = letters.figures(claim.state.insurer(),
                                       {{}, claim.id, letter.number, visit.language, std::nullopt});
  if (!figures) return out;  // the text has them too
  out.billed_fen = figures->billed;
  out.payable_fen = figures->payable;
  if (const auto& moved = figures->money) {
    out.granted_fen = figures->payable;
    out.payable_fen = moved->paid;
    out.set_off_fen = figures->payable - std::min(figures->payable, moved->paid);
    out.kept_fen = moved->overpayment;
  }
  const auto add = [&](const char* what, std::uint64_t amount) {
    if (amount > 0) out.lines.push_back({.what = what, .amount_fen = amount});
  };
  add("paid_by_others", figures->paid_by_others);
  add("not_covered", figures->not_covered);
  add("own_share", figures->own_share);
  add("not_paid", figures->not_paid);
  return out;
}

Result<v1::MyReminders::Out> my_reminders(Phones& phones, const ApiCall& call,
                                          const PhoneOwner& owner, const v1::MyReminders::In&) {
  TRY(phones.record_look(owner));
  const Services& services = call.services;
  const ledger::StateReader& state = services.state();
  const TimeMs now = services.clock();
  v1::MyReminders::Out out;
  const auto add = [&](const char* what, const InstitutionId& with, TimeMs time) -> auto& {
    out.reminders.push_back(
        {.what = what, .institution_name = institution_name(state, with), .due_ms = time});
    return out.reminders.back();
  };
  TRY(const auto claims, claims_of_owner(services, owner));
  for (const auto& [id, claim, is_in_doubt] : claims) {
    if (is_in_doubt) continue;
    if (claim.phase == ClaimPhase::waiting_paper)
      add("paper_due", claim.insurer(), claim.due).claim = id;
    for (std::uint16_t n = 1; n < claim.next_decision; ++n) {
      const auto decision = contracts::find_decision(state, id, n);
      if (decision && decision->owes_explanation()) {
        add("letter_waits", claim.insurer(), decision->explain_due).claim = id;
      }
      // The chain does not show whether a decision that replaces sent money to the bank.
      const bool is_by_bank =
          decision &&
          (!decision->settled || (decision->settled->replaces == 0 &&
                                  decision->settled->payee == contracts::PayeeKind::person));
      // Nor whether the order of a replaced decision was cancelled.
      const auto payout = contracts::find_payout(state, id);
      if (!is_by_bank || (payout && payout->number != n)) continue;
      TRY(const TimeMs paid_at, paid_time(services, id, n, decision->paid_at));
      if (now < paid_at + kReminderMs) add("paid", claim.insurer(), paid_at).claim = id;
    }
  }
  std::map<std::pair<InstitutionId, ProductId>, TimeMs> ends;  // a renewed policy needs no reminder
  for (const auto& subject : services.pseudonyms.with_consents(owner.person)) {
    for (const auto& consent : consents_of(state, subject)) {
      if (!is_effective(consent, now) || consent.terms.to > now + kReminderMs) continue;
      if (!shows_consent(services, consent, is_to_insurer(services, consent))) continue;
      add("consent_ends", consent.terms.grantee, consent.terms.to).consent = consent.terms.id;
    }
    ledger::for_each_row(
        state, contracts::keys::subject_policies(subject), [&](const ledger::KeyValue& row) {
          const auto policy =
              contracts::find_policy(state, contracts::keys::last_id<PolicyId>(row.key));
          if (!policy || policy->phase != contracts::PolicyPhase::active) return;
          TimeMs& last = ends[{subject.audience, policy->product}];
          last = std::max(last, api::day_start(services, policy->to_day + 1));
        });
  }
  for (const auto& [product, end] : ends) {
    if (now < end && end <= now + kReminderMs) add("cover_ends", product.first, end);
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> my_routes(Phones& phones, LetterCounter& letters) {
  const auto own = std::ref(phones);
  return {owner_route<v1::MyStatus>(phones, my_status, PhoneStage::admitted),
          owner_route<v1::MyAccesses>(phones, std::bind_front(my_accesses, own)),
          owner_route<v1::MyConsents>(phones, std::bind_front(my_consents, own)),
          owner_route<v1::MyClaims>(phones, std::bind_front(my_claims, own, std::ref(letters))),
          owner_route<v1::MyLetter>(phones, std::bind_front(my_letter, own, std::ref(letters))),
          owner_route<v1::MyReminders>(phones, std::bind_front(my_reminders, own))};
}

}  // namespace baolian::node
