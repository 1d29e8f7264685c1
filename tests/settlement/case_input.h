/// Reads the parts of a settlement case (README.md). All functions throw for bad input.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <stdexcept>
#include <string>
#include <type_traits>

#include "claims/stay_money.h"

namespace baolian::cases {

template <typename T>
T need(Result<T> value) {
  if (!value) throw std::runtime_error(std::move(value).error().context);
  if constexpr (!std::is_void_v<T>) return *std::move(value);
}

std::uint64_t amount_of(const std::string& text);
std::uint32_t day_of(const std::string& text);
const contracts::Product& product_of(const std::string& path);
contracts::FactValues read_facts(const nlohmann::json& step);
contracts::ClaimPayload read_bill(const nlohmann::json& step);
claims::BillVersion version_of(const contracts::ClaimPayload& bill, std::size_t number);

}  // namespace baolian::cases
