#include "node/runtime/founding/institution_directory.h"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "ledger/genesis_json.h"
#include "node/runtime/founding/fixture.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::node {
namespace {

using namespace test;

std::string text_in(const std::string& path) {
  return std::string(as_text(files::read_file(path).value()));
}

nlohmann::json profile_of(const std::string& path) { return nlohmann::json::parse(text_in(path)); }

TEST_CASE("a node says which addresses others use, and listens on its own", "[founding]") {
  const auto plain = plan_addresses({.host = "192.0.2.11"}).value();
  CHECK(plain.mesh == "192.0.2.11:7100");
  CHECK(plain.api == "192.0.2.11:7101");
  CHECK(plain.mesh_listen == plain.mesh);
  const auto split = plan_addresses({.host = "node.example.org",
                                     .api_host = "baolian.internal",
                                     .listen = "10.1.2.3",
                                     .mesh_port = 443,
                                     .api_port = 8443})
                         .value();
  CHECK(split.mesh == "node.example.org:443");
  CHECK(split.api == "baolian.internal:8443");
  CHECK(split.mesh_listen == "10.1.2.3:443");
  CHECK(split.api_listen == "10.1.2.3:8443");
  CHECK(plan_addresses({.host = "2001:db8::1"}).value().mesh == "[2001:db8::1]:7100");
  CHECK_FALSE(plan_addresses({}).has_value());
  for (const char* host : {"node.example:7100", "[2001:db8::1]", "https://node.example"}) {
    CHECK_FALSE(plan_addresses({.host = host, .listen = "192.0.2.11"}).has_value());
    CHECK_FALSE(plan_addresses({.host = "192.0.2.11", .api_host = host, .listen = "192.0.2.11"})
                    .has_value());
  }
  CHECK_FALSE(plan_addresses({.host = "node.example.org"}).has_value());
  CHECK_FALSE(plan_addresses({.host = "192.0.2.11", .mesh_port = 1, .api_port = 1}).has_value());
}

TEST_CASE("only the card leaves the institution: it has no secret", "[founding]") {
  const std::string card = text_in(founders().files[kHospitalA].card_file);
  const crypto::Keystore keystore = founders().keystore(kHospitalA);
  for (const auto& entry : keystore.entries()) {
    if (entry.name == "https-certificate") continue;
    CHECK(card.find(to_hex(entry.secret.view())) == std::string::npos);
  }
  std::size_t secret_files = 0;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(founders().path("hospital-a"))) {
    const std::string name = entry.path().filename().string();
    if (name.find("keystore") == std::string::npos &&
        name.find("passphrase") == std::string::npos) {
      continue;
    }
    const auto mode = entry.status().permissions() & std::filesystem::perms::all;
    CHECK(mode == static_cast<std::filesystem::perms>(0600));
    ++secret_files;
  }
  CHECK(secret_files == 2 * (1 + founders().files[kHospitalA].profiles.size()));
}

TEST_CASE("an unusable plan leaves no file", "[founding]") {
  const ledger::test::TemporaryDirectory directory;
  const std::string root = directory.path() + "/new";
  NewInstitution one = wanted(root, "insurer-c", {InstitutionKind::insurer});
  one.plan.slug = "Insurer C";
  CHECK(create_institution(one).error().code == Errc::bad_argument);
  CHECK_FALSE(std::filesystem::exists(root));
  one.plan.slug = "insurer-c";
  REQUIRE(create_institution(one).has_value());
  CHECK(create_institution(one).error().code == Errc::already_exists);
}

TEST_CASE("an institution adopts the genesis that has its card", "[founding]") {
  const Founders own;
  const auto genesis = build_genesis(own.cards(), {}).value();
  const std::string json = ledger::genesis_to_json(genesis);
  const std::string profile = own.files[kHospitalB].profiles.front();
  CHECK_FALSE(profile_of(profile).contains("chain_id"));
  for (int time = 0; time < 2; ++time) {
    REQUIRE(adopt_genesis(own.path("hospital-b"), json).has_value());
    CHECK(profile_of(profile)["chain_id"] == ledger::chain_id_of(genesis).hex());
    CHECK(text_in(own.path("hospital-b") + "/genesis.json") == json);
  }
  GenesisTerms terms;
  terms.chain_name = "another";
  const std::string other = ledger::genesis_to_json(build_genesis(own.cards(), terms).value());
  CHECK(adopt_genesis(own.path("hospital-b"), other).error().code == Errc::already_exists);
  // Of other institutions with the same names.
  const std::string foreign =
      ledger::genesis_to_json(build_genesis(founders().cards(), {}).value());
  CHECK(adopt_genesis(own.path("insurer-a"), foreign).error().code == Errc::bad_argument);
  CHECK_FALSE(std::filesystem::exists(own.path("insurer-a") + "/genesis.json"));
}

TEST_CASE("an institution adopts no genesis that hides another one", "[founding]") {
  const Founders own;
  const auto built = build_genesis(own.cards(), {}).value();
  const auto refusal = [&](const ledger::Genesis& genesis) {
    const auto adopted = adopt_genesis(own.path("hospital-b"), ledger::genesis_to_json(genesis));
    return adopted ? std::string() : adopted.error().context;
  };
  ledger::Genesis namesake = built;
  namesake.institutions.front().name = own.cards()[kHospitalA].institution.name;
  CHECK(refusal(namesake).find("two institutions are called") != std::string::npos);
  ledger::Genesis hidden = built;
  REQUIRE_FALSE(hidden.institutions.front().nodes.front().votes);
  hidden.institutions.front().nodes.clear();
  CHECK(refusal(hidden).find("without a node") != std::string::npos);
  CHECK_FALSE(std::filesystem::exists(own.path("hospital-b") + "/genesis.json"));
}

TEST_CASE("an institution that joins a running network has its genesis at once", "[founding]") {
  const ledger::test::TemporaryDirectory directory;
  const auto genesis = build_genesis(founders().cards(), {}).value();
  NewInstitution one = wanted(directory.path() + "/c", "hospital-c", {InstitutionKind::hospital});
  one.genesis_json = ledger::genesis_to_json(genesis);
  const auto made = create_institution(one);
  REQUIRE(made.has_value());
  CHECK(text_in(one.directory + "/genesis.json") == one.genesis_json);
  CHECK(profile_of(made->profiles.front())["chain_id"] == ledger::chain_id_of(genesis).hex());
}

TEST_CASE("a renewed passphrase opens the same keys, and the old one no longer", "[founding]") {
  const Founders own;
  const Config config = load_config(own.files[kBureau].config_file).value();
  const std::string old = text_in(config.passphrase_file);
  const std::size_t entries = own.keystore(kBureau).entries().size();
  REQUIRE(renew_passphrase(config.keystore_file, config.passphrase_file).has_value());
  CHECK(text_in(config.passphrase_file) != old);
  CHECK(own.keystore(kBureau).entries().size() == entries);
  const auto word = crypto::Secret::copy_of(as_bytes(old.substr(0, old.size() - 1)));
  CHECK(crypto::Keystore::load(config.keystore_file, word).error().code == Errc::bad_passphrase);
  CHECK_FALSE(std::filesystem::exists(config.passphrase_file + ".next"));
}

}  // namespace
}  // namespace baolian::node
