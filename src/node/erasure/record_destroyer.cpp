#include "node/erasure/record_destroyer.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "contracts/codes.h"
#include "contracts/events.h"
#include "contracts/membership/governance_state.h"
#include "contracts/membership/proposal_rows.h"
#include "crypto/hash.h"
#include "ledger/members.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/claims/hospital/duplicates/check_marks.h"
#include "node/erasure/bill_remains.h"
#include "node/erasure/erasable_records.h"
#include "node/erasure/retention.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/record_index.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/submitter.h"
#include "node/runtime/tables/destruction_tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

constexpr std::size_t kErasedRecordsOfPage = 200;
/// Nobody knows when an open claim ends, so the receipt names a day this far ahead.
constexpr std::uint32_t kOpenClaimDays = 30;

/// Under Raft one wrong clock can move the time of the chain too, so most validators must have this
/// node's time.
bool is_clock_confirmed(const NodeFacts& facts) {
  const auto others = std::ranges::count_if(facts.peers, [](const PeerFacts& peer) {
    return peer.votes && peer.clock_ms && std::abs(*peer.clock_ms) <= kClockRefusesMs;
  });
  return 2 * (static_cast<std::size_t>(others) + (facts.is_validator ? 1U : 0U)) > facts.validators;
}

/// Whether a copy is on its way here, or from here to an insurer or an authority.
bool has_open_delivery(const Services& services, const RecordId& id) {
  bool is_found = false;
  const TimeMs now = services.clock();
  ledger::find_row(services.state(), as_bytes("grant/"), [&](const ledger::KeyValue& row) {
    const auto grant = decode<contracts::GrantState>(row.value);
    if (!grant || grant->record.record != id || grant->ends_at < now) return false;
    const bool is_released = grant->phase == contracts::GrantPhase::released;
    const bool still_opens = grant->basis.kind == contracts::BasisKind::claim ||
                             grant->basis.kind == contracts::BasisKind::legal;
    if (!is_released && !(still_opens && grant->phase == contracts::GrantPhase::granted))
      return false;
    is_found = grant->reader == services.self || (still_opens && grant->custodian == services.self);
    return is_found;
  });
  return is_found;
}

/// Nodes can share a gateway, and a gateway needs no node, so both count. A removed node may have
/// kept its disk; the state keeps the proposal that added it.
bool has_one_vault(const Services& services) {
  std::set<PublicKey> nodes;
  for (const contracts::NodeState& one : contracts::stored_nodes(services.state())) {
    if (one.institution == services.self) nodes.insert(one.node.consensus_key);
  }
  const ledger::Members first = ledger::first_members(services.genesis);
  const auto add_first_nodes = [&](const ledger::Institution& one) {
    if (one.id != services.self) return;
    for (const ledger::Node& node : one.nodes) nodes.insert(node.consensus_key);
  };
  std::ranges::for_each(first.institutions(), add_first_nodes);
  ledger::for_each_row(services.state(), contracts::keys::proposals(),
                       [&](const ledger::KeyValue& row) {
                         const auto proposal = contracts::find_proposal(
                             services.state(), contracts::keys::last_id<ProposalId>(row.key));
                         if (!proposal || proposal->outcome != contracts::ProposalOutcome::applied)
                           return;
                         std::ranges::for_each(proposal->changes.added, add_first_nodes);
                         for (const contracts::NodeAddition& one : proposal->changes.nodes_added) {
                           if (one.institution == services.self)
                             nodes.insert(one.node.consensus_key);
                         }
                       });
  if (nodes.size() > 1) return false;
  std::set<MemberId> gateways;
  ledger::for_each_row(services.state(), as_bytes("member/"), [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::MemberState>(row.value);
    if (one && is_gateway_of(*one, services.self)) gateways.insert(one->member.id);
  });
  return gateways.size() <= 1;
}

/// Whether a version that is not here is nowhere: it came between a backup and its restore, and no
/// other system of the institution can have stored it.
Result<bool> is_lost_by_restore(const Services& services, TimeMs since) {
  TRY(const std::vector<StoreGap> gaps, store_gaps(services.store.rows()));
  const auto covers = [&](const StoreGap& gap) {
    return gap.first != TimeMs{} && gap.first <= since && since <= gap.second;
  };
  if (std::ranges::none_of(gaps, covers)) return false;
  return has_one_vault(services);
}

std::pair<RecordId, Hash> key_of_doubt(const RecordId& id, const std::string& doubt) {
  return {id, crypto::hash_in_domain("step", {id.view(), as_bytes(doubt)})};
}

/// For a step that only a person can judge.
Result<void> require_decision(const Services& services, const RecordId& id,
                              const std::string& doubt, const std::string& text) {
  if (services.store.has(kDecidedDoubts, key_of_doubt(id, doubt))) return ok();
  services.store.put(kHeldDestructions, id, doubt);
  return fail(Errc::not_authorized, text + ". A data officer decides: see `baolian audit erasure`");
}

/// A decision does not cover a later copy, or a later day.
Result<void> forget_doubts(const Services& services, const RecordId& id) {
  Changes changes;
  if (services.store.has(kHeldDestructions, id)) changes.erase(kHeldDestructions, id);
  TRY(const auto decided, services.store.keys_of(kDecidedDoubts, {id}));
  for (const auto& key : decided) changes.erase(kDecidedDoubts, key);
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

}  // namespace

struct RecordDestroyer::Copy {
  RecordId id;
  contracts::RecordState record;
  std::optional<contracts::ErasureState> answer;
  /// The versions that the chain shows at this institution, and since when. A delivery that was
  /// never confirmed has files too, but takes no receipt.
  std::map<contracts::RecordRef, TimeMs> held{};
  bool has_files = false;
  bool has_markers = false;
  bool lacks_files = false;  ///< of a held version that has no marker

  bool is_stated_destroyed() const { return answer && answer->is_destroyed(); }
};

RecordDestroyer::RecordDestroyer(const Services& services, const Parts& parts)
    : services_(services),
      parts_(parts),
      records_(
          services.reconciler,
          {.name = "destruction", .concurrency = 2, .rescan_ms = kLapseDayMs, .page_pause_ms = 100},
          std::bind_front(&RecordDestroyer::scan, this),
          std::bind_front(&RecordDestroyer::reconcile, this)),
      reports_(services.reconciler, {.name = "refused_reports", .has_low_priority = true},
               [this] { return clear_reports(); }) {}

Result<Next> RecordDestroyer::clear_reports() const {
  constexpr std::uint64_t kClearEveryMs = 600'000;
  constexpr std::uint64_t kUntilReadyMs = 5'000;
  if (!parts_.monitor.has_caught_up() || !is_clock_confirmed(parts_.monitor.facts()))
    return Next::within(kUntilReadyMs);
  TRY(const bool is_held, services_.tasks.holds(Held::destruction));
  if (is_held) return Next::within(kUntilReadyMs);
  TRY(destroy_expired_reports(services_, parts_.stays));
  return Next::within(kClearEveryMs);
}

void RecordDestroyer::on_event(const ledger::Event& event) const {
  const auto look_at = [this](const RecordId& id) {
    if (services_.store.has(kErasedRecords, id)) records_.enqueue(id);
  };
  if (const auto erased = contracts::event_as<contracts::RecordErased>(event)) {
    records_.enqueue(erased->record.record);
  } else if (const auto received = contracts::event_as<contracts::Received>(event)) {
    look_at(received->record.record);
  } else if (const auto answered = contracts::event_as<contracts::ErasureAnswered>(event)) {
    // Another node of this institution may have answered for all of them.
    const auto own =
        contracts::find_erasure(services_.state(), answered->record.record, services_.self);
    if (own && own->is_destroyed()) look_at(answered->record.record);
  }
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim &&
        (claim->phase == contracts::ClaimPhase::closed || contracts::is_over(claim->phase))) {
      std::ranges::for_each(records_of(*claim), look_at);
    }
  }
}

void RecordDestroyer::confirm(const RecordId& id, const std::string& doubt) const {
  Changes changes;
  changes.put(kDecidedDoubts, key_of_doubt(id, doubt), Mark());
  changes.erase(kHeldDestructions, id);
  services_.store.commit(std::move(changes));
  records_.enqueue(id);
}

Result<KeyPage<RecordId>> RecordDestroyer::scan(const std::optional<RecordId>& after) const {
  KeyPage<RecordId> out;
  TRY(out.keys, services_.store.keys(kErasedRecords, after, kErasedRecordsOfPage));
  if (out.keys.size() == kErasedRecordsOfPage) out.next = out.keys.back();
  return out;
}

/// nullopt if nothing is owed.
std::optional<RecordDestroyer::Copy> RecordDestroyer::find_copy(const RecordId& id) const {
  const ledger::StateReader& state = services_.state();
  const auto record = contracts::find_record(state, id);
  if (!record || !record->is_erased()) return std::nullopt;
  Copy out{id, *record, contracts::find_erasure(state, id, services_.self)};
  for (contracts::RecordRef one{id, 1}; const auto facts = record_facts(state, one);
       ++one.version) {
    const auto holder = ledger::read_as<contracts::HolderState>(
        state, contracts::keys::holder(one, services_.self));
    if (holder) out.held[one] = holder->since;
    if (record->custodian == services_.self) out.held[one] = facts->version.registered_at;
    if (services_.records.contains(one)) {
      out.has_files = true;
    } else if (services_.records.is_destroyed(one)) {
      out.has_markers = true;
    } else if (out.held.contains(one)) {
      out.lacks_files = true;
    }
  }
  if (out.has_files || out.lacks_files) return out;
  const bool is_answered = out.held.empty() || out.is_stated_destroyed();
  if (!out.has_markers || (is_answered && services_.store.has(kFinishedDestructions, id)))
    return std::nullopt;
  return out;
}

Result<Next> RecordDestroyer::reconcile(const RecordId& id) const {
  auto next = advance(id);
  if (next) return next;
  return fail(next.error().code,
              "erased record " + id.hex().substr(0, 12) + ": " + next.error().context);
}

Result<Next> RecordDestroyer::advance(const RecordId& id) const {
  const auto finish = [&]() -> Result<Next> {
    TRY(forget_doubts(services_, id));
    return Next::done();
  };
  // No duty to retain covers these rows, and a name can have come without its bill.
  if (contracts::is_erased(services_.state(), id)) {
    TRY(forget_patient_names(services_, id));
    if (const auto stay = stay_of_bill(services_, id)) TRY(forget_check_marks(services_, *stay));
  }
  auto copy = find_copy(id);
  if (!copy) return finish();
  TRY(std::optional<Next> later, postpone(*copy));
  if (later) return *later;
  TRY(const bool are_reports_gone,
      destroy_repeated_reports(services_, parts_.stays, id, copy->record));
  TRY(const BillSources sources, read_bill_sources(services_, parts_.stays, id, copy->record));
  // Blocks have passed meanwhile. They may have brought a review, an order or a new copy.
  copy = find_copy(id);
  if (!copy) return finish();
  TRY(later, postpone(*copy));
  if (later) return *later;
  if (copy->has_files || copy->lacks_files || !services_.store.has(kFinishedDestructions, id)) {
    TRY(destroy(*copy, sources));
  }
  for (const auto& [one, since] : copy->held) {
    if (services_.records.is_destroyed(one)) continue;
    const std::string file = "vault/records/" + id.hex() + "." + std::to_string(one.version);
    return fail(
        Errc::not_found,
        "its file is missing, so this node cannot state that it is destroyed. Mount "
        "the vault or run `baolian restore BACKUP --missing`. If no system of this institution has "
        "it any more, create the empty file " +
            file + ".erased");
  }
  if (copy->held.empty() || copy->is_stated_destroyed()) return finish();
  if (!are_reports_gone)
    return Next::retry(
        "an unaccepted report that may repeat an erased bill is less than two days old");
  TRY(check_no_copy_left(*copy, sources));
  return send_receipt(*copy, std::nullopt);
}

/// The receipt speaks for the whole institution.
Result<void> RecordDestroyer::check_no_copy_left(const Copy& copy,
                                                 const BillSources& sources) const {
  if (sources.may_lack_reports) {
    TRY(const bool is_lost, is_lost_by_restore(services_, copy.held.begin()->second));
    if (!is_lost) {
      TRY(require_decision(
          services_, copy.id, "other_reports",
          "reports of its stay that the chain never accepted may have left files"));
    }
  }
  if (has_one_vault(services_)) return ok();
  return require_decision(services_, copy.id, "other_nodes",
                          "another node of this institution may still have a copy");
}

Result<std::optional<Next>> RecordDestroyer::postpone(const Copy& copy) const {
  // The time is read first, so that the checks and the state are not older than it.
  const std::uint32_t today = contracts::civil_day(
      deletion_time(services_.chain, services_.clock()), services_.genesis.utc_offset_minutes);
  const auto wait = [](const char* reason) { return std::optional(Next::retry(reason)); };
  if (!parts_.monitor.has_caught_up()) return wait("this node may lack the newest blocks");
  if (!is_clock_confirmed(parts_.monitor.facts()))
    return wait("the other nodes do not confirm this node's clock");
  if (!parts_.index.is_complete() || !parts_.index.wait_for_records())
    return wait("this node is building its indexes");
  const bool is_gone = !copy.has_files && !copy.lacks_files;
  if (!is_gone && !copy.is_stated_destroyed()) {
    TRY(const Retention retention, retention_of(services_, parts_.grants, copy.id, copy.record));
    const std::uint32_t stated = copy.answer ? copy.answer->kept_until.value_or(0) : 0;
    std::uint32_t day = retention.until_day;
    if (day > today + contracts::kKeptDaysMax) {
      day = stated > today + contracts::kKeptDaysMax / 2 ? stated : today + contracts::kKeptDaysMax;
    } else if (day <= today && retention.awaits_claim) {
      day = stated > today ? std::min(stated, today + kOpenClaimDays) : today + kOpenClaimDays;
    }
    if (day > today) {
      TRY(forget_doubts(services_, copy.id));
      TRY(Next next, keep_until(copy, day));
      return std::optional(std::move(next));
    }
  }
  TRY(const bool is_held, services_.tasks.holds(Held::destruction, as_subject(copy.id)));
  if (is_held) return wait(kRecoveringText);
  // With several vaults, the answer may come from a node with other options and other rows.
  const bool is_own_answer = copy.is_stated_destroyed() && has_one_vault(services_);
  if (copy.has_files && !is_own_answer) TRY(check_doubts(copy, today));
  if (has_open_delivery(services_, copy.id)) return wait("a delivery of an erased record is open");
  // A delivery that has just ended removes the answer, and its copy has a time of its own.
  const auto answer = contracts::find_erasure(services_.state(), copy.id, services_.self);
  if (answer.has_value() != copy.answer.has_value())
    return wait("an erased record has just arrived");
  return std::optional<Next>();
}

Result<void> RecordDestroyer::check_doubts(const Copy& copy, std::uint32_t today) const {
  TRY(const bool is_unconfirmed, has_unconfirmed_person(services_, copy.id));
  if (is_unconfirmed) {
    return require_decision(services_, copy.id, "other_person",
                            "a correction of its bill names another person");
  }
  if (!copy.is_stated_destroyed()) return ok();
  TRY(const Retention retention, retention_of(services_, parts_.grants, copy.id, copy.record));
  if (retention.until_day <= today && !retention.awaits_claim) return ok();
  return require_decision(services_, copy.id, "still_needed",
                          "this institution has answered `destroyed`, but a claim or this "
                          "node's keep_* options still hold it");
}

/// Block time stops while the chain is idle. So on its day by this node's clock, the receipt is
/// sent again: the block that refuses it shows that the day has come.
Result<Next> RecordDestroyer::keep_until(const Copy& copy, std::uint32_t day) const {
  if (copy.held.empty()) return Next::done();  // the daily scan comes back
  const std::int64_t offset_ms = std::int64_t{services_.genesis.utc_offset_minutes} * 60'000;
  const TimeMs begin{
      static_cast<std::uint64_t>(static_cast<std::int64_t>(day * kLapseDayMs) - offset_ms)};
  constexpr std::uint64_t kClocksDifferMs = 10 * 60'000;
  const TimeMs due = begin + kClocksDifferMs;
  const bool is_stated = copy.answer && copy.answer->kept_until == day;
  if (!is_stated || services_.clock() >= due) return send_receipt(copy, day);
  return due > services_.clock() + 2 * kLapseDayMs ? Next::done() : Next::at(due);
}

Result<void> RecordDestroyer::destroy(const Copy& copy, const BillSources& sources) const {
  vault::RecordStore& records = services_.records;
  // Only the bill names these, so they go before it.
  for (const contracts::RecordRef& one : sources.documents) TRY(records.destroy(one));
  for (const Commitment& list : sources.lists) {
    if (const auto stay = parts_.stays.waiting(list)) parts_.stays.forget(*stay);
  }
  services_.store.erase(kFinishedDestructions, copy.id);  // also makes forget() durable
  for (contracts::RecordRef one{copy.id, 1}; one.version <= copy.record.newest_version;
       ++one.version) {
    if (!records.contains(one) && !records.is_destroyed(one)) {
      if (!copy.held.contains(one)) continue;
      TRY(const bool is_lost, is_lost_by_restore(services_, copy.held.at(one)));
      if (!is_lost && !copy.is_stated_destroyed()) continue;
    }
    TRY(records.destroy(one));
  }
  for (const GrantId& id : records.outgoing_grants()) {
    // Nothing tells the record of a grant that has left the state, and nobody needs its wrap.
    const auto grant = contracts::find_grant(services_.state(), id);
    if (!grant || grant->record.record == copy.id) TRY(records.erase_outgoing(id));
  }
  const TimeMs destroyed_at =
      copy.is_stated_destroyed() ? copy.answer->answered_at : TimeMs{UINT64_MAX};
  Changes changes;
  TRY(clear_bill_rows(services_, copy.id, copy.record.marks.erased_at, destroyed_at, changes));
  changes.put(kFinishedDestructions, copy.id, Mark());
  services_.store.commit(std::move(changes));
  return ok();
}

Result<Next> RecordDestroyer::send_receipt(const Copy& copy,
                                           std::optional<std::uint32_t> kept_until) const {
  const Hash step =
      crypto::hash_in_domain("step", {copy.id.view(), encode(kept_until.value_or(0))});
  const auto request = next_request_id(services_, "erase_receipt", step);
  if (!request) return Next::retry("a receipt is not on the chain yet");
  const contracts::RecordsEraseReceipt content{{}, copy.held.rbegin()->first, kept_until};
  TRY(const auto outcomes,
      services_.submitter.submit_and_wait(services_.agent_key(),
                                          {contracts::make_operation(content, *request)}));
  const ledger::Receipt& receipt = outcomes.front().receipt;
  if (receipt.status == ledger::ReceiptStatus::applied) {
    const bool is_repeated = kept_until && copy.answer && copy.answer->kept_until == kept_until;
    return Next::within(is_repeated ? kLapseDayMs / 4 : 0);
  }
  const auto code = static_cast<contracts::Code>(receipt.code);
  if (code != contracts::Code::kept_until_wrong && code != contracts::Code::already_destroyed)
    return receipt_error(receipt);
  return Next::retry("the day of an erased record has come");
}

}  // namespace baolian::node
