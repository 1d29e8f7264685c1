/// Finds ids by their first digits.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

enum class IdKind : std::uint8_t {
  claim = 1,
  policy = 2,
  consent = 3,
  record = 4,
  encounter = 5,
  product = 6,
  catalog = 7,
  institution = 8,
};
constexpr auto enum_names(IdKind) {
  return std::to_array<std::string_view>({"", "claim", "policy", "consent", "record", "encounter",
                                          "product", "catalog", "institution"});
}

/// The text in lower case; nullopt unless it is 8 to 64 hexadecimal digits.
std::optional<std::string> id_digits(std::string_view text);

/// The verification code of a letter or settlement sheet, in lower case.
struct DocumentCode {
  std::string id;     ///< 12 digits of the claim or stay
  std::string check;  ///< 8 digits
};
std::optional<DocumentCode> document_code(std::string_view typed);

/// The ids that begin so and concern this institution, ascending. Requires: a result of
/// id_digits().
std::vector<Hash> ids_beginning_with(const Services& services, IdKind kind,
                                     const std::string& digits);

/// The claims under a policy that this institution may see, as far as the index has them.
Result<std::vector<ClaimId>> claims_under_policy(const Services& services, const PolicyId& policy);

std::vector<ApiRoute> id_routes();

}  // namespace baolian::node
