/// The last preview of each stay, so that the split can show where an insurer pays otherwise.
///
/// Many previews never become a report. So the table has a fixed number of places, and a preview
/// replaces that of another stay in its place.
#pragma once

#include <vector>

#include "node/claims/hospital/counter/preview.h"
#include "node/claims/hospital/counter/split.h"

namespace baolian::node {

struct PreviewedPayout {
  PolicyId policy;
  std::uint64_t amount = 0;

  FIELDS(PreviewedPayout){FIELD(policy, "of the payer"), FIELD(amount, "minor units")};
};

struct KeptPreview {
  static constexpr std::uint32_t kPayoutsMax = 64;
  Version<1> version;
  EncounterId stay;
  std::uint64_t total = 0;
  std::uint64_t public_funds = 0;
  std::vector<PreviewedPayout> payouts;

  FIELDS(KeptPreview){
      FIELD(stay, "id that the stay has or will have"),
      FIELD(total, "of the previewed bill, minor units"),
      FIELD(public_funds, "what they paid of it"),
      FIELD(payouts, at_most(kPayoutsMax), "that insurers named"),
  };
};

void keep_preview(const Services& services, const EncounterId& stay, const Preview& preview);

/// Sets SplitPayer::previewed_fen. A preview of a bill with other sums promised nothing about this
/// one.
void add_previewed(const Services& services, Split& split);

}  // namespace baolian::node
