#include "node/records/reports/kept_logs.h"

#include "crypto/hash.h"
#include "crypto/random.h"
#include "formats/access_log/log_time.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/scheduling/freed_memory.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kTakenForMs = (access_log::kDaysBack + 1) * access_log::kDayMs;
constexpr std::uint64_t kHarmlessLeadMs = 5 * access_log::kMinuteMs;

/// Erases the rows after `first` for as long as `is_old` says so.
template <typename Key, typename Value>
Result<void> erase_old_rows(const LocalStore& store, const Table<Key, Value>& table,
                            const Key& first, const auto& is_old) {
  Changes changes;
  TRY(store.find_key(table, first, [&](const Key& key) {
    if (!is_old(key)) return true;
    changes.erase(table, key);
    if (changes.size() >= 10'000) store.commit_later(std::exchange(changes, {}));
    return false;
  }));
  if (changes.size() > 0) store.commit_later(std::move(changes));
  return ok();
}

}  // namespace

SystemId system_id(std::string_view name) {
  return SystemId::from(crypto::digest(as_bytes(name)).view().first(SystemId::kSize));
}

void give_up(KeptSystem& system, const LogPartKey& key, const LogPart& part, Changes& changes) {
  for (const KeptAccess& access : part.accesses)
    ++(access.person.empty() ? system.never_assigned : system.never_reported);
  changes.put(kLogParts, part_key(key.first, hour_of(key), crypto::random_id<LogMark>()), part);
  changes.put(kLogSystems, key.first, system);
}

KeptLogs::KeptLogs(const Services& services, std::function<void()> on_lines)
    : services_(services),
      on_lines_(std::move(on_lines)),
      store_(services.store),
      zone_(services.genesis.utc_offset_minutes),
      key_(services.keys.salt_of("access-logs", {})) {}

LogMark KeptLogs::mark_of(std::string_view kind, BytesView of) const {
  const Hash hash = crypto::hmac(key_.view(), {as_bytes(kind), as_bytes("\n"), of});
  return LogMark::from(hash.view().first(LogMark::kSize));
}

std::pair<TimeMs, LogMark> KeptLogs::person_mark(const System& system,
                                                 const KeptAccess& access) const {
  return {day_start(access.time),
          mark_of(system.kept.name, access_log::identity_of(access.event, access.person).view())};
}

TimeMs KeptLogs::day_start(TimeMs time) const {
  return access_log::start_of(access_log::kDayMs, time, zone_);
}

/// A clock that is set ahead by mistake must not make the node give up anything.
TimeMs KeptLogs::safe_now() const {
  return std::min(services_.clock(), services_.chain.header(services_.chain.height())->timestamp);
}

Result<void> KeptLogs::load() {
  const MutexLock lock(mutex_);
  TRY(const auto rows, store_.scan(kLogSystems, std::nullopt, LocalStore::kAllRows));
  for (const auto& row : rows) {
    System& system = systems_[row.value.name];
    system.kept = row.value;
    TRY(auto unreadable, store_.get(kUnreadableLines, row.key));
    if (unreadable) system.unreadable_lines = *std::move(unreadable);
    TRY(auto issuers, store_.get(kLogIssuers, row.key));
    if (issuers) system.issuers = *std::move(issuers);
    TRY(const auto queued, store_.scan_of(kQueuedLogParts, row.key));
    for (const auto& [key, accesses] : queued) system.queue[key] = accesses;
    // They are due at once: the node may have stopped after it stored new patients.
    TRY(store_.find_key(kHeldLogParts, part_key(row.key, {}), [&](const LogPartKey& key) {
      if (key.first == row.key) system.held[key] = {};
      return key.first != row.key;
    }));
  }
  TRY(drop_guessed_issuers());
  return load_senders();
}

Result<void> KeptLogs::check_reporter() const {
  if (api::is_own_kind(services_, ledger::InstitutionKind::hospital) ||
      api::is_own_kind(services_, ledger::InstitutionKind::pharmacy)) {
    return ok();
  }
  return fail(Errc::not_authorized, "only hospitals and pharmacies report accesses");
}

bool KeptLogs::has_access(const std::string& person, TimeMs day) const {
  return store_.has(kLogMarks, {day, mark_of("#person", as_bytes(person))});
}

access_log::Surroundings KeptLogs::surroundings(const access_log::Issuers& issuers,
                                                TimeMs now) const {
  auto find_person =
      [&issuers, list = patient_list(),
       persons = std::map<std::string, std::string>()](const std::string& patient) mutable {
        if (persons.size() > 10'000) persons.clear();
        const auto [known, is_new] = persons.try_emplace(patient);
        if (is_new) known->second = issuers.person_of(patient, list);
        return known->second;
      };
  return {now, zone_, services_.genesis.person_id_systems, std::move(find_person), {}};
}

/// Seen from the beginning of time, no line is too old.
access_log::Intake KeptLogs::read_anew(const std::string& system,
                                       const access_log::Log& log) const {
  const access_log::Issuers issuers = issuers_of(system);
  return take_in(log, surroundings(issuers, {}), issuers);
}

KeptAccess KeptLogs::kept_form(const std::string& system, const access_log::Access& access,
                               const access_log::Line& line) const {
  return {*line.time,
          line.event,
          identity_mark(system, access),
          access.patient,
          access.person,
          line.login,
          {},
          line.kind,
          line.is_program};
}

std::vector<std::string_view> KeptLogs::Held::patients() const {
  std::vector<std::string_view> out;
  for (std::string_view rest = ids; !rest.empty(); rest.remove_prefix(out.back().size() + 1))
    out.push_back(rest.substr(0, rest.find(kEnd)));
  return out;
}

std::string KeptLogs::System::issuers_question() const {
  if (issuers.is_named) return {};
  std::set<std::string> names;
  for (const auto& [key, part] : held) names.insert(part.issuers.begin(), part.issuers.end());
  return names.empty() ? "" : access_log::issuers_question(names);
}

KeptLogs::Held KeptLogs::held_of(const System& system, const LogPart& part, TimeMs now) const {
  Held out;
  std::set<std::string_view> patients;
  const TimeMs end = day_start(std::min(part.accesses.front().time, part.received)) + kTakenForMs;
  out.due = std::max(end, now + access_log::kHourMs);
  for (const KeptAccess& access : part.accesses) {
    if (access.person.empty()) patients.insert(access.patient);
    if (access.time > now) out.due = std::min(out.due, access.time);
    ++(access.time > now ? out.waiting : out.unassigned);
    out.newest = std::max(out.newest, access.time);
  }
  for (const std::string_view patient : patients) {
    out.ids.append(patient).push_back(Held::kEnd);
    for (const access_log::PatientId& id : access_log::ids_of(patient)) {
      if (system.issuers.covers(id) || out.issuers.contains(id.issuer)) continue;
      if (!person_if_named(id, patient_list()).empty()) out.issuers.insert(id.issuer);
    }
  }
  out.ids.shrink_to_fit();
  return out;
}

/// Queues the accesses that can be reported and holds the others.
void KeptLogs::place(System& system, const LogPart& part, TimeMs now, Changes& changes) const {
  const TimeMs hour = access_log::start_of(access_log::kHourMs, part.accesses.front().time, zone_);
  const auto key = part_key(system_id(system.kept.name), hour, crypto::random_id<LogMark>());
  LogPart ready = part.emptied();
  LogPart held = part.emptied();
  std::set<std::string_view> persons;
  for (const KeptAccess& one : part.accesses) {
    const bool is_ready = one.time <= now && !one.person.empty();
    (is_ready ? ready : held).add(one, part.lines.at(one.line));
    if (one.time <= now)
      system.kept.complete_until = std::max(system.kept.complete_until, one.time);
    if (!is_ready) continue;
    if (persons.insert(one.person).second) {
      changes.put(kLogMarks, {day_start(hour), mark_of("#person", as_bytes(one.person))}, {});
    }
    if (system.rows.size() < contracts::kReportRowsMax) {
      system.rows.insert(crypto::digest(
          {encode(hour), one.reader.view(), encode(one.kind), as_bytes(one.person)}));
    }
  }
  if (!ready.accesses.empty()) {
    changes.put(kLogParts, key, ready);
    changes.put(kQueuedLogParts, key, system.queue[key] = ready.accesses.size());
  }
  if (!held.accesses.empty()) {
    changes.put(kHeldLogParts, key, held);
    system.held[key] = held_of(system, held, now);
  }
}

/// Notes where a program goes on, and what could not be read.
void KeptLogs::note_lines(System& system, const access_log::Log& log, const LogPart& arrival,
                          bool is_repeated, Changes& changes) {
  const TimeMs now = arrival.received;
  KeptSystem& kept = system.kept;
  for (const access_log::Line& line : log.lines) {
    const bool has_number =
        line.time && !line.number.empty() && is_text_within(line.number, access_log::kNameBytesMax);
    if (arrival.sender == kProgram && has_number) {
      kept.last_number = line.number;
      kept.last_time = *line.time;
    }
    if (line.defect.empty()) continue;
    system.unreadable = line.defect;
    system.unreadable_at = now;
  }
  const auto before = system.unreadable_lines.lines;
  system.unreadable_lines.follow(log, now);
  system.unreadable_lines.follow_pages(log, now, is_repeated);
  if (system.unreadable_lines.lines != before) {
    changes.put(kUnreadableLines, system_id(kept.name), system.unreadable_lines);
  }
}

Result<void> KeptLogs::check_system(const std::string& name) const {
  TRY(check_reporter());
  if (!contracts::is_system_name(name)) {
    return fail(Errc::bad_argument,
                "a system's name has 1 to 32 letters, digits, '-', '_' or '.', and is neither "
                "patients nor staff");
  }
  if (!systems_.contains(name) && systems_.size() >= contracts::kSystemsMax) {
    return fail(Errc::limit_exceeded, "an institution has at most 256 systems; use a known name");
  }
  return ok();
}

std::uint64_t KeptLogs::keep(System& system, const std::vector<access_log::Access>& accesses,
                             const LogPart& empty, Changes& changes) const {
  const TimeMs now = empty.received;
  std::map<TimeMs, LogPart> hours;
  std::map<std::string, KeptReader> readers;
  access_log::LineOfAccess line_of;
  const TimeMs known_until = system.kept.complete_until;
  std::uint64_t in_known_lines = 0;
  for (const access_log::Access& access : accesses) {
    KeptAccess one = kept_form(system.kept.name, access, line_of(access));
    if (!readers.contains(one.login)) readers[one.login] = reader_of(one.login);
    one.reader = readers[one.login].at(one.time).code;
    changes.put(kLogMarks, {day_start(one.time), one.identity}, {});
    const std::pair of_line{day_start(one.time), mark_of(system.kept.name, one.event.view())};
    if (one.time <= known_until && store_.has(kLogMarks, of_line)) ++in_known_lines;
    changes.put(kLogMarks, of_line, {});
    const auto of_person = person_mark(system, one);
    if (!one.person.empty() && of_person.second != one.identity)
      changes.put(kLogMarks, of_person, {});
    const TimeMs hour = access_log::start_of(access_log::kHourMs, one.time, zone_);
    LogPart& part = hours.try_emplace(hour, empty).first->second;
    if (part.accesses.size() == kAccessesOfPart)
      place(system, std::exchange(part, empty), now, changes);
    part.add(std::move(one), line_of(access).text);
  }
  for (auto& [hour, part] : hours) place(system, std::exchange(part, empty), now, changes);
  return in_known_lines;
}

Result<TakenLog> KeptLogs::take_locked(const std::string& name, const access_log::Log& log,
                                       const std::string& sender) {
  if (on_lines_) on_lines_();
  TRY(check_system(name));
  const TimeMs now = services_.clock();
  const bool is_new = !systems_.contains(name);
  const access_log::Issuers issuers = is_new ? issuers_of(name) : systems_[name].issuers;
  access_log::Surroundings around = surroundings(issuers, now);
  if (!is_new) around.complete_until = systems_[name].kept.complete_until;
  around.is_known = [&](TimeMs time, const Hash& identity) {
    return store_.has(kLogMarks, {day_start(time), mark_of(name, identity.view())});
  };
  const access_log::SenderNumbers of_senders = numbers_of_senders(log, around);
  TRY(check_senders(of_senders));
  System& system = systems_[name];
  KeptSystem& kept = system.kept;
  kept.name = name;
  system.issuers = issuers;
  access_log::Intake intake = begin_intake(log, now);
  std::set<std::string> unnamed;
  const LogPart empty{{}, now, sender, log.heading, {}, {}};
  Changes changes;
  if (is_new) changes.put(kLogSystems, system_id(name), kept);
  bool has_new = false;
  std::uint64_t in_known_lines = 0;
  // Only the last commit says how far the log goes.
  for (std::size_t next = 0; next < log.lines.size();) {
    if (next > 0) {
      store_.commit(std::exchange(changes, {}));
      return_freed_memory(intake.accesses.size() * sizeof(KeptAccess));
    }
    next = take_in_part(log, next, around, intake);
    in_known_lines += keep(system, intake.accesses, empty, changes);
    has_new = has_new || !intake.accesses.empty();
    add_unnamed_issuers(intake, issuers, unnamed);
  }
  if (!unnamed.empty()) intake.notes.push_back(access_log::issuers_question(unnamed));
  kept.numbers.add(intake.numbers);
  if (system.senders.size() == 1) fill_sender(*system.senders.begin(), intake.numbers, changes);
  count_senders(&system, of_senders, changes);
  kept.never_reported += intake.lost;
  kept.complete_until = std::max(kept.complete_until, intake.complete_until);
  kept.is_ended = kept.is_ended && !has_new;
  note_lines(system, log, empty, !has_new && intake.counts.repeated > 0, changes);
  changes.put(kLogSystems, system_id(name), kept);
  store_.commit(std::move(changes));
  return TakenLog{intake.counts, gaps_of(system), std::move(intake.notes), in_known_lines};
}

Result<TakenLog> KeptLogs::take(const std::string& name, const access_log::Log& log,
                                const std::string& sender) {
  const MutexLock lock(mutex_);
  return take_locked(name, log, sender);
}

Result<void> KeptLogs::take_syslog(const std::map<std::string, access_log::Log>& logs) {
  TRY(check_reporter());
  const MutexLock lock(mutex_);
  Result<void> out;
  for (const auto& [name, log] : logs) {
    if (name.empty()) continue;
    if (const auto taken = take_locked(name, log, "syslog"); !taken) out = taken.error();
  }
  if (!logs.contains("")) return out;
  const auto numbers = numbers_of_senders(logs.at(""), surroundings({}, services_.clock()));
  TRY(check_senders(numbers));
  Changes changes;
  count_senders(nullptr, numbers, changes);
  if (changes.size() > 0) store_.commit(std::move(changes));
  return out;
}

Result<std::uint64_t> KeptLogs::release(System& system, const LogPartKey& key) const {
  const TimeMs now = services_.clock();
  TRY(auto part, store_.get(kHeldLogParts, key));
  if (!part) return fail(Errc::store_corrupt, "lines that wait are missing in the local store");
  const bool is_over =
      day_start(std::min(hour_of(key), part->received)) + kTakenForMs <= safe_now();
  std::uint64_t assigned = 0;
  bool has_ready = false;
  Changes changes;
  std::set<LogMark> marked;
  for (KeptAccess& access : std::exchange(part->accesses, {})) {
    if (access.person.empty() && !is_over) {
      access.person = system.issuers.person_of(access.patient, patient_list());
      if (!access.person.empty()) {
        ++assigned;
        // It may have come again under another id of this person.
        const auto mark = person_mark(system, access);
        if (store_.has(kLogMarks, mark) || !marked.insert(mark.second).second) continue;
        changes.put(kLogMarks, mark, {});
      }
    }
    has_ready = has_ready || (access.time <= now && !access.person.empty());
    part->accesses.push_back(std::move(access));
  }
  if (assigned == 0 && !has_ready && !is_over) {
    system.held[key] = held_of(system, *part, now);
    return assigned;
  }
  changes.erase(kHeldLogParts, key);
  system.held.erase(key);
  if (is_over) {
    give_up(system.kept, key, *part, changes);
  } else if (!part->accesses.empty()) {
    place(system, *part, now, changes);
  }
  changes.put(kLogSystems, key.first, system.kept);
  store_.commit_later(std::move(changes));
  return assigned;
}

Result<std::uint64_t> KeptLogs::release_if(const std::function<bool(const Held&)>& is_due) {
  std::uint64_t out = 0;
  for (auto& [name, system] : systems_) {
    std::vector<LogPartKey> due;
    for (const auto& [key, held] : system.held) {
      if (is_due(held)) due.push_back(key);
    }
    for (const LogPartKey& key : due) {
      TRY(const std::uint64_t assigned, release(system, key));
      out += assigned;
    }
  }
  return out;
}

Result<void> KeptLogs::release_due() {
  const MutexLock lock(mutex_);
  // A damaged row of the list of patients is a warning, and does not end the node.
  try {
    TRY(release_if([now = services_.clock()](const Held& held) { return held.due <= now; }));
  } catch (const UnreadableRow& error) {
    return fail(error.code, error.what());
  }
  return ok();
}

void KeptLogs::forget_unreadable(const std::string& name, TimeMs first, TimeMs last) {
  const MutexLock lock(mutex_);
  access_log::UnreadableLines& unreadable = systems_.at(name).unreadable_lines;
  // A line at the edge of the export may stand outside of it.
  const auto is_within = [&](const access_log::UnreadableLine& line) {
    return line.is_before ? first < line.time && line.time <= last
                          : first <= line.time && line.time < last;
  };
  if (std::erase_if(unreadable.lines, is_within) == 0) return;
  store_.put(kUnreadableLines, system_id(name), unreadable);
}

Result<void> KeptLogs::end(const std::string& name) {
  const MutexLock lock(mutex_);
  // The chain may know a system whose rows this node has lost.
  if (!systems_.contains(name) &&
      !contracts::find_access_source(services_.state(), services_.self, name)) {
    return fail(Errc::not_found, "no system has this name; `baolian audit reports` lists them");
  }
  KeptSystem& kept = systems_[name].kept;
  kept.name = name;
  kept.is_ended = true;
  store_.put(kLogSystems, system_id(name), kept);
  return ok();
}

Result<void> KeptLogs::sweep() {
  const TimeMs now = safe_now();
  forget_silent_senders(now);
  const auto is_old = [&](TimeMs hour) {
    return hour + services_.config.access_keep_days * access_log::kDayMs < now;
  };
  TRY(erase_old_rows(store_, kLogMarks, {}, [&](const auto& key) {
    return key.first + kTakenForMs + access_log::kDayMs < now;
  }));
  for (const SystemView& system : systems()) {
    const SystemId id = system_id(system.name);
    TRY(erase_old_rows(store_, kLogParts, part_key(id, {}), [&](const LogPartKey& key) {
      return key.first == id && is_old(hour_of(key)) && !store_.has(kQueuedLogParts, key);
    }));
    TRY(erase_old_rows(store_, kForgottenRows, {id, {}}, [&](const auto& key) {
      return key.first == id && key.second + kTakenForMs + access_log::kDayMs < now;
    }));
    TRY(erase_old_rows(store_, kLogOpenings, {id, {}}, [&](const auto& key) {
      const auto opening = store_.get(kLogOpenings, key);
      return key.first == id && opening && *opening && is_old((*opening)->parts.back().hour);
    }));
  }
  return ok();
}

SystemView KeptLogs::view_of(const System& system) const {
  const KeptSystem& kept = system.kept;
  const TimeMs now = services_.clock();
  const auto gaps = gaps_of(system);
  SystemView out;
  out.name = kept.name;
  out.last_number = kept.last_number;
  out.last_time = kept.last_time;
  // An unreadable line may also be a gap in the numbers.
  const std::uint64_t lacking =
      std::max<std::uint64_t>(gaps.value_or(0), system.unreadable_lines.lines.size());
  out.standing = {kept.complete_until, lacking + kept.never_reported, kept.never_assigned,
                  kept.is_ended};
  out.reported = kept.reported;
  out.reports = kept.reports;
  out.issuers = system.issuers;
  out.has_numbers = gaps.has_value();
  out.fills_report = system.rows.size() >= contracts::kReportRowsMax;
  out.has_late_lines =
      !system.queue.empty() &&
      hour_of(system.queue.begin()->first) + access_log::kHourMs <= kept.reported.complete_until;
  for (const auto& [key, accesses] : system.queue) out.queued += accesses;
  TimeMs newest;
  for (const auto& [key, held] : system.held) {
    out.standing.unassigned += held.unassigned;
    out.waiting += held.waiting;
    newest = std::max(newest, held.newest);
  }
  if (kept.is_ended) return out;
  if (std::string question = system.issuers_question(); !question.empty())
    out.warnings.push_back(std::move(question));
  if (newest > now + kHarmlessLeadMs) {
    out.warnings.emplace_back("lines from the future wait; check the system's clock and time zone");
  }
  if (kept.complete_until + access_log::kDayMs * 3 / 2 < now) {
    out.warnings.emplace_back(
        "its newest line is older than 36 hours; send its log, or only its heading if it was not "
        "used");
  }
  if (now < system.unreadable_at + access_log::kDayMs) {
    out.warnings.push_back("a line was not taken in the last 24 hours: " + system.unreadable);
  }
  return out;
}

std::vector<SystemView> KeptLogs::systems() const {
  const MutexLock lock(mutex_);
  std::vector<SystemView> out;
  for (const auto& [name, system] : systems_) out.push_back(view_of(system));
  return out;
}

std::pair<SystemView, std::vector<LogPartKey>> KeptLogs::queue_of(const std::string& name) {
  const MutexLock lock(mutex_);
  System& system = systems_.at(name);
  system.rows.clear();
  std::vector<LogPartKey> keys;
  for (const auto& [key, accesses] : system.queue) keys.push_back(key);
  return {view_of(system), std::move(keys)};
}

Result<void> KeptLogs::check_queued(const LogPartKey& part) const {
  if (store_.has(kQueuedLogParts, part)) return ok();
  return fail(Errc::busy, "the number of a patient was corrected meanwhile");
}

Result<void> KeptLogs::replace_by_reports(const std::vector<LogPartKey>& parts, const Salt& salt,
                                          const std::vector<contracts::RecordsReport>& reports,
                                          Changes changes) {
  const MutexLock lock(mutex_);
  for (const LogPartKey& key : parts) TRY(check_queued(key));
  const contracts::RecordsReport& last = reports.back();
  const SystemId id = system_id(last.system);
  System& system = systems_.at(last.system);
  LogOpening opening{{}, reports.front().number, salt, {}};
  for (const LogPartKey& key : parts) {
    changes.erase(kQueuedLogParts, key);
    system.queue.erase(key);
    opening.parts.push_back({hour_of(key), key.second.second});
  }
  if (!parts.empty()) changes.put(kLogOpenings, {id, {last.number}}, opening);
  for (const auto& report : reports) changes.put(kOpenReports, {id, {report.number}}, report);
  system.kept.reports = last.number;
  system.kept.reported = {last.complete_until, last.missing, last.unassigned, last.is_ended};
  changes.put(kLogSystems, id, system.kept);
  store_.commit(std::move(changes));
  return ok();
}

void KeptLogs::give_up_rows(contracts::RecordsReport& report) {
  const MutexLock lock(mutex_);
  KeptSystem& kept = systems_.at(report.system).kept;
  for (const auto& row : std::exchange(report.rows, {})) kept.never_reported += row.count;
  Changes changes;
  changes.put(kOpenReports, {system_id(kept.name), {report.number}}, report);
  changes.put(kLogSystems, system_id(kept.name), kept);
  store_.commit(std::move(changes));
}

}  // namespace baolian::node
