#include "node/runtime/api/api_fields.h"

#include <algorithm>

#include "node/runtime/api/api_errors.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

ApiRoute route_of(const std::vector<ApiRoute>& routes, std::string_view path) {
  const auto found = std::ranges::find(routes, path, &ApiRoute::path);
  return routes.at(static_cast<std::size_t>(found - routes.begin()));
}

net::HttpRequest post(std::string body) {
  net::HttpRequest out;
  out.method = "POST";
  out.body = std::move(body);
  return out;
}

const ApiRoute kRead = route_of(record_routes(), "/v1/records/*/read");
const ApiRoute kConsent = route_of(consent_routes(), "/v1/consents");
const ApiRoute kPolicies = route_of(policy_routes(), "/v1/policies");
const ApiRoute kClaims = route_of(claim_routes(), "/v1/claims");

/// The error's words; empty if the request is right.
std::string refusal(const ApiRoute& route, const net::HttpRequest& request) {
  const auto checked = api::check_fields(route, request);
  return checked ? std::string() : checked.error().context;
}

TEST_CASE("api: a member that a route does not take is named, with those that it takes",
          "[node][api]") {
  CHECK(refusal(kRead, post(R"({"purpose":"TREAT","request_id":"00"})")).empty());
  CHECK(refusal(kRead, post("")).empty());
  CHECK(refusal(kRead, post(R"({"Purpose":"TREAT"})")) ==
        "unknown member 'Purpose'; allowed are emergency, person, purpose, registration, "
        "request_id, treatment_of, version");
  CHECK(refusal(kConsent, post(R"({"person":{"value":"1","name":"x"}})")) ==
        "unknown member 'person.name'; allowed are system, value");
  CHECK(refusal(kPolicies, post(R"({"lines":[{"from":"2026-01-01"},{"form_":"x"}]})"))
            .starts_with("unknown member 'lines[1].form_'; allowed are birth, class, code, "));
  // What is no name may be anybody's.
  CHECK(refusal(kRead, post(R"({"Wang Xiaoming":1})")).starts_with("unknown member; allowed are"));
  CHECK(refusal(route_of(claim_routes(), "/v1/claims/*/recompute"), post(R"({"x":1})")) ==
        "unknown member 'x'; allowed are request_id");
}

TEST_CASE("api: a star in a path stands for exactly one segment", "[node][api]") {
  CHECK(kRead.has_path({"v1", "records", "7", "read"}));
  CHECK_FALSE(kRead.has_path({"v1", "records", "read"}));
  CHECK_FALSE(kRead.has_path({"v1", "records", "7"}));
  CHECK_FALSE(kRead.has_path({"v1", "records", "7", "reads"}));
  CHECK_FALSE(kRead.has_path({"v1", "records", "7", "read", "read"}));
  CHECK_FALSE(kRead.has_path({}));
}

TEST_CASE("api: a member of the wrong kind is named", "[node][api]") {
  CHECK(refusal(kRead, post(R"({"purpose":5})")) == "'purpose' must be a text");
  CHECK(refusal(kRead, post(R"({"purpose":null})")) == "'purpose' must be a text");
  CHECK(refusal(kRead, post(R"({"version":-1})")) == "'version' must be a whole number from 1 on");
  CHECK(refusal(kRead, post(R"({"version":1.5})")) == "'version' must be a whole number from 1 on");
  CHECK(refusal(kConsent, post(R"({"attest":"yes"})")) == "'attest' must be true or false");
  CHECK(refusal(kConsent, post(R"({"purposes":["TREAT",1]})")) ==
        "'purposes' must be a list of texts");
  CHECK(refusal(kConsent, post(R"({"person":"1"})")) == "'person' must be an object");
  CHECK(refusal(kPolicies, post(R"({"lines":[1]})")) == "'lines' must be a list of objects");
}

TEST_CASE("api: a member that stands twice is refused at every depth", "[node][api]") {
  CHECK(refusal(kRead, post(R"({"purpose":"TREAT","purpose":"HPAYMT"})")) ==
        "the member 'purpose' appears twice in one object");
  CHECK(refusal(kConsent, post(R"({"person":{"value":"1","value":"2"}})")) ==
        "the member 'value' appears twice in one object");
  CHECK(refusal(kPolicies, post(R"({"lines":[{"from":"a"},{"from":"b"}]})")).empty());
}

TEST_CASE("api: parameters are checked as members are", "[node][api]") {
  const auto ask = [](std::map<std::string, std::string> query) {
    net::HttpRequest out;
    out.method = "GET";
    out.query = std::move(query);
    return refusal(kClaims, out);
  };
  CHECK(ask({{"state", "filed"}, {"limit", "5"}, {"after", "00"}, {"min_height", "7"}}).empty());
  CHECK(
      ask({{"limt", "5"}}) ==
      "unknown parameter 'limt'; allowed are after, amounts, count, due_before_ms, filed_from_ms, "
      "filed_to_ms, insurer, limit, min_height, newest, reporter, state");
  CHECK(ask({{"limit", "0"}}) == "'limit' must be a whole number from 1 on");
  CHECK(ask({{"limit", "5x"}}) == "'limit' must be a whole number (rows of a page, at most 1000)");
  CHECK(ask({{"min_height", "-1"}}) == "'min_height' must be a number");
}

TEST_CASE("api: the order of members and the request id are no part of what is asked",
          "[node][api]") {
  const auto asked = [](const char* path, const char* body) {
    net::HttpRequest request = post(body);
    request.path = path;
    return api::asked_content(request, api::json::parse(body));
  };
  const Hash first = asked("/a", R"({"x":1,"y":["b",{"c":"d"}],"request_id":"1"})");
  CHECK(asked("/a", R"({"request_id":"2", "y":["b",{"c":"d"}], "x":1})") == first);
  CHECK(asked("/b", R"({"x":1,"y":["b",{"c":"d"}]})") != first);
  CHECK(asked("/a", R"({"x":"1","y":["b",{"c":"d"}]})") != first);
  CHECK(asked("/a", R"({"x":1,"y":["b"],"z":{"c":"d"}})") != first);
  CHECK(asked("/a", R"({"x":1})") != asked("/a", R"({"x":1,"y":null})"));
}

TEST_CASE("api: every error has four fields, its status and advice", "[node][api]") {
  const auto check = [](const net::HttpResponse& response, unsigned status, const char* code) {
    const auto body = api::json::parse(response.body);
    CHECK(response.status == status);
    CHECK(body.size() == 4);
    CHECK(body.at("code") == code);
    CHECK_FALSE(body.at("message").get<std::string>().empty());
    CHECK_FALSE(body.at("what_to_do").get<std::string>().empty());
    CHECK(body.at("request_id") == "");
    return body;
  };
  check(api::error_response(fail(Errc::bad_argument, "x")), 400, "bad_argument");
  check(api::error_response(fail(Errc::request_conflict, "x")), 409, "request_conflict");
  check(api::error_response(fail(Errc::limit_exceeded, "x")), 413, "limit_exceeded");
  const auto full = api::error_response(fail(Errc::disk_full, "x"));
  check(full, 503, "disk_full");
  CHECK(full.headers == net::HttpHeaders{{std::string("Retry-After"), std::string("60")}});
  const auto unsigned_one = api::unsigned_response(fail(Errc::not_authorized, "x"));
  check(unsigned_one, 401, "not_authorized");
  CHECK(unsigned_one.headers ==
        net::HttpHeaders{{std::string("WWW-Authenticate"), std::string("Baolian")}});
  const auto method = api::method_response("GET, HEAD");
  check(method, 405, "bad_argument");
  CHECK(method.headers == net::HttpHeaders{{std::string("Allow"), std::string("GET, HEAD")}});
  const auto rejected =
      check(api::error_response(refuse(Errc::rejected, contracts::Code::consent_unknown,
                                       "There is no consent with this id. "
                                       "Check the id; the consent may not be executed yet.")),
            409, "consent_unknown");
  CHECK(rejected["message"] == "There is no consent with this id.");
  CHECK(rejected["what_to_do"] == "Check the id; the consent may not be executed yet.");
}

}  // namespace
}  // namespace baolian::node
