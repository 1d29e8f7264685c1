// Audit questions about a person or an invoice. Each is recorded on the chain, in the name of the
// member who asks, before it is answered. The person id or invoice number is sent in request
// bodies only and appears neither on the chain nor in a log.
#include <algorithm>
#include <map>
#include <set>

#include "contracts/operations.h"
#include "ledger/evidence/person_statement.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/employees/employees.h"
#include "node/audit/invoice_search.h"
#include "node/audit/key_rows.h"
#include "node/audit/legal_bases.h"
#include "node/audit/person/answer_signer.h"
#include "node/audit/person/question_index.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/tag_scope.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/scheduling/thread_pool.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

using audit::json;
using audit::Window;
using contracts::SubjectId;
using ledger::LogId;
using ledger::LogKind;

LogId log_about(LogKind kind, const SubjectId& subject) {
  return {kind, contracts::subject_log_id(subject)};
}

/// The bureau's signed statement that the care pseudonym belongs to this person id, which it
/// contains.
Result<std::string> statement_on(const Services& services, const SubjectId& care,
                                 const std::string& number) {
  if (!api::is_own_kind(services, ledger::InstitutionKind::medical_insurance) ||
      !services.keys.has_member(key_name::kAttestor)) {
    return fail(Errc::not_authorized,
                "only the medical-insurance bureau's node can state in evidence whose list it is; "
                "ask there, or leave the number out");
  }
  const ledger::PersonStatement statement = ledger::state_person(
      services.chain.chain_id(), care.audience, care.value, vault::normalize_person_id(number),
      services.chain.header(services.chain.height())->timestamp,
      services.keys.member(key_name::kAttestor));
  return to_hex(encode(statement));
}

/// Who has accesses that this node does not know: institutions whose bills without a claim may be
/// about the person, and authorities, which have a list of their staff who read letters or
/// decisions.
json left_out_json(const Services& services, const PersonAccesses& found,
                   const audit::Window& window) {
  json out = json::array();
  audit::add_unrecorded_denials(services.chain, window, out);
  add_unseen_visits(services, out);
  for (const InstitutionId& id : found.left_out) {
    out.push_back(audit::left_out_row(services, "bills_without_claim", id));
  }
  if (!found.in_doubt.empty()) {
    json row = reversed_bills_row(services);
    for (const RecordId& bill : found.in_doubt) row["records"].push_back(bill.hex());
    out.push_back(std::move(row));
  }
  if (found.has_claim) audit::add_letter_readers(services, out);
  return out;
}

/// A consent that ended at `end`, with its grantee's later accesses.
json ended_json(const ledger::StateReader& state, const contracts::ConsentState& consent,
                TimeMs end, const AccessList& accesses) {
  json after = json::array();
  for (const AccessRow& row : accesses.rows) {
    const bool is_after = row.originator.institution == consent.terms.grantee &&
                          std::max(row.time, row.delivered) >= end;
    if (!is_after) continue;
    json one = access_json(state, row);
    // A key that was released before the end may arrive after it. No new access was allowed then.
    one["asked_before"] = row.time < end;
    one["same_consent"] = row.basis.kind == contracts::BasisKind::consent &&
                          row.basis.id == contracts::id_cast<Hash>(consent.terms.id);
    after.push_back(std::move(one));
  }
  return {{"consent", consent.terms.id.hex()},
          {"grantee", consent.terms.grantee.hex()},
          {"grantee_name", institution_name(state, consent.terms.grantee)},
          {"given_ms", consent.given_at.value},
          {"accesses", std::move(after)}};
}

/// The answer shows a consent to another hospital only if it lists an access by that hospital.
bool is_shown_with(const Services& services, const contracts::ConsentState& consent,
                   const AccessList& accesses) {
  const bool has_read = std::ranges::any_of(accesses.rows, [&](const AccessRow& row) {
    return row.originator.institution == consent.terms.grantee;
  });
  return shows_consent(services, consent, has_read || is_to_insurer(services, consent));
}

struct PersonQuestion {
  Subjects subjects;  ///< with policies or consents; care first
  RecordsOfVisits records;
  Window window;
  json answer;
  ReportedLists::List reported;
  Inquiry inquiry;
  std::string number;
};

/// Finds the person's pseudonyms, and returns whether this node knows anything about them. Without
/// this check, "no access" for a mistyped person id would look correct.
Result<bool> find_person(const Services& services, const std::string& number, PersonQuestion& out) {
  TRY(const Person person, services.pseudonyms.find(number));
  out.subjects = services.pseudonyms.with_consents(person);
  TRY(out.records, shown_records(services, person));
  // The lists would show that another hospital knows the person.
  if (out.records.is_own_part) return has_record(services, out.records);
  for (const Subjects* some : {&out.subjects, &out.records.visits}) {
    for (const SubjectId& subject : *some) {
      for (const LogKind kind :
           {LogKind::reads_of_subject, LogKind::denials_of_subject, LogKind::consents_of_subject}) {
        if (services.chain.log_frontier(log_about(kind, subject)).count > 0) return true;
      }
    }
  }
  return has_record(services, out.records);
}

/// One for each visit. "statement" is the first of them.
Result<void> add_statements(const Services& services, const std::string& number,
                            PersonQuestion& asked) {
  for (const SubjectId& visit : asked.records.visits) {
    TRY(std::string statement, statement_on(services, visit, number));
    asked.answer["statements"].push_back(
        {{"id", contracts::subject_log_id(visit).hex()}, {"canonical", std::move(statement)}});
  }
  if (!asked.records.visits.empty()) asked.answer["statement"] = asked.answer["statements"].front();
  return ok();
}

/// A person may be known only by reported accesses of another period. Empty if the question is
/// about all time.
Result<ReportedLists::List> reported_ever(const ApiCall& call, const std::string& number,
                                          const OperationOutcome& question) {
  if (call.body.value("from_ms", std::uint64_t{0}) == 0 &&
      call.body.value("to_ms", UINT64_MAX) >= question.block_time.value)
    return ReportedLists::List();
  return call.node.reported->find(number, {}, question.block_time);
}

/// For a person of whom the question has found nothing.
Result<void> check_reported(const ApiCall& call, const std::string& number,
                            const OperationOutcome& question, const PersonQuestion& asked) {
  const Inquiry& inquiry = asked.inquiry;
  TRY(const auto ever, reported_ever(call, number, question));
  if (ever.may_have_rows()) return ok();
  TRY(const auto found, find_accesses(call.services, asked.records, {}, inquiry));
  for (const InstitutionId& id : found.left_out) {
    if (id != call.services.self && !inquiry.answers.contains(id)) continue;
    return fail(Errc::not_found,
                "the chain connects no policy, consent, record or access with this number yet. " +
                    institution_name(call.services.state(), id) +
                    " does not know whose some of its bills are, as after a restore. Ask again "
                    "when it has sent them again");
  }
  if (hides_other_hospitals(call.services)) {
    return fail(Errc::not_found,
                "this hospital has no record of this person, and answers only its own patients. "
                "Others can ask at the bureau");
  }
  std::string silent;
  for (const InstitutionId& id : inquiry.asked) {
    if (inquiry.answers.contains(id) || !active_institution(call.services, id)) continue;
    silent += (silent.empty() ? "" : ", ") + institution_name(call.services.state(), id);
  }
  if (!silent.empty()) {
    return fail(
        Errc::not_found,
        "the chain connects no policy, consent, record or access with this number; check it. "
        "These institutions did not answer and may have a bill without a claim: " +
            silent);
  }
  for (const auto& [id, gap] : inquiry.stated_gaps) {
    if (std::string_view(gap) != "late_accesses") continue;
    return fail(Errc::not_found,
                "the chain connects no policy, consent, record or access with this number yet. " +
                    institution_name(call.services.state(), id) +
                    " has late or corrected lines of a log to report; ask again later");
  }
  return fail(Errc::not_found,
              "the chain connects no policy, consent, record or access with this number, and no "
              "active institution has a bill for it; check it");
}

/// Records the question, then checks that the person is known. The response covers the time until
/// the question was recorded, even if the question is repeated under the same request id.
Result<PersonQuestion> ask_about_person(ListRights& rights, const ApiCall& call,
                                        const char* question) {
  const Services& services = call.services;
  TRY(const contracts::Purpose purpose, audit::purpose_of_person_question(services, call.member));
  TRY(std::string number, api::known_person(services, call.body));
  PersonQuestion out;
  TRY(const bool names_person, api::flag_or(call.body, "statement", false));
  TRY(out.window, audit::read_window(call.body));
  if (!services.pseudonyms.can_derive(kCare)) {
    return fail(Errc::not_authorized, "this node has no key for the pseudonyms of patients");
  }
  TRY(services.pseudonyms.find(number));  // a question that cannot be answered is not recorded
  // Programs of release 0.1 stored records under a number of 15 digits as it was typed.
  TRY(std::string typed, api::person(call.body));
  if (vault::normalize_person_id(typed) != number) {
    TRY(call.node.index.wait_for_records());
    TRY(const bool as_read, find_person(services, number, out));
    TRY(const bool as_typed, find_person(services, typed, out));
    if (as_typed && !as_read) number = std::move(typed);
  }
  TRY(const audit::RecordedQuestion recorded,
      audit::record_question(services, call, call.body, {{}, question, number, {}}, purpose));
  TRY(call.node.index.wait_for_records());  // the list ends with the block of the question
  const TimeMs to = std::min(out.window.to, recorded.outcome.block_time);
  // The search for reported rows waits for other nodes, so it runs beside the search for visits.
  Result<bool> found = false;
  Result<ReportedLists::List> reported = ReportedLists::List();
  Result<Inquiry> inquiry = Inquiry();
  in_parallel(is_authority(services) ? 3 : 2, [&, from = out.window.from](std::size_t search) {
    if (search == 0) found = find_person(services, number, out);
    if (search == 1) reported = call.node.reported->find(number, from, to);
    if (search == 2)
      inquiry = ask_all_institutions(services, number, &recorded.outcome, {from, to});
  });
  TRY(out.inquiry, std::move(inquiry));
  TRY(const bool knows, std::move(found));
  TRY(out.reported, std::move(reported));
  if (!knows && !out.reported.may_have_rows() && !out.inquiry.knows_person()) {
    TRY(api::person_number(services, call.body));
    TRY(check_reported(call, number, recorded.outcome, out));
  }
  for (const Subjects* some : {&out.subjects, &out.records.visits}) {
    if (some == &out.subjects && out.records.is_own_part) continue;
    for (const SubjectId& subject : *some) {
      rights.note_question(call.member.member.id, contracts::subject_log_id(subject));
    }
  }
  out.number = vault::normalize_person_id(number);
  out.window.to = to;
  out.window.from = std::min(out.window.from, out.window.to);
  out.answer = {{"question", question}, {"recorded", audit::recorded_json(recorded)}};
  if (names_person) TRY(add_statements(services, number, out));
  audit::add_window(out.answer, out.window);
  return out;
}

/// Sets the lists that `--prove` asks for. Other institutions prove the lists of their records.
/// Also says what the lists lack.
void add_coverage(const Services& services, const PersonAccesses& found, PersonQuestion& asked) {
  json& answer = asked.answer;
  answer["lists"] = json::array();
  std::set<std::string> elsewhere;
  for (const LogId& list : found.lists) {
    const auto record = contracts::id_cast<RecordId>(list.id);
    const bool may_prove = list.kind != LogKind::reads_of_record || is_authority(services) ||
                           is_own_record(services, record);
    if (may_prove) {
      answer["lists"].push_back(audit::log_json(services.chain, list));
    } else if (const auto facts = contracts::find_record(services.state(), record)) {
      elsewhere.insert(institution_name(services.state(), facts->custodian));
    }
  }
  answer["lists_elsewhere"] = elsewhere;
  answer["left_out"] = left_out_json(services, found, asked.window);
  answer["not_in_evidence"] = found.unproved.size();
  asked.inquiry.add_to(answer, services);
  answer["bills_without_claim"] = found.bills_without_claim;
  for (const auto& [height, leaf] : found.unproved) {
    answer["other_refusals"].push_back({{"height", height.value}, {"leaf", leaf}});
  }
  add_gaps(answer, found.accesses);
}

Result<std::string> list_person_accesses(ListRights& rights, const ApiCall& call) {
  TRY(PersonQuestion asked, ask_about_person(rights, call, "person"));
  TRY(const auto found,
      find_accesses(call.services, asked.records, asked.window, asked.inquiry, asked.number));
  asked.answer["accesses"] = accesses_json(call.services.state(), found.accesses);
  asked.answer["erasures"] = erasure_entries_json(call.services.state(), found.accesses);
  add_coverage(call.services, found, asked);
  const auto is_of_person = [&](const contracts::ClaimState& claim) {
    const auto stay = contracts::find_encounter(call.services.state(), claim.encounter);
    return found.corrections.contains(claim.payload.record) ||
           (stay && asked.records.has(stay->care_subject));
  };
  if (is_authority(call.services))
    TRY(add_own_staff(call.services, is_of_person, asked.window, asked.answer, found.corrections));
  call.node.reported->add_to(asked.answer, asked.reported, call.body.value("all", false));
  TRY(asked.answer["keys"], key_rows(call.services, asked.subjects, asked.window));
  add_bases(asked.answer, call.services, found.accesses, asked.subjects);
  return asked.answer.dump();
}

Result<std::string> list_after_revocation(ListRights& rights, const ApiCall& call) {
  const Services& services = call.services;
  TRY(PersonQuestion asked, ask_about_person(rights, call, "after-revocation"));
  TRY(const PersonAccesses found,
      find_accesses(services, asked.records, asked.window, asked.inquiry, asked.number));
  json revocations = json::array();
  json expired = json::array();
  add_coverage(services, found, asked);
  call.node.reported->add_to(asked.answer, asked.reported, /*with_listed=*/true);
  const json reported = asked.answer.value("reported", json::array());
  std::set<std::size_t> reported_after;
  json& lists = asked.answer["lists"];
  ConsentsLeftOut left_out;
  std::map<ConsentSource, std::size_t> rows;  // each consent repeats the accesses
  for (const SubjectId& subject : asked.subjects) {
    const LogId consents = log_about(LogKind::consents_of_subject, subject);
    if (services.chain.log_frontier(consents).count > 0 && !asked.records.is_own_part) {
      lists.push_back(audit::log_json(services.chain, consents));
    }
    for (const auto& consent : consents_of(services.state(), subject, &left_out)) {
      const TimeMs end = end_of(consent);
      const bool is_revoked = end == consent.revoked_at;
      if (end >= asked.window.to || !is_shown_with(services, consent, found.accesses)) continue;
      std::size_t& listed = rows[source_of(consent)];
      if (listed >= kAccessEntriesMax) {
        ++left_out.attested;
        continue;
      }
      json one = ended_json(services.state(), consent, end, found.accesses);
      listed += one["accesses"].size();
      for (std::size_t i = 0; i < reported.size(); ++i) {
        if (reported[i]["reader"] != one["grantee"] || reported[i]["before_ms"] <= end.value)
          continue;
        one["reported"].push_back(reported[i]);
        reported_after.insert(i);
        ++listed;
      }
      one[is_revoked ? "revoked_ms" : "ended_ms"] = end.value;
      (is_revoked ? revocations : expired).push_back(std::move(one));
    }
  }
  if (!reported.empty()) asked.answer["reported"].clear();
  for (const std::size_t i : reported_after) asked.answer["reported"].push_back(reported[i]);
  asked.answer["revocations"] = std::move(revocations);
  asked.answer["expired"] = std::move(expired);
  if (const std::size_t count = left_out.attested + left_out.unattested; count > 0) {
    asked.answer["consents_left_out"] = count;
  }
  return asked.answer.dump();
}

Result<std::string> find_invoice_reports(const ApiCall& call) {
  const Services& services = call.services;
  TRY(const contracts::Purpose purpose, audit::purpose_of_person_question(services, call.member));
  TRY(const std::string number, api::text(call.body, "number"));
  const std::string code = api::text_or(call.body, "code", "");
  TRY(const std::uint64_t after, api::number_or(call.body, "after", 0, 0, UINT64_MAX));
  if (number.empty()) return api::bad_body("'number' must be the number of the invoice");
  const auto hospital = InstitutionId::from_hex_text(code);
  std::vector<InstitutionId> hospitals;  // whose local numbers are meant
  if (code.empty()) hospitals = all_institutions(services.state());
  if (hospital) hospitals = {*hospital};
  TagScope scope(services);
  scope.add_invoice(code, number);
  scope.add_invoice("", number);
  for (const InstitutionId& one : hospitals) scope.add_invoice(one.hex(), number);
  TRY(scope.ask());
  TRY(const audit::RecordedQuestion recorded,
      audit::record_question(services, call, call.body, {{}, "invoice", code + "/" + number, {}},
                             purpose));
  TRY(json answer,
      search_invoice(services, {code, number, hospitals}, Height{after}, recorded.outcome.height));
  answer["recorded"] = audit::recorded_json(recorded);
  return answer.dump();
}

/// Returns the content of a recorded question, for the institution's supervisors.
Result<std::string> show_question(const ApiCall& call) {
  const Services& services = call.services;
  const auto height = api::parse_number(call.path[3]);
  const auto leaf = api::parse_number(call.path[4]);
  if (!height || !leaf) return api::bad_body("height and leaf must be numbers");
  TRY(const auto leaves, services.chain.read_leaves(Height{*height}));
  if (*leaf >= leaves.size()) return fail(Errc::not_found, "the block has no such operation");
  TRY(const ledger::Operation operation, decode<ledger::Operation>(leaves[*leaf].operation));
  TRY(const contracts::RecordsList content,
      contracts::content_of<contracts::RecordsList>(operation));
  if (content.originator.institution != services.self) {
    return fail(Errc::not_found,
                "another institution asked this question and keeps it: ask " +
                    institution_name(services.state(), content.originator.institution));
  }
  TRY(const KeptQuestion kept, question_of(services.store, content.query));
  if (!kept.question.reason.empty() &&
      !audit::may_read_reason(call.member, content.originator.member)) {
    return fail(
        Errc::not_authorized,
        "a colleague has stated a reason for this question; ask a member of role audit_admin");
  }
  if (!audit::may_read_question(services, call.member, content.originator.member)) {
    return fail(Errc::not_authorized,
                "an auditor has asked this question; ask a member of role audit_admin");
  }
  TRY(api::log_action(services, call.member, "audit question", content.query.hex(), ""));
  if (const std::string person = number_asked_about(kept.question.about); !person.empty()) {
    TRY(api::log_looks(services, call.member, "audit question", {person}));
  }
  const auto header = services.chain.header(Height{*height});
  return json{{"time_ms", header ? header->timestamp.value : 0},
              {"member", content.originator.member.hex()},
              {"purpose", std::string(enum_name(content.purpose))},
              {"question", kept.question.question},
              {"about", kept.question.about},
              {"reason", kept.question.reason},
              {"salt", kept.salt.hex()},
              {"canonical", to_hex(encode(kept.question))},
              {"commitment", content.query.hex()}}
      .dump();
}

}  // namespace

std::vector<ApiRoute> person_question_routes(ListRights& rights) {
  const Fields about_person =
      api::window_fields() +
      Fields{required(api::person_field()), {"statement", Field::flag}, {"reason"}};
  return {
      {.method = "POST",
       .path = "/v1/audit/person",
       .summary = "The accesses to the records of a person.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .members = about_person + Fields{{"all", Field::flag}},
       .in_upgrade_mode = true,
       .answer = "...PersonQuestion accesses:[Access] erasures:[ErasureEntry] "
                 "keys:[KeyChange] consents_left_out?:int "
                 "bases:[LegalBasis={basis_id kind:'consent'|'claim' institution institution_name "
                 "from_ms:int to_ms:int|null ended_ms?:int attested_by_name?}]" +
                 std::string(kReportedMembers),
       .handler =
           with_signed_answer(with_staff(std::bind_front(list_person_accesses, std::ref(rights))))},
      {.method = "POST",
       .path = "/v1/audit/after-revocation",
       .summary = "Accesses after a consent of a person ended.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .members = about_person,
       .in_upgrade_mode = true,
       .answer =
           "...PersonQuestion revocations:[EndedConsent={consent grantee grantee_name given_ms:int "
           "revoked_ms?:int ended_ms?:int accesses:[{...Access asked_before:bool "
           "same_consent:bool}] reported?:[ReportedRow]}] expired:[EndedConsent] "
           "consents_left_out?:int" +
           std::string(kReportedMembers),
       .handler = with_signed_answer(std::bind_front(list_after_revocation, std::ref(rights)))},
      {.method = "POST",
       .path = "/v1/audit/invoice",
       .summary = "Who reported an invoice, and who tried to.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .members = {{"code"}, required({"number"}), {"reason"}, {"after", Field::number}},
       .in_upgrade_mode = true,
       .answer = "...InvoiceReport others:[InvoiceReport={reported_ms:int reporter reporter_name "
                 "claims:int}] refused:[InvoiceAttempt={time_ms:int height:int leaf:int reporter "
                 "reporter_name code}] refused_before:[InvoiceAttempt] taken_back:[InvoiceAttempt] "
                 "stands:bool unreadable:int doubled?:[{height:int leaf:int}] searched_from:int "
                 "searched_to:int "
                 "first_block:int "
                 "older_than_snapshot:bool next:int|null recorded:Recorded",
       .handler = find_invoice_reports},
      {.method = "GET",
       .path = "/v1/audit/questions/*/*",
       .summary = "What a recorded question was about.",
       .roles = {Role::audit_admin, Role::data_officer},
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer =
           "time_ms:int member purpose:Purpose question about reason salt canonical commitment",
       .handler = show_question},
  };
}

}  // namespace baolian::node
