#include "node/regions/bureau/directory_api.h"

#include "core/clock.h"
#include "crypto/random.h"
#include "node/claims/common/term_facts.h"
#include "node/insurance/products/public_files.h"
#include "node/regions/protocol/directory.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node::regions {
namespace {

/// Validators would accept the file of another institution, but no node would use it.
Result<void> check_directory_publisher(const ApiCall& call) {
  const Services& services = call.services;
  const InstitutionId bureau = directory_publisher(services);
  if (bureau.is_zero()) {
    return fail(Errc::not_authorized,
                "a bureau publishes the directory of regions, and this chain has none");
  }
  if (bureau == services.self && call.member.member.kind == ledger::MemberKind::person) return ok();
  return fail(Errc::not_authorized, "only a person of the bureau " +
                                        institution_name(services.state(), bureau) +
                                        " publishes the directory of regions");
}

/// The first id is random, since another institution could take one that it can foresee.
CatalogId own_directory_id(const ApiCall& call) {
  auto out = crypto::random_id<CatalogId>();
  for (const auto& one :
       public_files(call.services.state(), call.node.contents, "regions", call.services.self)) {
    if (one.is_here) out = one.id;
  }
  return out;
}

Result<v1::PublishRegions::Out> publish_directory(const ApiCall& call,
                                                  const v1::PublishRegions::In& in) {
  using Out = v1::PublishRegions::Out;
  const Stopwatch watch;
  TRY(check_directory_publisher(call));
  TRY(const Bytes bytes, v1::bytes_of_base64(in.file_base64, "file_base64"));
  contracts::PublicFile file{{}, "regions", std::string(as_text(bytes))};
  if (file.text.starts_with("\xEF\xBB\xBF")) file.text.erase(0, 3);  // Windows editors write it
  TRY(read_directory(file.text));
  TRY(const RequestId request, api::request_id(call, call.body));
  TRY(auto written, api::written_before<contracts::CatalogPublish>(call.services, request));
  if (!written) {
    const CatalogId id = own_directory_id(call);
    const auto versions = catalog_versions(call.services.state(), id);
    TRY(const auto next,
        file_publication(id, file, static_cast<std::uint32_t>(versions.size() + 1)));
    TRY(call.node.contents.put(encode(file)));
    // The chain may name a later file that this node has lost, and that can be a directory too.
    Hash last;
    for (const auto& one :
         public_files(call.services.state(), call.node.contents, file.type, call.services.self)) {
      last = one.id == id ? one.content : Hash{};
    }
    if (last == next.content) return Out{{}, id, versions.size(), next.content, true};
    TRY(written, api::write_once(call.services, next, request));
  }
  v1::WriteReceipt receipt = v1::receipt_of(written->outcome, watch.ms());
  if (written->repeated) receipt.repeated = true;
  const contracts::CatalogPublish& sent = written->content;
  return Out{receipt, sent.catalog, sent.catalog_version, sent.content};
}

}  // namespace

std::vector<ApiRoute> directory_routes() {
  return {v1::route<v1::PublishRegions>(publish_directory)};
}

}  // namespace baolian::node::regions
