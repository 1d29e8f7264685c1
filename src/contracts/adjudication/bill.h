/// The input of the engine: the opened bill with its supplements, the balances of its invoices, and
/// the insurer's accumulators of the policy year. All are plain values. The caller opens the
/// commitments and fills them in.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/adjudication/product.h"
#include "contracts/claims/payload.h"
#include "contracts/types.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kRefusedItemsMax = 256;

/// The catalogue class of an item whose class is unknown in the payload.
struct ItemClass {
  std::uint16_t item = 0;
  CatalogueClass catalogue_class = CatalogueClass::unknown;

  friend auto operator<=>(const ItemClass&, const ItemClass&) = default;
  FIELDS(ItemClass){
      FIELD(item,
            "index into the payload's items, from 0; on from them, lines that earlier supplements "
            "added"),
      FIELD(catalogue_class, "what it is"),
  };
};

/// The content of a supplement's record: facts that the bill lacks. A supplement only adds to the
/// payload. To change what the payload states, the reporter must amend the discharge.
struct BillSupplement {
  Version<1> version;
  std::vector<ItemClass> item_classes;  ///< only for items of unknown class
  std::vector<Item> items;              ///< lines that the total includes but the item list lacks
  std::string note;                     ///< for the person who reviews it

  FIELDS(BillSupplement){
      FIELD(item_classes, set_of(kItemsMax), "classes of items that had none, ascending"),
      FIELD(items, at_most(kItemsMax), "lines that were missing"),
      FIELD(note, at_most(kNameBytesMax), "for people"),
  };
};

/// The current state of one invoice on the chain.
struct InvoiceBalance {
  std::uint64_t balance = 0;  ///< amount that insurers may still pay, opened

  NAMED_FIELDS(InvoiceBalance, "InvoiceStanding"){
      FIELD(balance, "what insurers may still pay, minor units"),
  };
};

/// One amount that accumulates over the policy year.
struct AccumulatorValue {
  std::uint16_t id = 0;
  std::uint64_t amount = 0;

  friend auto operator<=>(const AccumulatorValue&, const AccumulatorValue&) = default;
  FIELDS(AccumulatorValue){FIELD(id, "which one"), FIELD(amount, "minor units")};
};

/// Ids of accumulators: one for the eligible expense of each deductible group, one for the payout
/// of each liability. Since engine 4 also one for what each group has granted: the amounts that
/// were due before limits, and those that were kept. If it is absent, it is F of the expense.
constexpr std::uint16_t group_accumulator(std::uint16_t group) { return group; }
/// The part of a group's expense that was for pre-existing diseases.
constexpr std::uint16_t pre_existing_accumulator(std::uint16_t group) {
  return static_cast<std::uint16_t>(0x2000U | group);
}
constexpr std::uint16_t granted_accumulator(std::uint16_t group) {
  return static_cast<std::uint16_t>(0x4000U | group);
}
/// What is used of a sublimit, by its number, and the day or month in which that was.
constexpr std::uint16_t sublimit_accumulator(std::uint16_t sublimit) {
  return static_cast<std::uint16_t>(0x1000U | sublimit);
}
constexpr std::uint16_t period_accumulator(std::uint16_t sublimit) {
  return static_cast<std::uint16_t>(0x0800U | sublimit);
}
constexpr std::uint16_t liability_accumulator(std::uint16_t liability) {
  return static_cast<std::uint16_t>(0x8000U | liability);
}

/// The amounts accumulated under a policy before this decision.
struct Accumulators {
  std::uint64_t total_paid = 0;
  std::vector<AccumulatorValue> values;  ///< ascending; absent = 0

  FIELDS(Accumulators){
      FIELD(total_paid, "under this policy, minor units"),
      FIELD(values, set_of(128), "others; absent = 0"),
  };
  std::uint64_t value(std::uint16_t id) const;
  bool has(std::uint16_t id) const;
  void set(std::uint16_t id, std::uint64_t amount);
};

/// The data of the policy on the chain.
struct PolicyFacts {
  std::uint32_t from_day = 0;
  std::uint32_t to_day = 0;
  std::uint32_t enrolled_day = 0;  ///< unused by engine 1

  FIELDS(PolicyFacts){
      FIELD(from_day, "first civil day of cover"),
      FIELD(to_day, "last civil day of cover"),
      FIELD(enrolled_day, "civil day on which the person was enrolled"),
  };
};

/// How the report on the chain and the payload can differ (rule 0). Numbers may be added, never
/// changed.
enum class ReportDifference : std::uint8_t {
  subject_commitment = 1,  ///< the payload does not open the report's commitment to the person
  care_subject = 2,        ///< the disclosed person is not the one in the payload
  insured = 3,             ///< the payload's person is not the insured of the claim
  record_list = 4,         ///< the payload's list does not open the report's commitment
  months = 5,              ///< the months of the stay differ
  invoices = 6,            ///< invoices or balances differ from those reported
  kind = 7,                ///< the kind of the bill differs
  settlement = 8,          ///< the bill is not the one whose public settlement a bureau confirmed
};
constexpr auto enum_names(ReportDifference) {
  return std::array<std::string_view, 9>{
      "",       "subject_commitment", "care_subject", "insured",   "record_list",
      "months", "invoices",           "kind",         "settlement"};
}

/// The ruling of a person of the insurer on a bill that the engine could not decide.
enum class ReviewDecision : std::uint8_t {
  accept = 1,     ///< open questions are settled for the claimant: pay by the terms
  decline = 2,    ///< nothing is payable; provisional, and can be reviewed
  ask_paper = 3,  ///< the claim waits for the paper that the reason names
};
constexpr auto enum_names(ReviewDecision) {
  return std::array<std::string_view, 4>{"", "accept", "decline", "ask_paper"};
}

/// An expense that a person accepts for a liability, after deducting what others paid. Deductible,
/// tiers and limits still apply.
struct RecognizedExpense {
  std::uint16_t liability = 0;
  std::uint64_t amount = 0;

  friend auto operator<=>(const RecognizedExpense&, const RecognizedExpense&) = default;
  FIELDS(RecognizedExpense){
      FIELD(liability, "number of the liability"),
      FIELD(amount, "of the whole bill, minor units"),
  };
};

/// An item for which a person refuses payment.
struct RefusedItem {
  std::uint16_t item = 0;
  std::string reason;

  friend auto operator<=>(const RefusedItem&, const RefusedItem&) = default;
  FIELDS(RefusedItem){
      FIELD(item, "as ItemClass::item"),
      FIELD(reason, between(1, 512), "in words"),
  };
};

/// The values that a person enters in addition to the verdict. Allowed only with `accept`.
struct RulingEntries {
  std::vector<ItemClass> item_classes{};
  std::vector<RefusedItem> refused_items{};
  std::vector<RecognizedExpense> expenses{};
  /// Instead of those of the bill. Not encoded here: see node/runtime/base/decision_file.h.
  FactValues facts{};

  FIELDS(RulingEntries){
      FIELD(item_classes, set_of(kItemsMax), "instead of the classes on the bill"),
      FIELD(refused_items, set_of(kRefusedItemsMax), "items that nothing is paid for"),
      FIELD(expenses, set_of(32), "by liability"),
  };
};

struct Ruling {
  ReviewDecision verdict{ReviewDecision::accept};
  std::string reason;       ///< for the explanation; must not contain a name
  RulingEntries entries{};  ///< not encoded in version 1: see node/runtime/base/decision_file.h
  /// Not encoded: the node hands it to the engine, and stores it, as TermFacts::is_pre_existing.
  std::optional<bool> is_pre_existing{};

  FIELDS(Ruling){
      FIELD(verdict, "what the person rules"),
      FIELD(reason, between(1, 1024), "in words"),
  };
};

/// A negative item that shares one of these with a charge is a return; others are discounts.
/// `codes`: all of the item, as they are compared.
std::set<std::string> codes_and_name(const Item& item, const std::vector<CodedValue>& codes);

}  // namespace baolian::contracts
