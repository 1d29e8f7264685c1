#include "node/claims/hospital/discharges/claim_filer.h"

#include <vector>

#include "node/reporting_hospital.h"

namespace baolian::node {
namespace {

TEST_CASE("a filed stay waits again for a later policy, and for that policy's own consent",
          "[node][discharges]") {
  Hospital hospital;
  const contracts::SubjectId subject = hospital.insure(kLi);
  auto policy = contracts::find_policy(hospital.services().state(), numbered<PolicyId>(1)).value();
  contracts::ProductState product;
  product.premium_sources = {contracts::PremiumSource::cash};
  hospital.write(keys::product(policy.product, policy.product_version), product);
  policy.consent.level_ceiling = contracts::Level::three;
  policy.consent.to = hospital.clock() + 86'400'000;
  const auto enrol = [&](std::uint64_t number, bool is_confirmed) {
    using contracts::Attestation;
    const auto id = numbered<PolicyId>(number);
    policy.consent.attestation =
        is_confirmed ? Attestation::attestor : Attestation::grantee_attested;
    policy.consent.attested_at = TimeMs{is_confirmed ? 1U : 0U};
    hospital.write(keys::policy(id), policy);
    hospital.write(keys::subject_policy(subject, policy.to_day, id), contracts::Marker{});
    hospital.read_consents_again();
    return contracts::enrolment_consent(id);
  };
  enrol(1, true);
  REQUIRE(hospital.result_of({}) == "filed");
  hospital.run_after(0);
  REQUIRE(hospital.stays.size() == 0);

  enrol(2, false);
  hospital.run_after(2 * 3'600'000);  // without the event, as after a restart
  REQUIRE(hospital.stays.size() == 1);
  const UnfiledEncounter stay = hospital.stays.take_turn({}, 1).front();
  CHECK(hospital.filings.find(stay).filings.empty());
  CHECK(hospital.filings.find(stay).lacks_consent);
  CHECK_FALSE(has_confirmed_consent(hospital.services(), numbered<PolicyId>(2)));
  const std::vector<contracts::Filing> own{{subject, enrol(2, true)}};
  CHECK(hospital.filings.find(stay).filings == own);
  CHECK(has_confirmed_consent(hospital.services(), numbered<PolicyId>(2)));
  policy.consent.classes = {contracts::RecordClass::document};
  enrol(2, true);
  CHECK_FALSE(has_confirmed_consent(hospital.services(), numbered<PolicyId>(2)));
}

}  // namespace
}  // namespace baolian::node
