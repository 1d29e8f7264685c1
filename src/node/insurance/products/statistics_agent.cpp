#include "node/insurance/products/statistics_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/policies.h"
#include "crypto/random.h"
#include "node/insurance/products/month_sums.h"
#include "node/insurance/products/person_counts.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/paid_policies.h"
#include "node/runtime/store/skipped_blocks.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kStatisticsPauseMs = 1'000;

using PoliciesByVersion = std::map<std::pair<ProductId, std::uint32_t>, PaidPolicies>;

ProductDay product_day(const ProductId& product, std::uint32_t version, std::uint32_t day) {
  return {product, VersionAndDay{(std::uint64_t{version} << 32U) | day}};
}

/// Whether the chain has counted persons for this day and has no report of it.
bool awaits_report(const ledger::StateReader& state, const ProductDay& day) {
  const auto counted = ledger::read_as<contracts::ProductPersons>(
      state, contracts::keys::product_persons(day.first,
                                              static_cast<std::uint32_t>(day.second.value >> 32U),
                                              static_cast<std::uint32_t>(day.second.value)));
  return counted && counted->rows.empty() && counted->paid() > 0;
}

bool pays_own_policies(const Services& services, const ledger::Event& event) {
  if (const auto enrolled = contracts::event_as<contracts::Enrolled>(event)) {
    return enrolled->insurer == services.self;
  }
  const auto answered = contracts::event_as<contracts::PremiumsAnswered>(event);
  return answered && answered->insurer == services.self &&
         answered->answer != contracts::PremiumAnswer::returned;
}

PoliciesByVersion policies_paid_by(const ledger::StateReader& state,
                                   const ledger::Operation& operation) {
  PoliciesByVersion out;
  if (const auto enrolment = contracts::content_of<contracts::PoliciesEnrol>(operation)) {
    for (const contracts::EnrolLine& line : enrolment->lines) {
      if (contracts::is_account(line.premium_source)) continue;
      out[{enrolment->product, enrolment->product_version}].policies.push_back(
          contracts::policy_id(line.subject, line.evidence));
    }
  } else if (const auto premiums = contracts::content_of<contracts::PoliciesPremium>(operation)) {
    for (const PolicyId& id : premiums->policies) {
      const auto policy = contracts::find_policy(state, id);
      if (policy) out[{policy->product, policy->product_version}].policies.push_back(id);
    }
  }
  return out;
}

std::optional<std::uint32_t> day_of_block(const Services& services, Height height) {
  const auto header = services.chain.header(height);
  if (!header) return std::nullopt;
  return contracts::civil_day(header->timestamp, services.genesis.utc_offset_minutes);
}

/// Whether policies of this day may be in blocks that a snapshot skipped.
bool may_be_skipped(const Services& services, std::uint32_t day) {
  const auto gaps = services.store.keys(kSkippedBlocks, std::nullopt, LocalStore::kAllRows);
  return !gaps || (!gaps->empty() && day <= day_of_block(services, gaps->back()).value_or(day));
}

std::vector<ProductId> own_products(const Services& services) {
  std::vector<ProductId> out;
  const Bytes prefix = contracts::keys::products();
  for (Bytes from;;) {
    const auto rows = services.state().scan(prefix, from, 1);
    if (rows.empty()) return out;
    const auto id =
        ProductId::from(BytesView(rows.front().key).subspan(prefix.size(), ProductId::kSize));
    const auto product = decode<contracts::ProductState>(rows.front().value);
    if (product && product->insurer == services.self) out.push_back(id);
    from = contracts::keys::product(id, UINT32_MAX);
    from.push_back(0);
  }
}

}  // namespace

StatisticsAgent::StatisticsAgent(const Services& services, std::function<Height()> noted, Warn warn)
    : services_(services),
      noted_(std::move(noted)),
      warn_(std::move(warn)),
      reports_(
          services.reconciler, {.name = "statistics", .has_low_priority = true},
          [this](const auto&) { return KeyPage<ProductId>{own_products(services_)}; },
          std::bind_front(&StatisticsAgent::reconcile, this)),
      day_change_(services.reconciler, {.name = "statistics_day", .concurrency = kEventLoop},
                  [this] { return watch_day(); }) {}

void StatisticsAgent::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf,
                               Height height) const {
  if (!pays_own_policies(services_, event)) return;
  const contracts::Rules rules{services_.chain.epoch_at(height).protocol_version};
  if (!rules.manages_policies) return;
  const auto day = day_of_block(services_, height);
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!day || !operation) return;
  Changes changes;
  for (const auto& [version, paid] : policies_paid_by(services_.state(), *operation)) {
    changes.put(kPaidPolicies,
                {product_day(version.first, version.second, *day), paid.policies.front()}, paid);
  }
  // The dispatcher makes the rows durable before its cursor passes their block.
  if (changes.size() > 0) services_.store.commit_later(std::move(changes));
}

std::optional<StatisticsAgent::Days> StatisticsAgent::read_days() const {
  const Height noted = noted_();
  const auto day = day_of_block(services_, noted);
  if (!day) return std::nullopt;
  // On an idle chain only the clock shows that a day has ended.
  const std::uint32_t today =
      contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes);
  return Days{noted, *day, std::max(*day, today)};
}

Next StatisticsAgent::watch_day() {
  if (const auto days = read_days()) {
    const std::pair now(days->of_noted, days->today);
    if (std::exchange(scanned_, now) != now) reports_.rescan();
  }
  return Next::within(kStatisticsPauseMs);
}

Next StatisticsAgent::reconcile(const ProductId& product) {
  const auto days = read_days();
  if (!days) return Next::within(kStatisticsPauseMs);
  Attempt attempt;
  const bool has_days = report_days(product, *days, attempt);
  const bool has_months = report_month(product, *days, attempt);
  if (services_.reconciler.stopping()) return Next::done();
  problems_.erase(product);
  if (attempt.problem) problems_.emplace(product, *attempt.problem);
  warn_(problems_.empty() ? std::nullopt : std::optional(problems_.rbegin()->second));
  erase_reported();
  if (has_days && has_months) return Next::done();
  if (attempt.has_reported) return Next::within(kStatisticsPauseMs);
  return Next::retry(attempt.problem.value_or("a report is not on the chain yet"));
}

bool StatisticsAgent::report_days(const ProductId& product, const Days& days, Attempt& attempt) {
  std::vector<contracts::ProductPersons> due;
  ledger::for_each_row(services_.state(), contracts::keys::product_persons(product),
                       [&](const ledger::KeyValue& row) {
                         const auto one = decode<contracts::ProductPersons>(row.value);
                         if (one && one->day < days.today && one->rows.empty() && one->paid() > 0) {
                           due.push_back(*one);
                         }
                       });
  // Policies of blocks that are not noted yet would be reported as `other` for ever.
  const bool has_all = services_.chain.height() <= days.noted;
  for (const contracts::ProductPersons& one : due) {
    if (!has_all && one.day >= days.of_noted) continue;
    if (may_be_skipped(services_, one.day)) {
      attempt.problem = "the persons of product " + product.hex().substr(0, 8) +
                        " wait for blocks that a snapshot skipped: when the log says that they are "
                        "in archive/, stop the node and run `baoliand --reindex`";
    } else if (auto report = day_report(product, one))
      send({{}, product, std::move(report), {}}, attempt);
  }
  return due.empty();
}

/// nullopt: the node stops, or cannot read its disk now.
std::optional<contracts::DayReport> StatisticsAgent::day_report(
    const ProductId& product, const contracts::ProductPersons& day) const {
  const LocalStore& store = services_.store;
  const ProductDay wanted = product_day(product, day.product_version, day.day);
  PersonCounts counts;
  const auto add = [&](const auto& key) -> Result<void> {
    TRY(const auto paid, store.get(kPaidPolicies, key));
    if (!paid) return ok();
    for (const PolicyId& id : paid->policies) {
      TRY(const auto one, store.get(kEnrolledPolicies, id));
      if (one) counts.add(one->county, one->age);
    }
    return ok();
  };
  Result<void> added;
  auto read = store.find_key(kPaidPolicies, std::pair(wanted, PolicyId{}), [&](const auto& key) {
    if (key.first != wanted || services_.reconciler.stopping()) return true;
    added = add(key);
    return !added;
  });
  if (read) read = added;
  if (!read) spdlog::error("local/ {}: {}", kPaidPolicies.name, read.error().context);
  if (!read || services_.reconciler.stopping()) return std::nullopt;
  return contracts::DayReport{day.product_version, day.day,
                              counts.rows(static_cast<std::uint32_t>(day.paid()))};
}

bool StatisticsAgent::report_month(const ProductId& product, const Days& days, Attempt& attempt) {
  const auto open = [this](const Commitment& decision) {
    return services_.reconciler.stopping() ? std::nullopt
                                           : services_.openings.opened_payout(decision);
  };
  const auto last = static_cast<std::uint16_t>(contracts::civil_month(days.today) - 1);
  const auto report = next_month_report(services_.state(), product, last, open);
  if (!report) {
    attempt.problem = "the payouts of product " + product.hex().substr(0, 8) +
                      " cannot be opened: " + report.error().context +
                      ". If this lasts, restore local/ from a newer backup";
    return false;
  }
  if (*report) send({{}, product, {}, *report}, attempt);
  return !report->has_value();
}

/// The next attempt finds it on the chain, or sends it again.
void StatisticsAgent::send(const contracts::ProductReport& report, Attempt& attempt) const {
  const auto outcomes = services_.submitter.submit_and_wait(
      services_.gateway_key(), {contracts::make_operation(report, crypto::random_id<RequestId>())});
  if (!outcomes) return;
  const ledger::Receipt& receipt = outcomes->front().receipt;
  if (receipt.status == ledger::ReceiptStatus::applied) {
    attempt.has_reported = true;
  } else {
    spdlog::info("a product's figures are not reported yet: {}", receipt_error(receipt).context);
  }
}

void StatisticsAgent::erase_reported() const {
  constexpr std::size_t kErasedAtOnce = 10'000;
  std::optional<std::pair<ProductDay, PolicyId>> after;
  while (!services_.reconciler.stopping()) {
    const auto page = services_.store.keys(kPaidPolicies, after, kErasedAtOnce);
    if (!page || page->empty()) return;  // what stays only takes room
    Changes changes;
    for (const auto& key : *page) {
      if (!awaits_report(services_.state(), key.first)) changes.erase(kPaidPolicies, key);
    }
    if (changes.size() > 0) services_.store.commit_later(std::move(changes));
    after = page->back();
  }
}

}  // namespace baolian::node
