/// The routes that show published products, and check a product's file.
#pragma once

#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/product.h"
#include "node/insurance/pricing/payout_curve.h"
#include "node/insurance/pricing/uploaded_file.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(NamedSharer,
    (InstitutionId, institution, "an insurer"),
    (std::string, name, "its name"),
    (std::uint32_t, share, "parts per million"),
    (bool, approved, "false: nobody can be enrolled until it has approved this version"));

RECORD(PublishedVersion,
    (std::uint32_t, version, "from 1"),
    (std::optional<contracts::BothLanguages>, name,
     "null without content, or while this node fetches it"),
    (std::string, from, "first day on which cover may start"),
    (std::string, to, "last one"),
    (Hash, content, "hash of the terms; zeros = none"),
    (TimeMs, published_ms, "block time"),
    (std::vector<contracts::PremiumSource>, premium_sources, "how premiums may be paid"),
    (std::vector<NamedSharer>, sharers, "co-insurers; the lead insurer pays the rest"),
    (bool, sharers_differ, "the terms name other shares than were signed, or than version 1"));

RECORD(PublishedProduct,
    (ProductId, product, "its id"),
    (InstitutionId, publisher, "the insurer"),
    (std::string, publisher_name, "its name"),
    (std::vector<PublishedVersion>, versions, "the newest first"));

struct ListProducts {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/products",
      /// Each product has its newest 100 versions.
      .summary = "The products of all insurers with their versions.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows of a page; default and at most 1000",
       .is_positive = true),
      (ProductId, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<PublishedProduct>, products, "in the order of their ids"),
      (std::optional<ProductId>, next, "for `after`; null at the end"));
};

RECORD(CoveredKinds,
    (std::vector<contracts::BillKind>, reports, "none = stays, and other kinds manually"));

RECORD(ProductValues,
    (contracts::BothLanguages, name, "for people"),
    (std::string, from, "first day on which cover may start"),
    (std::string, to, "last one"),
    (contracts::CoverBasis, cover_basis, "which date must be covered"),
    (contracts::ClaimAuthorization, authorization, "consent per claim or standing"),
    (std::vector<contracts::PremiumSource>, premium_sources, "how premiums may be paid"),
    (std::uint16_t, waiting_days, "from the first day of a policy"),
    (std::uint64_t, total_limit, "of a policy year, minor units"),
    (std::vector<contracts::DeductibleGroup>, groups, "deductibles and tiers"),
    (std::vector<contracts::Liability>, liabilities, "by number"),
    (std::vector<contracts::CodeRange>, excluded_diagnoses,
     "a bill with one of these goes to manual review"));

RECORD(BenefitTerms,
    (std::uint16_t, liability, "its number"),
    (contracts::BenefitUnit, per, "each day in hospital, or once a year"),
    (std::uint64_t, amount_fen, "the fixed sum"),
    (std::uint16_t, days_of_stay, "the most days of one stay; 0 = no limit"));

RECORD(ProductTerms,
    (std::string, file, "the text of the product's file"),
    (ProductValues, values, "its main values, with integers in place of decimal texts"),
    (std::optional<std::uint64_t>, person_above_fen, "two persons decide on a payout above it"),
    (std::uint64_t, items_tolerance_fen, "by how much items and total of an invoice may differ"),
    (contracts::PublicSettlementRule, public_settlement,
     "confirmed: manual review unless a bureau signed the bill"),
    (std::vector<CoveredKinds>, kinds, "of bills that each coverage includes, in their order"),
    (bool, order_free, "whether the year's sum is independent of the order of bills"),
    (std::vector<PayoutCurve>, curves, "of each coverage that pays expenses"),
    (std::vector<ClassTerms>, classes, "adult and minor if the product names none"),
    (std::vector<BenefitTerms>, benefits, "of the coverages that pay a fixed sum"));

struct ShowProduct {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/products/*",
      /// `terms.file` is the text of the product file. `curves` give the payout by expense for
      /// each coverage that pays expenses.
      .summary = "The terms of a product with its payout curves.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (ProductId, product, "its id", .place = Place::path),
      (std::optional<std::uint64_t>, version, "default: the newest", .is_positive = true));
  RECORD(Out,
      (PublishedProduct, published, "as in the list"),
      (std::uint32_t, version, "of the terms"),
      (std::optional<ProductTerms>, terms, "null for a product without content"));
};

RECORD(TriedStay,
    (std::string, stay, "its number"),
    (contracts::Outcome, outcome, "of the engine"),
    (std::uint64_t, billed_fen, "sum of its invoices"),
    (std::uint64_t, covered_fen, "the part that counts for deductibles and tiers"),
    (std::uint64_t, payable_fen, "after the earlier stays of the file"),
    (std::string, explanation_zh, "as in the letter"),
    (std::string, explanation_en, "the same in English"));

RECORD(FileFault,
    (std::string, of, "file or bill"),
    (std::string, message, "with the place"));

struct CheckProduct {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/products/check",
      /// `lists` has each list file that the product names. `bill_base64` is a FHIR bundle of up
      /// to 100 stays, computed for the first class and without a code map.
      .summary = "Checks a product's file and tries it on a sample bill. Stores nothing.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string_view, file_base64, "the product's file", .is_required = true),
      (std::vector<UploadedFile>, lists, "the list files that it names; 32 at most"),
      (std::optional<std::string_view>, bill_base64, "a FHIR bundle of 1 to 100 stays"));
  RECORD(Out,
      (std::vector<FileFault>, errors, "the first of the file, or those of the bill"),
      (std::string, content_base64, "for POST /v1/products; empty if wrong"),
      (std::optional<ProductTerms>, terms, "null if the file is wrong"),
      (std::vector<TriedStay>, stays, "of the bill, in one policy year for each person"));
};

}  // namespace baolian::node::v1
