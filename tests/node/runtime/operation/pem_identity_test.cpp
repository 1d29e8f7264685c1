#include "net/pem_identity.h"

#include <fstream>

#include "core/clock.h"
#include "crypto/base64.h"
#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::net {
namespace {

void write_pem(const std::string& path, const std::string& label, BytesView der) {
  constexpr std::size_t kLineSize = 64;
  const std::string text = crypto::base64_encode(der);
  std::ofstream out(path);
  out << "-----BEGIN " << label << "-----\n";
  for (std::size_t i = 0; i < text.size(); i += kLineSize) out << text.substr(i, kLineSize) << "\n";
  out << "-----END " << label << "-----\n";
}

TEST_CASE("pem: a certificate and its key are read, others refused", "[operation]") {
  const ledger::test::TemporaryDirectory directory;
  const auto file = [&](const char* name) { return directory.path() + "/" + name; };
  const auto identity = https_identity(new_https_key().value(), {"node.example"});
  REQUIRE(identity.has_value());
  write_pem(file("certificate"), "CERTIFICATE", identity->certificate_der);
  write_pem(file("key"), "PRIVATE KEY", identity->private_key_der.view());
  write_pem(file("other"), "PRIVATE KEY", new_https_key().value().view());

  const auto read = load_pem_identity(file("certificate"), file("key"));
  REQUIRE(read.has_value());
  CHECK(read->certificate_der == identity->certificate_der);
  const auto dates = certificate_dates(read->certificate_der);
  REQUIRE(dates.has_value());
  CHECK(dates->first <= wall_clock());
  CHECK(dates->last > wall_clock());

  const auto refused = [&](const char* certificate, const char* key, const char* named) {
    const auto bad = load_pem_identity(file(certificate), file(key));
    REQUIRE_FALSE(bad.has_value());
    CHECK_THAT(bad.error().context, Catch::Contains(file(named)));
  };
  refused("certificate", "other", "other");
  refused("key", "key", "key");
  refused("certificate", "certificate", "certificate");
  refused("none", "key", "none");

  // With the authority's certificate before it.
  const auto authority = https_identity(new_https_key().value(), {"authority"});
  write_pem(file("chain"), "CERTIFICATE", authority->certificate_der);
  std::ofstream(file("chain"), std::ios::app) << std::ifstream(file("certificate")).rdbuf();
  const auto chain = load_pem_identity(file("chain"), file("key"));
  REQUIRE(chain.has_value());
  CHECK(chain->certificate_der == identity->certificate_der);
  CHECK(chain->authorities_der == std::vector<Bytes>{authority->certificate_der});
  CHECK_FALSE(certificate_dates(Bytes{1, 2, 3}).has_value());
}

}  // namespace
}  // namespace baolian::net
