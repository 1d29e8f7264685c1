/// The calls of visits and sales do what those of stays do, under other numbers.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace baolian::fhir {

/// What a call is about.
enum class CallSeries : std::uint8_t { any, stay, visit, sale };

struct CallKind {
  std::string_view infno;
  std::string_view of_stay;  ///< the call that does the same for a stay
  CallSeries series = CallSeries::any;
};

/// `name`: begins with the call's number, as "2207A" or an element of Discharge::calls does.
constexpr CallKind kind_of_call(std::string_view name) {
  using enum CallSeries;
  constexpr auto kKinds = std::to_array<CallKind>({{"2201", "2401", visit},
                                                   {"2202", "2404", visit},
                                                   {"2203", "2403", visit},
                                                   {"2204", "2301", visit},
                                                   {"2205", "2302", visit},
                                                   {"2206", "2303", visit},
                                                   {"2207", "2304", visit},
                                                   {"2208", "2305", visit},
                                                   {"2101", "2303", sale},
                                                   {"2102", "2304", sale},
                                                   {"2103", "2305", sale}});
  const std::string_view infno = name.substr(0, 4);
  const auto found = std::ranges::find(kKinds, infno, &CallKind::infno);
  if (found != kKinds.end()) return *found;
  return {infno, infno, infno.starts_with("23") || infno.starts_with("24") ? stay : any};
}

constexpr bool cancels_settlement(std::string_view name) {
  return kind_of_call(name).of_stay == "2305";
}

}  // namespace baolian::fhir
