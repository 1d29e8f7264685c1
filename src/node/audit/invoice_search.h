/// Finds duplicate reports of an invoice. The chain accepts the first report and rejects all
/// others. Rejected operations are in blocks but in no log, so this search reads the blocks.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/base/services.h"

namespace baolian::node {

/// Maximum number of heights that one call searches.
inline constexpr std::uint64_t kInvoiceHeightsMax = 200'000;

/// Returns the first report, and rejected ones above `after` and up to `last`. "next" is the height
/// after which to continue, or null. "others" has the reports of other stays: `tags` are several if
/// the number has no code. Returns: Errc::not_found if no institution reported the invoice.
Result<nlohmann::json> search_invoice(const Services& services, const std::vector<InvoiceTag>& tags,
                                      bool has_code, Height after, Height last);

}  // namespace baolian::node
