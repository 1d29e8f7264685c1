/// The co-insurers of a product. The chain names up to kSharersMax, who have cosigned its
/// registration. More stand only in its terms, and each approves them in a public file.
#pragma once

#include <string>
#include <vector>

#include "contracts/products/operations.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct CoInsurer {
  InstitutionId institution{};
  std::string name{};
  std::uint32_t share = 0;  ///< parts per million
  bool has_approved = true;

  /// Rounded down. The lead insurer bears the rest.
  std::uint64_t part_of(std::uint64_t amount) const {
    constexpr std::uint64_t kWhole = contracts::kPartsPerMillion;
    return amount / kWhole * share + amount % kWhole * share / kWhole;
  }
};

inline bool is_shared_by_files(const contracts::Product& terms) {
  return terms.policies.sharers.size() > contracts::kSharersMax;
}

/// In the order of their ids; empty if the product is not shared. All versions have the same ones.
/// Returns: Errc::not_found without this version, or while its terms have not arrived;
/// Errc::bad_argument if they name no insurer of this chain.
Result<std::vector<CoInsurer>> co_insurers(const Services& services, const PublicContents& contents,
                                           const ProductId& product, std::uint32_t version = 1);

/// Those that the terms name, with the rules that validators apply to a registration. Returns:
/// Errc::bad_argument.
Result<std::vector<contracts::Sharer>> named_sharers(const Services& services,
                                                     const contracts::Product& terms,
                                                     const InstitutionId& lead);

/// Whether this version would have other co-insurers or shares than the first. A month has one sum
/// for all versions, so none may. Returns: as co_insurers().
Result<bool> changes_shares(const Services& services, const PublicContents& contents,
                            const ProductId& product, std::uint32_t version,
                            const std::vector<contracts::Sharer>& shares);

/// What a co-insurer publishes to approve these terms of the product.
contracts::PublicFile share_file(const ProductId& product, const Hash& content);

/// Returns: an error that names the co-insurers whose approval is not on the chain; as
/// co_insurers().
Result<void> check_shares_approved(const Services& services, const PublicContents& contents,
                                   const ProductId& product, std::uint32_t version);

}  // namespace baolian::node
