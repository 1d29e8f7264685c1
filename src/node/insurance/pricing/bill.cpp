#include "node/insurance/pricing/bill.h"

#include <chrono>

#include "core/normalized_text.h"
#include "formats/fhir/person_number.h"

namespace baolian::node::pricing {

Bill bill_of_person(const std::string& number, const std::vector<std::string>& id_systems) {
  const auto read = fhir::read_person_number(number, id_systems);
  Bill out{read ? read->number : normalized(number)};
  if (!read || !read->birth) return out;
  const std::chrono::year_month_day birth{std::chrono::year(read->birth->year),
                                          std::chrono::month(read->birth->month),
                                          std::chrono::day(read->birth->day)};
  if (birth.ok()) {
    out.birth = static_cast<std::int32_t>(std::chrono::sys_days(birth).time_since_epoch().count());
  }
  return out;
}

}  // namespace baolian::node::pricing
