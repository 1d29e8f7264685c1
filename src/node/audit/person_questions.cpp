// Audit questions about a person or an invoice. Each is recorded on the chain, in the name of the
// member who asks, before it is answered. The person id or invoice number is sent in request
// bodies only and appears neither on the chain nor in a log.
#include <algorithm>
#include <map>
#include <set>

#include "contracts/operations.h"
#include "ledger/evidence/person_statement.h"
#include "node/audit/access_rows.h"
#include "node/audit/api/person_api.h"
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
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/scheduling/thread_pool.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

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
void add_unknown_accesses(const Services& services, const PersonAccesses& found,
                          const audit::Window& window, std::vector<v1::LeftOutRow>& out) {
  audit::add_unrecorded_denials(services.chain, window, out);
  add_unseen_visits(services, out);
  for (const InstitutionId& id : found.left_out) {
    out.push_back(audit::left_out_row(services, "bills_without_claim", id));
  }
  if (!found.in_doubt.empty()) {
    out.push_back(reversed_bills_row(services));
    out.back().records.emplace(found.in_doubt.begin(), found.in_doubt.end());
  }
  if (found.has_claim) audit::add_letter_readers(services, out);
}

/// A consent that ended at `end`, with its grantee's later accesses.
v1::EndedConsent ended_consent(const ledger::StateReader& state,
                               const contracts::ConsentState& consent, TimeMs end,
                               const AccessList& accesses) {
  v1::EndedConsent out{.consent = consent.terms.id,
                       .grantee = consent.terms.grantee,
                       .grantee_name = institution_name(state, consent.terms.grantee),
                       .given_ms = consent.given_at};
  for (const AccessRow& row : accesses.rows) {
    const bool is_after = row.originator.institution == consent.terms.grantee &&
                          std::max(row.time, row.delivered) >= end;
    if (!is_after) continue;
    const bool is_same = row.basis.kind == contracts::BasisKind::consent &&
                         row.basis.id == contracts::id_cast<Hash>(consent.terms.id);
    // A key that was released before the end may arrive after it. No new access was allowed then.
    out.accesses.push_back({.access = access_answer(state, row),
                            .asked_before = row.time < end,
                            .same_consent = is_same});
  }
  return out;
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
  v1::PersonAnswer answer;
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

Result<void> add_statements(const Services& services, const std::string& number,
                            PersonQuestion& asked) {
  std::vector<v1::VisitStatement> statements;
  for (const SubjectId& visit : asked.records.visits) {
    TRY(std::string statement, statement_on(services, visit, number));
    statements.push_back({contracts::subject_log_id(visit), std::move(statement)});
  }
  if (statements.empty()) return ok();
  asked.answer.statement = statements.front();
  asked.answer.statements = std::move(statements);
  return ok();
}

/// A person may be known only by reported accesses of another period. Empty if the question is
/// about all time.
Result<ReportedLists::List> reported_ever(const ApiCall& call, const std::string& number,
                                          const OperationOutcome& question, const Window& window) {
  if (window.from == TimeMs{} && window.to >= question.block_time) return ReportedLists::List();
  return call.node.reported->find(number, {}, question.block_time);
}

/// For a person of whom the question has found nothing.
Result<void> check_reported(const ApiCall& call, const std::string& number,
                            const OperationOutcome& question, const PersonQuestion& asked) {
  const Inquiry& inquiry = asked.inquiry;
  TRY(const auto ever, reported_ever(call, number, question, asked.window));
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
                                        const v1::PersonQuestionInput& in, const char* question) {
  const Services& services = call.services;
  TRY(const contracts::Purpose purpose, audit::purpose_of_person_question(services, call.member));
  TRY(std::string number, v1::known_number_of(services, in.person));
  PersonQuestion out;
  out.window = audit::window_of(in.window);
  if (!services.pseudonyms.can_derive(kCare)) {
    return fail(Errc::not_authorized, "this node has no key for the pseudonyms of patients");
  }
  TRY(services.pseudonyms.find(number));  // a question that cannot be answered is not recorded
  // Programs of release 0.1 stored records under a number of 15 digits as it was typed.
  std::string typed = in.person.value.value_or("");
  if (vault::normalize_person_id(typed) != number) {
    TRY(call.node.index.wait_for_records());
    TRY(const bool as_read, find_person(services, number, out));
    TRY(const bool as_typed, find_person(services, typed, out));
    if (as_typed && !as_read) number = std::move(typed);
  }
  TRY(const audit::RecordedQuestion recorded,
      audit::record_question(services, call, call.body, {{}, question, number, in.reason},
                             purpose));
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
    TRY(v1::number_of(services, in.person));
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
  out.answer.question = question;
  out.answer.recorded = audit::recorded_answer(recorded);
  out.answer.coverage.period = audit::period_of(out.window);
  if (in.statement) TRY(add_statements(services, number, out));
  return out;
}

/// Sets the lists that `--prove` asks for. Other institutions prove the lists of their records.
/// Also says what the lists lack.
void add_coverage(const Services& services, const PersonAccesses& found, PersonQuestion& asked) {
  v1::PersonAnswer& answer = asked.answer;
  std::set<std::string> elsewhere;
  for (const LogId& list : found.lists) {
    const auto record = contracts::id_cast<RecordId>(list.id);
    const bool may_prove = list.kind != LogKind::reads_of_record || is_authority(services) ||
                           is_own_record(services, record);
    if (may_prove) {
      answer.coverage.lists.push_back(audit::list_answer(services.chain, list));
    } else if (const auto facts = contracts::find_record(services.state(), record)) {
      elsewhere.insert(institution_name(services.state(), facts->custodian));
    }
  }
  answer.lists_elsewhere.assign(elsewhere.begin(), elsewhere.end());
  v1::AccessGaps& gaps = answer.coverage.gaps;
  gaps = gaps_of(found.accesses);
  add_unknown_accesses(services, found, asked.window, gaps.left_out);
  answer.inquiry = asked.inquiry.answer(services, gaps.left_out);
  answer.bills_without_claim = found.bills_without_claim;
  answer.not_in_evidence = found.unproved.size();
  if (found.unproved.empty()) return;
  auto& refusals = answer.other_refusals.emplace();
  for (const auto& [height, leaf] : found.unproved) refusals.push_back({height, leaf});
}

Result<v1::AuditPerson::Out> list_person_accesses(ListRights& rights, const ApiCall& call,
                                                  const v1::AuditPerson::In& in) {
  const Services& services = call.services;
  TRY(PersonQuestion asked, ask_about_person(rights, call, in.question, "person"));
  TRY(const auto found,
      find_accesses(services, asked.records, asked.window, asked.inquiry, asked.number));
  add_coverage(services, found, asked);
  v1::AuditPerson::Out out{.answer = std::move(asked.answer),
                           .accesses = accesses_answer(services.state(), found.accesses),
                           .erasures = erasures_answer(services.state(), found.accesses)};
  v1::AccessGaps& gaps = out.answer.coverage.gaps;
  const auto is_of_person = [&](const contracts::ClaimState& claim) {
    const auto stay = contracts::find_encounter(services.state(), claim.encounter);
    return found.corrections.contains(claim.payload.record) ||
           (stay && asked.records.has(stay->care_subject));
  };
  if (is_authority(services))
    TRY(add_own_staff(services, is_of_person, asked.window, out.accesses, gaps, found.corrections));
  const v1::ReportedAccesses& reported =
      out.answer.reported.emplace(call.node.reported->shown(asked.reported, in.all, gaps.left_out));
  TRY(out.keys, key_rows(services, asked.subjects, asked.window));
  LegalBases bases = legal_bases(services, found.accesses, asked.subjects, reported.reported);
  out.bases = std::move(bases.rows);
  if (bases.consents_left_out > 0) out.answer.consents_left_out = bases.consents_left_out;
  add_known_names(call, out.accesses);
  if (!is_authority(services)) return out;
  AnswerToSign rows{.answer = out.answer, .accesses = out.accesses, .keys = out.keys};
  TRY(out.answer.signed_, sign_answer(services, in.question, rows));
  rows.only_denials = true;
  TRY(out.answer.signed_denials, sign_answer(services, in.question, rows));
  return out;
}

Result<v1::AuditAfterRevocation::Out> list_after_revocation(ListRights& rights, const ApiCall& call,
                                                            const v1::PersonQuestionInput& in) {
  const Services& services = call.services;
  TRY(PersonQuestion asked, ask_about_person(rights, call, in, "after-revocation"));
  TRY(const PersonAccesses found,
      find_accesses(services, asked.records, asked.window, asked.inquiry, asked.number));
  add_coverage(services, found, asked);
  v1::AuditAfterRevocation::Out out{.answer = std::move(asked.answer)};
  auto& [period, lists, gaps] = out.answer.coverage;
  v1::ReportedAccesses& shown = out.answer.reported.emplace(
      call.node.reported->shown(asked.reported, /*with_listed=*/true, gaps.left_out));
  const auto reported = std::exchange(shown.reported, {});
  std::set<std::size_t> reported_after;
  ConsentsLeftOut left_out;
  std::map<ConsentSource, std::size_t> rows;  // each consent repeats the accesses
  for (const SubjectId& subject : asked.subjects) {
    const LogId consents = log_about(LogKind::consents_of_subject, subject);
    if (services.chain.log_frontier(consents).count > 0 && !asked.records.is_own_part) {
      lists.push_back(audit::list_answer(services.chain, consents));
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
      v1::EndedConsent one = ended_consent(services.state(), consent, end, found.accesses);
      listed += one.accesses.size();
      for (std::size_t i = 0; i < reported.size(); ++i) {
        if (reported[i].reader != one.grantee || reported[i].before_ms <= end) continue;
        if (!one.reported) one.reported.emplace();
        one.reported->push_back(reported[i]);
        reported_after.insert(i);
        ++listed;
      }
      (is_revoked ? one.revoked_ms : one.ended_ms) = end;
      (is_revoked ? out.revocations : out.expired).push_back(std::move(one));
    }
  }
  for (const std::size_t i : reported_after) shown.reported.push_back(reported[i]);
  if (const std::size_t count = left_out.attested + left_out.unattested; count > 0) {
    out.answer.consents_left_out = count;
  }
  if (!is_authority(services)) return out;
  TRY(out.answer.signed_, sign_answer(services, in, {.answer = out.answer}));
  return out;
}

Result<v1::AuditInvoice::Out> find_invoice_reports(const ApiCall& call,
                                                   const v1::AuditInvoice::In& in) {
  const Services& services = call.services;
  TRY(const contracts::Purpose purpose, audit::purpose_of_person_question(services, call.member));
  const auto& [code, number, reason, after] = in;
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
      audit::record_question(services, call, call.body,
                             {{}, "invoice", code + "/" + number, reason}, purpose));
  TRY(call.node.index.wait_for_records());
  TRY(v1::AuditInvoice::Out answer,
      search_invoice(services, {code, number, hospitals}, Height{after}, recorded.outcome.height));
  answer.recorded = audit::recorded_answer(recorded);
  return answer;
}

/// Returns the content of a recorded question, for the institution's supervisors.
Result<v1::ShowAuditQuestion::Out> show_question(const ApiCall& call,
                                                 const v1::ShowAuditQuestion::In& in) {
  const Services& services = call.services;
  TRY(const auto leaves, services.chain.read_leaves(Height{in.height}));
  if (in.leaf >= leaves.size()) return fail(Errc::not_found, "the block has no such operation");
  TRY(const ledger::Operation operation, decode<ledger::Operation>(leaves[in.leaf].operation));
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
  const auto header = services.chain.header(Height{in.height});
  return v1::ShowAuditQuestion::Out{.time_ms = header ? header->timestamp : TimeMs{},
                                    .member = content.originator.member,
                                    .purpose = content.purpose,
                                    .question = kept.question.question,
                                    .about = kept.question.about,
                                    .reason = kept.question.reason,
                                    .salt = kept.salt,
                                    .canonical = to_hex(encode(kept.question)),
                                    .commitment = content.query};
}

}  // namespace

std::vector<ApiRoute> person_question_routes(ListRights& rights) {
  return {
      v1::route<v1::AuditPerson>(std::bind_front(list_person_accesses, std::ref(rights))),
      v1::route<v1::AuditAfterRevocation>(std::bind_front(list_after_revocation, std::ref(rights))),
      v1::route<v1::AuditInvoice>(find_invoice_reports),
      v1::route<v1::ShowAuditQuestion>(show_question)};
}

}  // namespace baolian::node
