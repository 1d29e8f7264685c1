#include "node/records/reports/report_index.h"

#include <filesystem>
#include <map>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "formats/access_log/log_time.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/access_pseudonyms.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

// | key                                         | value                                         |
// | 0                                           | Position                                      |
// | 1, serial number of a report                | ReportPlace                                   |
// | 2, day, reporter, 10 bytes of the pseudonym | rows: serial, reader, count, minute and kinds |
constexpr std::size_t kPackedRowBytes = 16;

Bytes key_of_report(std::uint64_t serial) {
  Bytes out = {1};
  append_big_endian(out, serial, 4);
  return out;
}

Bytes key_of_rows(const InstitutionId& reporter, std::uint32_t day, BytesView person) {
  Bytes out = {2};
  append_big_endian(out, day, 4);
  append(out, reporter.view().first(8));
  append(out, person.first(10));
  return out;
}

void pack_row(Bytes& out, std::uint32_t serial, const contracts::ReportedAccess& row) {
  append_big_endian(out, serial, 4);
  append(out, row.reader.view());
  append_big_endian(out, row.count, 2);
  const unsigned is_program = row.mode == contracts::ReadMode::human ? 0 : 1;
  append_big_endian(out, row.minute * 16U + static_cast<unsigned>(row.kind) * 2 + is_program, 2);
}

contracts::ReportedAccess unpack_row(BytesView packed, const Pseudonym& person) {
  const std::uint64_t last = read_big_endian(packed.subspan(14, 2));
  return {contracts::AccessPseudonym::from(person.view().first(contracts::AccessPseudonym::kSize)),
          contracts::AccessReader::from(packed.subspan(4, 8)),
          static_cast<std::uint16_t>(last / 16),
          static_cast<std::uint16_t>(read_big_endian(packed.subspan(12, 2))),
          static_cast<contracts::AccessKind>(last / 2 % 8),
          last % 2 == 0 ? contracts::ReadMode::human : contracts::ReadMode::automatic};
}

/// nullopt unless the leaf is a report that was applied.
std::optional<InstitutionId> reporter_of(const ledger::OperationLeaf& leaf) {
  std::uint16_t kind = 0;
  if (!Decoder(leaf.operation).integer(kind) ||
      kind != static_cast<std::uint16_t>(contracts::RecordsReport::kKind)) {
    return std::nullopt;
  }
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  if (!receipt || receipt->events.empty()) return std::nullopt;
  const auto event = contracts::event_as<contracts::AccessesReported>(receipt->events.front());
  return event ? std::optional(event->institution) : std::nullopt;
}

Error damaged_index() {
  return fail(Errc::store_corrupt,
              "report-index/ cannot be read: stop the node and remove this folder; the node makes "
              "it again");
}

}  // namespace

TimeMs FoundRow::end(std::int16_t utc_offset_minutes) const {
  const std::uint64_t span_ms = row.count > 1 ? access_log::kHourMs : access_log::kMinuteMs;
  return access_log::start_of(span_ms, time, utc_offset_minutes) + span_ms;
}

bool ReportIndex::has_all_reporters() const { return is_authority(services_); }

std::vector<contracts::AccessSourceState> ReportIndex::sources() const {
  auto out = contracts::stored_access_sources(services_.state());
  if (!has_all_reporters()) {
    std::erase_if(out, [&](const auto& one) { return one.institution != services_.self; });
  }
  return out;
}

/// Begins again if the index is damaged, or if the node has got the blocks that it lacked.
Result<void> ReportIndex::open() {
  const std::string folder = services_.config.data_directory + "/report-index";
  const auto resume = [&]() REQUIRES(mutex_) -> Result<void> {
    TRY(auto rows, ledger::RowStore::open(folder, ledger::RowStore::Access::write));
    TRY(const auto stored, rows->read(Bytes{0}));
    TRY(const auto position, decode<Position>(stored.value_or(Bytes())));
    if (position.first_lacking == Height{} || !services_.chain.read_block(position.first_lacking)) {
      position_ = position;
      rows_ = std::move(rows);
    }
    return ok();
  };
  const Result<void> resumed = resume();
  if (rows_ || (!resumed && resumed.error().code == Errc::io_failed)) return resumed;
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  TRY(rows_, ledger::RowStore::open(folder, ledger::RowStore::Access::create));
  return ok();
}

Result<void> ReportIndex::add_block(Height height, bool takes_all) {
  Position next = position_;
  next.height = height;
  const bool may_have =
      contracts::Rules{services_.chain.epoch_at(height).protocol_version}.has_access_reports;
  const ledger::SharedLeaves leaves = may_have ? services_.chain.shared_leaves(height) : nullptr;
  if (may_have && !leaves && next.first_lacking == Height{}) next.first_lacking = height;
  std::map<std::string, Bytes> rows;
  std::vector<ledger::RowStore::Change> changes;
  for (std::uint32_t leaf = 0; leaves && leaf < leaves->size(); ++leaf) {
    const auto reporter = reporter_of((*leaves)[leaf]);
    if (!reporter || !(takes_all || *reporter == services_.self)) continue;
    TRY(const auto operation, decode<ledger::Operation>((*leaves)[leaf].operation));
    TRY(const auto report, contracts::content_of<contracts::RecordsReport>(operation));
    changes.push_back({key_of_report(++next.reports),
                       encode(ReportPlace{*reporter, report.system, report.number, height, leaf})});
    for (const contracts::ReportedAccess& row : report.rows) {
      const Bytes key = key_of_rows(*reporter, report.day, row.person.view());
      Bytes& packed = rows[std::string(as_text(key))];
      if (packed.empty()) {
        const auto earlier = rows_->read(key);
        if (!earlier) return damaged_index();
        packed = earlier->value_or(Bytes());
      }
      pack_row(packed, next.reports, row);
    }
  }
  position_ = next;
  if (changes.empty()) return ok();
  for (auto& [key, packed] : rows) changes.push_back({to_bytes(key), std::move(packed)});
  changes.push_back({{0}, encode(next)});
  rows_->commit_later(changes);
  return ok();
}

Result<bool> ReportIndex::follow() {
  const MutexLock lock(mutex_);
  const Height certified = services_.chain.certified_height();
  if (rows_ && position_.height >= certified) return true;
  std::uint64_t reports = 0;
  for (const auto& source : sources()) reports += source.last_number;
  if (!rows_ && reports > 0) TRY(open());
  const bool takes_all = has_all_reporters();
  const std::uint64_t end_ms = steady_ms() + 1000;
  // The state counts the reports, so most blocks need not be read.
  while (position_.reports < reports && position_.height < certified) {
    TRY(add_block(position_.height.next(), takes_all));
    if (steady_ms() > end_ms) return false;
  }
  if (position_.reports == reports) position_.first_lacking = {};
  position_.height = std::max(position_.height, certified);
  return true;
}

Result<void> ReportIndex::add_rows(const InstitutionId& reporter, std::uint32_t day,
                                   const Pseudonym& person, std::vector<FoundRow>& out) {
  const auto stored = rows_->read(key_of_rows(reporter, day, person.view()));
  if (!stored) return damaged_index();
  if (!*stored) return ok();
  for (BytesView rest = **stored; rest.size() >= kPackedRowBytes;
       rest = rest.subspan(kPackedRowBytes)) {
    const auto place = rows_->read(key_of_report(read_big_endian(rest.first(4))));
    if (!place || !*place) return damaged_index();
    FoundRow& found = out.emplace_back();
    found.row = unpack_row(rest, person);
    found.time = api::day_start(services_, day) + found.row.minute * access_log::kMinuteMs;
    TRY(found.place, decode<ReportPlace>(**place));
  }
  return ok();
}

Result<FoundRows> ReportIndex::find(const std::string& person, TimeMs from, TimeMs to) {
  const std::int16_t zone = services_.genesis.utc_offset_minutes;
  to = std::min(to, services_.clock() + access_log::kDayMs);
  from = std::min(from, to);
  std::vector<ReportedDays> wanted;
  for (const auto& source : sources()) {
    const std::uint32_t first = std::max(source.first_day, contracts::civil_day(from, zone));
    const std::uint32_t last = std::min(source.last_day, contracts::civil_day(to, zone));
    if (source.first_day == 0 || first > last) continue;
    if (wanted.empty() || wanted.back().reporter != source.institution) {
      wanted.push_back({source.institution, first, last});
    }
    wanted.back().first_day = std::min(wanted.back().first_day, first);
    wanted.back().last_day = std::max(wanted.back().last_day, last);
  }
  FoundRows out;
  if (wanted.empty()) return out;
  TRY(const bool has_all, follow());
  if (!has_all) return fail(Errc::busy, "the node still indexes reported accesses; ask again");
  TRY(const auto pseudonyms, access_pseudonyms_of(services_, person, wanted));
  const MutexLock lock(mutex_);
  out.lacks_blocks = position_.first_lacking != Height{};
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    std::uint32_t day = wanted[i].first_day;
    for (const Pseudonym& one : pseudonyms.at(i))
      TRY(add_rows(wanted[i].reporter, day++, one, out.rows));
  }
  std::erase_if(out.rows,
                [&](const FoundRow& one) { return one.time >= to || one.end(zone) <= from; });
  std::ranges::stable_sort(out.rows, {}, &FoundRow::time);
  if (out.rows.size() > FoundRows::kRowsMax) {
    out.more_from = out.rows[FoundRows::kRowsMax].time;
    out.rows.resize(FoundRows::kRowsMax);
  }
  return out;
}

}  // namespace baolian::node
