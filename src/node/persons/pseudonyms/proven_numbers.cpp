#include "node/persons/pseudonyms/proven_numbers.h"

#include <algorithm>

#include "contracts/operations.h"
#include "contracts/policies/policies.h"
#include "crypto/sealed_box.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/runtime/mesh/escrow_messages.h"

namespace baolian::node {
namespace {

struct ProvenPolicy {
  PolicyId id;
  contracts::PolicyState state;
  Subjects subjects;  ///< of its number
};

Result<ProvenPolicy> policy_of_form(const Services& services, const InstitutionId& insurer,
                                    const KeptForm& kept) {
  TRY(const Person person, services.pseudonyms.find(kept.form.person, {.audience = insurer}));
  for (const contracts::SubjectId& subject : person.lasting(insurer)) {
    const PolicyId id = contracts::policy_id(subject, commitment_of(kept));
    if (const auto policy = contracts::find_policy(services.state(), id))
      return ProvenPolicy{id, *policy, person.lasting(insurer)};
  }
  return Error{Errc::not_found, {}};
}

/// The insurer writes the form itself, but cannot sign for a bureau's officer.
bool is_signed_by_officer(const Services& services, const contracts::PolicyState& policy) {
  const auto is_officers = [&](const ledger::Cosignature& one) {
    const auto signer = member_of_key(services.state(), one.key);
    const auto employer =
        signer ? contracts::find_institution(services.state(), signer->institution) : std::nullopt;
    return one.capacity == ledger::Capacity::attestor && employer &&
           employer->is(ledger::InstitutionKind::medical_insurance) &&
           signer->member.kind == ledger::MemberKind::person;
  };
  bool out = false;
  const auto look = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto enrolment = contracts::content_of<contracts::PoliciesEnrol>(operation);
    out = enrolment && enrolment->lines.size() == 1 &&
          enrolment->lines.front().evidence == policy.consent.evidence &&
          std::ranges::any_of(operation.cosignatures, is_officers);
    return out;
  };
  find_entry(services.chain,
             {ledger::LogKind::consents_of_subject, contracts::subject_log_id(policy.subject)},
             contracts::PoliciesEnrol::kKind, look, policy.enrolled_at, policy.enrolled_at + 1);
  return out;
}

Result<void> add_proven_subjects(const Services& services, const InstitutionId& insurer,
                                 const Person& person, Subjects& known) {
  const Commitment question = question_about_number(vault::normalize_person_id(person.number));
  TRY(const auto reply, services.peers.call(kEscrowCall, insurer, {{}, {}, question}));
  TRY(const auto plain, crypto::open_sealed(services.keys.vault_encryption(), reply.escrow));
  TRY(const auto shown, decode<KeptForms>(plain.view()));
  std::vector<Subjects> joined;
  for (std::size_t i = 0; i + 1 < shown.forms.size(); i += 2) {
    TRY(ProvenPolicy added, policy_of_form(services, insurer, shown.forms[i]));
    TRY(const ProvenPolicy old, policy_of_form(services, insurer, shown.forms[i + 1]));
    if (read_reference(shown.forms[i].form).paper != repetition_reference(old.id) ||
        !is_signed_by_officer(services, added.state))
      continue;
    joined.emplace_back(std::move(added.subjects)).append_range(old.subjects);
  }
  const auto is_reached = [&](const Subjects& one) {
    return std::ranges::find_first_of(one, known) != one.end();
  };
  for (auto next = std::ranges::find_if(joined, is_reached); next != joined.end();
       next = std::ranges::find_if(joined, is_reached)) {
    known.append_range(*next);
    joined.erase(next);
  }
  return ok();
}

}  // namespace

Result<KeptForms> forms_of_added_numbers(const Services& services, const Commitment& question) {
  TRY(const std::string number, number_of_question(services, question));
  const Policies all = policies_under(services.state(), subjects_of_insured(services, number));
  KeptForms out;
  for (const auto& [id, policy] : all) {
    TRY(const PolicyId original, original_policy(services, id));
    const auto old = contracts::find_policy(services.state(), original);
    if (original == id || !old) continue;
    TRY(out.forms.emplace_back(), services.forms.find(policy.consent.evidence));
    TRY(out.forms.emplace_back(), services.forms.find(old->consent.evidence));
  }
  return out;
}

Policies policies_of_all_numbers(const Services& services, const Person& person,
                                 const contracts::PolicyState& policy) {
  Subjects subjects = person.lasting(policy.insurer());
  subjects.push_back(policy.subject);
  if (policy.insurer() == services.self) {
    subjects.append_range(subjects_of_insured(services, person.number));
  } else {
    (void)add_proven_subjects(services, policy.insurer(), person, subjects);
  }
  return policies_under(services.state(), subjects);
}

}  // namespace baolian::node
