/// Accesses in an institution's own systems: the operation records.report, its events and its
/// state. Since protocol version 3.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/event_kind.h"
#include "contracts/operation_kind.h"
#include "contracts/types.h"
#include "ledger/storage/state_view.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kReportRowsMax = 1000;
inline constexpr std::uint32_t kReportDaysMax = 31;
inline constexpr std::uint32_t kSystemNameMax = 32;
inline constexpr std::uint32_t kSystemsMax = 256;  ///< of an institution, ended ones included
/// How far the clock of a reporting node may be ahead of the block's time.
inline constexpr std::uint64_t kReportAheadMs = 10ULL * 60'000;

using AccessPseudonym = FixedBytes<struct AccessPseudonymTag, 16>;
using AccessReader = FixedBytes<struct AccessReaderTag, 8>;

enum class AccessKind : std::uint8_t { opened = 1, listed = 2, copied = 3, changed = 4 };
constexpr auto enum_names(AccessKind) {
  return std::array<std::string_view, 5>{"", "opened", "listed", "copied", "changed"};
}

/// The accesses of one reader and kind to one person's data within an hour.
struct ReportedAccess {
  AccessPseudonym person;
  AccessReader reader;
  std::uint16_t minute = 0;
  std::uint16_t count = 1;
  AccessKind kind{AccessKind::opened};
  ReadMode mode{ReadMode::human};

  friend auto operator<=>(const ReportedAccess&, const ReportedAccess&) = default;
  FIELDS(ReportedAccess){
      FIELD(person, "beginning of the pseudonym for this institution and day"),
      FIELD(reader, "beginning of the member id, or keyed hash of the login"),
      FIELD(minute, "of the first access in the civil day, 0 to 1,439"),
      FIELD(count, "accesses, at least 1"),
      FIELD(kind, "what the reader did"),
      FIELD(mode, "person or program"),
  };
};
static_assert(encoded_size(ReportedAccess{}) == 30);

/// records.report, by a gateway or agent of the institution whose system it is.
struct RecordsReport {
  static constexpr OperationKind kKind = OperationKind::records_report;
  Version<1> version;
  std::string system;
  std::uint64_t number = 1;
  std::uint32_t day = 0;
  std::vector<ReportedAccess> rows;
  TimeMs complete_until;
  std::uint64_t missing = 0;
  std::uint64_t unassigned = 0;
  Commitment log;
  bool is_ended = false;

  FIELDS(RecordsReport){
      FIELD(system, between(1, kSystemNameMax), "its name"),
      FIELD(number, "of this system's reports, from 1"),
      FIELD(day, "civil day of the rows; ignored without rows"),
      FIELD(rows, set_of(kReportRowsMax), "the accesses"),
      FIELD(complete_until, "end of the system's log as reported so far, ms"),
      FIELD(missing, "lines of the whole log that are missing now"),
      FIELD(unassigned, "accesses of the whole log that have no person now"),
      FIELD(log, "salted hash of the original lines"),
      FIELD(is_ended, "1: the system has ended and owes no further report"),
  };
};

struct AccessesReported {
  static constexpr EventKind kKind = EventKind::accesses_reported;
  Version<1> version;
  InstitutionId institution;
  std::string system;
  std::uint64_t number = 0;
  TimeMs due;

  FIELDS(AccessesReported){
      FIELD(institution, "who reported"),
      FIELD(system, between(1, kSystemNameMax), "its system"),
      FIELD(number, "of the report; the rows are in the operation"),
      FIELD(due, "of the next report, ms; 0 = the system has ended"),
  };
};

struct AccessSourceState {
  Version<1> version;
  InstitutionId institution;
  std::string system;
  std::uint64_t last_number = 0;
  TimeMs complete_until;
  std::uint64_t missing = 0;
  std::uint64_t unassigned = 0;
  bool is_ended = false;
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
  TimeMs due;

  FIELDS(AccessSourceState){
      FIELD(institution, "whose system it is"),
      FIELD(system, between(1, kSystemNameMax), "its name"),
      FIELD(last_number, "of its reports"),
      FIELD(complete_until, "as last reported, ms"),
      FIELD(missing, "as last reported"),
      FIELD(unassigned, "as last reported"),
      FIELD(is_ended, "as last reported"),
      FIELD(first_day, "earliest civil day with rows; 0 = none"),
      FIELD(last_day, "latest civil day with rows; 0 = none"),
      FIELD(due, "of the next report, ms; 0 = the system has ended"),
  };
};

/// The value of a deadline of kind access_report.
struct DueReport {
  Version<1> version;
  InstitutionId institution;
  std::string system;
  TimeMs due;

  FIELDS(DueReport){
      FIELD(institution, "who owes the report"),
      FIELD(system, between(1, kSystemNameMax), "its system"),
      FIELD(due, "until when, ms"),
  };
};

/// The reports that a sweep found missing. Their lines follow those of its AlarmsRaised.
struct ReportsMissed {
  static constexpr EventKind kKind = EventKind::reports_missed;
  Version<1> version;
  std::vector<DueReport> alarms;

  FIELDS(ReportsMissed){FIELD(alarms, between(1, 64), "in order of time")};
};

/// ASCII letters, digits, '-', '_' and '.', but no '.' first, and neither "patients" nor "staff":
/// the name is part of a request's path.
bool is_system_name(std::string_view name);
std::optional<AccessSourceState> find_access_source(const ledger::StateReader& state,
                                                    const InstitutionId& institution,
                                                    std::string_view system);
/// The systems of all institutions, ascending by institution and name.
std::vector<AccessSourceState> stored_access_sources(const ledger::StateReader& state);

}  // namespace baolian::contracts
