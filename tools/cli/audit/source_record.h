/// For `baolian verify`: the source record of a bill that an office has reported.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/evidence/evidence.h"

namespace baolian::cli {

/// The evidence file in it; nullopt if the file is no such record.
std::optional<std::string> evidence_of_source(std::string_view file);

/// What the hospital has sent. If the evidence is of another message, it gives null, and the
/// verification fails.
nlohmann::json open_source(std::string_view file, ledger::Verification& verification);

/// `sent`: of open_source().
std::vector<std::string> source_lines(const nlohmann::json& sent, const std::string& currency,
                                      bool is_english);

}  // namespace baolian::cli
