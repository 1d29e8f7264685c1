#include "node/insurance/pricing/simulation_routes.h"

#include <algorithm>
#include <memory>
#include <mutex>

#include "formats/fhir/json_tree.h"
#include "node/insurance/pricing/bill_reader.h"
#include "node/insurance/pricing/product_upload.h"
#include "node/insurance/pricing/simulation.h"
#include "node/insurance/pricing/simulation_api.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/scheduling/freed_memory.h"

namespace baolian::node::pricing {
namespace {

// The node has other work, so it runs one small simulation at a time, on one thread.
constexpr std::size_t kUploadedProductsMax = 2;
constexpr std::size_t kUploadedFilesMax = 1'000;
constexpr std::size_t kUploadedBytesMax = std::size_t{16} << 20;
constexpr std::size_t kUploadedNameBytesMax = 1024;
constexpr std::size_t kUploadedBillsMax = 100'000;
constexpr std::size_t kSimulatedDecisionsMax = 400'000;

Result<Plan> requested_plan(const ApiCall& call, const v1::SimulateProducts::In& in) {
  if (in.products.empty() || in.products.size() > kUploadedProductsMax) {
    return api::bad_body("'products' must have one or two products");
  }
  std::vector<Design> designs;
  for (const v1::SimulateProducts::Upload& one : in.products) {
    const std::string place = "products[" + std::to_string(designs.size()) + "]";
    TRY(const Bytes text, fhir::with_place(place, uploaded_bytes(one.file_base64)));
    TRY(const input::ProductFile file,
        fhir::with_place(place, read_product_upload(text, one.lists)));
    TRY(auto lists, fhir::with_place(place, lists_of_upload(call, file)));
    designs.push_back({file.product, std::move(lists)});
  }
  return make_plan(std::move(designs), {in.insured, in.weight, in.growth, in.changes});
}

Result<Bills> uploaded_bills(const ApiCall& call, const v1::SimulateProducts::In& in,
                             const Plan& plan) {
  const contracts::Product& product = plan.designs.front().product;
  const ledger::Genesis& genesis = call.services.genesis;
  BillReader reader({.person_id_systems = genesis.person_id_systems,
                     .currency = product.currency,
                     .minor_digits = product.minor_digits,
                     .utc_offset_minutes = genesis.utc_offset_minutes},
                    Workers(), {in.table.columns, in.table.rows, in.table.sheet, in.table.encoding},
                    std::min(kUploadedBillsMax, kSimulatedDecisionsMax / plan.designs.size()));
  std::size_t bytes = 0;
  for (const v1::UploadedFile& one : in.bills) {
    if (!one.name) return api::bad_body("'name' must be a text");
    const std::string& name = *one.name;
    if (name.size() > kUploadedNameBytesMax) return api::bad_body("a file's 'name' is too long");
    TRY(const Bytes file, uploaded_bytes(one.file_base64));
    bytes += file.size();
    if (in.bills.size() > kUploadedFilesMax || bytes > kUploadedBytesMax) {
      return fail(Errc::limit_exceeded,
                  "a node takes at most 1,000 files and 16 MiB of bills; use the command baolian "
                  "product simulate");
    }
    TRY(reader.add_bytes(name, as_text(file)));
  }
  return std::move(reader).finish();
}

Result<Report> simulate_upload(const ApiCall& call, const v1::SimulateProducts::In& in) {
  TRY(const Plan plan, requested_plan(call, in));
  return_freed_memory(call.http.body.size());
  TRY(const Bills bills, uploaded_bills(call, in, plan));
  return simulate(plan, bills, Workers());
}

}  // namespace

std::vector<ApiRoute> simulation_routes() {
  const auto running = std::make_shared<std::mutex>();
  const auto handler = [running](const ApiCall& call,
                                 const v1::SimulateProducts::In& in) -> Result<Report> {
    if (!api::is_own_kind(call.services, ledger::InstitutionKind::insurer)) {
      return fail(Errc::not_authorized, "only an insurer's node simulates products");
    }
    const std::unique_lock lock(*running, std::try_to_lock);
    if (!lock) return fail(Errc::busy, "this node is running another simulation");
    return simulate_upload(call, in);
  };
  return {v1::route<v1::SimulateProducts>(handler)};
}

}  // namespace baolian::node::pricing
