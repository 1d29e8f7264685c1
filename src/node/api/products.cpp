
#include <memory>
#include <mutex>

#include "contracts/adjudication/product.h"
#include "contracts/policies/state.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "node/api/api_json.h"
#include "node/api/resources.h"
#include "node/claims/public_contents.h"
#include "node/claims/publishable.h"

namespace baolian::node {

using api::json;
namespace keys = contracts::keys;

namespace {

/// The check for double enrolment compares product ids, so under two ids one bill would be paid
/// twice.
Result<void> check_published_once(const Services& services,
                                  const contracts::ProductRegister& next) {
  std::string earlier;
  const Bytes prefix = keys::products();
  ledger::find_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
    const auto product = decode<contracts::ProductState>(row.value);
    const auto id = ProductId::from(BytesView(row.key).subspan(prefix.size(), ProductId::kSize));
    const bool is_same = product && product->insurer == services.self &&
                         product->content == next.content && id != next.product;
    if (is_same) earlier = id.hex();
    return is_same;
  });
  if (earlier.empty()) return ok();
  return fail(Errc::already_exists, "this insurer has published these terms as product " + earlier +
                                        ": enrol persons in that one, or change the terms");
}

/// Holds `publishing` from the check of the product until the chain has it.
Result<std::string> publish_product(std::mutex& publishing, const ApiCall& call) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const Bytes bytes, api::base64_member(call.body, "content_base64"));
  TRY(const contracts::Product product, contracts::decode_product(bytes));
  TRY(contracts::check_product(product));
  TRY(check_fits_chain(call.services, product));
  contracts::ProductRegister content;
  TRY(content.product, api::id_or(call.body, "product", crypto::random_id<ProductId>()));
  TRY(const std::uint64_t version, api::number_or(call.body, "version", 1, 1, UINT32_MAX));
  content.product_version = static_cast<std::uint32_t>(version);
  content.insurer = call.services.self;
  // The chain's copy of these fields must match the product's content.
  content.cover_basis = product.cover_basis;
  content.authorization = product.authorization;
  content.payer_rank = product.payer_rank;
  content.premium_sources = product.premium_sources;
  content.from_day = product.from_day;
  content.to_day = product.to_day;
  TRY(content.content, call.node.contents.put(bytes));
  const std::lock_guard lock(publishing);
  TRY(const auto before, api::written_before<contracts::ProductRegister>(call.services, id));
  if (!before) TRY(check_published_once(call.services, content));
  TRY(const auto written, api::write_once(call.services, content, id));
  json out = api::write_fields(written, watch.ms());
  out["product"] = written.content.product.hex();
  out["version"] = written.content.product_version;
  out["content"] = written.content.content.hex();
  return out.dump();
}

Result<std::string> register_product(const std::shared_ptr<std::mutex>& publishing,
                                     const ApiCall& call) {
  const Stopwatch watch;
  if (call.body.contains("content_base64")) return publish_product(*publishing, call);
  contracts::ProductRegister content;
  content.product = crypto::random_id<ProductId>();
  content.insurer = call.services.self;
  TRY(content.cover_basis, api::one_of<contracts::CoverBasis>(
                               api::text_or(call.body, "cover_basis", "discharge"), "cover_basis"));
  TRY(const bool per_claim, api::flag_or(call.body, "per_claim_authorization", false));
  content.authorization = per_claim ? contracts::ClaimAuthorization::per_claim
                                    : contracts::ClaimAuthorization::standing;
  TRY(const std::uint64_t rank, api::number_or(call.body, "payer_rank", 10, 0, 1000));
  content.payer_rank = static_cast<std::uint16_t>(rank);
  TRY(content.premium_sources,
      api::enum_set<contracts::PremiumSource>(call.body, "premium_sources"));
  TRY(content.from_day, api::civil_day_or(call.body, "from", std::nullopt));
  TRY(content.to_day, api::civil_day_or(call.body, "to", std::nullopt));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto written, api::write_once(call.services, content, id));
  json out = api::write_fields(written, watch.ms());
  out["product"] = written.content.product.hex();
  return out.dump();
}

Result<std::string> publish_catalog(const ApiCall& call) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const Bytes bytes, api::base64_member(call.body, "content_base64"));
  TRY(const contracts::CodeMap map, decode<contracts::CodeMap>(bytes));
  TRY(contracts::check_code_map(map));
  contracts::CatalogPublish content;
  TRY(content.catalog, api::id_or(call.body, "catalog", crypto::random_id<CatalogId>()));
  TRY(const std::uint64_t version, api::number_or(call.body, "version", 1, 1, UINT32_MAX));
  content.catalog_version = static_cast<std::uint32_t>(version);
  TRY(content.content, call.node.contents.put(bytes));
  TRY(const auto written, api::write_once(call.services, content, id));
  json out = api::write_fields(written, watch.ms());
  out["catalog"] = written.content.catalog.hex();
  out["version"] = written.content.catalog_version;
  out["content"] = written.content.content.hex();
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> product_routes() {
  return {
      {.method = "POST",
       .path = "/v1/products",
       .summary = "Publishes an insurance product.",
       .roles = {Role::claims_adjuster, Role::data_officer},
       .members = {{"content_base64"},
                   {"product"},
                   {"version", Field::number},
                   {"content_hash"},
                   {"cover_basis"},
                   {"per_claim_authorization", Field::flag},
                   {"payer_rank", Field::number},
                   {"premium_sources", Field::texts},
                   {"from"},
                   {"to"}},
       .answer = "...Written product version?:int content?",
       .handler = std::bind_front(register_product, std::make_shared<std::mutex>())},
      {.method = "POST",
       .path = "/v1/catalog",
       .summary = "Publishes a code map.",
       .roles = {Role::compliance, Role::data_officer},
       .members = {required({"content_base64"}), {"catalog"}, {"version", Field::number}},
       .answer = "...Written catalog version:int content",
       .handler = publish_catalog},
  };
}

}  // namespace baolian::node
