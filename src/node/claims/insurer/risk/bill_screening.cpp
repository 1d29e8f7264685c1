#include "node/claims/insurer/risk/bill_screening.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/claims/insurer/risk/risk_facts.h"
#include "node/claims/insurer/risk/stop_results.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/tables/bill_risk.h"
#include "risk/charges.h"

namespace baolian::node {
namespace {

constexpr std::size_t kStoppedStaysPage = 256;

/// One run of the rules for one claim.
struct Screening {
  const Services& services;
  const CaseFile& file;
  const contracts::Decision& computed;
  const RulesVersion& rules;
  bool is_for_program = true;
  contracts::ClaimPayload bill{};
  FactsOfCase facts{};
  std::optional<risk::BillCheck> check{};  ///< none: the bill is decided again, and no rule runs
  std::map<contracts::RecordRef, contracts::ClaimPayload> opened_versions{};

  std::uint32_t version() const { return file.claim.payload.version; }
};

bool is_decided_version(const CaseFile& file) {
  return file.settlement.standing && !file.settlement.is_corrected;
}

/// By the grant, because a set-off must not hide it.
std::uint64_t added_payout(const Screening& run) {
  if (run.computed.outcome != contracts::Outcome::payable)
    return risk::open_amount(run.file.payload);
  const auto& standing = run.file.settlement.standing;
  const std::uint64_t grant = run.computed.granted();
  return grant - std::min(grant, standing ? standing->granted() : 0);
}

bool has_stopped_bill(const Flag& flag) {
  return !flag.bill->stopped.empty() && flag.state != FlagState::unfounded;
}

std::vector<FlaggedVersion> flagged_versions(const Flag& flag) {
  if (!flag.bill->versions.empty()) return flag.bill->versions;
  return {FlaggedVersion{flag.bill->record, flag.bill->finding, flag.rules_version}};
}

const contracts::ClaimPayload* opened_version(const Screening& run,
                                              const contracts::RecordRef& record) {
  const auto found = run.opened_versions.find(record);
  return found == run.opened_versions.end() ? nullptr : &found->second;
}

Result<void> open_earlier_version(Screening& run, const contracts::RecordRef& record) {
  if (record.version >= run.version() || run.opened_versions.contains(record) ||
      !run.services.records.contains(record)) {
    return ok();
  }
  claims::ClaimOfStay earlier{run.file.id, run.file.claim};
  earlier.claim.payload = record;
  TRY(auto bill, open_other_bill(run.services, earlier));
  if (bill) run.opened_versions.emplace(record, *std::move(bill));
  return ok();
}

/// Each access takes some block times, so the stay is not locked yet.
Result<void> open_flagged_versions(Screening& run) {
  if (run.version() <= 1) return ok();
  TRY(const std::vector<Flag> flags, run.services.flags.of_stay(run.file.claim.encounter));
  for (const Flag& flag : flags) {
    // A stop that is still open here may turn out to be accepted once the stay is locked.
    if ((flag.state == FlagState::unfounded || flag.is_stop) &&
        !flag.bill->finding.diagnoses.empty() &&
        std::ranges::count(run.check->findings, flag.rule, &risk::Finding::rule) > 0) {
      TRY(open_earlier_version(run, flag.bill->record));
    }
    if (!has_stopped_bill(flag)) continue;
    for (const FlaggedVersion& one : flagged_versions(flag)) {
      if (risk::still_charged(one.finding, nullptr, run.file.payload) > 0)
        TRY(open_earlier_version(run, one.record));
    }
  }
  return ok();
}

Result<bool> is_reversed_on_same_days(const Screening& run, const EncounterId& id) {
  const auto stay = contracts::find_encounter(run.services.state(), id);
  if (!stay || !stay->invoices.empty() || stay->reporter != run.file.claim.reporter) return false;
  TRY(const auto kept, run.services.store.get(kScreenedBills, id));
  if (!kept) {
    return stay->first_month <= run.file.encounter.last_month &&
           run.file.encounter.first_month <= stay->last_month;
  }
  return kept->admitted_day <= run.bill.discharged_day &&
         run.bill.admitted_day <= kept->discharged_day;
}

/// The stop's rule doubts this whole bill, as an overlap that names the other claim.
void inherit_stop(Screening& run, const risk::Finding& stop, const ClaimId& other) {
  std::vector<risk::Finding>& findings = run.check->findings;
  if (const auto own = std::ranges::find(findings, stop.rule, &risk::Finding::rule);
      own != findings.end()) {
    if (own->in_doubt >= stop.in_doubt) return;
    findings.erase(own);
  }
  const std::uint64_t total = risk::total_of(run.bill);
  findings.push_back(
      {.rule = stop.rule, .kind = risk::Kind::overlap, .in_doubt = total, .charged = total});
  run.check->other_stay[stop.rule] = run.facts.other_claims.size();
  run.facts.other_claims.push_back(other);
}

/// A reversal and a new stay number must not lift a stop.
Result<void> inherit_reversed_stops(Screening& run) {
  if (run.bill.invoices.empty()) return ok();
  const Services& services = run.services;
  const auto policies =
      policies_of_claimant(services, {run.file.id, run.file.claim}, run.bill.person.value);
  TRY(const auto filed,
      services.store.keys_of(kClaimsOfPolicies, std::vector(policies.begin(), policies.end())));
  for (const auto& [policy, id] : filed) {
    if (id == run.file.id) continue;
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || !services.store.has(kStoppedStays, claim->encounter)) continue;
    TRY(const bool is_replaced, is_reversed_on_same_days(run, claim->encounter));
    if (!is_replaced) continue;
    TRY(const std::vector<Flag> flags, services.flags.of_stay(claim->encounter));
    for (const Flag& flag : flags) {
      if (has_stopped_bill(flag)) inherit_stop(run, flag.bill->finding, id);
    }
  }
  return ok();
}

Result<void> run_bill_rules(const ClaimIndex& index, Screening& run) {
  // Complete indexes have a stay before its claim is decided, so no block needs to be awaited.
  if (!index.is_complete()) TRY(index.wait());
  if (!run.services.store.has(kRecordsIndexed, Height{})) TRY(index.wait_for_records());
  TRY(run.facts, collect_risk_facts(run.services, run.rules.rules, run.file));
  run.bill = supplemented_bill(run.file);
  run.check = risk::check_bill(run.rules.rules, run.bill, run.facts.stay);
  TRY(inherit_reversed_stops(run));
  return open_flagged_versions(run);
}

void take_finding(const Screening& run, const risk::Finding& finding, Flag& flag) {
  flag.rules_version = run.rules.number;
  flag.bill->record = run.file.claim.payload;
  flag.bill->last_version = run.version();
  flag.bill->finding = finding;
  flag.bill->other_claim.reset();
  if (run.check && run.check->other_stay.contains(finding.rule))
    flag.bill->other_claim = run.facts.other_claims.at(run.check->other_stay.at(finding.rule));
}

Flag new_bill_flag(const Screening& run, const risk::Finding& finding) {
  const contracts::ClaimState& claim = run.file.claim;
  // Under a key of the node: lists show the id, and the rule must not be found by trying.
  const Salt key = run.services.keys.salt_of("flags on bills", RequestId{});
  Flag out;
  out.id = crypto::hmac(key.view(),
                        {claim.encounter.view(), encode(claim.payload), as_bytes(finding.rule)});
  out.rule = finding.rule;
  out.opened_at = run.services.clock();
  out.due_at = out.opened_at + kFlagDueMs;
  out.bill = FlaggedBill{.stay = claim.encounter, .hospital = claim.reporter, .claim = run.file.id};
  take_finding(run, finding, out);
  return out;
}

bool has_passed(const risk::BillCheck& check, const std::string& rule) {
  return std::ranges::count(check.findings, rule, &risk::Finding::rule) == 0 &&
         std::ranges::count(check.not_checked, rule) == 0;
}

/// What a later version still charges of a stop's part in doubt; 0 if that is below stop_from.
/// Another name or quantity can pass the rule and ask for the same money. Every flagged
/// version counts, because an item that one of them added is no rise against that one.
std::uint64_t doubt_left(const Screening& run, const Flag& flag) {
  if (!has_stopped_bill(flag)) return 0;
  std::uint64_t left = 0;
  for (const FlaggedVersion& one : flagged_versions(flag)) {
    if (one.record.version >= run.version()) continue;
    left = std::max(
        left, risk::still_charged(one.finding, opened_version(run, one.record), run.file.payload));
  }
  return left < run.rules.rules.stop_from ? 0 : left;
}

/// Another code passes these rules at no cost, and only a person can tell which code is true.
bool is_stop_on_codes(const Flag& flag) {
  const risk::Kind kind = flag.bill->finding.kind;
  return has_stopped_bill(flag) &&
         (kind == risk::Kind::name || kind == risk::Kind::person ||
          kind == risk::Kind::quiet_days || kind == risk::Kind::readmission);
}

/// A rule that was since removed or loosened proves no correction, so the flag's own must pass too.
Result<bool> is_flag_corrected(const Screening& run, const Flag& flag) {
  if (flag.bill->finding.kind == risk::Kind::sample || !has_passed(*run.check, flag.rule))
    return false;
  for (const FlaggedVersion& one : flagged_versions(flag)) {
    if (one.rules_version == run.rules.number) continue;
    TRY(const auto then, run.services.risk_rules.version(one.rules_version));
    if (!has_passed(risk::check_bill(then->rules, run.bill, run.facts.stay), flag.rule))
      return false;
  }
  return true;
}

/// Closes a flag of an earlier version of the bill, or lets it go on.
Result<void> follow_correction(const Screening& run, Flag& flag) {
  if (flag.bill->last_version >= run.version()) return ok();
  const std::uint64_t left = doubt_left(run, flag);
  const bool is_still_charged = left > 0 || (is_stop_on_codes(flag) && !run.bill.invoices.empty());
  const bool lacks_fact = std::ranges::count(run.check->not_checked, flag.rule) > 0;
  // What one correction cannot lift, two in a row must not lift either.
  if (flag.state == FlagState::confirmed && !flag.closed_by && !flag.bill->stopped.empty() &&
      (is_still_charged || lacks_fact)) {
    flag.state = FlagState::open;
    flag.closed_at = {};
    flag.bill->saved = 0;
  }
  if (flag.state != FlagState::open) {
    const bool gets_new_flag = std::ranges::any_of(run.check->findings, [&](const auto& one) {
      return one.rule == flag.rule && one.in_doubt >= left;
    });
    // Leaving a fact out or rewording it must not lift what an adjuster has confirmed.
    if (flag.state == FlagState::confirmed && flag.closed_by &&
        (lacks_fact || (is_still_charged && !gets_new_flag))) {
      flag.bill->last_version = run.version();
    }
    return ok();
  }
  TRY(const bool is_corrected, is_flag_corrected(run, flag));
  if (is_corrected && !is_still_charged) {
    flag.state = FlagState::confirmed;
    flag.closed_at = run.services.clock();
    return ok();
  }
  flag.bill->last_version = run.version();
  flag.bill->at_risk = 0;
  flag.is_stop = false;  // weigh_flag() follows
  return ok();
}

/// Some kinds always doubt the whole bill, so only their count shows that the doubt has grown.
bool has_doubt_grown(const risk::Finding& accepted, const risk::Finding& now) {
  const bool is_counted = now.kind == risk::Kind::overlap || now.kind == risk::Kind::quiet_days ||
                          now.kind == risk::Kind::policies;
  return now.kind != accepted.kind || now.in_doubt > accepted.in_doubt ||
         (is_counted && now.count > accepted.count);
}

std::set<std::string> doubted_diagnoses(const contracts::ClaimPayload& bill,
                                        const risk::Finding& finding) {
  std::set<std::string> out;
  for (const std::uint16_t place : finding.diagnoses) {
    if (place < bill.diagnoses.size()) out.insert(bill.diagnoses[place].code);
    for (const auto& further : bill.additions.diagnosis_codes) {
      if (further.index == place) out.insert(further.code);
    }
  }
  return out;
}

bool is_accepted_doubt(const Screening& run, const Flag& flag, const risk::Finding& now) {
  if (flag.state != FlagState::unfounded || has_doubt_grown(flag.bill->finding, now)) return false;
  if (now.diagnoses.empty()) return true;
  const auto* accepted = opened_version(run, flag.bill->record);
  return accepted != nullptr &&
         std::ranges::includes(doubted_diagnoses(*accepted, flag.bill->finding),
                               doubted_diagnoses(run.bill, now));
}

void note_flagged_version(const Screening& run, const risk::Finding& finding, Flag& flag) {
  std::vector<FlaggedVersion> all = flagged_versions(flag);
  const FlaggedVersion now{run.file.claim.payload, finding, run.rules.number};
  if (std::ranges::count(all, now) > 0) return;
  all.push_back(now);
  flag.bill->versions = std::move(all);
}

void add_bill_finding(const Screening& run, const risk::Finding& finding,
                      std::vector<Flag>& flags) {
  bool is_known = false;
  for (Flag& flag : flags) {
    if (flag.rule != finding.rule) continue;
    if (has_stopped_bill(flag) && flag.bill->last_version == run.version())
      note_flagged_version(run, finding, flag);
    if (flag.state == FlagState::open) {
      if (finding.in_doubt >= doubt_left(run, flag)) take_finding(run, finding, flag);
      return;
    }
    is_known = is_known || flag.bill->last_version == run.version() ||
               is_accepted_doubt(run, flag, finding);
  }
  if (!is_known) flags.push_back(new_bill_flag(run, finding));
}

/// Later payers wait only for some days.
TimeMs due_of_stop(const Screening& run) {
  const auto payers = claims::payers_of(run.services.state(), run.file.claim.encounter);
  const bool is_last = payers.empty() || payers.back().id == run.file.id;
  return run.services.clock() + (is_last ? kFlagDueMs : claims::kEarlierPayerMs);
}

void note_stopped_claim(const Screening& run, Flag& flag) {
  std::vector<StoppedClaim>& all = flag.bill->stopped;
  const auto earlier = std::ranges::find(all, run.file.id, &StoppedClaim::claim);
  const std::uint64_t earlier_grant = earlier == all.end() ? 0 : earlier->grant;
  std::erase_if(all, [&](const StoppedClaim& one) {
    return one.claim == run.file.id && is_released(run.services, one);
  });
  auto own = std::ranges::find(all, run.file.id, &StoppedClaim::claim);
  if (own == all.end()) {
    flag.due_at = all.empty() ? due_of_stop(run) : std::min(flag.due_at, due_of_stop(run));
    own = all.insert(all.end(), {run.file.id, run.file.claim.next_decision});
  }
  flag.is_stop = true;
  if (own->grant == 0) own->grant = std::max(earlier_grant, run.computed.granted());
  own->expense = counted_expense(run.computed);
}

/// Computes the amount at risk. Returns whether the flag holds this claim.
bool weigh_flag(const Screening& run, Flag& flag) {
  FlaggedBill& bill = *flag.bill;
  if (flag.state == FlagState::unfounded || bill.last_version != run.version()) return false;
  const auto own = std::ranges::find(bill.stopped, run.file.id, &StoppedClaim::claim);
  const bool was_stopped = own != bill.stopped.end();
  if (was_stopped && is_cleared(run.services, *own, run.version())) return false;
  if (was_stopped && flag.is_stop && !run.is_for_program) return true;
  std::uint64_t at_risk = risk::amount_at_risk(bill.finding, added_payout(run));
  // The flag has taken a finding in this version only if that covers what earlier ones leave.
  const bool is_current = bill.record.version == run.version();
  if (const std::uint64_t left = doubt_left(run, flag); left > 0 && !is_current)
    at_risk = std::min(added_payout(run), left);
  const bool has_others = bill.stopped.size() > (was_stopped ? 1U : 0U);
  // Of several claims and decisions, the flag shows the highest amount.
  const bool is_first = run.check && bill.claim == run.file.id && !has_others;
  bill.at_risk = is_first && run.is_for_program ? at_risk : std::max(bill.at_risk, at_risk);
  if (risk::act_of(run.rules.rules, bill.finding, at_risk) == risk::Act::stop ||
      (flag.is_stop && has_others && !run.file.settlement.standing)) {
    note_stopped_claim(run, flag);
    return true;
  }
  if (flag.state == FlagState::open && !has_others) flag.is_stop = false;
  if (!flag.is_stop) flag.due_at = flag.opened_at + kFlagDueMs;
  return false;
}

/// Returns whether a stop holds the claim.
Result<bool> update_bill_flags(const Screening& run) {
  const Services& services = run.services;
  const EncounterId& stay = run.file.claim.encounter;
  const Flags::Locked locked = services.flags.lock_stay(stay);
  TRY(const std::vector<Flag> before, services.flags.of_stay(stay));
  if (before.empty() && (!run.check || run.check->findings.empty())) return false;
  // The chain refuses a decision on a claim that has changed since it was opened.
  const auto now = contracts::find_claim(services.state(), run.file.id);
  if (!now || now->payload != run.file.claim.payload ||
      now->next_decision != run.file.claim.next_decision) {
    return true;
  }
  std::vector<Flag> flags = before;
  for (Flag& flag : flags) follow_decisions(services, flag);
  if (run.check) {
    for (Flag& flag : flags) TRY(follow_correction(run, flag));
    for (const risk::Finding& finding : run.check->findings) add_bill_finding(run, finding, flags);
  }
  bool is_stopped = false;
  for (Flag& flag : flags) is_stopped = weigh_flag(run, flag) || is_stopped;
  if (flags == before) return is_stopped;
  Changes changes;
  if (is_stopped) changes.put(kStoppedStays, stay, {});
  TRY(services.flags.put(locked, flags, std::move(changes)));
  return is_stopped;
}

}  // namespace

BillScreening::BillScreening(const Services& services, const ClaimIndex& index)
    : services_(services),
      index_(index),
      stops_(services.reconciler, {.name = "stops"}, std::bind_front(&BillScreening::scan, this),
             std::bind_front(&BillScreening::reconcile, this)) {}

Result<bool> BillScreening::stops(const CaseFile& file, const contracts::Decision& computed,
                                  bool has_doubt) const {
  TRY(const auto rules, services_.risk_rules.current());
  Screening run{services_, file, computed, *rules};
  if (is_decided_version(file)) return update_bill_flags(run);
  TRY(run_bill_rules(index_, run));
  CheckedStay checked{.not_checked = run.check->not_checked};
  if (has_doubt) {
    TRY(const auto compared, services_.store.get(kComparedBills, file.id));
    checked.is_duplicate = compared && compared->is_duplicate;
  }
  const auto today = contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes);
  TRY(services_.flags.note_check(contracts::civil_month(today), file.claim.encounter,
                                 std::move(checked)));
  return update_bill_flags(run);
}

Result<void> BillScreening::check_for_adjuster(const CaseFile& file,
                                               contracts::DecisionInput input) const {
  // A review that the person requested gets no new flag.
  if (is_decided_version(file) && file.claim.reviews > 0) return ok();
  TRY(const auto rules, services_.risk_rules.current());
  input.ruling.reset();
  const contracts::Decision computed = contracts::decide(input);
  Screening run{services_, file, computed, *rules, /*is_for_program=*/false};
  TRY(const auto screened, services_.store.get(kScreenedBills, file.claim.encounter));
  if (!is_decided_version(file) || !screened || screened->bill_version < run.version())
    TRY(run_bill_rules(index_, run));
  TRY(update_bill_flags(run));
  on_claim(file.claim);  // another adjuster may have decided meanwhile
  return ok();
}

Result<void> BillScreening::sample(const CaseFile& file,
                                   const contracts::Decision& decision) const {
  if (is_decided_version(file) || decision.outcome != contracts::Outcome::payable ||
      decision.granted() == 0) {
    return ok();
  }
  TRY(const auto rules, services_.risk_rules.current());
  const EncounterId& stay = file.claim.encounter;
  const Salt lot = services_.keys.salt_of("sample of stays", RequestId::from_prefix(stay));
  const std::uint64_t drawn = read_big_endian(lot.view().first(sizeof(std::uint64_t)));
  if (drawn % risk::kMillion >= rules->rules.sample_millionths) return ok();
  const Flags::Locked locked = services_.flags.lock_stay(stay);
  TRY(const std::vector<Flag> flags, services_.flags.of_stay(stay));
  if (std::ranges::count(flags, risk::kSampleRule, &Flag::rule) > 0) return ok();
  const Screening run{services_, file, decision, *rules};
  Flag flag = new_bill_flag(run, risk::sample_finding(file.payload));
  flag.bill->at_risk = risk::amount_at_risk(flag.bill->finding, added_payout(run));
  return services_.flags.put(locked, {flag});
}

void BillScreening::on_claim(const contracts::ClaimState& claim) const {
  if (services_.store.has(kStoppedStays, claim.encounter)) stops_.enqueue(claim.encounter);
}

Result<KeyPage<EncounterId>> BillScreening::scan(const std::optional<EncounterId>& after) const {
  KeyPage<EncounterId> out;
  TRY(out.keys, services_.store.keys(kStoppedStays, after, kStoppedStaysPage));
  if (out.keys.size() == kStoppedStaysPage) out.next = out.keys.back();
  return out;
}

Result<Next> BillScreening::reconcile(const EncounterId& stay) const {
  const Flags::Locked locked = services_.flags.lock_stay(stay);
  TRY(const std::vector<Flag> before, services_.flags.of_stay(stay));
  std::vector<Flag> flags = before;
  StopWait wait = StopWait::nothing;
  for (Flag& flag : flags) wait = std::max(wait, follow_decisions(services_, flag));
  if (flags != before) TRY(services_.flags.put(locked, flags));
  if (wait == StopWait::opening) return Next::retry("the opening of a decision is missing");
  if (wait == StopWait::nothing) {
    Changes changes;
    changes.erase(kStoppedStays, stay);
    services_.store.commit_later(std::move(changes));
  }
  return Next::done();
}

}  // namespace baolian::node
