#include "node/claims/common/co_insurers.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "contracts/catalog/state.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/common/publishable.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Hashes of registrations that all co-insurers have approved, so that an enrolment need not search
/// the catalogue.
constexpr Table<std::pair<ProductId, Hash>, Mark> kApprovedShares{258, "approved_shares",
                                                                  TableClass::index};

/// Who has published the file, and when first. Its hash is enough, so it need not be here.
std::map<InstitutionId, TimeMs> publishers_of(const ledger::StateReader& state,
                                              const contracts::PublicFile& file) {
  const Hash content = public_hash(encode(file));
  std::map<InstitutionId, TimeMs> out;
  ledger::for_each_row(state, to_bytes("catalog/"), [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::CatalogState>(row.value);
    if (!one || one->content != content) return;
    TimeMs& first = out.try_emplace(one->publisher, one->published_at).first->second;
    first = std::min(first, one->published_at);
  });
  return out;
}

Error unknown_sharer(const std::string& text) {
  return fail(Errc::bad_argument, "sharers: '" + text +
                                      "' is not the name of exactly one insurer of this chain; "
                                      "write a name or an id as in `baolian gov nodes`");
}

/// Members come and go, and two can have one name. So it means the insurer that approved first,
/// and until then a present member before a removed one.
Result<CoInsurer> find_co_insurer(const Services& services, const contracts::ProductSharer& named,
                                  const std::map<InstitutionId, TimeMs>& approvals) {
  const std::string wanted = normalized(named.institution);
  std::map<std::pair<TimeMs, bool>, CoInsurer> found;
  for (const InstitutionId& id : all_institutions(services.state())) {
    const auto one = contracts::find_institution(services.state(), id);
    if (!one || !one->is(ledger::InstitutionKind::insurer)) continue;
    if (wanted != normalized(one->name) && wanted != normalized(id.hex())) continue;
    const bool has_approved = approvals.contains(id);
    found.try_emplace({has_approved ? approvals.at(id) : TimeMs{UINT64_MAX},
                       services.members().institution(id) == nullptr},
                      CoInsurer{id, one->name, named.share, has_approved});
  }
  if (found.empty()) return unknown_sharer(named.institution);
  return found.begin()->second;
}

/// Validators follow the registration, and a co-insurer has read only the terms.
bool is_registered_as_written(const contracts::ProductState& row, const contracts::Product& terms) {
  const auto fields = [](const auto& one) {
    return std::tie(one.cover_basis, one.authorization, one.payer_rank, one.premium_sources,
                    one.from_day, one.to_day);
  };
  return fields(row) == fields(terms);
}

}  // namespace

Result<std::vector<CoInsurer>> co_insurers(const Services& services, const PublicContents& contents,
                                           const ProductId& product, std::uint32_t version) {
  const auto registered = contracts::find_product(services.state(), product, version);
  if (!registered) return fail(Errc::not_found, "no such product");
  std::vector<CoInsurer> out;
  for (const contracts::Sharer& one : registered->sharers) {
    out.push_back(
        {one.institution, institution_name(services.state(), one.institution), one.share});
  }
  if (!out.empty() || registered->content.is_zero()) return out;
  if (!contents.contains(registered->content)) {
    return fail(Errc::not_found, "this node has not got the terms from their publisher yet");
  }
  TRY(const contracts::Product terms, contents.product(registered->content));
  if (!is_shared_by_files(terms)) return out;
  if (!is_registered_as_written(*registered, terms)) {
    return fail(Errc::bad_argument,
                "the product was registered with other values than its terms have; ask the lead "
                "insurer for a new version");
  }
  const auto approvals = publishers_of(services.state(), share_file(product, registered->content));
  for (const contracts::ProductSharer& named : terms.policies.sharers) {
    TRY(CoInsurer one, find_co_insurer(services, named, approvals));
    out.push_back(std::move(one));
  }
  std::ranges::sort(out, {}, &CoInsurer::institution);
  return out;
}

Result<std::vector<contracts::Sharer>> named_sharers(const Services& services,
                                                     const contracts::Product& terms,
                                                     const InstitutionId& lead) {
  std::vector<contracts::Sharer> out;
  for (const contracts::ProductSharer& named : terms.policies.sharers) {
    const std::vector<InstitutionId> meant = insurers_called(services, named.institution);
    if (meant.size() != 1) return unknown_sharer(named.institution);
    if (meant[0] == lead || std::ranges::contains(out, meant[0], &contracts::Sharer::institution)) {
      return fail(Errc::bad_argument,
                  "sharers: '" + named.institution +
                      "' is the lead insurer, which bears the rest, or is named twice");
    }
    out.push_back({meant[0], named.share});
  }
  // Co-insurers rely on a countersignature that the lead insurer cannot give itself.
  const auto leader = contracts::find_institution(services.state(), lead);
  if (!out.empty() && (!leader || leader->kinds.size() > 1)) {
    return refuse(Errc::rejected, contracts::Code::sharer_wrong,
                  "the lead insurer of a shared product must be an insurer and nothing else");
  }
  std::ranges::sort(out);
  return out;
}

Result<bool> changes_shares(const Services& services, const PublicContents& contents,
                            const ProductId& product, std::uint32_t version,
                            const std::vector<contracts::Sharer>& shares) {
  if (version == 1 || !contracts::find_product(services.state(), product, 1)) return false;
  TRY(const std::vector<CoInsurer> first, co_insurers(services, contents, product));
  return !std::ranges::equal(first, shares, {}, [](const CoInsurer& one) {
    return contracts::Sharer{one.institution, one.share};
  });
}

contracts::PublicFile share_file(const ProductId& product, const Hash& content) {
  return {.type = "share",
          .text = R"({"content":")" + content.hex() + R"(","product":")" + product.hex() + R"("})"};
}

Result<void> check_shares_approved(const Services& services, const PublicContents& contents,
                                   const ProductId& product, std::uint32_t version) {
  const auto registered = contracts::find_product(services.state(), product, version);
  if (!registered) return fail(Errc::not_found, "no such product");
  const std::pair key(product, crypto::digest(encode(*registered)));
  if (services.store.has(kApprovedShares, key)) return ok();
  TRY(const std::vector<CoInsurer> all, co_insurers(services, contents, product, version));
  std::vector<std::string> missing;
  for (const CoInsurer& one : all) {
    if (!one.has_approved) missing.push_back(one.name);
  }
  if (!missing.empty()) {
    return refuse(Errc::rejected, contracts::Code::sharer_signature_missing,
                  fmt::format("nobody can be enrolled until these co-insurers have approved the "
                              "product: {}. Each runs `baolian product approve`",
                              fmt::join(missing, ", ")));
  }
  Changes changes;
  changes.put(kApprovedShares, key, Mark());
  services.store.commit_later(std::move(changes));
  return ok();
}

}  // namespace baolian::node
