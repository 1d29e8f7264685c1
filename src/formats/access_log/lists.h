/// The hospital's lists of patients, staff and visits. Ids and logins are normalized.
#pragma once

#include <deque>
#include <memory_resource>
#include <string>
#include <vector>

#include "formats/access_log/rejected_lines.h"

namespace baolian::access_log {

struct PatientList {
  /// PatientId::text() and the person's number. They point into `texts`.
  std::deque<std::pair<std::string_view, std::string_view>> numbers;
  std::shared_ptr<std::pmr::memory_resource> texts;
  bool has_plain_digits = false;  ///< see kPlainDigits
  std::size_t without_number = 0;
  std::size_t unreadable = 0;
  RejectedLines rejected{};
  std::vector<std::string> notes;  ///< about the first unreadable lines
  std::vector<std::string> left_out;
};
/// `systems`: genesis `person_id_systems`. Returns: Errc::bad_argument.
Result<PatientList> read_patients(std::string_view bytes, const std::vector<std::string>& systems,
                                  const input::TableChoices& choices = {});

struct StaffLogin {
  std::size_t line = 0;
  std::string login;
  std::string member;  ///< may be empty
  std::string name;
  std::string department;
  std::optional<TimeMs> since;  ///< when this person took the login over
  std::string number{};         ///< the person's; may be empty
};
struct StaffList {
  std::vector<StaffLogin> logins;  ///< in the order of `since`
  std::vector<std::string> left_out;
};
/// Returns: Errc::bad_argument, also if two persons have one login at once; Errc::limit_exceeded.
Result<StaffList> read_staff(std::string_view bytes, std::int16_t utc_offset_minutes,
                             const input::TableChoices& choices = {},
                             const std::vector<std::string>& systems = {});

/// How long after its first day a stay without an end counts. Exports also leave the end of an
/// outpatient's visit empty, and a discharge may never be sent.
inline constexpr std::uint32_t kRunningStayDays = 60;

/// A registration or a stay. Its texts are normalized, and its days are civil days.
struct ListedVisit {
  std::string number;
  std::string name;
  std::string department;
  std::uint32_t from = 0;
  std::optional<std::uint32_t> to{};  ///< none: a registration, or the stay goes on
};
struct VisitList {
  std::deque<ListedVisit> visits;
  std::deque<ListedVisit> cancelled;  ///< none of them is also in `visits`
  bool has_ends = false;              ///< false: no column `to`, so each visit lasts one day
  std::size_t without_number = 0;
  std::size_t unreadable = 0;
  RejectedLines rejected{};
  std::vector<std::string> notes;  ///< about the first unreadable lines
  std::vector<std::string> left_out;
};
/// Returns: as read_staff().
Result<VisitList> read_visits(std::string_view bytes, std::int16_t utc_offset_minutes,
                              const input::TableChoices& choices,
                              const std::vector<std::string>& systems, std::uint32_t today);

/// Adds "line 5: what", up to ten times.
void add_note(std::vector<std::string>& notes, std::size_t line, const std::string& what);

}  // namespace baolian::access_log
