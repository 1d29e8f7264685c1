/// What the counter knows about a stay that another region settles (docs/spec/regions.md). The
/// functions only read chain and local store, and return the errors of LocalStore::get().
#pragma once

#include <optional>
#include <string>

#include "node/claims/hospital/counter/split.h"
#include "node/runtime/tables/export_tables.h"

namespace baolian::node {

enum class HomePolicy : std::uint8_t { not_asked = 0, found, none };
constexpr auto enum_names(HomePolicy) {
  return std::to_array<std::string_view>({"not_asked", "found", "none"});
}

/// The office's split on which a receipt rested.
struct ReceiptBasis {
  TimeMs receipt_at{};
  std::int64_t paid = 0;
  std::uint32_t bill_version = 0;
  std::int64_t credited = 0;
  std::string signed_answer{};
  bool is_confirmed = false;

  FIELDS(ReceiptBasis){
      FIELD(receipt_at, "when it was recorded"),
      FIELD(paid, "by the receipt, minor units"),
      FIELD(bill_version, "of the split"),
      FIELD(credited, "to the hospital in the split, minor units"),
      FIELD(signed_answer, at_most(SplitRegion::kSignedBytesMax), "with the split"),
      FIELD(is_confirmed, "the office had the receipt while no credit was missing"),
  };
};

/// The row stays when nothing is owed, because it has the office's split.
struct ExportTask {
  static constexpr std::uint32_t kReasonBytesMax = 1024;
  Version<1> version{};
  ChainId home{};
  std::string region{};
  std::string region_name{};
  std::string form{};
  std::string person{};
  HomePolicy policy = HomePolicy::not_asked;
  std::uint32_t first_version = 0;
  TimeMs changed_at{};
  TimeMs answered_at{};
  std::uint32_t office_version = 0;
  std::optional<Split> split{};
  std::string signed_answer{};
  TimeMs sent_receipt{};
  std::uint32_t rejected_version = 0;
  std::string rejection{};
  TimeMs waits_since{};
  TimeMs failed_at{};
  std::string failure{};
  std::uint32_t previewed_version = 0;
  std::uint32_t accepted_version = 0;
  TimeMs credited_at{};
  std::optional<ReceiptBasis> basis{};

  FIELDS(ExportTask){
      FIELD(home, "chain id"),
      FIELD(region, at_most(128), "its code; empty if the task was lost"),
      FIELD(region_name, at_most(128), "as in the directory"),
      FIELD(form, at_most(128), "its number; empty if the task was lost"),
      FIELD(person, at_most(128), "who signed it; empty once the stay is exported"),
      FIELD(policy, "what the last preview said"),
      FIELD(first_version, "the task came with this correction, and waits for its report"),
      FIELD(changed_at, "when the task began, or the office took a bill or a receipt"),
      FIELD(answered_at, "when the office last said how the stay stands; 0: ask it"),
      FIELD(office_version, "of the bill, in that answer"),
      FIELD(split, "the office's newest one, which can be of an earlier version"),
      FIELD(signed_answer, at_most(SplitRegion::kSignedBytesMax), "with that split"),
      FIELD(sent_receipt, "time of the last receipt that the office took"),
      FIELD(rejected_version, "the last one that the office rejected; 0: none"),
      FIELD(rejection, at_most(kReasonBytesMax), "its reason"),
      FIELD(waits_since, "the first attempt since the last success; 0: none"),
      FIELD(failed_at, "the end of the last attempt, if it failed"),
      FIELD(failure, at_most(kReasonBytesMax), "its reason"),
      FIELD(previewed_version, "of the bill for which the home had no policy"),
      FIELD(accepted_version, "a clerk has accepted the faults of this one; 0: none"),
      FIELD(credited_at, "when a split last changed the sum of the credits"),
      FIELD(basis, "of the last receipt, or of an earlier one whose credits are missing"),
  };
};

/// A stay with the chain's mark always has a task, also if its row was lost. A task for another
/// person than the reported one does not count.
Result<std::optional<ExportTask>> find_export(const Services& services, const EncounterId& stay);

/// Whether the stay has a claim on this chain that prevents its export.
bool has_local_claim(const Services& services, const EncounterId& stay);

/// The journal's total.
struct ExportReceipt {
  std::int64_t paid = 0;
  std::uint32_t bill_version = 0;
  TimeMs at{};
  std::optional<std::int64_t> wrong_person_paid{};
};

struct ExportedBill {
  EncounterId stay{};
  ExportTask task{};
  contracts::RecordRef newest{};
  claims::StayMoney money{};               ///< as this chain has it: without payouts
  std::optional<ExportReceipt> receipt{};  ///< none while the account is unconfirmed
  bool is_marked = false;
  bool is_amount_known = true;  ///< of the newest bill; a restore can lose it
  /// Whether nothing travels: for a local claim, no policy, an erasure, or a reversal before the
  /// first export.
  bool is_closed = false;
  bool may_lack_answer = false;  ///< a restore may have lost the office's split
  bool must_ask = false;         ///< what the task says about the office may be outdated

  /// The version that the office must get next; 0: none.
  std::uint32_t next_version() const;
  /// By how much the credits have fallen further than money was available since the receipt.
  std::int64_t missing_credit() const;
  /// By how much the split asks for more than the unpaid part of the bill and its rise.
  std::int64_t excess_demand(const Split& split) const;
  /// Replaces the task's split, and keeps the one on which the receipt rested.
  void take_split(Split split, std::string signed_answer);
  bool owes_receipt() const;
  bool owes_message() const;
  /// Also if the office has lost it.
  bool has_unsent_receipt() const;
};

/// nullopt if the stay has no task, or is not reported yet.
Result<std::optional<ExportedBill>> read_export(const Services& services, const EncounterId& stay);

/// What the home's insurers have credited to the hospital.
std::int64_t credited_in(const Split& split);

/// The split that the counter shows. It is complete only if the office has the newest bill and the
/// newest receipt, and has answered the last message. Until then it lets nothing be paid back.
Result<Split> with_home_split(const Services& services, Split local);

}  // namespace baolian::node
