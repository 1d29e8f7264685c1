#include "node/runtime/monitoring/administrator_term.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kTermDayMs = 86'400'000;
constexpr TimeMs kAskedAt{1'700'000'000'000};

ledger::Member member(ledger::Role role, TimeMs valid_to) {
  ledger::Member out;
  out.roles = {role};
  out.valid_to = valid_to;
  return out;
}

std::optional<std::string> warning(std::vector<ledger::Member> members) {
  ledger::Institution own;
  own.members = std::move(members);
  const crypto::EpochRecord epoch;
  const ledger::InstitutionList all(
      std::make_shared<const std::vector<ledger::Institution>>(std::vector{own}));
  return term_warning(ledger::Members(all, epoch), own.id, kAskedAt);
}

TEST_CASE("the end of the last security administrator's term is announced", "[node]") {
  using ledger::Role;
  const auto soon = member(Role::security_admin, kAskedAt + 59 * kTermDayMs);
  const auto later = member(Role::security_admin, kAskedAt + 61 * kTermDayMs);
  const auto doctor = member(Role::clinician, kAskedAt + 900 * kTermDayMs);
  CHECK(warning({soon, doctor})->find("ends on 2024-01-12") != std::string::npos);
  CHECK_FALSE(warning({soon, later}).has_value());
}

}  // namespace
}  // namespace baolian::node
