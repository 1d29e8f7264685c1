#include "node/runtime/base/staff_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "core/file.h"
#include "core/text.h"

namespace baolian::node {
namespace {

constexpr std::size_t kPage = 1'000;

TimeMs time_in(std::string_view text) {
  TimeMs out;
  std::from_chars(text.data(), text.data() + text.size(), out.value);
  return out;
}

/// Names sort like the numbers.
std::string name_of(std::uint64_t first) { return fmt::format("{:016x}", first); }

}  // namespace

Result<std::unique_ptr<StaffLog>> StaffLog::open(const std::string& directory,
                                                 vault::StorageKeys key) {
  TRY(vault::SealedDirectory files,
      vault::SealedDirectory::open(directory, "staff-log", std::move(key)));
  std::unique_ptr<StaffLog> out(new StaffLog(std::move(files), directory));
  TRY(const std::vector<std::string> names, out->files_.names());
  if (!names.empty()) {
    auto newest = out->files_.get_object<Part>(names.back());
    if (!newest) {
      return fail(newest.error().code, directory + "/" + names.back() +
                                           ".sealed is damaged: restore it from a backup (" +
                                           newest.error().context + ")");
    }
    out->newest_ = *std::move(newest);
  }
  out->is_new_ = names.empty();
  return out;
}

Result<void> StaffLog::begin(const MemberId& program, TimeMs now, bool has_run) {
  const std::string marker = directory_ + "/" + std::string(kRestoredFrom);
  const auto restored = files::read_file(marker);
  if (restored || (is_new_ && has_run)) {
    // Numbers above all earlier ones, so that a restore can still add the lost files.
    if (is_new_) newest_.first = now.value * kEntriesOfFile;
    const TimeMs since = restored ? time_in(as_text(*restored)) : TimeMs{0};
    TRY(add({now, program, std::string(kLost), std::to_string(since.value), {}, {}}));
  } else if (is_new_) {
    TRY(files_.put_object(name_of(0), newest_));
  }
  return files::remove_file(marker);
}

Result<std::vector<StaffLog::Gap>> StaffLog::gaps(TimeMs from, TimeMs to) const {
  std::vector<Gap> out;
  std::uint64_t next = 0;
  TimeMs before;  // of the entry before, which a restore may have brought back
  do {
    TRY(const Page page, read(next, TimeMs{}, TimeMs{UINT64_MAX}, kPage));
    for (const StaffEntry& entry : page.entries) {
      if (entry.action == kLost && from <= entry.at) {
        const TimeMs stated = time_in(entry.about);
        const TimeMs since = stated == TimeMs{} ? before : stated;
        if (since < to) out.push_back({since, entry.at});
      }
      before = entry.at;
    }
    next = page.next;
  } while (next != 0);
  return out;
}

Result<void> StaffLog::append(std::vector<StaffEntry> entries) {
  for (auto next = entries.begin(); next != entries.end();) {
    Part part = newest_;
    if (part.entries.size() == kEntriesOfFile) part = {{}, newest_.first + kEntriesOfFile, {}};
    while (next != entries.end() && part.entries.size() < kEntriesOfFile)
      part.entries.push_back(std::move(*next++));
    TRY(files_.put_object(name_of(part.first), part));
    newest_ = std::move(part);
  }
  return ok();
}

Result<void> StaffLog::add(StaffEntry entry) {
  // A question and its reason can be longer than an entry. `audit question` has them whole.
  entry.about = clipped(entry.about, 128);
  entry.evidence = clipped(entry.evidence, 192);
  const std::lock_guard lock(mutex_);
  return append({std::move(entry)});
}

Result<void> StaffLog::add_looks(const StaffEntry& look, std::uint32_t day,
                                 const std::set<std::string>& persons) {
  const std::lock_guard lock(mutex_);
  if (day != day_of_looks_) looks_.clear();
  day_of_looks_ = day;
  std::vector<StaffEntry> entries;
  for (const std::string& person : persons) {
    if (!person.empty() && !looks_.contains({look.member, look.action, person}))
      entries.emplace_back(look).about = person;
  }
  TRY(append(entries));
  for (const StaffEntry& one : entries) looks_.emplace(one.member, one.action, one.about);
  return ok();
}

Result<StaffLog::Part> StaffLog::part_from(std::uint64_t first) const {
  auto part = files_.get_object<Part>(name_of(first));
  if (part) return part;
  TRY(const std::vector<std::string> names, files_.names());
  const auto next = std::lower_bound(names.begin(), names.end(), name_of(first));
  if (next == names.end() || *next == name_of(first)) return part;
  TRY(Part later, files_.get_object<Part>(*next));
  const bool follows_loss = !later.entries.empty() && later.entries.front().action == kLost;
  if (follows_loss) return later;
  return part;
}

std::uint64_t StaffLog::next_number() const {
  const std::lock_guard lock(mutex_);
  return newest_.first + newest_.entries.size();
}

Result<StaffLog::Page> StaffLog::read(std::uint64_t begin, TimeMs from, TimeMs to,
                                      std::size_t limit,
                                      const std::function<bool(const StaffEntry&)>& fits) const {
  Page out;
  const std::uint64_t end = next_number();
  while (begin < end) {
    TRY(const Part part, part_from(begin - begin % kEntriesOfFile));
    const std::uint64_t first = part.first;
    for (begin = std::max(begin, first); begin < first + part.entries.size() && begin < end;
         ++begin) {
      const StaffEntry& entry = part.entries[begin - first];
      if (entry.at < from || to <= entry.at || (fits && !fits(entry))) continue;
      if (out.entries.size() == limit) {
        out.next = begin;
        return out;
      }
      out.entries.push_back(entry);
      out.numbers.push_back(begin);
    }
    begin = std::max(begin, first + kEntriesOfFile);
  }
  return out;
}

}  // namespace baolian::node
