#include "node/runtime/monitoring/metrics.h"

#include <map>
#include <set>
#include <sstream>

#include "node/runtime/operation/facts.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

/// Lines of the page that are no comments: "name{labels}" -> value.
std::map<std::string, std::string> samples(const std::string& page) {
  std::map<std::string, std::string> out;
  std::istringstream in(page);
  for (std::string line; std::getline(in, line);) {
    if (line.starts_with('#')) continue;
    const std::size_t space = line.rfind(' ');
    REQUIRE(space != std::string::npos);
    INFO(line);
    CHECK(out.emplace(line.substr(0, space), line.substr(space + 1)).second);  // no sample twice
  }
  return out;
}

TEST_CASE("metrics: what the alerts need is there", "[operation]") {
  MetricFigures figures;
  figures.facts = test::healthy();
  figures.facts.peers[1].is_connected = false;
  figures.facts.peers[2].clock_ms = 1'500;
  figures.view_changes = 3;
  figures.operations_rejected = 7;
  figures.newest_backup = TimeMs{61'500};
  figures.is_backup_damaged = true;
  const auto found = samples(metrics_text(figures));
  CHECK(found.at("baolian_ready") == "1");
  CHECK(found.at("baolian_height_certified") == "100");
  CHECK(found.at("baolian_blocks_behind") == "0");
  CHECK(found.at("baolian_validators_reachable") == "3");
  CHECK(found.at("baolian_validators_voting") == "3");
  CHECK(found.at("baolian_reserve") == "0");
  CHECK(found.at("baolian_leader_known") == "1");
  CHECK(found.at("baolian_quorum_reachable") == "1");
  CHECK(found.at("baolian_view_changes_total") == "3");
  CHECK(found.at("baolian_operations_total{outcome=\"rejected\"}") == "7");
  CHECK(found.at("baolian_backup_timestamp_seconds") == "61");
  CHECK(found.at("baolian_backup_damaged") == "1");
  const auto peer = [](const char* name, const char* institution, int number) {
    return std::string(name) + "{peer=\"" + institution + "\",address=\"10.0.0." +
           std::to_string(number) + ":7100\"}";
  };
  CHECK(found.at(peer("baolian_peer_connected", "Hospital A", 1)) == "1");
  CHECK(found.at(peer("baolian_peer_connected", "Insurer A", 2)) == "0");
  CHECK(found.at(peer("baolian_peer_clock_difference_seconds", "Insurer B", 3)) == "1.5");
  CHECK(std::stoull(found.at("process_resident_memory_bytes")) > 1'000'000);
  CHECK(std::stoull(found.at("process_open_fds")) > 2);
}

TEST_CASE("metrics: names of institutions cannot break a line", "[operation]") {
  MetricFigures figures;
  figures.facts = test::healthy();
  figures.facts.peers[0].name = "a\"b\\c\nd";
  CHECK_THAT(metrics_text(figures), Catch::Contains(R"({peer="a\"b\\c\nd",)"));
}

}  // namespace
}  // namespace baolian::node
