/// The result of a simulation. It names no person. Counts of persons and sums of money are
/// weighted; counts of bills are not.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/product.h"
#include "node/insurance/pricing/bill.h"
#include "node/insurance/pricing/payout_curve.h"

namespace baolian::node::pricing {

struct AgeRow {
  std::string group;
  std::uint64_t persons = 0;
  std::uint64_t persons_paid = 0;
  std::uint64_t paid_fen = 0;

  FIELDS(AgeRow){
      FIELD(group, at_most(16), "ages on the first day of the policy year, or unknown"),
      FIELD(persons, "with a bill"),
      FIELD(persons_paid, "with a payout"),
      FIELD(paid_fen, "to them"),
  };
};

struct SizeRow {
  std::uint64_t above_fen = 0;
  std::optional<std::uint64_t> up_to_fen{};
  std::uint64_t persons_paid = 0;
  std::uint64_t paid_fen = 0;

  FIELDS(SizeRow){
      FIELD(above_fen, "a person's payout of a policy year"),
      FIELD(up_to_fen, "null in the last row"),
      FIELD(persons_paid, "with such a payout"),
      FIELD(paid_fen, "to them"),
  };
};

struct LiabilityRow {
  std::uint16_t liability = 0;
  contracts::BothLanguages name;
  std::uint64_t persons_paid = 0;
  std::uint64_t paid_fen = 0;

  FIELDS(LiabilityRow){
      FIELD(liability, "its number"),
      FIELD(name, "for people"),
      FIELD(persons_paid, "with a payout under it"),
      FIELD(paid_fen, "to them"),
  };
};

struct ReasonRow {
  std::string reason;
  std::uint64_t bills = 0;

  FIELDS(ReasonRow){
      FIELD(reason, at_most(64), "the name of a reason of a decision"),
      FIELD(bills, "a bill can have several reasons"),
  };
};

struct PolicyDays {
  std::string from;
  std::string to;

  FIELDS(PolicyDays){FIELD(from, at_most(16), "first day"), FIELD(to, at_most(16), "last day")};
};

struct DesignReport {
  contracts::BothLanguages name;
  std::vector<std::string> values;
  std::vector<PolicyDays> policy_years;
  bool is_moved = false;
  std::uint64_t persons = 0;
  std::uint64_t persons_paid = 0;
  std::uint64_t paid_fen = 0;
  std::uint64_t persons_paid_if_declined = 0;
  std::uint64_t paid_if_declined_fen = 0;
  std::uint64_t adjuster_bills = 0;
  std::vector<ReasonRow> adjuster_reasons;
  std::uint64_t uninsured_bills = 0;
  std::uint64_t waiting_bills = 0;
  std::optional<std::uint64_t> premium_fen;
  std::optional<std::uint64_t> payout_ratio_ppm;
  std::optional<std::uint64_t> payout_ratio_if_declined_ppm;
  std::vector<AgeRow> by_age;
  std::vector<SizeRow> by_size;
  std::vector<LiabilityRow> by_liability;
  std::vector<ClassTerms> classes;

  FIELDS(DesignReport){
      FIELD(name, "of the product"),
      FIELD(values, at_most(2), "one for each changed path"),
      FIELD(policy_years, at_most(UINT16_MAX), "that have a bill"),
      FIELD(is_moved, "one of them is not the product's own"),
      FIELD(persons, "with a bill; a person counts once in each policy year"),
      FIELD(persons_paid, "with a payout, if adjusters accept all their bills"),
      FIELD(paid_fen, "to them; the rows below divide this sum"),
      FIELD(persons_paid_if_declined, "if adjusters decline all their bills"),
      FIELD(paid_if_declined_fen, "to them"),
      FIELD(adjuster_bills, "that wait for a person or for paper"),
      FIELD(adjuster_reasons, at_most(256), "why they wait"),
      FIELD(uninsured_bills, "of persons whom no class fits"),
      FIELD(waiting_bills, "in the waiting period"),
      FIELD(premium_fen, "null without insured persons, or if a class states no premium"),
      FIELD(payout_ratio_ppm, "paid_fen in millionths of the premium"),
      FIELD(payout_ratio_if_declined_ppm, "the same of paid_if_declined_fen"),
      FIELD(by_age, at_most(8), "ascending"),
      FIELD(by_size, at_most(8), "ascending"),
      FIELD(by_liability, at_most(32), "by number"),
      FIELD(classes, at_most(32), "with their payout curves"),
  };
};

struct Report {
  std::string currency;
  std::uint64_t weight_ppm = 0;
  std::int64_t growth_ppm = 0;
  std::uint64_t bills = 0;
  std::uint64_t billed_fen = 0;
  std::uint64_t table_bills = 0;
  std::uint64_t repeated_bills = 0;
  std::uint64_t years = 0;
  std::uint64_t unreadable_count = 0;
  std::vector<UnreadableBill> unreadable;
  std::vector<std::string> notes;
  std::vector<std::string> changed;
  std::vector<DesignReport> designs;

  FIELDS(Report){
      FIELD(currency, at_most(3), "ISO 4217"),
      FIELD(weight_ppm, "for how many bills each one stands, in millionths"),
      FIELD(growth_ppm, "of the expenses, in millionths"),
      FIELD(bills, "that were decided"),
      FIELD(billed_fen, "their invoices, with growth and weight"),
      FIELD(table_bills, "those from tables, whose items have no codes"),
      FIELD(repeated_bills, "replaced by a later copy, and not among the bills"),
      FIELD(years, "of premium: the months with a discharge in whole years, at least 1"),
      FIELD(unreadable_count, "bills, and files that could not be read at all"),
      FIELD(unreadable, at_most(kUnreadableNamed), "the first of them"),
      FIELD(notes, at_most(1'000'000), "what was used and left out of the tables"),
      FIELD(changed, at_most(2), "paths of the changed values"),
      FIELD(designs, at_most(128), "for each product and each combination of values"),
  };
};

}  // namespace baolian::node::pricing
