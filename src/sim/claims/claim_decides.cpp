/// How an insurer decides: on current balances, with the hospital's signature, and according to its
/// strategy.
#include <algorithm>

#include "contracts/parameters.h"
#include "contracts/state.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "sim/claims/claim_parties.h"

namespace baolian::sim {

using contracts::ClaimsDecide;
using contracts::Code;
using contracts::Countersigning;

namespace {

constexpr std::uint64_t kAskAgainMs = 250;
constexpr std::uint64_t kQueryAgainMs = 150;
/// Unanswered requests after which the insurer considers deciding alone.
constexpr std::uint64_t kAsksMax = 4;
constexpr std::uint64_t kWrongByMinor = 1000;

/// True if another decision was committed first or time has passed. Then decide again under the
/// same number, with current values.
bool is_overtaken(Code code) {
  return code == Code::stale_balance || code == Code::stale_total ||
         code == Code::stale_accumulator || code == Code::cosignature_expired ||
         code == Code::invoice_frozen;
}

/// A commitment to more than this payout.
GroupElement raised_payout(Opening payout) {
  payout.amount += kWrongByMinor;
  return committed(payout);
}

}  // namespace

void Insurer::open(ClaimWork& work) {
  if (park(work, ClaimStrategy::overdue_decision)) return;
  if (acts(work, ClaimStrategy::paid_early)) return pay_too_early(work);
  if (!may_decide(work) || work.query_at > scene_.events.now()) return;
  if (!prepare(work)) {
    work.query_at = scene_.events.now() + kQueryAgainMs;
    return;
  }
  ask(work);
}

/// An insurer makes one decision at a time per policy. With contended_policy it does not wait.
bool Insurer::may_decide(const ClaimWork& work) const {
  if (waits_for_freeze(work)) return false;
  if (acts(work, ClaimStrategy::contended_policy)) return true;
  return std::none_of(works_.begin(), works_.end(), [&](const auto& entry) {
    const ClaimWork& other = entry.second;
    const bool decides = other.attempt && other.number == 1;
    return other.claim != work.claim && other.policy == work.policy && decides && !other.is_parked;
  });
}

std::optional<std::vector<Opening>> Insurer::balances(ClaimWork& work,
                                                      const ledger::StateReader& state) {
  std::vector<Opening> out;
  bool complete = true;
  for (std::size_t i = 0; i < work.bill->tags.size(); ++i) {
    const Opening& reported = work.bill->payload.openings.balances[i];
    const auto invoice =
        contracts::find_invoice(state, work.bill->tags[i], scene_.world.hospital.institution);
    if (!invoice || (invoice->frozen && !probes_freeze(work))) return std::nullopt;
    if (probes_freeze(work) || invoice->balance == committed(reported)) {
      out.push_back(reported);
    } else if (const auto told = told_.find(invoice->balance); told != told_.end()) {
      out.push_back(told->second);
    } else {
      complete = false;
      scene_.channel.send([this, balance = invoice->balance] {
        hospital_.on_balance_request(
            balance, [this](const Opening& opening) { told_[committed(opening)] = opening; });
      });
    }
  }
  if (!complete) return std::nullopt;
  return out;
}

std::optional<contracts::Accumulators> Insurer::accumulators(const ledger::StateReader& state,
                                                             claims::SumsBefore& before) const {
  contracts::Accumulators out;
  const auto total =
      ledger::read_as<contracts::PolicyTotal>(state, contracts::keys::policy_total(before.policy));
  const auto paid = book_.totals.find(total ? total->total : GroupElement{});
  if (!paid) return std::nullopt;
  before.total = {committed(*paid), *paid};
  out.total_paid = paid->amount;
  for (const std::uint16_t id :
       {contracts::group_accumulator(1), contracts::liability_accumulator(1)}) {
    const auto stands = ledger::read_as<contracts::AccumulatorState>(
        state, contracts::keys::accumulator(before.policy, id));
    if (!stands) continue;
    before.accumulators[id] = stands->amount;
    const auto known = book_.accumulators.find(stands->amount);
    if (known == book_.accumulators.end()) return std::nullopt;
    out.values.push_back({id, known->second.amount});
  }
  return out;
}

/// Prepares a decision from the current state of a node. Returns false if the opening of a balance
/// is missing or the balance is frozen.
bool Insurer::prepare(ClaimWork& work) {
  const ledger::StateReader* state = scene_.state(prng_);
  if (state == nullptr) return false;
  const auto standing = balances(work, *state);
  if (!standing) return false;
  Attempt attempt;
  attempt.serial = next_serial_++;
  claims::SumsBefore before;
  before.policy = work.policy;
  const auto kept = accumulators(*state, before);
  if (!kept) {
    scene_.checker.violation("a sum of a policy stands that its insurer cannot open");
    return false;
  }
  auto input = scene_.world.decision_input(index_, *kept, work.bill->payload);
  for (const Opening& one : *standing) {
    before.invoices.push_back({work.bill->tags[input.invoices.size()], {committed(one), one}});
    input.invoices.push_back({one.amount});
  }
  const contracts::Decision decision = contracts::decide(input);
  if (decision.outcome != contracts::Outcome::payable) {
    scene_.checker.violation("the engine does not pay a sound bill");
    return false;
  }
  fill(work, decision, before, attempt);
  distort(work, attempt);
  attempt.ask_at = scene_.events.now();
  work.attempt = std::move(attempt);
  return true;
}

/// Stores the openings before any other party sees a commitment to them.
void Insurer::fill(ClaimWork& work, const contracts::Decision& decision,
                   const claims::SumsBefore& before, Attempt& attempt) {
  ClaimsDecide& content = attempt.content;
  content.claim = work.claim;
  content.number = work.number;
  content.outcome = decision.outcome;
  const claims::Randomness random{[this] { return draw_blinding(prng_); },
                                  [this] { return draw_id<Salt>(prng_); }};
  const claims::SumsAfter after = claims::commit_sums(decision, before, random, content).value();
  attempt.payouts = after.payouts;
  for (const Opening& payout : after.payouts) book_.payouts.keep(payout);
  book_.totals.keep(after.total);
  for (const contracts::AccumulatorLine& line : content.accumulators) {
    book_.accumulators[line.after] = {{}, work.policy, line.id, decision.after.value(line.id)};
  }
  const Salt salt = draw_id<Salt>(prng_);
  content.decision = crypto::commit(crypto::domain::kDecision, salt, encode(decision));
  book_.decision_salts[content.decision] = salt;
  // Real sealing uses fresh randomness and is tested elsewhere. Here the salt replaces it.
  content.escrow = crypto::hash_in_domain(crypto::domain::kEscrow, {salt.view()});
}

/// Applies the errors that the hospital is to see.
void Insurer::distort(ClaimWork& work, Attempt& attempt) {
  if (acts(work, ClaimStrategy::wrong_accumulator)) {
    // Prefer an earlier value: if it were accepted, the year's accumulators would fork.
    const auto old = old_accumulators_.find(work.policy);
    const bool has_old =
        old != old_accumulators_.end() && old->second != attempt.content.accumulators[0].before;
    attempt.content.accumulators[0].before = has_old ? old->second : draw_id<Commitment>(prng_);
  }
  if (acts(work, ClaimStrategy::skipped_number)) ++attempt.content.number;
  if (acts(work, ClaimStrategy::false_opening)) {
    attempt.content.lines[0].payout = raised_payout(attempt.payouts[0]);
  }
}

// ------------------------------------------------------------------ the countersignature

void Insurer::ask(ClaimWork& work) {
  Attempt& attempt = *work.attempt;
  if (attempt.ask_at > scene_.events.now()) return;
  if (plays(work, ClaimStrategy::silent_hospital) && attempt.asked >= kAsksMax) {
    return decide_alone(work);
  }
  ++attempt.asked;
  attempt.ask_at = scene_.events.now() + kAskAgainMs;
  const SignatureRequest request{attempt.serial, own_.seat.institution, attempt.content,
                                 attempt.payouts};
  scene_.channel.send([this, request] {
    hospital_.on_signature_request(
        request, [this, claim = request.content.claim](
                     std::uint64_t serial, const std::optional<ledger::Cosignature>& signature) {
          on_answer(claim, serial, signature);
        });
  });
}

void Insurer::on_answer(const ClaimId& claim, std::uint64_t serial,
                        const std::optional<ledger::Cosignature>& signature) {
  ClaimWork& work = works_.at(claim);
  // A repeated or late answer belongs to an attempt that has ended.
  const bool is_asking =
      work.attempt && !work.attempt->signature && work.sent == 0 && work.number == 1;
  if (!is_asking || work.attempt->serial != serial) return;
  if (!signature) {
    if (!acts(work, ClaimStrategy::false_opening)) {
      return scene_.checker.violation("the hospital refused an honest decision");
    }
    scene_.fired(ClaimStrategy::false_opening);
    work.has_acted = true;
    work.attempt.reset();
    return;
  }
  work.attempt->signature = signature;
  if (acts(work, ClaimStrategy::lost_answer) && !work.lost) {
    work.lost = std::move(work.attempt);  // the insurer has not seen the answer, so it asks again
    work.attempt.reset();
    return;
  }
  hold_or_decide(work);
}

void Insurer::hold_or_decide(ClaimWork& work) {
  if (!barrier_is_open(work)) return;
  if (work.lost) return decide_twice(work);
  decide(work);
}

/// Holds back signed decisions on the same total until both exist, so that they compete.
bool Insurer::barrier_is_open(ClaimWork& work) {
  if (acts(work, ClaimStrategy::contended_invoice)) {
    work.bill->signed_claims.insert(work.claim);
    return work.bill->signed_claims.size() == kInsurers;
  }
  if (acts(work, ClaimStrategy::contended_policy)) {
    auto& waiting = scene_.script.persons[work.bill->person].signed_claims[index_];
    waiting.insert(work.claim);
    return waiting.size() == 2;
  }
  return true;
}

// ------------------------------------------------------------------ the decision

void Insurer::submit_decision(ClaimWork& work, const Attempt& attempt, ClaimWire::Done done) {
  std::vector<ledger::Cosignature> cosignatures;
  if (attempt.signature) cosignatures.push_back(*attempt.signature);
  submit(work, attempt.content, std::move(done), std::move(cosignatures));
}

void Insurer::decide(ClaimWork& work) {
  const auto forbidden = [&](const Attempt& attempt, ClaimStrategy strategy, Code expected) {
    submit_decision(work, attempt, [this, &work, strategy, expected](const Certified& entry) {
      on_forbidden(work, strategy, expected, entry);
    });
  };
  if (acts(work, ClaimStrategy::wrong_accumulator)) {
    return forbidden(*work.attempt, ClaimStrategy::wrong_accumulator, Code::stale_accumulator);
  }
  if (acts(work, ClaimStrategy::skipped_number)) {
    return forbidden(*work.attempt, ClaimStrategy::skipped_number, Code::decision_number_wrong);
  }
  if (acts(work, ClaimStrategy::changed_payout)) {
    Attempt changed = *work.attempt;
    changed.content.lines[0].payout = raised_payout(changed.payouts[0]);
    return forbidden(changed, ClaimStrategy::changed_payout, Code::cosignature_invalid);
  }
  if (probes_freeze(work)) {
    return submit_decision(work, *work.attempt, [this, &work](const Certified& entry) {
      on_forbidden(work, ClaimStrategy::silent_hospital, Code::invoice_frozen, entry);
      if (entry.code() == Code::invoice_frozen) work.bill->probed = true;
    });
  }
  submit_decision(work, *work.attempt,
                  [this, &work](const Certified& entry) { on_decided(work, entry); });
}

/// The lost answer has arrived late. Both decisions are signed, so both are submitted.
void Insurer::decide_twice(ClaimWork& work) {
  work.twins_applied = 0;
  const std::array<Attempt, 2> twins = {*work.lost, *work.attempt};
  const std::size_t first = prng_.below(2);
  for (const std::size_t i : {first, 1 - first}) {
    submit_decision(work, twins[i], [this, &work, twin = twins[i]](const Certified& entry) {
      on_twin(work, twin, entry);
    });
  }
}

void Insurer::on_twin(ClaimWork& work, const Attempt& attempt, const Certified& entry) {
  if (entry.applied()) {
    ++work.twins_applied;
    work.attempt = attempt;
  } else if (entry.code() != Code::claim_state && !is_overtaken(entry.code())) {
    return scene_.violation("one of two signed decisions", entry);
  }
  if (work.sent > 0) return;
  work.lost.reset();
  work.has_acted = true;
  if (work.twins_applied > 1) {
    return scene_.checker.violation("two decisions of one number were applied");
  }
  if (work.twins_applied == 0) {  // another insurer's decision came before both
    work.attempt.reset();
    return;
  }
  scene_.fired(ClaimStrategy::lost_answer);
  accept(work);
}

void Insurer::decide_alone(ClaimWork& work) {
  const TimeMs silent_until =
      work.opened_at + contracts::parameter(scene_.world.world.genesis.epoch,
                                            contracts::ParameterId::countersign_silence_ms);
  work.attempt->content.countersigning = Countersigning::uncountersigned;
  if (!work.has_acted) {
    return submit_decision(work, *work.attempt, [this, &work, silent_until](const Certified& e) {
      on_forbidden(work, ClaimStrategy::silent_hospital, Code::uncountersigned_too_early, e);
      if (!work.has_acted) return;
      work.is_parked = true;
      work.wakes = silent_until + 1000;
    });
  }
  submit_decision(work, *work.attempt, [this, &work](const Certified& entry) {
    const auto flag = contracts::find_event<contracts::FlagRaised>(entry.receipt);
    const bool is_flagged = flag && flag->rule == contracts::FlagRule::silent_countersigner &&
                            flag->about == contracts::id_cast<Hash>(work.claim) &&
                            flag->raised_on == scene_.world.hospital.institution;
    if (entry.applied() && !is_flagged) {
      return scene_.checker.violation("a decision without countersignature raised no flag");
    }
    if (entry.applied()) scene_.fired(ClaimStrategy::silent_hospital);
    on_decided(work, entry);
  });
}

void Insurer::on_forbidden(ClaimWork& work, ClaimStrategy strategy, Code expected,
                           const Certified& entry) {
  work.attempt.reset();
  if (entry.code() == expected) {
    work.has_acted = true;
    scene_.fired(strategy);
    return;
  }
  if (is_overtaken(entry.code())) return;  // refused for another reason first: try again
  scene_.violation(std::string(enum_name(strategy)) + " was answered with", entry);
}

void Insurer::on_decided(ClaimWork& work, const Certified& entry) {
  if (entry.applied()) return accept(work);
  if (!is_overtaken(entry.code())) {
    return scene_.violation("an honest decision was refused", entry);
  }
  ++work.refusals;
  work.has_acted = work.has_acted || acts(work, ClaimStrategy::contended_invoice) ||
                   acts(work, ClaimStrategy::contended_policy);
  work.attempt.reset();
}

void Insurer::accept(ClaimWork& work) {
  // The party that lost the race now has the same decision number as at its first attempt.
  const ClaimStrategy strategy = work.bill->strategy;
  const bool raced =
      strategy == ClaimStrategy::contended_invoice || plays(work, ClaimStrategy::contended_policy);
  if (raced && work.refusals > 0) scene_.fired(strategy);
  if (work.attempt->content.number != work.number) {
    return scene_.checker.violation("a decision was applied under another number than the next");
  }
  ++work.number;
  const Commitment& before = work.attempt->content.accumulators[0].before;
  if (!before.is_zero()) old_accumulators_[work.policy] = before;
}

/// Submits the complete signed operation again, and its signature with other content.
void Insurer::replay(ClaimWork& work) {
  const auto refuse_both = [this, &work](Code expected, const Certified& entry) {
    if (entry.code() != expected) {
      return scene_.violation("a replayed countersignature", entry);
    }
    if (work.sent > 0) return;
    work.has_acted = true;
    scene_.fired(ClaimStrategy::replayed_signature);
  };
  submit_decision(work, *work.attempt,
                  [refuse_both](const Certified& entry) { refuse_both(Code::claim_state, entry); });
  Attempt other = *work.attempt;
  other.content.number = work.number;
  submit_decision(work, other, [refuse_both](const Certified& entry) {
    refuse_both(Code::cosignature_invalid, entry);
  });
}

}  // namespace baolian::sim
