/// Calls of the national interface. An auditor who reads the source record must get the same bill.
#include "core/assert.h"
#include "core/bytes.h"
#include "formats/fhir/fhir.h"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer fixes the name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace baolian;
  const fhir::FhirOptions options{.is_draft = size % 2 == 0};
  const auto file = fhir::read_discharges(as_text({data, size}), options);
  if (!file) return 0;
  for (const fhir::Discharge& one : file->discharges) {
    if (one.calls.empty()) continue;
    ASSERT(one.calls.size() <= fhir::kCallsOfStayMax);
    const auto again = fhir::read_discharges(one.source_bundle, options);
    ASSERT(again.has_value());
    ASSERT(contracts::encode_bill(again->discharges.front().payload) ==
           contracts::encode_bill(one.payload));
  }
  return 0;
}
