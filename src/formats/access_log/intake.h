/// What becomes of the lines of a log, and how accesses become rows.
#pragma once

#include <functional>
#include <utility>

#include "formats/access_log/log.h"
#include "formats/access_log/log_numbers.h"

namespace baolian::access_log {

/// So many days before today an access is still taken.
inline constexpr std::uint32_t kDaysBack = 31;

/// Each patient of a line counts; `ignored` and `unreadable` count lines.
struct Counts {
  std::uint64_t accesses = 0;
  std::uint64_t repeated = 0;
  std::uint64_t ignored = 0;
  std::uint64_t unassigned = 0;
  std::uint64_t too_old = 0;
  std::uint64_t waiting = 0;
  std::uint64_t unreadable = 0;

  FIELDS(Counts){
      FIELD(accesses, "become rows now"),
      FIELD(repeated, "came before"),
      FIELD(ignored, "no access to a patient's data"),
      FIELD(unassigned, "wait for the person's number"),
      FIELD(too_old, "not taken"),
      FIELD(waiting, "wait for their time"),
      FIELD(unreadable, "not taken"),
  };
};

/// One patient of a line.
struct Access {
  Lines::Iterator line;
  TimeMs time;
  Hash identity;        ///< with the patient as the line names it
  std::string patient;  ///< ids, or else the text in place of the number
  std::string person;   ///< empty: unassigned
};

/// Unpacks a line once for all its patients, who can be thousands.
class LineOfAccess {
 public:
  const Line& operator()(const Access& access) {
    if (std::exchange(last_, access.line) != access.line) line_ = *access.line;
    return line_;
  }

 private:
  Lines::Iterator last_;
  Line line_;
};

/// An access that has a person is known under this identity too.
Hash identity_of(const Hash& event, std::string_view person);

struct Surroundings {
  TimeMs now;
  std::int16_t utc_offset_minutes = 0;
  std::vector<std::string> person_id_systems;
  /// Empty for an unknown patient id.
  std::function<std::string(const std::string& patient)> person_of;
  /// Whether an earlier file had this access. Empty: there was none.
  std::function<bool(TimeMs time, const Hash& identity)> is_known;
  TimeMs complete_until{};  ///< by the earlier files; 0: there was none
};

struct Intake {
  Counts counts;
  std::vector<Access> accesses;  ///< new ones, also unassigned and waiting; they point into the log
  std::vector<NumberRun> numbers;  ///< of a table
  std::uint64_t lost = 0;          ///< too old, and after the end of the earlier files
  TimeMs complete_until;
  std::vector<std::string> notes;
};
Intake take_in(const Log& log, const Surroundings& around);
/// The same, with a note on the issuers that are not named.
Intake take_in(const Log& log, const Surroundings& around, const Issuers& issuers);
/// The first for a part of the lines, which bounds the memory. `out` begins as begin_intake() gives
/// it; its accesses are replaced. Returns the index of the next line.
std::size_t take_in_part(const Log& log, std::size_t first, const Surroundings& around,
                         Intake& out);
Intake begin_intake(const Log& log, TimeMs now);

/// By Origin::sender. A sender of syslog counts all its messages, of whatever system or content
/// (RFC 5424, 7.3.1).
using SenderNumbers = std::map<std::string, std::vector<NumberRun>>;
SenderNumbers numbers_of_senders(const Log& log, const Surroundings& around);
/// Adds the issuers that are not named, of the unassigned accesses.
void add_unnamed_issuers(const Intake& intake, const Issuers& issuers, std::set<std::string>& out);

struct Row {
  TimeMs first;
  std::string person;
  std::string reader;
  bool is_program = false;
  Kind kind = Kind::opened;
  std::uint64_t count = 1;
};
/// Joins the rows of one person, reader, kind and hour. In the order of time.
std::vector<Row> join_rows(std::vector<Row> rows, std::int16_t utc_offset_minutes);

}  // namespace baolian::access_log
