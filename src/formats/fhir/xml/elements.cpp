#include "formats/fhir/xml/elements.h"

#include <algorithm>
#include <set>
#include <string>

namespace baolian::fhir {
namespace {

using Words = std::set<std::string_view>;

Words words(std::string_view text) {
  constexpr std::string_view kBetween = " \n";
  Words out;
  while (true) {
    const std::size_t begin = text.find_first_not_of(kBetween);
    if (begin == std::string_view::npos) return out;
    text.remove_prefix(begin);
    out.insert(text.substr(0, text.find_first_of(kBetween)));
    text.remove_prefix(std::min(text.find_first_of(kBetween), text.size()));
  }
}

/// Names of elements, or "parent.name" if the name alone is ambiguous.
struct Elements {
  Words lists = words(R"(
addItem additionalInstruction additive addresses adjudication agent alias appliesTo appointment
assessment attester authorizingPrescription availableTime basedOn benefitBalance bodysite careTeam
careTeamSequence classHistory codeFilter coding communication communicationRequest complication
complicationDetail conclusionCode contact contained container content contract contributor
costToBeneficiary dateFilter dayOfWeek daysOfWeek definitionCanonical definitionUri derivedFrom
detectedIssue deviceName diagnosis diagnosisSequence dietPreference dosageInstruction doseAndRate
education endpoint entity entry episodeOfCare error event eventHistory evidence exception
extension financial focalDevice followUp generalPractitioner given goal guarantor hasMember
healthcareService hoursOfOperation imagingStudy informationSequence ingredient instance
instantiates instantiatesCanonical instantiatesUri insurance interpretation interpreter issue item
line lineItem locationCode manifestation media modifier modifierExtension mustSupport notAvailable
note noteNumber orderDetail outcomeCodeableConcept outcomeReference participant payor photo policy
preAuthRefPeriod prefix presentedForm priceComponent procedureCode procedureSequence processNote
processing programCode programEligibility progress property protocolApplied reaction reasonCode
reasonReference receiver referenceRange referralRequest related relatesTo relevantHistory replaces
report responsibleParty result resultsInterpreter safety section security securityLabel service
sort specialArrangement specialCourtesy specialization specialty stage statusHistory subDetail
subSite subdetailSequence subpotentReason suffix supportingInfo supportingInformation tag
targetDisease team telecom timeOfDay udi udiCarrier usedCode usedReference)");
  Words lists_under = words(R"(
Account.coverage Account.subject AllergyIntolerance.category Bundle.link CarePlan.activity
CarePlan.category CarePlan.partOf CareTeam.category CareTeam.managingOrganization
ChargeItem.account ChargeItem.partOf ChargeItem.performer ChargeItem.reason Claim.procedure
ClaimResponse.total Composition.author Composition.category Condition.bodySite Condition.category
Coverage.class Device.statusReason Device.version DiagnosticReport.category
DiagnosticReport.performer DiagnosticReport.specimen DocumentReference.author
DocumentReference.category Encounter.account Encounter.location Encounter.type
EpisodeOfCare.account EpisodeOfCare.type ExplanationOfBenefit.preAuthRef
ExplanationOfBenefit.procedure ExplanationOfBenefit.total ImagingStudy.modality
ImagingStudy.series Immunization.performer Location.type MedicationAdministration.device
MedicationAdministration.partOf MedicationAdministration.performer
MedicationAdministration.statusReason MedicationDispense.partOf MedicationDispense.performer
MedicationRequest.category MedicationStatement.dosage MedicationStatement.partOf
MedicationStatement.statusReason Observation.category Observation.component Observation.focus
Observation.partOf Observation.performer Organization.address Organization.type Patient.address
Patient.link Patient.name Practitioner.address Practitioner.name Practitioner.qualification
PractitionerRole.code PractitionerRole.location Procedure.bodySite Procedure.partOf
Procedure.performer Provenance.reason Provenance.signature Provenance.target RelatedPerson.address
RelatedPerson.name RelatedPerson.relationship ServiceRequest.bodySite ServiceRequest.category
ServiceRequest.locationReference ServiceRequest.performer ServiceRequest.specimen
Specimen.condition Specimen.parent Specimen.request SupplyDelivery.partOf addItem.detail
addItem.detailSequence addItem.itemSequence addItem.provider addItem.subDetailSequence agent.role
codeFilter.code contact.relationship context.encounter data.profile detail.performer
diagnosis.type entry.link event.code event.detail evidence.code evidence.detail
insurance.preAuthRef issue.expression issue.location item.detail item.encounter meta.profile
participant.type procedure.type property.valueCode property.valueQuantity repeat.when
section.author series.performer series.specimen signature.type valueDataRequirement.profile
valueMeta.profile valueSignature.type valueTriggerDefinition.data)");
  Words numbers = words(R"(
allowedUnsignedInt altitude careTeamSequence count countMax detailSequence diagnosisSequence
dimensions doseNumberPositiveInt durationMax factor factorOverride frequency frequencyMax
informationSequence itemSequence latitude limit longitude lowerLimit min multipleBirthInteger
noteNumber number numberOfInstances numberOfRepeatsAllowed numberOfSeries offset order periodMax
precedence procedureSequence rank score sequence seriesDosesPositiveInt size subDetailSequence
subdetailSequence upperLimit usedUnsignedInt valueDecimal valueInteger valuePositiveInt
valueUnsignedInt)");
  Words numbers_under = words(R"(
Bundle.total abatementAge.value adjudication.value adjustment.value allowedMoney.value
amount.value boundsDuration.value capacity.value coverage.priority dailyAmount.value
daysSupply.value denominator.value dispenseInterval.value dose.value doseQuantity.value
duration.value expectedSupplyDuration.value fastingStatusDuration.value high.value length.value
low.value maxDosePerAdministration.value maxDosePerLifetime.value net.value numerator.value
onsetAge.value origin.value performedAge.value priceOverride.value quantity.value
quantityQuantity.value rateQuantity.value repeat.duration repeat.period specimenQuantity.value
total.value totalGross.value totalNet.value unitPrice.value usedMoney.value valueAge.value
valueCount.value valueDistance.value valueDuration.value valueMoney.value valueQuantity.value
valueSampledData.period)");
  Words booleans = words(R"(
active allDay allowedBoolean asNeededBoolean deceasedBoolean doNotPerform excluded focal isActive
isSubpotent multipleBirthBoolean onHold preferred primarySource reported reportedBoolean
responsible subrogation userSelected valueBoolean wasSubstituted)");
  Words values = words(R"(
birthDate currency display end fullUrl gender lastUpdated occurrenceDateTime reference
servicedDate start status system unit url use value version)");
};

const Elements& elements() {
  static const Elements kElements;
  return kElements;
}

std::string under(std::string_view parent, std::string_view name) {
  return std::string(parent) + '.' + std::string(name);
}

bool is_resource(std::string_view parent) {
  return !parent.empty() && parent.front() >= 'A' && parent.front() <= 'Z';
}

}  // namespace

bool is_fhir_list(std::string_view parent, std::string_view name) {
  if (name == "identifier") {
    // Most resources have a list of identifiers, a Reference has a single one.
    return (is_resource(parent) && parent != "Bundle" && parent != "Composition") ||
           parent == "container" || parent == "qualification";
  }
  return elements().lists.contains(name) || elements().lists_under.contains(under(parent, name));
}

bool is_fhir_number(std::string_view parent, std::string_view name) {
  return elements().numbers.contains(name) ||
         elements().numbers_under.contains(under(parent, name));
}

bool is_fhir_boolean(std::string_view name) { return elements().booleans.contains(name); }

bool is_fhir_value(std::string_view name) { return elements().values.contains(name); }

}  // namespace baolian::fhir
