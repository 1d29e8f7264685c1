// Published products, and the check of a product's file before it is published.
#include "contracts/adjudication/explain.h"
#include "contracts/calendar.h"
#include "crypto/base64.h"
#include "formats/fhir/fhir.h"
#include "formats/input/product_json.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/common/publishable.h"
#include "node/consortium/administration/routes.h"
#include "node/insurance/pricing/payout_curve.h"
#include "node/insurance/pricing/product_upload.h"
#include "node/insurance/pricing/tried_years.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node {
namespace {

struct CoveredKinds {
  std::vector<contracts::ReportKind> reports;

  FIELDS(CoveredKinds){FIELD(reports, set_of(4), "none = stays, and other kinds by a person")};
};

using contracts::Language;
using contracts::Product;

constexpr std::uint32_t kVersionsListed = 100;
constexpr std::uint32_t kTrialStaysMax = 100;
constexpr std::uint32_t kProductTextMax = 8 << 20;

struct NamedSharer {
  InstitutionId institution;
  std::string name;
  std::uint32_t share = 0;

  FIELDS(NamedSharer){
      FIELD(institution, "an insurer"),
      FIELD(name, at_most(128), "its name"),
      FIELD(share, "parts per million"),
  };
};

struct PublishedVersion {
  std::uint32_t version = 0;
  std::optional<contracts::BothLanguages> name;
  std::string from;
  std::string to;
  Hash content;
  TimeMs published_ms;
  std::vector<contracts::PremiumSource> premium_sources;
  std::vector<NamedSharer> sharers{};
  bool sharers_differ = false;

  FIELDS(PublishedVersion){
      FIELD(version, "from 1"),
      FIELD(name, "null without content, or while this node fetches it"),
      FIELD(from, at_most(16), "first day on which cover may start"),
      FIELD(to, at_most(16), "last one"),
      FIELD(content, "hash of the terms; zeros = none"),
      FIELD(published_ms, "block time"),
      FIELD(premium_sources, at_most(3), "how premiums may be paid"),
      FIELD(sharers, at_most(contracts::kSharersMax), "who signed; the publisher bears the rest"),
      FIELD(sharers_differ, "the terms name other shares than those that were signed"),
  };
};

struct PublishedProduct {
  ProductId product;
  InstitutionId publisher;
  std::string publisher_name;
  std::vector<PublishedVersion> versions;

  FIELDS(PublishedProduct){
      FIELD(product, "its id"),
      FIELD(publisher, "the insurer"),
      FIELD(publisher_name, at_most(128), "its name"),
      FIELD(versions, at_most(kVersionsListed), "the newest first"),
  };
};

struct PublishedProducts {
  std::vector<PublishedProduct> products;
  std::optional<ProductId> next;

  FIELDS(PublishedProducts){
      FIELD(products, at_most(api::kPageMax), "in the order of their ids"),
      FIELD(next, "for `after`; null at the end"),
  };
};

struct ProductValues {
  contracts::BothLanguages name;
  std::string from;
  std::string to;
  contracts::CoverBasis cover_basis{};
  contracts::ClaimAuthorization authorization{};
  std::vector<contracts::PremiumSource> premium_sources;
  std::uint16_t waiting_days = 0;
  std::uint64_t total_limit = 0;
  std::vector<contracts::DeductibleGroup> groups;
  std::vector<contracts::Liability> liabilities;
  std::vector<contracts::CodeRange> excluded_diagnoses;

  FIELDS(ProductValues){
      FIELD(name, "for people"),
      FIELD(from, at_most(16), "first day on which cover may start"),
      FIELD(to, at_most(16), "last one"),
      FIELD(cover_basis, "which date must be covered"),
      FIELD(authorization, "consent per claim or standing"),
      FIELD(premium_sources, at_most(3), "how premiums may be paid"),
      FIELD(waiting_days, "from the first day of a policy"),
      FIELD(total_limit, "of a policy year, minor units"),
      FIELD(groups, at_most(16), "deductibles and tiers"),
      FIELD(liabilities, at_most(32), "by number"),
      FIELD(excluded_diagnoses, at_most(256), "a person decides on a bill with one of these"),
  };
};

struct BenefitTerms {
  std::uint16_t liability = 0;
  contracts::BenefitUnit per{};
  std::uint64_t amount_fen = 0;
  std::uint16_t days_of_stay = 0;

  FIELDS(BenefitTerms){
      FIELD(liability, "its number"),
      FIELD(per, "each day in hospital, or once a year"),
      FIELD(amount_fen, "the fixed sum"),
      FIELD(days_of_stay, "the most days of one stay; 0 = no limit"),
  };
};

struct ProductTerms {
  std::string file;
  ProductValues values;
  std::optional<std::uint64_t> person_above_fen;
  std::uint64_t items_tolerance_fen = 0;
  contracts::PublicSettlementRule public_settlement{};
  std::vector<CoveredKinds> kinds;
  bool order_free = false;
  std::vector<PayoutCurve> curves;
  std::vector<ClassTerms> classes;
  std::vector<BenefitTerms> benefits;

  FIELDS(ProductTerms){
      FIELD(file, at_most(kProductTextMax), "the text of the product's file"),
      FIELD(values, "its main values, with integers in place of decimal texts"),
      FIELD(person_above_fen, "two persons decide on a payout above it"),
      FIELD(items_tolerance_fen, "by how much items and total of an invoice may differ"),
      FIELD(public_settlement, "confirmed: a person decides unless a bureau signed the bill"),
      FIELD(kinds, at_most(32), "of bills that each liability covers, in their order"),
      FIELD(order_free, "whether the year's sum is independent of the order of bills"),
      FIELD(curves, at_most(32), "of each liability that pays expenses"),
      FIELD(classes, at_most(32), "adult and minor if the product names none"),
      FIELD(benefits, at_most(32), "of the liabilities that pay a fixed sum"),
  };
};

struct ShownProduct {
  PublishedProduct published;
  std::uint32_t version = 0;
  std::optional<ProductTerms> terms;

  FIELDS(ShownProduct){
      FIELD(published, "as in the list"),
      FIELD(version, "of the terms"),
      FIELD(terms, "null for a product without content"),
  };
};

struct TriedStay {
  std::string stay;
  contracts::Outcome outcome{};
  std::uint64_t billed_fen = 0;
  std::uint64_t covered_fen = 0;
  std::uint64_t payable_fen = 0;
  std::string explanation_zh;
  std::string explanation_en;

  FIELDS(TriedStay){
      FIELD(stay, at_most(256), "its number"),
      FIELD(outcome, "of the engine"),
      FIELD(billed_fen, "sum of its invoices"),
      FIELD(covered_fen, "the part that counts for deductibles and tiers"),
      FIELD(payable_fen, "after the earlier stays of the file"),
      FIELD(explanation_zh, at_most(kProductTextMax), "as in the letter"),
      FIELD(explanation_en, at_most(kProductTextMax), "the same in English"),
  };
};

struct FileFault {
  std::string of;
  std::string message;

  FIELDS(FileFault){
      FIELD(of, at_most(8), "file or bill"),
      FIELD(message, at_most(4096), "with the place"),
  };
};

struct CheckedProduct {
  std::vector<FileFault> errors;
  std::string content_base64;
  std::optional<ProductTerms> terms;
  std::vector<TriedStay> stays;

  FIELDS(CheckedProduct){
      FIELD(errors, at_most(kTrialStaysMax), "the first of the file, or those of the bill"),
      FIELD(content_base64, at_most(kProductTextMax), "for POST /v1/products; empty if wrong"),
      FIELD(terms, "null if the file is wrong"),
      FIELD(stays, at_most(kTrialStaysMax), "of the bill, in one policy year for each person"),
  };
};

ProductTerms terms_of(const Product& product) {
  const ProductValues values{product.name,
                             contracts::civil_date_text(product.from_day),
                             contracts::civil_date_text(product.to_day),
                             product.cover_basis,
                             product.authorization,
                             product.premium_sources,
                             product.waiting_days,
                             product.total_limit,
                             product.groups,
                             product.liabilities,
                             product.excluded_diagnoses};
  std::vector<CoveredKinds> kinds;
  std::vector<BenefitTerms> benefits;
  for (const auto& liability : product.liabilities) {
    kinds.push_back({liability.reports});
    if (const auto& benefit = liability.terms.benefit) {
      benefits.push_back({liability.id, benefit->per, benefit->amount, benefit->days_of_stay});
    }
  }
  return {input::write_product_json(product),
          values,
          product.additions.person_above,
          product.settlement.items_tolerance,
          product.settlement.public_settlement,
          kinds,
          contracts::is_order_free(product),
          payout_curves(product),
          class_terms(product),
          benefits};
}

PublishedProduct published_product(const ApiCall& call, const ProductId& id) {
  const ledger::StateReader& state = call.services.state();
  std::uint32_t version = 0;
  while (contracts::find_product(state, id, version + 1)) ++version;
  PublishedProduct out{id, {}, {}, {}};
  for (; version > 0 && out.versions.size() < kVersionsListed; --version) {
    const auto row = contracts::find_product(state, id, version);
    const auto content = call.node.contents.product(row->content);
    out.publisher = row->insurer;
    out.versions.push_back({version, content ? std::optional(content->name) : std::nullopt,
                            contracts::civil_date_text(row->from_day),
                            contracts::civil_date_text(row->to_day), row->content,
                            row->registered_at, row->premium_sources});
    PublishedVersion& listed = out.versions.back();
    for (const contracts::Sharer& one : row->sharers) {
      listed.sharers.push_back(
          {one.institution, institution_name(state, one.institution), one.share});
    }
    listed.sharers_differ = content && !has_same_sharers(call.services, *content, row->sharers);
  }
  out.publisher_name = institution_name(state, out.publisher);
  return out;
}

Result<PublishedProducts> list_products(const ApiCall& call) {
  TRY(const std::size_t limit, api::query_limit(call.http));
  TRY(ProductId last, api::query_after<ProductId>(call.http));
  const Bytes prefix = contracts::keys::products();
  PublishedProducts out;
  while (true) {
    const auto rows =
        call.services.state().scan(prefix, contracts::keys::product(last, UINT32_MAX), 1);
    if (rows.empty()) return out;
    if (out.products.size() == limit) break;
    last = ProductId::from(BytesView(rows.front().key).subspan(prefix.size(), ProductId::kSize));
    out.products.push_back(published_product(call, last));
  }
  out.next = last;
  return out;
}

Result<ShownProduct> show_product(const ApiCall& call) {
  TRY(const ProductId id, api::id_from<ProductId>(call.path[2], "the product"));
  ShownProduct out{published_product(call, id), 0, {}};
  if (out.published.versions.empty()) return fail(Errc::not_found, "no such product");
  const std::uint32_t newest = out.published.versions.front().version;
  TRY(const std::uint64_t version, api::query_number(call.http, "version", newest));
  if (version == 0 || version > newest) {
    return fail(Errc::not_found, "the product has the versions 1 to " + std::to_string(newest));
  }
  out.version = static_cast<std::uint32_t>(version);
  const Hash content = contracts::find_product(call.services.state(), id, out.version)->content;
  if (content.is_zero()) return out;
  if (!call.node.contents.contains(content)) {
    return fail(Errc::not_found, "this node has not got the terms from their publisher yet");
  }
  TRY(const Product product, call.node.contents.product(content));
  out.terms = terms_of(product);
  return out;
}

/// The policy covers the product's days in its first class, and no other insurer has paid. A bill
/// with a settlement number counts as confirmed by the bureau.
Result<void> try_bill(const ApiCall& call, const input::ProductFile& upload, BytesView bill,
                      CheckedProduct& out) {
  const Services& services = call.services;
  const Product& product = upload.product;
  TRY(const auto lists, pricing::lists_of_upload(call, upload));
  const ledger::Genesis& genesis = services.genesis;
  TRY(const fhir::DischargeFile file,
      fhir::read_discharges(as_text(bill), {.person_id_systems = genesis.person_id_systems,
                                            .currency = product.currency,
                                            .minor_digits = product.minor_digits,
                                            .utc_offset_minutes = genesis.utc_offset_minutes}));
  const std::size_t count = file.discharges.size() + file.skipped.size();
  if (count == 0 || count > kTrialStaysMax) {
    return api::bad_body("a sample has 1 to 100 finished stays, this one " + std::to_string(count));
  }
  for (const auto& stay : file.skipped) {
    out.errors.push_back({"bill", stay.encounter_number + ": " + stay.error.context});
  }
  pricing::TriedYears years(genesis.person_id_systems);
  for (const fhir::Discharge& discharge : file.discharges) {
    const auto& payload = discharge.payload;
    contracts::DecisionInput facts{.product = product,
                                   .policy = {product.from_day, product.to_day},
                                   .accumulators = {},
                                   .payload = payload,
                                   .supplements = {},
                                   .invoices = {},
                                   .ruling = {},
                                   .engine = contracts::kEngineVersionMax};
    facts.settlement.is_confirmed = !payload.details.settlement_number.empty();
    facts.settlement.terms.premium_class = product.classes().front().id;
    facts.settlement.terms.lists = lists;
    for (const auto& invoice : payload.invoices) {
      const auto balance = contracts::initial_balance(invoice);
      facts.invoices.push_back({balance ? *balance : 0});
    }
    const contracts::Decision decision = years.decide(facts);
    std::uint64_t covered = 0;
    for (const auto& line : decision.lines) {
      if (line.invoice != contracts::kNoInvoice)
        covered += line.expense_after - line.expense_before;
    }
    out.stays.push_back({payload.encounter_number, decision.outcome, decision.billed, covered,
                         decision.payable,
                         contracts::explain(product, payload, decision, Language::zh),
                         contracts::explain(product, payload, decision, Language::en)});
  }
  return ok();
}

Result<input::ProductFile> publishable_product(const ApiCall& call, BytesView text) {
  TRY(input::ProductFile file, pricing::read_product_upload(text, call.body));
  // The lists that came with it will be published with it.
  Product rest = file.product;
  for (contracts::Liability& liability : rest.liabilities) {
    contracts::LiabilityTerms& terms = liability.terms;
    for (CatalogId* id :
         {&terms.diagnosis_list, &terms.reporters, &terms.prescribers, &terms.items}) {
      if (std::ranges::count(file.lists, *id, &input::ListFile::id) > 0) *id = {};
    }
  }
  TRY(check_fits_chain(call.services, rest));
  return file;
}

Result<CheckedProduct> check_product_file(const ApiCall& call) {
  TRY(const Bytes text, api::base64_member(call.body, "file_base64"));
  CheckedProduct out;
  const auto file = publishable_product(call, text);
  if (!file) {
    out.errors.push_back({"file", file.error().context});
    return out;
  }
  out.content_base64 = crypto::base64_encode(contracts::encode_product(file->product));
  out.terms = terms_of(file->product);
  if (!call.body.contains("bill_base64")) return out;
  TRY(const Bytes bill, api::base64_member(call.body, "bill_base64"));
  if (const auto tried = try_bill(call, *file, bill, out); !tried) {
    out.errors.push_back({"bill", tried.error().context});
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> product_terms_routes() {
  return {
      {.method = "GET",
       .path = "/v1/products",
       /// Each product has its newest 100 versions.
       .summary = "The products of all insurers with their versions.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters = {{"limit", Field::count}, {"after"}},
       .in_upgrade_mode = true,
       .answer = api::members_of<PublishedProducts>(),
       .handler = api::answer(list_products)},
      {.method = "POST",
       .path = "/v1/products/check",
       /// `lists` has each list file that the product names. `bill_base64` is a FHIR bundle of up
       /// to 100 stays, computed for the first class and without a code map.
       .summary = "Checks a product's file and tries it on a sample bill. Stores nothing.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .members = {required({"file_base64"}), pricing::lists_field(), {"bill_base64"}},
       .answer = api::members_of<CheckedProduct>(),
       .handler = api::answer(check_product_file)},
      {.method = "GET",
       .path = "/v1/products/*",
       /// `terms.file` is the text of the product file. `curves` give the payout by expense for
       /// each liability that pays expenses.
       .summary = "The terms of a product with its payout curves.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .parameters = {{"version", Field::count}},
       .in_upgrade_mode = true,
       .answer = api::members_of<ShownProduct>(),
       .handler = api::answer(show_product)},
  };
}

}  // namespace baolian::node
