#include "node/persons/attestation/chosen_pseudonyms.h"

#include <map>
#include <numeric>

#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "contracts/policies/policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/attested_consents.h"

namespace baolian::node {
namespace {

/// The policies under this pseudonym that cover `first_day` or a later day.
std::map<PolicyId, contracts::PolicyState> policies_since(const Services& services,
                                                          const contracts::SubjectId& subject,
                                                          std::uint32_t first_day) {
  namespace keys = contracts::keys;
  std::map<PolicyId, contracts::PolicyState> out;
  for (const auto& row : services.state().scan(keys::subject_policies(subject),
                                               keys::subject_policies_from(subject, first_day),
                                               contracts::kPoliciesScannedMax)) {
    const auto id = keys::last_id<PolicyId>(row.key);
    const auto policy = contracts::find_policy(services.state(), id);
    if (policy && policy->holds_its_days()) out.emplace(id, *policy);
  }
  return out;
}

/// `order` has the old index of each line.
contracts::PoliciesEnrol reordered(contracts::PoliciesEnrol content,
                                   const std::vector<std::size_t>& order) {
  const auto lines = std::exchange(content.lines, {});
  const auto by_guardian = std::exchange(content.by_guardian, {});
  for (const std::size_t old : order) {
    if (std::ranges::binary_search(by_guardian, static_cast<std::uint16_t>(old))) {
      content.by_guardian.push_back(static_cast<std::uint16_t>(content.lines.size()));
    }
    content.lines.push_back(lines[old]);
  }
  return content;
}

}  // namespace

contracts::PoliciesEnrol in_order_of_pseudonyms(contracts::PoliciesEnrol content) {
  std::vector<std::size_t> order(content.lines.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, [&](std::size_t i) { return content.lines[i].subject; });
  return reordered(std::move(content), order);
}

contracts::PoliciesEnrol in_order_of_forms(const ShownForms& forms,
                                           contracts::PoliciesEnrol content) {
  std::multimap<Commitment, std::size_t> open;
  for (std::size_t i = 0; i < content.lines.size(); ++i) open.emplace(content.lines[i].evidence, i);
  std::vector<std::size_t> order;
  for (const ShownForm& form : forms.forms) {
    if (const auto line = open.extract(commitment_of(form.kept))) order.push_back(line.mapped());
  }
  for (const auto& [evidence, index] : open) order.push_back(index);
  return reordered(std::move(content), order);
}

Result<void> set_subjects(const Services& services, const KeptForms& forms,
                          contracts::PoliciesEnrol& content) {
  Pseudonyms& pseudonyms = services.pseudonyms;
  TRY(const auto calendar, pseudonyms.ready_calendar());
  const std::uint32_t today = pseudonyms.today();
  std::set<std::string> numbers;
  std::set<KeyName> keys;
  for (std::size_t i = 0; i < content.lines.size() && calendar->has_evaluators(); ++i) {
    const std::uint32_t day = content.lines[i].from_day;
    if (day > today + PersonScope::kDaysUntilCover) {
      return fail(
          Errc::bad_argument,
          "line " + std::to_string(i + 1) +
              ": the cover begins in more than a year; check the day, or enrol the person later");
    }
    // A list that is sent again must not use up the day's questions.
    Person person = pseudonyms.known(forms.forms[i].form.person);
    person.calendar = calendar;
    if (person.lasting(services.self, day)) continue;
    numbers.insert(person.number);
    for (const std::uint32_t first_day : calendar->around(calendar->of_day(day), today)) {
      keys.insert({KeyUse::person, services.self, first_day});
    }
  }
  TRY(pseudonyms.evaluations(numbers, keys));  // the attestor gets the same ones
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const std::uint32_t day = content.lines[i].from_day;
    const std::uint32_t first_day = calendar->of_day(day).value_or(day);
    TRY(Person person,
        pseudonyms.find(forms.forms[i].form.person, {services.self, first_day, first_day, true}));
    person.calendar = calendar;  // newer keys for this day may have become complete meanwhile
    TRY(content.lines[i].subject, person.lasting(services.self, day));
  }
  return ok();
}

Result<contracts::SubjectId> subject_of_consent(const Services& services, std::string_view number,
                                                const InstitutionId& audience,
                                                const std::optional<EncounterId>& stay) {
  const std::uint32_t today = services.pseudonyms.today();
  const bool is_care = audience == kCare;
  TRY(const Person person, services.pseudonyms.find(number, {.audience = audience}));
  if (is_care) return person.visit(today);
  const auto reported = stay ? contracts::find_encounter(services.state(), *stay) : std::nullopt;
  const std::uint32_t first =
      reported ? contracts::first_day_of_month(reported->first_month) : today;
  const std::uint32_t last =
      reported ? contracts::first_day_of_month(reported->last_month + 1U) - 1 : today;
  std::map<std::tuple<bool, bool, std::uint32_t>, contracts::SubjectId> ranked;
  const std::uint32_t since = PersonScope::of_stay(first, last).first_day;
  for (const contracts::SubjectId& subject : person.lasting(audience)) {
    for (const auto& one : policies_since(services, subject, since)) {
      const contracts::PolicyState& policy = one.second;
      const std::uint32_t days =
          policy.from_day > last ? policy.from_day - last : first - std::min(first, policy.to_day);
      bool has_consent = false;
      services.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
        has_consent |= consent.terms.encounter == stay && is_effective(consent, services.clock()) &&
                       contracts::serves_policy(services.state(), consent, one.first, policy);
      });
      ranked[{stay && days > 0, has_consent, days}] = subject;
    }
  }
  if (ranked.empty()) return person.lasting(audience, today);
  return ranked.begin()->second;
}

}  // namespace baolian::node
