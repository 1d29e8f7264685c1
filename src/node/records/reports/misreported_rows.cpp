#include "node/records/reports/misreported_rows.h"

#include <algorithm>

#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

constexpr Call<MisreportedRequest, MisreportedReply> kMisreportedCall{
    {.callers = active_institution, .timeout_ms = 3'000, .needs_only_connection = true}};

}  // namespace

LogMark row_mark(const contracts::AccessPseudonym& person, const contracts::AccessReader& reader,
                 std::string_view system) {
  const Hash hash = crypto::sha256({person.view(), reader.view(), as_bytes(system)});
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

bool MisreportedRows::contains(const FoundRow& one) const {
  const auto found = marks.find(one.place.reporter);
  return found != marks.end() && !found->second.empty() &&
         found->second.contains(row_mark(one.row.person, one.row.reader, one.place.system));
}

MisreportedRows find_misreported(const Services& services, const std::vector<FoundRow>& rows,
                                 TimeMs from, TimeMs to) {
  MisreportedRows out;
  for (const FoundRow& one : rows) out.silent.insert(one.place.reporter);
  // Release 0.3 keeps no marks, and would let the call time out.
  std::erase_if(out.silent, [&](const InstitutionId& id) {
    return services.readiness.protocol_version_max(id) == 3;
  });
  auto replies = services.peers.call_each(kMisreportedCall, out.silent, {.from = from, .to = to});
  while (const auto reply = replies.next()) {
    const std::vector<LogMark>& marks = reply->second.rows;
    out.marks[reply->first].insert(marks.begin(), marks.end());
    if (marks.size() < MisreportedReply::kRowsMax) out.silent.erase(reply->first);
  }
  return out;
}

}  // namespace baolian::node
