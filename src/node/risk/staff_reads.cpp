// The accesses of persons in the chain's log reads_by_institution.
#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/claims/payers.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "ledger/evidence/evidence_facts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_index.h"
#include "node/risk/flags.h"
#include "node/risk/staff_activity.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/emergency_tables.h"

namespace baolian::node {
namespace {

struct StaffRead {
  TimeMs time;
  MemberId member;
  contracts::RecordRef record;
  contracts::Purpose purpose;
  contracts::Basis basis;
};

/// The person's number if this node knows it; else the visit, or the record itself.
Result<risk::StaffAct> act_of_read(const Services& services, const StaffRead& read) {
  using contracts::id_cast;
  using contracts::Purpose;
  const RecordId& id = read.record.record;
  const auto facts = record_facts(services.state(), read.record);
  const auto visit = facts ? facts->record.subject : std::nullopt;
  auto number = visit ? services.pseudonyms.remembered(*visit) : std::nullopt;
  if (!number && read.basis.kind == contracts::BasisKind::break_glass) {
    TRY(const auto stated, services.store.get(kStatedEmergencies, read.basis.id));
    if (stated && stated->record == id && !stated->person.empty()) number = stated->person;
  }
  if (!number) {
    const auto stay = stay_of_bill(services, id);
    const Hash own = stay ? id_cast<Hash>(*stay) : id_cast<Hash>(id);
    const bool is_for_claim = read.basis.kind == contracts::BasisKind::claim;
    TRY(number, services.store.get(kPersons, is_for_claim ? read.basis.id : own));
  }
  return risk::StaffAct{
      .time = read.time,
      .about = number.value_or(visit ? to_hex(encode(*visit)) : id.hex()),
      .has_number = number.has_value(),
      .is_treatment = read.purpose == Purpose::treat || read.purpose == Purpose::etreat};
}

/// Whether the claim lacked a payable decision, or was under review, when the adjuster looked.
bool waited_for_adjuster(const Services& services, const contracts::ClaimOfStay& one,
                         const std::vector<PostedDecision>& decisions, const StaffRead& read) {
  using contracts::OperationKind;
  const auto happened = [&](OperationKind kind, TimeMs since) {
    bool is_found = false;
    find_entry(
        services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(one.id)}, kind,
        [&](const auto&, const auto&) { return is_found = true; }, since, read.time + 1);
    return is_found;
  };
  if (services.store.has(kPayoutCases, one.id) ||
      is_answered(services.store, correction_cause(one.id)))
    return true;
  if (one.claim.filed_at > read.time || happened(OperationKind::claims_withdraw, {})) return false;
  const auto later = std::ranges::lower_bound(decisions, read.time, {}, &PostedDecision::at);
  if (later == decisions.begin()) return true;
  const PostedDecision& last = *std::prev(later);
  return last.content.outcome != contracts::Outcome::payable ||
         last.content.payload_version < read.record.version ||
         happened(OperationKind::claims_request_review, last.at);
}

/// For StaffAct::task_at. All claims of the stay at this insurer have the same bill.
Result<std::optional<TimeMs>> task_of_read(const Services& services, const StaffRead& read) {
  const std::optional<TimeMs> not_needed;
  if (read.basis.kind != contracts::BasisKind::claim) return not_needed;
  const auto claim =
      contracts::find_claim(services.state(), contracts::id_cast<ClaimId>(read.basis.id));
  if (!claim) return not_needed;
  std::vector<TimeMs> tasks;
  for (const auto& one : contracts::claims_of_stay(services.state(), claim->encounter)) {
    if (one.claim.insurer() != services.self) continue;
    const auto decisions = decisions_of(services.chain, one.id);
    if (!decisions || waited_for_adjuster(services, one, *decisions, read)) return not_needed;
    for (const PostedDecision& decision : *decisions) {
      if (std::ranges::count(decision.adjusters, read.member) > 0) tasks.push_back(decision.at);
    }
  }
  TRY(const std::vector<Flag> flags, services.flags.of_stay(claim->encounter));
  for (const Flag& flag : flags) {
    if (flag.closed_by == read.member) tasks.push_back(flag.closed_at);
    if (flag.opened_at <= read.time &&
        (flag.state == FlagState::open || read.time <= flag.closed_at))
      return not_needed;
  }
  // An adjuster also looks at the result of the work, so a task counts as long before as after.
  TimeMs nearest = risk::StaffAct::kNever;
  for (const TimeMs task : tasks)
    nearest =
        std::min(nearest, task < read.time ? read.time + (read.time.value - task.value) : task);
  return std::optional(nearest);
}

class StaffReads {
 public:
  StaffReads(const Services& services, StaffActivity& out) : services_(services), out_(out) {}

  /// Most entries are steps of programs, whose blocks need not be opened.
  bool may_count(const ledger::OperationRow& row) const {
    using contracts::OperationKind;
    const auto kind = static_cast<OperationKind>(row.kind);
    if (kind == OperationKind::records_receive) return !requests_.empty();
    return (kind == OperationKind::records_read || kind == OperationKind::records_request) &&
           row.sender != services_.agent_key().public_key();
  }

  Result<void> take(const ledger::LogEntry& entry) {
    if (std::exchange(height_, entry.height) != entry.height) {
      TRY(finish_block());
      leaves_ = services_.chain.shared_leaves(entry.height);
    }
    if (!leaves_ || entry.operation >= leaves_->size()) {
      out_.lacks_blocks = true;
      return ok();
    }
    const ledger::OperationLeaf& leaf = (*leaves_)[entry.operation];
    TRY(const auto operation, decode<ledger::Operation>(leaf.operation));
    TRY(const auto receipt, decode<ledger::Receipt>(leaf.receipt));
    const auto read_of = [&](const auto& content) -> std::optional<StaffRead> {
      if (!content || content->mode != contracts::ReadMode::human) return std::nullopt;
      return StaffRead{entry.time, content->originator.member, content->record, content->purpose,
                       content->basis};
    };
    if (const auto read = read_of(contracts::content_of<contracts::RecordsRead>(operation))) {
      if (read->purpose != contracts::Purpose::hpaymt &&
          read->purpose != contracts::Purpose::hoperat)
        return add(*read);
      by_request_[to_bytes(operation.request_id.view().first(ledger::kSharedIdBytes))].push_back(
          *read);
    } else if (const auto granted = contracts::find_event<contracts::Granted>(receipt)) {
      if (const auto asked = read_of(contracts::content_of<contracts::RecordsRequest>(operation)))
        requests_.emplace(granted->grant, *asked);
    } else if (const auto received = contracts::find_event<contracts::Received>(receipt)) {
      const auto asked = requests_.extract(received->grant);
      if (asked && received->result == contracts::ReceiveResult::ok) return add(asked.mapped());
    }
    return ok();
  }

  /// One request about several claims is a list of amounts, which opens no record.
  Result<void> finish_block() {
    for (const auto& [id, reads] : std::exchange(by_request_, {})) {
      if (reads.front().basis == reads.back().basis) TRY(add(reads.front()));
    }
    return ok();
  }

 private:
  Result<void> add(const StaffRead& read) {
    TRY(risk::StaffAct act, act_of_read(services_, read));
    TRY(act.task_at, task_of_read(services_, read));
    out_.of(read.member).facts.acts.push_back(std::move(act));
    return ok();
  }

  const Services& services_;
  StaffActivity& out_;
  Height height_;
  ledger::SharedLeaves leaves_;
  std::map<GrantId, StaffRead> requests_;  ///< not received yet
  std::map<Bytes, std::vector<StaffRead>> by_request_;
};

}  // namespace

Result<void> add_chain_reads(const Services& services, TimeMs from, TimeMs to, StaffActivity& out) {
  const ledger::Chain& chain = services.chain;
  const ledger::LogId log{ledger::LogKind::reads_by_institution,
                          contracts::id_cast<Hash>(services.self)};
  if (chain.first_log_index(log) > 0 && to > services.genesis.created) {
    const auto base = chain.header(chain.base());
    out.lacks_blocks = !base || from <= base->timestamp;
  }
  StaffReads reads(services, out);
  for (std::uint64_t next = 0;;) {
    const auto entries = chain.log_entries(log, from, to, next, 1'000);
    if (entries.empty()) return reads.finish_block();
    const auto rows = chain.operations_of(entries);
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const auto& row = rows[i];
      if (!row || reads.may_count(*row)) TRY(reads.take(entries[i].entry));
    }
    next = entries.back().index + 1;
  }
}

}  // namespace baolian::node
