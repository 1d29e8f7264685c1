/// The part of a charge above the catalogue's price limit is an item of class C. No rule tells it
/// from the other items of that class; only the explanation does, by its name.
#pragma once

#include <string_view>

namespace baolian::contracts {

/// How the name of such an item ends.
inline constexpr std::string_view kAbovePriceLimit = "（超限价）";

}  // namespace baolian::contracts
