#include "formats/access_log/unreadable_lines.h"

#include <map>
#include <set>

#include "crypto/hash.h"
#include "formats/access_log/formats.h"
#include "formats/access_log/log_time.h"

namespace baolian::access_log {
namespace {

constexpr std::uint64_t kNextPage = 1;  ///< as UnreadableLine::beyond

std::uint64_t short_hash(std::string_view text) {
  return text.empty() ? 0 : read_big_endian(crypto::digest(as_bytes(text)).view().first(8));
}

/// Logs may count from 1 again, so the number alone does not name a line.
std::uint64_t number_hash(const Line& line) {
  std::string text(without_leading(line.number, "0"));
  if (text.empty()) return 0;
  text += "\n" + line.login;
  for (const Patient& one : line.patients)
    text.append("\n").append(first_id(one.id)).append("\n").append(one.number);
  return short_hash(text);
}

/// Whether a line of this time can be the one that was unreadable.
bool fits_time(const UnreadableLine& line, TimeMs time) {
  constexpr std::uint64_t kHalfDayMs = kDayMs / 2;
  if (line.distance == 0) return time <= line.time;
  return time < line.time + kHalfDayMs && line.time < time + kHalfDayMs;
}

bool is_readable(const Line& line) { return line.defect.empty() && line.time; }

/// Its text changes when the patient is filled in, but its event stays.
bool is_event_without_patient(const Line& line) { return line.time && line.patients.empty(); }

/// Equal in another export of the line, also if that has corrected the patient.
std::uint64_t line_hash(const Line& line) { return short_hash(as_text(line.event.view())); }

/// The lines of a file by what unreadable lines know of them.
class FileLines {
 public:
  FileLines(const Log& log, const std::vector<UnreadableLine>& lines) : log_(log) {
    std::set<std::uint64_t> wanted;
    for (const UnreadableLine& one : lines) wanted.insert({one.number, one.neighbour, one.beyond});
    wanted.erase(0);
    for (std::size_t i = 0; i < log.lines.size(); ++i) {
      const Line line = log.lines.at(i);
      for (const std::uint64_t hash :
           {is_readable(line) || is_event_without_patient(line) ? line_hash(line) : 0,
            short_hash(line.text)}) {
        if (wanted.contains(hash)) by_hash_[hash] = i;
      }
      if (const std::uint64_t number = number_hash(line); wanted.contains(number))
        by_number_.emplace(number, i);
    }
  }

  /// The line that stands where this one stood; may be beyond the file's end.
  std::optional<std::size_t> place_of(const UnreadableLine& line) const {
    for (auto [at, end] = by_number_.equal_range(line.number); at != end; ++at) {
      const std::optional<TimeMs> time = log_.lines.at(at->second).time;
      if (!time || fits_time(line, *time)) return at->second;
    }
    if (!by_hash_.contains(line.neighbour)) return std::nullopt;
    const std::size_t neighbour = by_hash_.at(line.neighbour);
    if (line.is_before) {
      return neighbour < line.distance ? std::nullopt : std::optional(neighbour - line.distance);
    }
    const std::size_t place = neighbour + line.distance;
    // The line was deleted, not corrected.
    const auto beyond = by_hash_.find(line.beyond);
    if (beyond != by_hash_.end() && beyond->second <= place) return std::nullopt;
    return place;
  }

 private:
  const Log& log_;
  std::map<std::uint64_t, std::size_t> by_hash_;
  std::multimap<std::uint64_t, std::size_t> by_number_;
};

/// `readable`: the indexes of the file's readable lines.
UnreadableLine describe_line(const Log& log, std::size_t index,
                             const std::vector<std::size_t>& readable, TimeMs now) {
  const Line line = log.lines.at(index);
  UnreadableLine out{now, number_hash(line),
                     is_event_without_patient(line) ? line_hash(line) : short_hash(line.text)};
  if (readable.empty()) return out;
  const auto next = std::ranges::upper_bound(readable, index);
  out.is_before = next == readable.begin();
  const std::size_t neighbour = out.is_before ? *next : *std::prev(next);
  out.time = *log.lines.at(neighbour).time;
  out.neighbour = line_hash(log.lines.at(neighbour));
  out.distance = static_cast<std::uint32_t>(out.is_before ? neighbour - index : index - neighbour);
  if (!out.is_before && next != readable.end()) out.beyond = line_hash(log.lines.at(*next));
  return out;
}

/// A server may repeat an address with another host, or its parameters in another order.
std::uint64_t page_hash(std::string_view address) {
  if (has_text(address, "?")) take_until(address, "?");
  std::uint64_t out = 1;
  while (!address.empty()) out += short_hash(take_until(address, "&"));
  return out;
}

}  // namespace

void UnreadableLines::follow_pages(const Log& log, TimeMs now, bool is_repeated) {
  if (log.pages.empty()) return;
  UnreadableLine next{now};
  for (std::size_t i = log.lines.size(); i > 0 && next.beyond != kNextPage; --i) {
    const Line last = log.lines.at(i - 1);
    if (is_readable(last)) next = {*last.time, 0, line_hash(last), kNextPage, 1};
  }
  std::set<std::uint64_t> came;
  std::set<std::uint64_t> awaited;
  for (const Page& page : log.pages) {
    came.insert(page_hash(page.self));
    awaited.erase(page_hash(page.self));
    // If pages do not have their own addresses, any further page is the next one.
    const std::uint64_t hash = page_hash(page.self.empty() ? "" : page.next);
    if (!page.next.empty() && (page.self.empty() || !came.contains(hash))) awaited.insert(hash);
  }
  // A search that is run again has new addresses.
  const auto erased = std::erase_if(lines, [&](const UnreadableLine& line) {
    return came.contains(line.number) || awaited.contains(line.number) ||
           (line.beyond == kNextPage && line.neighbour == next.neighbour && !awaited.empty());
  });
  if (is_repeated && erased == 0) return;
  for (const std::uint64_t hash : awaited) {
    next.number = hash;
    if (lines.size() < kMax) lines.push_back(next);
  }
}

void UnreadableLines::follow(const Log& log, TimeMs now) {
  std::set<std::size_t> counted;
  if (!lines.empty()) {
    const FileLines file(log, lines);
    std::erase_if(lines, [&](const UnreadableLine& line) {
      const auto place = file.place_of(line);
      if (!place || *place >= log.lines.size()) return false;
      if (!log.lines.at(*place).defect.empty()) counted.insert(*place);
      return is_readable(log.lines.at(*place));
    });
  }
  if (std::ranges::all_of(log.lines, [](const Line& line) { return line.defect.empty(); })) return;
  std::vector<std::size_t> readable;
  for (std::size_t i = 0; i < log.lines.size(); ++i) {
    if (is_readable(log.lines.at(i))) readable.push_back(i);
  }
  for (std::size_t i = 0; i < log.lines.size() && lines.size() < kMax; ++i) {
    if (log.lines.at(i).defect.empty() || counted.contains(i)) continue;
    lines.push_back(describe_line(log, i, readable, now));
  }
}

}  // namespace baolian::access_log
