#include "node/interfaces/systems/openapi.h"

#include <cctype>
#include <cstdlib>
#include <fstream>
#include <map>

#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/interfaces/systems/misfits.h"
#include "node/regions/office/office_api.h"
#include "node/runtime/api/node_api.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node {
namespace {

using nlohmann::json;

/// What no route declares.
constexpr std::string_view kOpenApiFrame = R"({
  "openapi": "3.1.0",
  "info": {"title": "baolian", "version": "1",
    "description": "See docs/integrate/api.md. Minor units are fen. Answers can gain members."},
  "servers": [{"url": "/", "description": "The node that serves this document."}],
  "components": {
    "securitySchemes": {
      "member": {"type": "apiKey", "in": "header", "name": "Authorization",
        "description": "A member's signature: docs/integrate/api.md, Authentication."},
      "person": {"type": "apiKey", "in": "header", "name": "Authorization",
        "description": "The same signature with the registered key of an insured person."},
      "token": {"type": "http", "scheme": "bearer",
        "description": "See docs/integrate/api.md, Tokens."}},
    "parameters": {"min_height": {"name": "min_height", "in": "query",
      "description": "Waits until this block is certified at the node.",
      "schema": {"type": "integer", "format": "int64", "minimum": 0}}},
    "responses": {"Error": {"description": "Status 400 to 503: docs/integrate/api.md, Errors.",
      "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Error"}}}}}},
  "paths": {"/v1/transactions": {"post": {
    "operationId": "postTransactions", "tags": ["transactions"], "security": [],
    "summary": "Sends transactions that members have signed.",
    "requestBody": {"required": true, "description": "Canonical SignedTransactions.",
      "content": {"application/octet-stream": {}}},
    "responses": {"default": {"$ref": "#/components/responses/Error"},
      "200": {"description": "Canonical TransactionOutcomes.",
        "content": {"application/octet-stream": {}}}}}}}})";

/// Api answers these itself.
std::vector<ApiRoute> unsigned_routes() {
  return {v1::described_route<v1::CheckRunning>(), v1::described_route<v1::CheckReady>(),
          v1::described_route<v1::ShowVersion>(), v1::described_route<v1::ShowOpenApi>(),
          v1::described_route<v1::SendToOffice>()};
}

/// What api::error_response() writes.
RECORD(ErrorAnswer,
    (std::string, code, "for programs: docs/reference/errors.md"),
    (std::string, message, "what is wrong"),
    (std::string, what_to_do, "for a person"),
    (std::string, request_id, "for a retry; empty if the request has none yet"),
    (v1::Omitted<v1::AnyObject>, details,
     "the values that the message names; an amount, *_fen, and a count are integers"),
    (v1::Omitted<std::string>, fingerprint, "of the task; send it as accept"),
    (v1::Omitted<v1::ShownTask>, task, "the facts that stopped the request"),
    (v1::Omitted<std::vector<BillFault>>, faults, "of a bill"));

struct AnswerSchemas {
  json by_route = json::object();
  json by_name = json::object();
};

json described(json value, const Field& field) {
  if (!field.meaning.empty()) value["description"] = field.meaning;
  return value;
}

json request_object_schema(const Fields& members);

json request_field_schema(const Field& field) {
  const auto list_of = [](const json& item) { return json{{"type", "array"}, {"items", item}}; };
  switch (field.kind) {
    case Field::text:
      return {{"type", "string"}};
    case Field::number:
    case Field::count: {
      json out = {{"type", "integer"},
                  {"format", "int64"},
                  {"minimum", field.kind == Field::count ? 1 : 0}};
      if (field.maximum > 0) out["maximum"] = field.maximum;
      return out;
    }
    case Field::flag:
      return {{"type", "boolean"}};
    case Field::texts:
      return list_of({{"type", "string"}});
    case Field::list:
      return list_of(json::object());
    case Field::objects:
      return list_of(request_object_schema(field.members));
    case Field::object:
      break;
  }
  return request_object_schema(field.members);
}

json request_object_schema(const Fields& members) {
  json out = {{"type", "object"}, {"additionalProperties", members.empty()}};
  for (const Field& field : members) {
    out["properties"][std::string(field.name)] = described(request_field_schema(field), field);
    if (field.is_required) out["required"].push_back(field.name);
  }
  return out;
}

json openapi_request_body(const ApiRoute& route) {
  const json table = {{"schema", {{"type", "string"}}}};
  if (route.path == "/v1/accesses/patients" || route.path == "/v1/accesses/staff" ||
      route.path == "/v1/visits") {
    return {{"required", true}, {"content", {{"text/csv", table}}}};
  }
  json out;
  const Fields id = route.path == regions::kMessagesPath ? Fields() : Fields{{"request_id"}};
  const json schema = request_object_schema(route.takes_file ? Fields() : route.members + id);
  out["content"]["application/json"]["schema"] = schema;
  if (route.takes_file) out["content"]["application/xml"] = json::object();
  if (route.takes_file && route.path.starts_with("/v1/accesses/")) {
    out["content"]["text/csv"] = table;
  }
  out["required"] = route.takes_file || schema.contains("required");
  return out;
}

/// The name of a star in a path follows from the segment before it.
std::string name_of_star(const std::string& before) {
  static const std::map<std::string, std::string> kNames = {
      {"headers", "height"},       {"accesses", "system"},  {"questions", "height"},
      {"height", "leaf"},          {"person-keys", "key"},  {"phones", "key"},
      {"accounts", "institution"}, {"institution", "month"}};
  return kNames.contains(before) ? kNames.at(before) : "id";
}

/// "getClaimsByIdTimeline" for "get" and "/v1/claims/{id}/timeline".
std::string openapi_operation_id(std::string out, std::string_view path) {
  if (path.starts_with("/v1/")) path.remove_prefix(3);
  bool begins_word = false;
  for (const char c : path) {
    if (c == '{') out += "By";
    if (std::isalnum(c) != 0) out += begins_word ? static_cast<char>(std::toupper(c)) : c;
    begins_word = std::isalnum(c) == 0;
  }
  return out;
}

/// The path with names in place of its stars, which become parameters of the operation.
std::string openapi_path(std::string_view rest, json& operation) {
  std::string out;
  for (std::string before; !rest.empty();) {
    const std::string segment(rest.substr(1, rest.find('/', 1) - 1));
    rest.remove_prefix(1 + segment.size());
    if (before == "v1") operation["tags"].push_back(segment);
    before = segment == "*" ? name_of_star(before) : segment;
    if (out == "/v1/lab/questions") before = "id";  // audit questions are named by their height
    if (before == "id" && out.contains("{id}")) before = "number";
    out += segment == "*" ? "/{" + before + "}" : "/" + before;
    if (segment != "*") continue;
    operation["parameters"].push_back(
        {{"name", before}, {"in", "path"}, {"required", true}, {"schema", {{"type", "string"}}}});
  }
  return out;
}

void add_openapi_callers(const ApiRoute& route, json& operation) {
  // Generated clients put their credential into the first scheme, and they cannot sign.
  if (route.allows_token) operation["security"].push_back({{"token", json::array()}});
  operation["security"].push_back({{route.roles.is_person() ? "person" : "member", json::array()}});
  const auto roles = route.roles.names();
  if (!roles.empty() && roles != kAnyMember.names()) operation["x-roles"] = roles;
  if (route.in_upgrade_mode) operation["x-in-upgrade-mode"] = true;
  if (route.records_access) operation["description"] = "The access is recorded.";
}

void add_openapi_operation(const ApiRoute& route, const AnswerSchemas& schemas, json& paths) {
  json out = {{"summary", route.summary}, {"security", json::array()}};
  const std::string path = openapi_path(route.path, out);
  const std::string method = route.method == "GET" ? "get" : "post";
  out["operationId"] = openapi_operation_id(method, path);
  for (std::size_t i = 0; i < route.segments.size(); ++i) {
    out["parameters"][i]["description"] = route.segments[i].meaning;
  }
  for (const Field& field : route.parameters) {
    const json schema = field.kind == Field::flag ? json{{"type", "integer"}, {"enum", {0, 1}}}
                                                  : request_field_schema(field);
    out["parameters"].push_back(
        described({{"name", field.name}, {"in", "query"}, {"schema", schema}}, field));
  }
  if (path.starts_with("/v1/")) {
    add_openapi_callers(route, out);
    if (route.path == regions::kMessagesPath) out["security"] = json::array();
    if (method == "get")
      out["parameters"].push_back({{"$ref", "#/components/parameters/min_height"}});
  }
  if (method == "post") out["requestBody"] = openapi_request_body(route);
  json answer = {{"description", "The answer."}};
  answer["content"][std::string(route.content_type)]["schema"] =
      schemas.by_route.at(route_name(route));
  if (path == "/readyz") out["responses"]["503"] = answer;
  if (route.path == "/v1/accesses/*/AuditEvent") out["responses"]["201"] = answer;
  if (route.path == "/v1/accesses/*")
    answer["description"] =
        "The answer. A FHIR client's batch gets a Bundle as application/fhir+json.";
  out["responses"]["200"] = std::move(answer);
  out["responses"]["default"]["$ref"] = "#/components/responses/Error";
  paths[path][method] = std::move(out);
}

/// Sorted, with one line for each part of an operation, so that changes of different routes merge.
void write_openapi(const json& value, std::size_t depth, std::string& out) {
  constexpr std::size_t kDepthOfLines = 4;
  if (depth == kDepthOfLines || !value.is_object() || value.empty()) {
    out += value.dump();
    return;
  }
  const char* before = "{\n";
  for (const auto& [name, member] : value.items()) {
    out.append(before).append(depth + 1, ' ').append(json(name).dump()).append(": ");
    write_openapi(member, depth + 1, out);
    before = ",\n";
  }
  out.append("\n").append(depth, ' ').append("}");
}

void append_misfits(const AnswerSchemas& schemas, const std::string& file, const ApiRoute& route,
                    const std::string& answer) {
  const std::string name = route_name(route);
  for (const std::string& misfit :
       misfits(schemas.by_route.at(name), schemas.by_name, json::parse(answer, nullptr, false),
               name + ": answer")) {
    std::ofstream(file, std::ios::app) << misfit + "\n";  // one write: nodes share the file
  }
}

AnswerSchemas schemas_of_routes(const std::vector<ApiRoute>& all) {
  AnswerSchemas out;
  api::schema_of<v1::Named<"Error", ErrorAnswer>>(out.by_name);
  for (const ApiRoute& route : all) {
    json& schema = out.by_route[route_name(route)] = route.answer(out.by_name);
    if (route.retry == Retry::kept_answer) {
      schema["properties"].emplace("repeated", api::schema::of_type("boolean"));
    }
  }
  return out;
}

std::string openapi_document(const std::vector<ApiRoute>& all) {
  const AnswerSchemas schemas = schemas_of_routes(all);
  json document = json::parse(kOpenApiFrame);
  for (const ApiRoute& route : all) add_openapi_operation(route, schemas, document["paths"]);
  document["components"]["schemas"] = schemas.by_name;
  std::string out;
  write_openapi(document, 0, out);
  return out + '\n';
}

}  // namespace

ApiDescription describe_routes(const std::vector<ApiRoute>& routes) {
  std::vector<ApiRoute> all = joined({routes, unsigned_routes()});
  ApiDescription out;
  if (const char* const file = std::getenv("BAOLIAN_MISFITS")) {
    out.check_answer = std::bind_front(append_misfits, schemas_of_routes(all), std::string(file));
  }
  out.openapi = std::bind_front(openapi_document, std::move(all));
  return out;
}

}  // namespace baolian::node
