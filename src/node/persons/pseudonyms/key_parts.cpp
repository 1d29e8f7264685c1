#include "node/persons/pseudonyms/key_parts.h"

#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "crypto/hash.h"
#include "crypto/oprf.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node {
namespace {

using contracts::kEvaluators;

constexpr std::uint64_t kTellLackEveryMs = 900;
constexpr std::uint64_t kLackCountsMs = 5'000;

std::uint32_t next_new_year(std::uint32_t today) {
  return contracts::first_day_of_month(contracts::civil_month(today) / 12 * 12 + 12);
}

/// Zeros while no holder has published it.
GroupElement published_check(const KeyCalendar& calendar, const KeyPartRequest& name) {
  const auto* row = calendar.row(name.first_day);
  return row == nullptr ? GroupElement() : row->checks[name.part];
}

void publish(const Services& services, const contracts::MembershipPseudonymKeys& content) {
  const auto is_applied = [](const ledger::Receipt& receipt) {
    return receipt.status == ledger::ReceiptStatus::applied;
  };
  submit_once(services, {"pseudonym keys", crypto::digest(encode(content)), is_applied}, content);
}

}  // namespace

std::vector<std::uint32_t> owed_keys(const KeyCalendar& calendar, std::uint32_t today,
                                     std::uint32_t from_month) {
  std::vector<std::uint32_t> out;
  for (const auto keys : {contracts::kTagKeys, contracts::kFoundingKeys, contracts::kNextKeys}) {
    const auto* row = calendar.row(keys);
    // The chain takes the next keys only after the others.
    const bool waits = keys == contracts::kNextKeys && !out.empty();
    if (row != nullptr && !row->is_complete() && !waits) out.push_back(keys);
  }
  const std::uint32_t month = contracts::civil_month(today);
  if (!out.empty() || !calendar.has_evaluators() || month % 12 < from_month) return out;
  const std::uint32_t new_year = next_new_year(today);
  const auto* row = calendar.row(new_year);
  if (row == nullptr || !row->is_complete()) out.push_back(new_year);
  return out;
}

void KeyParts::keep(const KeyPartRequest& name, const GroupElement& check,
                    const KeyPart& part) const {
  Changes changes;
  changes.put(kKeyParts, check, part);
  changes.put(kDraftParts, crypto::digest(encode(name)), check);
  services_.store.commit(std::move(changes));
}

/// The check value of a part that this node has. Makes the part if that is this node's task.
std::optional<GroupElement> KeyParts::held(const KeyCalendar& calendar,
                                           const KeyPartRequest& name) {
  const GroupElement published = published_check(calendar, name);
  if (!published.is_zero()) {
    // The other holder may have published the value of a part that it must not get.
    const auto kept = or_throw(services_.store.get(kKeyParts, published));
    return kept && kept->part == name.part ? std::optional(published) : std::nullopt;
  }
  const MutexLock lock(mutex_);
  const auto draft = or_throw(services_.store.get(kDraftParts, crypto::digest(encode(name))));
  if (draft || calendar.evaluators.places[name.part] != services_.self) return draft;
  const KeyPart part{{}, crypto::new_blinding(), name.part};
  const GroupElement check = *crypto::oprf::public_key(part.scalar);
  keep(name, check, part);
  return check;
}

std::optional<GroupElement> KeyParts::obtain(const KeyCalendar& calendar, std::uint32_t first_day,
                                             std::uint32_t part) {
  const KeyPartRequest name{
      {}, calendar.evaluators.round, first_day, static_cast<std::uint8_t>(part % kEvaluators)};
  const auto check = held(calendar, name);
  for (const InstitutionId& one : calendar.evaluators.places) {
    if (!check && calendar.holds(one, name.part)) services_.send(one, encode(name));
  }
  if (!check && is_needed_today(calendar, first_day)) tell_lack(calendar, name);
  return check;
}

bool KeyParts::is_needed_today(const KeyCalendar& calendar, std::uint32_t first_day) const {
  const auto* row = calendar.row(first_day);
  if (row == nullptr || !row->is_complete()) return false;
  const std::uint32_t today = services_.pseudonyms.today();
  const PersonScope stay = PersonScope::of_stay(today, today);
  return first_day == contracts::kTagKeys ||
         std::ranges::count(calendar.between(stay.first_day, stay.last_day), first_day) > 0;
}

void KeyParts::tell_lack(const KeyCalendar& calendar, const KeyPartRequest& name) {
  {
    const MutexLock lock(lacking_mutex_);
    std::uint64_t& told_ms = lacking_ms_[services_.self];
    if (steady_ms() < told_ms + kTellLackEveryMs) return;
    told_ms = steady_ms();
  }
  for (const ledger::Institution& one : services_.members().institutions()) {
    if (!calendar.holds(one.id, name.part)) services_.send(one.id, encode(name));
  }
}

std::set<InstitutionId> KeyParts::lacking_evaluators() const {
  std::set<InstitutionId> out;
  const MutexLock lock(lacking_mutex_);
  for (const auto& [id, told_ms] : lacking_ms_) {
    if (steady_ms() < told_ms + kLackCountsMs) out.insert(id);
  }
  return out;
}

bool KeyParts::is_over(const KeyCalendar& calendar,
                       const contracts::PseudonymKeysState& row) const {
  const TimeMs now = deletion_time(services_.chain, services_.clock());
  const auto from = contracts::destruction_day(
      calendar.rows, row.first_day,
      contracts::parameter(services_.epoch(), contracts::ParameterId::pseudonym_key_years));
  return from && *from <= contracts::civil_day(now, services_.genesis.utc_offset_minutes);
}

std::size_t KeyParts::work() {
  const auto calendar = services_.pseudonyms.calendar();
  const std::uint32_t round = calendar->evaluators.round;
  // A former evaluator erases its expired parts too.
  for (const auto& row : calendar->rows) {
    if (!is_over(*calendar, row)) continue;
    for (const GroupElement& check : row.checks) {
      if (services_.store.has(kKeyParts, check)) services_.store.erase(kKeyParts, check);
    }
  }
  std::size_t lacking = 0;
  for (std::uint8_t place = 0; place < calendar->evaluators.places.size(); ++place) {
    if (calendar->evaluators.places[place] != services_.self) continue;
    // Months before it is published, so that the backups have it if both holders lose their disks.
    held(*calendar, {{}, round, next_new_year(services_.pseudonyms.today()), place});
    for (const std::uint32_t keys : owed_keys(*calendar, services_.pseudonyms.today())) {
      const auto* row = calendar->row(keys);
      const auto own = obtain(*calendar, keys, place);
      const auto next = obtain(*calendar, keys, place + 1U);
      const bool is_published = row != nullptr && (row->confirmed >> place & 1) != 0;
      if (own && next && !is_published) {
        publish(services_, {{}, keys, round, place, *own, *next, false});
      }
    }
    for (const auto& row : calendar->rows) {
      if (!row.is_complete()) continue;
      if (!is_over(*calendar, row)) {
        for (const unsigned part : {place + 0U, place + 1U}) {
          if (row.destroyed == 0 && !obtain(*calendar, row.first_day, part)) ++lacking;
        }
        continue;
      }
      if ((row.destroyed >> place & 1) != 0) continue;
      const GroupElement& next = row.checks[(place + 1U) % kEvaluators];
      publish(services_, {{}, row.first_day, round, place, row.checks[place], next, true});
    }
  }
  return lacking;
}

bool KeyParts::may_share(const KeyCalendar& calendar, const InstitutionId& other,
                         const KeyPartRequest& name) const {
  const auto* row = calendar.row(name.first_day);
  const bool exists =
      (row != nullptr && row->is_complete() && row->destroyed == 0) ||
      std::ranges::count(owed_keys(calendar, services_.pseudonyms.today()), name.first_day) > 0;
  return exists && name.round == calendar.evaluators.round && calendar.holds(other, name.part) &&
         calendar.holds(services_.self, name.part) &&
         contracts::may_act(contracts::standing_of(services_.state(), other));
}

void KeyParts::on_request(const InstitutionId& from, const KeyPartRequest& name) {
  const auto calendar = services_.pseudonyms.calendar();
  if (calendar->holds(from, name.part) && is_needed_today(*calendar, name.first_day)) {
    const MutexLock lock(lacking_mutex_);
    lacking_ms_[from] = steady_ms();
  }
  if (!may_share(*calendar, from, name)) return;
  const auto check = held(*calendar, name);
  const auto part = check ? or_throw(services_.store.get(kKeyParts, *check)) : std::nullopt;
  const auto receiver = vault_key_of(services_.members(), from);
  if (!part || !receiver) return;
  if (auto sealed = crypto::seal(*receiver, encode(*part))) {
    services_.send(from, encode(KeyPartReply{{}, name, *std::move(sealed)}));
  }
}

void KeyParts::on_reply(const InstitutionId& from, const KeyPartReply& reply) {
  const auto calendar = services_.pseudonyms.calendar();
  if (!may_share(*calendar, from, reply.name) || held(*calendar, reply.name)) return;
  const auto opened = crypto::open_sealed(services_.keys.vault_encryption(), reply.sealed);
  const auto part = decode<KeyPart>(opened ? opened->view() : BytesView());
  if (!part || part->part != reply.name.part) return;
  const auto check = crypto::oprf::public_key(part->scalar);
  const GroupElement published = published_check(*calendar, reply.name);
  if (!check || (!published.is_zero() && published != *check)) return;
  // A store without the first keys has not counted the questions under them either.
  const auto* row = calendar->row(reply.name.first_day);
  if (reply.name.first_day == contracts::kTagKeys && row != nullptr && row->is_complete()) {
    services_.store.put(kStoreGaps, {TimeMs{}, services_.clock()}, Mark());
  }
  keep(reply.name, *check, *part);
}

}  // namespace baolian::node
