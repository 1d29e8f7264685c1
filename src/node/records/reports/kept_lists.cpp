// The part of KeptLogs that knows the hospital's patients and staff.
#include "contracts/calendar.h"
#include "formats/access_log/log_time.h"
#include "node/persons/pseudonyms/access_pseudonyms.h"
#include "node/records/reports/kept_logs.h"
#include "node/records/reports/misreported_rows.h"
#include "node/runtime/tables/staff_checks.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kOutdatedNotesMax = 10;

contracts::AccessReader reader_code(BytesView id) {
  return contracts::AccessReader::from(id.first(contracts::AccessReader::kSize));
}

/// Puts a holder between those before and after `holder.since`. A neighbour of the same name and
/// department is the same holder, whose time is corrected. Returns a note, or null.
const char* insert_holder(std::vector<LoginHolder>& holders, LoginHolder holder, bool has_code) {
  const auto is_same = [&](const LoginHolder& other) {
    return other.name == holder.name && other.department == holder.department &&
           (!holder.name.empty() || other.code == holder.code);
  };
  const auto next = std::ranges::upper_bound(holders.begin() + 1, holders.end(), holder.since, {},
                                             &LoginHolder::since);
  const auto before = std::prev(next);
  const auto same = is_same(*before)                          ? before
                    : next != holders.end() && is_same(*next) ? next
                                                              : holders.end();
  if (same != holders.end()) {
    if (has_code) same->code = holder.code;
    const bool has_moved =
        same != holders.begin() && std::exchange(same->since, holder.since) != holder.since;
    return has_moved ? "this holder had another 'since', which is corrected" : nullptr;
  }
  const bool is_last = next == holders.end();
  holders.insert(before->since == holder.since ? holders.erase(before) : next, std::move(holder));
  return is_last ? nullptr : "a later holder keeps this login from that holder's time on";
}

/// `ids`: as bare_ids_of() gives them.
bool has_id_among(std::string_view patient, const std::vector<std::string_view>& ids) {
  return std::ranges::any_of(access_log::ids_of(patient), [&](const access_log::PatientId& one) {
    return std::ranges::binary_search(ids, std::string_view(one.id));
  });
}

/// A hospital may have sent one id under the headings patient and 住院号; both entries are wrong then.
void correct_twins(const std::string& patient, const std::string& number,
                   const access_log::ListedPerson& list, std::map<std::string, std::string>& out) {
  const std::string id(access_log::first_id(patient));
  for (const std::string_view range : access_log::kIdRanges) {
    const std::string in_range = access_log::PatientId{id, std::string(range)}.text();
    if ((patient == id || patient == in_range) && list(id) == list(in_range))
      out.try_emplace(patient == id ? in_range : id, number);
  }
}

/// Sorted, and without their issuers.
std::vector<std::string_view> bare_ids_of(const auto& numbers) {
  std::vector<std::string_view> out;
  out.reserve(numbers.size());
  for (const auto& [patient, number] : numbers) out.push_back(access_log::first_id(patient));
  std::ranges::sort(out);
  return out;
}

/// Marks the rows of one hour in reports that were made together.
class CorrectedRows {
 public:
  void add(const KeptAccess& one, bool is_withdrawn, bool has_changed) {
    Row& row = rows_[{one.person, one.reader, one.kind}];
    (is_withdrawn ? row.has_wrong : row.has_right) = true;
    row.has_changed = row.has_changed || has_changed;
  }

  /// Asks the evaluators about persons whom the node has not reported in the last 31 days.
  Result<void> add_to(Changes& changes, const Services& services, TimeMs hour,
                      const ReportPlace& first, std::uint64_t last_report) const {
    const std::int16_t zone = services.genesis.utc_offset_minutes;
    const TimeMs day = access_log::start_of(access_log::kDayMs, hour, zone);
    for (const auto& [of, row] : rows_) {
      if (!row.has_changed) continue;
      std::string person;
      contracts::ReportedAccess reported;
      std::tie(person, reported.reader, reported.kind) = of;
      TRY(const auto found,
          access_pseudonyms(services, {&person, 1}, contracts::civil_day(hour, zone)));
      using contracts::AccessPseudonym;
      reported.person = AccessPseudonym::from(found.at(0).view().first(AccessPseudonym::kSize));
      for (ReportPlace place = first; place.number <= last_report; ++place.number) {
        for (const bool is_partial : {false, true}) {
          const std::pair key{day, row_mark(reported, hour, place, is_partial)};
          row.has_wrong&& row.has_right == is_partial ? changes.put(kMisreportedRows, key, {})
                                                      : changes.erase(kMisreportedRows, key);
        }
      }
    }
    return ok();
  }

 private:
  struct Row {
    bool has_wrong = false;
    bool has_right = false;
    bool has_changed = false;
  };
  std::map<std::tuple<std::string, contracts::AccessReader, access_log::Kind>, Row> rows_;
};

/// Writes the marks of a system's rows in these hours. `add` judges each of their accesses.
Result<void> mark_rows(const Services& services, const std::string& system,
                       const std::set<TimeMs>& hours,
                       const std::function<void(const KeptAccess&, CorrectedRows&)>& add,
                       Changes& changes) {
  const SystemId id = system_id(system);
  TRY(const auto keys, services.store.keys_of(kLogOpenings, {id}));
  for (const auto& key : keys) {
    TRY(const auto opening, services.store.get(kLogOpenings, {id, key.second}));
    if (!opening) continue;
    std::map<TimeMs, CorrectedRows> rows;
    for (const PartName& name : opening->parts) {
      if (!hours.contains(name.hour)) continue;
      TRY(const auto part, services.store.get(kLogParts, part_key(id, name.hour, name.id)));
      if (!part) continue;
      for (const KeptAccess& one : part->accesses) add(one, rows[name.hour]);
    }
    const ReportPlace first{services.self, system, opening->first_report, {}, 0};
    for (const auto& [hour, of_hour] : rows)
      TRY(of_hour.add_to(changes, services, hour, first, key.second.value));
  }
  return ok();
}

}  // namespace

access_log::ListedPerson KeptLogs::patient_list() const {
  return [this](const std::string& id) {
    return or_throw(store_.get(kPatientNumbers, mark_of("#patient", as_bytes(id)))).value_or("");
  };
}

access_log::Issuers KeptLogs::issuers_of(const std::string& system) const {
  return or_throw(store_.get(kLogIssuers, system_id(system))).value_or(access_log::Issuers{});
}

std::string KeptLogs::person_of(const std::string& system, const std::string& patient) const {
  return issuers_of(system).person_of(patient, patient_list());
}

Result<TakenPatients> KeptLogs::replace_issuers(const std::string& name,
                                                const access_log::Issuers& issuers) {
  const access_log::Issuers before = issuers_of(name);
  std::set<std::string> dropped(before.own.begin(), before.own.end());
  if (issuers.is_named) dropped.insert(before.doubted.begin(), before.doubted.end());
  for (const std::string& issuer : issuers.own) dropped.erase(issuer);
  const access_log::ListedPerson list = patient_list();
  // Only a person can say that a report was wrong.
  const auto covers = [&](const System& system, const LogPartKey& key) {
    return !dropped.empty() && system.kept.name == name &&
           (issuers.is_named || system.queue.contains(key) || system.held.contains(key));
  };
  const auto right_person = [&](const System&, const KeptAccess& one) {
    return issuers.person_of(one.patient, list);
  };
  const auto is_wrong = [&](const System& system, const KeptAccess& one) {
    const auto gave_person = [&](const access_log::PatientId& id) {
      return dropped.contains(id.issuer) && person_if_named(id, list) == one.person;
    };
    // The two marks are equal if the line itself has the person's number.
    return !one.person.empty() &&
           std::ranges::any_of(access_log::ids_of(one.patient), gave_person) &&
           person_mark(system, one).second != one.identity &&
           right_person(system, one) != one.person && !is_withdrawn(system.kept.name, one);
  };
  Changes changes;
  changes.put(kLogIssuers, system_id(name), issuers);
  TRY(const TakenPatients out, reassign({covers, is_wrong, right_person}, std::move(changes)));
  if (systems_.contains(name)) systems_[name].issuers = issuers;
  return out;
}

Result<void> KeptLogs::drop_guessed_issuers() {
  for (auto& [name, system] : systems_) {
    if (system.issuers.is_named || system.issuers.own.empty()) continue;
    access_log::Issuers issuers{{}, {}, system.issuers.own};
    for (const std::string& earlier : system.issuers.doubted) {
      if (issuers.doubted.size() < access_log::Issuers::kMax) issuers.doubted.push_back(earlier);
    }
    TRY(replace_issuers(name, issuers));
    // The next look finds their issuers, for the warning.
    for (auto& [key, held] : system.held) held.due = {};
  }
  return ok();
}

Result<TakenPatients> KeptLogs::set_issuers(const std::string& name,
                                            const access_log::Issuers& issuers) {
  const MutexLock lock(mutex_);
  TRY(check_system(name));
  TRY(TakenPatients out, replace_issuers(name, issuers));
  TRY(out.assigned, release_if([](const Held& held) { return !held.ids.empty(); }));
  return out;
}

TimeMs KeptLogs::oldest_reportable() const {
  return TimeMs{day_start(services_.clock()).value - access_log::kDaysBack * access_log::kDayMs};
}

/// It reads up to three years of lines, so it takes no lock. Such parts never change.
Result<std::set<LogPartKey>> KeptLogs::old_parts_with(const access_log::PatientList& list,
                                                      TimeMs before) const {
  std::set<LogPartKey> out;
  TRY(const std::vector<LogPartKey> keys, parts_between(TimeMs{access_log::kDayMs}, before));
  if (keys.empty()) return out;
  const access_log::ListedPerson listed = patient_list();
  std::vector<std::string_view> ids;
  for (const auto& [patient, number] : list.numbers) {
    const std::string_view id = access_log::first_id(patient);
    std::string known = listed(std::string(patient));
    if (known.empty()) known = access_log::Issuers().person_of(std::string(id), listed);
    if (!known.empty() && known != number) ids.push_back(id);
  }
  if (ids.empty()) return out;
  std::ranges::sort(ids);
  const auto is_named = [&](const KeptAccess& one) { return has_id_among(one.patient, ids); };
  for (const LogPartKey& key : keys) {
    TRY(const auto part, store_.get(kLogParts, key));
    if (part && std::ranges::any_of(part->accesses, is_named)) out.insert(key);
  }
  return out;
}

Result<std::vector<KeptLogs::FoundPart>> KeptLogs::parts_with(const Reassignment& rule) {
  std::vector<FoundPart> out;
  for (auto& [name, system] : systems_) {
    const SystemId id = system_id(name);
    const auto is_wrong = std::bind_front(std::cref(rule.is_wrong), std::cref(system));
    for (const auto* table : {&kHeldLogParts, &kLogParts}) {
      std::vector<LogPartKey> keys;
      TRY(store_.find_key(*table, part_key(id, {}), [&](const LogPartKey& key) {
        if (key.first == id) keys.push_back(key);
        return key.first != id;
      }));
      for (const LogPartKey& key : keys) {
        if (!rule.covers(system, key)) continue;
        TRY(auto part, store_.get(*table, key));
        if (!part || std::ranges::none_of(part->accesses, is_wrong)) continue;
        out.push_back({&system, key, table == &kHeldLogParts, *std::move(part)});
      }
    }
  }
  return out;
}

Result<TakenPatients> KeptLogs::correct(const Corrections& corrections,
                                        const Reassignment::Covers& covers) {
  if (corrections.empty()) return TakenPatients{};
  const auto ids = bare_ids_of(corrections);
  const access_log::ListedPerson before = patient_list();
  const access_log::ListedPerson after = [&](const std::string& id) {
    return corrections.contains(id) ? corrections.at(id) : before(id);
  };
  const auto is_wrong = [&](const System& system, const KeptAccess& one) {
    if (one.person.empty() || !has_id_among(one.patient, ids)) return false;
    const std::string right = system.issuers.person_of(one.patient, after);
    const std::string listed = system.issuers.person_of(one.patient, before);
    // Its issuer may have counted as the list's own when the line came.
    const bool is_from_list =
        one.person ==
        (listed.empty() ? before(std::string(access_log::first_id(one.patient))) : listed);
    return is_from_list && !right.empty() && right != one.person &&
           !is_withdrawn(system.kept.name, one);
  };
  const auto right_person = [&](const System& system, const KeptAccess& one) {
    return system.issuers.person_of(one.patient, after);
  };
  Changes changes;
  for (const auto& [patient, number] : corrections) {
    if (const std::string wrong = before(patient); !wrong.empty())
      changes.put(kPatientNumbers,
                  mark_of("#corrected " + wrong, as_bytes(access_log::first_id(patient))), "yes");
    changes.put(kPatientNumbers, mark_of("#patient", as_bytes(patient)), number);
  }
  return reassign({covers, is_wrong, right_person}, std::move(changes));
}

Result<TakenPatients> KeptLogs::replace_lines(const std::string& name, const access_log::Log& log) {
  std::map<Hash, std::set<std::string>> persons;  // by line
  std::set<TimeMs> hours;
  access_log::LineOfAccess line_of;
  const access_log::Intake intake = read_anew(name, log);
  for (const access_log::Access& one : intake.accesses) {
    const access_log::Line& line = line_of(one);
    if (one.person.empty()) {
      return fail(Errc::bad_argument,
                  "the lines are stored, but replace nothing: the patient of line " +
                      std::to_string(line.place) +
                      " has no ID number. Add it to the list of patients, and send the file again");
    }
    persons[line.event].insert(one.person);
    hours.insert(access_log::start_of(access_log::kHourMs, *line.time, zone_));
  }
  const auto covers = [&](const System& system, const LogPartKey& key) {
    return system.kept.name == name && hours.contains(hour_of(key));
  };
  const auto is_named = [&](const KeptAccess& one) {
    return persons.at(one.event).contains(one.person);
  };
  // A withdrawn access that the log names returns to its person.
  const auto is_wrong = [&](const System& system, const KeptAccess& one) {
    return persons.contains(one.event) && is_named(one) == is_withdrawn(system.kept.name, one);
  };
  const auto right_person = [&](const System&, const KeptAccess& one) {
    return is_named(one) ? one.person : *persons.at(one.event).begin();
  };
  const Reassignment rule{covers, is_wrong, right_person};
  const MutexLock lock(mutex_);
  TRY(const std::vector<FoundPart> parts, parts_with(rule));
  std::map<Hash, std::set<std::string>> lost;
  for (const FoundPart& found : parts) {
    for (const KeptAccess& one : found.part.accesses) {
      if (!is_wrong(*found.system, one)) continue;
      std::set<std::string>& of_line = lost[one.event];
      if (!is_named(one)) of_line.insert(one.person.empty() ? one.patient : one.person);
      if (of_line.size() <= 1) continue;
      return fail(
          Errc::bad_argument,
          "the lines are stored, but replace nothing: one of them would lose several "
          "patients. Add the reader's other rows of the same time, and send the file again");
    }
  }
  TRY(TakenPatients out, reassign(rule, {}));
  out.corrected = lost.size();
  return out;
}

std::pair<TimeMs, LogMark> KeptLogs::withdrawal_mark(const std::string& system,
                                                     const KeptAccess& access) const {
  return {
      day_start(access.time),
      mark_of("#withdrawn " + system, access_log::identity_of(access.event, access.person).view())};
}

bool KeptLogs::is_withdrawn(const std::string& system, const KeptAccess& access) const {
  return store_.has(kMisreportedRows, withdrawal_mark(system, access));
}

Result<void> KeptLogs::mark_misreported(const Reassignment& rule,
                                        const std::vector<FoundPart>& parts,
                                        Changes& changes) const {
  std::map<std::pair<TimeMs, LogMark>, bool> withdrawn;  // as they are afterwards
  std::map<const System*, std::set<TimeMs>> hours;
  for (const auto& [system, key, is_held, part] : parts) {
    const std::string& name = system->kept.name;
    hours[system].insert(hour_of(key));
    for (KeptAccess one : part.accesses) {
      if (!rule.is_wrong(*system, one)) continue;
      if (!is_held && !system->queue.contains(key))
        withdrawn.try_emplace(withdrawal_mark(name, one), true);
      one.person = rule.right_person(*system, one);
      withdrawn[withdrawal_mark(name, one)] = false;
    }
  }
  for (const auto& of_system : hours) {
    const System& system = *of_system.first;
    const auto add = [&](const KeptAccess& one, CorrectedRows& rows) {
      const auto found = withdrawn.find(withdrawal_mark(system.kept.name, one));
      if (found == withdrawn.end())
        return rows.add(one, is_withdrawn(system.kept.name, one), false);
      // A line can name a mother, and her newborn under the same ID number.
      if (!rule.is_wrong(system, one)) found->second = false;
      rows.add(one, found->second, true);
    };
    TRY(mark_rows(services_, system.kept.name, of_system.second, add, changes));
  }
  for (const auto& [key, is_set] : withdrawn)
    is_set ? changes.put(kMisreportedRows, key, {}) : changes.erase(kMisreportedRows, key);
  return ok();
}

/// A reported part stays, because it opens the hash of its report. Its accesses are queued again.
Result<TakenPatients> KeptLogs::reassign(const Reassignment& rule, Changes changes) {
  TakenPatients out;
  TRY(const std::vector<FoundPart> parts, parts_with(rule));
  std::map<std::pair<TimeMs, LogMark>, bool> marks;  // as they are afterwards
  for (const auto& [system, key, is_held, part] : parts) {
    if (!is_held && !system->queue.contains(key)) continue;
    for (const KeptAccess& one : part.accesses) {
      if (rule.is_wrong(*system, one)) marks[person_mark(*system, one)] = false;
    }
  }
  TRY(mark_misreported(rule, parts, changes));
  for (const auto& [system, key, is_held, part] : parts) {
    const bool is_reported = (is_held ? system->held.erase(key) : system->queue.erase(key)) == 0;
    if (!is_reported) changes.erase(is_held ? kHeldLogParts : kLogParts, key);
    if (!is_held) changes.erase(kQueuedLogParts, key);
    const bool is_too_old = hour_of(key) < oldest_reportable();
    LogPart again = part.emptied();
    for (KeptAccess one : part.accesses) {
      const bool is_wrong = rule.is_wrong(*system, one);
      if (is_reported && !is_wrong) continue;
      const std::string person = is_wrong ? rule.right_person(*system, one) : one.person;
      if (std::exchange(one.person, person) != person && is_reported) ++out.misreported;
      if (is_wrong && !one.person.empty()) {
        // The right person may have it already, as after a correction that undoes another.
        const auto mark = person_mark(*system, one);
        if (std::exchange(marks.try_emplace(mark, store_.has(kLogMarks, mark)).first->second,
                          true)) {
          if (!is_reported) marks.try_emplace({mark.first, one.identity}, false);
          continue;
        }
        if (!is_too_old) ++out.moved;
      }
      again.add(one, part.lines.at(one.line));
    }
    if (again.accesses.empty()) continue;
    if (is_too_old) {
      give_up(system->kept, key, again, changes);
    } else {
      place(*system, again, services_.clock(), changes);
    }
  }
  for (const auto& [mark, is_set] : marks) {
    if (is_set) {
      changes.put(kLogMarks, mark, {});
    } else {
      changes.erase(kLogMarks, mark);
    }
  }
  store_.commit(std::move(changes));
  if (!parts.empty()) ++corrections_;
  return out;
}

Result<TakenPatients> KeptLogs::add_patients(const access_log::PatientList& list, bool replaces,
                                             std::vector<std::string>& notes) {
  TRY(check_reporter());
  const TimeMs recent = oldest_reportable();
  TRY(const std::set<LogPartKey> old_parts, old_parts_with(list, recent));
  const auto covers = [&](const System&, const LogPartKey& key) {
    return hour_of(key) >= recent || old_parts.contains(key);
  };
  const MutexLock lock(mutex_);
  Changes changes;
  Corrections corrections;
  std::set<std::string_view> corrected;
  bool has_namesake = false;
  std::uint64_t outdated = 0;
  const access_log::ListedPerson listed = patient_list();
  for (const auto& entry : list.numbers) {
    const std::string patient(entry.first);
    const std::string number(entry.second);
    const std::string before = listed(patient);
    if (before == number) continue;
    // Until now, the same id with another issuer, or with none, may have stood for this one.
    const std::string other =
        access_log::Issuers().person_of(std::string(access_log::first_id(patient)), listed);
    const bool is_new = before.empty() && (other.empty() || other == number);
    if (!is_new && !replaces &&
        store_.has(kPatientNumbers,
                   mark_of("#corrected " + number, as_bytes(access_log::first_id(patient))))) {
      if (++outdated <= kOutdatedNotesMax)
        notes.push_back("patient " + patient +
                        " is left out: a correction has replaced this number");
      continue;
    }
    if (is_new) {
      changes.put(kPatientNumbers, mark_of("#patient", as_bytes(patient)), number);
    } else {
      corrections[patient] = number;
      if (!before.empty()) {
        corrected.insert(entry.first);
        correct_twins(patient, number, listed, corrections);
      }
      has_namesake = has_namesake || before.empty();
    }
    if (changes.size() > 10'000) store_.commit(std::exchange(changes, {}));
  }
  store_.commit(std::move(changes));
  TRY(TakenPatients out, correct(corrections, covers));
  if (list.has_plain_digits)
    store_.put(kPatientNumbers, mark_of("#patient", as_bytes(access_log::kPlainDigits)), "yes");
  out.corrected = corrected.size();
  out.outdated = outdated;
  if (has_namesake) {
    notes.emplace_back(
        "some ids stay in the list for another person, with another issuer or none; if that is "
        "wrong, send them under that issuer too, or under the heading patient");
  }
  if (!old_parts.empty() && out.misreported > 0) {
    notes.emplace_back(
        "the chain takes no access that is older than 31 days for the right person, so these count "
        "as missing. 'baolian access lines' shows them");
  }
  TRY(out.assigned, assign_held(list, notes));
  return out;
}

Result<std::uint64_t> KeptLogs::assign_held(const access_log::PatientList& list,
                                            std::vector<std::string>& notes) {
  const auto ids = bare_ids_of(list.numbers);
  const auto is_named = [&](std::string_view patient) { return has_id_among(patient, ids); };
  const auto has_named = [&](const Held& held) {
    return std::ranges::any_of(held.patients(), is_named);
  };
  TRY(const std::uint64_t assigned, release_if(has_named));
  for (const auto& [name, system] : systems_) {
    if (const std::string question = system.issuers_question(); !question.empty())
      notes.emplace_back(name).append(": ").append(question);
  }
  return assigned;
}

KeptReader KeptLogs::reader_of(const std::string& login) const {
  if (login.empty()) return {{}, {LoginHolder{}}};
  const LogMark mark = mark_of("#login", as_bytes(login));
  const LoginHolder unnamed{{}, reader_code(mark.view()), {}, {}};
  return or_throw(store_.get(kLogReaders, mark)).value_or(KeptReader{{}, {unnamed}});
}

/// `code`: zeros if the holder has none yet. Returns a note, or null.
const char* KeptLogs::add_holder(KeptReader& reader, const access_log::StaffLogin& login,
                                 contracts::AccessReader code) const {
  std::vector<LoginHolder>& holders = reader.holders;
  if (holders.size() == KeptReader::kHoldersMax) holders.erase(holders.begin());
  LoginHolder& last = holders.back();
  const LogMark own =
      mark_of("#holder", as_bytes(login.login + "\n" + login.name + "\n" + login.department));
  const LoginHolder holder{login.since.value_or(std::max(last.since, services_.clock())),
                           code.is_zero() ? reader_code(own.view()) : code, login.name,
                           login.department};
  if (login.since) return insert_holder(holders, holder, !code.is_zero());
  const auto of_login = reader_code(mark_of("#login", as_bytes(login.login)).view());
  const bool has_same_name = last.name == login.name && (!last.name.empty() || code.is_zero());
  const bool was_unnamed = last.name.empty() && last.code == of_login;
  if (has_same_name || was_unnamed || last.code == code) {
    last = {last.since, code.is_zero() ? last.code : code, login.name, login.department};
    return nullptr;
  }
  holders.push_back(holder);
  return "another person had this login, and keeps its accesses until now; the column 'since' "
         "names an earlier day";
}

Result<std::vector<std::string>> KeptLogs::add_staff(
    const std::vector<access_log::StaffLogin>& list) {
  TRY(check_reporter());
  std::multimap<std::string, MemberId> known;  // by name, and by the first digits of the id
  const ledger::Members members = services_.members();
  if (const auto own = members.institution(services_.self)) {
    for (const ledger::Member& member : own->members) {
      for (const std::size_t digits : {8U, 12U, 16U, 64U})
        known.emplace(member.id.hex().substr(0, digits), member.id);
      TRY(const auto name, store_.get(kMemberNames, member.id));
      if (name) known.emplace(*name, member.id);
    }
  }
  const MutexLock lock(mutex_);
  Changes changes;
  std::vector<std::string> notes;
  std::map<std::string, KeptReader> readers;
  std::size_t line = 0;
  contracts::AccessReader code;  // all logins of a line get that of its member or first login
  for (const access_log::StaffLogin& one : list) {
    if (std::exchange(line, one.line) != one.line) {
      code = {};
      if (!one.member.empty() && known.count(one.member) == 1) {
        code = reader_code(known.find(one.member)->second.view());
      } else if (!one.member.empty()) {
        code = reader_code(mark_of("#member", as_bytes(one.member)).view());
        access_log::add_note(notes, one.line,
                             "its member is not in `baolian member list`; the reader gets a code");
      }
    }
    KeptReader& reader = readers.try_emplace(one.login, reader_of(one.login)).first->second;
    if (const char* note = add_holder(reader, one, code))
      access_log::add_note(notes, one.line, note);
    code = reader.at(one.since.value_or(TimeMs{UINT64_MAX})).code;
    changes.put(kLogReaders, mark_of("#login", as_bytes(one.login)), reader);
    if (!one.number.empty()) changes.put(kStaffNumbers, code, one.number);
  }
  store_.commit(std::move(changes));
  ++corrections_;
  return notes;
}

Result<std::vector<LogPartKey>> KeptLogs::parts_between(TimeMs from, TimeMs to) const {
  const TimeMs first = access_log::start_of(access_log::kHourMs, from, zone_);
  TRY(const auto ids, store_.keys(kLogSystems, std::nullopt, LocalStore::kAllRows));
  std::vector<LogPartKey> out;
  for (const SystemId& id : ids) {
    TRY(store_.find_key(kLogParts, part_key(id, first), [&](const LogPartKey& key) {
      const bool is_within = key.first == id && hour_of(key) < to;
      if (is_within) out.push_back(key);
      return !is_within;
    }));
  }
  return out;
}

Result<void> KeptLogs::for_each_access(TimeMs from, TimeMs to,
                                       const std::function<void(const KeptAccess&)>& visit) const {
  TRY(const std::vector<LogPartKey> keys, parts_between(from, to));
  const access_log::ListedPerson list = patient_list();
  System system;
  std::map<std::string, std::string> persons;
  std::map<std::string, KeptReader> readers;
  for (const LogPartKey& key : keys) {
    if (key.first != system_id(system.kept.name)) {
      TRY(const auto kept, store_.get(kLogSystems, key.first));
      system.kept = kept.value_or(KeptSystem{});
      system.issuers = issuers_of(system.kept.name);
      persons.clear();
    }
    TRY(auto part, store_.get(kLogParts, key));
    if (!part) return fail(Errc::busy, "a list is correcting these accesses; try again");
    for (KeptAccess& one : part->accesses) {
      if (one.time < from || one.time >= to) continue;
      if (is_withdrawn(system.kept.name, one)) continue;
      const auto [listed, is_new] = persons.try_emplace(one.patient);
      if (is_new) listed->second = system.issuers.person_of(one.patient, list);
      // The two marks are equal if the line itself has the person's number.
      if (listed->second != one.person && person_mark(system, one).second != one.identity)
        one.person = listed->second;
      if (!readers.contains(one.login)) readers[one.login] = reader_of(one.login);
      one.reader = readers[one.login].at(one.time).code;
      if (!one.person.empty()) visit(one);
    }
  }
  return ok();
}

}  // namespace baolian::node
