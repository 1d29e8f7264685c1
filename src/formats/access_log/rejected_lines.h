/// The unreadable lines of a log or list, for the person who corrects them.
#pragma once

#include <string>
#include <vector>

#include "formats/access_log/log.h"

namespace baolian::access_log {

struct RejectedLine {
  std::uint64_t line = 0;
  std::string reason{};

  FIELDS(RejectedLine){
      FIELD(line, "line of a table, or position of the event; from 1"),
      FIELD(reason, at_most(1024), "why it cannot be read"),
  };
};

/// Keeps the first kUnreadableMax.
struct RejectedLines {
  std::vector<RejectedLine> lines{};
  std::string file{};  ///< their original texts, below the heading of a table; empty without lines

  static RejectedLines of(const Log& log);
  void add(std::string_view heading, RejectedLine line, std::string_view text);
};

}  // namespace baolian::access_log
