/// Addresses that only this machine can reach.
#pragma once

#include <arpa/inet.h>

#include <string>

namespace baolian::net {

/// True for an IP address in 127.0.0.0/8 and for ::1; false for all names.
inline bool is_loopback_address(const std::string& host) {
  in_addr address{};
  if (::inet_pton(AF_INET, host.c_str(), &address) == 1) return host.starts_with("127.");
  return host == "::1";
}

}  // namespace baolian::net
