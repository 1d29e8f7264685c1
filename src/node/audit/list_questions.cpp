// Audit questions that need no person's name and are answered from complete logs and the state:
// readings of a record, denials, missed deadlines, an insurer's payments, the members in a period,
// and whether a saved checkpoint is still part of the chain.
#include <algorithm>
#include <set>
#include <utility>

#include "contracts/membership/governance_state.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "ledger/genesis_json.h"
#include "ledger/json.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/deadline_rows.h"
#include "node/audit/legal_bases.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/base/audit_log_page.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using audit::json;
using audit::log_of;
using ledger::LogId;
using ledger::LogKind;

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
  json lists = json::array();
  for (const LogId& log : logs) {
    json one = audit::log_json(services.chain, log);
    if (one["count"] != 0 || logs.size() == 1) lists.push_back(std::move(one));
  }
  json out = {{"accesses", accesses_json(services.state(), list)}, {"lists", std::move(lists)}};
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
  if (!receipt) return std::nullopt;
  auto paid = contracts::find_event<contracts::ClaimPaid>(*receipt);
  // A payout to the hospital is in this log with its decision.
  if (const auto decided = contracts::find_event<contracts::ClaimDecided>(*receipt)) {
    paid = contracts::ClaimPaid{{}, decided->claim, decided->insurer, decided->number, false};
  }
  if (!paid) return std::nullopt;
  row["claim"] = paid->claim.hex();
  row["decision"] = paid->number;
  const auto claim = contracts::find_claim(services.state(), paid->claim);
  if (claim) row["reporter_name"] = institution_name(services.state(), claim->reporter);
  return paid;
}

constexpr const char* kPayoutsAnswer =
    "...LogPage ...Period insurer_name currency amounts_shown:bool entries:[{...LogEntry "
    "claim? decision?:int reporter_name? amount_fen?:int nothing_paid?:bool "
    "cancels_repayment?:bool}]";

/// What the bank moved or the monthly account got; negative if money came back.
void add_amount(const Services& services, const contracts::ClaimPaid& paid, json& row) {
  const auto amounts = services.openings.amounts(services.state(), paid.claim, paid.number);
  if (!amounts) return;
  const auto moved = amounts->payee == PayeeKind::person
                         ? moved_by_bank(services.store, paid.claim, paid.number)
                         : Result<std::int64_t>(amounts->difference);
  if (!moved) return;
  row["amount_fen"] = *moved;
  row["nothing_paid"] = *moved == 0;
  if (amounts->cancels_repayment) row["cancels_repayment"] = true;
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
  json out = {{"member", member.id.hex()},
              {"kind", std::string(enum_name(member.kind))},
              {"roles", api::enum_list(member.roles)},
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
  TRY(out.limit, api::query_limit(request, kMemberPageMax));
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
  return accesses_of(services.chain, audit::all_denial_logs(services.state()), window.from,
                     window.to);
}

bool is_hidden_row(const Services& services, const AccessRow& row) {
  return is_hidden_reader(services, row.record.record, row.originator.institution);
}

/// Refused accesses by this institution's members, and by others to its own records.
AccessList refused_here(const Services& services, const audit::Window& window) {
  AccessList out = all_refused(services, window);
  std::erase_if(out.rows, [&](const AccessRow& row) {
    return row.originator.institution != services.self &&
           (!is_own_record(services, row.record.record) || is_hidden_row(services, row));
  });
  return out;
}

/// These are in lists that this institution cannot prove.
std::size_t of_others(const Services& services, const AccessList& list) {
  if (is_authority(services)) return 0;
  return static_cast<std::size_t>(std::ranges::count_if(list.rows, [&](const AccessRow& row) {
    return row.originator.institution != services.self;
  }));
}

/// Refused accesses to the record. No list has them by record, so they are selected from those of
/// all institutions. This also finds refusals from before the chain knew the record's person.
AccessList refused_accesses(const Services& services, const RecordId& record,
                            const audit::Window& window) {
  AccessList out = all_refused(services, window);
  std::erase_if(out.rows, [&](const AccessRow& row) { return row.record.record != record; });
  return out;
}

constexpr const char* kRecordAccessMembers =
    "...Coverage accesses:[Access] erasures:[ErasureEntry] bases:[LegalBasis] record "
    "refused:int|null";

Result<std::string> list_record_accesses(ListRights& rights, const ApiCall& call) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const RecordId id, audit::find_record_id(services.state(), call.path[3]));
  const std::vector<LogId> logs = {log_of(LogKind::reads_of_record, id)};
  TRY(rights.admit(call, logs.front()));
  const AccessList found = accesses_of(services.chain, logs, window.from, window.to);
  json out = listed_accesses(services, logs, found);
  out["erasures"] = erasure_entries_json(services.state(), found);
  add_bases(out, services, found, {});
  out["record"] = id.hex();
  const AccessList refused = refused_accesses(services, id, window);
  // Without a number, the refused accesses were not all read.
  const bool is_whole = !refused.more_from && refused.missing == 0 && refused.unreadable == 0;
  out["refused"] = is_whole ? json(refused.rows.size()) : json(nullptr);
  out["left_out"] = json::array();
  const auto state = contracts::find_record(services.state(), id);
  const bool has_claim =
      state && state->subject && state->record_class == contracts::RecordClass::bill;
  if (has_claim) audit::add_letter_readers(services, out["left_out"]);
  audit::add_window(out, window);
  return out.dump();
}

/// Denials for the members of one institution, or of all whose denials the member may see, or for
/// one record.
Result<std::string> list_denials(ListRights& rights, const ApiCall& call) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
  std::vector<LogId> logs = {log_of(LogKind::denials_by_institution, services.self)};
  if (call.http.query.contains("institution")) {
    TRY(const InstitutionId one, read_institution(services, call.http, "institution"));
    logs.front().id = contracts::id_cast<Hash>(one);
    TRY(rights.admit(call, logs.front()));
  } else if (is_authority(services)) {
    logs = audit::all_denial_logs(services.state());
  }
  json out;
  json left_out = json::array();
  audit::add_unrecorded_denials(services.chain, window, left_out);
  if (const auto record = call.http.query.find("record"); record != call.http.query.end()) {
    TRY(const RecordId id, audit::find_record_id(services.state(), record->second));
    TRY(rights.admit(call, log_of(LogKind::reads_of_record, id)));
    AccessList found = refused_accesses(services, id, window);
    if (std::erase_if(found.rows, std::bind_front(is_hidden_row, std::cref(services))) > 0)
      left_out.push_back(audit::left_out_row("denials_elsewhere"));
    out = listed_accesses(services, logs, found);
    if (!is_authority(services)) out["not_in_evidence"] = of_others(services, found);
    out["record"] = id.hex();
  } else {
    const bool is_here = !call.http.query.contains("institution") && !is_authority(services);
    const AccessList found = is_here ? refused_here(services, window)
                                     : accesses_of(services.chain, logs, window.from, window.to);
    out = listed_accesses(services, logs, found);
    out["not_in_evidence"] = of_others(services, found);
    if (is_here) left_out.push_back(audit::left_out_row("denials_elsewhere"));
  }
  out["left_out"] = std::move(left_out);
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> list_overdue(const ApiCall& call) {
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", 0));
  json out = missed_deadlines(call.services, window.from, window.to, after);
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> list_payouts(ListRights& rights, const ApiCall& call) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", 0));
  TRY(const InstitutionId insurer, read_institution(services, call.http, "insurer"));
  const LogId log = log_of(LogKind::payouts_of_insurer, insurer);
  TRY(rights.admit(call, log));
  json out = json::parse(log_page_json(
      services.chain,
      {.log = log, .from = window.from, .to = window.to, .after = after, .limit = api::kPageMax}));
  const bool with_amounts = sees_amounts(services, call.member, insurer);
  TRY(add_payouts(services, call.member, out["entries"], with_amounts));
  out["insurer_name"] = institution_name(services.state(), insurer);
  out["currency"] = services.genesis.currency;
  out["amounts_shown"] = with_amounts;
  audit::add_window(out, window);
  return out.dump();
}

Result<std::string> list_members(MemberHistory& history, const ApiCall& call) {
  const Services& services = call.services;
  TRY(const audit::Window window, audit::read_window(call.http));
  if (window.to <= services.genesis.created) {
    return api::bad_body("the chain did not exist then: it began later");
  }
  TRY(const MemberPage page, read_member_page(services, call.http));
  const std::map<InstitutionId, TimeMs> since = history.update();
  TRY(auto members, valid_members(services.state(), history, since, window, page));
  json institutions = json::array();
  for (const InstitutionId& id : all_institutions(services.state())) {
    if (page.only && id != *page.only) continue;
    const auto institution = contracts::find_institution(services.state(), id);
    const auto joined = since.find(id);
    const bool came_later = joined != since.end() && joined->second >= window.to;
    const auto removed = removed_at(services.state(), id);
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
         {"standing", std::string(enum_name(contracts::standing_of(services.state(), id)))},
         {"members", std::move(list.rows)},
         {"next", list.has_more ? json(list.last.hex()) : json(nullptr)}});
  }
  json out = {{"institutions", std::move(institutions)},
              {"created_ms", services.genesis.created.value}};
  audit::add_window(out, window);
  return out.dump();
}

/// The newest certified header, with the proof by which a client checks whether an older header
/// belongs to its history.
Result<std::string> prove_checkpoint(const ApiCall& call) {
  TRY(const std::uint64_t asked, api::query_number(call.http, "height", 0));
  const ledger::Chain& chain = call.services.chain;
  const Height newest = chain.certified_height();
  const auto header = chain.header(newest);
  const auto certificate = chain.certificate(newest);
  if (!header || !certificate) return fail(Errc::not_certified, "no block is certified here yet");
  TRY(const std::vector<ledger::EpochTransition> trail, chain.trail(header->epoch));
  json out = {{"header", ledger::to_json_form(*header)},
              {"certificate", ledger::to_json_form(*certificate)},
              {"trail", ledger::to_json_form(trail)},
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

Result<std::string> show_genesis(const ApiCall& call) {
  return ledger::genesis_to_json(call.services.genesis);
}

std::vector<ApiRoute> proof_routes() {
  return {
      {.method = "GET",
       .path = "/v1/audit/checkpoint",
       .summary = "The newest certified header, and proof of an older one.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters = {{"height", Field::number}},
       .in_upgrade_mode = true,
       .answer = "header:object certificate:object trail:[object] then:object|null history:[text]",
       .handler = prove_checkpoint},
      {.method = "GET",
       .path = "/v1/audit/genesis",
       .summary = "The genesis file, with which evidence is verified.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = "*:any",
       .handler = show_genesis},
  };
}

}  // namespace

std::vector<ApiRoute> list_question_routes(ListRights& rights, MemberHistory& history) {
  const std::vector<ApiRoute> lists = {
      {.method = "GET",
       .path = "/v1/audit/records/*",
       .summary = "The accesses to a record.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .parameters = api::window_fields(),
       .in_upgrade_mode = true,
       .answer = kRecordAccessMembers,
       .handler = with_staff(std::bind_front(list_record_accesses, std::ref(rights)))},
      {.method = "GET",
       .path = "/v1/audit/denials",
       /// `not_in_evidence` counts the refusals that the evidence of `lists` lacks.
       .summary = "Accesses that the chain denied.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .parameters = api::window_fields() + Fields{{"institution"}, {"record"}},
       .in_upgrade_mode = true,
       .answer = "...Coverage accesses:[Access] record? not_in_evidence?:int",
       .handler = std::bind_front(list_denials, std::ref(rights))},
      {.method = "GET",
       .path = "/v1/audit/overdue",
       .summary = "Deadlines that were missed.",
       .roles = kAuditRoles | Role::claims_adjuster,
       .retry = Retry::runs_again,
       .parameters = api::window_fields() + Fields{{"after", Field::number}},
       .in_upgrade_mode = true,
       .answer =
           "...Period lists:[ChainList] unreadable:int missing:int next:int|null "
           "deadlines:[{index:int claim deadline due_ms:int debtor:text|null debtor_name "
           "raised_ms:int height:int leaf:int insurer_name? reporter_name? system? open?:bool "
           "month? insurer? reporter?}] "
           "flags:[{index:int flag about raised_on raised_on_name raised_ms:int height:int "
           "leaf:int other? other_name? invoices?:int}]",
       .handler = list_overdue},
      {.method = "GET",
       .path = "/v1/audit/payouts",
       .summary = "The payouts of an insurer.",
       .roles = kAuditRoles | Role::claims_adjuster,
       .retry = Retry::runs_again,
       .parameters = api::window_fields() + Fields{{"insurer"}, {"after", Field::number}},
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = kPayoutsAnswer,
       .handler = std::bind_front(list_payouts, std::ref(rights))},
      {.method = "GET",
       .path = "/v1/audit/members",
       .summary = "The members that were valid in a period.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters =
           api::window_fields() + Fields{{"institution"}, {"limit", Field::count}, {"after"}},
       .in_upgrade_mode = true,
       .answer = "...Period created_ms:int institutions:[{institution name kinds:[text] region "
                 "standing next:text|null members:[{member kind roles:[Role] valid_from_ms:int "
                 "valid_to_ms:int software? responsible?}]}]",
       .handler = std::bind_front(list_members, std::ref(history))},
  };
  return joined({lists, proof_routes()});
}

}  // namespace baolian::node
