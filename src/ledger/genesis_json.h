/// The JSON file of a genesis, which every operator and auditor keeps. Its layout is free, because
/// chain_id is the hash of the canonical bytes.
#pragma once

#include <string>
#include <string_view>

#include "core/result.h"
#include "ledger/genesis.h"

namespace baolian::ledger {

inline constexpr std::size_t kGenesisJsonBytesMax = 64 * 1024 * 1024;

/// The JSON form (ledger/json.h) with sorted keys and a trailing newline. Requires: all texts of
/// the genesis are UTF-8, and all enums have named values.
std::string genesis_to_json(const Genesis& genesis);

/// Reads a genesis file of at most kGenesisJsonBytesMax in any layout and applies check_genesis().
/// Returns: Errc::bad_json and the other errors of from_json_form, with the place;
/// Errc::limit_exceeded; Errc::genesis_invalid.
/// Selects its suite, and returns the error of crypto::select_suite(), which names `source`.
Result<Genesis> genesis_from_json(std::string_view text, std::string_view source = "the genesis");

}  // namespace baolian::ledger
