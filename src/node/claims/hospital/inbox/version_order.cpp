#include "node/claims/hospital/inbox/version_order.h"

#include <algorithm>
#include <map>

#include "formats/fhir/national/call_kinds.h"

namespace baolian::node {
namespace {

/// An interim bill may run to the end of the day on which the patient leaves.
constexpr std::uint64_t kLastInterimDayMs = 24 * 3'600'000ULL;
/// By how much the clocks of a sender's servers may be slow.
constexpr std::uint64_t kSlowClockMs = 5 * 60'000;

/// What all statements of a stay say together.
struct StatedTogether {
  const std::vector<const BillStatement*>& statements;
  std::set<Hash> lapsed;
  std::set<std::string> cancelled;
  std::map<Hash, TimeMs> first_seen;
  /// By version and sender, the latest time; and the latest one that has lapsed.
  std::map<std::pair<Hash, MemberId>, TimeMs> updated;
  std::map<std::pair<Hash, MemberId>, TimeMs> lapsed_time;

  explicit StatedTogether(const std::vector<const BillStatement*>& all) : statements(all) {
    for (const BillStatement* one : statements) {
      const std::pair key(one->version, one->sender);
      updated[key] = std::max(updated[key], one->updated);
      lapsed_time[key] = std::max(lapsed_time[key], one->has_lapsed ? one->updated : TimeMs{});
      if (one->has_lapsed) lapsed.insert(one->version);
      TimeMs& first = first_seen.emplace(one->version, one->first_seen).first->second;
      first = std::min(first, one->first_seen);
    }
    for (const BillStatement* one : statements) {
      for (const std::string& number : one->cancelled) {
        if (!lapsed.contains(one->version) && one->cancels(number)) cancelled.insert(number);
      }
    }
  }
};

bool has_unchanged(const BillStatement& x, const StatedInvoice& invoice) {
  return invoice.charges != Hash{} && std::ranges::any_of(x.invoices, [&](const auto& one) {
           return one.number == invoice.number && one.charges == invoice.charges;
         });
}

/// With another total, it cancels another issue of that number.
bool cancels_issue(const BillStatement& x, const StatedInvoice& one) {
  const auto issue = std::ranges::find(x.cancelled_issues, one.number, &StatedInvoice::number);
  return x.cancels(one.number) && (issue == x.cancelled_issues.end() || issue->total == one.total);
}

/// Whether a version cancels this invoice of `y`, and is not known to be older than `y`.
bool is_ended(const StatedInvoice& one, const BillStatement& y, const StatedTogether& all) {
  const TimeMs updated = all.updated.at({y.version, y.sender});
  return std::ranges::any_of(all.statements, [&](const BillStatement* end) {
    const bool is_older = end->updated != TimeMs{} && end->updated < updated;
    return !all.lapsed.contains(end->version) && !is_older &&
           (cancels_issue(*end, one) ||
            (end->cancels(one.number) && std::ranges::count(end->named, y.version) > 0));
  });
}

bool replaces_invoice(const BillStatement& x, const BillStatement& y) {
  const auto is_cancelled = [&](const StatedInvoice& one) { return cancels_issue(x, one); };
  return std::ranges::any_of(y.invoices, is_cancelled) &&
         std::ranges::all_of(y.invoices, [&](const StatedInvoice& one) {
           return is_cancelled(one) || has_unchanged(x, one);
         });
}

/// A final bill that first comes after one with further invoices may be a late file, or a
/// correction that leaves them out.
bool may_drop_invoices(const BillStatement& y, const BillStatement& x, const StatedTogether& all) {
  const auto is_in_x = [&](const StatedInvoice& one) { return x.has_invoice(one.number); };
  return !y.is_interim && !y.invoices.empty() && x.invoices.size() > y.invoices.size() &&
         std::ranges::all_of(y.invoices, is_in_x) &&
         all.first_seen.at(y.version) > all.first_seen.at(x.version);
}

bool goes_further(const BillStatement& x, const BillStatement& y, const StatedTogether& all) {
  const auto is_kept = [&](const StatedInvoice& one) { return has_unchanged(x, one); };
  if (y.invoices.empty() || !std::ranges::all_of(y.invoices, is_kept) ||
      may_drop_invoices(y, x, all))
    return false;
  if (y.is_interim && x.discharged + (x.is_interim ? 0 : kLastInterimDayMs) > y.discharged)
    return true;
  return std::ranges::any_of(x.invoices, [&](const StatedInvoice& one) {
    return !y.has_invoice(one.number) && !all.cancelled.contains(one.number);
  });
}

/// Whether `x` is a bill and has none of the invoices that the cancellation `y` ends.
bool has_new_invoices(const BillStatement& x, const BillStatement& y) {
  const auto is_old = [&](const StatedInvoice& one) { return y.cancels(one.number); };
  return y.is_cancellation() && !x.invoices.empty() && std::ranges::none_of(x.invoices, is_old);
}

bool bills_again(const BillStatement& x, const BillStatement& y) {
  const auto is_named = [&](const std::string& number) { return x.cancels(number); };
  return has_new_invoices(x, y) && std::ranges::any_of(y.cancelled, is_named);
}

bool follows_by_content(const BillStatement& x, const BillStatement& y, const StatedTogether& all) {
  // A list of settlements can give an invoice another number, and replaces nothing by that.
  if (!x.calls.empty()) {
    return !y.calls.empty() && x.calls.size() > y.calls.size() &&
           std::ranges::includes(x.calls, y.calls);
  }
  return replaces_invoice(x, y) || goes_further(x, y, all) || bills_again(x, y) ||
         std::ranges::count(x.completes, y.bill) > 0;
}

/// Whether `y` has an invoice that `x` does not have and no version cancels.
bool passes_over(const BillStatement& x, const BillStatement& y, const StatedTogether& all) {
  return std::ranges::any_of(y.invoices, [&](const StatedInvoice& one) {
    return !x.has_invoice(one.number) && !is_ended(one, y, all);
  });
}

/// A time says nothing about an invoice that `x` passes over, also if it was issued again after `y`
/// had cancelled it. But it contradicts a version that replaces `x`, which makes a circle.
bool follows_by_time(const BillStatement& x, const BillStatement& y, const StatedTogether& all) {
  const auto is_issued_again = [&](const BillStatement* again) {
    return !all.lapsed.contains(y.version) && !all.lapsed.contains(again->version) &&
           replaces_invoice(y, *again) && passes_over(x, *again, all);
  };
  if (x.sender != y.sender || x.sender.is_zero() || may_drop_invoices(y, x, all) ||
      ((passes_over(x, y, all) || std::ranges::any_of(all.statements, is_issued_again)) &&
       !replaces_invoice(y, x))) {
    return false;
  }
  const TimeMs before = all.updated.at({y.version, y.sender});
  // A bill that comes later, and soon after its own time, may be a correction with a slow clock.
  const TimeMs arrived = all.first_seen.at(y.version);
  if (arrived > all.first_seen.at(x.version) && arrived < before + kSlowClockMs) return false;
  return before != TimeMs{} &&
         x.updated_by > std::max(before, all.lapsed_time.at({x.version, x.sender}));
}

bool follows_version(const BillStatement& x, const BillStatement& y, const StatedTogether& all) {
  if (x.has_lapsed) return false;
  return (x.is_accepted && y.has_lapsed) || std::ranges::count(x.named, y.version) > 0 ||
         (!all.lapsed.contains(x.version) && follows_by_content(x, y, all)) ||
         follows_by_time(x, y, all);
}

/// A bill `x` that follows `y` with new invoices also follows the cancellation of `y`. A list of
/// settlements can give an invoice another number, so calls need a further 2305.
bool follows_cancellation(const BillStatement& x, const BillStatement& y, const BillStatement& end,
                          const StatedTogether& all) {
  const auto cancellations = [](const BillStatement& one) {
    return std::ranges::count_if(one.calls, fhir::cancels_settlement);
  };
  const auto is_of_end = [&](const StatedInvoice& one) { return end.cancels(one.number); };
  const auto is_void = [&](const StatedInvoice& one) { return all.cancelled.contains(one.number); };
  return has_new_invoices(x, end) && !end.is_accepted &&
         std::ranges::any_of(y.invoices, is_of_end) && std::ranges::none_of(x.invoices, is_void) &&
         (x.calls.empty() || cancellations(x) > cancellations(y));
}

/// By version, all that it follows, directly or not.
std::map<Hash, std::set<Hash>> followed_versions(
    const std::vector<const BillStatement*>& statements) {
  const StatedTogether all(statements);
  std::map<Hash, std::set<Hash>> out;
  for (const BillStatement* x : statements) {
    std::set<Hash>& followed = out[x->version];
    for (const BillStatement* y : statements) {
      if (x->version == y->version || !follows_version(*x, *y, all)) continue;
      followed.insert(y->version);
      for (const BillStatement* end : statements) {
        if (follows_cancellation(*x, *y, *end, all)) followed.insert(end->version);
      }
    }
  }
  for (const auto& [between, further] : out) {
    for (auto& [version, followed] : out) {
      if (version != between && followed.contains(between))
        followed.insert(further.begin(), further.end());
    }
  }
  return out;
}

}  // namespace

bool BillStatement::has_invoice(const std::string& number) const {
  return std::ranges::count(invoices, number, &StatedInvoice::number) > 0;
}

/// A number that is issued again does not show which issue was cancelled.
bool BillStatement::cancels(const std::string& number) const {
  return std::ranges::count(cancelled, number) > 0 && !has_invoice(number);
}

VersionOrder order_versions(const std::vector<const BillStatement*>& statements) {
  const auto followed = followed_versions(statements);
  VersionOrder out;
  std::set<Hash> bills;
  for (const BillStatement* one : statements) {
    const std::set<Hash>& own = followed.at(one->version);
    const auto is_newer = [&](const auto& other) {
      return other.second.contains(one->version) && !own.contains(other.first);
    };
    if (std::ranges::any_of(followed, is_newer)) continue;
    out.newest.insert(one->version);
    bills.insert(one->bill);
  }
  out.is_known = bills.size() <= 1;
  return out;
}

}  // namespace baolian::node
