#include "formats/input/json_parts.h"

#include <cctype>

#include "contracts/adjudication/comparable_code.h"
#include "core/normalized_text.h"

namespace baolian::input {
namespace {

/// The chain also accepts a range that has codes only as an earlier engine compared them. Such an
/// exclusion would exclude nothing.
Result<void> check_has_codes(const contracts::CodeRange& range, const std::string& place) {
  const std::string first = contracts::comparable_codes(range.first).front();
  const std::string last = contracts::comparable_codes(range.last).front();
  const std::string written = normalized(range.first);
  const auto is_category = [&](std::size_t at) {  // such as O99
    return std::isupper(static_cast<unsigned char>(written[at])) != 0 &&
           written.substr(at + 1, 2).find_first_not_of("0123456789") == std::string::npos;
  };
  if (written.size() == 7 && written[3] == '-' && is_category(0) && is_category(4)) {
    return fail(Errc::bad_argument, place + " is a range; write its two ends as first and last");
  }
  if (first.substr(0, last.size()) <= last) return ok();
  return fail(Errc::bad_argument,
              place + ": the code range " + range.first + " to " + range.last + " is empty");
}

}  // namespace

Result<contracts::CodeRange> read_range(fhir::StrictObject& object) {
  contracts::CodeRange out;
  TRY(out.system, object.code("system"));
  TRY(out.first, object.code("first"));
  TRY(out.last, object.code("last"));
  TRY(object.finish());
  TRY(check_has_codes(out, object.place("first")));
  return out;
}

}  // namespace baolian::input
