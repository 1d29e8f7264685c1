#include "node/regions/office/outlet_routes.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "node/claims/common/ids_api.h"
#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/hospital/discharges/discharges_api.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/records/access/record_access.h"
#include "node/records/access/search_words.h"
#include "node/regions/hospital/regions_api.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node::regions {
namespace {

/// Runs the route's own handler, so that it sees only what belongs to the outlet.
using OutletScope = Result<std::string> (*)(const ApiHandler&, const ApiCall&, const Hospital&);

Result<std::string> unscoped(const ApiHandler& handler, const ApiCall& call, const Hospital&) {
  return handler(call);
}

Result<std::string> with_own_file(const ApiHandler& handler, const ApiCall& call, const Hospital&) {
  if (call.http.query.contains("draft_id"))
    return fail(Errc::not_authorized, "an outlet has no drafts; send the bill's file");
  return handler(call);
}

Result<std::string> with_own_number(const ApiHandler& handler, const ApiCall& call,
                                    const Hospital& outlet) {
  nlohmann::json body = call.body;
  if (body.contains("number") && body["number"].is_string() && body["number"] != "")
    body["number"] = asked_stay_number(outlet, body["number"].get<std::string>());
  return handler({call.services, call.node, call.http, body, call.member, call.path, call.key});
}

Result<std::string> only_by_number(const ApiHandler& handler, const ApiCall& call,
                                   const Hospital& outlet) {
  TRY(const auto in, v1::parse<v1::FindStays>(call.http, call.path, call.body));
  if (in.number.value_or("").empty())
    return fail(Errc::not_authorized, "an outlet finds its stays only by their numbers");
  // The handler would spend one of the centre's tags of the day on each unknown number.
  TRY(const auto known, stays_with_number(call.services, asked_stay_number(outlet, *in.number)));
  if (known.empty()) return api::answer_json(v1::FindStays::Out{}).dump();
  return with_own_number(handler, call, outlet);
}

/// The id in the path is that of a stay, or of one of its claims.
Result<std::string> of_own_stay(const ApiHandler& handler, const ApiCall& call,
                                const Hospital& outlet) {
  TRY(const auto id, api::id_from<EncounterId>(call.path[2], "the id in the path"));
  const auto claim = contracts::find_claim(call.services.state(), contracts::id_cast<ClaimId>(id));
  if (!is_stay_of(call.services, outlet, claim ? claim->encounter : id))
    return fail(Errc::not_found, "this outlet has no such stay");
  return handler(call);
}

Result<std::string> only_own_ids(const ApiHandler& handler, const ApiCall& call,
                                 const Hospital& outlet) {
  TRY(const std::string answer, handler(call));
  auto out = v1::answer_of<v1::CompleteIds>(nlohmann::json::parse(answer));
  std::erase_if(out.ids, [&](const Hash& id) {
    return !is_stay_of(call.services, outlet, contracts::id_cast<EncounterId>(id));
  });
  return api::answer_json(out).dump();
}

struct OutletRoute {
  const v1::Route& route;
  OutletScope scope;
  std::optional<MessageKind> counts_as = {};  ///< in the daily limits
  const char* recorded_as = nullptr;          ///< its operations would name only the centre
};

const std::array kOutletRoutes = {
    OutletRoute{v1::AskCover::kRoute, with_own_number, MessageKind::cover},
    OutletRoute{v1::PreviewBill::kRoute, with_own_file, MessageKind::preview},
    OutletRoute{v1::Settle::kRoute, with_own_file, MessageKind::bill, "counter settle"},
    OutletRoute{v1::ReportDischarges::kRoute, with_own_file, MessageKind::bill, "discharge"},
    OutletRoute{v1::Reverse::kRoute, of_own_stay, MessageKind::leave, "counter reverse"},
    OutletRoute{v1::Leave::kRoute, of_own_stay, MessageKind::leave},
    OutletRoute{v1::ShowStay::kRoute, of_own_stay},
    OutletRoute{v1::DeliverLetter::kRoute, of_own_stay, MessageKind::leave},
    OutletRoute{v1::FindStays::kRoute, only_by_number},
    OutletRoute{v1::CompleteIds::kRoute, only_own_ids},
    OutletRoute{v1::ListRegionAccounts::kRoute, unscoped, MessageKind::account},
};

/// All outlets together count as one region.
struct OutletGate {
  OfficeLimits& limits;
  DailyLimits& daily;
  const Stopwatch& running;

  Result<std::string> answer(const OutletRoute& asked, const ApiHandler& handler,
                             const ApiCall& call) const {
    const Services& services = call.services;
    const auto outlet = outlet_of_member(services, call.member.member.id);
    if (!outlet) return fail(Errc::internal, "a member that is no outlet reached its routes");
    const auto request = crypto::random_id<Salt>();
    const HeldPlace place = limits.work(
        {call.http.remote_address, "outlets", outlet->id.hex(), request.hex()}, running.ms());
    if (!place) return fail(Errc::busy, "the office has too many messages of this sender");
    const auto admitted = [&](const ApiCall& scoped) -> Result<std::string> {
      if (asked.counts_as) TRY(count(*asked.counts_as, call, *outlet, request));
      if (asked.recorded_as != nullptr) {
        TRY(call.node.monitor.expect_blocks());
        const Hash content = crypto::digest({as_bytes(call.http.target), as_bytes(call.http.body)});
        TRY(services.access.record_question(call.member, asked.recorded_as, content.hex()));
      }
      return handler(scoped);
    };
    return asked.scope(admitted, call, *outlet);
  }

  /// Requests of the kind `leave` count for their route and stay, as the repeats of one message.
  Result<void> count(MessageKind kind, const ApiCall& call, const Hospital& outlet,
                     Salt request) const {
    const Services& services = call.services;
    if (kind == MessageKind::leave)
      request = services.keys.keyed_hash("outlet write",
                                         as_bytes(normalized(call.path[2]) + call.path[3]));
    TRY(const auto refused, daily.count(services, kind, outlet, request, services.clock()));
    if (!refused) return ok();
    if (refused->refusal == Refusal::daily_limit) return fail(Errc::busy, refused->reason);
    return fail(Errc::busy, "an outlet can do this 16 times a day for one stay");
  }
};

}  // namespace

std::vector<ApiRoute> outlet_routes(const std::vector<ApiRoute>& all, OfficeLimits& limits,
                                    DailyLimits& daily, const Stopwatch& running) {
  std::vector<ApiRoute> out;
  for (const ApiRoute& route : all) {
    const auto* const asked = std::ranges::find_if(kOutletRoutes, [&](const OutletRoute& one) {
      return one.route.method == route.method && one.route.path == route.path;
    });
    if (asked == kOutletRoutes.end()) continue;
    out.emplace_back(route).handler = std::bind_front(
        &OutletGate::answer, OutletGate{limits, daily, running}, *asked, route.handler);
  }
  return out;
}

}  // namespace baolian::node::regions
