
#include <algorithm>
#include <memory>
#include <mutex>
#include <tuple>

#include "contracts/adjudication/product.h"
#include "contracts/adjudication/terms.h"
#include "contracts/policies/state.h"
#include "core/clock.h"
#include "crypto/base64.h"
#include "crypto/random.h"
#include "formats/input/list_json.h"
#include "formats/input/product_json.h"
#include "node/claims/common/co_insurers.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/common/publishable.h"
#include "node/claims/common/term_facts.h"
#include "node/insurance/products/products_api.h"
#include "node/insurance/products/public_files.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/mesh/known_formats.h"

namespace baolian::node {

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

/// The file travels to each sharer and back.
constexpr std::uint64_t kSharerSignatureMs = 7ULL * 24 * 3600 * 1000;

/// `fallback` if the input is missing or empty.
template <typename Id>
Result<Id> given_id_or(const std::optional<std::string>& hex, const char* name,
                       const Id& fallback) {
  return api::id_or(v1::object_with(name, hex), name, fallback);
}

struct Publication {
  Bytes bytes;
  contracts::Product product;
  contracts::ProductRegister registration;
  std::vector<contracts::Sharer> sharers;  ///< also if the registration cannot name them
};

/// A sharer's node derives the registration from the content as the lead insurer's does, so a
/// signature fits only the terms that its signer saw.
Result<Publication> read_publication(const ApiCall& call, std::string_view content_base64,
                                     const v1::PublicationChoices& choices,
                                     const InstitutionId& lead) {
  Publication out;
  TRY(out.bytes, api::base64_bytes(content_base64, "content_base64"));
  TRY(out.product, contracts::decode_product(out.bytes));
  const contracts::Product& product = out.product;
  TRY(contracts::check_product(product));
  TRY(check_fits_chain(call.services, product));
  contracts::ProductRegister& content = out.registration;
  TRY(content.product, given_id_or(choices.product, "product", crypto::random_id<ProductId>()));
  TRY(const std::uint64_t version, v1::number_or(choices.version, "version", 1, 1, UINT32_MAX));
  content.product_version = static_cast<std::uint32_t>(version);
  content.insurer = lead;
  // The chain's copy of these fields must match the product's content.
  content.cover_basis = product.cover_basis;
  content.authorization = product.authorization;
  content.payer_rank = product.payer_rank;
  content.premium_sources = product.premium_sources;
  content.from_day = product.from_day;
  content.to_day = product.to_day;
  TRY(out.sharers, named_sharers(call.services, product, lead));
  if (!is_shared_by_files(product)) content.sharers = out.sharers;
  content.content = public_hash(out.bytes);
  return out;
}

/// The first publisher of a list owns its id, and each later version changes the cover of existing
/// policies.
Result<void> check_list_keepers(const ApiCall& call, const Publication& publication) {
  const ledger::StateReader& state = call.services.state();
  for (const CatalogId& id : publication.product.lists()) {
    const auto first = ledger::read_as<contracts::CatalogState>(state, keys::catalog(id, 1));
    if (!first || first->publisher == call.services.self ||
        std::ranges::count(publication.sharers, first->publisher, &contracts::Sharer::institution) >
            0) {
      continue;
    }
    const auto keeper = contracts::find_institution(state, first->publisher);
    if (!keeper || !keeper->is(ledger::InstitutionKind::insurer)) continue;
    return fail(Errc::bad_argument,
                "the list " + id.hex() + " is kept by another insurer, " + keeper->name +
                    ", which could change what this product covers. For a list of your own, give "
                    "its file another \"publisher\" and no \"id\". To accept that one, use "
                    "'baolian product publish --foreign-lists' ('foreign_lists' in a request)");
  }
  return ok();
}

/// Two policies in a row share a stay rightly only if they look at the same day of it.
Result<void> check_cover_basis(const ApiCall& call, const contracts::ProductRegister& next) {
  const auto earlier =
      contracts::find_product(call.services.state(), next.product, next.product_version - 1);
  if (!earlier || earlier->cover_basis == next.cover_basis) return ok();
  return fail(Errc::bad_argument,
              "cover_basis: version " + std::to_string(next.product_version - 1) + " has '" +
                  std::string(enum_name(earlier->cover_basis)) + "', and this one has '" +
                  std::string(enum_name(next.cover_basis)) +
                  "'. A stay across a renewal would be paid by neither policy, or by both. Keep "
                  "the basis, or use 'baolian product publish --change-cover-basis' "
                  "('change_cover_basis' in a request)");
}

Result<void> check_terms_chosen(const ApiCall& call, const Publication& publication,
                                const v1::PublicationChoices& choices) {
  if (!choices.foreign_lists) TRY(check_list_keepers(call, publication));
  if (!choices.change_cover_basis) TRY(check_cover_basis(call, publication.registration));
  return ok();
}

/// Validators check this only for the co-insurers that a registration names.
Result<void> check_shares_stay(const ApiCall& call, const ProductId& product, std::uint32_t version,
                               const std::vector<contracts::Sharer>& shares) {
  TRY(const bool changes,
      changes_shares(call.services, call.node.contents, product, version, shares));
  if (!changes) return ok();
  return refuse(Errc::rejected, contracts::Code::sharers_changed,
                "all versions of a product have the same co-insurers and shares; publish these "
                "terms as a new product");
}

Result<void> check_format(const Services& services, const contracts::Product& product) {
  return product.needs_format_4() ? check_all_read_format_4(services, "this product") : ok();
}

/// The chain would refuse it too, but without naming the sharer.
Result<void> check_sharers_signed(const Services& services,
                                  const contracts::ProductRegister& content,
                                  const std::vector<ledger::Cosignature>& signatures) {
  std::string missing;
  for (const contracts::Sharer& sharer : content.sharers) {
    const auto is_of_sharer = [&](const ledger::Cosignature& one) {
      const auto member = member_of_key(services.state(), one.key);
      return member && member->institution == sharer.institution;
    };
    if (std::ranges::any_of(signatures, is_of_sharer)) continue;
    missing +=
        (missing.empty() ? "" : ", ") + institution_name(services.state(), sharer.institution);
  }
  if (missing.empty()) return ok();
  return node::refuse(
      Errc::rejected, contracts::Code::sharer_signature_missing,
      missing + " must sign: baolian product publish --output FILE, then approve and send");
}

/// Holds `publishing` from the check of the product until the chain has it.
Result<v1::PublishProduct::Out> publish_product(std::mutex& publishing, const ApiCall& call,
                                                const v1::PublishProduct::In& in) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const Publication publication,
      read_publication(call, in.content_base64.value_or(""), in.choices, call.services.self));
  const contracts::ProductRegister& content = publication.registration;
  ledger::Operation operation = contracts::make_operation(content, id);
  TRY(operation.cosignatures, api::read_cosignatures(in.cosignatures));
  if (operation.cosignatures.size() > content.sharers.size()) {
    return api::bad_body("'cosignatures' has one signature of each co-insurer, and no other");
  }
  const std::lock_guard lock(publishing);
  TRY(auto written, api::written_before<contracts::ProductRegister>(call.services, id));
  if (!written) {
    TRY(check_format(call.services, publication.product));
    TRY(check_sharers_signed(call.services, content, operation.cosignatures));
    TRY(check_published_once(call.services, content));
    TRY(check_shares_stay(call, content.product, content.product_version, publication.sharers));
    // A shared product is checked before its sharers sign.
    if (content.sharers.empty()) TRY(check_terms_chosen(call, publication, in.choices));
    TRY(call.node.contents.put(publication.bytes));
    TRY(OperationOutcome outcome, api::send(call.services, std::move(operation)));
    written = {std::move(outcome), content, /*repeated=*/false};
  }
  v1::PublishProduct::Out out{.written = api::receipt_of(*written, watch.ms()),
                              .product = written->content.product,
                              .version = written->content.product_version,
                              .content = written->content.content};
  if (is_shared_by_files(publication.product)) out.awaits_approval = true;
  return out;
}

Result<v1::ShowRegistration::Out> show_registration(const ApiCall& call,
                                                    const v1::ShowRegistration::In& in) {
  const Services& services = call.services;
  TRY(const InstitutionId lead, given_id_or(in.institution, "institution", services.self));
  TRY(const Publication publication, read_publication(call, in.content_base64, in.choices, lead));
  const contracts::ProductRegister& content = publication.registration;
  if (is_shared_by_files(publication.product)) {
    return api::bad_body(
        "a product with more than four co-insurers needs no file: publish it, and each of them "
        "then approves it");
  }
  if (content.sharers.empty()) return api::bad_body("the product has no sharers: nobody signs it");
  if (lead == services.self) TRY(check_published_once(services, content));
  if (!in.institution) {
    TRY(check_format(services, publication.product));
    TRY(check_terms_chosen(call, publication, in.choices));
  }
  std::vector<v1::ShowRegistration::Sharer> sharers;
  std::optional<std::uint32_t> own_share;
  for (const contracts::Sharer& one : content.sharers) {
    sharers.push_back(
        {one.institution, institution_name(services.state(), one.institution), one.share});
    if (one.institution == services.self) own_share = one.share;
  }
  if (!own_share && lead != services.self) {
    return api::bad_body("this institution is no co-insurer of the product");
  }
  const bool is_officer = call.member.has(Role::data_officer) || call.member.has(Role::compliance);
  return v1::ShowRegistration::Out{.institution = lead,
                                   .institution_name = institution_name(services.state(), lead),
                                   .product = content.product,
                                   .version = content.product_version,
                                   .content = content.content,
                                   .name = publication.product.name,
                                   .terms = input::write_product_json(publication.product),
                                   .sharers = std::move(sharers),
                                   .own_share = own_share,
                                   .may_sign = is_officer && own_share.has_value(),
                                   .registration_base64 = crypto::base64_encode(encode(content)),
                                   .signature_ms = kSharerSignatureMs};
}

/// The lead insurer's node may have skipped its checks, so they are made again.
Result<v1::ApproveProduct::Out> approve_product(const ApiCall& call,
                                                const v1::ApproveProduct::In& in) {
  const Stopwatch watch;
  const Services& services = call.services;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const std::uint64_t number, v1::number_or(in.version, "version", 1, 1, UINT32_MAX));
  const auto version = static_cast<std::uint32_t>(number);
  TRY(const auto all, co_insurers(services, call.node.contents, in.product, version));
  const auto own = std::ranges::find(all, services.self, &CoInsurer::institution);
  if (own == all.end()) return api::bad_body("this institution is no co-insurer of the product");
  v1::ApproveProduct::Out out{.product = in.product, .version = version, .share = own->share};
  TRY(const auto before, api::written_before<contracts::CatalogPublish>(services, id));
  if (own->has_approved && !before) return out;
  const auto registered = contracts::find_product(services.state(), in.product, version);
  TRY(const contracts::Product terms, call.node.contents.product(registered->content));
  TRY(const auto shares, named_sharers(services, terms, registered->insurer));
  TRY(check_shares_stay(call, in.product, version, shares));
  const contracts::PublicFile file = share_file(in.product, registered->content);
  TRY(const auto content, file_publication(crypto::random_id<CatalogId>(), file));
  TRY(api::log_action(services, call.member, "product approve", in.product.hex(),
                      "version " + std::to_string(version)));
  TRY(call.node.contents.put(encode(file)));
  TRY(const auto written, api::write_once(services, content, id));
  out.written = {api::receipt_of(written, watch.ms())};
  return out;
}

Result<v1::PublishProduct::Out> register_product(const std::shared_ptr<std::mutex>& publishing,
                                                 const ApiCall& call,
                                                 const v1::PublishProduct::In& in) {
  const Stopwatch watch;
  if (in.content_base64) return publish_product(*publishing, call, in);
  contracts::ProductRegister content;
  content.product = crypto::random_id<ProductId>();
  content.insurer = call.services.self;
  TRY(content.cover_basis,
      api::one_of<contracts::CoverBasis>(in.cover_basis.value_or("discharge"), "cover_basis"));
  content.authorization = in.per_claim_authorization ? contracts::ClaimAuthorization::per_claim
                                                     : contracts::ClaimAuthorization::standing;
  TRY(const std::uint64_t rank, v1::number_or(in.payer_rank, "payer_rank", 10, 0, 1000));
  content.payer_rank = static_cast<std::uint16_t>(rank);
  TRY(content.premium_sources,
      api::enum_set<contracts::PremiumSource>(
          api::json::object({{"premium_sources", in.premium_sources}}), "premium_sources"));
  TRY(content.from_day, v1::day_of(in.from, "from"));
  TRY(content.to_day, v1::day_of(in.to, "to"));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto written, api::write_once(call.services, content, id));
  return v1::PublishProduct::Out{.written = api::receipt_of(written, watch.ms()),
                                 .product = written.content.product};
}

/// An adjuster publishes products, and so their new lists. A later version changes the cover of
/// policies that exist.
Result<void> check_publisher(const ApiCall& call, const contracts::CatalogPublish& content) {
  const bool is_new_list =
      content.kind != contracts::CatalogKind::code_map && content.catalog_version == 1;
  if (is_new_list || call.member.has(Role::data_officer) || call.member.has(Role::compliance)) {
    return ok();
  }
  return fail(
      Errc::not_authorized,
      "a code map, or the next version of a list, needs the role data_officer or compliance");
}

/// Without a version, a list gets the next one, or the newest one if that has the same content.
Result<contracts::CatalogPublish> list_to_publish(const ApiCall& call,
                                                  const std::optional<std::string>& catalog,
                                                  const contracts::CodeList& list) {
  TRY(contracts::check_list(list));
  contracts::CatalogPublish out;
  out.kind = list.kind;
  out.content = contracts::list_content_hash(list);
  TRY(out.catalog, api::id_member<CatalogId>(v1::object_with("catalog", catalog), "catalog"));
  const auto versions = catalog_versions(call.services.state(), out.catalog);
  if (!versions.empty() && versions.back().publisher != call.services.self) {
    return fail(Errc::not_authorized,
                "the list with this id belongs to " +
                    institution_name(call.services.state(), versions.back().publisher) +
                    "; for one of your own, give its file another \"publisher\" or name");
  }
  const bool is_same = !versions.empty() && versions.back().content == out.content;
  out.catalog_version = static_cast<std::uint32_t>(versions.size() + (is_same ? 0 : 1));
  return out;
}

Result<contracts::CatalogPublish> catalog_to_publish(const ApiCall& call,
                                                     const std::optional<std::string>& catalog,
                                                     BytesView bytes) {
  if (const auto list = decode<contracts::CodeList>(bytes))
    return list_to_publish(call, catalog, *list);
  TRY(const contracts::CodeMap map, decode<contracts::CodeMap>(bytes));
  TRY(contracts::check_code_map(map));
  contracts::CatalogPublish out;
  TRY(out.catalog, given_id_or(catalog, "catalog", crypto::random_id<CatalogId>()));
  return out;
}

Result<v1::ShowCatalog::Out> show_catalog(const ApiCall& call, const v1::ShowCatalog::In& in) {
  const auto versions = catalog_versions(call.services.state(), in.catalog);
  if (versions.empty()) return fail(Errc::not_found, "no list or code map has this id");
  v1::ShowCatalog::Out out{
      .catalog = in.catalog,
      .kind = std::string(enum_name(versions[0].kind)),
      .publisher = versions[0].publisher,
      .publisher_name = institution_name(call.services.state(), versions[0].publisher)};
  for (std::size_t i = 0; i < versions.size(); ++i) {
    out.versions.push_back({i + 1, versions[i].content, versions[i].published_at});
  }
  return out;
}

Result<v1::CheckListFile::Out> check_list_file(const ApiCall& call,
                                               const v1::CheckListFile::In& in) {
  TRY(const Bytes bytes, api::base64_bytes(in.file_base64, "file_base64"));
  TRY(const input::ListFile file, input::read_list_json(as_text(bytes)));
  const Hash content = contracts::list_content_hash(file.list);
  const auto versions = catalog_versions(call.services.state(), file.id);
  return v1::CheckListFile::Out{
      .catalog = file.id,
      .name = file.list.name,
      .entries = file.list.entries.size(),
      .content_base64 = crypto::base64_encode(encode(file.list)),
      .is_published = std::ranges::contains(versions, content, &contracts::CatalogState::content)};
}

Result<v1::PublishCatalog::Out> publish_catalog(const ApiCall& call,
                                                const v1::PublishCatalog::In& in) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const Bytes bytes, api::base64_bytes(in.content_base64, "content_base64"));
  TRY(contracts::CatalogPublish content, catalog_to_publish(call, in.catalog, bytes));
  TRY(const std::uint64_t version,
      v1::number_or(in.version, "version", content.catalog_version, 1, UINT32_MAX));
  content.catalog_version = static_cast<std::uint32_t>(version);
  TRY(const auto before, api::written_before<contracts::CatalogPublish>(call.services, id));
  const auto stands = ledger::read_as<contracts::CatalogState>(
      call.services.state(), keys::catalog(content.catalog, content.catalog_version));
  if (!before && stands && stands->content == content.content) {
    return v1::PublishCatalog::Out{.catalog = content.catalog,
                                   .version = content.catalog_version,
                                   .content = content.content,
                                   .unchanged = true};
  }
  TRY(check_publisher(call, content));
  TRY(content.content, call.node.contents.put(bytes));
  TRY(const auto written, api::write_once(call.services, content, id));
  return v1::PublishCatalog::Out{.written = api::receipt_of(written, watch.ms()),
                                 .catalog = written.content.catalog,
                                 .version = written.content.catalog_version,
                                 .content = written.content.content};
}

}  // namespace

std::vector<ApiRoute> product_routes() {
  return {
      v1::route<v1::PublishProduct>(
          std::bind_front(register_product, std::make_shared<std::mutex>())),
      v1::route<v1::ShowRegistration>(show_registration),
      v1::route<v1::ApproveProduct>(approve_product),
      v1::route<v1::PublishCatalog>(publish_catalog),
      v1::route<v1::CheckListFile>(check_list_file),
      v1::route<v1::ShowCatalog>(show_catalog),
  };
}

}  // namespace baolian::node
