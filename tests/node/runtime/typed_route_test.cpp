#include "node/runtime/api/typed_route.h"

#include "net/http_target.h"
#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/insurance/policies/import_api.h"
#include "node/persons/consents/request_api.h"
#include "node/runtime/api/api_fields.h"
#include "support/catch.h"

namespace baolian::node::v1 {
namespace {

using nlohmann::json;

const std::string kHexId(64, 'a');

/// Reads a request as the API does.
template <typename R>
Result<typename R::In> received(const std::string& target, const std::string& body,
                                const std::string& id = kHexId) {
  net::HttpRequest http;
  http.query = net::parse_http_target(target).value().query;
  http.body = body;
  const ApiRoute declared = api_route(R::kRoute, inputs_of<typename R::In>(), nullptr, {});
  TRY(const json checked, api::check_fields(declared, http));
  TRY(api::check_required(declared, checked));
  return parse<R>(http, {"v1", "things", id, "verb"}, checked);
}

template <typename R>
std::string why_refused(const std::string& target, const std::string& body,
                        const std::string& id = kHexId) {
  const auto in = received<R>(target, body, id);
  return in ? "" : in.error().context;
}

TEST_CASE("typed route: the node reads what the client writes", "[node][api]") {
  const Reverse::In in{EncounterId::from_hex_text(kHexId).value(), 0, 0, true};
  const Request request = request_of(Reverse::kRoute, in);
  CHECK(request.target == "/v1/stays/" + kHexId + "/reverse?wait_ms=0");
  CHECK(request.body.dump() == R"({"refund_fen":0,"wrong_person":true})");
  CHECK((received<Reverse>(request.target, request.body.dump()).value() == in));
  CHECK((received<Reverse>("/", "").value() == Reverse::In{.stay = in.stay}));
  CHECK_FALSE(received<ShowStay>("/?amounts=0", "").value().amounts);

  const ShowOptions::In ruled{.ruling = {.pre_existing = false, .item_classes = {{0, "C"}}}};
  const std::string body = request_of(ShowOptions::kRoute, ruled).body.dump();
  CHECK(body == R"({"item_classes":[{"class":"C","item":0}],"pre_existing":false})");
  CHECK((received<ShowOptions>("/", body).value().ruling == ruled.ruling));
}

TEST_CASE("typed route: a client sends no default, and a text stays one value", "[node][api]") {
  CHECK(request_of(CloseCase::kRoute, CloseCase::In{}).body.dump() == R"({"reason":""})");
  CHECK(request_of(AskCover::kRoute, AskCover::In{.person = {"1"}}).body.dump() ==
        R"({"person":{"value":"1"}})");
  CHECK(target_of<ListStays>({.state = "a&b", .limit = 5}) == "/v1/stays?state=a%26b&limit=5");
  CHECK(request_of(ShowClaim::kRoute, OneClaim{}, "a?b").target == "/v1/claims/a%3Fb");
}

TEST_CASE("typed route: a wrong input is named", "[node][api]") {
  CHECK(why_refused<Reverse>("/", "", "aa") == "the stay must be hexadecimal digits of an id");
  CHECK(why_refused<Reverse>("/?wait_ms=30000", "").empty());
  CHECK(why_refused<Reverse>("/?wait_ms=30001", "") == "'wait_ms' must be at most 30000");
  CHECK(why_refused<Leave>("/", R"({"paid_fen":-1})") == "'paid_fen' must be a whole number");
  CHECK(why_refused<Leave>("/", R"({"stay":""})").starts_with("unknown member 'stay'"));
  CHECK(why_refused<ListClaims>("/?after=", "") == "'after' must be hexadecimal digits of an id");
  CHECK(why_refused<CloseCase>("/", "") == "'reason' must be a text; it is missing");
  CHECK(why_refused<DeliverLetter>("/", json{{"form", std::string(129, 'x')}}.dump()) ==
        "'form' may have 128 bytes at most");
  CHECK(why_refused<ShowOptions>("/", R"({"expenses":[{"liability":1}]})") ==
        "'amount_fen' is missing");
  CHECK(why_refused<ShowOptions>("/", R"({"item_classes":[{"item":65536}]})") ==
        "'item' must be a number from 0 to 65535");
}

TEST_CASE("typed route: the id of the path counts, also if the body has one", "[node][api]") {
  for (const std::string& other : {std::string(64, 'b'), std::string("x")}) {
    CHECK(received<WithdrawClaim>("/", json{{"claim", other}}.dump()).value().claim.hex() ==
          kHexId);
  }
}

TEST_CASE("typed route: an uploaded file is not copied", "[node][api]") {
  const json body = {{"file_base64", "QQ=="}, {"product", kHexId}, {"to", "2027-12-31"}};
  const auto in = parse<ImportPolicies>({}, {}, body).value();
  CHECK((in.file_base64.data() == body["file_base64"].get_ref<const std::string&>().data()));
}

TEST_CASE("typed route: an omitted list is written if it is only empty", "[node][api]") {
  CHECK_FALSE(api::answer_json(Enrol::Out{}).contains("lines"));
  const Enrol::Out nobody{.lines = std::vector<AttestedPolicy>()};
  CHECK(api::answer_json(nobody).dump() ==
        R"({"attested":false,"certified_ms":0,"consents":[],"height":0,"lines":[],)"
        R"("pending":0,"policies":[],"skipped_enrolled":0})");
  CHECK((answer_of<Enrol>(api::answer_json(nobody)) == nobody));
}

TEST_CASE("typed route: answers of other releases can be read", "[node][api]") {
  const auto out = answer_of<Settle>(
      json::parse(R"({"due_now_fen":-5,"new":1,"message":7,"payers":[{"state":"new"}]})"));
  CHECK(out.split.due_now_fen == -5);
  CHECK(out.split.bill_version == 1);
  CHECK(out.message.empty());
  CHECK(enum_name(out.split.payers.at(0).state).empty());

  Stay stay{.claims = {StayClaim{}}};
  CHECK_FALSE(api::answer_json(stay).contains("payers"));
  CHECK_FALSE(api::answer_json(stay)["claims"][0].contains("payable_fen"));
  CHECK((answer_of<ShowStay>(api::answer_json(stay)) == stay));
  stay.split.emplace().total = 9;
  CHECK((answer_of<ShowStay>(api::answer_json(stay)) == stay));
}

}  // namespace
}  // namespace baolian::node::v1
