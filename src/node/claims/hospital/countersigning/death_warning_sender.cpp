#include "node/claims/hospital/countersigning/death_warning_sender.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "claims/claim_rows.h"
#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "node/claims/common/changed_policies.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/store/store_history.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kCatchUpPauseMs = 100;
constexpr std::size_t kWatchedStaysOfPage = 200;

/// A collision costs only a needless check.
std::uint64_t watch_key_of(const contracts::SubjectId& subject) {
  const Bytes bytes = encode(subject);
  return std::hash<std::string_view>()(as_text(bytes));
}

/// Not by UnfiledEncounters::find(): one damaged row would end the process in each round.
Result<std::optional<UnfiledEncounter>> find_watched_stay(
    const Services& services, const EncounterId& id, const contracts::EncounterState& reported) {
  auto waiting = services.store.get(kStays, reported.record_list);
  if (!waiting || *waiting) return waiting;
  auto filed = services.store.get(kFiledStays, std::pair{day_of_lapse(reported.lapses_at), id});
  // A restore can bring back an earlier version, with other days.
  if (filed && *filed && (*filed)->list() != reported.record_list) filed->reset();
  return filed;
}

Result<Subjects> find_watched_subjects(const Services& services, const UnfiledEncounter& stay) {
  try {
    return subjects_of_stay(services, stay);
  } catch (const UnreadableRow& row) {
    return fail(row.code, row.what());
  }
}

/// Also ends before the report: its bill may have been sealed earlier, without the problem. Also
/// ends after the discharge, which concern the payee.
std::vector<PolicyId> ended_without_claim(const Services& services, const EncounterId& id,
                                          const UnfiledEncounter& stay, const Subjects& subjects) {
  std::vector<PolicyId> out = last_policies_ended(services, stay, subjects, /*on_any_day=*/true);
  if (out.empty()) return out;
  for (const auto& one : claims::payers_of(services.state(), id)) std::erase(out, one.claim.policy);
  return out;
}

EndedCovers covers_ended_before(const Services& services, const std::vector<PolicyId>& ended,
                                const PolicyId& payer, const UnfiledEncounter& stay) {
  EndedCovers out;
  const auto own = ended.empty() ? std::nullopt : contracts::find_policy(services.state(), payer);
  if (!own) return out;
  std::string facts = payer.hex();
  for (const PolicyId& other : ended) {
    const auto sign = sign_of_death(services, other);
    if (!sign) continue;
    const auto [at, last, is_backdated] = *sign;
    if (last >= std::min(own->to_day, stay.discharged_day)) {
      if (is_backdated) ++out.later;
      continue;
    }
    ++out.all;
    if (is_backdated) ++out.backdated;
    // A death during one stay does not explain a later stay.
    facts += other.hex() + std::to_string(last) + (stay.admitted_day > last ? '>' : '=');
  }
  if (out.all > 0) out.tag = services.keys.keyed_hash("ended covers", as_bytes(facts));
  return out;
}

/// What the reporter must tell this claim's payer now. nullopt: it no longer has the stay.
Result<std::optional<EndedCovers>> due_warning(const Services& services,
                                               const contracts::ClaimState& claim) {
  const auto reported = contracts::find_encounter(services.state(), claim.encounter);
  if (!reported || reported->invoices.empty()) return std::optional(EndedCovers{});
  TRY(const auto stay, find_watched_stay(services, claim.encounter, *reported));
  if (!stay) return std::optional<EndedCovers>();
  TRY(const Subjects subjects, find_watched_subjects(services, *stay));
  const auto policies = ended_without_claim(services, claim.encounter, *stay, subjects);
  return std::optional(covers_ended_before(services, policies, claim.policy, *stay));
}

/// Whether the reporter has lost rows while it had to watch the claim's stay.
bool may_have_lost_stay(const Services& services, const contracts::ClaimState& claim) {
  const auto reported = contracts::find_encounter(services.state(), claim.encounter);
  const auto lost_at = last_loss(services.store);
  return reported &&
         (!lost_at || (reported->reported_at < *lost_at && *lost_at < reported->lapses_at));
}

/// Since when the payer has this warning, by its answer now. nullopt: it lacks the warning.
Result<std::optional<TimeMs>> warned_at(const Services& services, const ClaimId& id,
                                        const contracts::ClaimState& claim,
                                        const EndedCovers& ended) {
  std::optional<TimeMs> out;
  TRY(const auto told, services.store.get(kDeathWarnings, id));
  if (!told || told->ended != ended) return out;
  if (told->at == kWarningRefused) return std::optional(told->at);
  const auto answer = services.peers.call(kWarningQuestionCall, claim.insurer(), {.claim = id});
  if (answer && answer->ended == ended) out = answer->at;
  return out;
}

}  // namespace

Result<bool> has_unanswered_warning(const Services& services, const ClaimId& id,
                                    const contracts::ClaimState& claim) {
  TRY(const auto ended, due_warning(services, claim));
  if (!ended || ended->backdated == 0) return false;
  if (!have_adjusters_decided_after(services, id, TimeMs{})) return true;
  TRY(const auto at, warned_at(services, id, claim, *ended));
  return !at || !have_adjusters_decided_after(services, id, *at);
}

Result<void> check_payer_warned(const Services& services, const ClaimId& id,
                                const contracts::ClaimState& claim) {
  if (claim.reporter != services.self) return ok();
  TRY(const auto ended, due_warning(services, claim));
  if (!ended || ended->empty()) return ok();
  TRY(const auto at, warned_at(services, id, claim, *ended));
  if (at) return ok();
  return fail(Errc::busy, "the hospital must first warn the insurer of a possible death");
}

DeathWarningSender::DeathWarningSender(const Services& services,
                                       std::function<bool()> has_caught_up)
    : services_(services),
      has_caught_up_(std::move(has_caught_up)),
      warnings_(services.reconciler,
                {.name = "death_warnings",
                 .concurrency = 2,
                 .rescan_ms = 3'600'000,
                 .page_pause_ms = 100},
                std::bind_front(&DeathWarningSender::scan, this),
                std::bind_front(&DeathWarningSender::reconcile, this)),
      returned_(
          services.reconciler, {.name = "repeated_warnings"},
          [](const auto&) { return KeyPage<InstitutionId>(); },
          std::bind_front(&DeathWarningSender::repeat_for, this)) {}

WarningAnswer DeathWarningSender::answer(const contracts::ClaimState& claim) const {
  const auto due = due_warning(services_, claim);
  if (!due || !*due) return {.is_lost = !due || may_have_lost_stay(services_, claim)};
  if (!(*due)->empty()) warnings_.enqueue_at(claim.encounter, TimeMs{});
  return {.is_known = true, .ended = **due};
}

void DeathWarningSender::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  using contracts::EventKind;
  if (const auto ended = contracts::event_as<contracts::PoliciesEnded>(event)) {
    for (const PolicyId& id : changed_policies(ended->insurer, event, leaf)) enqueue_stays_of(id);
  }
  const auto kind = static_cast<EventKind>(event.kind);
  // An insurer asks on the chain after check_payer_warned() has refused its decision.
  if (kind != EventKind::filed && kind != EventKind::discharge_amended &&
      kind != EventKind::encounter_amended && kind != EventKind::reporter_asked)
    return;
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && claim->reporter == services_.self) warnings_.enqueue(claim->encounter);
  }
}

void DeathWarningSender::enqueue_stays_of(const PolicyId& ended) {
  const auto policy = contracts::find_policy(services_.state(), ended);
  if (!policy) return;
  const std::uint64_t key = watch_key_of(policy->subject);
  const MutexLock lock(mutex_);
  for (auto one = watched_.lower_bound({key, EncounterId{}});
       one != watched_.end() && one->first.first == key; ++one) {
    warnings_.enqueue_at(one->first.second, TimeMs{});
  }
}

void DeathWarningSender::watch(const std::vector<contracts::SubjectId>& subjects,
                               const EncounterId& stay, TimeMs lapses_at) {
  for (const contracts::SubjectId& subject : subjects) {
    const Bytes policies = contracts::keys::subject_policies(subject);
    if (services_.state().scan(policies, policies, 1).empty()) continue;
    const MutexLock lock(mutex_);
    watched_[{watch_key_of(subject), stay}] = lapses_at;
  }
}

/// It reads two tables, so `after` only says whether it goes on.
Result<KeyPage<EncounterId>> DeathWarningSender::scan(const std::optional<EncounterId>& after) {
  if (!after) {
    is_at_filed_ = false;
    last_waiting_.reset();
    last_filed_.reset();
    const TimeMs now = services_.clock();
    const MutexLock lock(mutex_);
    std::erase_if(watched_, [&](const auto& one) { return one.second < now; });
  }
  KeyPage<EncounterId> out{.next = EncounterId{}};
  if (is_at_filed_) {
    TRY(const auto filed, services_.store.keys(kFiledStays, last_filed_, kWatchedStaysOfPage));
    for (const auto& key : filed) {
      out.keys.push_back(key.second);
      last_filed_ = key;
    }
    if (filed.size() < kWatchedStaysOfPage) out.next.reset();
    return out;
  }
  TRY(const auto lists, services_.store.keys(kStays, last_waiting_, kWatchedStaysOfPage));
  for (const Commitment& list : lists) {
    // The store reports a row that cannot be read. It must not stop the round.
    const auto stay = services_.store.get(kStays, list);
    if (stay && *stay) out.keys.push_back((*stay)->encounter);
    last_waiting_ = list;
  }
  is_at_filed_ = lists.size() < kWatchedStaysOfPage;
  return out;
}

Result<Next> DeathWarningSender::repeat_for(const InstitutionId& payer) {
  TRY(services_.store.find_key(kDeathWarnings, std::nullopt, [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && claim->insurer() == payer) warnings_.enqueue(claim->encounter);
    return false;
  }));
  return Next::done();
}

Result<Next> DeathWarningSender::reconcile(const EncounterId& id) {
  const ledger::StateReader& state = services_.state();
  const auto reported = contracts::find_encounter(state, id);
  if (!reported || reported->reporter != services_.self || reported->claims == 0 ||
      reported->invoices.empty())
    return Next::done();
  TRY(const auto stay, find_watched_stay(services_, id, *reported));
  if (!stay) return Next::done();
  TRY(const Subjects subjects, find_watched_subjects(services_, *stay));
  // Before the check, so that an end during it counts.
  watch(subjects, id, reported->lapses_at);
  const std::vector<PolicyId> policies = ended_without_claim(services_, id, *stay, subjects);
  Next next = Next::done();
  for (const auto& one : claims::payers_of(state, id)) {
    const InstitutionId& insurer = one.claim.insurer();
    const EndedCovers ended = covers_ended_before(services_, policies, one.claim.policy, *stay);
    TRY(const auto told, services_.store.get(kDeathWarnings, one.id));
    if (ended.empty() && (!told || told->ended.empty())) continue;
    if (contracts::standing_of(state, insurer) == contracts::Standing::removed) continue;
    // An older state would give an older warning, which would replace the newer one.
    if (!has_caught_up_())
      return Next::retry("this node is still reading missed blocks",
                         services_.clock() + kCatchUpPauseMs);
    const auto reply =
        services_.peers.call(kDeathWarningCall, insurer,
                             {.height = services_.chain.height(), .claim = one.id, .ended = ended});
    if (!reply) {
      next = Next::when_online(insurer, institution_name(state, insurer) + " does not answer");
    } else if (!told || told->ended != ended || told->at != reply->at) {
      // A restored payer learns of the same ends anew.
      services_.store.put(kDeathWarnings, one.id, DeathWarning{.ended = ended, .at = reply->at});
    }
  }
  return next;
}

}  // namespace baolian::node
