#include "node/runtime/base/staff_log.h"

#include <filesystem>

#include "core/file.h"
#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

struct LogFolder {
  ledger::test::TemporaryDirectory directory;
  std::unique_ptr<StaffLog> open() const {
    return StaffLog::open(directory.path() + "/staff-log", crypto::Secret::copy_of(Bytes(32, 9)))
        .value();
  }
};

StaffEntry entry_at(std::uint64_t ms) {
  StaffEntry out;
  out.at = TimeMs{ms};
  out.action = "consent list";
  out.about = std::to_string(ms);
  return out;
}

TEST_CASE("staff log: every entry is there after a restart, once and in order", "[staff-log]") {
  const LogFolder desk;
  constexpr std::uint64_t kCount = 2 * StaffLog::kEntriesOfFile + 3;
  std::unique_ptr<StaffLog> log;
  for (std::uint64_t i = 0; i < kCount; ++i) {
    if (i % 100 == 0) log = desk.open();
    REQUIRE(log->add(entry_at(i)).has_value());
  }
  log = desk.open();
  std::uint64_t seen = 0;
  std::uint64_t begin = 0;
  do {
    const StaffLog::Page page = log->read(begin, TimeMs{0}, TimeMs{UINT64_MAX}, 200).value();
    for (const StaffEntry& entry : page.entries) CHECK(entry == entry_at(seen++));
    begin = page.next;
  } while (begin != 0);
  CHECK(seen == kCount);
}

TEST_CASE("staff log: it says when entries were lost", "[staff-log]") {
  const LogFolder desk;
  const MemberId program;
  const auto gaps = [](const StaffLog& log, std::uint64_t from, std::uint64_t to) {
    return log.gaps(TimeMs{from}, TimeMs{to}).value().size();
  };
  {
    const auto log = desk.open();
    REQUIRE(log->begin(program, TimeMs{100}, /*has_run=*/false).has_value());
  }
  {
    const auto log = desk.open();
    REQUIRE(log->begin(program, TimeMs{200}, /*has_run=*/true).has_value());
    CHECK(gaps(*log, 0, UINT64_MAX) == 0);  // a quiet node is restarted
  }
  const std::string folder = desk.directory.path() + "/staff-log/";
  REQUIRE(files::replace_file(folder + std::string(StaffLog::kRestoredFrom), as_bytes("300")));
  for (int start = 0; start < 2; ++start) {  // the second one finds nothing new
    const auto log = desk.open();
    REQUIRE(log->begin(program, TimeMs{500}, /*has_run=*/true).has_value());
    CHECK(gaps(*log, 0, UINT64_MAX) == 1);
    CHECK(gaps(*log, 350, 400) == 1);
    CHECK(gaps(*log, 0, 300) == 0);
    CHECK(gaps(*log, 501, UINT64_MAX) == 0);
  }
  std::filesystem::remove_all(folder);
  const auto log = desk.open();
  REQUIRE(log->begin(program, TimeMs{700}, /*has_run=*/true).has_value());
  CHECK(gaps(*log, 0, 1) == 1);
}

TEST_CASE("staff log: lost files come back after the node began a new list", "[staff-log]") {
  namespace fs = std::filesystem;
  const LogFolder desk;
  const std::string folder = desk.directory.path() + "/staff-log";
  REQUIRE(desk.open()->add(entry_at(100)).has_value());
  fs::rename(folder, folder + ".backup");
  REQUIRE(desk.open()->begin(MemberId{}, TimeMs{700}, /*has_run=*/true).has_value());
  REQUIRE(desk.open()->add(entry_at(800)).has_value());
  fs::copy(folder + ".backup", folder,
           fs::copy_options::recursive | fs::copy_options::skip_existing);
  const auto log = desk.open();
  std::vector<TimeMs> times;
  std::uint64_t begin = 0;
  do {
    const StaffLog::Page page = log->read(begin, TimeMs{0}, TimeMs{UINT64_MAX}, 1).value();
    for (const StaffEntry& entry : page.entries) times.push_back(entry.at);
    begin = page.next;
  } while (begin != 0);
  CHECK(times == std::vector{TimeMs{100}, TimeMs{700}, TimeMs{800}});
  CHECK(log->gaps(TimeMs{0}, TimeMs{100}).value().empty());
  CHECK(log->gaps(TimeMs{0}, TimeMs{101}).value().size() == 1);
}

TEST_CASE("staff log: a period", "[staff-log]") {
  const LogFolder desk;
  const auto log = desk.open();
  CHECK(log->read(0, TimeMs{0}, TimeMs{UINT64_MAX}, 10).value().entries.empty());
  for (std::uint64_t i = 0; i < 20; ++i) REQUIRE(log->add(entry_at(i)).has_value());
  const auto page = log->read(0, TimeMs{5}, TimeMs{8}, 10).value();
  CHECK(page.entries == std::vector{entry_at(5), entry_at(6), entry_at(7)});
  CHECK(page.next == 0);
  CHECK(log->read(50, TimeMs{0}, TimeMs{UINT64_MAX}, 10).value().entries.empty());
}

}  // namespace
}  // namespace baolian::node
