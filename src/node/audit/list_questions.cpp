#include "node/audit/list_questions.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/membership/governance_state.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "ledger/json.h"
#include "node/api/api_fields.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/audit/deadline_rows.h"
#include "node/audit/staff_log_routes.h"
#include "node/base/audit_log_page.h"
#include "node/records/record_access.h"
#include "node/store/commitment_openings.h"

namespace baolian::node {
namespace {

using audit::json;
using ledger::LogId;
using ledger::LogKind;

constexpr std::size_t kPayoutPageMax = 1000;
constexpr std::uint64_t kMemberPageMax = 10'000;

/// Reads the institution from the query parameter `name`. It must be on the chain.
Result<InstitutionId> read_institution(const Services& services, const net::HttpRequest& request,
                                       const char* name) {
  const auto found = request.query.find(name);
  if (found == request.query.end()) {
    return api::bad_body(std::string("'") + name + "' must be the id of an institution");
  }
  TRY(const auto id, api::id_from<InstitutionId>(found->second, name));
  if (!services.state().read(contracts::keys::institution(id))) {
    return fail(Errc::not_found, "no institution of this chain has that id");
  }
  return id;
}

json listed_accesses(const Services& services, const std::vector<LogId>& logs,
                     const AccessList& list) {
  json rows = json::array();
  for (const AccessRow& row : list.rows) rows.push_back(access_json(services.state(), row));
  json lists = json::array();
  for (const LogId& log : logs) {
    json one = audit::log_json(services.chain, log);
    if (one["count"] != 0 || logs.size() == 1) lists.push_back(std::move(one));
  }
  json out = {{"accesses", std::move(rows)}, {"lists", std::move(lists)}};
  add_gaps(out, list);
  return out;
}

/// Only the insurer's own staff with access to payments may see amounts.
bool sees_amounts(const Services& services, const contracts::MemberState& member,
                  const InstitutionId& insurer) {
  return insurer == services.self &&
         Roles({Role::claims_adjuster, Role::compliance, Role::auditor}).allow(member);
}

/// Finds the payout for a row of the payouts' log and adds claim, decision and hospital to the row.
std::optional<contracts::ClaimPaid> add_payout(const Services& services,
                                               const ledger::SharedLeaves& leaves, json& row) {
  const auto leaf = row["leaf"].get<std::size_t>();
  if (!leaves || leaf >= leaves->size()) return std::nullopt;
  const auto receipt = decode<ledger::Receipt>((*leaves)[leaf].receipt);
  auto paid = receipt ? contracts::find_event<contracts::ClaimPaid>(*receipt) : std::nullopt;
  if (!paid) return std::nullopt;
  row["claim"] = paid->claim.hex();
  row["decision"] = paid->number;
  const auto claim = contracts::find_claim(services.state(), paid->claim);
  if (claim) row["reporter_name"] = institution_name(services.state(), claim->reporter);
  return paid;
}

void add_amount(const Services& services, const contracts::ClaimPaid& paid, json& row) {
  const auto decision = contracts::find_decision(services.state(), paid.claim, paid.number);
  const auto kept = decision ? services.openings.find(decision->decision)
                             : Result<KeptDecision>(fail(Errc::not_found, "no such decision"));
  if (!kept) return;
  std::uint64_t amount = 0;
  for (const BalanceOpening& payout : kept->file.payouts) amount += payout.amount;
  row["amount_fen"] = amount;
  row["nothing_paid"] = amount == 0;
}

/// Adds payouts to the rows. Amounts come from bills, so the access is recorded first.
Result<void> add_payouts(const Services& services, const contracts::MemberState& member, json& rows,
                         bool with_amounts) {
  std::vector<std::pair<json*, contracts::ClaimPaid>> found;
  std::set<ClaimId> claims;
  Height read;
  ledger::SharedLeaves leaves;
  for (json& row : rows) {
    const Height height{row["height"].get<std::uint64_t>()};
    if (height != std::exchange(read, height)) leaves = services.chain.shared_leaves(height);
    const auto paid = add_payout(services, leaves, row);
    if (!paid || !with_amounts) continue;
    found.emplace_back(&row, *paid);
    claims.insert(paid->claim);
  }
  if (found.empty()) return ok();
  TRY(const ClaimView view,
      services.access.view_claims(member, {claims.begin(), claims.end()}, "amounts of payouts"));
  for (const auto& [row, paid] : found) {
    if (view.shows(paid.claim)) add_amount(services, paid, *row);
  }
  return ok();
}

json member_json(const ledger::Member& member) {
  json roles = json::array();
  for (const Role role : member.roles) roles.push_back(std::string(enum_name(role)));
  json out = {{"member", member.id.hex()},
              {"kind", std::string(enum_name(member.kind))},
              {"roles", std::move(roles)},
              {"valid_from_ms", member.valid_from.value},
              {"valid_to_ms", member.valid_to.value}};
  if (member.kind == ledger::MemberKind::system) {
    out["software"] = member.software;
    out["responsible"] = member.responsible.hex();
  }
  return out;
}

/// Which members an answer has: those of `only`, or of all, whose signing key follows `after`.
struct MemberPage {
  std::optional<InstitutionId> only;
  std::optional<PublicKey> after;
  std::uint64_t limit = kMemberPageMax;  ///< for each institution
};

Result<MemberPage> read_member_page(const Services& services, const net::HttpRequest& request) {
  MemberPage out;
  if (request.query.contains("institution")) {
    TRY(out.only, read_institution(services, request, "institution"));
  }
  if (const auto after = request.query.find("after"); after != request.query.end()) {
    if (!out.only) return api::bad_body("'after' needs the 'institution' whose 'next' it is");
    TRY(out.after, api::id_from<PublicKey>(after->second, "after"));
  }
  TRY(const std::uint64_t limit, api::query_number(request, "limit", kMemberPageMax));
  out.limit = std::clamp<std::uint64_t>(limit, 1, kMemberPageMax);
  return out;
}

struct ValidMembers {
  json rows = json::array();
  PublicKey last;
  bool has_more = false;
};

/// Members that were valid at any time in the window. `joined`: MemberHistory::update().
Result<std::map<InstitutionId, ValidMembers>> valid_members(
    const ledger::StateReader& state, const MemberHistory& history,
    const std::map<InstitutionId, TimeMs>& joined, const audit::Window& window,
    const MemberPage& page) {
  std::map<InstitutionId, ValidMembers> out;
  const auto add = [&](contracts::MemberState found) -> Result<void> {
    ledger::Member& member = found.member;
    ValidMembers& list = out[found.institution];
    const bool is_skipped = (page.only && found.institution != *page.only) ||
                            (page.after && member.signing_key <= *page.after);
    if (is_skipped || list.has_more) return ok();
    TRY(const auto enrolled, history.enrolled(found.institution, member.id));
    const auto came = joined.find(found.institution);
    const TimeMs since = enrolled.value_or(came == joined.end() ? TimeMs{} : came->second);
    member.valid_from = std::max(member.valid_from, since);
    if (member.valid_from >= window.to || window.from >= member.valid_to) return ok();
    list.has_more = list.rows.size() == page.limit;
    if (list.has_more) return ok();
    list.rows.push_back(member_json(member));
    list.last = member.signing_key;
    return ok();
  };
  Result<void> added = ok();
  ledger::find_row(state, to_bytes("member/"), [&](const ledger::KeyValue& row) {
    if (auto found = decode<contracts::MemberState>(row.value)) added = add(*std::move(found));
    return !added;
  });
  TRY(std::move(added));
  return out;
}

/// When the institutions removed this one from the network; its members cannot act since.
std::optional<TimeMs> removed_at(const ledger::StateReader& state, const InstitutionId& id) {
  const auto standing =
      ledger::read_as<contracts::StandingState>(state, contracts::keys::institution_standing(id));
  const bool is_removed = standing && standing->standing == contracts::Standing::removed;
  return is_removed ? std::optional(standing->since) : std::nullopt;
}

AccessList all_refused(const Services& services, const audit::Window& window) {
  std::vector<LogId> logs;
  for (const InstitutionId& id : audit::all_institutions(services.state())) {
    logs.push_back({LogKind::denials_by_institution, contracts::id_cast<Hash>(id)});
  }
  return accesses_of(services.chain, logs, window.from, window.to);
}

/// Refused accesses by this institution's members, and by others to records that it holds.
AccessList refused_here(const Services& services, const ListRights& rights,
                        const audit::Window& window) {
  AccessList out = all_refused(services, window);
  std::erase_if(out.rows, [&](const AccessRow& row) {
    return row.originator.institution != services.self && !rights.holds_record(row.record.record);
  });
  return out;
}

/// These are in lists that this institution cannot prove.
std::size_t of_others(const Services& services, const AccessList& list) {
  if (audit::is_authority(services)) return 0;
  return static_cast<std::size_t>(std::count_if(
      list.rows.begin(), list.rows.end(),
      [&](const AccessRow& row) { return row.originator.institution != services.self; }));
}

/// Refused accesses to the record. No list has them by record, so they are selected from those of
/// all institutions. This also finds refusals from before the chain knew the record's person.
AccessList refused_accesses(const Services& services, const RecordId& record,
                            const audit::Window& window) {
  AccessList out = all_refused(services, window);
  std::erase_if(out.rows, [&](const AccessRow& row) { return row.record.record != record; });
  return out;
}

}  // namespace

std::vector<ApiRoute> ListQuestions::routes() {
  return {
      {.method = "GET",
       .path = "/v1/audit/records/*",
       .summary = "The accesses to a record.",
       .roles = kAuditRoles,
       .parameters = api::window_fields(),
       .handler = with_staff(std::bind_front(&ListQuestions::record, this))},
      {.method = "GET",
       .path = "/v1/audit/denials",
       .summary = "Accesses that the chain denied.",
       .roles = kAuditRoles,
       .parameters = api::window_fields() + Fields{{"institution"}, {"record"}},
       .handler = std::bind_front(&ListQuestions::denials, this)},
      {.method = "GET",
       .path = "/v1/audit/overdue",
       .summary = "Deadlines that were missed.",
       .roles = kAuditRoles | Role::claims_adjuster,
       .parameters = api::window_fields() + Fields{{"after", Field::number}},
       .handler = std::bind_front(&ListQuestions::overdue, this)},
      {.method = "GET",
       .path = "/v1/audit/payouts",
       .summary = "The payouts of an insurer.",
       .roles = kAuditRoles | Role::claims_adjuster,
       .parameters = api::window_fields() + Fields{{"insurer"}, {"after", Field::number}},
       .records_access = true,
       .handler = std::bind_front(&ListQuestions::payouts, this)},
      {.method = "GET",
       .path = "/v1/audit/members",
       .summary = "The members that were valid in a period.",
       .roles = kAnyMember,
       .parameters =
           api::window_fields() + Fields{{"institution"}, {"limit", Field::count}, {"after"}},
       .handler = std::bind_front(&ListQuestions::members, this)},
      {.method = "GET",
       .path = "/v1/audit/checkpoint",
       .summary = "The newest certified header, and proof of an older one.",
       .roles = kAnyMember,
       .parameters = {{"height", Field::number}},
       .handler = std::bind_front(&ListQuestions::checkpoint, this)},
  };
}

Result<std::string> ListQuestions::record(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const RecordId id, audit::find_record_id(services_.state(), call.path[3]));
  const std::vector<LogId> logs = {{LogKind::reads_of_record, contracts::id_cast<Hash>(id)}};
  TRY(rights_.admit(call, logs.front()));
  json out =
      listed_accesses(services_, logs, accesses_of(services_.chain, logs, window.from, window.to));
  out["record"] = id.hex();
  const AccessList refused = refused_accesses(services_, id, window);
  // Without a number, the refused accesses were not all read.
  out["refused"] = refused.more_from ? json(nullptr) : json(refused.rows.size());
  out["left_out"] = json::array();
  const auto state = contracts::find_record(services_.state(), id);
  const bool has_claim =
      state && state->subject && state->record_class == contracts::RecordClass::bill;
  if (has_claim) audit::add_letter_readers(services_, out["left_out"]);
  audit::add_window(out, window);
  return out.dump();
}

/// Denials for the members of one institution, or of all whose denials the member may see, or for
/// one record.
Result<std::string> ListQuestions::denials(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  std::vector<LogId> logs;
  const auto add = [&logs](const InstitutionId& id) {
    logs.push_back({LogKind::denials_by_institution, contracts::id_cast<Hash>(id)});
  };
  if (call.http.query.contains("institution")) {
    TRY(const InstitutionId one, read_institution(services_, call.http, "institution"));
    add(one);
    TRY(rights_.admit(call, logs.front()));
  } else if (audit::is_authority(services_)) {
    for (const InstitutionId& id : audit::all_institutions(services_.state())) add(id);
  } else {
    add(services_.self);
  }
  json out;
  json left_out = json::array();
  audit::add_unrecorded_denials(services_.chain, window, left_out);
  if (const auto record = call.http.query.find("record"); record != call.http.query.end()) {
    TRY(const RecordId id, audit::find_record_id(services_.state(), record->second));
    TRY(rights_.admit(call, {LogKind::reads_of_record, contracts::id_cast<Hash>(id)}));
    const AccessList found = refused_accesses(services_, id, window);
    out = listed_accesses(services_, logs, found);
    if (!audit::is_authority(services_)) out["not_in_evidence"] = of_others(services_, found);
    out["record"] = id.hex();
  } else {
    const bool is_here =
        !call.http.query.contains("institution") && !audit::is_authority(services_);
    const AccessList found = is_here ? refused_here(services_, rights_, window)
                                     : accesses_of(services_.chain, logs, window.from, window.to);
    out = listed_accesses(services_, logs, found);
    out["not_in_evidence"] = of_others(services_, found);
    if (is_here)
      left_out.push_back(
          {{"what", "denials_elsewhere"}, {"institution", nullptr}, {"institution_name", nullptr}});
  }
  out["left_out"] = std::move(left_out);
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> ListQuestions::overdue(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", 0));
  json out = missed_deadlines(services_, window.from, window.to, after);
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> ListQuestions::payouts(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", 0));
  TRY(const InstitutionId insurer, read_institution(services_, call.http, "insurer"));
  const LogId log{LogKind::payouts_of_insurer, contracts::id_cast<Hash>(insurer)};
  TRY(rights_.admit(call, log));
  json out = json::parse(log_page_json(
      services_.chain,
      {.log = log, .from = window.from, .to = window.to, .after = after, .limit = kPayoutPageMax}));
  const bool with_amounts = sees_amounts(services_, call.member, insurer);
  TRY(add_payouts(services_, call.member, out["entries"], with_amounts));
  out["insurer_name"] = institution_name(services_.state(), insurer);
  out["currency"] = services_.genesis.currency;
  out["amounts_shown"] = with_amounts;
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> ListQuestions::members(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  if (window.to <= services_.genesis.created) {
    return api::bad_body("the chain did not exist then: it began later");
  }
  TRY(const MemberPage page, read_member_page(services_, call.http));
  const std::map<InstitutionId, TimeMs> since = history_.update();
  TRY(auto members, valid_members(services_.state(), history_, since, window, page));
  json institutions = json::array();
  for (const InstitutionId& id : audit::all_institutions(services_.state())) {
    if (page.only && id != *page.only) continue;
    const auto institution = contracts::find_institution(services_.state(), id);
    const auto joined = since.find(id);
    const bool came_later = joined != since.end() && joined->second >= window.to;
    const auto removed = removed_at(services_.state(), id);
    if (!institution || came_later || (removed && *removed <= window.from)) continue;
    ValidMembers& list = members[id];
    for (json& one : list.rows) {
      if (removed && one["valid_to_ms"] > removed->value) one["valid_to_ms"] = removed->value;
    }
    institutions.push_back(
        {{"institution", id.hex()},
         {"name", institution->name},
         {"kinds", api::enum_list(institution->kinds)},
         {"region", institution->region},
         {"standing", std::string(enum_name(contracts::standing_of(services_.state(), id)))},
         {"members", std::move(list.rows)},
         {"next", list.has_more ? json(list.last.hex()) : json(nullptr)}});
  }
  json out = {{"institutions", std::move(institutions)},
              {"created_ms", services_.genesis.created.value}};
  audit::add_window(out, window);
  return out.dump();
}

/// The newest certified header, with the proof by which a client checks whether an older header
/// belongs to its history.
Result<std::string> ListQuestions::checkpoint(const ApiCall& call) {
  TRY(const std::uint64_t asked, api::query_number(call.http, "height", 0));
  const ledger::Chain& chain = services_.chain;
  const Height newest = chain.certified_height();
  const auto header = chain.header(newest);
  const auto certificate = chain.certificate(newest);
  if (!header || !certificate) return fail(Errc::not_certified, "no block is certified here yet");
  TRY(const std::vector<ledger::EpochTransition> trail, chain.trail(header->epoch));
  json links = json::array();
  for (const auto& link : trail) links.push_back(ledger::to_json_form(link));
  json out = {{"header", ledger::to_json_form(*header)},
              {"certificate", ledger::to_json_form(*certificate)},
              {"trail", std::move(links)},
              {"then", nullptr},
              {"history", json::array()}};
  const auto then = chain.header(Height{asked});
  if (asked <= newest.value && then) out["then"] = ledger::to_json_form(*then);
  if (asked < newest.value) {
    TRY(const std::vector<Hash> path, chain.prove_history(Height{asked}, newest));
    for (const Hash& hash : path) out["history"].push_back(hash.hex());
  }
  return out.dump();
}

}  // namespace baolian::node
