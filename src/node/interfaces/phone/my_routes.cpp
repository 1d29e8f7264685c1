#include <algorithm>
#include <set>

#include "contracts/claims/claims.h"
#include "core/clock.h"
#include "node/audit/key_rows.h"
#include "node/audit/person_accesses.h"
#include "node/claims/insurer/desk/letter_routes.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/interfaces/phone/own_data.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/consents/api_attestation.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/persons/correspondence/letter_text.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_index.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/base/audit_log_page.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {
namespace {

using api::json;
using contracts::ClaimPhase;
using ledger::LogKind;

constexpr std::uint64_t kReminderMs = 30 * std::uint64_t{86'400'000};
constexpr std::uint64_t kFoldedMs = 3'600'000;

/// Cheap enough to be asked every few seconds; the lists are not.
Result<std::string> my_status(const ApiCall& call, const PhoneOwner& owner) {
  const Services& services = call.services;
  std::uint64_t entries = 0;
  const auto add = [&](const ledger::LogId& log) {
    entries += services.chain.log_frontier(log).count;
  };
  std::set<std::string> insurers;
  for (const auto& subject : services.pseudonyms.with_consents(owner.person)) {
    add({LogKind::consents_of_subject, contracts::subject_log_id(subject)});
    const bool needs_key =
        !services.pseudonyms.are_evaluated() || key_of_subject(services, subject);
    if (!subject.is_care() && needs_key) insurers.insert(subject.audience.hex());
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
  return json{{"person", masked_recipient(owner.number)},
              {"registered", !owner.admission},
              {"insurers", insurers},
              {"revision", entries}}
      .dump();
}

/// Without ids: after a correction they would lead to the claim of another person.
json access_for_owner(const Services& services, const json& row) {
  json out = {{"repeated", 1}, {"class", "document"}};
  for (const char* name : {"time_ms", "height", "leaf", "outcome", "reader_name", "roles",
                           "read_by", "purpose", "basis", "code", "letter_for_name"}) {
    if (row.contains(name)) out[name] = row[name];
  }
  if (row.contains("asked_by") || row.contains("for_unnamed_person")) {
    out["read_by"] = "person";
    out["roles"] = row.value("asked_by_roles", json::array());
  }
  const auto record =
      contracts::find_record(services.state(), *api::id_member<RecordId>(row, "record"));
  if (record) out["class"] = enum_name(record->record_class);
  return out;
}

/// Whether a program did the same again soon.
bool is_repetition(const json& earlier, const json& later) {
  const auto is_same = [&](const char* name) {
    return earlier.value(name, "") == later.value(name, "");
  };
  return earlier["read_by"] == "program" &&
         earlier["time_ms"].get<std::uint64_t>() + kFoldedMs >
             later["time_ms"].get<std::uint64_t>() &&
         std::ranges::all_of(std::array{"read_by", "reader", "record", "purpose", "basis", "code",
                                        "letter_for_name"},
                             is_same) &&
         !earlier.contains("asked_by") && !later.contains("asked_by") &&
         !earlier.contains("for_unnamed_person") && !later.contains("for_unnamed_person");
}

/// Without members, ids of records, and the person's own looks.
void add_inquiry_for_owner(const Services& services, const Inquiry& inquiry, json& out) {
  if (inquiry.asked.empty()) return;
  inquiry.add_to(out, services);
  for (json& row : out["left_out"]) row.erase("records");
  json questions = json::array();
  for (json& row : out["questions"]) {
    row.erase("member");
    row.erase("member_name");
    if (row["topic"] != "own") questions.push_back(std::move(row));
  }
  out["questions"] = std::move(questions);
}

/// Of a record that the chain does not connect with the person, its hospital's word counts.
Whose whose_stated(const Services& services, const PhoneOwner& owner, const Inquiry& inquiry,
                   const RecordId& id) {
  if (inquiry.states(&StatedBills::misfiled, id)) return Whose::other;
  const bool is_added =
      std::ranges::count(owner.records.records, id) == 0 && inquiry.states(&StatedBills::own, id);
  return is_added ? Whose::own : whose_record(services, owner, id);
}

/// The phone shows no employee, and nothing that may be another person's.
void trim_reported_rows(json& rows) {
  std::erase_if(rows.get_ref<json::array_t&>(),
                [](const json& row) { return row.value("corrected", "") == "to_other_person"; });
  for (json& row : rows) {
    row["member"] = row["code"] = nullptr;
    row.erase("member_name");
  }
}

Result<std::string> my_accesses(Phones& phones, const ApiCall& call, const PhoneOwner& owner) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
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
  json out = {{"accesses", accesses_json(services.state(), found.accesses)},
              {"left_out", json::array()}};
  add_gaps(out, found.accesses);
  add_inquiry_for_owner(services, inquiry, out);
  audit::add_unrecorded_denials(services.chain, window, out["left_out"]);
  add_unseen_visits(services, out["left_out"]);
  for (const FoundRow& row : reported.found.rows) {
    if (reported.misreported.contains(row)) corrected.insert(row.place.reporter);
  }
  for (const InstitutionId& id : corrected) {
    out["left_out"].push_back(audit::left_out_row(services, "corrected_stays", id));
  }
  for (const InstitutionId& id : found.left_out) {
    out["left_out"].push_back(audit::left_out_row(services, "bills_without_claim", id));
  }
  if (!found.in_doubt.empty()) out["left_out"].push_back(reversed_bills_row(services));
  if (found.has_claim) audit::add_letter_readers(services, out["left_out"]);
  const auto is_own = [&](const contracts::ClaimState& claim) {
    const auto stay = contracts::find_encounter(services.state(), claim.encounter);
    const RecordId& bill = claim.payload.record;
    return inquiry.states(&StatedBills::moved, bill) ||
           (stay && owner.records.has(stay->care_subject) &&
            whose_stated(services, owner, inquiry, bill) == Whose::own);
  };
  if (is_authority(services)) TRY(add_own_staff(services, is_own, window, out));
  json folded = json::array();
  const json* first = nullptr;
  for (const json& row : out["accesses"]) {
    if (first != nullptr && is_repetition(*first, row)) {
      folded.back()["repeated"] = folded.back()["repeated"].get<int>() + 1;
      if (row["outcome"] == "read" || row["outcome"] == "received")
        folded.back()["outcome"] = row["outcome"];
    } else {
      folded.push_back(access_for_owner(services, row));
      first = &row;
    }
  }
  out["accesses"] = std::move(folded);
  out["erasures"] = erasure_entries_json(services.state(), found.accesses);
  for (json& row : out["erasures"]) {
    row.erase("record");
    row.erase("member");
  }
  TRY(out["keys"], key_rows(services, owner.person.lasting(), window));
  for (json& row : out["keys"]) {
    row.erase("member");
    row.erase("member_name");
  }
  call.node.reported->add_to(out, reported, /*with_listed=*/false);
  trim_reported_rows(out["reported"]);
  return out.dump();
}

Result<std::string> my_consents(const ApiCall& call, const PhoneOwner& owner) {
  TRY(const json out, consents_json(call, owner.number, std::nullopt, /*sees_insurers=*/true));
  return out.dump();
}

json steps_of_claim(const Services& services, const ClaimId& id) {
  const auto entries = services.chain.log_entries(audit::log_of(LogKind::claim, id), {},
                                                  TimeMs{UINT64_MAX}, 0, SIZE_MAX);
  const auto views = views_of(services.chain, entries);
  json out = json::array();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    out.push_back({{"time_ms", entries[i].entry.time.value}, {"operation", views[i].operation}});
  }
  return out;
}

/// The sum of the claim's newest letter, which does not count as handed over by this.
void add_own_payout(LetterCounter& letters, const ClaimId& id, const contracts::ClaimState& claim,
                    json& row) {
  const bool is_decided = claim.phase == ClaimPhase::decided || claim.phase == ClaimPhase::paid ||
                          claim.phase == ClaimPhase::closed;
  if (!is_decided || row["decisions"].empty()) return;
  const auto number = row["decisions"].back().get<std::uint16_t>();
  const auto figures =
      letters.figures(claim.insurer(), {{}, id, number, contracts::Language::zh, std::nullopt});
  if (figures) row["payable_fen"] = figures->money ? figures->money->paid : figures->payable;
}

Result<std::string> my_claims(const Phones& phones, LetterCounter& letters, const ApiCall& call,
                              const PhoneOwner& owner) {
  constexpr int kAmountsWithinMs = 5'000;
  const Stopwatch watch;
  TRY(const std::uint64_t amounts, api::query_number(call.http, "amounts", 0));
  const bool with_amounts = amounts != 0;
  if (with_amounts) TRY(phones.log_use(owner, "my letter", "amounts"));
  const Services& services = call.services;
  TRY(const auto claims, claims_of_owner(services, owner));
  json rows = json::array();
  for (const auto& [id, claim, is_in_doubt] : claims) {
    json row = letter_state(services, id, claim);
    row["in_doubt"] = is_in_doubt;
    row["letter_here"] = true;
    row["decisions"] = json::array();
    for (const std::uint16_t number : decisions_before(services.state(), id, claim.next_decision)) {
      if (!is_outdated(services.state(), id, number)) row["decisions"].push_back(number);
    }
    row["steps"] = is_in_doubt ? json::array() : steps_of_claim(services, id);
    if (is_in_doubt) {
      row.erase("reporter_name");
      row.erase("filed_ms");
    } else if (with_amounts && watch.ms() < kAmountsWithinMs) {
      add_own_payout(letters, id, claim, row);
    }
    rows.push_back(std::move(row));
  }
  return json{{"claims", rows}, {"all_hospitals", serves_all_claims(services)}}.dump();
}

Result<std::string> my_letter(const Phones& phones, LetterCounter& letters, const ApiCall& call,
                              const PhoneOwner& owner) {
  LetterVisit visit;
  TRY(visit.claim, api::id_from<ClaimId>(call.path[3], "the claim"));
  TRY(const OwnClaim claim, claim_of_owner(call.services, owner, visit.claim));
  TRY(visit.language,
      api::one_of<contracts::Language>(api::text_or(call.body, "language", "zh"), "language"));
  TRY(const std::uint64_t number, api::number_or(call.body, "decision", 0, 0, UINT16_MAX));
  visit.number = static_cast<std::uint16_t>(number);
  TRY(call.node.monitor.expect_blocks());
  visit.form = "key " + owner.key.hex();
  // No member reads it here. The insurer's node records that its program opens the letter.
  visit.log = [&] { return phones.log_use(owner, "my letter", claim.id.hex()); };
  visit.record = [] { return Result<Height>(Height{}); };
  TRY(const LetterAnswer letter, letters.hand_over(visit));
  json out = {{"claim", claim.id.hex()}, {"decision", letter.number},     {"letter", letter.text},
              {"more", letter.more},     {"height", letter.height.value}, {"lines", json::array()}};
  const auto figures = letters.figures(claim.state.insurer(),
                                       {{}, claim.id, letter.number, visit.language, std::nullopt});
  if (!figures) return out.dump();  // the text has them too
  out["billed_fen"] = figures->billed;
  out["payable_fen"] = figures->payable;
  if (const auto& moved = figures->money) {
    out["granted_fen"] = figures->payable;
    out["payable_fen"] = moved->paid;
    out["set_off_fen"] = figures->payable - std::min(figures->payable, moved->paid);
    out["kept_fen"] = moved->overpayment;
  }
  const auto add = [&](const char* what, std::uint64_t amount) {
    if (amount > 0) out["lines"].push_back({{"what", what}, {"amount_fen", amount}});
  };
  add("paid_by_others", figures->paid_by_others);
  add("not_covered", figures->not_covered);
  add("own_share", figures->own_share);
  add("not_paid", figures->not_paid);
  return out.dump();
}

Result<std::string> my_reminders(const ApiCall& call, const PhoneOwner& owner) {
  const Services& services = call.services;
  const ledger::StateReader& state = services.state();
  const TimeMs now = services.clock();
  json rows = json::array();
  const auto add = [&](const char* what, const InstitutionId& with, TimeMs time) -> json& {
    rows.push_back({{"what", what},
                    {"institution_name", institution_name(state, with)},
                    {"due_ms", time.value}});
    return rows.back();
  };
  TRY(const auto claims, claims_of_owner(services, owner));
  for (const auto& [id, claim, is_in_doubt] : claims) {
    if (is_in_doubt) continue;
    if (claim.phase == ClaimPhase::waiting_paper)
      add("paper_due", claim.insurer(), claim.due)["claim"] = id.hex();
    for (std::uint16_t n = 1; n < claim.next_decision; ++n) {
      const auto decision = contracts::find_decision(state, id, n);
      if (decision && decision->owes_explanation()) {
        add("letter_waits", claim.insurer(), decision->explain_due)["claim"] = id.hex();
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
      if (now < paid_at + kReminderMs) add("paid", claim.insurer(), paid_at)["claim"] = id.hex();
    }
  }
  std::map<std::pair<InstitutionId, ProductId>, TimeMs> ends;  // a renewed policy needs no reminder
  for (const auto& subject : services.pseudonyms.with_consents(owner.person)) {
    for (const auto& consent : consents_of(state, subject)) {
      if (!is_effective(consent, now) || consent.terms.to > now + kReminderMs) continue;
      if (!shows_consent(services, consent, is_to_insurer(services, consent))) continue;
      add("consent_ends", consent.terms.grantee, consent.terms.to)["consent"] =
          consent.terms.id.hex();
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
  return json{{"reminders", rows}}.dump();
}

/// A list whose reading is recorded first.
ApiHandler for_recorded_look(Phones& phones, const OwnerHandler& list) {
  return for_owner(
      phones, [&phones, list](const ApiCall& call, const PhoneOwner& owner) -> Result<std::string> {
        TRY(phones.record_look(owner));
        return list(call, owner);
      });
}

constexpr const char* kMyClaimsShape =
    "claims:[{claim insurer_name state letter due_ms:int|null reviews:int reporter_name? "
    "filed_ms?:int in_doubt:bool letter_here:bool decisions:[int] payable_fen?:int "
    "steps:[{time_ms:int operation}]}] all_hospitals:bool";
constexpr const char* kMyLetterShape =
    "claim decision:int letter more:int height:int billed_fen?:int payable_fen?:int "
    "granted_fen?:int set_off_fen?:int kept_fen?:int "
    "lines:[{what:'paid_by_others'|'not_covered'|'own_share'|'not_paid' amount_fen:int}]";

std::vector<ApiRoute> my_list_routes(Phones& phones) {
  return {
      {.method = "GET",
       .path = "/v1/my/status",
       /// `person` is masked. `revision` changes whenever the person's lists change.
       .summary = "Whose key this is, and whether the lists have changed.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = "person registered:bool insurers:[text] revision:int",
       .handler = for_owner(phones, my_status, PhoneStage::admitted)},
      {.method = "GET",
       .path = "/v1/my/accesses",
       /// Shows no members or ids. `repeated` counts the accesses of one system within an hour that
       /// a row stands for.
       .summary = "Who accessed the own data.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .parameters = api::window_fields(),
       .records_access = true,
       .in_upgrade_mode = true,
       .answer =
           "accesses:[{time_ms:int height:int|null leaf:int outcome reader_name roles:[text] "
           "read_by:'person'|'program' purpose basis class code? letter_for_name? repeated:int}] "
           "questions?:[AskedQuestion] institutions?:{asked:int answered:int} "
           "erasures:[ErasureEntry] keys:[KeyChange] left_out:[{what "
           "institution_name?:text|null *:any}] unreadable:int missing:int more_from_ms:int|null" +
           std::string(kReportedMembers),
       .handler = for_owner(phones, std::bind_front(my_accesses, std::ref(phones)))},
      {.method = "GET",
       .path = "/v1/my/consents",
       .summary = "The own consents.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = "consents:[Consent] not_confirmed_left_out?:int consents_left_out?:int "
                 "only_own_part?:bool",
       .handler = for_recorded_look(phones, my_consents)},
  };
}

}  // namespace

std::vector<ApiRoute> my_routes(Phones& phones, LetterCounter& letters) {
  const std::vector<ApiRoute> about_claims = {
      {.method = "GET",
       .path = "/v1/my/claims",
       /// `all_hospitals` is false at a hospital.
       /// `amounts=1` asks the insurers for `payable_fen`, for up to 5 s.
       .summary = "The own claims.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .parameters = {{"amounts", Field::flag}},
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = kMyClaimsShape,
       .handler = for_recorded_look(
           phones, std::bind_front(my_claims, std::cref(phones), std::ref(letters)))},
      {.method = "POST",
       .path = "/v1/my/claims/*/letter",
       /// The letter then counts as handed over. `lines` lead from `billed_fen` to `granted_fen`,
       /// or without it to `payable_fen`.
       .summary = "The letter about an own claim, with its amounts.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .members = {{"decision", Field::number}, {"language"}},
       .records_access = true,
       .answer = kMyLetterShape,
       .handler =
           for_owner(phones, std::bind_front(my_letter, std::cref(phones), std::ref(letters)))},
      {.method = "GET",
       .path = "/v1/my/reminders",
       /// `what` is `paper_due`, `letter_waits`, `paid`, `consent_ends` or `cover_ends`.
       .summary = "What ends soon, or waits for the person.",
       .roles = kPerson,
       .retry = Retry::runs_again,
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = "reminders:[{what:'paper_due'|'letter_waits'|'paid'|'consent_ends'|'cover_ends' "
                 "institution_name due_ms:int claim? consent?}]",
       .handler = for_recorded_look(phones, my_reminders)},
  };
  return joined({my_list_routes(phones), about_claims});
}

}  // namespace baolian::node
