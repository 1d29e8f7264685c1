#include "node/runtime/base/upgrade_mode.h"

#include <fmt/format.h>

#include <algorithm>

#include "contracts/operations.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {

Result<void> check_business_allowed(std::uint16_t protocol_version) {
  if (!is_upgrade_mode(protocol_version)) return ok();
  return refuse(ApiCode::upgrade_required,
                fmt::format("This network has protocol version {}, and this release needs version "
                            "{} for this function. Nothing was done. A security administrator "
                            "continues with `baolian gov upgrade`.",
                            protocol_version, crypto::kProtocolVersionReleased));
}

bool is_business(BytesView transaction) {
  const auto works_in_upgrade_mode = [](const ledger::Operation& operation) {
    const std::string_view name = contracts::kind_name(operation.kind);
    return name.starts_with("membership.") || name == "records.read";
  };
  const auto decoded = decode<ledger::Transaction>(transaction);
  return decoded && !std::ranges::all_of(decoded->body.operations, works_in_upgrade_mode);
}

}  // namespace baolian::node
