#include "node/claims/decisions/claim_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "claims/kept_parts.h"
#include "contracts/events.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

using Steady = std::chrono::steady_clock;
namespace keys = contracts::keys;

constexpr std::size_t kSignatureThreads = 4;
constexpr std::size_t kDeliveryThreads = 4;
constexpr std::size_t kRoundPage = 100;
/// Between two pages, while the index is complete.
constexpr auto kRoundPause = std::chrono::seconds(1);

/// Whether this insurer's program would lower a kept part if money became available.
bool waits_for_money(const Services& services, const claims::ClaimRows& rows) {
  if (rows.claim.insurer() != services.self || !rows.payout || rows.payout->kept.is_zero() ||
      !contracts::is_decided(rows.claim.phase) || !rows.may_program_read) {
    return false;
  }
  const auto amounts = services.openings.amounts(services.state(), rows.id, rows.payout->number);
  return amounts && amounts->kept > 0;
}

}  // namespace

ClaimAgent::ClaimAgent(const Services& services, const Parts& parts)
    : services_(services),
      parts_(parts),
      signatures_("signatures", kSignatureThreads),
      deliveries_("delivery", parts.letters.has_program() ? kDeliveryThreads : 0),
      recovery_("openings", 1) {}

void ClaimAgent::stop() {
  stopping_ = true;
  for (WorkQueue* threads : {&signatures_, &deliveries_, &recovery_}) threads->close();
}

void ClaimAgent::start(Height cursor) {
  parts_.index.open(cursor);
  round_ = keys::claims();
  const auto read = services_.store.find_key(kOpenWork, std::nullopt, [this](const auto& key) {
    parts_.work.look_in_turn(key.first, key.second);
    return false;
  });
  if (!read) spdlog::error("local/ {}: {}", kOpenWork.name, read.error().context);
  for (const ClaimId& id : parts_.pending.signed_claims()) parts_.work.look_at(id);
}

/// Finds the steps of a claim and stores what follows for the index. nullopt: it is not on the
/// chain.
std::optional<ClaimAgent::Look> ClaimAgent::update(const ClaimId& id) const {
  auto rows = claims::read_claim(services_.state(), services_.epoch(), id);
  if (!rows) return std::nullopt;
  Look out{*std::move(rows), {}, {}};
  out.facts = facts_of(out.rows);
  out.steps = claims::next_steps(out.rows, out.facts, services_.clock());
  if (waits_for_money(services_, out.rows)) {
    out.steps.push_back({.kind = claims::StepKind::ask_reporter, .number = claims::kAskForTerms});
  }
  parts_.index.update(out.rows, out.steps);
  return out;
}

void ClaimAgent::advance(const Look& look) {
  for (const claims::Step& step : parts_.work.plan(look.rows.id, look.steps)) perform(look, step);
}

void ClaimAgent::on_event(const ledger::Event& event) {
  if (const auto voided = contracts::event_as<contracts::DecisionVoided>(event)) {
    parts_.adjudication.on_voided(*voided);
  }
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) {
    const auto look = update(id);
    if (!look) continue;
    const contracts::ClaimState& claim = look->rows.claim;
    const bool is_filing = event.kind == static_cast<std::uint16_t>(contracts::EventKind::filed);
    if (is_filing && claim.insurer() == services_.self) {
      services_.readiness.on_written(claim.reporter, claim.filed_at);
    }
    advance(*look);
    for (const ClaimId& other : look->rows.other_claims) parts_.work.look_at(other);
    const auto decided = contracts::event_as<contracts::ClaimDecided>(event);
    if (decided && decided->insurer == services_.self && decided->settled &&
        decided->settled->replaces != 0) {
      look_at_policy(claim.policy);
    }
  }
}

/// A payout that was replaced may have released a part of a limit for the policy's other claims.
void ClaimAgent::look_at_policy(const PolicyId& policy) {
  const auto rows = services_.store.scan_of(kClaimsOfPolicies, policy);
  if (!rows) return spdlog::error("local/ {}: {}", kClaimsOfPolicies.name, rows.error().context);
  for (const auto& row : *rows) parts_.work.look_at(row.key.second);
}

void ClaimAgent::work_on_payments() {
  parts_.payments.work(services_.clock(),
                       [this](const PaymentOrder& paid) { parts_.work.look_first(paid.claim); });
}

bool ClaimAgent::work(Steady::time_point end) {
  work_on_payments();
  parts_.adjudication.end_silence();
  parts_.work.wake();
  bool has_more = true;
  while (has_more && Steady::now() < end) {
    const std::optional<ClaimId> id = parts_.work.take_due();
    if (const auto look = id ? update(*id) : std::nullopt) advance(*look);
    has_more = id.has_value();
  }
  const std::size_t lost = parts_.work.count(claims::StepKind::fetch_openings);
  if (lost != std::exchange(lost_decisions_, lost)) parts_.recovery.report_missing(lost);
  return go_round(end) || has_more;
}

/// Looks at all claims once after each start. While the node was stopped, a restore, a lost file or
/// a new letter program can have made steps owed. Returns whether the next page is due.
bool ClaimAgent::go_round(Steady::time_point end) {
  while (round_ && Steady::now() >= round_at_) {
    const auto page = services_.state().scan(keys::claims(), *round_, kRoundPage);
    for (const ledger::KeyValue& row : page) {
      const auto look = update(keys::last_id<ClaimId>(row.key));
      const auto is_program = [](const auto& step) { return !claims::is_for_staff(step.kind); };
      if (look && std::ranges::any_of(look->steps, is_program)) {
        parts_.work.look_in_turn(look->rows.claim.reporter, look->rows.id);
      }
    }
    if (page.size() < kRoundPage) {
      round_.reset();
      parts_.index.complete();
      return true;
    }
    round_ = page.back().key;
    round_->push_back(0);
    if (parts_.index.is_complete()) round_at_ = Steady::now() + kRoundPause;
    if (Steady::now() >= end) return true;
  }
  return false;
}

}  // namespace baolian::node
