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
#include "node/audit/api/lists_api.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/deadline_rows.h"
#include "node/audit/legal_bases.h"
#include "node/audit/operation_index.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/audit_log_page.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using audit::log_of;
using ledger::LogId;
using ledger::LogKind;

constexpr std::uint64_t kMemberPageMax = 10'000;

Result<void> check_on_chain(const Services& services, const InstitutionId& id) {
  if (services.state().read(contracts::keys::institution(id))) return ok();
  return fail(Errc::not_found, "no institution of this chain has that id");
}

v1::AccessCoverage coverage_of_logs(const Services& services, const std::vector<LogId>& logs,
                                    const audit::Window& window, const AccessList& list) {
  v1::AccessCoverage out{.period = audit::period_of(window), .gaps = gaps_of(list)};
  for (const LogId& log : logs) {
    v1::ShownChainList one = audit::list_answer(services.chain, log);
    if (one.count != 0 || logs.size() == 1) out.lists.push_back(std::move(one));
  }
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
                                               const ledger::SharedLeaves& leaves,
                                               v1::AuditedPayout& row) {
  const std::size_t leaf = row.entry.leaf;
  if (!leaves || leaf >= leaves->size()) return std::nullopt;
  const auto receipt = decode<ledger::Receipt>((*leaves)[leaf].receipt);
  if (!receipt) return std::nullopt;
  auto paid = contracts::find_event<contracts::ClaimPaid>(*receipt);
  // A payout to the hospital is in this log with its decision.
  if (const auto decided = contracts::find_event<contracts::ClaimDecided>(*receipt)) {
    paid = contracts::ClaimPaid{{}, decided->claim, decided->insurer, decided->number, false};
  }
  if (!paid) return std::nullopt;
  row.claim = paid->claim;
  row.decision = paid->number;
  const auto claim = contracts::find_claim(services.state(), paid->claim);
  if (claim) row.reporter_name = institution_name(services.state(), claim->reporter);
  return paid;
}

/// What the bank moved or the monthly account got; negative if money came back.
void add_amount(const Services& services, const contracts::ClaimPaid& paid,
                v1::AuditedPayout& row) {
  const auto amounts = services.openings.amounts(services.state(), paid.claim, paid.number);
  if (!amounts) return;
  const auto moved = amounts->payee == PayeeKind::person
                         ? moved_by_bank(services.store, paid.claim, paid.number)
                         : Result<std::int64_t>(amounts->difference);
  if (!moved) return;
  row.amount_fen = *moved;
  row.nothing_paid = *moved == 0;
  if (amounts->cancels_repayment) row.cancels_repayment = true;
}

/// Adds payouts to the rows. Amounts come from bills, so the access is recorded first.
Result<void> add_payouts(const Services& services, const contracts::MemberState& member,
                         std::vector<v1::AuditedPayout>& rows, bool with_amounts) {
  std::vector<std::pair<v1::AuditedPayout*, contracts::ClaimPaid>> found;
  std::set<ClaimId> claims;
  Height read;
  ledger::SharedLeaves leaves;
  for (v1::AuditedPayout& row : rows) {
    const Height height = row.entry.height;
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

v1::AuditedMember audited_member(const ledger::Member& member) {
  v1::AuditedMember out{.member = member.id,
                        .kind = std::string(enum_name(member.kind)),
                        .roles = member.roles,
                        .valid_from_ms = member.valid_from,
                        .valid_to_ms = member.valid_to};
  if (member.kind == ledger::MemberKind::system) {
    out.software = member.software;
    out.responsible = member.responsible;
  }
  return out;
}

struct ValidMembers {
  std::vector<v1::AuditedMember> rows;
  PublicKey last;
  bool has_more = false;
};

/// Members that were valid at any time in the window. `joined`: MemberHistory::update().
Result<std::map<InstitutionId, ValidMembers>> valid_members(
    const ledger::StateReader& state, const MemberHistory& history,
    const std::map<InstitutionId, TimeMs>& joined, const audit::Window& window,
    const v1::AuditMembers::In& page) {
  const std::uint64_t limit = std::min(page.limit.value_or(kMemberPageMax), kMemberPageMax);
  std::map<InstitutionId, ValidMembers> out;
  const auto add = [&](contracts::MemberState found) -> Result<void> {
    ledger::Member& member = found.member;
    ValidMembers& list = out[found.institution];
    const bool is_skipped = (page.institution && found.institution != *page.institution) ||
                            (page.after && member.signing_key <= *page.after);
    if (is_skipped || list.has_more) return ok();
    TRY(const auto enrolled, history.enrolled(found.institution, member.id));
    const auto came = joined.find(found.institution);
    const TimeMs since = enrolled.value_or(came == joined.end() ? TimeMs{} : came->second);
    member.valid_from = std::max(member.valid_from, since);
    if (member.valid_from >= window.to || window.from >= member.valid_to) return ok();
    list.has_more = list.rows.size() == limit;
    if (list.has_more) return ok();
    list.rows.push_back(audited_member(member));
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

bool is_hidden_row(const Services& services, const AccessRow& row) {
  return is_hidden_reader(services, row.record.record, row.originator.institution);
}

/// Refused accesses by this institution's members, and by others to its own records.
AccessList refused_here(const Services& services, const audit::Window& window) {
  AccessList out =
      accesses_of(services.chain, audit::all_denial_logs(services.state()), window.from, window.to);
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

/// Refused accesses to the record, also those from before the chain knew its person.
Result<AccessList> refused_accesses(const ApiCall& call, const RecordId& record,
                                    const audit::Window& window) {
  const Services& services = call.services;
  TRY(call.node.index.wait_for_records());
  TRY(const auto refusals, refusals_of(services, {record}, window));
  AccessList out =
      accesses_of(services.chain, {}, window.from, window.to, kAccessEntriesMax, refusals);
  out.missing = missing_refusals(services);
  std::erase_if(out.rows, [&](const AccessRow& row) { return row.record.record != record; });
  return out;
}

Result<v1::AuditRecord::Out> list_record_accesses(ListRights& rights, const ApiCall& call,
                                                  const v1::AuditRecord::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in.window);
  TRY(const RecordId id, audit::find_record_id(services.state(), in.id));
  const std::vector<LogId> logs = {log_of(LogKind::reads_of_record, id)};
  TRY(rights.admit(call, logs.front()));
  const AccessList found = accesses_of(services.chain, logs, window.from, window.to);
  v1::AuditRecord::Out out{.record = id,
                           .coverage = coverage_of_logs(services, logs, window, found),
                           .accesses = accesses_answer(services.state(), found),
                           .erasures = erasures_answer(services.state(), found),
                           .bases = legal_bases(services, found).rows};
  const auto refused = refused_accesses(call, id, window);
  // Without a number, the refused accesses were not all read.
  if (refused && !refused->more_from && refused->missing == 0 && refused->unreadable == 0)
    out.refused = refused->rows.size();
  const auto state = contracts::find_record(services.state(), id);
  const bool has_claim =
      state && state->subject && state->record_class == contracts::RecordClass::bill;
  if (has_claim) audit::add_letter_readers(services, out.coverage.gaps.left_out);
  // An authority holds no bill, so the chain does not name its staff as readers.
  const auto is_asked = [&](const auto& claim) { return claim.payload.record == id; };
  if (is_authority(services))
    TRY(add_own_staff(services, is_asked, window, out.accesses, out.coverage.gaps));
  add_known_names(call, out.accesses);
  return out;
}

/// Denials for the members of one institution, or of all whose denials the member may see, or for
/// one record.
Result<v1::AuditDenials::Out> list_denials(ListRights& rights, const ApiCall& call,
                                           const v1::AuditDenials::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in.window);
  std::vector<LogId> logs = {
      log_of(LogKind::denials_by_institution, in.institution.value_or(services.self))};
  if (in.institution) {
    TRY(check_on_chain(services, *in.institution));
    TRY(rights.admit(call, logs.front()));
  } else if (is_authority(services)) {
    logs = audit::all_denial_logs(services.state());
  }
  v1::AuditDenials::Out out;
  AccessList found;
  bool has_more_elsewhere = false;
  if (in.record) {
    TRY(const RecordId id, audit::find_record_id(services.state(), *in.record));
    TRY(rights.admit(call, log_of(LogKind::reads_of_record, id)));
    TRY(found, refused_accesses(call, id, window));
    has_more_elsewhere =
        std::erase_if(found.rows, std::bind_front(is_hidden_row, std::cref(services))) > 0;
    out.record = id;
  } else if (!in.institution && !is_authority(services)) {
    found = refused_here(services, window);
    has_more_elsewhere = true;
  } else {
    found = accesses_of(services.chain, logs, window.from, window.to);
  }
  out.coverage = coverage_of_logs(services, logs, window, found);
  out.accesses = accesses_answer(services.state(), found);
  if (!in.record || !is_authority(services)) out.not_in_evidence = of_others(services, found);
  auto& left_out = out.coverage.gaps.left_out;
  audit::add_unrecorded_denials(services.chain, window, left_out);
  if (has_more_elsewhere) left_out.push_back(audit::left_out_row("denials_elsewhere"));
  return out;
}

Result<v1::AuditOverdue::Out> list_overdue(const ApiCall& call, const v1::AuditOverdue::In& in) {
  const audit::Window window = audit::window_of(in.window);
  return missed_deadlines(call.services, window.from, window.to, in.after);
}

Result<v1::AuditPayouts::Out> list_payouts(ListRights& rights, const ApiCall& call,
                                           const v1::AuditPayouts::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in.window);
  if (!in.insurer) return api::bad_body("'insurer' must be the id of an institution");
  TRY(check_on_chain(services, *in.insurer));
  const LogId log = log_of(LogKind::payouts_of_insurer, *in.insurer);
  TRY(rights.admit(call, log));
  const LogPageQuery query{
      .log = log, .from = window.from, .to = window.to, .after = in.after, .limit = api::kPageMax};
  v1::AuditPayouts::Out out{.page = log_page(services.chain, query),
                            .period = audit::period_of(window),
                            .insurer_name = institution_name(services.state(), *in.insurer),
                            .currency = services.genesis.currency,
                            .amounts_shown = sees_amounts(services, call.member, *in.insurer)};
  for (auto& entry : std::exchange(out.page.entries, {})) out.entries.push_back({std::move(entry)});
  TRY(add_payouts(services, call.member, out.entries, out.amounts_shown));
  return out;
}

Result<v1::AuditMembers::Out> list_members(MemberHistory& history, const ApiCall& call,
                                           const v1::AuditMembers::In& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in.window);
  if (window.to <= services.genesis.created) {
    return api::bad_body("the chain did not exist then: it began later");
  }
  if (in.institution) TRY(check_on_chain(services, *in.institution));
  if (in.after && !in.institution) {
    return api::bad_body("'after' needs the 'institution' whose 'next' it is");
  }
  const std::map<InstitutionId, TimeMs> since = history.update();
  TRY(auto members, valid_members(services.state(), history, since, window, in));
  v1::AuditMembers::Out out{audit::period_of(window), services.genesis.created};
  for (const InstitutionId& id : all_institutions(services.state())) {
    if (in.institution && id != *in.institution) continue;
    const auto institution = contracts::find_institution(services.state(), id);
    const auto joined = since.find(id);
    const bool came_later = joined != since.end() && joined->second >= window.to;
    const auto removed = removed_at(services.state(), id);
    if (!institution || came_later || (removed && *removed <= window.from)) continue;
    ValidMembers& list = members[id];
    for (v1::AuditedMember& one : list.rows) {
      if (removed) one.valid_to_ms = std::min(one.valid_to_ms, *removed);
    }
    v1::AuditedInstitution row{
        .institution = id,
        .name = institution->name,
        .region = institution->region,
        .standing = std::string(enum_name(contracts::standing_of(services.state(), id))),
        .members = std::move(list.rows)};
    for (const auto kind : institution->kinds) row.kinds.emplace_back(enum_name(kind));
    if (list.has_more) row.next = list.last;
    out.institutions.push_back(std::move(row));
  }
  return out;
}

/// The newest certified header, with the proof by which a client checks whether an older header
/// belongs to its history.
Result<v1::ProveCheckpoint::Out> prove_checkpoint(const ApiCall& call,
                                                  const v1::ProveCheckpoint::In& in) {
  const Height asked{in.height};
  const ledger::Chain& chain = call.services.chain;
  const Height newest = chain.certified_height();
  const auto header = chain.header(newest);
  const auto certificate = chain.certificate(newest);
  if (!header || !certificate) return fail(Errc::not_certified, "no block is certified here yet");
  TRY(const std::vector<ledger::EpochTransition> trail, chain.trail(header->epoch));
  v1::ProveCheckpoint::Out out;
  out.header = ledger::to_json_form(*header);
  out.certificate = ledger::to_json_form(*certificate);
  for (const auto& one : trail) out.trail.push_back(ledger::to_json_form(one));
  const auto then = chain.header(asked);
  if (asked <= newest && then) out.then.emplace(ledger::to_json_form(*then));
  if (asked < newest) {
    TRY(out.history, chain.prove_history(asked, newest));
  }
  return out;
}

Result<std::string> show_genesis(const ApiCall& call, const v1::NoInputs&) {
  return ledger::genesis_to_json(call.services.genesis);
}

}  // namespace

std::vector<ApiRoute> list_question_routes(ListRights& rights, MemberHistory& history) {
  return {v1::route<v1::AuditRecord>(std::bind_front(list_record_accesses, std::ref(rights))),
          v1::route<v1::AuditDenials>(std::bind_front(list_denials, std::ref(rights))),
          v1::route<v1::AuditOverdue>(list_overdue),
          v1::route<v1::AuditPayouts>(std::bind_front(list_payouts, std::ref(rights))),
          v1::route<v1::AuditMembers>(std::bind_front(list_members, std::ref(history))),
          v1::route<v1::ProveCheckpoint>(prove_checkpoint),
          v1::route<v1::ShowAuditGenesis>(show_genesis)};
}

}  // namespace baolian::node
