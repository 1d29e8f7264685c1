/// Takes the access logs of this institution's systems exactly once, and keeps the originals.
///
/// One commit stores some lines of a file, the marks by which they are known, and their place in
/// the queue. Another replaces places in the queue by numbered reports. So a crash loses nothing
/// and doubles nothing.
///
/// Threads: safe for concurrent use.
#pragma once

#include <atomic>
#include <map>
#include <set>

#include "core/mutex.h"
#include "formats/access_log/lists.h"
#include "node/records/reports/kept_rows.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

SystemId system_id(std::string_view name);
inline LogPartKey part_key(const SystemId& system, TimeMs hour, const LogMark& id = {}) {
  return {system, {hour, id}};
}
inline TimeMs hour_of(const LogPartKey& key) { return key.second.first; }
/// Keeps accesses that are too old for the chain in the hour of `key`, and counts them as lacking.
void give_up(KeptSystem& system, const LogPartKey& key, const LogPart& part, Changes& changes);

struct TakenLog {
  access_log::Counts counts;
  std::optional<std::uint64_t> missing;
  std::vector<std::string> notes;
  std::uint64_t with_other_patient = 0;  ///< new accesses in lines that came before
};

struct TakenPatients {
  std::uint64_t assigned = 0;
  std::uint64_t corrected = 0;
  std::uint64_t moved = 0;
  std::uint64_t misreported = 0;
  std::uint64_t outdated = 0;

  FIELDS(TakenPatients){
      FIELD(assigned, "accesses that got their person"),
      FIELD(corrected, "patient ids that had another number"),
      FIELD(moved, "their accesses that go to the right person"),
      FIELD(misreported, "their accesses that the chain has for the wrong person"),
      FIELD(outdated,
            "patient ids that were left out, because a correction has replaced their number"),
  };
};

/// A system as only its own node knows it.
struct SystemView {
  std::string name;
  std::string last_number;
  TimeMs last_time;
  LogStanding standing;
  LogStanding reported;
  std::uint64_t reports = 0;
  bool has_numbers = false;
  bool fills_report = false;    ///< 1,000 rows wait
  bool has_late_lines = false;  ///< of an hour that the chain calls complete
  std::uint64_t queued = 0;     ///< accesses for the next report
  std::uint64_t waiting = 0;    ///< accesses from the future
  access_log::Issuers issuers;
  std::vector<std::string> warnings;
};

class KeptLogs {
 public:
  static constexpr const char* kProgram = "program";

  /// `on_lines` is called under the lock when lines arrive.
  explicit KeptLogs(const Services& services, std::function<void()> on_lines = nullptr);
  /// Call it first. Returns: errors of the local store.
  Result<void> load();

  /// All six are durable when they return. Returns: Errc::bad_argument; errors of the local store.
  Result<TakenLog> take(const std::string& system, const access_log::Log& log,
                        const std::string& sender);
  /// Messages that arrived together, by system; those of no system under the empty name. No report
  /// sees the gaps that one of these logs leaves for another.
  Result<void> take_syslog(const std::map<std::string, access_log::Log>& logs);
  /// Also corrects the accesses of issuers that no longer count.
  Result<TakenPatients> set_issuers(const std::string& system, const access_log::Issuers& issuers);
  /// Another number for a known id corrects all its kept accesses. A number
  /// that was corrected comes back only with `replaces`, because the list may be an old one.
  Result<TakenPatients> add_patients(const access_log::PatientList& list, bool replaces,
                                     std::vector<std::string>& notes);
  /// After take(): the log names all patients of its lines, so other persons' accesses in the same
  /// lines were wrong.
  Result<TakenPatients> replace_lines(const std::string& system, const access_log::Log& log);
  /// Returns notes about members that the institution does not have, and logins that change hands.
  Result<std::vector<std::string>> add_staff(const std::vector<access_log::StaffLogin>& list);
  /// Returns: Errc::not_found.
  Result<void> end(const std::string& system);

  /// Queues accesses whose time has come, and gives up those that became too old.
  Result<void> release_due();
  /// Erases old marks and originals.
  Result<void> sweep();

  std::vector<SystemView> systems() const;
  /// The system and its queue at one moment, oldest hour first. Requires: a name of systems(), here
  /// and below.
  std::pair<SystemView, std::vector<LogPartKey>> queue_of(const std::string& system);
  /// Returns: Errc::busy if a correction has replaced this part of the queue.
  Result<void> check_queued(const LogPartKey& part) const;
  /// `reports` follow each other and have the rows of `parts`. `changes` go into the same commit.
  /// Returns: as check_queued().
  Result<void> replace_by_reports(const std::vector<LogPartKey>& parts, const Salt& salt,
                                  const std::vector<contracts::RecordsReport>& reports,
                                  Changes changes);
  /// For a report that the chain no longer takes. Its accesses count as missing from now on.
  void give_up_rows(contracts::RecordsReport& report);
  /// Takes the numbers of an export, unless they open new gaps: it may count in its own way.
  void fill_gaps(const std::string& system, const access_log::Log& log,
                 const std::vector<access_log::NumberRun>& numbers);
  /// The node has all lines of an export of this period, so none of it is unreadable any more.
  void forget_unreadable(const std::string& system, TimeMs first, TimeMs last);

  /// Reads a log as take() does, but as if all its lines were new.
  access_log::Intake read_anew(const std::string& system, const access_log::Log& log) const;
  KeptAccess kept_form(const std::string& system, const access_log::Access& access,
                       const access_log::Line& line) const;
  LogMark identity_mark(const std::string& system, const access_log::Access& access) const {
    return mark_of(system, access.identity.view());
  }
  /// Empty if it is not known.
  std::string person_of(const std::string& system, const std::string& patient) const;
  /// Whether a correction has taken this reported access from its person.
  bool is_withdrawn(const std::string& system, const KeptAccess& access) const;
  KeptReader reader_of(const std::string& login) const;
  /// In any system. Known for 31 days.
  bool has_access(const std::string& person, TimeMs day_start) const;

  /// The parts that may have accesses from `from` until before `to`. A part never changes.
  Result<std::vector<LogPartKey>> parts_between(TimeMs from, TimeMs to) const;
  /// Their accesses, with the person and the reader that the lists name now. After a correction an
  /// access can come twice. Returns: Errc::busy if a correction replaces a part meanwhile.
  Result<void> for_each_access(TimeMs from, TimeMs to,
                               const std::function<void(const KeptAccess&)>& visit) const;
  /// How often since the start a list may have changed the person or the reader of an access.
  std::uint64_t corrections() const { return corrections_; }

 private:
  /// Why a part is not in the queue.
  struct Held {
    static constexpr char kEnd = '\xFF';  ///< no text in UTF-8 has it
    std::vector<std::string_view> patients() const;

    std::set<std::string> issuers;  ///< not named, of ids that the list has without an issuer
    std::string ids;  ///< each with kEnd; a string for each would take five times as much
    TimeMs due;       ///< of the next look
    TimeMs newest;
    std::uint64_t unassigned = 0;
    std::uint64_t waiting = 0;
  };
  struct System {
    /// Empty once a person has named the issuers, or if naming one would assign nothing.
    std::string issuers_question() const;

    KeptSystem kept;
    access_log::Issuers issuers;
    std::set<LogMark> senders;
    std::map<LogPartKey, std::uint64_t> queue;
    std::map<LogPartKey, Held> held;
    std::set<Hash> rows;  ///< of the queue, as far as they fill a report
    access_log::UnreadableLines unreadable_lines;
    std::string unreadable;  ///< the last reason
    TimeMs unreadable_at;
  };

  /// The right numbers, by PatientId::text().
  using Corrections = std::map<std::string, std::string>;
  struct FoundPart {
    System* system = nullptr;
    LogPartKey key;
    bool is_held = false;
    LogPart part;
  };

  struct Reassignment {
    using Covers = std::function<bool(const System&, const LogPartKey&)>;
    Covers covers;
    std::function<bool(const System&, const KeptAccess&)> is_wrong;
    /// Empty: the access is unassigned again.
    std::function<std::string(const System&, const KeptAccess&)> right_person;
  };

  Result<std::vector<FoundPart>> parts_with(const Reassignment& rule) REQUIRES(mutex_);
  Result<void> mark_misreported(const Reassignment& rule, const std::vector<FoundPart>& parts,
                                Changes& changes) const;
  /// Commits `changes`, its cause, with it.
  Result<TakenPatients> reassign(const Reassignment& rule, Changes changes) REQUIRES(mutex_);
  Result<TakenPatients> replace_issuers(const std::string& name, const access_log::Issuers& issuers)
      REQUIRES(mutex_);
  Result<TakenPatients> correct(const Corrections& corrections, const Reassignment::Covers& covers)
      REQUIRES(mutex_);
  /// The parts before that time with a patient whose number the list changes.
  Result<std::set<LogPartKey>> old_parts_with(const access_log::PatientList& list,
                                              TimeMs before) const;
  TimeMs oldest_reportable() const;
  /// Returns how many held accesses got their person from the list.
  Result<std::uint64_t> assign_held(const access_log::PatientList& list,
                                    std::vector<std::string>& notes) REQUIRES(mutex_);
  const char* add_holder(KeptReader& reader, const access_log::StaffLogin& login,
                         contracts::AccessReader code) const;
  /// The key of kLogMarks which says that the access is kept for its present person.
  std::pair<TimeMs, LogMark> person_mark(const System& system, const KeptAccess& access) const;
  /// The key of kMisreportedRows for is_withdrawn().
  std::pair<TimeMs, LogMark> withdrawal_mark(const std::string& system,
                                             const KeptAccess& access) const;
  LogMark mark_of(std::string_view kind, BytesView of) const;
  TimeMs day_start(TimeMs time) const;
  TimeMs safe_now() const;
  Result<void> check_reporter() const;
  Result<void> check_system(const std::string& name) const REQUIRES(mutex_);
  access_log::ListedPerson patient_list() const;
  access_log::Issuers issuers_of(const std::string& system) const;
  /// Release 0.4 guessed issuers. What a guess has assigned, and is not reported yet, waits again.
  Result<void> drop_guessed_issuers() REQUIRES(mutex_);
  /// `issuers` must outlive the result.
  access_log::Surroundings surroundings(const access_log::Issuers& issuers, TimeMs now) const;
  Result<TakenLog> take_locked(const std::string& name, const access_log::Log& log,
                               const std::string& sender) REQUIRES(mutex_);
  /// Returns TakenLog::with_other_patient.
  std::uint64_t keep(System& system, const std::vector<access_log::Access>& accesses,
                     const LogPart& empty, Changes& changes) const;
  // kept_senders.cpp
  Result<void> load_senders() REQUIRES(mutex_);
  Result<void> check_senders(const access_log::SenderNumbers& numbers) const REQUIRES(mutex_);
  /// `system` may be null.
  void count_senders(System* system, const access_log::SenderNumbers& numbers, Changes& changes)
      REQUIRES(mutex_);
  void fill_sender(const LogMark& mark, const std::vector<access_log::NumberRun>& numbers,
                   Changes& changes) REQUIRES(mutex_);
  void forget_silent_senders(TimeMs now);
  /// nullopt: the log has no numbers.
  std::optional<std::uint64_t> gaps_of(const System& system) const REQUIRES(mutex_);

  static void note_lines(System& system, const access_log::Log& log, const LogPart& arrival,
                         bool is_repeated, Changes& changes);
  SystemView view_of(const System& system) const REQUIRES(mutex_);
  void place(System& system, const LogPart& part, TimeMs now, Changes& changes) const;
  Held held_of(const System& system, const LogPart& part, TimeMs now) const;
  Result<std::uint64_t> release(System& system, const LogPartKey& key) const;
  Result<std::uint64_t> release_if(const std::function<bool(const Held&)>& is_due) REQUIRES(mutex_);

  const Services& services_;
  const std::function<void()> on_lines_;
  const LocalStore& store_;
  const std::int16_t zone_;
  const Salt key_;
  std::atomic<std::uint64_t> corrections_{0};
  mutable Mutex mutex_;
  std::map<std::string, System> systems_ GUARDED_BY(mutex_);
  std::map<LogMark, KeptSender> senders_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
