#include "contracts/catalog/state.h"
#include "contracts/policies/state.h"
#include "core/file.h"
#include "node/claims/common/case_file.h"
#include "node/claims/common/claim_messages.h"
#include "node/claims/years/stated_inputs.h"
#include "node/hospital_node.h"
#include "node/insurance/products/content_exchange.h"
#include "node/insurance/products/public_files.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;
namespace keys = contracts::keys;

constexpr std::uint64_t kMinuteMs = 60'000;

TEST_CASE("code maps: no older one replaces a missing one", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  contracts::CodeMap codes;
  codes.source.system = "urn:clinical";
  codes.target.system = "urn:insurance";
  codes.name = {"对照", "map"};
  codes.provenance = "made for this test";
  const Hash here = contents->put(encode(codes)).value();
  const auto publish = [&](std::uint64_t id, std::uint32_t version, const Hash& content) {
    node.write(keys::catalog(numbered<CatalogId>(id), version),
               contracts::CatalogState{{}, node.insurer(), content, node.clock()});
    node.move_clock(60 * kMinuteMs);
  };
  const auto chosen = [&](const std::string& system) {
    CaseFile file;
    file.payload.diagnoses.emplace_back().system = system;
    choose_map(node.services(), *contents, file);
    return file.missing_map ? std::nullopt : std::optional(file.map_hash);
  };
  publish(1, 1, here);
  publish(1, 2, numbered<Hash>(2));
  CHECK_FALSE(chosen("urn:clinical").has_value());
  publish(1, 3, here);
  CHECK((chosen("urn:clinical") == here && chosen("urn:other") == Hash{}));
}

TEST_CASE("code maps: any coding of a diagnosis selects one, in any spelling", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  contracts::CodeMap codes;
  codes.source.system = "urn:clinical";
  codes.target.system = "urn:insurance";
  codes.name = {"对照", "map"};
  codes.provenance = "made for this test";
  const contracts::CatalogState state{
      {}, node.self(), contents->put(encode(codes)).value(), node.clock()};
  node.write(keys::catalog(numbered<CatalogId>(1), 1), state);
  const auto has_map = [&](const std::string& first, const std::string& second) {
    CaseFile file;
    file.payload.diagnoses.emplace_back().system = first;
    file.payload.additions.diagnosis_codes = {{0, second, "Z37"}};
    choose_map(node.services(), *contents, file);
    return file.map_hash == state.content;
  };
  CHECK(has_map("URN:clinical ", "urn:other"));
  CHECK(has_map("urn:local", "urn:clinical"));
  CHECK_FALSE(has_map("urn:local", "urn:other"));
}

TEST_CASE("code maps: an audit finds the one that was due", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  const auto publish = [&](std::uint32_t number, std::uint64_t minute) {
    contracts::CodeMap codes;
    codes.source.system = "urn:clinical";
    codes.target.system = "urn:insurance";
    codes.name = {"对照", "map"};
    codes.provenance = "edition " + std::to_string(number);
    const contracts::CatalogState state{
        {}, node.self(), contents->put(encode(codes)).value(), TimeMs{minute * kMinuteMs}};
    node.write(keys::catalog(numbered<CatalogId>(1), number), state);
    return state.content;
  };
  const Hash older = publish(1, 100);
  const Hash newer = publish(2, 200);
  contracts::ClaimPayload bill;
  bill.diagnoses.emplace_back().system = "urn:clinical";
  const auto due = [&](const Hash& stated, std::uint64_t from, std::uint64_t to) {
    return due_map(node.services(), *contents, bill, stated, TimeMs{from * kMinuteMs},
                   TimeMs{to * kMinuteMs});
  };
  CHECK(due({}, 105, 300).is_zero());
  CHECK(due({}, 150, 150) == older);
  CHECK(due(newer, 150, 150) == older);
  CHECK(due(older, 205, 300) == older);
  CHECK(due(newer, 150, 300) == newer);
  CHECK(due(older, 211, 300) == newer);
}

TEST_CASE("contents: a damaged file is fetched again from anybody", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  contracts::CodeMap codes;
  codes.source.system = "urn:clinical";
  codes.target.system = "urn:insurance";
  codes.name = {"对照", "map"};
  codes.provenance = "made for this test";
  const Bytes map = encode(codes);
  const Hash content = contents->put(map).value();
  const std::string file = node.path("contents/" + content.hex() + ".content");
  REQUIRE(files::replace_file(file, as_bytes("damaged")).has_value());
  CHECK(contents->bytes(content).error().context.find(content.hex()) != std::string::npos);
  std::set<InstitutionId> asked;
  node.on_sent = [&](const InstitutionId& to, const Bytes&) { asked.insert(to); };
  std::optional<std::string> problem;
  ContentExchange exchange(node.services(), *contents, [&](const auto& text) { problem = text; });
  for (int i = 0; i < 3; ++i) {
    node.services().reconciler.run_due();
    node.move_clock(kMinuteMs);
  }
  CHECK(asked.size() == 2);  // the insurer and the bureau
  CHECK(problem.value_or("").find("baolian restore") != std::string::npos);
  node.services().peers.on_message(node.insurer(), encode(ContentReply{{}, map}));
  node.services().reconciler.run_due();
  node.move_clock(kMinuteMs);
  node.services().reconciler.run_due();
  CHECK_FALSE(problem);
  CHECK(contents->bytes(content).value() == map);
}

TEST_CASE("contents: each institution that named a content is asked for it", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  const std::array publishers = {numbered<InstitutionId>(7), node.insurer()};
  for (std::uint64_t i = 0; i < publishers.size(); ++i) {
    contracts::ProductState product;
    product.insurer = publishers.at(i);
    product.content = numbered<Hash>(1);
    product.premium_sources = {contracts::PremiumSource::cash};
    node.write(keys::product(numbered<ProductId>(i), 1), product);
  }
  std::set<InstitutionId> asked;
  node.on_sent = [&](const InstitutionId& to, const Bytes&) { asked.insert(to); };
  std::optional<std::string> problem;
  ContentExchange exchange(node.services(), *contents, [&](const auto& text) { problem = text; });
  for (int i = 0; i < 2; ++i) {
    node.services().reconciler.run_due();
    node.move_clock(kMinuteMs);
  }
  CHECK(asked == std::set<InstitutionId>(publishers.begin(), publishers.end()));
  CHECK_FALSE(problem);
  node.move_clock(kMapOnItsWayMs);
  node.services().reconciler.run_due();
  CHECK(problem);
}

TEST_CASE("public files: a missing one is fetched, and stops nothing", "[contents]") {
  test::HospitalNode node;
  const auto contents = PublicContents::open(node.path("contents")).value();
  const bool is_own = GENERATE(false, true);
  const contracts::PublicFile file{{}, "later_type", "{}"};
  const auto sent = file_publication(numbered<CatalogId>(5), file, 258).value();
  node.write(keys::catalog(sent.catalog, sent.catalog_version),
             contracts::CatalogState{
                 {}, is_own ? node.self() : node.insurer(), sent.content, node.clock(), sent.kind});
  const auto listed = [&](std::string_view type) {
    return public_files(node.services().state(), *contents, type);
  };
  CHECK_FALSE(listed("regions").at(0).is_here);
  CHECK(public_files(node.services().state(), *contents, "regions", node.self()).empty() ==
        !is_own);
  CHECK(published_maps(node.services()).empty());

  std::set<InstitutionId> asked;
  node.on_sent = [&](const InstitutionId& to, const Bytes&) { asked.insert(to); };
  std::optional<std::string> problem;
  ContentExchange exchange(node.services(), *contents, [&](const auto& text) { problem = text; });
  const auto wait = [&] {
    for (int i = 0; i < 3; ++i) {
      node.services().reconciler.run_due();
      node.move_clock(kMapOnItsWayMs);
    }
  };
  wait();
  CHECK(asked.size() == (is_own ? 2U : 1U));
  CHECK_FALSE(problem);

  SECTION("another node sends it") {
    node.services().peers.on_message(node.insurer(), encode(ContentReply{{}, encode(file)}));
  }
  SECTION("the node stores it itself") { REQUIRE(contents->put(encode(file)).has_value()); }
  wait();
  asked.clear();
  wait();
  CHECK(asked.empty());
  CHECK(listed("regions").empty());
  const PublishedFile found = listed(file.type).at(0);
  CHECK((found.is_here && found.id == sent.catalog && found.version == 258));
  CHECK(contents->file(found.content).value().text == file.text);
}

TEST_CASE("public files: they have limits, and no list has their kind", "[contents]") {
  contracts::PublicFile file{{}, "regions", std::string(contracts::PublicFile::kTextBytesMax, ' ')};
  CHECK(file_publication({}, file).has_value());
  file.text += ' ';
  CHECK_FALSE(file_publication({}, file).has_value());
  CHECK_FALSE(file_publication({}, {{}, "regions", "\xFF"}).has_value());
  CHECK_FALSE(file_publication({}, {{}, "", "{}"}).has_value());
  const contracts::CodeList list{{}, contracts::CatalogKind::file, {"表", "list"}, {}};
  CHECK_FALSE(PublicContents::check(encode(list)).has_value());
}

}  // namespace
}  // namespace baolian::node
