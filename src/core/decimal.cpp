#include "core/decimal.h"

#include <algorithm>

namespace baolian {

std::string decimal_text(std::uint64_t value, unsigned digits, Zeros zeros) {
  std::string out = std::to_string(value);
  if (digits == 0) return out;
  if (out.size() <= digits) out.insert(0, digits + 1 - out.size(), '0');
  out.insert(out.size() - digits, 1, '.');
  if (zeros == Zeros::trimmed) {
    out.erase(out.find_last_not_of('0') + 1);
    if (out.back() == '.') out.pop_back();
  }
  return out;
}

std::string grouped_decimal_text(std::uint64_t value, unsigned digits, Zeros zeros) {
  std::string out = decimal_text(value, digits, zeros);
  for (std::size_t end = std::min(out.find('.'), out.size()); end > 3; end -= 3) {
    out.insert(end - 3, 1, ',');
  }
  return out;
}

}  // namespace baolian
