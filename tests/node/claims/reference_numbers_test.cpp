#include "node/claims/common/reference_numbers.h"

#include <array>
#include <string_view>
#include <utility>

#include "support/catch.h"

namespace baolian::node {

using FormNumbers = std::pair<std::string_view, std::string_view>;

TEST_CASE("forms: a number with something added may be the same form", "[forms]") {
  const auto same = std::to_array<FormNumbers>({{"K-77", "K-77 (2)"},
                                                {"K-77 (2)", "K-77（3）"},
                                                {"K-77", "K-77-2"},
                                                {"K-77", "K-七十七"},
                                                {"K-2026", "K-2026 (2)"},
                                                {"K-2026", "K-2026-2"},
                                                {"ABC (2)", "ABC (3)"},
                                                {"F-1", "No.F 001"},
                                                {"2027-0117", "20270117 (2)"},
                                                {"2027-0117", "270117"},
                                                {"2027-0117", "2027-117"},
                                                {"K-77_20270103.pdf", "K-77_20270104.pdf"}});
  for (const auto& [first, second] : same) {
    CAPTURE(first, second);
    CHECK(may_be_same_form(first, second));
    CHECK(may_be_same_form(second, first));
  }
}

TEST_CASE("forms: other numbers of a series are other forms", "[forms]") {
  const auto different = std::to_array<FormNumbers>(
      {{"F-1", "F-10"}, {"F-1", "F-11"}, {"E-55 (2)", "E-56 (2)"}, {"2027-0117", "2027-0118"}});
  for (const auto& [first, second] : different) {
    CAPTURE(first, second);
    CHECK_FALSE(may_be_same_form(first, second));
    CHECK_FALSE(may_be_same_form(second, first));
  }
}

}  // namespace baolian::node
