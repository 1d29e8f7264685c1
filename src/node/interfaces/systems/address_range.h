/// IP addresses from which a token may be used.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>

namespace baolian::node {

class AddressRange {
 public:
  /// "10.2.0.0/16", "fd00::/8" or one address; nullopt for other texts.
  static std::optional<AddressRange> parse(const std::string& text);
  bool contains(const std::string& address) const;

 private:
  /// IPv4 as ::ffff:a.b.c.d, which is how a listener on "::" sees it.
  std::array<std::uint8_t, 16> bytes_{};
  std::size_t bits_ = 128;
};

}  // namespace baolian::node
