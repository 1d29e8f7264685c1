#include "node/interfaces/console/site.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <cstdlib>

#include "net/loopback.h"
#include "node/interfaces/console/demonstration.h"
#include "node/runtime/api/api_errors.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/version.h"

namespace baolian::node {
namespace {

/// libsodium does not start without 'wasm-unsafe-eval'. Blobs are the scans of invoices, which a
/// page gives the type of a picture or PDF.
constexpr const char* kPagePolicy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; "
    "style-src 'self'; img-src 'self' blob:; frame-src blob:; object-src blob:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
/// The verify page is also opened from a disk, so it has its own policy, with the hashes of its
/// inline code. Only a header can forbid frames.
constexpr const char* kVerifyPolicy =
    "connect-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

bool is_of_site(const std::string& path) {
  return path == "/" || path == "/verify" || path.starts_with("/console/");
}

/// Another site can let its name point to 127.0.0.1; the browser then sends that name. The port is
/// free, because `ssh -L` may change it.
bool has_loopback_host(const net::HttpRequest& request) {
  const std::string host(net::find_header(request.headers, "host").value_or(""));
  auto parts = parse_host_port(host);
  if (!parts) parts = parse_host_port(host + ":80");
  return parts && (parts->host == "localhost" || net::is_loopback_address(parts->host));
}

void add_page_headers(net::HttpHeaders& out, Listener listener, const std::string& path) {
  out.emplace_back("Content-Security-Policy", path == "/verify" ? kVerifyPolicy : kPagePolicy);
  out.emplace_back("X-Content-Type-Options", "nosniff");
  out.emplace_back("Referrer-Policy", "no-referrer");
  out.emplace_back("Cross-Origin-Opener-Policy", "same-origin");
  if (listener == Listener::public_api) {
    out.emplace_back("Strict-Transport-Security", "max-age=31536000");
  }
}

net::HttpResponse missing_page(std::string why, std::string_view what_to_do) {
  return api::error_response(fail(Errc::not_found, std::move(why)), {}, what_to_do);
}

/// Users who are used to certificate warnings would also give their passphrase to a false page.
net::HttpResponse other_addresses(const Config& config) {
  const auto shown = [](const char* scheme, const std::string& address) {
    return address.empty() ? "not set" : scheme + address + "/";
  };
  return missing_page("this address has no console, because its certificate is self-signed",
                      fmt::format("open public_api_listen ({}) or, on the node's machine, "
                                  "console_listen ({})",
                                  shown("https://", config.public_api_listen),
                                  shown("http://", config.console_listen)));
}

}  // namespace

Result<std::unique_ptr<ConsoleSite>> ConsoleSite::open(const Services& services,
                                                       const Hash& fingerprint) {
  const Config& config = services.config;
  std::unique_ptr<ConsoleSite> out(new ConsoleSite(services, fingerprint));
  if (auto pages = ConsolePages::load(config.console_directory)) {
    out->pages_ = *std::move(pages);
  } else {
    const bool is_wanted = !config.console_listen.empty() || !config.console_directory.empty();
    spdlog::log(is_wanted ? spdlog::level::warn : spdlog::level::info,
                "no console: {}; build with npm installed, or set console_directory",
                pages.error().context);
  }
  if (!config.console_demo.empty()) {
    TRY(out->demonstration_, demonstration_json(services));
  }
  return out;
}

net::HttpHandler ConsoleSite::handler(Listener listener, net::HttpHandler api_handler) const {
  return [this, listener, next = std::move(api_handler)](net::HttpRequest request,
                                                         net::Responder responder) {
    if (listener == Listener::console && !has_loopback_host(request)) {
      responder.respond(
          api::error_response(fail(Errc::not_authorized, "the Host header is no loopback name"), {},
                              "open this address as 127.0.0.1 or localhost"));
    } else if (is_of_site(request.path)) {
      net::HttpResponse out = answer(listener, request);
      add_page_headers(out.headers, listener, request.path);
      responder.respond(std::move(out));
    } else {
      next(std::move(request), std::move(responder));
    }
  };
}

net::HttpResponse ConsoleSite::answer(Listener listener, const net::HttpRequest& request) const {
  if (request.method != "GET" && request.method != "HEAD") return api::method_response("GET, HEAD");
  if (listener == Listener::api) return other_addresses(services_.config);
  const bool is_demonstration = listener == Listener::console && !demonstration_.empty();
  if (request.path == "/console/config.json") return {.body = config_json(is_demonstration)};
  if (is_demonstration && request.path == "/console/demo/person") {
    auto person = demonstration_person(services_, request);
    if (!person) return api::error_response(person.error());
    return {.body = *std::move(person)};
  }
  if (auto page = pages_.answer(request)) return *std::move(page);
  if (!pages_.is_empty()) return missing_page("the console has no such file", "reload the page");
  return missing_page("this node has no pages of the console",
                      "install the package, or build with npm installed; then restart the node");
}

std::string ConsoleSite::config_json(bool is_demonstration) const {
  const ledger::Genesis& genesis = services_.genesis;
  const auto own = contracts::find_institution(services_.state(), services_.self);
  const int offset = genesis.utc_offset_minutes;
  api::json out = {{"chain_id", services_.chain.chain_id().hex()},
                   {"chain_name", genesis.name},
                   {"suite", enum_name(crypto::suite())},
                   {"institution", services_.self.hex()},
                   {"institution_name", institution_name(services_.state(), services_.self)},
                   {"institution_kinds", own ? api::enum_list(own->kinds) : api::json::array()},
                   {"fingerprint", fingerprint_.hex()},
                   {"time_zone", fmt::format("{}{:02}:{:02}", offset < 0 ? '-' : '+',
                                             std::abs(offset) / 60, std::abs(offset) % 60)},
                   {"utc_offset_minutes", offset},
                   {"currency", genesis.currency},
                   {"minor_digits", genesis.minor_digits},
                   {"version", version_number()},
                   {"protocol_version", services_.epoch().protocol_version},
                   {"lock_minutes", services_.config.console_lock_minutes}};
  const std::string& portal = services_.config.phone_portal_address;
  if (!portal.empty() && own && own->is(ledger::InstitutionKind::medical_insurance)) {
    out["phone_portal"] = portal;
  }
  if (services_.config.region_office) {
    out["invoices"] = "office";
  } else if (!services_.config.invoice_office.empty()) {
    out["invoices"] = "sender";
  }
  if (is_demonstration) out["demo"] = api::json::parse(demonstration_);
  return out.dump();
}

}  // namespace baolian::node
