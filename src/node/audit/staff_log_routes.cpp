// The route by which an institution's auditors read its staff log (node/runtime/base/staff_log.h).
#include <algorithm>
#include <functional>

#include "contracts/claims/state.h"
#include "contracts/membership/membership.h"
#include "formats/fhir/person_number.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/employees/employees.h"
#include "node/audit/person/question_index.h"
#include "node/audit/person_accesses.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using audit::json;

using IsAsked = std::function<bool(const contracts::ClaimState&)>;
using BillCorrections = std::map<RecordId, PersonCorrection>;

/// The access of a member who handed a letter over or read decisions; nullopt for other entries and
/// other claims.
std::optional<json> reader_of_claim(const Services& services, const StaffEntry& entry,
                                    const IsAsked& is_asked, const BillCorrections& corrections) {
  const auto id = ClaimId::from_hex_text(entry.about);
  const bool is_letter = entry.action == "letter deliver";
  if ((!is_letter && entry.action != "audit claim") || !id) return std::nullopt;
  const auto claim = contracts::find_claim(services.state(), *id);
  if (!claim || !is_asked(*claim)) return std::nullopt;
  AccessRow row;
  row.time = entry.at;
  row.originator = {services.self, entry.member, contracts::SignedBy::institution};
  row.purpose = is_letter ? contracts::Purpose::patrqt : contracts::Purpose::hoperat;
  row.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(*id)};
  row.record = claim->payload;
  if (corrections.contains(row.record.record)) row.correction = corrections.at(row.record.record);
  json out = access_json(services.state(), row);
  out["height"] = nullptr;  // the staff log has it, not the chain
  out["opened"] = is_letter ? "letter" : "decision";
  if (entry.evidence.starts_with(StaffEntry::kRefused)) {
    out["outcome"] = std::string(enum_name(AccessOutcome::denied));
    out["code"] = entry.evidence.substr(StaffEntry::kRefused.size());
    out["why"] = "The insurer gave no letter.";
  }
  return out;
}

TimeMs time_or(const json& ms, TimeMs fallback) {
  return ms.is_null() ? fallback : TimeMs{ms.get<std::uint64_t>()};
}

Result<void> add_staff(const Services& services, const IsAsked& is_asked,
                       const audit::Window& window, json& answer,
                       const BillCorrections& corrections) {
  // A long list goes on in another answer, which has the later entries.
  const TimeMs end = time_or(answer["more_from_ms"], window.to);
  json& accesses = answer["accesses"];
  std::uint64_t next = 0;
  do {
    TRY(const StaffLog::Page page,
        services.access.staff_log().read(next, window.from, end, api::kPageMax));
    for (const StaffEntry& entry : page.entries) {
      if (auto row = reader_of_claim(services, entry, is_asked, corrections))
        accesses.push_back(*std::move(row));
    }
    next = page.next;
  } while (next != 0);
  std::stable_sort(accesses.begin(), accesses.end(), [](const json& a, const json& b) {
    return a["time_ms"].get<std::uint64_t>() < b["time_ms"].get<std::uint64_t>();
  });
  return ok();
}

/// The chain has no names. An institution knows those of its own members.
void name_own_readers(const Services& services, json& accesses) {
  for (json& row : accesses) {
    const json member = row.value("asked_by", row["member"]);
    if (row["reader"] != services.self.hex() || !member.is_string()) continue;
    const auto id = MemberId::from_hex_text(member.get<std::string>());
    const auto name = id ? or_throw(services.store.get(kMemberNames, *id)) : std::nullopt;
    if (name) row["member_name"] = *name;
  }
}

void name_homes(const ApiParts& node, json& accesses) {
  if (!node.region_name) return;
  for (json& row : accesses) {
    const auto home = ChainId::from_hex_text(row.value("home", ""));
    const std::string name = home ? node.region_name(*home) : "";
    if (!name.empty()) row["home_name"] = name;
  }
}

constexpr const char* kLookAtLog = "audit staff";

/// A clerk sees what colleagues did, and on which form.
bool may_read_evidence(const contracts::MemberState& reader, const StaffEntry& entry) {
  return audit::may_read_reason(reader, entry.member) || entry.evidence.empty() ||
         !entry.commitment.is_zero() || entry.evidence.starts_with(StaffEntry::kRefused);
}

constexpr Roles kReviewers = {Role::auditor, Role::compliance, Role::audit_admin,
                              Role::lawful_access};

bool may_read_subject(const Services& services, const contracts::MemberState& reader,
                      const StaffEntry& entry) {
  return !entry.commitment.is_zero() || audit::may_read_question(services, reader, entry.member);
}

struct StaffFilter {
  std::optional<MemberId> member;
  std::string action;
  std::string about;
  std::string person;  ///< `about` as an ID number, in any spelling
  bool only_refused = false;

  bool operator()(const StaffEntry& entry) const {
    // Otherwise each day's list would show the persons of the day before again.
    const bool is_look = entry.action == kLookAtLog && !number_asked_about(entry.about).empty();
    if (is_look && !member && action.empty() && about.empty()) return false;
    return (!member || entry.member == *member) && entry.action.starts_with(action) &&
           (entry.about.starts_with(about) ||
            (!person.empty() && number_asked_about(entry.about) == person)) &&
           (!only_refused || entry.evidence.starts_with(StaffEntry::kRefused));
  }
};

Result<StaffFilter> read_staff_filter(const ApiCall& call) {
  const auto& query = call.http.query;
  StaffFilter out;
  if (query.contains("employee")) {
    TRY(const v1::Employee who,
        audit::find_employee(call.services, query.at("employee"), call.services.self));
    if (!who.member) return fail(Errc::not_found, "no member has this name or id");
    out.member = who.member;
  }
  if (query.contains("action")) out.action = query.at("action");
  if (query.contains("about")) out.about = query.at("about");
  out.person = number_asked_about(out.about);
  if (out.person.empty() && out.about.find_first_not_of("0123456789abcdef") != std::string::npos) {
    return api::bad_body("'about' is an ID number, or an id or its first digits in lower case");
  }
  TRY(const std::uint64_t refused, api::query_number(call.http, "refused", 0));
  out.only_refused = refused != 0;
  return out;
}

/// The list has persons' numbers, so each look at it is recorded like a question about a person.
Result<std::string> list_entries(const ApiCall& call) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", 0));
  TRY(const std::size_t limit, api::query_limit(call.http));
  TRY(const StaffFilter filter, read_staff_filter(call));
  TRY(const Height recorded, services.access.record_question(call.member, kLookAtLog, "staff"));
  const auto is_selected = [&](const StaffEntry& entry) {
    return filter(entry) &&
           (filter.about.empty() || may_read_subject(services, call.member, entry));
  };
  TRY(const StaffLog::Page page,
      services.access.staff_log().read(after, window.from, window.to, limit, is_selected));
  // A search for a person counts also if it finds nothing.
  if (fhir::has_resident_form(filter.person))
    TRY(api::log_looks(services, call.member, kLookAtLog, {filter.person}));
  TRY(json entries, audit::show_staff_entries(services, call.member, page));
  json out = {{"entries", std::move(entries)},
              {"next", page.next == 0 ? json(nullptr) : json(page.next)},
              {"access_height", recorded.value}};
  audit::add_window(out, window);
  out["left_out"] = json::array();
  TRY(audit::add_lost_entries(services, window, out["left_out"]));
  audit::add_unlogged_questions(services.chain, window, out["left_out"]);
  return out.dump();
}

}  // namespace

Result<void> audit::add_lost_entries(const Services& services, const audit::Window& window,
                                     json& left_out) {
  TRY(const auto gaps, services.access.staff_log().gaps(window.from, window.to));
  for (const StaffLog::Gap& gap : gaps) {
    left_out.push_back({{"what", "staff_entries_lost"},
                        {"institution", services.self.hex()},
                        {"institution_name", institution_name(services.state(), services.self)},
                        {"from_ms", gap.from.value},
                        {"to_ms", gap.to.value}});
  }
  return ok();
}

bool audit::may_read_reason(const contracts::MemberState& reader, const MemberId& author) {
  return kReviewers.allow(reader) || author == reader.member.id;
}

bool audit::may_read_question(const Services& services, const contracts::MemberState& reader,
                              const MemberId& author) {
  if (may_read_reason(reader, author)) return true;
  const auto member = contracts::find_member(services.state(), services.self, author);
  return !member || !kReviewers.allow(*member);
}

Result<json> audit::show_staff_entries(const Services& services,
                                       const contracts::MemberState& reader,
                                       const StaffLog::Page& page) {
  std::set<std::string> persons;
  for (const StaffEntry& entry : page.entries) {
    if (entry.action != StaffLog::kLost && may_read_subject(services, reader, entry))
      persons.insert(number_asked_about(entry.about));
  }
  TRY(api::log_looks(services, reader, kLookAtLog, persons));
  json entries = json::array();
  for (const StaffEntry& entry : page.entries) {
    json one = {
        {"time_ms", entry.at.value},
        {"member", entry.member.hex()},
        {"action", entry.action},
        {"about", may_read_subject(services, reader, entry) ? entry.about : "(for auditors)"},
        {"evidence", may_read_evidence(reader, entry) ? entry.evidence : "(for auditors)"}};
    TRY(const auto name, services.store.get(kMemberNames, entry.member));
    if (name) one["member_name"] = *name;
    if (!entry.commitment.is_zero()) one["commitment"] = entry.commitment.hex();
    entries.push_back(std::move(one));
  }
  return entries;
}

Result<void> add_own_staff(const Services& services, const IsAsked& is_asked,
                           const audit::Window& window, json& answer,
                           const BillCorrections& corrections) {
  TRY(add_staff(services, is_asked, window, answer, corrections));
  return audit::add_lost_entries(services, window, answer["left_out"]);
}

ApiHandler with_staff(ApiHandler ask) {
  return [ask = std::move(ask)](const ApiCall& call) -> Result<std::string> {
    TRY(std::string text, ask(call));
    json answer = json::parse(text);
    const audit::Window window{time_or(answer["from_ms"], {}),
                               time_or(answer["to_ms"], {UINT64_MAX})};
    // A list about a person has its staff already, because only it knows the person's bills.
    if (is_authority(call.services) && answer.contains("record")) {
      TRY(const RecordId record, RecordId::from_hex_text(answer["record"].get<std::string>()));
      const auto is_asked = [&](const auto& claim) { return claim.payload.record == record; };
      TRY(add_own_staff(call.services, is_asked, window, answer));
    }
    name_own_readers(call.services, answer["accesses"]);
    name_homes(call.node, answer["accesses"]);
    return answer.dump();
  };
}

std::vector<ApiRoute> staff_log_routes() {
  return {
      {.method = "GET",
       .path = "/v1/audit/staff",
       /// `action` is the command. `evidence` is `REFUSED` with a code for a refused request.
       /// `left_out` has periods whose entries were lost. The parameters `action` and `about`
       /// select by the beginning.
       .summary = "The staff log of this institution.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .parameters = api::window_fields() + Fields{{"limit", Field::count},
                                                   {"after", Field::number},
                                                   {"employee"},
                                                   {"action"},
                                                   {"about"},
                                                   {"refused", Field::flag}},
       .records_access = true,
       .in_upgrade_mode = true,
       .answer =
           "...Period entries:[StaffEntry={time_ms:int member member_name? action about evidence "
           "commitment?}] next:int|null access_height:int left_out:[LeftOut]",
       .handler = list_entries},
  };
}

}  // namespace baolian::node
