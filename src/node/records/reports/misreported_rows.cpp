#include "node/records/reports/misreported_rows.h"

#include <algorithm>

#include "crypto/hash.h"
#include "formats/access_log/log_time.h"

namespace baolian::node {
namespace {

constexpr Call<MisreportedRequest, MisreportedReply> kMisreportedCall{
    {.callers = active_institution,
     .timeout_ms = 3'000,
     .needs_only_connection = true,
     .in_upgrade_mode = true}};

}  // namespace

LogMark row_mark(const contracts::ReportedAccess& row, TimeMs hour, const ReportPlace& place,
                 bool is_partial) {
  const Hash hash =
      crypto::digest({row.person.view(), row.reader.view(), encode(row.kind), encode(hour),
                      encode(place.number), encode(is_partial), as_bytes(place.system)});
  return LogMark::from(hash.view().first(LogMark::kSize));
}

void serve_misreported_rows(const Services& services) {
  services.peers.serve(
      kMisreportedCall,
      [&services](const InstitutionId&,
                  const MisreportedRequest& asked) -> Served<MisreportedReply> {
        MisreportedReply out;
        const TimeMs first{asked.from.value - std::min(asked.from.value, access_log::kDayMs)};
        const Result<void> read = services.store.find_key(
            kMisreportedRows, std::pair{first, LogMark{}}, [&](const auto& key) {
              out.rows.push_back(key.second);
              return key.first > asked.to || out.rows.size() == MisreportedReply::kRowsMax;
            });
        if (!read) return {};
        return out;
      });
}

bool MisreportedRows::contains(const FoundRow& one, bool is_partial) const {
  const auto found = marks.find(one.place.reporter);
  const TimeMs hour = access_log::start_of(access_log::kHourMs, one.time, utc_offset_minutes);
  return found != marks.end() && !found->second.empty() &&
         found->second.contains(row_mark(one.row, hour, one.place, is_partial));
}

const char* MisreportedRows::correction_of(const FoundRow& one) const {
  if (contains(one)) return "to_other_person";
  return contains(one, /*is_partial=*/true) ? "in_part" : nullptr;
}

MisreportedRows find_misreported(const Services& services, const std::vector<FoundRow>& rows,
                                 TimeMs from, TimeMs to) {
  MisreportedRows out;
  out.utc_offset_minutes = services.genesis.utc_offset_minutes;
  for (const FoundRow& one : rows) out.silent.insert(one.place.reporter);
  auto replies = services.peers.call_each(kMisreportedCall, out.silent, {.from = from, .to = to});
  while (const auto reply = replies.next()) {
    const std::vector<LogMark>& marks = reply->second.rows;
    out.marks[reply->first].insert(marks.begin(), marks.end());
    if (marks.size() < MisreportedReply::kRowsMax) out.silent.erase(reply->first);
  }
  return out;
}

}  // namespace baolian::node
