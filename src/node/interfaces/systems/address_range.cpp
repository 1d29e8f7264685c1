#include "node/interfaces/systems/address_range.h"

#include <arpa/inet.h>

#include "core/decimal.h"

namespace baolian::node {

std::optional<AddressRange> AddressRange::parse(const std::string& text) {
  const std::size_t slash = text.find('/');
  const bool is_ipv4 = !text.contains(':');
  const std::string address = std::string(is_ipv4 ? "::ffff:" : "").append(text, 0, slash);
  if (is_ipv4 && !address.contains('.')) return std::nullopt;
  if (address.contains('\0')) return std::nullopt;
  AddressRange out;
  if (::inet_pton(AF_INET6, address.c_str(), out.bytes_.data()) != 1) return std::nullopt;
  if (slash == std::string::npos) return out;
  const auto bits = parse_number<std::size_t>(text.substr(slash + 1));
  if (!bits || *bits > (is_ipv4 ? 32U : 128U)) return std::nullopt;
  out.bits_ = is_ipv4 ? *bits + 96 : *bits;
  return out;
}

bool AddressRange::contains(const std::string& address) const {
  const auto other = parse(address.substr(0, address.find('%')));  // without the interface
  if (!other) return false;
  for (std::size_t bit = 0; bit < bits_; ++bit) {
    if (((bytes_[bit / 8] ^ other->bytes_[bit / 8]) & (0x80 >> (bit % 8))) != 0) return false;
  }
  return true;
}

}  // namespace baolian::node
