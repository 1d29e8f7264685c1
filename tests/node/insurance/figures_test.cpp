#include <map>

#include "contracts/state_keys.h"
#include "core/prng.h"
#include "crypto/random.h"
#include "node/insurance/products/month_sums.h"
#include "node/insurance/products/person_counts.h"
#include "sim/empty_state.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::PersonRow;
using Rows = std::vector<PersonRow>;

void add_many(PersonCounts& counts, int persons, const std::string& county,
              std::optional<std::uint8_t> age) {
  for (int i = 0; i < persons; ++i) counts.add(county, age);
}

TEST_CASE("small rows lose their age band, then their county", "[figures]") {
  PersonCounts counts;
  add_many(counts, 10, "a", 17);
  add_many(counts, 9, "a", 18);
  add_many(counts, 1, "a", 80);
  add_many(counts, 9, "b", 40);
  add_many(counts, 11, "", 60);
  add_many(counts, 1, std::string(65, 'x'), 79);
  CHECK(
      counts.rows(42) ==
      Rows{{"a", "0-17", 10}, {"a", "other", 10}, {"other", "60-79", 12}, {"other", "other", 10}});
  // Nine would remain, so the smallest row joins them.
  CHECK(counts.rows(41) == Rows{{"a", "0-17", 10}, {"other", "60-79", 12}, {"other", "other", 19}});
  CHECK(counts.rows(40) == Rows{{"other", "other", 40}});
  CHECK(PersonCounts().rows(3) == Rows{{"other", "other", 3}});
}

TEST_CASE("the rows of any day are such as the chain takes", "[figures]") {
  Prng prng(1);
  for (const std::uint64_t persons : {1U, 9U, 10U, 19U, 100U, 1'000U, 60'000U}) {
    for (const std::uint64_t counties : {1U, 3U, 30U, 2'000U}) {
      PersonCounts counts;
      for (std::uint64_t i = 0; i < persons; ++i) {
        counts.add(std::string(60, 'x') + std::to_string(prng.below(counties)),
                   static_cast<std::uint8_t>(prng.below(100)));
      }
      const auto counted = static_cast<std::uint32_t>(persons + prng.below(3));
      const Rows rows = counts.rows(counted);
      std::uint32_t sum = 0;
      for (const PersonRow& row : rows) sum += row.persons;
      CHECK(sum == counted);
      const auto is_large = [](const PersonRow& row) { return row.persons >= 10; };
      const Rows merged = {{"other", "other", counted}};
      CHECK((std::ranges::all_of(rows, is_large) || rows == merged));
      const Bytes stored = encode(contracts::ProductPersons{{}, 1, 0, {}, rows});
      CHECK(stored.size() < ledger::kStateValueBytesMax);
      CHECK(decode<contracts::ProductPersons>(stored).has_value());
    }
  }
}

/// The months of one product as the chain counts them, and the openings that its insurer has.
struct Months {
  sim::EmptyState empty;
  ledger::StateOverlay state{empty};
  std::map<Commitment, contracts::BalanceOpening> kept;
  std::map<Commitment, GroupElement> committed = {{Commitment{}, GroupElement{}}};

  Commitment decide(std::uint16_t month, std::uint64_t amount, const Commitment& replaced = {}) {
    const auto decision = crypto::random_id<Commitment>();
    kept[decision] = {amount, crypto::new_blinding()};
    committed[decision] = *crypto::pedersen_commit(amount, kept[decision].blinding);
    enter(month, decision, replaced);
    return decision;
  }
  void decide_many(std::uint16_t month, int count, std::uint64_t amount) {
    for (int i = 0; i < count; ++i) decide(month, amount);
  }
  void enter(std::uint16_t month, const Commitment& added, const Commitment& taken) {
    const Bytes key = contracts::keys::product_payouts({}, month);
    auto row = state.read_as<contracts::ProductPayouts>(key).value_or(contracts::ProductPayouts{});
    row.month = month;
    row.sum = *crypto::subtract(*crypto::add(row.sum, committed[added]), committed[taken]);
    if (taken.is_zero()) ++row.payouts;
    state.write_as(key, row);
    state.write_as(
        contracts::keys::product_entry({}, month, crypto::random_id<ClaimId>(), 1, added.is_zero()),
        contracts::ProductEntry{{}, added, taken});
  }
  void forget_month(std::uint16_t month) {
    state.erase(contracts::keys::product_payouts({}, month));
  }
  /// "month: amount", or why there is no report.
  std::string next(std::uint16_t last) const {
    const auto report = next_month_report(state, {}, last, [this](const Commitment& decision) {
      return kept.contains(decision) ? std::optional(kept.at(decision)) : std::nullopt;
    });
    if (!report) return std::string(errc_name(report.error().code));
    if (!*report) return "waits";
    return std::to_string((*report)->month) + ": " + std::to_string((*report)->amount);
  }
};

TEST_CASE("payouts of 0 do not hide a single payout in a sum", "[figures]") {
  Months months;
  const Commitment declined = months.decide(1, 0);
  months.decide_many(1, 20, 0);
  months.decide_many(1, 9, 100);
  CHECK(months.next(1) == "waits");
  months.decide(2, 50, declined);
  CHECK(months.next(2) == "2: 950");
}

TEST_CASE("a month with too few payouts or a negative sum waits for the next", "[figures]") {
  Months months;
  const Commitment large = months.decide(1, 5'000);
  months.decide_many(1, 8, 100);
  CHECK(months.next(1) == "waits");
  months.decide(2, 7);
  months.decide_many(3, 10, 100);
  CHECK(months.next(1) == "waits");
  CHECK(months.next(3) == "2: 5807");
  months.forget_month(1);
  months.forget_month(2);
  months.decide(3, 3'999, large);
  CHECK(months.next(3) == "waits");
  months.decide(5, 1);
  CHECK(months.next(5) == "5: 0");
}

TEST_CASE("a lost decision holds back its month until it leaves the sum", "[figures]") {
  Months months;
  months.decide_many(1, 10, 100);
  const Commitment lost = months.decide(1, 900);
  months.kept[lost].amount = 901;
  CHECK(months.next(1) == "bad_commitment");
  months.kept.erase(lost);
  CHECK(months.next(1) == "not_found");
  months.enter(2, {}, lost);
  CHECK(months.next(2) == "2: 1000");
}

TEST_CASE("a lost decision holds back no later month", "[figures]") {
  Months months;
  months.decide_many(1, 10, 100);
  months.kept.erase(months.decide(1, 900));
  months.decide_many(2, 9, 10);
  CHECK(months.next(2) == "not_found");
  months.decide(3, 5);
  CHECK(months.next(3) == "3: 95");
}

}  // namespace
}  // namespace baolian::node
