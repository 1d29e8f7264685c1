#include "node/claims/insurer/cases/death_warnings.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <string_view>

#include "claims/claim_rows.h"
#include "contracts/claims/payers.h"
#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "contracts/policies/life.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/skipped_blocks.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

/// Payouts for the stays of a suspended hospital go on, so it may warn too.
constexpr Call<DeathWarningRequest, DeathWarningReply> kDeathWarningCall{
    {.callers = any_institution, .timeout_ms = 5'000}};
constexpr Call<WarningQuestion, WarningAnswer> kWarningQuestionCall{
    {.callers = any_institution, .timeout_ms = 3'000, .needs_only_connection = true}};
/// For a node that has just started: to catch up, to connect, and to ask.
constexpr std::chrono::seconds kRecoveryWait{10};
constexpr std::chrono::seconds kRepeatWait{2};
constexpr std::uint64_t kRecheckMs = 100;
constexpr std::uint64_t kRepeatQuestionMs = 5'000;
constexpr std::size_t kWatchedStaysOfPage = 200;
/// In a reply, in place of the time: the claim has had that many changes.
constexpr TimeMs kWarningRefused{UINT64_MAX};

/// Also for conditions that no block announces. False at `end`, and when the node stops.
bool holds_before(const Services& services, std::chrono::steady_clock::time_point end,
                  const std::function<bool()>& holds) {
  const std::chrono::milliseconds pause(kRecheckMs);
  while (!services.submitter.wait_until(holds, std::chrono::steady_clock::now() + pause)) {
    if (std::chrono::steady_clock::now() > end || services.reconciler.stopping()) return false;
  }
  return true;
}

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

/// Since when the reporter can answer again, if either node was away after the filing. A restore
/// ends the connection, so other claims need no question.
std::optional<TimeMs> reconnected_at(const Services& services, const ClaimId& id,
                                     const contracts::ClaimState& claim) {
  const auto since = services.readiness.since(claim.reporter);
  const bool was_away = since >= claim.filed_at || services.store.has(kUnconfirmedWarnings, id);
  return was_away ? since : std::nullopt;
}

/// The reporter repeats its warning after each question, so this waits for it.
bool has_repeated_warning(const Services& services, const ClaimId& id, const EndedCovers& due) {
  const auto has_warning = [&] {
    const auto row = services.store.get(kDeathWarnings, id);
    return row && *row && ((*row)->ended == due || (*row)->changes == kWarningChangesMax);
  };
  return due.empty() ||
         holds_before(services, std::chrono::steady_clock::now() + kRepeatWait, has_warning);
}

void note_end(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  if (!policy) return;
  const auto last = services.store.get(kLastPolicyEnds, policy->insurer());
  const TimeMs at = end_recorded_at(services, id);
  if (last && *last >= at) return;
  Changes changes;
  changes.put(kLastPolicyEnds, policy->insurer(), at);
  services.store.commit_later(std::move(changes));
}

Result<TimeMs> last_policy_end(const Services& services) {
  TRY(const auto ends, services.store.scan(kLastPolicyEnds, std::nullopt, LocalStore::kAllRows));
  TimeMs out;
  for (const auto& one : ends) out = std::max(out, one.value);
  return out;
}

/// An adjuster's answer covers only earlier ends of policies. Returns whether there is a newer one.
bool renew_doubt(const Services& services, const ClaimId& id) {
  const auto since = services.store.get(kUnconfirmedWarnings, id);
  const Result<TimeMs> last = last_policy_end(services);
  if (!since || !*since || !last || *last <= **since) return false;
  Changes changes;
  changes.put(kUnconfirmedWarnings, id, *last);
  services.store.commit_later(std::move(changes));
  return true;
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
  if (claim.reporter != services.self || !services.rules().replays_years) return ok();
  TRY(const auto ended, due_warning(services, claim));
  if (!ended || ended->empty()) return ok();
  TRY(const auto at, warned_at(services, id, claim, *ended));
  if (at) return ok();
  return fail(Errc::busy, "the hospital must first warn the insurer of a possible death");
}

Result<bool> may_lack_warning(const Services& services, const ClaimId& id,
                              const contracts::ClaimState& claim) {
  if (claim.reporter == services.self || !services.rules().replays_years) return false;
  TRY(const TimeMs lost_at, last_loss(services.store));
  const bool has_lost_rows = claim.filed_at <= lost_at;
  const bool was_unconfirmed = services.store.has(kUnconfirmedWarnings, id);
  if (!reconnected_at(services, id, claim)) return has_lost_rows || was_unconfirmed;
  const Height height = services.chain.height();
  const auto due =
      services.peers.call(kWarningQuestionCall, claim.reporter, {.height = height, .claim = id});
  if (!due && !services.peers.connected().contains(claim.reporter))
    return has_lost_rows || was_unconfirmed;
  if (due && !due->is_lost && has_repeated_warning(services, id, due->ended)) {
    if (was_unconfirmed) services.store.erase(kUnconfirmedWarnings, id);
    return has_lost_rows && !due->is_known;
  }
  if (!was_unconfirmed)
    services.store.put(kUnconfirmedWarnings, id, services.chain.header(height)->timestamp);
  return true;
}

DeathWarnings::DeathWarnings(const Services& services, PayoutChecker& payouts,
                             const ClaimIndex& index, NodeProgress progress)
    : services_(services),
      payouts_(payouts),
      index_(index),
      progress_(std::move(progress)),
      warnings_(services.reconciler,
                {.name = "death_warnings",
                 .concurrency = 2,
                 .rescan_ms = 3'600'000,
                 .page_pause_ms = 100},
                std::bind_front(&DeathWarnings::scan, this),
                std::bind_front(&DeathWarnings::reconcile, this)),
      returned_(
          services.reconciler, {.name = "repeated_warnings"},
          [](const auto&) { return KeyPage<InstitutionId>(); },
          std::bind_front(&DeathWarnings::repeat_for, this)),
      questions_(
          services.reconciler, {.name = "warning_questions", .concurrency = 2},
          [](const auto&) { return KeyPage<InstitutionId>(); },
          std::bind_front(&DeathWarnings::ask_about_orders, this)) {
  services.peers.serve(kDeathWarningCall, std::bind_front(&DeathWarnings::serve, this));
  services.peers.serve(kWarningQuestionCall, std::bind_front(&DeathWarnings::answer, this));
}

Served<DeathWarningReply> DeathWarnings::serve(const InstitutionId& from,
                                               const DeathWarningRequest& request) {
  const Height height = services_.chain.height();
  if (height < request.height) return request.height;
  const auto claim = contracts::find_claim(services_.state(), request.claim);
  if (!services_.rules().replays_years || !claim || claim->reporter != from ||
      claim->insurer() != services_.self)
    return {};
  const MutexLock lock(rows_mutex_);
  const auto stored = services_.store.get(kDeathWarnings, request.claim);
  DeathWarning row = stored ? stored->value_or(DeathWarning{}) : DeathWarning{};
  if (row.ended != request.ended && row.changes < kWarningChangesMax) {
    // A ruling that is on its way would reach the chain after the warning, and seem to answer it.
    if (!next_request_id(services_, "decide", decision_id(request.claim, claim->next_decision)))
      return height.next();
    row.ended.later = request.ended.later;  // it undoes no ruling
    if (row.ended != request.ended) row.at = services_.chain.header(height)->timestamp;
    if (request.ended.backdated < row.ended.backdated) row.withdrawn_at = row.at;
    row.ended = request.ended;
    ++row.changes;
    services_.store.put(kDeathWarnings, request.claim, row);
    payouts_.enqueue(claim->policy);
  }
  return DeathWarningReply{.at = row.ended == request.ended ? row.at : kWarningRefused};
}

Served<WarningAnswer> DeathWarnings::answer(const InstitutionId& from,
                                            const WarningQuestion& question) {
  if (services_.chain.height() < question.height) return question.height;
  const auto claim = contracts::find_claim(services_.state(), question.claim);
  if (claim && claim->insurer() == services_.self && claim->reporter == from) {
    const auto row = services_.store.get(kDeathWarnings, question.claim);
    if (row && *row)
      return WarningAnswer{.is_known = true, .ended = (*row)->ended, .at = (*row)->at};
  } else if (claim && claim->reporter == services_.self && claim->insurer() == from &&
             services_.rules().replays_years) {
    const auto due = due_warning(services_, *claim);
    if (!due || !*due)
      return WarningAnswer{.is_lost = !due || may_have_lost_stay(services_, *claim)};
    if (!(*due)->empty()) warnings_.enqueue_at(claim->encounter, TimeMs{});
    return WarningAnswer{.is_known = true, .ended = **due};
  }
  return WarningAnswer{};
}

/// This insurer's claims from before the loss on which it may still decide or pay, by reporter.
Result<std::map<InstitutionId, std::set<ClaimId>>> DeathWarnings::unchecked_claims(TimeMs lost_at) {
  TRY(index_.wait());
  std::map<InstitutionId, std::set<ClaimId>> out;
  const auto add = [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services_.state(), id);
    const MutexLock lock(mutex_);
    if (claim && claim->insurer() == services_.self && claim->reporter != services_.self &&
        claim->filed_at <= lost_at && !checked_.contains(id))
      out[claim->reporter].insert(id);
    return false;
  };
  TRY(services_.store.find_key(kOpenWork, std::nullopt,
                               [&](const auto& key) { return add(key.second); }));
  TRY(services_.store.find_key(kClaimsByPhase, std::nullopt, [&](const auto& key) {
    return key.first > contracts::ClaimPhase::decided || add(key.second);
  }));
  return out;
}

/// Whether this payer has all that the reporter must tell about the claim.
bool DeathWarnings::recover_warning(const InstitutionId& reporter, const ClaimId& id) {
  const auto due = services_.peers.call(kWarningQuestionCall, reporter,
                                        {.height = services_.chain.height(), .claim = id});
  if (!due || !due->is_known || !has_repeated_warning(services_, id, due->ended)) return false;
  const MutexLock lock(mutex_);
  checked_.insert(id);
  return true;
}

Result<std::set<std::string>> DeathWarnings::recover_lost_warnings() {
  auto end = std::chrono::steady_clock::now() + kRecoveryWait;
  // The index of claims follows the events.
  const bool has_blocks = holds_before(services_, end, progress_.has_caught_up);
  const Height height = services_.chain.certified_height();
  if (!has_blocks || !holds_before(services_, end, [&] { return progress_.handled() >= height; }))
    return fail(Errc::busy, "this node is still reading missed blocks");
  std::set<std::string> out;
  if (!services_.rules().replays_years) return out;
  TRY(const TimeMs lost_at, last_loss(services_.store));
  TRY(const auto unchecked, unchecked_claims(lost_at));
  services_.peers.wait_connected(
      [&](const std::set<InstitutionId>& connected) {
        return std::ranges::all_of(unchecked,
                                   [&](const auto& one) { return connected.contains(one.first); });
      },
      end);
  end = std::chrono::steady_clock::now() + kRecoveryWait;
  for (const auto& [reporter, ids] : unchecked) {
    const bool has_all = std::ranges::all_of(ids, [&, &from = reporter](const ClaimId& id) {
      return std::chrono::steady_clock::now() < end && recover_warning(from, id);
    });
    if (!has_all) out.insert(institution_name(services_.state(), reporter));
  }
  return out;
}

bool DeathWarnings::has_asked_reporter(const ClaimId& id) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim || claim->reporter == services_.self || !services_.rules().replays_years) return true;
  const bool is_away = !services_.readiness.since(claim->reporter) ||
                       !services_.peers.connected().contains(claim->reporter);
  const bool is_unconfirmed = services_.store.has(kUnconfirmedWarnings, id);
  if ((is_away || is_unconfirmed) && progress_.handled() < services_.chain.certified_height())
    return false;
  // A draft may have written the row, and opens no case.
  if (is_unconfirmed && (renew_doubt(services_, id) || !services_.store.has(kPayoutCases, id)))
    payouts_.enqueue(claim->policy);
  if (is_away) return is_unconfirmed || has_waited_for_reporter(id, *claim);
  const auto connection = reconnected_at(services_, id, *claim);
  if (!connection) return true;
  const MutexLock lock(mutex_);
  Questions& of = questions_of_[claim->reporter];
  if (of.connection != *connection) of = {.connection = *connection};
  const bool has_asked = of.asked.contains(id);
  // The reporter does not say when it has a lost bill again.
  if ((!has_asked || is_unconfirmed) && of.due.emplace(has_asked, id).second)
    questions_.enqueue_at(claim->reporter, services_.clock() + (has_asked ? kRepeatQuestionMs : 0));
  return has_asked;
}

/// Only the reporter can tell whether an end of a policy since the filing is of this person.
bool DeathWarnings::has_waited_for_reporter(const ClaimId& id, const contracts::ClaimState& claim) {
  const Height height = services_.chain.certified_height();
  const Result<TimeMs> last = last_policy_end(services_);
  const auto skipped = services_.store.keys(kSkippedBlocks, std::nullopt, 1);
  if (last && *last < claim.filed_at && skipped && skipped->empty()) return true;
  {
    const MutexLock lock(mutex_);
    Questions& of = questions_of_[claim.reporter];
    if (!of.missed_at) of = {.missed_at = std::chrono::steady_clock::now()};
    if (std::chrono::steady_clock::now() < *of.missed_at + kRecoveryWait) return false;
  }
  services_.store.put(kUnconfirmedWarnings, id, services_.chain.header(height)->timestamp);
  payouts_.enqueue(claim.policy);
  return true;
}

/// One key for each reporter, so that a slow one does not delay the orders for other hospitals.
Result<Next> DeathWarnings::ask_about_orders(const InstitutionId& reporter) {
  std::set<std::pair<bool, ClaimId>> due;
  TimeMs connection;
  {
    const MutexLock lock(mutex_);
    due.swap(questions_of_[reporter].due);
    connection = questions_of_[reporter].connection;
  }
  for (const auto& [is_repeated, id] : due) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (!claim || services_.reconciler.stopping()) break;
    (void)may_lack_warning(services_, id, *claim);  // an unreadable row holds its own order
    payouts_.enqueue(claim->policy);
    const MutexLock lock(mutex_);
    if (Questions& of = questions_of_[reporter]; of.connection == connection) of.asked.insert(id);
  }
  return Next::done();
}

void DeathWarnings::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  using contracts::EventKind;
  if (const auto ended = contracts::event_as<contracts::PoliciesEnded>(event)) {
    const std::vector<PolicyId> policies = changed_policies(ended->insurer, event, leaf);
    for (const PolicyId& id : policies) enqueue_stays_of(id);
    if (ended->insurer != services_.self && !policies.empty())
      note_end(services_, policies.front());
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

void DeathWarnings::enqueue_stays_of(const PolicyId& ended) {
  const auto policy = contracts::find_policy(services_.state(), ended);
  if (!policy) return;
  const std::uint64_t key = watch_key_of(policy->subject);
  const MutexLock lock(mutex_);
  for (auto one = watched_.lower_bound({key, EncounterId{}});
       one != watched_.end() && one->first.first == key; ++one) {
    warnings_.enqueue_at(one->first.second, TimeMs{});
  }
}

void DeathWarnings::watch(const std::vector<contracts::SubjectId>& subjects,
                          const EncounterId& stay, TimeMs lapses_at) {
  for (const contracts::SubjectId& subject : subjects) {
    const Bytes policies = contracts::keys::subject_policies(subject);
    if (services_.state().scan(policies, policies, 1).empty()) continue;
    const MutexLock lock(mutex_);
    watched_[{watch_key_of(subject), stay}] = lapses_at;
  }
}

/// It reads two tables, so `after` only says whether it goes on.
Result<KeyPage<EncounterId>> DeathWarnings::scan(const std::optional<EncounterId>& after) {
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

Result<Next> DeathWarnings::repeat_for(const InstitutionId& payer) {
  TRY(services_.store.find_key(kDeathWarnings, std::nullopt, [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && claim->insurer() == payer) warnings_.enqueue(claim->encounter);
    return false;
  }));
  return Next::done();
}

Result<Next> DeathWarnings::reconcile(const EncounterId& id) {
  const ledger::StateReader& state = services_.state();
  const auto reported = contracts::find_encounter(state, id);
  if (!reported || reported->reporter != services_.self || reported->claims == 0 ||
      reported->invoices.empty())
    return Next::done();
  TRY(const auto stay, find_watched_stay(services_, id, *reported));
  if (!stay) return Next::done();
  TRY(const Subjects subjects, find_watched_subjects(services_, *stay));
  // Before the check, so that an end during it counts; and before an upgrade to version 4.
  watch(subjects, id, reported->lapses_at);
  if (!services_.rules().replays_years) return Next::done();
  const std::vector<PolicyId> policies = ended_without_claim(services_, id, *stay, subjects);
  Next next = Next::done();
  for (const auto& one : claims::payers_of(state, id)) {
    const InstitutionId& insurer = one.claim.insurer();
    const EndedCovers ended = covers_ended_before(services_, policies, one.claim.policy, *stay);
    TRY(const auto told, services_.store.get(kDeathWarnings, one.id));
    if (ended.empty() && (!told || told->ended.empty())) continue;
    if (contracts::standing_of(state, insurer) == contracts::Standing::removed) continue;
    // An older state would give an older warning, which would replace the newer one.
    if (!progress_.has_caught_up())
      return Next::retry("this node is still reading missed blocks",
                         services_.clock() + kRecheckMs);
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
