#include "node/claims/insurer/desk/similar_bills.h"

#include <nlohmann/json.hpp>

#include "node/claims/common/case_file.h"
#include "node/claims/insurer/desk/case_json.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node::desk {

Result<nlohmann::json> similar_bills_json(const ApiCall& call, const Comparison& comparison,
                                          bool opens_bills) {
  // Each access takes a block.
  constexpr std::size_t kOpenedMax = 5;
  const Services& services = call.services;
  nlohmann::json out = nlohmann::json::array();
  for (const SimilarBill& other : comparison.similar) {
    nlohmann::json& row = out.emplace_back(nlohmann::json::object());
    if (!other.claim) {
      row["common_days"] = other.common_days;
      continue;
    }
    row["claim"] = other.claim->hex();
    if (const auto claim = contracts::find_claim(services.state(), *other.claim)) {
      row["state"] = enum_name(claim->phase);
      row["reporter_name"] = institution_name(services.state(), claim->reporter);
    }
    if (!opens_bills || out.size() > kOpenedMax) continue;
    const auto file = open_case(services, call.node.contents, *other.claim, &call.member);
    if (!file) {
      const Error& error = file.error();
      if (error.code != Errc::rejected && error.code != Errc::not_found) return error;
      row["obstacle"] = {{"code", errc_name(error.code)}, {"message", error.context}};
      continue;
    }
    row["common_days"] = other.common_days;
    row["signs"] = api::enum_list(other.signs);
    row["bill"] = bill_json(*file);
  }
  return out;
}

}  // namespace baolian::node::desk
