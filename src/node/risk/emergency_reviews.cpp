#include "node/risk/emergency_reviews.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_index.h"
#include "node/risk/flags.h"

namespace baolian::node {
namespace {

using ledger::LogKind;

bool treats_patients(const Services& services) {
  const auto own = contracts::find_institution(services.state(), services.self);
  return own &&
         (own->is(ledger::InstitutionKind::hospital) || own->is(ledger::InstitutionKind::pharmacy));
}

/// Empty if this node does not know it.
std::string number_behind_record(const Services& services, const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record || !record->subject) return {};
  if (auto number = services.pseudonyms.remembered(*record->subject)) return *std::move(number);
  // For a record from before the evaluators, only its stay has the number.
  for (const ClaimId& one : claims_of_record(services, id)) {
    const auto claim = contracts::find_claim(services.state(), one);
    if (!claim) continue;
    const auto number = ClaimantIndex(services.store).find(claim->encounter);
    if (number && services.pseudonyms.is_noted_for(*number, *record->subject)) {
      return vault::normalize_person_id(*number);
    }
  }
  return {};
}

/// A search has no record, and does not count as an access.
void add_emergency(const EmergencyAccess& access, const std::string& reason, FlaggedStaff& to) {
  constexpr std::size_t kReasonsBytesMax = 60'000;
  constexpr std::size_t kRecordsOfFlagMax = 10'000;
  if (to.from == TimeMs{}) to.from = access.at;
  to.to = std::max(to.to, access.at);
  if (!access.record.is_zero()) {
    ++to.count;
    if (std::ranges::count(to.records, access.record) == 0 && to.records.size() < kRecordsOfFlagMax)
      to.records.push_back(access.record);
  }
  if (!to.reason.contains(reason) && to.reason.size() < kReasonsBytesMax) {
    to.reason.append(to.reason.empty() ? "" : " / ").append(reason);
  }
}

Result<void> flag_emergency(const Services& services, const EmergencyAccess& access,
                            const StatedEmergency& stated, Changes also) {
  const std::uint32_t day = contracts::civil_day(access.at, services.genesis.utc_offset_minutes);
  Bytes name = encode(day);
  append(name, access.doctor.member.view());
  append(name, stated.person.empty() ? access.record.view() : as_bytes(stated.person));
  const Flags::Locked locked = services.flags.lock_day(day);
  FlagId id;
  std::optional<Flag> found;
  // A review covers only what the officer saw, so an access after it gets the next flag.
  do {
    id = contracts::id_cast<Hash>(services.keys.keyed_hash("emergency flag", name));
    TRY(found, services.flags.find(id));
    name = encode(id);
  } while (found && found->state != FlagState::open);
  Flag out = found.value_or(Flag{.id = id,
                                 .topic = FlagTopic::emergency,
                                 .rule = "emergency",
                                 .opened_at = access.at,
                                 .due_at = access.at + kEmergencyFlagDueMs});
  if (!out.staff) out.staff = FlaggedStaff{.member = access.doctor.member, .day = day};
  if (!stated.person.empty()) out.staff->persons = {stated.person};
  add_emergency(access, stated.reason, *out.staff);
  return services.flags.put(locked, {out}, std::move(also));
}

}  // namespace

Result<void> flag_emergency_search(const Services& services, const MemberId& doctor,
                                   const std::string& person, const std::string& reason) {
  EmergencyAccess search;
  search.at = services.clock();
  search.doctor.member = doctor;
  return flag_emergency(services, search, {.person = person, .reason = reason}, {});
}

EmergencyReviews::EmergencyReviews(const Services& services, NotificationOutbox& notices, Warn warn)
    : services_(services),
      notices_(notices),
      warn_(std::move(warn)),
      logs_(
          services.reconciler, {.name = "emergency_reviews"},
          [](const auto&) {
            return KeyPage<LogKind>{{LogKind::reads_by_institution, LogKind::reads_at_institution}};
          },
          std::bind_front(&EmergencyReviews::reconcile, this)) {}

void EmergencyReviews::on_event(const ledger::Event& event) {
  const InstitutionId& self = services_.self;
  if (const auto granted = contracts::event_as<contracts::Granted>(event)) {
    if (granted->attestation != contracts::Attestation::emergency) return;
    if (granted->reader == self) logs_.enqueue(LogKind::reads_by_institution);
    if (granted->custodian == self) logs_.enqueue(LogKind::reads_at_institution);
  } else if (const auto read = contracts::event_as<contracts::RecordWasRead>(event)) {
    if (read->reader != self || read->custodian == self) return;
    // The event does not have the basis. The delay gathers an insurer's many reads of copies.
    logs_.enqueue_at(LogKind::reads_by_institution, services_.clock() + 500);
  }
}

Result<Next> EmergencyReviews::reconcile(LogKind log) {
  // Also without an emergency, so that the cursor stays ahead of the pruning of blocks.
  constexpr std::uint64_t kEveryMs = 60'000;
  if (!treats_patients(services_)) return Next::within(kEveryMs);
  TRY(const auto stored, services_.store.get(kEmergencyCursors, log));
  EmergencyCursor cursor = stored.value_or(EmergencyCursor());
  const std::uint64_t first = cursor.next;
  const auto page = EmergencyLog(services_.chain).read(log, services_.self, first);
  if (page.lacks_blocks) cursor.lacked_blocks_at = services_.clock();
  for (const EmergencyAccess& access : page.accesses) TRY(follow_up(log, access, cursor));
  if (page.next != first) {
    cursor.next = page.next;
    Changes changes;
    changes.put(kEmergencyCursors, log, cursor);
    services_.store.commit_later(std::move(changes));
  }
  warn(log, cursor);
  return Next::within(page.is_last ? kEveryMs : 0);
}

Result<void> EmergencyReviews::follow_up(LogKind log, const EmergencyAccess& access,
                                         EmergencyCursor& cursor) {
  TRY(const auto kept, services_.store.get(kStatedEmergencies, access.reason));
  // A doctor who signs a transaction can copy the commitment of another access.
  const bool fits = kept && kept->record == access.record && kept->doctor == access.doctor.member;
  StatedEmergency stated = fits ? *kept : StatedEmergency();
  if (stated.person.empty()) stated.person = number_behind_record(services_, access.record);
  if (stated.person.empty()) {
    cursor.lacked_number_at = services_.clock();
    cursor.without_number = access.record;
  } else {
    TRY(notify(access, stated.person));
  }
  if (log != LogKind::reads_by_institution) return ok();
  // In one commit with the flag, so that a crash counts no access twice.
  cursor.next = access.index + 1;
  Changes changes;
  changes.put(kEmergencyCursors, log, cursor);
  return flag_emergency(services_, access, stated, std::move(changes));
}

Result<void> EmergencyReviews::notify(const EmergencyAccess& access, const std::string& person) {
  constexpr NoticeKind kKind = NoticeKind::emergency_access;
  Bytes both = encode(access.doctor.institution);
  append(both, as_bytes(person));
  const Hash id = notice_id(
      kKind, contracts::id_cast<Hash>(services_.keys.keyed_hash("emergency notice", both)),
      contracts::civil_day(access.at, services_.genesis.utc_offset_minutes));
  const NoticePlaces places = notice_places(service_counters(services_, services_.self, {}));
  return notices_.post({{}, id, kKind, person, notice_text(kKind, "", places)});
}

void EmergencyReviews::warn(LogKind log, const EmergencyCursor& cursor) const {
  const std::string subject = log == LogKind::reads_by_institution
                                  ? "emergency accesses by this institution"
                                  : "emergency accesses to this institution's records";
  const auto warn_since = [&](TimeMs at, const char* what, const std::string& advice) {
    const bool is_recent = at != TimeMs{} && services_.clock() < at + kEmergencyFlagDueMs;
    warn_(subject + what, is_recent ? std::optional(subject + what + advice) : std::nullopt);
  };
  warn_since(cursor.lacked_blocks_at, " may lack notices or reviews",
             ", because this node lacks blocks. Ask the bureau for the accesses of that time");
  warn_since(cursor.lacked_number_at, " lack a notice",
             ", because this node does not have the person's number. Tell the person in another "
             "way. The last such record is " +
                 cursor.without_number.hex());
}

}  // namespace baolian::node
