/// What a browser gets without a signature: the console's pages and /console/config.json. A server
/// thread answers these requests directly; all others go on to the API.
#pragma once

#include <memory>
#include <string>

#include "net/https_server.h"
#include "node/interfaces/console/pages.h"

namespace baolian::node {

struct Services;

/// The option that names a listener's address.
enum class Listener : std::uint8_t { api, public_api, console };

/// Threads: safe for concurrent use.
class ConsoleSite {
 public:
  /// `fingerprint`: of the certificate that signed requests name. Missing pages are only logged.
  /// Returns: the errors of demonstration_json().
  static Result<std::unique_ptr<ConsoleSite>> open(const Services& services,
                                                   const Hash& fingerprint);

  /// Stop the server before destroying this object.
  net::HttpHandler handler(Listener listener, net::HttpHandler api_handler) const;

 private:
  ConsoleSite(const Services& services, const Hash& fingerprint)
      : services_(services), fingerprint_(fingerprint) {}
  net::HttpResponse answer(Listener listener, const net::HttpRequest& request) const;
  std::string config_json(bool is_demonstration) const;

  const Services& services_;
  const Hash fingerprint_;
  ConsolePages pages_;
  std::string demonstration_;  ///< JSON; empty without console_demo
};

}  // namespace baolian::node
