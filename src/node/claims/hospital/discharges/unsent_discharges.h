/// Files of discharges that the network did not take in time, for example because the hospital's
/// line was cut. The reporter sends them again until they are accepted.
///
/// Threads:     safe for concurrent use.
/// Persistence: sealed files under `<data>/unsent-discharges`, named by time of arrival, option, a
///              keyed hash of the content, the sender, and `-anyway` if it gave that option.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/duplicates/bill_sender.h"
#include "node/runtime/base/node_keys.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

class UnsentDischarges {
 public:
  /// `keys` outlives this object. Returns: Errc::io_failed.
  static Result<UnsentDischarges> open(const std::string& directory, const NodeKeys& keys);

  struct File {
    std::string name;
    TimeMs arrived;
    fhir::BaseCostItem base_cost_item{};
    bool anyway = false;
    BillSender sender{};
  };
  /// Durable when this returns. A file that is kept already counts as arrived again. Returns:
  /// Errc::io_failed.
  Result<void> keep(std::string_view content, fhir::BaseCostItem base_cost_item, TimeMs arrived,
                    const BillSender& sender, bool anyway) const;
  /// When this file arrived; nullopt if it is not kept. Returns: Errc::io_failed.
  Result<std::optional<TimeMs>> arrival_of(std::string_view content,
                                           fhir::BaseCostItem base_cost_item) const;
  /// The newest first: what it says about a stay replaces what older files say.
  std::vector<File> files() const;
  Result<crypto::Secret> content(const File& file) const { return files_.get(file.name); }
  void forget(const File& file) const { (void)files_.erase(file.name); }

 private:
  UnsentDischarges(const NodeKeys& keys, vault::SealedDirectory files)
      : keys_(keys), files_(std::move(files)) {}
  std::string ending_of(std::string_view content, fhir::BaseCostItem base_cost_item) const;

  const NodeKeys& keys_;
  vault::SealedDirectory files_;
};

}  // namespace baolian::node
