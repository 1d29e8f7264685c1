/// Access logs and their lists. What is read must fit into the node's store, and a log that is
/// taken a second time must add nothing.
#include "core/assert.h"
#include "formats/access_log/intake.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/access_log/unreadable_lines.h"

namespace baolian::access_log {
namespace {

const std::vector<std::string> kPersonSystems = {"urn:oid:2.16.156.10011.1.3"};

bool fits_store(std::string_view text, std::size_t bytes_max) {
  return text.empty() || is_text_within(text, bytes_max);
}

void take_twice(const Log& log) {
  const ListedPerson list = [](const std::string& id) { return id.size() == 4 ? id : ""; };
  const Issuers issuers = *Issuers::named({"HIS"});
  std::set<Hash> known;
  const Surroundings around{read_time("2026-12-15 12:00", 480)->at, 480, kPersonSystems,
                            [&](const std::string& ids) { return issuers.person_of(ids, list); },
                            [&](TimeMs, const Hash& identity) { return known.contains(identity); }};
  const Intake intake = take_in(log, around, issuers);
  for (const Access& one : intake.accesses) {
    ASSERT(fits_store(one.line->text, kLineBytesMax));
    ASSERT(fits_store(one.line->login, kNameBytesMax));
    ASSERT(fits_store(one.patient, kNameBytesMax));
    known.insert(one.identity);
  }
  for (const std::string& note : intake.notes) ASSERT(is_utf8(note));
  ASSERT(take_in(log, around).accesses.empty());
  LogNumbers numbers;
  numbers.add(intake.numbers);
  for (const auto& [sender, runs] : numbers_of_senders(log, around)) numbers.add(runs);
  ASSERT(decode<LogNumbers>(encode(numbers)).has_value());
  UnreadableLines unreadable;
  for (const bool is_repeated : {false, true}) {
    unreadable.follow(log, around.now);
    unreadable.follow_pages(log, around.now, is_repeated);
  }
  ASSERT(decode<UnreadableLines>(encode(unreadable)).has_value());
}

void read_as_each_file(std::string_view bytes) {
  if (const auto log = read_log(bytes, {480, {}, true})) take_twice(*log);
  if (const auto list = read_patients(bytes, kPersonSystems)) {
    for (const auto& [id, number] : list->numbers) ASSERT(fits_store(id, kNameBytesMax));
  }
  if (const auto list = read_staff(bytes, 480)) {
    for (const StaffLogin& one : list->logins)
      ASSERT(fits_store(one.name, kNameBytesMax) && fits_store(one.department, kNameBytesMax));
  }
}

}  // namespace
}  // namespace baolian::access_log

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  baolian::access_log::read_as_each_file(baolian::as_text({data, size}));
  return 0;
}
