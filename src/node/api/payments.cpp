#include <set>

#include "node/api/api_fields.h"
#include "node/api/api_json.h"
#include "node/api/decision_json.h"
#include "node/api/resources.h"
#include "node/claims/payment_outbox.h"
#include "node/records/record_access.h"

namespace baolian::node {

using api::json;

namespace {

Result<std::string> list_payments(const ApiCall& call) {
  TRY(const std::uint64_t with_amounts, api::query_number(call.http, "amounts", 1));
  TRY(const std::uint64_t from_ms, api::query_number(call.http, "from_ms", 0));
  TRY(const std::uint64_t to_ms, api::query_number(call.http, "to_ms", UINT64_MAX));
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", UINT64_MAX));
  TRY(const auto page, call.node.payments.newest(TimeMs{from_ms}, TimeMs{to_ms}, limit));
  const std::vector<PaymentOrder>& orders = page.orders;
  ClaimView view;
  if (with_amounts == 1 && !orders.empty()) {
    std::set<ClaimId> claims;
    for (const auto& order : orders) claims.insert(order.claim);
    TRY(view, call.services.access.view_claims(call.member, {claims.begin(), claims.end()},
                                               "amounts of all payments"));
  }
  json payments = json::array();
  for (const auto& order : orders) {
    payments.push_back(payment_json(order, with_amounts == 1 && view.shows(order.claim)));
  }
  json out = {{"payments", payments}, {"older_to_ms", nullptr}};
  if (page.has_older) out["older_to_ms"] = orders.front().ordered_at.value;
  if (view.height.value > 0) out["access_height"] = view.height.value;
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> payment_routes() {
  return {
      {.method = "GET",
       .path = "/v1/payments",
       .summary = "Payment orders of this insurer.",
       .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
       .parameters =
           api::window_fields() + Fields{{"amounts", Field::flag}, {"limit", Field::count}},
       .records_access = true,
       .handler = list_payments},
  };
}

}  // namespace baolian::node
