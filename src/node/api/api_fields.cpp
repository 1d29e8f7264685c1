#include "node/api/api_fields.h"

#include <algorithm>
#include <charconv>
#include <string>

#include "node/api/api_json.h"

namespace baolian::node::api {
namespace {

using Kind = Field::Kind;
using Fields = std::vector<Field>;

Fields operator+(Fields left, const Fields& right) {
  left.insert(left.end(), right.begin(), right.end());
  return left;
}

const Field& person_field() {
  static const Field out = {"person", Kind::object, {{"system"}, {"value"}}};
  return out;
}

/// The time window of an audit request.
Fields window() { return {{"from_ms", Kind::number}, {"to_ms", Kind::number}}; }

/// The scope of a consent.
Fields scope() {
  return {{"purposes", Kind::texts}, {"classes", Kind::texts}, {"level_max", Kind::number}};
}

/// What shows that a person wants what is done in his name.
Fields request_evidence() { return {{"form"}, {"code"}, {"person_signs", Kind::flag}}; }

Fields enrolment() {
  const Fields line = {person_field(), {"form"}, {"class"},         {"from"},
                       {"to"},         {"code"}, {"premium_source"}};
  return scope() + Fields{{"product"},
                          {"version", Kind::number},
                          {"skip_enrolled", Kind::flag},
                          {"attest", Kind::flag},
                          {"consent_to"},
                          {"lines", Kind::objects, line}};
}

std::vector<RouteFields> questions() {
  return {
      {"GET", "/v1/claims", {{"state"}, {"limit", Kind::count}, {"after"}}},
      {"GET", "/v1/payments", window() + Fields{{"amounts", Kind::flag}, {"limit", Kind::count}}},
      {"GET", "/v1/letters", {{"limit", Kind::count}, {"after"}}},
      {"GET", "/v1/person-keys", {{"all", Kind::flag}, {"after"}}},
      {"GET", "/v1/audit/log",
       window() + Fields{{"kind"}, {"id"}, {"limit", Kind::count}, {"after", Kind::number}}},
      {"GET", "/v1/audit/evidence",
       window() + Fields{{"kind"},
                         {"id"},
                         {"height", Kind::number},
                         {"leaf", Kind::number},
                         {"version", Kind::number}}},
      {"GET", "/v1/audit/records/*", window()},
      {"GET", "/v1/audit/denials", window() + Fields{{"institution"}, {"record"}}},
      {"GET", "/v1/audit/overdue", window() + Fields{{"after", Kind::number}}},
      {"GET", "/v1/audit/payouts", window() + Fields{{"insurer"}, {"after", Kind::number}}},
      {"GET", "/v1/audit/staff",
       window() + Fields{{"limit", Kind::count}, {"after", Kind::number}}},
      {"GET", "/v1/audit/members",
       window() + Fields{{"institution"}, {"limit", Kind::count}, {"after"}}},
      {"GET", "/v1/audit/checkpoint", {{"height", Kind::number}}},
      {"POST", "/v1/consents/query", {}, {person_field(), {"grantee"}}},
      {"POST", "/v1/letters/query", {}, {person_field()}},
      {"POST",
       "/v1/audit/evidence",
       {},
       window() + Fields{{"kind"}, {"id"}, {"statement"}, {"version", Kind::number}}},
      {"POST",
       "/v1/audit/person",
       {},
       window() + Fields{person_field(), {"statement", Kind::flag}, {"reason"}}},
      {"POST",
       "/v1/audit/after-revocation",
       {},
       window() + Fields{person_field(), {"statement", Kind::flag}, {"reason"}}},
      {"POST",
       "/v1/audit/invoice",
       {},
       {{"code"}, {"number"}, {"reason"}, {"after", Kind::number}}},
      {"POST", "/v1/audit/claims/*/escrow", {}, {{"reason"}, {"openings", Kind::flag}}},
      {"POST",
       "/v1/audit/claims/*/recompute",
       {},
       {{"opened", Kind::object}, {"openings", Kind::flag}}},
      {"POST", "/v1/audit/claims/*/order", {}, {{"order"}}},
      {"POST",
       "/v1/audit/orders",
       {},
       {{"claim"},
        {"requests", Kind::objects, {{"record"}, {"content"}, {"cosignatures", Kind::texts}}}}},
  };
}

Fields one_time_code() {
  return {person_field(), {"grantee"}, {"to"}, {"guardian"}, {"register_key", Kind::flag},
          {"key"},        {"for"}};
}

std::vector<RouteFields> policies_and_consents() {
  return {
      {"POST",
       "/v1/products",
       {},
       {{"content_base64"},
        {"product"},
        {"version", Kind::number},
        {"content_hash"},
        {"cover_basis"},
        {"per_claim_authorization", Kind::flag},
        {"payer_rank", Kind::number},
        {"premium_sources", Kind::texts},
        {"from"},
        {"to"}}},
      {"POST", "/v1/catalog", {}, {{"content_base64"}, {"catalog"}, {"version", Kind::number}}},
      {"POST", "/v1/policies", {}, enrolment()},
      {"POST",
       "/v1/policies/confirm",
       {},
       {{"policies", Kind::texts},
        {"codes", Kind::objects, {person_field(), {"code"}}},
        {"after"}}},
      {"POST", "/v1/policies/past", {}, enrolment()},
      {"POST",
       "/v1/policies/past/check",
       {},
       {{"institution"}, {"content_base64"}, {"forms_base64"}}},
      {"POST",
       "/v1/policies/past/send",
       {},
       {{"content_base64"}, {"forms_base64"}, {"cosignature"}}},
      {"POST",
       "/v1/consents",
       {},
       scope() + Fields{person_field(),
                        {"grantee"},
                        {"from"},
                        {"to"},
                        {"encounter"},
                        {"per_claim", Kind::flag},
                        {"automatic", Kind::flag},
                        {"attest", Kind::flag},
                        {"form"},
                        {"guardian"},
                        {"code"},
                        {"person_signs", Kind::flag}}},
      {"POST", "/v1/consents/*/revoke", {}, request_evidence() + Fields{{"consent"}}},
      {"POST",
       "/v1/person-keys",
       {},
       {person_field(), {"audience"}, {"key"}, {"form"}, {"code"}, {"person_signs", Kind::flag}}},
      {"POST", "/v1/person-keys/*/remove", {}, {{"form"}}},
      {"POST",
       "/v1/operations",
       {},
       {{"kind", Kind::number}, {"content"}, {"cosignatures", Kind::texts}}},
      {"POST", "/v1/authorizations", {}, scope() + one_time_code()},
      {"POST",
       "/v1/agreed-lists",
       {},
       scope() + Fields{{"grantee"}, {"to"}, {"agreed_on"}, {"persons", Kind::list}}},
  };
}

std::vector<RouteFields> records_and_claims() {
  return {
      {"POST",
       "/v1/records",
       {},
       {person_field(), {"class"}, {"level", Kind::number}, {"content_base64"}}},
      {"POST",
       "/v1/records/*/read",
       {},
       {{"purpose"}, {"version", Kind::number}, {"registration"}}},
      {"POST", "/v1/records/*/request", {}, {{"purpose"}, {"version", Kind::number}}},
      {"POST", "/v1/discharges", {{"base_cost_item", Kind::flag}}, {}, /*is_json=*/false},
      {"POST",
       "/v1/claims/*/proposal",
       {},
       {{"content_hash"},
        {"verdict"},
        {"reason"},
        {"with_bill", Kind::flag},
        {"item_classes", Kind::objects, {{"item", Kind::number}, {"class"}}},
        {"refused_items", Kind::objects, {{"item", Kind::number}, {"reason"}}},
        {"expenses", Kind::objects, {{"liability", Kind::number}, {"amount_fen", Kind::number}}}}},
      {"POST", "/v1/claims/*/close-case", {}, {{"reason"}, {"same_person", Kind::flag}}},
      {"POST",
       "/v1/manual-reviews",
       {},
       {{"policies", Kind::texts}, {"reason"}, {"end", Kind::flag}}},
      {"POST",
       "/v1/claims/*/decision",
       {},
       {{"content_hash"}, {"cosignature"}, {"cosignature_alone"}}},
      {"POST", "/v1/claims/*/supplement", {}, {{"content_base64"}, {"form"}}},
      {"POST", "/v1/claims/*/withdraw", {}, request_evidence() + Fields{{"claim"}}},
      {"POST", "/v1/claims/*/review", {}, request_evidence() + Fields{{"claim"}}},
      {"POST", "/v1/claims/*/letter", {}, {{"decision", Kind::number}, {"language"}, {"form"}}},
  };
}

/// The route's entry in the table, or an empty one.
const RouteFields& fields_of(const ApiRoute& route) {
  static const std::vector<RouteFields> table = [] {
    std::vector<RouteFields> out = questions();
    for (const auto& more : {policies_and_consents(), records_and_claims()}) {
      out.insert(out.end(), more.begin(), more.end());
    }
    return out;
  }();
  static const RouteFields nothing;
  std::string path;
  for (const std::string& part : route.path) path += "/" + part;
  const auto found = std::find_if(table.begin(), table.end(), [&](const RouteFields& one) {
    return one.method == route.method && one.path == path;
  });
  return found == table.end() ? nothing : *found;
}

const Field* find_field(const Fields& fields, std::string_view name) {
  const auto found = std::find_if(fields.begin(), fields.end(),
                                  [&](const Field& field) { return field.name == name; });
  return found == fields.end() ? nullptr : &*found;
}

Error unknown_field(std::string_view what, const std::string& name, const Fields& known) {
  std::vector<std::string_view> names;
  for (const Field& field : known) names.push_back(field.name);
  std::sort(names.begin(), names.end());
  std::string allowed;
  for (const std::string_view one : names) {
    allowed += (allowed.empty() ? "" : ", ") + std::string(one);
  }
  return bad_body("unknown " + std::string(what) + shown_name(name) + "; " +
                  (allowed.empty() ? "none is allowed here" : "allowed are " + allowed));
}

bool is_kind(const json& value, Kind kind) {
  const auto all = [&](bool (json::*is)() const noexcept) {
    return value.is_array() &&
           std::all_of(value.begin(), value.end(), [&](const json& item) { return (item.*is)(); });
  };
  switch (kind) {
    case Kind::text:
      return value.is_string();
    case Kind::number:
      return value.is_number_unsigned();
    case Kind::count:
      return value.is_number_unsigned() && value != 0;
    case Kind::flag:
      return value.is_boolean();
    case Kind::texts:
      return all(&json::is_string);
    case Kind::list:
      return value.is_array();
    case Kind::object:
      return value.is_object();
    case Kind::objects:
      return all(&json::is_object);
  }
  return false;
}

std::string_view kind_words(Kind kind) {
  switch (kind) {
    case Kind::text:
      return "a text";
    case Kind::number:
      return "a whole number";
    case Kind::count:
      return "a whole number from 1 on";
    case Kind::flag:
      return "true or false";
    case Kind::texts:
      return "a list of texts";
    case Kind::list:
      return "a list";
    case Kind::object:
      return "an object";
    case Kind::objects:
      return "a list of objects";
  }
  return "";
}

/// `place` is the prefix for error messages: "" for the body itself, otherwise for example
/// "person." or "lines[2].".
Result<void> check_object(const json& object, const Fields& known, const std::string& place) {
  for (const auto& [name, value] : object.items()) {
    const Field* const field = find_field(known, name);
    const std::string path = place + name;
    if (field == nullptr) return unknown_field("member", path, known);
    if (!is_kind(value, field->kind)) {
      return bad_body("'" + path + "' must be " + std::string(kind_words(field->kind)));
    }
    if (field->members.empty()) continue;
    if (field->kind == Kind::object) TRY(check_object(value, field->members, path + "."));
    if (field->kind != Kind::objects) continue;
    for (std::size_t i = 0; i < value.size(); ++i) {
      TRY(check_object(value[i], field->members, path + "[" + std::to_string(i) + "]."));
    }
  }
  return ok();
}

Result<void> check_parameters(const net::HttpRequest& request, const Fields& known) {
  for (const auto& [name, value] : request.query) {
    const Field* const field = find_field(known, name);
    if (field == nullptr) return unknown_field("parameter", name, known);
    if (field->kind == Kind::flag && value != "0" && value != "1") {
      return bad_body("'" + name + "' must be 0 or 1");
    }
    if (field->kind != Kind::number && field->kind != Kind::count) continue;
    TRY(const std::uint64_t number, query_number(request, name.c_str(), 0));
    if (field->kind == Kind::count && number == 0) {
      return bad_body("'" + name + "' must be " + std::string(kind_words(field->kind)));
    }
  }
  return ok();
}

}  // namespace

Result<void> check_fields(const ApiRoute& route, const net::HttpRequest& request) {
  const RouteFields& fields = fields_of(route);
  const bool is_question = route.method == "GET";
  TRY(check_parameters(request, is_question
                                    ? fields.parameters + Fields{{"min_height", Kind::number}}
                                    : fields.parameters));
  if (is_question) {
    return request.body.empty() ? Result<void>(ok())
                                : bad_body("a GET has no body; use parameters");
  }
  if (!fields.is_json) return ok();
  TRY(const json body, body_object(request));
  return check_object(body, fields.members + Fields{{"request_id"}}, "");
}

}  // namespace baolian::node::api
