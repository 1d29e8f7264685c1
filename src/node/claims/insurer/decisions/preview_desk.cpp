#include "node/claims/insurer/decisions/preview_desk.h"

#include <algorithm>

#include "claims/claim_rows.h"
#include "contracts/adjudication/payout.h"
#include "contracts/events.h"
#include "contracts/parameters.h"
#include "contracts/policies/policies.h"
#include "node/claims/common/bill_consent.h"
#include "node/claims/common/deaths.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

PreviewAllowance::Questions questions_in(const ledger::Chain& chain, Height height,
                                         const InstitutionId& hospital) {
  const auto header = chain.header(height);
  const ledger::SharedLeaves leaves = header ? chain.shared_leaves(height) : nullptr;
  PreviewAllowance::Questions out{hospital, height, header ? header->timestamp : TimeMs{}};
  if (leaves == nullptr) return out;
  for (const ledger::OperationLeaf& leaf : *leaves) {
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    if (!receipt || receipt->status != ledger::ReceiptStatus::applied) continue;
    const auto asked = contracts::find_event<contracts::ListQueried>(*receipt);
    if (asked && asked->reader == hospital) ++out.count;
  }
  return out;
}

/// The question does not name the stay. A consent for one stay is taken down by its hospital, so
/// it counts for that hospital's questions.
bool allows_preview(const Services& services, const PolicyId& id,
                    const contracts::PolicyState& policy, const contracts::ProductState& product,
                    const InstitutionId& hospital) {
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  bool out = false;
  services.consents.for_each(policy.subject, [&](const contracts::ConsentState& consent) {
    const bool fits = consent.terms.encounter
                          ? consent.submitted_by == hospital
                          : product.authorization != contracts::ClaimAuthorization::per_claim;
    out = out || (fits && covers_bills(consent, hospital, now) &&
                  consent.terms.automatic != contracts::AutomaticReading::refused &&
                  contracts::serves_policy(services.state(), consent, id, policy));
  });
  return out;
}

/// Puts the bill into the replay of its year. Without an order, a new bill is the last of its day.
Result<PreviewAnswer> preview_grant(const Services& services, const PublicContents& contents,
                                    const contracts::Product& terms, const InstitutionId& hospital,
                                    const PreviewQuestion3& asked) {
  const PreviewQuestion& question = asked.question;
  auto opened = open_policy_year(services, contents, question.policy);
  if (!opened) return fail(Errc::busy, "the sums of the policy year cannot be read");
  TRY(const auto holds, holds_of_year(services, *opened));
  if (!holds.empty()) return PreviewAnswer{{}, true, {}};
  contracts::YearBill bill{{}, {question.last_day, "\xff"}, {}, {}, {}};
  for (const auto& [id, claim] : claims::claims_of_stay(services.state(), question.corrects)) {
    const contracts::YearBill* const standing = opened->find(id);
    if (standing != nullptr && claim.policy == question.policy && claim.reporter == hospital)
      bill = *standing;
  }
  const contracts::Decision before = bill.decision;
  bill.product = std::make_shared<const contracts::Product>(terms);
  bill.order = asked.order.value_or(bill.order);
  bill.order.discharged_day = question.last_day;
  bill.invoices = question.invoices;
  bill.stay_expenses = question.stay_expenses;
  contracts::PolicyYear& year = opened->year;
  TRY(const auto sums, contracts::sums_before_bill(year, bill.claim, bill.order));
  TRY(bill.decision, contracts::pay_expenses(terms, contracts::kEngineVersionMax, sums,
                                             bill.invoices, question.expenses, bill.stay_expenses));
  TRY(const Life life, life_of(services, question.policy));
  const std::optional<Death>& death = life.death;
  if (death && death->is_before(question.last_day) && bill.decision.granted() > before.granted())
    return PreviewAnswer{{}, true, {}};
  const auto& above = terms.additions.person_above;
  if (above && bill.decision.granted() > std::max(*above, before.granted()))
    return PreviewAnswer{{}, true, {}};
  bill.decision.payable = before.payable;
  std::erase_if(year.bills, [&](const auto& one) { return one.claim == bill.claim; });
  year.bills.push_back(bill);
  TRY(const auto replayed, contracts::replay(year));
  const contracts::Decision paid = contracts::decide_money(
      {.standing = bill.decision,
       .grant = contracts::GrantFacts{},
       .others_balance = contracts::balance_of_others(year, replayed, bill.claim)});
  return PreviewAnswer{{}, false, paid.invoice_payouts, paid.benefit(), paid.set_off()};
}

}  // namespace

bool PreviewAllowance::take(const Questions& recorded, const PolicyId& policy, TimeMs now) {
  const std::lock_guard lock(mutex_);
  now_ = std::max(now_, now);
  const auto is_old = [this](TimeMs at) { return at + kQuestionMs < now_; };
  while (!taken_.empty() && is_old(taken_.begin()->second.at)) taken_.erase(taken_.begin());
  if (recorded.count == 0 || is_old(recorded.at)) return false;
  Taken& taken = taken_[{recorded.height, recorded.hospital}];
  taken.at = recorded.at;
  if (taken.policies.count(policy) >= recorded.count ||
      taken.policies.size() >= recorded.count * contracts::kPoliciesPerSubjectMax) {
    return false;
  }
  taken.policies.insert(policy);
  return true;
}

Result<PreviewAnswer> PreviewDesk::answer(const InstitutionId& hospital,
                                          const PreviewQuestion3& asked, Height recorded) {
  const PreviewQuestion& question = asked.question;
  const ledger::StateReader& state = services_.state();
  // By block time alone: this machine's clock may be wrong, and the question has just made a block.
  const TimeMs now = services_.chain.header(services_.chain.height())->timestamp;
  if (!allowance_.take(questions_in(services_.chain, recorded, hospital), question.policy, now)) {
    return fail(Errc::not_authorized, "the chain shows no new question of this hospital");
  }
  const auto policy = contracts::find_policy(state, question.policy);
  const auto terms = policy
                         ? contracts::find_product(state, policy->product, policy->product_version)
                         : std::nullopt;
  if (!terms || policy->insurer() != services_.self ||
      policy->phase != contracts::PolicyPhase::active || question.last_day < policy->from_day ||
      question.first_day > policy->to_day) {
    return fail(Errc::not_authorized, "this insurer has no such policy on these days");
  }
  if (!allows_preview(services_, question.policy, *policy, *terms, hospital)) {
    return fail(Errc::not_authorized, "the person has not consented");
  }
  if (services_.store.has(kHeldPolicies, question.policy)) return PreviewAnswer{{}, true, {}};
  TRY(const contracts::Product product, contents_.product(terms->content));
  const auto is_huge = [](const contracts::InvoiceBalance& one) {
    return one.balance > contracts::kExpenseMax;
  };
  if (std::ranges::any_of(question.invoices, is_huge)) {
    return fail(Errc::bad_argument, "an invoice is beyond what the program computes");
  }
  contracts::FactValues facts = asked.facts;
  contracts::set_fact(facts, {contracts::BillFact::premium_class, policy->premium_class});
  return preview_grant(services_, contents_,
                       product.for_class(policy->premium_class).for_bill(facts, question.last_day),
                       hospital, asked);
}

}  // namespace baolian::node
