/// Parts that products, lists, code maps and supplements have in common. Internal to input.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "contracts/adjudication/product.h"
#include "formats/fhir/strict_object.h"

namespace baolian::input {

/// Reads each object of a list with `read_one(object, more...)`.
template <typename T, typename... More>
Result<std::vector<T>> read_list(fhir::StrictObject& object, std::string_view key,
                                 Result<T> (*read_one)(fhir::StrictObject&, More...),
                                 More... more) {
  TRY(std::vector<fhir::StrictObject> list, object.objects(key));
  std::vector<T> out;
  for (fhir::StrictObject& one : list) {
    TRY(out.emplace_back(), read_one(one, more...));
  }
  return out;
}

inline Result<std::uint16_t> read_u16(fhir::StrictObject& object, std::string_view key) {
  TRY(const std::uint64_t value, object.whole(key, UINT16_MAX));
  return static_cast<std::uint16_t>(value);
}

/// Reads {"system", "first", "last"}, and refuses a range without codes.
Result<contracts::CodeRange> read_range(fhir::StrictObject& object);

/// Reads the member "name".
inline Result<contracts::BothLanguages> read_name(fhir::StrictObject& object) {
  TRY(fhir::StrictObject name, object.object("name"));
  contracts::BothLanguages out;
  TRY(out.zh, name.text("zh"));
  TRY(out.en, name.text("en"));
  TRY(name.finish());
  return out;
}

}  // namespace baolian::input
