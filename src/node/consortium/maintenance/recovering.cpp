#include "node/consortium/maintenance/recovering.h"

#include <fmt/format.h>

#include "contracts/claims/claims.h"
#include "node/consortium/maintenance/recovering_api.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/base/upgrade_mode.h"
#include "node/runtime/tables/export_tables.h"

namespace baolian::node {
namespace {

constexpr const char* kBehindFact = "behind";
constexpr const char* kNotCaughtUp =
    "this node has not caught up with the chain, so it cannot yet list all that it lacks";

bool reports_stays(const Services& services) {
  return api::is_own_kind(services, ledger::InstitutionKind::hospital) ||
         api::is_own_kind(services, ledger::InstitutionKind::pharmacy);
}

struct Acceptors {
  Roles roles;
  const char* words;
};

/// Those who answer for the money. An institution without any may have no data officer.
Acceptors acceptors_of(const Services& services) {
  using Kind = ledger::InstitutionKind;
  if (api::is_own_kind(services, Kind::insurer)) return {{Role::claims_adjuster}, "an adjuster"};
  if (reports_stays(services) || api::is_own_kind(services, Kind::medical_insurance)) {
    return {{Role::data_officer}, "a data officer"};
  }
  return {{Role::data_officer, Role::security_admin}, "a data officer or security administrator"};
}

/// What no other node can give back.
std::vector<TaskFact> facts_to_enter(const Services& services) {
  using Kind = ledger::InstitutionKind;
  const bool has_stays = reports_stays(services);
  const bool pays = api::is_own_kind(services, Kind::insurer);
  std::vector<TaskFact> out;
  const auto add = [&](bool is_needed, const char* name, const char* text) {
    if (is_needed) out.push_back({.name = name, .text = text});
  };
  add(has_stays, "enter_bills",
      "the newest bill of each stay that was reported, corrected or reversed since the backup");
  add(has_stays, "enter_cash_book",
      "what each patient has paid in all, if money moved since the backup (`counter leave "
      "--paid`)");
  add(services.config.region_office, "enter_outlet_bills",
      "tell all outlets the time of the backup: they send their later files and payments again");
  const bool has_exported = !or_throw(services.store.keys(kExportHomes, std::nullopt, 1)).empty();
  add(services.config.region_office || has_exported, "enter_transfers",
      "transfers of a clearing centre's accounts that were noted since the backup (`region account "
      "--paid`)");
  add(pays, "enter_payees", "payees that were named since the backup (`policy payee`)");
  add(api::is_own_kind(services, Kind::medical_insurance), "enter_deaths",
      "deaths, and their corrections, since the backup (`death import`)");
  add(pays, "enter_returned_transfers",
      "transfers that came back since the backup, those that replaced them, and payments by hand "
      "(`payment outcome`)");
  add(pays, "enter_review_marks",
      "policies that were marked for adjusters since the backup (`policy manual-review`)");
  add(true, "enter_erasures",
      "requests for erasure, and their cancellations, since the backup (`record erase`)");
  add(true, "enter_tokens", "new API tokens and one-time codes, because no restore has the old");
  return out;
}

std::vector<Held> held_by_recovering() {
  return {Held::report,  Held::refund,      Held::decision,      Held::bank_order,
          Held::erasure, Held::destruction, Held::region_account};
}

bool is_behind_in(const StaffTask& task) {
  return std::ranges::any_of(task.facts, [](const auto& fact) { return fact.name == kBehindFact; });
}

Result<v1::ResumeNode::Out> resume_node(const ApiCall& call, const v1::ResumeNode::In& in) {
  StaffTasks& tasks = call.services.tasks;
  const TaskKind& kind = *tasks.kind_named(kRecovering);
  TRY(kind.roles.require(call.member));
  TRY(const auto restore, open_restore(call.services.store));
  if (!restore) return v1::ResumeNode::Out{};
  if (in.accept) TRY(tasks.answer(call, kind, {}, {.fingerprint = *in.accept}));
  // Still open after an answer: that fingerprint has ended an earlier recovery.
  TRY(const auto task, tasks.detailed_task(kind, {}));
  if (!task) return v1::ResumeNode::Out{.was_paused = true};
  if (is_behind_in(*task)) return fail(Errc::busy, kNotCaughtUp);
  const Error stop =
      refuse(ApiCode::confirmation_needed, "the node goes on once staff have entered what it lost");
  return tasks.confirm(call, *task, std::nullopt, stop).error();
}

}  // namespace

Recovering::Recovering(const Services& services, std::function<bool()> has_caught_up)
    : services_(services), has_caught_up_(std::move(has_caught_up)) {
  services.tasks.add({
      .name = kRecovering,
      .summary = "The node has lost what staff entered since its backup. Enter it again, then "
                 "accept this task.",
      .roles = acceptors_of(services).roles,
      .may_hold = held_by_recovering(),
      .find = [this](const Hash&) { return find(); },
      .details = std::bind_front(&Recovering::add_details, this),
      .holders = std::bind_front(&Recovering::holders, this),
      .ends_with_answer = false,
      .effect = std::bind_front(&Recovering::accept, this),
      .on_answer = [this](const Hash&) { wake(); },
  });
}

std::optional<std::string> Recovering::warning() const {
  const auto restore = open_restore(services_.store);
  if (restore && !*restore) return std::nullopt;
  // Staff can enter nothing in upgrade mode, so they could not truly accept.
  const bool must_upgrade = is_upgrade_mode(services_.epoch().protocol_version);
  return fmt::format(
      "recovering: this node has lost what staff entered since its backup, so payments, erasures "
      "and earlier stays wait. {}{} runs `baolian node resume`, which lists what to enter again",
      must_upgrade ? "First finish the network's upgrade. Then " : "To go on, ",
      acceptors_of(services_).words);
}

Result<std::optional<StaffTask>> Recovering::find() const {
  TRY(const auto restore, open_restore(services_.store));
  if (!restore) return std::optional<StaffTask>();
  StaffTask out{.label = services_.config.name, .holds = held_by_recovering()};
  out.facts.push_back(restore->backup_at == TimeMs{}
                          ? TaskFact{.name = "backup", .text = "none is known"}
                          : TaskFact{.name = "backup", .at_ms = restore->backup_at});
  out.facts.push_back({.name = "restored", .at_ms = restore->restored_at});
  return std::optional(std::move(out));
}

/// New stays settle as usual.
Result<std::vector<Hash>> Recovering::holders(Held action, const Hash& held) const {
  TRY(const auto restore, open_restore(services_.store));
  bool is_held = restore.has_value();
  if (restore && (action == Held::report || action == Held::refund)) {
    const auto stay = contracts::find_encounter(services_.state(), EncounterId::from(held.view()));
    is_held = stay && restore->is_after(stay->reported_at);
  }
  return std::vector<Hash>(is_held ? 1 : 0);
}

Result<void> Recovering::add_details(StaffTask& task) const {
  TRY(const auto restore, open_restore(services_.store));
  if (!restore) return ok();
  std::ranges::move(facts_to_enter(services_), std::back_inserter(task.facts));
  if (!has_caught_up_()) {
    task.facts.push_back({.name = kBehindFact, .text = kNotCaughtUp});
    return ok();
  }
  for (const RecoveryPart& part : parts_) {
    if (!part.facts) continue;
    TRY(std::vector<TaskFact> more, part.facts(*restore));
    std::ranges::move(more, std::back_inserter(task.facts));
  }
  return ok();
}

Result<Changes> Recovering::accept(const StaffTask& task, const TaskAnswer& answer) const {
  if (is_behind_in(task)) return fail(Errc::busy, kNotCaughtUp);
  TRY(const auto restore, open_restore(services_.store));
  const auto member = member_by_id(services_.state(), services_.self, answer.member);
  ASSERT(restore && member);
  TRY(Changes out, accept_restores(services_.store));
  for (const RecoveryPart& part : parts_) {
    if (!part.on_accept) continue;
    TRY(Changes more, part.on_accept(*restore));
    out.add(std::move(more));
  }
  TRY(api::log_action(services_, *member, "node resume", std::string(), ""));
  return out;
}

void Recovering::wake() const {
  for (const RecoveryPart& part : parts_) {
    if (part.wake) part.wake();
  }
}

std::vector<ApiRoute> recovering_routes() {
  return {v1::route<v1::ResumeNode>(resume_node), v1::route<v1::ResumePayments>(resume_node)};
}

}  // namespace baolian::node
