#include "node/consortium/governance/governance_agent.h"

#include <spdlog/spdlog.h>

#include "contracts/events.h"
#include "contracts/membership/governance.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

constexpr std::uint64_t kEveryMs = 1'000;

}  // namespace

GovernanceAgent::GovernanceAgent(const Services& services)
    : services_(services),
      members_(services.reconciler,
               {.name = "members",
                .concurrency = kEventLoop,
                .from = StartPhase::recovered,
                .in_upgrade_mode = true},
               [this] { return refresh_members(); }),
      duties_(services.reconciler,
              {.name = "governance",
               .concurrency = kEventLoop,
               .from = StartPhase::recovered,
               .in_upgrade_mode = true},
              [this] { return reconcile(); }) {}

void GovernanceAgent::on_event(const ledger::Event& event) {
  const auto kind = static_cast<contracts::EventKind>(event.kind);
  const auto closed = contracts::event_as<contracts::ProposalClosed>(event);
  if (closed && closed->outcome == contracts::ProposalOutcome::approved) may_apply_ = true;
  if (kind == contracts::EventKind::member_changed ||
      kind == contracts::EventKind::proposal_closed || kind == contracts::EventKind::epoch_fixed) {
    members_.wake();
  }
}

Next GovernanceAgent::reconcile() {
  if (!contracts::Rules{services_.epoch().protocol_version}.has_governance) return Next::done();
  if (services_.directory.is_outdated()) members_.wake();
  if (!is_waiting_) report_synced();
  if (!is_waiting_) apply_waiting();
  if (!is_waiting_) return Next::within(kEveryMs);
  return Next::retry("an operation of governance is not applied yet", services_.clock() + kEveryMs);
}

/// Reads all members, so it is done once for many events, and takes at most a tenth of the thread's
/// time. Otherwise an institution that enrols thousands of members would delay all claims.
Next GovernanceAgent::refresh_members() {
  const std::uint64_t start = steady_ms();
  if (start < next_refresh_ms_) return Next::at(services_.clock() + (next_refresh_ms_ - start));
  services_.directory.refresh();
  const std::uint64_t end = steady_ms();
  next_refresh_ms_ = end + 9 * (end - start);
  return Next::done();
}

template <typename Content>
void GovernanceAgent::submit(const Content& content) {
  is_waiting_ = true;
  services_.submitter.submit(services_.agent_key(),
                             {contracts::make_operation(content, crypto::random_id<RequestId>())},
                             [this](const Result<std::vector<OperationOutcome>>& outcomes) {
                               // A rejection is tried again: another change may be pending.
                               is_waiting_ = false;
                               if (!outcomes) return;
                               const ledger::Receipt& receipt = outcomes->front().receipt;
                               if (receipt.status != ledger::ReceiptStatus::applied) {
                                 spdlog::debug("governance: {}", receipt_error(receipt).context);
                               }
                             });
}

void GovernanceAgent::report_synced() {
  const PublicKey own = services_.keys.consensus().public_key();
  const auto node = ledger::read_as<contracts::NodeState>(services_.state(), keys::node(own));
  if (!node || node->duty != contracts::NodeDuty::syncs) return;
  if (services_.config.mesh_listen.ends_with(":0")) return;  // no validator could reach it
  spdlog::info("this node has all blocks; it reports that it can vote");
  submit(contracts::MembershipNodeSynced{{}, own, services_.chain.height()});
}

/// One validator's operation suffices. The others' are rejected without effect.
void GovernanceAgent::apply_waiting() {
  if (!may_apply_) return;
  const Epoch epoch = services_.members().epoch().epoch;
  if (services_.chain.epoch(epoch.next())) return;  // still pending
  may_apply_ =
      ledger::find_row(services_.state(), keys::proposals(), [&](const ledger::KeyValue& row) {
        const auto proposal = decode<contracts::ProposalState>(row.value);
        ASSERT(proposal.has_value());
        if (proposal->outcome != contracts::ProposalOutcome::approved) return false;
        submit(contracts::MembershipApply{{}, keys::last_id<ProposalId>(row.key)});
        return true;
      });
}

}  // namespace baolian::node
