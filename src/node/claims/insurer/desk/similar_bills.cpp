#include "node/claims/insurer/desk/similar_bills.h"

#include "node/claims/common/case_file.h"
#include "node/claims/insurer/desk/case_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node::desk {

Result<std::vector<v1::SimilarClaim>> similar_claims(const ApiCall& call,
                                                     const Comparison& comparison,
                                                     bool opens_bills) {
  // Each access takes a block.
  constexpr std::size_t kOpenedMax = 5;
  const Services& services = call.services;
  std::vector<v1::SimilarClaim> out;
  for (const SimilarBill& other : comparison.similar) {
    v1::SimilarClaim& row = out.emplace_back();
    if (!other.claim) {
      row.common_days = other.common_days;
      continue;
    }
    row.claim = other.claim;
    if (const auto claim = contracts::find_claim(services.state(), *other.claim)) {
      row.state = claim->phase;
      row.reporter_name = institution_name(services.state(), claim->reporter);
    }
    if (!opens_bills || out.size() > kOpenedMax) continue;
    const auto file = open_case(services, call.node.contents, *other.claim, &call.member);
    if (!file) {
      const Error& error = file.error();
      if (error.code != Errc::rejected && error.code != Errc::not_found) return error;
      row.obstacle = v1::CaseObstacle{std::string(errc_name(error.code)), error.context};
      continue;
    }
    row.common_days = other.common_days;
    row.signs.emplace();
    for (const claims::CopySign sign : other.signs) row.signs->emplace_back(enum_name(sign));
    row.bill = bill_answer(*file);
  }
  return out;
}

}  // namespace baolian::node::desk
