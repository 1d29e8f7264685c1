/// What a product needs, besides valid terms, before this chain's nodes can decide by it.
#pragma once

#include "contracts/adjudication/product.h"
#include "node/base/services.h"

namespace baolian::node {

/// Returns: Errc::bad_argument.
inline Result<void> check_fits_chain(const Services& services, const contracts::Product& product) {
  if (product.additions != contracts::ProductAdditions{} && !services.rules().has_second_formats) {
    return fail(Errc::bad_argument,
                "the rules of this chain (protocol version 1) know no product with person_above; "
                "publish it without");
  }
  if (product.needs_version_3() && !services.rules().has_settlement) {
    return fail(Errc::bad_argument,
                "reports, inside_catalogue, items_tolerance and public_settlement need protocol "
                "version 3; publish the product without them, or when the chain has that version");
  }
  if (product.currency != services.genesis.currency ||
      product.minor_digits != services.genesis.minor_digits) {
    return fail(Errc::bad_argument, "the product is in another currency than the chain");
  }
  return ok();
}

}  // namespace baolian::node
