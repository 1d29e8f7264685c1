/// Who pays what of a bill, for the clerk's screen and the patient's printout.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace baolian::cli {

/// Of a split or a preview, as the API answers it. `language`: zh or en.
std::string split_text(const nlohmann::json& split, const std::string& language = "en");

/// What the counter still has to look at, in one line.
std::string open_points(const nlohmann::json& split);

/// The product's name in English; in Chinese if `language` is zh.
std::string product_name_of(const nlohmann::json& payer, const std::string& language = "en");

}  // namespace baolian::cli
