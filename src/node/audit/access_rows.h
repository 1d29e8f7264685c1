/// Accesses to records, as auditors see them: one row per reading and per request. A request has
/// one row even if it has several log entries (granted, released, received).
///
/// Rows are read from blocks, because index rows contain neither member nor purpose.
/// AccessList::unreadable counts entries whose blocks this node no longer has.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "contracts/records/operations.h"
#include "ledger/chain/chain.h"
#include "node/audit/api/access_answers.h"

namespace baolian::node {

enum class AccessOutcome : std::uint8_t {
  denied = 1,
  read = 2,        ///< a copy in the reader's own vault
  granted = 3,     ///< requested; the key has not left the custodian
  released = 4,    ///< sent by the custodian
  received = 5,    ///< arrived and opened
  mismatched = 6,  ///< the delivered record did not match
  exported = 7,    ///< a bill was sent to another region
};
constexpr auto enum_names(AccessOutcome) {
  return std::array<std::string_view, 8>{"",         "denied",   "read",       "granted",
                                         "released", "received", "mismatched", "exported"};
}

/// In a list about a person: the hospital changed whose the record is.
enum class PersonCorrection : std::uint8_t { none, to_other_person, from_other_person };

struct AccessRow {
  TimeMs time;  ///< block time of the reading or request
  Height height;
  std::uint32_t leaf = 0;
  AccessOutcome outcome{AccessOutcome::read};
  std::uint16_t code = 0;  ///< reason of a denial, docs/reference/errors.md
  contracts::Originator originator;
  MemberId asked_by;  ///< the person for whom a program read; zeros: the program acted by itself
  bool is_asker_provable = false;  ///< evidence can tie the access to the question of `asked_by`
  /// A program read for a person whom the chain does not name: before protocol version 2, or if the
  /// person's role cannot be recorded.
  bool for_unnamed = false;
  /// The insurer's program opened a letter for a counter or phone of this institution; zeros: no.
  InstitutionId letter_for;
  contracts::Purpose purpose{contracts::Purpose::treat};
  contracts::Basis basis;
  contracts::ReadMode mode{contracts::ReadMode::human};
  contracts::RecordRef record;
  InstitutionId custodian;
  std::optional<GrantId> grant;  ///< for a request
  TimeMs delivered;              ///< for a request: when the record arrived; 0: not yet
  TimeMs released{};             ///< for a request: when the custodian sent it; 0: not yet
  ChainId home{};                ///< for an export
  PersonCorrection correction{};
};

/// An erasure or a receipt of one. The logs of accesses have it, but it counts as no access.
struct ErasureEntry {
  TimeMs time;
  Height height;
  std::uint32_t leaf = 0;
  RecordId record;
  InstitutionId institution;
  std::optional<MemberId> employee{};  ///< none: a receipt
  std::optional<std::uint32_t> kept_until{};
};

struct AccessList {
  std::vector<AccessRow> rows;           ///< ascending by time
  std::size_t unreadable = 0;            ///< entries whose blocks this node no longer has
  std::uint64_t missing = 0;             ///< entries older than this node's chain
  std::optional<TimeMs> more_from{};     ///< set if there were too many: continue here
  std::vector<ErasureEntry> erasures{};  ///< ascending by time
};

/// Limit for the entries of one log that one response reads.
inline constexpr std::size_t kAccessEntriesMax = 20'000;

/// Accesses in these logs with any step at from <= time < to. Also reads a request's steps outside
/// of the window, so that its row is complete. `limit`: as kAccessEntriesMax. `refusals` count as
/// one more log; they are ascending and in the window.
AccessList accesses_of(const ledger::Chain& chain, const std::vector<ledger::LogId>& logs,
                       TimeMs from, TimeMs to, std::size_t limit = kAccessEntriesMax,
                       std::span<const ledger::LogEntry> refusals = {});
/// All accesses in a log, however many there are.
void each_access(const ledger::Chain& chain, const ledger::LogId& log,
                 const std::function<void(const AccessRow&)>& visit,
                 std::size_t limit = kAccessEntriesMax);

v1::ShownAccess access_answer(const ledger::StateReader& state, const AccessRow& row);
std::vector<v1::ShownAccess> accesses_answer(const ledger::StateReader& state,
                                             const AccessList& list);
std::vector<v1::ShownErasure> erasures_answer(const ledger::StateReader& state,
                                              const AccessList& list);
/// With an empty `left_out`.
v1::AccessGaps gaps_of(const AccessList& list);

}  // namespace baolian::node
