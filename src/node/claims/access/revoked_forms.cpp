#include "node/claims/access/revoked_forms.h"

#include <vector>

#include "contracts/calendar.h"
#include "contracts/consent/consent.h"
#include "contracts/operations.h"
#include "node/claims/common/reference_numbers.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node {
namespace {

constexpr Call<FormQuestion, FormAnswer> kFormCall{{.callers = active_institution,
                                                    .timeout_ms = 3'000,
                                                    .needs_only_connection = true,
                                                    .in_upgrade_mode = true}};

std::optional<contracts::ConsentRevoke> revocation_of(const Services& services,
                                                      const contracts::ConsentState& consent) {
  std::optional<contracts::ConsentRevoke> out;
  find_entry(
      services.chain,
      {ledger::LogKind::consents_of_subject, contracts::subject_log_id(consent.terms.subject)},
      contracts::ConsentRevoke::kKind,
      [&](const ledger::LogEntry&, const ledger::Operation& operation) {
        const auto one = contracts::content_of<contracts::ConsentRevoke>(operation);
        if (one && one->consent == consent.terms.id) out = *one;
        return out.has_value();
      },
      consent.revoked_at);
  return out;
}

FormAnswer compare_form(const Services& services, const FormQuestion& question) {
  const auto consent = contracts::find_consent(services.state(), question.consent);
  if (!consent || consent->revoked_at == TimeMs{}) return {};
  const auto revocation = question.of_revocation ? revocation_of(services, *consent) : std::nullopt;
  if (question.of_revocation && !revocation) return {};
  const auto kept =
      services.forms.find(revocation ? revocation->evidence : consent->terms.evidence);
  const std::string earlier = kept ? read_reference(kept->form).paper : "";
  return {.is_known = static_cast<bool>(kept),
          .is_same = !earlier.empty() && may_be_same_form(earlier, question.paper)};
}

FormAnswer ask_about_form(const Services& services, const InstitutionId& taker,
                          const FormQuestion& question) {
  const FormAnswer own = compare_form(services, question);
  if (own.is_known || taker == services.self) return own;
  const auto answer = services.peers.call(kFormCall, taker, question);
  return answer ? *answer : FormAnswer{};
}

/// With those of enrolments, and those under earlier pseudonyms.
Result<std::vector<contracts::ConsentState>> revoked_consents(const Services& services,
                                                              const std::string& number,
                                                              const InstitutionId& grantee) {
  const ledger::StateReader& state = services.state();
  const InstitutionId audience = api::audience_of(state, grantee);
  TRY(const Person person, services.pseudonyms.find(number, {.audience = audience}));
  std::vector<contracts::ConsentState> out;
  const auto add = [&](const ledger::KeyValue& row) {
    const auto one = contracts::find_consent(state, contracts::keys::last_id<ConsentId>(row.key));
    if (one && one->revoked_at != TimeMs{} && one->terms.grantee == grantee) out.push_back(*one);
  };
  for (const contracts::SubjectId& subject : services.pseudonyms.with_consents(person)) {
    if (subject.audience != audience) continue;
    ledger::for_each_row(state, contracts::keys::subject_consents(subject), add);
    ledger::for_each_row(state, contracts::keys::subject_policies(subject), add);
  }
  return out;
}

Result<void> check_answer(const Services& services, TimeMs revoked_at, const FormAnswer& answer) {
  if (answer.is_known && !answer.is_same) return ok();
  const auto day = contracts::civil_day(revoked_at, services.genesis.utc_offset_minutes);
  return fail(
      Errc::request_conflict,
      "nothing was done: the person revoked a consent to this institution on " +
          contracts::civil_date_text(day) +
          (answer.is_same ? ", and this number looks like that consent's or its revocation's"
                          : ", and its form cannot be compared now") +
          ". If this form is a consent that was signed afterwards, add --after-revocation "
          "('after_revocation' in a request)");
}

}  // namespace

void serve_form_questions(const Services& services) {
  services.peers.serve(
      kFormCall,
      [&services](const InstitutionId&, const FormQuestion& question) -> Served<FormAnswer> {
        if (services.chain.height() < question.height) return question.height;
        return compare_form(services, question);
      });
}

Result<void> check_form_is_new(const Services& services, const std::string& person,
                               const InstitutionId& grantee, const std::string& paper,
                               bool is_confirmed) {
  if (paper.empty()) return ok();
  TRY(const auto revoked, revoked_consents(services, person, grantee));
  for (const contracts::ConsentState& one : revoked) {
    FormQuestion question{
        .height = services.chain.height(), .consent = one.terms.id, .paper = paper};
    const auto own = services.forms.find(one.terms.evidence);
    if (own && may_be_same_reference(read_reference(own->form).paper, paper)) {
      return fail(Errc::request_conflict,
                  "nothing was done: the person has revoked the consent of this form. A new "
                  "consent needs a newly signed form with its own number");
    }
    if (is_confirmed) continue;
    if (one.attestation != contracts::Attestation::person_key)
      TRY(check_answer(services, one.revoked_at,
                       ask_about_form(services, one.submitted_by, question)));
    question.of_revocation = true;
    if (const auto revocation = revocation_of(services, one); revocation && revocation->employee)
      TRY(check_answer(services, one.revoked_at,
                       ask_about_form(services, revocation->employee->institution, question)));
  }
  return ok();
}

}  // namespace baolian::node
