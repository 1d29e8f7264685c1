/// Which version of a stay's bill is the newest (docs/spec/counter.md). Only what the messages
/// state counts, so neither their order nor a repetition makes another bill the newest.
///
/// With invoice A, B replacing A, and C replacing B: A and C alone are both newest, and a clerk
/// must choose. Once B has come, C is the newest.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

inline constexpr std::uint32_t kStatedMax = 1U << 20U;

struct StatedInvoice {
  std::string number = {};
  Hash charges = {};
  std::string written = {};
  std::uint64_t total = 0;

  FIELDS(StatedInvoice){
      FIELD(number, at_most(kStatedMax), "without code and leading zeros"),
      FIELD(charges, "hash of its amounts and items; zeros: not known"),
      FIELD(written, at_most(kStatedMax), "its number in the file"),
      FIELD(total, "minor units"),
  };
};

/// What one message says about one stay.
struct BillStatement {
  Hash version = {};
  Hash bill = {};
  std::vector<StatedInvoice> invoices = {};
  std::vector<std::string> cancelled = {};
  std::vector<StatedInvoice> cancelled_issues = {};
  std::vector<std::string> calls = {};
  bool is_interim = false;
  TimeMs discharged = {};
  std::vector<Hash> completes = {};
  MemberId sender = {};
  TimeMs updated = {};
  TimeMs updated_by = {};
  TimeMs first_seen = {};
  std::vector<Hash> named = {};
  bool is_accepted = false;
  bool has_lapsed = false;

  bool is_cancellation() const { return bill == Hash{}; }
  bool has_invoice(const std::string& number) const;
  bool cancels(const std::string& number) const;

  FIELDS(BillStatement){
      FIELD(version, "equal for equal bills, cancelled invoices and calls"),
      FIELD(bill, "BillHashes::bill; zeros: a cancellation"),
      FIELD(invoices, at_most(kStatedMax), "the valid ones"),
      FIELD(cancelled, list_of_bytes(kStatedMax, kStatedMax), "numbers, as of `invoices`"),
      FIELD(cancelled_issues, at_most(kStatedMax), "those that mean the issue with this total"),
      FIELD(calls, list_of_bytes(kStatedMax, kStatedMax), "of the national interface, sorted"),
      FIELD(is_interim, "the stay goes on"),
      FIELD(discharged, "as in the bill"),
      FIELD(completes, at_most(kStatedMax), "the same bill with less stated, as `bill`"),
      FIELD(sender, "whose clock it has; zero: not known"),
      FIELD(updated, "by the sender's clock; zero: not stated"),
      FIELD(updated_by, "the same, or the arrival if that clock is ahead"),
      FIELD(first_seen, "its arrival, which can raise a doubt and never ends one"),
      FIELD(named, at_most(kStatedMax), "the versions that its `bill_version` meant"),
      FIELD(is_accepted, "a person chose it, so it follows all that have lapsed"),
      FIELD(has_lapsed, "a person chose another version, so it follows nothing"),
  };
};

struct VersionOrder {
  /// The versions that no other follows. Those that follow each other are all in it, or none.
  std::set<Hash> newest = {};
  bool is_known = true;  ///< they have the same bill
};

VersionOrder order_versions(const std::vector<const BillStatement*>& statements);

}  // namespace baolian::node
