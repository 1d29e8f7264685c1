// AuditEvent: the accesses of an auditor's question, by IHE BALP.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "contracts/membership/network.h"
#include "contracts/records/access_report.h"
#include "crypto/hash.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/interfaces/systems/fhir_api.h"
#include "node/interfaces/systems/fhir_routes.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node::r4 {
namespace {

constexpr const char* kPatientRead =
    "https://profiles.ihe.net/ITI/BALP/StructureDefinition/IHE.BasicAudit.PatientRead";
constexpr const char* kDicom = "http://dicom.nema.org/resources/ontology/DCM";
constexpr const char* kPatientRecordEvent = "110110";
constexpr const char* kExportEvent = "110106";
constexpr const char* kDestinationRole = "110152";
constexpr const char* kSourceRole = "110153";

using Addresses = std::map<InstitutionId, std::string>;

json node_agent(const Services& services, const Addresses& addresses, const char* role,
                const InstitutionId& id) {
  const auto address = addresses.find(id);  // a removed institution has none
  return {{"type", coded(kDicom, role)},
          {"who", organization(services, id)},
          {"requestor", false},
          {"network", {{"address", address == addresses.end() ? "unknown" : address->second}}}};
}

json member_agent(const json& access) {
  const bool is_for_person = access.contains("asked_by");
  const json& member = access.at(is_for_person ? "asked_by" : "member");
  if (member.is_null()) return nullptr;
  const bool is_person = is_for_person || access.at("read_by") == "person";
  json out = {{"type", coded(hl7_system("v3-ParticipationType"), "IRCP")},
              {"who", reference(is_person ? "Practitioner" : "Device", "member", member)},
              {"requestor", true}};
  for (const json& role : access.at(is_for_person ? "asked_by_roles" : "roles")) {
    out["role"].push_back(coded(own_system("role"), role.get<std::string>()));
  }
  return out;
}

json audit_entity(json what, const char* type, const char* role) {
  return {{"what", std::move(what)},
          {"type", coding(hl7_system("audit-entity-type"), type)},
          {"role", coding(hl7_system("object-role"), role)}};
}

/// The place on the chain, so a repository can tell what it has. The staff log has no such place.
std::string audit_event_id(json access) {
  access.erase("corrected");
  if (access.at("height").is_null()) return crypto::digest(as_bytes(access.dump())).hex();
  return access.at("height").dump() + "." + access.at("leaf").dump();
}

/// `person`: null unless the question named one.
Result<json> audit_event(const Services& services, const Addresses& addresses, const json& access,
                         json person) {
  TRY(const auto reader, api::id_member<InstitutionId>(access, "reader"));
  TRY(const auto id, api::id_member<RecordId>(access, "record"));
  const std::string outcome = access.at("outcome");
  const auto record = contracts::find_record(services.state(), id);
  const InstitutionId source = outcome == "read" || !record ? reader : record->custodian;
  if (person.is_null() && record && record->subject) person = patient(*record->subject);
  if (person.is_null()) person = {{"type", "Patient"}, {"display", "known to the custodian only"}};
  json data = audit_entity(reference("DocumentReference", "record", id.hex()), "2", "4");
  for (const char* name : {"basis", "basis_id", "corrected"}) {
    if (access.value(name, json()).is_null()) continue;
    data["detail"].push_back({{"type", name}, {"valueString", access.at(name)}});
  }
  const std::string purpose = access.at("purpose");
  json out = {
      {"resourceType", "AuditEvent"},
      {"id", audit_event_id(access)},
      {"type", coding(hl7_system("audit-event-type"), "rest")},
      {"subtype", json::array({coding("http://hl7.org/fhir/restful-interaction", "read")})},
      {"action", "R"},
      {"recorded", instant(services, TimeMs{access.at("time_ms").get<std::uint64_t>()})},
      {"outcomeDesc", access.value("code", outcome)},
      {"purposeOfEvent", json::array({coded(hl7_system("v3-ActReason"), purpose)})},
      {"agent",
       json::array({node_agent(services, addresses, kDestinationRole, reader),
                    node_agent(services, addresses, kSourceRole, source), member_agent(access)})},
      {"source", {{"observer", organization(services, services.self)}}},
      {"entity", json::array({std::move(data), audit_entity(std::move(person), "1", "1")})}};
  if (access.at("basis") == "break_glass") {
    out["purposeOfEvent"].push_back(coded(hl7_system("v3-ActReason"), "BTG"));
  }
  if (outcome == "exported") {
    out["type"] = coding(kDicom, kExportEvent);
    out.erase("subtype");
    out["agent"][0] = {{"type", coded(kDicom, kDestinationRole)},
                       {"who", reference("Organization", "chain", access.at("home"))},
                       {"requestor", false}};
    if (json& member = out["agent"][2]; member.is_object()) member.erase("type");  // no recipient
    out["outcome"] = "0";
    return out;
  }
  if (outcome == "granted") return out;  // nothing has left the custodian, so it is open
  const bool is_success = outcome != "denied" && outcome != "mismatched";
  out["outcome"] = is_success ? "0" : "4";
  if (is_success) out["meta"]["profile"].push_back(kPatientRead);
  return out;
}

Result<json> reported_event(const Services& services, const json& row, const json& person) {
  TRY(const auto reporter, api::id_member<InstitutionId>(row, "reader"));
  const std::string kind = row.at("kind");
  json reader = member_agent(row);
  if (reader.is_null() && !row.at("code").is_null()) {
    const char* type = row.at("read_by") == "person" ? "Practitioner" : "Device";
    reader = {{"who", reference(type, "reader", row.at("code"))}, {"requestor", true}};
  }
  const json institution = {{"who", organization(services, reporter)}, {"requestor", false}};
  json system = audit_entity({{"display", row.at("system")}}, "2", "4");
  system["detail"].push_back({{"type", "kind"}, {"valueString", kind}});
  system["detail"].push_back({{"type", "count"}, {"valueString", row.at("count").dump()}});
  if (row.contains("corrected"))
    system["detail"].push_back({{"type", "corrected"}, {"valueString", row.at("corrected")}});
  std::string name;
  for (const char* part : {"pseudonym", "code", "time_ms", "kind", "read_by", "count"})
    name += row.at(part).dump();
  return json{
      {"resourceType", "AuditEvent"},
      {"id", audit_event_id(row) + "." + crypto::digest(as_bytes(name)).hex().substr(0, 16)},
      {"type", coding(kDicom, kind == "copied" ? kExportEvent : kPatientRecordEvent)},
      {"action", kind == "changed"  ? "U"
                 : kind == "listed" ? "E"
                                    : "R"},
      {"recorded", instant(services, TimeMs{row.at("time_ms").get<std::uint64_t>()})},
      {"outcome", "0"},
      {"outcomeDesc", "reported"},
      {"agent", json::array({institution, reader})},
      {"source", {{"observer", organization(services, reporter)}}},
      {"entity", json::array({std::move(system), audit_entity(person, "1", "1")})}};
}

/// Only a destruction deletes data. An erasure and a day of keeping change its status.
Result<json> erasure_event(const Services& services, const json& row, const json& person) {
  TRY(const auto institution, api::id_member<InstitutionId>(row, "institution"));
  json data = audit_entity(reference("DocumentReference", "record", row.at("record")), "2", "4");
  if (row.contains("kept_until")) {
    data["detail"].push_back({{"type", "kept_until"}, {"valueString", row.at("kept_until")}});
  }
  json out = {{"resourceType", "AuditEvent"},
              {"id", audit_event_id(row)},
              {"type", coding(kDicom, kPatientRecordEvent)},
              {"action", row.at("step") == "destroyed" ? "D" : "U"},
              {"recorded", instant(services, TimeMs{row.at("time_ms").get<std::uint64_t>()})},
              {"outcome", "0"},
              {"outcomeDesc", row.at("step")},
              {"source", {{"observer", organization(services, services.self)}}},
              {"entity", json::array({std::move(data)})}};
  out["agent"].push_back({{"who", organization(services, institution)}, {"requestor", false}});
  if (row.contains("member")) {
    out["agent"].push_back(
        {{"who", reference("Practitioner", "member", row.at("member"))}, {"requestor", true}});
  }
  if (!person.is_null()) out["entity"].push_back(audit_entity(person, "1", "1"));
  return out;
}

Result<json> accesses_by_institution(const ApiCall& call, const InstitutionId& id,
                                     const audit::Window& window) {
  const Services& services = call.services;
  if (!contracts::find_institution(services.state(), id)) {
    return fail(Errc::not_found, "the chain has no such institution");
  }
  const std::vector logs = {audit::log_of(ledger::LogKind::reads_by_institution, id),
                            audit::log_of(ledger::LogKind::denials_by_institution, id)};
  for (const ledger::LogId& list : logs) TRY(call.node.admit_list(call, list));
  const AccessList found = accesses_of(services.chain, logs, window.from, window.to);
  v1::AccessGaps gaps = gaps_of(found);
  audit::add_unrecorded_denials(services.chain, window, gaps.left_out);
  if (is_authority(services, id))
    gaps.left_out.push_back(audit::left_out_row(services, "letters_and_decisions", id));
  const auto systems = contracts::stored_access_sources(services.state());
  if (std::ranges::count(systems, id, &contracts::AccessSourceState::institution) > 0) {
    gaps.left_out.push_back(audit::left_out_row(services, "reported_accesses", id));
  }
  json out = api::answer_json(gaps);
  out["accesses"] = api::answer_json(accesses_answer(services.state(), found));
  return out;
}

bool is_later_page(const ApiCall& call) { return call.http.query.contains("from_ms"); }

/// Puts the request as the auditor's question that has the same accesses.
Result<json> ask_as_auditor(const std::vector<ApiRoute>& questions, const ApiCall& call,
                            const v1::SearchAuditEvents::In& in) {
  json body = call.body;
  if (body.count("person") + body.count("record") + body.count("institution") != 1) {
    return api::bad_body("give one of 'person', 'record' and 'institution'");
  }
  if (in.institution) return accesses_by_institution(call, *in.institution, audit::window_of(in));
  if (is_later_page(call)) {
    body["from_ms"] = in.from_ms;
    body.erase("request_id");  // that of the first page
  }
  if (in.person) body["all"] = true;
  net::HttpRequest http = call.http;
  for (const char* name : {"from_ms", "to_ms"}) {
    if (body.contains(name)) http.query[name] = body[name].dump();
  }
  std::vector<std::string> path = {"v1", "audit", "person"};
  if (in.record) path = {"v1", "audit", "records", *in.record};
  const auto route =
      std::ranges::find_if(questions, [&](const ApiRoute& one) { return one.has_path(path); });
  if (route == questions.end()) return api::bad_body("'record' is no id");
  TRY(route->roles.require(call.member));
  ApiCall asked{.services = call.services,
                .node = call.node,
                .http = http,
                .body = body,
                .member = call.member,
                .path = path,
                .bind = call.bind,
                .reach_certified = call.reach_certified};
  const Result<std::string> text = route->handler(asked);
  call.request_id = asked.request_id;
  if (!text) return text.error();
  return json::parse(*text);
}

void warn_of_gaps(const Services& services, const json& answer, SearchSet& out) {
  for (const json& one : answer.value("systems", json::array())) {
    const json& until = one.at("complete_until_ms");
    const bool is_behind = one.at("state") != "ended" && until < answer.at("to_ms");
    const json& from = one.at("complete_from_ms");
    const bool begins_later = answer.at("from_ms") != 0 && answer.at("from_ms") < from;
    if (!is_behind && !begins_later && one.at("missing") == 0 && one.at("unassigned") == 0)
      continue;
    out.warn(
        "incomplete",
        fmt::format(
            "the log of {} of {} is reported {}until {}; lines known to be missing: {}; without a "
            "person: {}",
            one.value("system", ""), one.value("institution_name", ""),
            from == 0 ? "" : "from " + instant(services, TimeMs{from.get<std::uint64_t>()}) + " ",
            instant(services, TimeMs{until.get<std::uint64_t>()}), one.at("missing").dump(),
            one.at("unassigned").dump()));
  }
  if (const json count = answer.value("hospitals_without_log", json(0)); count != 0) {
    out.warn("incomplete",
             "not included: the own systems of hospitals without an access log: " + count.dump());
  }
  for (const json& gap : answer.value("left_out", json::array())) {
    const json& name = gap.at("institution_name");
    out.warn("incomplete", fmt::format("not included: {}{}", gap.value("what", ""),
                                       name.is_string() ? " of " + name.get<std::string>() : ""));
  }
  for (const char* name : {"missing", "unreadable", "refused"}) {
    const json count = answer.value(name, json(0));
    if (count == 0) continue;
    out.warn("incomplete", fmt::format("not included: {} {} accesses",
                                       count.is_null() ? "many" : count.dump(), name));
  }
}

/// These rows of a person's list are no accesses to a record, so they have no AuditEvent.
void warn_of_other_rows(const json& answer, SearchSet& out) {
  if (!answer.contains("questions"))
    out.warn("incomplete", "not included: who asked about the person; the bureau's list has it");
  for (const auto& [name, what] : {std::pair("questions", "questions about the person"),
                                   std::pair("keys", "changes of the person's keys")}) {
    if (!answer.contains(name) || answer.at(name).empty()) continue;
    out.warn("incomplete", fmt::format("not included: {} {}; `baolian audit person` lists them",
                                       answer.at(name).size(), what));
  }
}

Result<std::string> search_audit_events(const std::vector<ApiRoute>& questions, const ApiCall& call,
                                        const v1::SearchAuditEvents::In& in) {
  const Services& services = call.services;
  TRY(const json answer, ask_as_auditor(questions, call, in));
  json person;
  if (in.person) {
    TRY(const std::string number, v1::known_number_of(services, in.person));
    person = patient(services, number);
  }
  Addresses addresses;
  for (const auto& one : contracts::read_nodes(services.genesis, services.state())) {
    if (!one.node.address.empty()) addresses.emplace(one.institution, one.node.address);
  }
  // The page ends where the first of the two lists is cut.
  const json rows_end = answer.value("reported_more_from_ms", json());
  json more = answer.at("more_from_ms");
  if (more.is_null() || (!rows_end.is_null() && rows_end < more)) more = rows_end;
  const std::uint64_t page_ms = is_later_page(call) ? in.from_ms : 0;
  SearchSet out;
  for (const json& access : answer.at("accesses")) {
    if (!rows_end.is_null() && access.at("time_ms") >= rows_end) continue;
    TRY(json event, audit_event(services, addresses, access, person));
    out.add(std::move(event));
  }
  for (const json& row : answer.value("erasures", json::array())) {
    if (!rows_end.is_null() && row.at("time_ms") >= rows_end) continue;
    TRY(json event, erasure_event(services, row, person));
    out.add(std::move(event));
  }
  for (const json& row : answer.value("reported", json::array())) {
    if (row.at("time_ms") < page_ms || (!more.is_null() && row.at("time_ms") >= more)) continue;
    TRY(json event, reported_event(services, row, person));
    out.add(std::move(event));
  }
  warn_of_gaps(services, answer, out);
  if (!person.is_null()) warn_of_other_rows(answer, out);
  return std::move(out).text(more.is_null() ? "" : call.http.path + "?from_ms=" + more.dump());
}

}  // namespace
}  // namespace baolian::node::r4

namespace baolian::node {

std::vector<ApiRoute> fhir_audit_routes(std::vector<ApiRoute> questions) {
  return {v1::route<v1::SearchAuditEvents>(
      std::bind_front(r4::search_audit_events, std::move(questions)))};
}

}  // namespace baolian::node
