#include "node/claims/hospital/discharges/stay_persons.h"

#include "contracts/claims/claims.h"
#include "formats/fhir/person_number.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/scheduling/thread_pool.h"

namespace baolian::node {
namespace {

/// Whether an insurer has a policy or consent under this number.
bool is_known_person(const Services& services, const std::string& number) {
  const ledger::StateReader& state = services.state();
  for (const contracts::SubjectId& subject : services.pseudonyms.known(number).lasting()) {
    for (const Bytes& rows :
         {contracts::keys::subject_policies(subject), contracts::keys::subject_consents(subject)}) {
      if (!state.scan(rows, rows, 1).empty()) return true;
    }
  }
  return false;
}

}  // namespace

Result<void> ask_for_stays(const Services& services, const std::vector<fhir::Discharge>& discharges,
                           TagScope& tags) {
  std::vector<std::string> numbers;
  std::uint32_t admitted = UINT32_MAX;
  std::uint32_t discharged = 0;
  for (const fhir::Discharge& one : discharges) {
    tags.add(one);
    contracts::PersonId person = one.payload.person;
    numbers.push_back(person.value);  // an insurer may know the person under it as it is
    if (settle_person(services, person)) numbers.push_back(person.value);
    admitted = std::min(admitted, one.payload.admitted_day);
    discharged = std::max(discharged, one.payload.discharged_day);
  }
  const auto ask_for_persons = [&] {
    return services.pseudonyms.prefetch(numbers, PersonScope::of_stay(admitted, discharged));
  };
  // An evaluator answers two questions of an institution at once. A file takes only one.
  if (discharges.size() != 1 || !services.pseudonyms.are_evaluated() ||
      !services.pseudonyms.can_tag()) {
    TRY(tags.ask(/*is_own=*/true));
    return ask_for_persons();
  }
  Result<void> of_persons = ok();
  Result<void> of_tags = ok();
  in_parallel(2, [&](std::size_t job) {
    if (job == 0) {
      of_persons = ask_for_persons();
    } else {
      of_tags = tags.ask(/*is_own=*/true);
    }
  });
  return of_tags ? of_persons : of_tags;
}

Result<void> settle_person(const Services& services, contracts::PersonId& person) {
  const std::string written = vault::normalize_person_id(person.value);
  const auto read = fhir::read_person_number(person.value, {person.system});
  const std::string defect = read ? read->defect : read.error().context;
  if (defect.empty() && read->number == written) return ok();
  if (is_known_person(services, written)) return ok();
  if (!defect.empty()) {
    return fail(Errc::fhir_no_person, "the person's number: " + defect + "; correct the number");
  }
  person.value = read->number;
  return ok();
}

bool is_wrong_persons_stay(const Services& services, const EncounterId& id) {
  const auto stay = contracts::find_encounter(services.state(), id);
  return stay && stay->reporter == services.self && is_of_wrong_person(services, *stay);
}

bool waits_for_invoice(const Services& services, const std::vector<InvoiceTag>& invoices) {
  return std::ranges::any_of(invoices, [&](const InvoiceTag& tag) {
    const auto held = contracts::find_invoice(services.state(), tag, services.self);
    return held && is_wrong_persons_stay(services, held->encounter);
  });
}

}  // namespace baolian::node
