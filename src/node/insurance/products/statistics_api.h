/// The route for the public figures of a product.
#pragma once

#include "contracts/adjudication/product.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(CountyPersons,
    (std::string, county, "as reported"),
    (std::uint64_t, persons, "paid"));

RECORD(AgeBandPersons,
    (std::string, age_band, "as reported"),
    (std::uint64_t, persons, "paid"));

struct DayPersons {
  std::string day;
  std::uint64_t paid = 0;
  std::uint64_t cancelled = 0;
  bool reported = true;

  FIELDS(DayPersons){
      FIELD(day, at_most(16), "civil day"),
      FIELD(paid, "policies whose cover was paid"),
      FIELD(cancelled, "paid policies that ended without having begun"),
      FIELD(reported, "whether the insurer has reported those that were paid"),
  };
};

RECORD(ClassPremium,
    (std::uint32_t, version, "of the product"),
    (std::uint8_t, id, "the class"),
    (std::optional<contracts::BothLanguages>, name,
     "null if the terms are not here or lack the class"),
    (std::uint64_t, persons, "paid less cancelled"),
    (std::optional<std::uint64_t>, premium_each_fen, "null if the product names none"),
    (std::optional<std::uint64_t>, premium_fen, "of all its persons"));

RECORD(SharedPart,
    (InstitutionId, institution, "an insurer"),
    (std::string, name, "its name"),
    (std::uint32_t, share, "parts per million"),
    (std::uint64_t, amount_fen, "what it pays"));

RECORD(MonthPayouts,
    (std::string, month, "such as 2027-01"),
    (std::uint32_t, payouts, "claims that got their first payout in it"),
    (std::optional<std::string>, opened_with,
     "the last month of its opened sum; null = not opened"),
    (std::optional<std::uint64_t>, amount_fen, "that sum, in its last month"),
    (std::vector<SharedPart>, parts, "of that sum; the lead insurer first"));

RECORD(ProductStatistics,
    (ProductId, product, "its id"),
    (std::optional<contracts::BothLanguages>, name, "null without content"),
    (InstitutionId, insurer, "who published it"),
    (std::string, insurer_name, "its name"),
    (std::string, currency, "of the amounts"),
    (std::optional<std::uint32_t>, version, "of the persons and the premium; null = all"),
    (std::uint64_t, persons, "paid less cancelled"),
    (std::uint64_t, cancelled, "paid policies that never began"),
    (std::uint64_t, not_reported, "paid on days without a report"),
    (std::vector<CountyPersons>, counties, "the largest first, `other` last"),
    (std::vector<AgeBandPersons>, age_bands, "ascending"),
    (std::vector<DayPersons>, days, "ascending"),
    (std::vector<ClassPremium>, classes, "by version and class"),
    (std::optional<std::uint64_t>, premium_fen, "null if that of a class is not known"),
    (std::vector<MonthPayouts>, months, "of all versions, ascending"),
    (std::uint64_t, paid_fen, "all opened sums"),
    (std::optional<std::uint64_t>, payout_ratio, "paid / premium, parts per million"),
    (std::optional<std::string>, persons_not_reported_since,
     "the oldest past day without its report"),
    (std::optional<std::string>, payouts_not_opened_since,
     "the oldest past month that is not opened"),
    (bool, payouts_wait, "those months have fewer than 10 payouts"));

struct ShowStatistics {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/products/*/statistics",
      /// `payout_ratio` is in parts per million. `parts` are the co-insurers' amounts.
      .summary =
          "Insured persons, premium and payouts of a product, and the parts of its co-insurers.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (ProductId, product, "its id", .place = Place::path),
      (std::optional<std::uint64_t>, version, "of the persons and the premium; default: all",
       .is_positive = true));
  using Out = ProductStatistics;
};

}  // namespace baolian::node::v1
