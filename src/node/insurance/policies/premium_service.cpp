#include "node/insurance/policies/premium_service.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "attestation/person_number.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr Backoff kSettlementPauses{.first_ms = 1'000, .max_ms = 60'000};
/// A slow program must not hold the threads that answer other insurers.
constexpr auto kAccountsTimeout = std::chrono::seconds(5);

bool is_refund_due_from(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  return policy && policy->phase == contracts::PolicyPhase::refund_due &&
         policy->life.debited_by == services.self;
}

/// Whether the correction of a death has restored the policy before its premium was returned. The
/// insurer collects the premium again, and the chain no longer says which bureau owes the refund.
bool was_restored_before_refund(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  if (!policy || policy->life.debited_by || !contracts::find_death(services.state(), id) ||
      !api::is_own_kind(services, ledger::InstitutionKind::medical_insurance))
    return false;
  return ledger::find_row(services.state(), contracts::keys::policy_ends(id),
                          [](const ledger::KeyValue& row) {
                            const auto end = decode<contracts::PolicyEndState>(row.value);
                            return end && end->earlier_phase == contracts::PolicyPhase::refund_due;
                          });
}

}  // namespace

PremiumService::PremiumService(const Services& services, const PublicContents& contents,
                               NotificationOutbox& notices, Report report)
    : services_(services),
      contents_(contents),
      notices_(notices),
      report_(std::move(report)),
      accounts_(accounts_of_program(services, services.reconciler.stopping())),
      settlement_(services.reconciler, {.name = "premium_settlement", .backoff = kSettlementPauses},
                  [this] { return settle_open(); }),
      refunds_(services.reconciler, {.name = "premium_refunds", .resumes = true},
               [this] { return find_refunds(); }) {
  services.peers.serve(kPremiumCall, std::bind_front(&PremiumService::serve, this));
}

Served<PremiumReply> PremiumService::serve(const InstitutionId& from, const PremiumRequest& request,
                                           bool is_last) {
  if (!api::is_own_kind(services_, ledger::InstitutionKind::medical_insurance)) return {};
  const bool is_early = request.height > services_.chain.certified_height();
  if (is_early && !is_last) return request.height;
  const auto sealed_outcomes = [&]() -> Result<Bytes> {
    TRY(const crypto::Secret plain,
        crypto::open_sealed(services_.keys.vault_encryption(), request.sealed));
    TRY(const ShownPolicies shown, decode<ShownPolicies>(plain.view()));
    if (is_early) return fail(Errc::busy, "ask again");
    const auto persons = persons_of_policies(services_, from, shown);
    const std::unique_lock lock(mutex_, kAccountsTimeout);
    if (!lock) return fail(Errc::busy, "ask again");
    return seal_to_vault(services_, from,
                         encode(PremiumOutcomes{{}, answer(from, shown, persons)}));
  }();
  return PremiumReply{
      {}, {}, services_.chain.height(), sealed_outcomes ? *sealed_outcomes : Bytes()};
}

std::vector<PremiumOutcome> PremiumService::answer(const InstitutionId& insurer,
                                                   const ShownPolicies& shown,
                                                   const std::map<PolicyId, std::string>& persons) {
  ClassPremiums premiums(services_, contents_);
  Outcomes outcomes;
  std::vector<PremiumOrder> orders;
  for (const ShownPolicy& one : shown.policies) {
    const auto [at, is_first] = outcomes.emplace(one.policy, PremiumOutcome::incomplete);
    if (!is_first || !persons.contains(one.policy)) continue;
    const std::string& person = persons.at(one.policy);
    const auto policy = *contracts::find_policy(services_.state(), one.policy);
    if (policy.phase != contracts::PolicyPhase::pending) {
      if (policy.life.ended_at != TimeMs{}) {
        inform_insured(services_, notices_, NoticeKind::policy_ended, one.policy, person);
      }
      at->second = PremiumOutcome::done;
      continue;
    }
    const auto premium = premiums.of(policy);
    const auto payer = read_person_number(one.payer, services_.genesis.person_id_systems);
    const bool is_own = policy.premium_source == contracts::PremiumSource::own_account;
    if (const auto refusal = or_throw(services_.store.get(kPremiumRefusals, one.policy))) {
      at->second = refusal->reason;
    } else if (api::civil_today(services_) >
               contracts::policies::last_debit_day(policy, services_.genesis.utc_offset_minutes)) {
      // A debit may be on its way to the chain, so only the chain's time makes it late.
      const bool is_begun = services_.store.has(kOpenDebits, one.policy);
      at->second = is_begun ? PremiumOutcome::open : PremiumOutcome::late;
    } else if (policy.from_day > api::civil_today(services_) + PersonScope::kDaysUntilCover) {
      at->second = PremiumOutcome::open;  // an account pays for no cover in a distant year
    } else if (!premium || !has_confirmed_consent(services_, one.policy)) {
      at->second = PremiumOutcome::open;  // the product's content or the consent may still come
    } else if (*premium == one.premium && payer && (!is_own || payer->number == person)) {
      at->second = PremiumOutcome::open;
      orders.push_back({one.policy, person, payer->number, one.premium, policy.product,
                        policy.from_day, policy.to_day});
    }
  }
  if (!orders.empty()) debit(insurer, orders, outcomes);
  std::vector<PremiumOutcome> out;
  for (const ShownPolicy& one : shown.policies) out.push_back(outcomes.at(one.policy));
  return out;
}

void PremiumService::debit(const InstitutionId& insurer, const std::vector<PremiumOrder>& orders,
                           Outcomes& out) {
  // Before a debit counts as begun, because only the program could end that.
  if (!has_program()) return;
  Changes begun;
  for (const PremiumOrder& one : orders) {
    if (!services_.store.has(kOpenDebits, one.policy)) begun.put(kOpenDebits, one.policy, {});
  }
  services_.store.commit(std::move(begun));
  has_new_rows_ = true;
  settlement_.wake_at(services_.clock() + kSettlementPauses.first_ms);
  const Outcomes answers = reported(accounts_->debit(insurer, orders));
  Changes answered;
  std::vector<PolicyId> debited;
  for (const PremiumOrder& one : orders) {
    if (!answers.contains(one.policy)) continue;
    const PremiumOutcome outcome = out[one.policy] = answers.at(one.policy);
    if (outcome == PremiumOutcome::done) {
      answered.put(kOpenDebits, one.policy, {{}, /*is_debited=*/true});
      debited.push_back(one.policy);
      continue;
    }
    answered.put(kPremiumRefusals, one.policy, {{}, outcome, api::civil_today(services_)});
    answered.erase(kOpenDebits, one.policy);
  }
  services_.store.commit(std::move(answered));
  settle(debited);
}

/// The chain refuses all debits of an operation if one policy stopped waiting meanwhile. The next
/// turn then returns that one and posts the others.
void PremiumService::settle(const std::vector<PolicyId>& policies) {
  ByInsurer debited;
  std::vector<PolicyId> taken_by_chain;
  std::vector<PolicyId> unwanted;
  const auto newest = services_.chain.header(services_.chain.height());
  const std::uint32_t chain_day = contracts::civil_day(newest ? newest->timestamp : TimeMs{},
                                                       services_.genesis.utc_offset_minutes);
  for (const PolicyId& id : policies) {
    const auto policy = contracts::find_policy(services_.state(), id);
    const auto row = services_.store.get(kOpenDebits, id);
    if (!policy || !row || !*row) continue;  // the row stays, and the store reports it
    const std::optional<OpenDebit>& open = *row;
    if (policy->phase == contracts::PolicyPhase::pending) {
      // A debit that was posted may be on its way, so only the chain's time ends it.
      const std::uint32_t day = open->is_debited ? chain_day : api::civil_today(services_);
      if (day >
          contracts::policies::last_debit_day(*policy, services_.genesis.utc_offset_minutes)) {
        unwanted.push_back(id);
      } else if (open->is_debited) {
        debited[policy->insurer()].push_back(id);
      }  // Without an answer of the accounts, the insurer asks again.
    } else if (policy->life.debited_by == services_.self &&
               policy->phase != contracts::PolicyPhase::refund_due) {
      taken_by_chain.push_back(id);
    } else {
      unwanted.push_back(id);
    }
  }
  close(taken_by_chain);
  if (!unwanted.empty()) refund(unwanted);
  post(debited, /*is_return=*/false);
}

void PremiumService::refund(const std::vector<PolicyId>& policies) {
  if (!has_program()) return;
  const Outcomes answers = reported(accounts_->give_back(policies));
  ByInsurer refunds;
  std::vector<PolicyId> others;
  for (const PolicyId& id : policies) {
    if (!answers.contains(id)) continue;
    const InstitutionId insurer = contracts::find_policy(services_.state(), id)->insurer();
    (is_refund_due_from(services_, id) ? refunds[insurer] : others).push_back(id);
  }
  close(others);
  post(refunds, /*is_return=*/true);
}

void PremiumService::close(const std::vector<PolicyId>& policies) const {
  if (policies.empty()) return;
  Changes closed;
  for (const PolicyId& id : policies) closed.erase(kOpenDebits, id);
  const std::lock_guard lock(closing_);
  // open_refunds() may have added the row since the caller's look at the policy.
  for (const PolicyId& id : policies) {
    if (is_refund_due_from(services_, id)) closed.put(kOpenDebits, id, {});
  }
  services_.store.commit(std::move(closed));
}

void PremiumService::post(const ByInsurer& policies, bool is_return) const {
  using contracts::PremiumAnswer;
  for (const auto& [insurer, ids] : policies) {
    contracts::PoliciesPremium content{
        {}, insurer, is_return ? PremiumAnswer::returned : PremiumAnswer::debited, ids};
    std::ranges::sort(content.policies);
    // The next turn reads the outcome from the state.
    (void)services_.submitter.submit_and_wait(
        services_.agent_key(),
        {contracts::make_operation(content, crypto::random_id<RequestId>())});
  }
}

void PremiumService::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  if (!contracts::event_as<contracts::PoliciesEnded>(event)) return;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (operation) open_refunds(changed_policies(*operation));
}

Next PremiumService::find_refunds() {
  if (!api::is_own_kind(services_, ledger::InstitutionKind::medical_insurance)) return Next::done();
  std::vector<PolicyId> due;
  const bool has_more = round_.advance(
      services_.state(), [&](const PolicyId& id, const contracts::PolicyState& policy) {
        if (policy.phase == contracts::PolicyPhase::refund_due) due.push_back(id);
      });
  open_refunds(due);
  return has_more ? Next::within(PolicyRound::kPauseMs) : Next::done();
}

void PremiumService::open_refunds(const std::vector<PolicyId>& policies) {
  Changes due;
  for (const PolicyId& id : policies) {
    if (is_refund_due_from(services_, id) || was_restored_before_refund(services_, id))
      due.put(kOpenDebits, id, {});
  }
  if (due.size() == 0) return;
  const std::lock_guard lock(closing_);
  services_.store.commit(std::move(due));
  has_new_rows_ = true;
  settlement_.wake();
}

/// By pages and not by policy: a page takes one run of the program and one operation.
Result<Next> PremiumService::settle_open() {
  for (std::optional<PolicyId> after; !services_.reconciler.stopping();) {
    TRY(const auto page, services_.store.keys(kOpenDebits, after, contracts::kPolicyLinesMax));
    if (page.empty()) break;
    after = page.back();
    const std::lock_guard lock(mutex_);
    settle(page);
  }
  attempts_ = has_new_rows_.exchange(false) ? 1 : attempts_ + 1;
  TRY(const auto left, services_.store.keys(kOpenDebits, std::nullopt, LocalStore::kAllRows));
  if (left.empty()) return Next::done();
  Next out = Next::retry("debits or refunds wait for the personal accounts or for a block",
                         services_.clock() + kSettlementPauses.pause_ms(attempts_));
  out.items = left.size();
  return out;
}

bool PremiumService::has_program() const {
  if (!services_.config.premium_program.empty()) return true;
  report_("premiums and refunds wait for the personal accounts: set premium_program in node.toml");
  return false;
}

PremiumService::Outcomes PremiumService::reported(Result<Outcomes> outcomes) const {
  if (outcomes) {
    report_(std::nullopt);
    return *std::move(outcomes);
  }
  if (!services_.reconciler.stopping()) {
    report_("premium_program failed: " + outcomes.error().context +
            ". Premiums wait, and the node tries again");
  }
  return {};
}

}  // namespace baolian::node
