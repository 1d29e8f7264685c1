#include "node/claims/hospital/inbox/version_order.h"

#include <algorithm>

#include "crypto/hash.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

Hash hash_of_text(const std::string& text) { return crypto::digest(as_bytes(text)); }

/// Each letter is an invoice. `charges` tells two issues of them apart.
BillStatement stating(const std::string& valid, const std::string& cancelled = "",
                      const std::string& charges = "") {
  BillStatement out{.version = hash_of_text(valid + "/" + cancelled + "/" + charges)};
  if (!valid.empty()) out.bill = hash_of_text(valid + charges);
  for (const char letter : valid)
    out.invoices.push_back({std::string(1, letter), hash_of_text(letter + charges), "", 100});
  for (const char letter : cancelled) out.cancelled.emplace_back(1, letter);
  return out;
}

BillStatement sent_at(BillStatement statement, std::uint8_t sender, std::uint64_t updated) {
  statement.sender = MemberId::from(Bytes(MemberId::kSize, sender));
  statement.updated_by = statement.updated = TimeMs{updated};
  return statement;
}

/// The position of the first newest statement, or -1 if the order is not known. Requires the same
/// result from each order of the statements.
int newest_among(const std::vector<BillStatement>& statements) {
  std::vector<const BillStatement*> all;
  all.reserve(statements.size());
  for (const BillStatement& one : statements) all.push_back(&one);
  const VersionOrder order = order_versions(all);
  while (std::ranges::next_permutation(all).found)
    REQUIRE(order_versions(all).newest == order.newest);
  const auto is_newest = [&](const auto& one) { return order.newest.contains(one.version); };
  const auto found = std::ranges::find_if(statements, is_newest);
  return order.is_known ? static_cast<int>(found - statements.begin()) : -1;
}

TEST_CASE("a replaced invoice orders two versions", "[node][inbox]") {
  CHECK(newest_among({stating("A"), stating("B", "A"), stating("C", "B")}) == 2);
  CHECK(newest_among({stating("A"), stating("C", "B")}) == -1);
  CHECK(newest_among({stating("A"), stating("A", "", "other")}) == -1);
  CHECK(newest_among({stating("A"), stating("A", "A", "other")}) == -1);
  CHECK(newest_among({stating("AB"), stating("CB", "A", "other")}) == -1);
  CHECK(newest_among({stating("AB"), stating("", "A")}) == -1);
}

TEST_CASE("a cancellation with another total is of another issue", "[node][inbox]") {
  BillStatement cancellation = stating("", "A");
  cancellation.cancelled_issues = {{.number = "A", .total = 100}};
  CHECK(newest_among({stating("A"), cancellation}) == 1);
  cancellation.cancelled_issues[0].total = 99;
  CHECK(newest_among({stating("A"), cancellation}) == -1);
}

TEST_CASE("a further invoice counts unless a version cancels it", "[node][inbox]") {
  CHECK(newest_among({stating("A"), stating("AB")}) == 1);
  CHECK(newest_among({stating("A"), stating("AB"), stating("A", "B")}) == 0);
  BillStatement interim = stating("A");
  interim.is_interim = true;
  interim.version = interim.bill = hash_of_text("interim");
  CHECK(newest_among({interim, stating("A")}) == 1);
}

TEST_CASE("a bill after a cancellation names the cancelled invoice", "[node][inbox]") {
  CHECK(newest_among({stating("", "A"), stating("A")}) == 0);
  CHECK(newest_among({stating("A"), stating("", "A"), stating("B", "A")}) == 2);
  CHECK(newest_among({stating("A"), stating("", "A"), stating("B")}) == -1);
}

TEST_CASE("only further calls order two files of national calls", "[node][inbox]") {
  BillStatement first = stating("A"), cancelled = stating("", "A"), again = stating("A", "A");
  first.calls = {"2304 1"};
  cancelled.calls = {"2304 1", "2305 1"};
  again.calls = {"2304 1", "2304 2", "2305 1"};
  CHECK(newest_among({first, cancelled, again}) == 2);
  BillStatement reversal = stating("", "A", "by a clerk"), other = stating("B", "A");
  reversal.named = {first.version};
  other.calls = again.calls;
  CHECK(newest_among({first, reversal, other}) == 2);
  other.calls = {"2304 1", "4101 1"};
  CHECK(newest_among({first, reversal, other}) == -1);
  CHECK(newest_among({stating("A"), cancelled}) == -1);
  cancelled.calls = {"2305 1"};
  CHECK(newest_among({first, cancelled}) == -1);
}

TEST_CASE("times count only between the files of one sender", "[node][inbox]") {
  const BillStatement old = stating("A"), next = stating("A", "", "other");
  CHECK(newest_among({sent_at(old, 1, 10), sent_at(next, 1, 20)}) == 1);
  CHECK(newest_among({sent_at(old, 1, 10), sent_at(next, 2, 20)}) == -1);
  CHECK(newest_among({sent_at(old, 1, 0), sent_at(next, 1, 20)}) == -1);
  CHECK(newest_among({sent_at(old, 1, 10), sent_at(next, 1, 20), sent_at(old, 1, 30)}) == 0);
  CHECK(newest_among({sent_at(old, 1, 20), sent_at(stating("B", "A"), 1, 10)}) == -1);
  BillStatement ahead = sent_at(old, 1, 60);
  ahead.updated_by = TimeMs{10};
  CHECK(newest_among({ahead, sent_at(next, 1, 12)}) == -1);
}

TEST_CASE("a slow clock outdates no bill that has just been made", "[node][inbox]") {
  constexpr std::uint64_t kMinute = 60'000;
  BillStatement first = sent_at(stating("A"), 1, 60 * kMinute);
  BillStatement second = sent_at(stating("A", "", "other"), 1, 58 * kMinute);
  first.first_seen = TimeMs{60 * kMinute};
  second.first_seen = TimeMs{61 * kMinute};
  CHECK(newest_among({first, second}) == -1);
  second.first_seen = TimeMs{70 * kMinute};  // a late file
  CHECK(newest_among({first, second}) == 0);
}

TEST_CASE("a time passes over no invoice that nobody has cancelled", "[node][inbox]") {
  const BillStatement old = sent_at(stating("A"), 1, 1), next = sent_at(stating("B"), 1, 5);
  CHECK(newest_among({old, next}) == -1);
  for (const std::uint64_t cancelled_at : {3U, 6U}) {
    const BillStatement cancellation = sent_at(stating("", "A"), 1, cancelled_at);
    CHECK(newest_among({old, next, cancellation}) == 1);
    CHECK(newest_among({old, sent_at(stating("B", "A"), 1, 5), cancellation}) == 1);
  }
  CHECK(newest_among({old, next, sent_at(stating("", "B"), 1, 6)}) == -1);
  BillStatement again = sent_at(stating("A", "", "again"), 1, 3);
  BillStatement first_end = sent_at(stating("", "A"), 1, 2);
  again.invoices[0].total = 90;
  first_end.cancelled_issues = {{.number = "A", .total = 100}};
  CHECK(newest_among({old, first_end, again, next}) == -1);
  const BillStatement same_again = sent_at(old, 1, 3);
  CHECK(newest_among({old, first_end, same_again, next}) == -1);
  CHECK(newest_among({old, first_end, same_again, sent_at(stating("B", "A"), 1, 5)}) == 3);
  CHECK(newest_among({sent_at(stating("AB"), 1, 1), sent_at(stating("", "B"), 1, 6)}) == -1);
  CHECK(newest_among(
            {old, next, sent_at(stating("", "A"), 1, 6), sent_at(stating("", "B"), 1, 7)}) > 1);
}

TEST_CASE("a bill that first comes after a larger one may leave an invoice out", "[node][inbox]") {
  BillStatement whole = sent_at(stating("AB"), 1, 2), part = sent_at(stating("A"), 1, 1);
  part.first_seen = TimeMs{9};
  CHECK(newest_among({whole, part}) == -1);
  CHECK(newest_among({whole, part, stating("A", "B")}) == 1);
  BillStatement changed = sent_at(stating("A", "", "other"), 1, 1);
  changed.first_seen = part.first_seen;
  CHECK(newest_among({whole, changed}) == -1);
  part.is_interim = true;
  CHECK(newest_among({whole, part}) == 0);
}

TEST_CASE("what a rejected version has stated lapses", "[node][inbox]") {
  BillStatement chosen = stating("A"), lapsed = stating("B", "A");
  chosen.is_accepted = lapsed.has_lapsed = true;
  BillStatement again = stating("B", "A");
  CHECK(newest_among({chosen, lapsed, again}) == 0);
  again.named = {chosen.version};
  CHECK(newest_among({chosen, lapsed, again}) == -1);
}

}  // namespace
}  // namespace baolian::node
