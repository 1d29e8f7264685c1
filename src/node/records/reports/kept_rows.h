/// What the local store has of the access logs of this institution's systems.
#pragma once

#include "formats/access_log/intake.h"
#include "formats/access_log/unreadable_lines.h"
#include "node/runtime/store/log_losses.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

inline constexpr std::uint32_t kAccessesOfPart = 1000;

/// What each report says about the whole log.
struct LogStanding {
  TimeMs complete_until;
  std::uint64_t missing = 0;
  std::uint64_t unassigned = 0;
  bool is_ended = false;

  FIELDS(LogStanding){
      FIELD(complete_until, "newest line, ms"),
      FIELD(missing, "log numbers or unreadable lines, and accesses that became too old"),
      FIELD(unassigned, "accesses without a person"),
      FIELD(is_ended, "no further report is owed"),
  };
};

struct KeptSystem {
  Version<1> version;
  std::string name;
  access_log::LogNumbers numbers;
  std::string last_number;
  TimeMs last_time;
  TimeMs complete_until;
  std::uint64_t never_assigned = 0;
  std::uint64_t never_reported = 0;
  bool is_ended = false;
  std::uint64_t reports = 0;
  LogStanding reported;

  FIELDS(KeptSystem){
      FIELD(name, at_most(contracts::kSystemNameMax), "as on the chain"),
      FIELD(numbers, "of its lines"),
      FIELD(last_number, at_most(access_log::kNameBytesMax), "that its program printed"),
      FIELD(last_time, "of that line, ms"),
      FIELD(complete_until, "newest line, ms"),
      FIELD(never_assigned, "accesses whose person did not come in time"),
      FIELD(never_reported, "accesses that did not reach the chain in time"),
      FIELD(is_ended, "by `access end`"),
      FIELD(reports, "number of the last report that was made"),
      FIELD(reported, "what that report says"),
  };
};

/// A sender of syslog. The system of a lost message is not known, so its gaps count for
/// each.
struct KeptSender {
  Version<1> version;
  access_log::LogNumbers numbers;
  std::uint64_t missing = 0;
  std::vector<SystemId> systems;

  FIELDS(KeptSender){
      FIELD(numbers, "of all its messages"),
      FIELD(missing, "of these"),
      FIELD(systems, at_most(contracts::kSystemsMax), "that got messages from it"),
  };
};

struct LoginHolder {
  TimeMs since;
  contracts::AccessReader code;
  std::string name;
  std::string department;

  FIELDS(LoginHolder){
      FIELD(since, "ms"),
      FIELD(code, "as on the chain"),
      FIELD(name, at_most(access_log::kNameBytesMax), "from the list of staff"),
      FIELD(department, at_most(access_log::kNameBytesMax), "from the same"),
  };
};

/// Who had a login. Hospitals pass the logins of interns and of those who left on to others.
struct KeptReader {
  static constexpr std::uint32_t kHoldersMax = 1000;

  Version<1> version;
  std::vector<LoginHolder> holders;

  /// The first holder also stands for all earlier times. Requires: a holder.
  const LoginHolder& at(TimeMs time) const {
    return *std::prev(std::ranges::upper_bound(holders.begin() + 1, holders.end(), time, {},
                                               &LoginHolder::since));
  }

  FIELDS(KeptReader){FIELD(holders, at_most(kHoldersMax), "in the order of time")};
};

struct KeptAccess {
  TimeMs time;
  Hash event;
  LogMark identity;
  std::string patient;
  std::string person;
  std::string login;
  contracts::AccessReader reader;
  access_log::Kind kind{access_log::Kind::opened};
  bool is_program = false;
  std::uint16_t line = 0;

  FIELDS(KeptAccess){
      FIELD(time, "by the system's clock, ms"),
      FIELD(event, "of its line"),
      FIELD(identity, "equal for a repeated line"),
      FIELD(patient, at_most(access_log::kNameBytesMax), "the hospital's id"),
      FIELD(person, at_most(access_log::kNameBytesMax), "empty: unassigned"),
      FIELD(login, at_most(access_log::kNameBytesMax), "empty: not named"),
      FIELD(reader, "as on the chain"),
      FIELD(kind, "what the reader did"),
      FIELD(is_program, "the reader is no person"),
      FIELD(line, "index of its original"),
  };
};

/// Accesses of one hour that arrived together.
struct LogPart {
  Version<1> version;
  TimeMs received;
  std::string sender;
  std::string heading;
  std::vector<std::string> lines;
  std::vector<KeptAccess> accesses;

  void add(KeptAccess access, const std::string& text) {
    if (lines.empty() || lines.back() != text) lines.push_back(text);
    access.line = static_cast<std::uint16_t>(lines.size() - 1);
    accesses.push_back(std::move(access));
  }
  LogPart emptied() const { return {{}, received, sender, heading, {}, {}}; }

  FIELDS(LogPart){
      FIELD(received, "by the node's clock, ms"),
      FIELD(sender, at_most(256), "member and address, syslog, or program"),
      FIELD(heading, at_most(access_log::kLineBytesMax), "of a table"),
      FIELD(lines, list_of_bytes(kAccessesOfPart, access_log::kLineBytesMax), "the originals"),
      FIELD(accesses, at_most(kAccessesOfPart), "one for each patient of a line"),
  };
};

/// Rows of one day that are on the chain, but whose lines this node lost in a restore.
struct ForgottenRows {
  Version<1> version;
  std::uint64_t last_report = 0;
  std::vector<contracts::ReportedAccess> rows;

  FIELDS(ForgottenRows){
      FIELD(last_report, "the newest report whose rows were added"),
      FIELD(rows, at_most(UINT32_MAX), "whose lines have not come again yet"),
  };
};

struct PartName {
  TimeMs hour;
  LogMark id;

  FIELDS(PartName){FIELD(hour, "its beginning, ms"), FIELD(id, "random")};
};

/// Opens RecordsReport::log of the reports that were made together.
struct LogOpening {
  Version<1> version;
  std::uint64_t first_report = 0;
  Salt salt;
  std::vector<PartName> parts;

  FIELDS(LogOpening){
      FIELD(first_report, "the key has the last one"),
      FIELD(salt, "random"),
      FIELD(parts, at_most(UINT16_MAX), "whose lines were hashed, in this order"),
  };
};

}  // namespace baolian::node
