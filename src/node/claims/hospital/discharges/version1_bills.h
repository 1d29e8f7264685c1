/// Fits bills to chains of protocol version 1, where a line has one code. Which code that is
/// depends on the products and code maps of the chain.
#pragma once

#include <mutex>
#include <set>

#include "formats/fhir/bill_version1.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class PublicContents;

/// Threads: safe for concurrent use.
class Version1Bills {
 public:
  Version1Bills(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}

  /// The ranges of every published product, and the systems of every code map.
  fhir::NamedCodes named_codes();
  /// The products of the person's policies during this stay.
  std::vector<fhir::InsuredProduct> products_of(const contracts::ClaimPayload& bill) const;

 private:
  const Services& services_;
  const PublicContents& contents_;
  std::mutex mutex_;     // guards the next three
  std::set<Hash> read_;  ///< each content is read once: one insurer can publish thousands
  std::set<contracts::CodeRange> of_maps_;
  std::set<contracts::CodeRange> of_products_;
};

}  // namespace baolian::node
