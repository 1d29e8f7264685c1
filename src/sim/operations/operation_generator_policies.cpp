/// What protocol version 3 adds to products and policies.
#include <algorithm>

#include "contracts/events.h"
#include "contracts/policies/policies.h"
#include "contracts/products/products.h"
#include "crypto/hash.h"
#include "sim/operations/operation_generator.h"

namespace baolian::sim {

using contracts::PolicyPhase;
using contracts::PremiumAnswer;
using contracts::PremiumSource;
using ledger::Capacity;
using ledger::Role;
namespace keys = contracts::keys;

bool OperationGenerator::draws_version_3() {
  return world_.reaches_version_3 && prng_.chance_percent(is_version_3() ? 95 : 3);
}

std::vector<OperationGenerator::Signature> OperationGenerator::share_product(
    contracts::ProductRegister& content) {
  content.premium_sources = {PremiumSource::cash, PremiumSource::own_account,
                             PremiumSource::lineal_account, PremiumSource::policyholder};
  if (prng_.chance_percent(15)) content.premium_sources = {PremiumSource::policyholder};
  const auto first = contracts::find_product(chain_.state(), content.product, 1);
  if (first && prng_.chance_percent(80)) {
    content.sharers = first->sharers;
  } else if (prng_.chance_percent(30)) {
    const InstitutionId& sharer = one_of(world_.insurers);
    content.sharers = {{sharer, static_cast<std::uint32_t>(prng_.below(11) * 100'000)}};
  }
  if (content.sharers.empty()) return {};
  const InstitutionId& sharer = content.sharers.front().institution;
  return {{Capacity::countersigner, actor(sharer, Role::compliance).signer}};
}

void OperationGenerator::vary_enrolment(contracts::PoliciesEnrol& content) {
  const bool is_careful = prng_.chance_percent(85);
  const auto product =
      contracts::find_product(chain_.state(), content.product, content.product_version);
  std::vector<contracts::EnrolLine> lines;
  for (contracts::EnrolLine line : content.lines) {
    line.premium_class = static_cast<std::uint8_t>(prng_.below(3));
    if (product) line.premium_source = product->premium_sources.front();
    if (prng_.chance_percent(40)) {
      line.premium_source = static_cast<PremiumSource>(prng_.between(2, 4));
    }
    if (prng_.chance_percent(15)) {
      const auto days = static_cast<std::uint32_t>(prng_.between(1, 60));
      line.from_day += days;
      line.to_day += days;
    }
    const bool is_insured =
        std::ranges::count(lines, line.subject, &contracts::EnrolLine::subject) > 0 ||
        contracts::find_overlap(chain_.state(), content.product, line);
    if (is_insured && is_careful) continue;
    if (prng_.chance_percent(20)) {
      content.by_guardian.push_back(static_cast<std::uint16_t>(lines.size()));
    }
    lines.push_back(line);
  }
  if (!lines.empty()) content.lines = std::move(lines);
}

void OperationGenerator::answer_premium() {
  for (int tries = 0; tries < 8; ++tries) {
    const auto policy = any<contracts::PolicyState>(keys::policy);
    if (!policy) return;
    const auto& [id, state] = *policy;
    const bool waits = state.phase == PolicyPhase::pending;
    const bool is_due = state.phase == PolicyPhase::refund_due;
    if (!waits && !is_due && prng_.chance_percent(97)) continue;
    const PremiumAnswer answer = is_due                     ? PremiumAnswer::returned
                                 : prng_.chance_percent(70) ? PremiumAnswer::debited
                                                            : PremiumAnswer::received;
    const InstitutionId sender =
        answer == PremiumAnswer::received ? state.insurer() : world_.bureau;
    add(actor(sender, Role::agent), contracts::PoliciesPremium{{}, state.insurer(), answer, {id}});
  }
}

void OperationGenerator::end_policy() {
  const auto policy = any<contracts::PolicyState>(keys::policy);
  if (!policy) return;
  const auto& [id, state] = *policy;
  const std::vector<std::uint32_t> days = {0,       state.from_day - 1, state.from_day, today() - 1,
                                           today(), today() + 40,       state.to_day};
  contracts::PoliciesEnd content;
  for (int i = prng_.chance_percent(10) ? 2 : 1; i > 0; --i) {
    content.lines.push_back({id, one_of(days), {}});
  }
  // No further draw, so that recorded seeds keep their histories.
  if (id.view().front() % 4 == 0) {
    contracts::EndLine& line = content.lines.front();
    const auto death = contracts::find_death(chain_.state(), id);
    const bool is_taken_back = death && death->end && line.last_day != today();
    if (is_taken_back) line.last_day = death->end->earlier_last_day;
    content.died_on = is_taken_back || line.last_day == state.to_day ? 0 : today();
    line.evidence = contracts::id_cast<Commitment>(
        crypto::digest(encode(death.value_or(contracts::PolicyDeathState{}))));
  }
  const auto own = std::ranges::find(persons_, state.subject.value, &Person::pseudonym);
  const Person& person = own != persons_.end() ? *own : one_of(persons_);
  const std::vector<Signature> signatures = {
      {Capacity::attestor, nullptr},
      {Capacity::person, person.key.get()},
      {Capacity::attestor, actor(world_.bureau, Role::attestor).signer}};
  add(actor(state.insurer(), Role::agent), content, {one_of(signatures)});
}

void OperationGenerator::set_balances() {
  const auto policy = any<contracts::PolicyState>(keys::policy);
  if (!policy) return;
  contracts::BalanceLine line{policy->first, one_of(amounts_), {}};
  for (std::uint16_t id = 1; id <= prng_.below(4); ++id) {
    line.accumulators.push_back({id, {}, draw_id<Commitment>(prng_)});
  }
  const Signature officer{Capacity::attestor, actor(world_.bureau, Role::attestor).signer};
  add(actor(policy->second.insurer(), Role::agent), contracts::PoliciesSetBalances{{}, {line}},
      {officer});
}

void OperationGenerator::learn_payout(const ledger::OperationLeaf& leaf) {
  const auto operation = decode<ledger::Operation>(leaf.operation).value();
  const auto content = contracts::content_of<contracts::ClaimsDecide>(operation);
  if (!content || !content->settlement) return;
  const auto opened = [&](const GroupElement& one) {
    return openings_.find(one).value_or(Opening{});
  };
  Opening whole = opened(content->settlement->kept) + opened(content->settlement->benefit);
  for (const contracts::PayoutLine& line : content->lines) whole = whole + opened(line.payout);
  payouts_[content->decision] = whole;
}

/// From the entries of the months, as an insurer's node finds it. Zero if the sum is negative.
Opening OperationGenerator::open_months(const ProductId& product, std::uint16_t first,
                                        std::uint16_t last) {
  Opening added;
  Opening taken;
  for (const auto& month : contracts::unopened_months(chain_.state(), product, last)) {
    if (month.month < first) continue;
    const Bytes entries = keys::product_entries(product, month.month);
    ledger::for_each_row(chain_.state(), entries, [&](const ledger::KeyValue& row) {
      const auto entry = decode<contracts::ProductEntry>(row.value).value();
      added = added + payouts_[entry.added];
      taken = taken + payouts_[entry.taken];
    });
  }
  return added.amount >= taken.amount ? added - taken : Opening{};
}

/// The day or month need not be over, and may be reported already.
void OperationGenerator::report_figures() {
  const bool is_month = prng_.chance_percent(50);
  const BytesView prefix = as_bytes(is_month ? "product_payouts/" : "product_persons/");
  const auto rows = chain_.state().scan(prefix, {}, 64);
  if (rows.empty()) return;
  const ledger::KeyValue& row = one_of(rows);
  contracts::ProductReport content;
  content.product = ProductId::from(BytesView(row.key).subspan(prefix.size(), ProductId::kSize));
  if (is_month) {
    const std::uint16_t month = decode<contracts::ProductPayouts>(row.value).value().month;
    const std::uint16_t first = prng_.chance_percent(20) ? month : std::uint16_t{0};
    const Opening sum = open_months(content.product, first, month);
    content.payouts = contracts::MonthReport{month, sum.amount, sum.blinding, first};
  } else {
    const auto day = decode<contracts::ProductPersons>(row.value).value();
    const auto all = static_cast<std::uint32_t>(day.paid());
    const auto named = static_cast<std::uint32_t>(prng_.chance_percent(30) ? all / 2 : 0);
    content.persons = contracts::DayReport{day.product_version, day.day, {}};
    if (named > 0) content.persons->rows.push_back({"a", "18-39", named});
    content.persons->rows.push_back({"other", "other", all - named});
  }
  const auto product = contracts::find_product(chain_.state(), content.product, 1);
  add(actor(product->insurer, Role::agent), content);
}

}  // namespace baolian::sim
