/// The sockets of the mesh and of the servers. Includes Asio, so only for .cpp files.
#pragma once

#include <netinet/tcp.h>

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

/// Without delay, and with few unsent bytes in the kernel: an urgent frame would have to wait for
/// them.
inline void send_promptly(boost::asio::ip::tcp::socket& socket) {
  boost::system::error_code ignored;
  socket.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
  const int unsent_bytes = 64 * 1024;
  setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes,
             sizeof unsent_bytes);
}

}  // namespace baolian::net
