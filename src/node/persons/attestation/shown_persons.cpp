#include "node/persons/attestation/shown_persons.h"

#include "contracts/operations.h"

namespace baolian::node {
namespace {

/// The keys under which the attestor looks for revocations of the person on this form of a policy.
std::vector<std::uint32_t> keys_of_policy(const Services& services, const ShownForm& form) {
  const Person person = services.pseudonyms.known(form.kept.form.person);
  const Commitment evidence = commitment_of(form.kept);
  for (const contracts::SubjectId& subject : person.lasting(services.self)) {
    if (contracts::enrolment_consent(contracts::policy_id(subject, evidence)) == form.consent) {
      return person.calendar->around(person.keys_of(subject), person.today);
    }
  }
  return person.calendar->between(0, UINT32_MAX);
}

}  // namespace

Result<Bytes> encode_for_attestor(const Services& services, const ShownForms& forms,
                                  const std::optional<InstitutionId>& audience) {
  constexpr std::size_t kBytesMax = 3'000'000;
  const auto calendar = services.pseudonyms.calendar();
  if (!calendar->has_evaluators()) return encode(forms);
  std::set<std::string> numbers;
  std::set<KeyName> keys;
  for (const ShownForm& form : forms.forms) {
    if (form.kept.form.person.empty()) continue;
    numbers.insert(vault::normalize_person_id(form.kept.form.person));
    for (const std::uint32_t day :
         audience ? calendar->between(0, UINT32_MAX) : keys_of_policy(services, form)) {
      keys.insert({KeyUse::person, audience.value_or(services.self), day});
    }
  }
  TRY(auto evaluations, services.pseudonyms.evaluations(numbers, keys));
  if (evaluations.size() <= EvaluatedForms::kEvaluationsMax) {
    Bytes out = encode(EvaluatedForms{{}, forms, std::move(evaluations)});
    if (out.size() <= kBytesMax) return out;
  }
  return fail(Errc::limit_exceeded, "these policies are under too many keys; name fewer at once");
}

Result<ShownForms> decode_for_attestor(const Services& services, BytesView bytes) {
  EvaluatedForms out;
  if (auto plain = decode<ShownForms>(bytes)) {
    out.forms = *std::move(plain);
  } else if (auto evaluated = decode<EvaluatedForms>(bytes)) {
    out = *std::move(evaluated);
  } else {
    return fail(Errc::bad_argument, "the forms are malformed");
  }
  TRY(auto secrets, services.pseudonyms.check(out.evaluations));
  for (ShownForm& form : out.forms.forms) {
    const std::string number = vault::normalize_person_id(form.kept.form.person);
    form.person =
        std::make_shared<const Person>(services.pseudonyms.person_of(number, secrets[number]));
  }
  return std::move(out.forms);
}

std::optional<contracts::PersonKeyState> key_of_subject(const Services& services,
                                                        const contracts::SubjectId& subject) {
  return ledger::read_as<contracts::PersonKeyState>(services.state(),
                                                    contracts::keys::person_key(subject));
}

Result<contracts::SubjectId> subject_of_key(const Services& services, const Person& person,
                                            const InstitutionId& audience) {
  const Subjects all = person.lasting(audience);
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (key_of_subject(services, *one)) return *one;
  }
  return person.lasting(audience, person.today);
}

std::optional<contracts::Originator> program_for_person(const Services& services) {
  const auto agent = member_of_key(services.state(), services.agent_key().public_key());
  if (!agent) return std::nullopt;
  return contracts::Originator{services.self, agent->member.id, contracts::SignedBy::institution};
}

Result<PersonRequest> act_in(const Services& services, const ledger::Operation& operation) {
  const auto give = contracts::content_of<contracts::ConsentGive>(operation);
  if (!give) return request_in(operation, services.state());
  const contracts::ConsentTerms& terms = give->terms;
  return PersonRequest{
      AttestedAct::consent, contracts::id_cast<Hash>(terms.id), terms.subject, terms.grantee, {},
      terms.evidence};
}

}  // namespace baolian::node
