#include "node/claims/insurer/decisions/claim_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "claims/kept_parts.h"
#include "contracts/events.h"
#include "node/claims/common/changed_policies.h"
#include "node/claims/years/families.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

constexpr std::size_t kSignatureThreads = 4;
constexpr std::size_t kDeliveryThreads = 4;
constexpr std::size_t kRoundPage = 100;
/// Between two pages, while the index is complete.
constexpr std::uint64_t kRoundPauseMs = 200;

/// Whether this insurer's program would lower a kept part if money became available.
bool waits_for_money(const Services& services, const claims::ClaimRows& rows) {
  if (rows.claim.insurer() != services.self || !rows.payout || rows.payout->kept.is_zero() ||
      !contracts::is_decided(rows.claim.phase) ||
      (!rows.may_program_read && !claims::goes_on_unread(rows))) {
    return false;
  }
  const auto amounts = services.openings.amounts(services.state(), rows.id, rows.payout->number);
  return amounts && amounts->kept > 0;
}

/// False at the many hospitals of a city that have no part in a claim. Another insurer may have to
/// challenge a decision.
bool may_concern(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  const auto own = contracts::find_institution(services.state(), services.self);
  return claim && (may_see(services, *claim) || (own && own->is(ledger::InstitutionKind::insurer)));
}

}  // namespace

ClaimAgent::ClaimAgent(const Services& services, const Parts& parts)
    : services_(services),
      parts_(parts),
      pages_(services.reconciler,
             {.name = "claim_index",
              .concurrency = kEventLoop,
              .in_upgrade_mode = true,
              .resumes = true},
             [this] { return scan_next_page(); }),
      open_claims_(services.reconciler, {.name = "open_claims", .concurrency = kEventLoop},
                   [this] { return enqueue_open_claims(); }),
      payments_(services.reconciler, {.name = "payments", .concurrency = kEventLoop},
                [this] { return send_payments(); }),
      covers_(
          services.reconciler,
          {.name = "policy_years", .concurrency = kEventLoop, .turn_ms = 2, .resumes = true},
          [](const auto&) { return KeyPage<PolicyId>(); },
          std::bind_front(&ClaimAgent::follow_cover, this)),
      signed_decisions_(
          step_controller(claims::StepKind::post_signed,
                          {.name = "signed_decisions", .concurrency = kSignatureThreads})),
      sent_openings_(step_controller(claims::StepKind::send_openings,
                                     {.name = "sent_openings", .concurrency = kSignatureThreads})),
      lost_openings_(step_controller(claims::StepKind::fetch_openings, {.name = "lost_openings"})),
      letters_(step_controller(claims::StepKind::send_letter,
                               {.name = "claim_letters", .concurrency = kDeliveryThreads})) {
  const auto reconcile = [this](const ClaimId& id) {
    if (const auto snapshot = update(id)) advance(*snapshot);
  };
  round_ = keys::claims();  // the index is also built in upgrade mode, in which scan() waits
  parts.work.set_handlers({[this] { scan(); }, reconcile});
}

void ClaimAgent::scan() {
  round_ = keys::claims();
  pages_.wake();
}

/// A claim that waits for staff may have lost a file while the node was stopped.
Result<Next> ClaimAgent::enqueue_open_claims() const {
  TRY(services_.store.find_key(kOpenWork, std::nullopt, [this](const auto& key) {
    parts_.work.enqueue_paced(key.first, key.second);
    return false;
  }));
  TRY(services_.store.find_key(kCases, std::nullopt, [this](const auto& key) {
    parts_.work.enqueue_paced(services_.self, key.second);
    return false;
  }));
  for (const ClaimId& id : parts_.pending.signed_claims()) parts_.work.enqueue(id);
  return Next::done();
}

/// Finds the steps of a claim and stores what follows for the index. nullopt: it is not on the
/// chain.
std::optional<ClaimAgent::ClaimSnapshot> ClaimAgent::update(const ClaimId& id) const {
  auto rows = claims::read_claim(services_.state(), services_.epoch(), id);
  if (!rows) return std::nullopt;
  ClaimSnapshot out{*std::move(rows), {}, {}};
  out.facts = facts_of(out.rows);
  out.steps = claims::next_steps(out.rows, out.facts, services_.clock());
  if (parts_.index.is_complete() && waits_for_money(services_, out.rows)) {
    out.steps.push_back({.kind = claims::StepKind::ask_reporter, .number = claims::kAskForTerms});
  }
  parts_.index.update(out.rows, out.steps);
  return out;
}

void ClaimAgent::advance(const ClaimSnapshot& snapshot) {
  for (const claims::Step& step : parts_.work.plan(snapshot.rows.id, snapshot.steps))
    perform(snapshot, step);
  const std::size_t lost = parts_.work.count(claims::StepKind::fetch_openings);
  if (lost != std::exchange(lost_decisions_, lost)) parts_.recovery.report_missing(lost);
}

void ClaimAgent::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  for (const PolicyId& one : changed_policies(services_.self, event, leaf)) covers_.enqueue(one);
  if (const auto voided = contracts::event_as<contracts::DecisionVoided>(event)) {
    parts_.adjudication.on_voided(*voided);
  }
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) {
    const auto snapshot = may_concern(services_, id) ? update(id) : std::nullopt;
    if (!snapshot) continue;
    const contracts::ClaimState& claim = snapshot->rows.claim;
    const bool is_filing = event.kind == static_cast<std::uint16_t>(contracts::EventKind::filed);
    if (is_filing && claim.insurer() == services_.self) {
      services_.readiness.on_written(claim.reporter, claim.filed_at);
    }
    if (claim.insurer() == services_.self) parts_.adjudication.screening().on_claim(claim);
    advance(*snapshot);
    for (const ClaimId& other : snapshot->rows.other_claims) parts_.work.enqueue(other);
    const bool changes_year = contracts::event_as<contracts::ClaimDecided>(event) ||
                              contracts::event_as<contracts::DecisionVoided>(event);
    if (changes_year && claim.insurer() == services_.self) advance_year(claim.policy);
  }
}

/// In the order of the bills, so that the oldest one is in line first.
void ClaimAgent::advance_year(const PolicyId& policy) {
  if (!parts_.index.is_complete()) return;  // the round over all claims is still to come
  const auto found = parts_.adjudication.grants().candidates(policy);
  if (!found) return covers_.enqueue(policy);
  for (const ClaimId& id : *found) {
    // The end of the attempt enqueues the claim. Other patients' events wait for this loop.
    if (parts_.work.is_running({id, claims::StepKind::decide})) continue;
    if (const auto snapshot = update(id)) advance(*snapshot);
  }
}

Next ClaimAgent::follow_cover(const PolicyId& policy) {
  constexpr std::uint64_t kUnreadablePauseMs = 60'000;
  const auto periods = cover_periods_of(services_, policy);
  if (!periods) return Next::retry(periods.error().context, services_.clock() + kUnreadablePauseMs);
  for (const claims::CoverPeriod& one : *periods) enqueue_claims_of(one.id);
  const auto family = policies_of_relatives(services_, claims::year_of(*periods, policy));
  if (!family) return Next::retry(family.error().context, services_.clock() + kUnreadablePauseMs);
  for (const PolicyId& one : *family) enqueue_claims_of(one);
  return Next::done();
}

void ClaimAgent::enqueue_claims_of(const PolicyId& policy) {
  const auto rows = services_.store.scan_of(kClaimsOfPolicies, policy);
  if (!rows) return spdlog::error("local/ {}: {}", kClaimsOfPolicies.name, rows.error().context);
  for (const auto& row : *rows) parts_.work.enqueue(row.key.second);
}

Next ClaimAgent::send_payments() {
  return parts_.payments.work(services_.clock(), [this](const PaymentOrder& paid) {
    parts_.work.enqueue_first(paid.claim);
  });
}

/// Looks at all claims once. A crash, a restore or a new letter program can have made steps owed.
Next ClaimAgent::scan_next_page() {
  if (!round_) return Next::done();
  const auto page = services_.state().scan(keys::claims(), *round_, kRoundPage);
  for (const ledger::KeyValue& row : page) {
    const auto snapshot = update(keys::last_id<ClaimId>(row.key));
    const auto is_program = [](const auto& step) { return !claims::is_for_staff(step.kind); };
    if (snapshot && std::ranges::any_of(snapshot->steps, is_program)) {
      parts_.work.enqueue_paced(snapshot->rows.claim.reporter, snapshot->rows.id);
    }
  }
  if (page.size() < kRoundPage) {
    // No policy year is read before the index is complete.
    if (!parts_.index.is_complete()) {
      parts_.index.complete();
      round_ = keys::claims();
      return Next::within(0);
    }
    round_.reset();
    return Next::done();
  }
  round_ = page.back().key;
  round_->push_back(0);
  return Next::within(parts_.index.is_complete() ? kRoundPauseMs : 0);
}

}  // namespace baolian::node
