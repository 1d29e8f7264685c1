/// The access log of a system, in any of the formats of docs/integrate/access-logs.md.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "contracts/records/access_report.h"
#include "formats/access_log/patient_ids.h"
#include "formats/input/table_choices.h"

namespace baolian::access_log {

using Kind = contracts::AccessKind;

inline constexpr std::uint32_t kLineBytesMax = 1024 * 1024;
inline constexpr std::size_t kFileBytesMax = 256 * 1024 * 1024;
inline constexpr std::size_t kLinesMax = 1'000'000;
inline constexpr std::uint32_t kUnreadableMax = 10'000;  ///< reading stops after so many lines

/// Both are normalized, and one may be empty.
struct Patient {
  std::string id;      ///< the hospital's own ones (patient_ids.h)
  std::string number;  ///< the person's, not checked yet
  friend auto operator<=>(const Patient&, const Patient&) = default;
};

/// Of a message of syslog.
struct Origin {
  std::string source{};          ///< AuditSourceID
  std::string sender{};          ///< host and program that gave it its number; else empty
  std::optional<TimeMs> sent{};  ///< by the header of a message with a number
};

/// A row of a table, an AuditEvent or an audit message.
struct Line {
  std::size_t place = 0;  ///< line of a table, or position of the event; from 1
  std::string text;       ///< the original, in UTF-8
  std::string number;     ///< in the log; may be empty
  Hash event;             ///< of the line without its patients; equal in another export
  std::optional<TimeMs> time;
  std::string login;  ///< normalized; empty: not named
  bool is_program = false;
  Kind kind = Kind::opened;
  std::vector<Patient> patients;         ///< empty: no access, such as a login or a failed attempt
  std::shared_ptr<const Origin> origin;  ///< may be null
  std::string defect;                    ///< why it cannot be read; has no text of the line
};

/// Keeps lines packed, because a Line takes ten times the bytes of a short row. Each look at one
/// makes a copy.
class Lines {
 public:
  struct Iterator {
    using value_type = Line;
    using difference_type = std::ptrdiff_t;

    Line operator*() const { return lines->at(index); }
    std::optional<const Line> operator->() const { return **this; }
    Iterator& operator++() { return *this = {lines, index + 1}; }
    Iterator operator++(int) { return {lines, index++}; }
    friend bool operator==(const Iterator&, const Iterator&) = default;

    const Lines* lines = nullptr;
    std::size_t index = 0;
  };

  Iterator begin() const { return {this, 0}; }
  Iterator end() const { return {this, size()}; }
  std::size_t size() const { return starts_.size(); }
  bool empty() const { return starts_.empty(); }
  Line at(std::size_t index) const;

  void push_back(const Line& line) { starts_.push_back(pack(line)); }
  void replace(std::size_t index, const Line& line) { starts_.at(index) = pack(line); }

 private:
  struct Start {
    std::uint32_t block;
    std::uint32_t offset;
  };
  Start pack(const Line& line);
  const char* packed(std::size_t index) const;

  std::vector<std::string> blocks_;
  std::deque<Start> starts_;
  std::vector<std::shared_ptr<const Origin>> origins_;
};

enum class Format : std::uint8_t { empty, csv, fhir, atna };
constexpr auto enum_names(Format) {
  return std::array<std::string_view, 4>{"empty", "CSV", "FHIR AuditEvent", "ATNA"};
}

/// One Bundle of a FHIR search. Both addresses may be empty.
struct Page {
  std::string self;
  std::string next;
};

struct Log {
  Format format = Format::empty;
  std::string heading{};               ///< of a table
  std::vector<std::string> columns{};  ///< "操作时间=time"
  Lines lines{};                       ///< those with patients and without a defect have a time
  std::size_t remarks = 0;             ///< further lines, which have neither time nor number
  std::size_t unreadable = 0;
  std::vector<std::string> notes{};     ///< what was assumed
  std::vector<std::string> left_out{};  ///< sheets, rows and columns of a table
  /// With these ReadOptions::columns, each part of the log is read as the whole was.
  std::vector<std::string> columns_of_parts{};
  std::vector<Page> pages{};
  std::string batch{};  ///< "batch" or "transaction" for such a Bundle; each entry is a line
  bool is_syslog = false;
  bool has_own_numbers = true;  ///< they are known to continue those of the system's earlier lines
};

struct ReadOptions {
  std::int16_t utc_offset_minutes = 0;  ///< of times without a zone
  /// Further headings and words: "账号=reader", "审核=changed", "0=failed".
  std::vector<std::string> columns{};
  bool keeps_unreadable_file = false;  ///< the caller counts its lines, and calls check_readable()
  input::TableChoices table{};  ///< `columns` may have such words; `encoding` is of any format
};

bool is_workbook(std::string_view bytes);
/// It begins like "1573 <85>" or "<85>".
bool is_syslog(std::string_view bytes);

/// For a file; an adapter's output may be empty. Returns: Errc::bad_argument.
Result<void> check_not_empty(const Log& log);
/// Returns: Errc::bad_argument with the place, if the log has unreadable lines and no access.
Result<void> check_readable(const Log& log);

/// Returns: Errc::bad_argument with the place, if the file is no log or none of its accesses can
/// be read; Errc::limit_exceeded.
Result<Log> read_log(std::string_view bytes, const ReadOptions& options);

/// The same log as files of about `bytes` each.
std::vector<std::string> split_log(const Log& log, std::size_t bytes);

/// Removes the first message from a stream of syslog. It has its length before it (RFC 5425), or
/// ends with its XML, a line end, NUL or the stream. nullopt: none is complete yet. Returns:
/// Errc::bad_argument.
Result<std::optional<std::string_view>> take_syslog_message(std::string_view& stream, bool is_end);
/// `encoding`: empty for UTF-8.
Line read_syslog_message(std::string_view bytes, std::int16_t utc_offset_minutes,
                         std::string_view encoding = {});
/// The host in the header of a message; "-" if it names none.
std::string syslog_host(std::string_view bytes);

}  // namespace baolian::access_log
