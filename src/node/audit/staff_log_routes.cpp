// The route by which an institution's auditors read its staff log (node/runtime/base/staff_log.h).
#include <algorithm>
#include <functional>

#include "contracts/claims/state.h"
#include "contracts/membership/membership.h"
#include "formats/fhir/person_number.h"
#include "node/audit/access_rows.h"
#include "node/audit/api/lists_api.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/employees/employees.h"
#include "node/audit/person/question_index.h"
#include "node/audit/person_accesses.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using IsAsked = std::function<bool(const contracts::ClaimState&)>;
using BillCorrections = std::map<RecordId, PersonCorrection>;

/// The access of a member who handed a letter over or read decisions; nullopt for other entries and
/// other claims.
std::optional<v1::ShownAccess> reader_of_claim(const Services& services, const StaffEntry& entry,
                                               const IsAsked& is_asked,
                                               const BillCorrections& corrections) {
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
  v1::ShownAccess out = access_answer(services.state(), row);
  out.height.reset();  // the staff log has it, not the chain
  out.opened = is_letter ? "letter" : "decision";
  if (entry.evidence.starts_with(StaffEntry::kRefused)) {
    out.outcome = enum_name(AccessOutcome::denied);
    out.code = entry.evidence.substr(StaffEntry::kRefused.size());
    out.why = "The insurer gave no letter.";
  }
  return out;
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

Result<StaffFilter> read_staff_filter(const Services& services, const v1::AuditStaffLog::In& in) {
  StaffFilter out;
  if (in.employee) {
    TRY(const v1::Employee who, audit::find_employee(services, *in.employee, services.self));
    if (!who.member) return fail(Errc::not_found, "no member has this name or id");
    out.member = who.member;
  }
  out.action = in.action;
  out.about = in.about;
  out.person = number_asked_about(out.about);
  if (out.person.empty() && out.about.find_first_not_of("0123456789abcdef") != std::string::npos) {
    return api::bad_body("'about' is an ID number, or an id or its first digits in lower case");
  }
  out.only_refused = in.refused;
  return out;
}

/// The list has persons' numbers, so each look at it is recorded like a question about a person.
Result<v1::AuditStaffLog::Out> list_entries(const ApiCall& call, const v1::AuditStaffLog::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in.window);
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  TRY(const StaffFilter filter, read_staff_filter(services, in));
  TRY(const Height recorded, services.access.record_question(call.member, kLookAtLog, "staff"));
  const auto is_selected = [&](const StaffEntry& entry) {
    return filter(entry) &&
           (filter.about.empty() || may_read_subject(services, call.member, entry));
  };
  TRY(const StaffLog::Page page,
      services.access.staff_log().read(in.after, window.from, window.to, limit, is_selected));
  // A search for a person counts also if it finds nothing.
  if (fhir::has_resident_form(filter.person))
    TRY(api::log_looks(services, call.member, kLookAtLog, {filter.person}));
  v1::AuditStaffLog::Out out{.period = audit::period_of(window), .access_height = recorded};
  TRY(out.entries, audit::show_staff_entries(services, call.member, page));
  if (page.next != 0) out.next = page.next;
  TRY(audit::add_lost_entries(services, window, out.left_out));
  audit::add_unlogged_questions(services.chain, window, out.left_out);
  return out;
}

}  // namespace

Result<void> audit::add_lost_entries(const Services& services, const audit::Window& window,
                                     std::vector<v1::LeftOutRow>& left_out) {
  TRY(const auto gaps, services.access.staff_log().gaps(window.from, window.to));
  for (const StaffLog::Gap& gap : gaps) {
    left_out.push_back({.what = "staff_entries_lost",
                        .institution = services.self,
                        .institution_name = institution_name(services.state(), services.self),
                        .from_ms = gap.from,
                        .to_ms = gap.to});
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

Result<std::vector<v1::ShownStaffEntry>> audit::show_staff_entries(
    const Services& services, const contracts::MemberState& reader, const StaffLog::Page& page) {
  std::set<std::string> persons;
  for (const StaffEntry& entry : page.entries) {
    if (entry.action != StaffLog::kLost && may_read_subject(services, reader, entry))
      persons.insert(number_asked_about(entry.about));
  }
  TRY(api::log_looks(services, reader, kLookAtLog, persons));
  std::vector<v1::ShownStaffEntry> entries;
  for (const StaffEntry& entry : page.entries) {
    v1::ShownStaffEntry one{
        .time_ms = entry.at,
        .member = entry.member,
        .action = entry.action,
        .about = may_read_subject(services, reader, entry) ? entry.about : "(for auditors)",
        .evidence = may_read_evidence(reader, entry) ? entry.evidence : "(for auditors)"};
    TRY(one.member_name, services.store.get(kMemberNames, entry.member));
    if (!entry.commitment.is_zero()) one.commitment = entry.commitment;
    entries.push_back(std::move(one));
  }
  return entries;
}

Result<void> add_own_staff(const Services& services, const IsAsked& is_asked,
                           const audit::Window& window, std::vector<v1::ShownAccess>& accesses,
                           v1::AccessGaps& gaps, const BillCorrections& corrections) {
  // A long list goes on in another answer, which has the later entries.
  const TimeMs end = gaps.more_from_ms.value_or(window.to);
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
  std::ranges::stable_sort(accesses, {}, &v1::ShownAccess::time_ms);
  return audit::add_lost_entries(services, window, gaps.left_out);
}

void add_known_names(const ApiCall& call, std::vector<v1::ShownAccess>& accesses) {
  for (v1::ShownAccess& row : accesses) {
    const std::optional<MemberId>& member = row.asked_by ? row.asked_by : row.member;
    if (member && !row.member_name && row.reader == call.services.self)
      row.member_name = or_throw(call.services.store.get(kMemberNames, *member));
    if (!row.home || !call.node.region_name) continue;
    if (std::string name = call.node.region_name(*row.home); !name.empty())
      row.home_name = std::move(name);
  }
}

std::vector<ApiRoute> staff_log_routes() { return {v1::route<v1::AuditStaffLog>(list_entries)}; }

}  // namespace baolian::node
