#include "node/pseudonyms/access_pseudonyms.h"

#include "crypto/hash.h"

namespace baolian::node {
namespace {

Pseudonym of_day(const Pseudonym& care, const InstitutionId& reporter, std::uint32_t day) {
  return Pseudonym::from(crypto::hmac_sha256(care.view(), {reporter.view(), encode(day)}).view());
}

}  // namespace

Result<std::vector<Pseudonym>> access_pseudonyms(const Services& services,
                                                 std::span<const std::string> persons,
                                                 std::uint32_t day) {
  std::vector<Pseudonym> out;
  for (const std::string& person : persons) {
    TRY(const auto care, services.subjects.subject(InstitutionId{}, person));
    out.push_back(of_day(care.value, services.self, day));
  }
  return out;
}

Result<std::vector<std::vector<Pseudonym>>> access_pseudonyms_of(
    const Services& services, std::string_view person, std::span<const ReportedDays> wanted) {
  TRY(const auto care, services.subjects.subject(InstitutionId{}, person));
  std::vector<std::vector<Pseudonym>> out;
  for (const ReportedDays& days : wanted) {
    auto& list = out.emplace_back();
    for (std::uint32_t day = days.first_day; day <= days.last_day; ++day) {
      list.push_back(of_day(care.value, days.reporter, day));
    }
  }
  return out;
}

}  // namespace baolian::node
