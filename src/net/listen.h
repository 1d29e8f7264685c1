/// The listening socket of the mesh and of the HTTPS server. Includes Asio, so only for .cpp files.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <string>

#include "core/result.h"

namespace baolian::net {

/// Port 0 = any free one. Returns: the port; Errc::connect_failed.
inline Result<std::uint16_t> listen_on(boost::asio::ip::tcp::acceptor& acceptor,
                                       const std::string& address, std::uint16_t port) {
  boost::system::error_code ec;
  const boost::asio::ip::tcp::endpoint endpoint(boost::asio::ip::make_address(address, ec), port);
  if (ec) return fail(Errc::connect_failed, "the listen address is no IP address: " + address);
  acceptor.open(endpoint.protocol(), ec);
  if (!ec) acceptor.set_option(boost::asio::socket_base::reuse_address(true), ec);
  if (!ec) acceptor.bind(endpoint, ec);
  if (!ec) acceptor.listen(boost::asio::socket_base::max_listen_connections, ec);
  if (!ec) return acceptor.local_endpoint(ec).port();
  return fail(Errc::connect_failed, "cannot listen on " + address + " port " +
                                        std::to_string(port) + ": " + ec.message());
}

}  // namespace baolian::net
