// Published products, and the check of a product's file before it is published.
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/calendar.h"
#include "crypto/base64.h"
#include "formats/fhir/fhir.h"
#include "formats/input/product_json.h"
#include "node/claims/common/co_insurers.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/common/publishable.h"
#include "node/consortium/administration/product_terms_api.h"
#include "node/consortium/administration/routes.h"
#include "node/insurance/pricing/payout_curve.h"
#include "node/insurance/pricing/product_upload.h"
#include "node/insurance/pricing/tried_years.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node {
namespace {

using contracts::Language;
using contracts::Product;

constexpr std::uint32_t kVersionsListed = 100;
constexpr std::uint32_t kTrialStaysMax = 100;

v1::ProductTerms terms_of(const Product& product) {
  const v1::ProductValues values{product.name,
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
  std::vector<v1::CoveredKinds> kinds;
  std::vector<v1::BenefitTerms> benefits;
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

v1::PublishedProduct published_product(const ApiCall& call, const ProductId& id) {
  const ledger::StateReader& state = call.services.state();
  std::uint32_t version = 0;
  while (contracts::find_product(state, id, version + 1)) ++version;
  v1::PublishedProduct out{id, {}, {}, {}};
  for (; version > 0 && out.versions.size() < kVersionsListed; --version) {
    const auto row = contracts::find_product(state, id, version);
    const auto content = call.node.contents.product(row->content);
    out.publisher = row->insurer;
    out.versions.push_back({version, content ? std::optional(content->name) : std::nullopt,
                            contracts::civil_date_text(row->from_day),
                            contracts::civil_date_text(row->to_day), row->content,
                            row->registered_at, row->premium_sources});
    v1::PublishedVersion& listed = out.versions.back();
    if (!content && row->sharers.empty()) continue;
    const auto sharers = co_insurers(call.services, call.node.contents, id, version);
    std::vector<contracts::Sharer> shares;
    for (const CoInsurer& one : sharers ? *sharers : std::vector<CoInsurer>()) {
      listed.sharers.push_back({one.institution, one.name, one.share, one.has_approved});
      shares.push_back({one.institution, one.share});
    }
    const bool is_on_chain = !row->sharers.empty() || !is_shared_by_files(*content);
    const auto changes = changes_shares(call.services, call.node.contents, id, version, shares);
    listed.sharers_differ =
        !sharers || (changes && *changes) ||
        (content && is_on_chain && !has_same_sharers(call.services, *content, shares));
  }
  out.publisher_name = institution_name(state, out.publisher);
  return out;
}

Result<v1::ListProducts::Out> list_products(const ApiCall& call, const v1::ListProducts::In& in) {
  const std::size_t limit = std::min(in.limit.value_or(api::kPageMax), api::kPageMax);
  ProductId last = in.after;
  const Bytes prefix = contracts::keys::products();
  v1::ListProducts::Out out;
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

Result<v1::ShowProduct::Out> show_product(const ApiCall& call, const v1::ShowProduct::In& in) {
  const ProductId& id = in.product;
  v1::ShowProduct::Out out{published_product(call, id), 0, {}};
  if (out.published.versions.empty()) return fail(Errc::not_found, "no such product");
  const std::uint32_t newest = out.published.versions.front().version;
  const std::uint64_t version = in.version.value_or(newest);
  if (version > newest) {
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
                      v1::CheckProduct::Out& out) {
  const Services& services = call.services;
  const Product& product = upload.product;
  TRY(const auto lists, pricing::lists_of_upload(call, upload));
  const ledger::Genesis& genesis = services.genesis;
  TRY(fhir::DischargeFile file,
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
  std::ranges::stable_sort(file.discharges, {}, [](const fhir::Discharge& one) {
    return contracts::order_of(one.payload, {});
  });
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

Result<input::ProductFile> publishable_product(const ApiCall& call, BytesView text,
                                               const std::vector<v1::UploadedFile>& lists) {
  TRY(input::ProductFile file, pricing::read_product_upload(text, lists));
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

Result<v1::CheckProduct::Out> check_product_file(const ApiCall& call,
                                                 const v1::CheckProduct::In& in) {
  TRY(const Bytes text, api::base64_bytes(in.file_base64, "file_base64"));
  v1::CheckProduct::Out out;
  const auto file = publishable_product(call, text, in.lists);
  if (!file) {
    out.errors.push_back({"file", file.error().context});
    return out;
  }
  out.content_base64 = crypto::base64_encode(contracts::encode_product(file->product));
  out.terms = terms_of(file->product);
  if (!in.bill_base64) return out;
  TRY(const Bytes bill, api::base64_bytes(*in.bill_base64, "bill_base64"));
  if (const auto tried = try_bill(call, *file, bill, out); !tried) {
    out.errors.push_back({"bill", tried.error().context});
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> product_terms_routes() {
  return {
      v1::route<v1::ListProducts>(list_products),
      v1::route<v1::CheckProduct>(check_product_file),
      v1::route<v1::ShowProduct>(show_product),
  };
}

}  // namespace baolian::node
