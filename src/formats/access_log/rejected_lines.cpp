#include "formats/access_log/rejected_lines.h"

namespace baolian::access_log {

RejectedLines RejectedLines::of(const Log& log) {
  RejectedLines out;
  if (log.unreadable == 0) return out;
  for (const Line& line : log.lines) {
    if (!line.defect.empty()) out.add(log.heading, {line.place, line.defect}, line.text);
  }
  return out;
}

void RejectedLines::add(std::string_view heading, RejectedLine line, std::string_view text) {
  if (lines.size() == kUnreadableMax) return;
  // The byte-order mark tells a spreadsheet program the encoding.
  if (lines.empty() && !heading.empty()) file.append("\xEF\xBB\xBF").append(heading).append("\n");
  lines.push_back(std::move(line));
  file.append(text).append("\n");
}

}  // namespace baolian::access_log
