#include "node/persons/pseudonyms/key_calendar.h"

#include <algorithm>

namespace baolian::node {
namespace {

bool is_of_days(const contracts::PseudonymKeysState& row) {
  return row.is_complete() && row.first_day != contracts::kTagKeys;
}

}  // namespace

Bytes public_input(const KeyName& key, const contracts::PseudonymKeysState& row) {
  Bytes out = encode(key);
  for (const GroupElement& check : row.checks) append(out, check.view());
  return out;
}

bool may_ask(const ledger::Institution& asker, const KeyName& key) {
  using Kind = ledger::InstitutionKind;
  const auto is = [&](Kind kind) { return std::ranges::count(asker.kinds, kind) > 0; };
  const bool is_authority = is(Kind::medical_insurance) || is(Kind::regulator);
  const bool serves_all = is_authority || is(Kind::hospital);
  const bool has_patients = serves_all || is(Kind::pharmacy);
  if (key.use == KeyUse::tags || key.first_day == contracts::kTagKeys) {
    return key == kTagKey && has_patients;
  }
  if (key.audience == asker.id) return true;
  if (key.use == KeyUse::access) return is_authority;
  // An insurer that runs a pharmacy could follow the customers of others.
  return key.audience.is_zero() || !is(Kind::insurer) ? has_patients : serves_all;
}

bool KeyCalendar::holds(const InstitutionId& institution, std::size_t part) const {
  const auto& places = evaluators.places;
  return part < places.size() &&
         (places[part] == institution || places[(part + 2) % places.size()] == institution);
}

const contracts::PseudonymKeysState* KeyCalendar::row(std::uint32_t first_day) const {
  const auto found = std::ranges::find(rows, first_day, &contracts::PseudonymKeysState::first_day);
  return found == rows.end() ? nullptr : &*found;
}

std::optional<std::uint32_t> KeyCalendar::of_day(std::uint32_t day) const {
  std::optional<std::uint32_t> out;
  for (const auto& one : rows) {
    const bool has_begun = one.first_day <= std::max(day, contracts::kFoundingKeys);
    if (is_of_days(one) && !one.is_retired && has_begun) out = one.first_day;
  }
  return out;
}

std::vector<std::uint32_t> KeyCalendar::between(std::uint32_t first, std::uint32_t last) const {
  const std::uint32_t oldest = of_day(first).value_or(0);
  std::vector<std::uint32_t> out;
  for (const auto& one : rows) {
    const bool is_within = oldest <= one.first_day && one.first_day <= std::max(last, oldest);
    if (is_of_days(one) && one.destroyed == 0 && is_within) out.push_back(one.first_day);
  }
  return out;
}

std::vector<std::uint32_t> KeyCalendar::around(std::optional<std::uint32_t> keys,
                                               std::uint32_t today) const {
  const std::uint32_t first_day = keys.value_or(0);
  std::uint32_t last_day = std::max(first_day, today);
  for (const auto& one : rows) {
    if (one.has_revocation) last_day = std::max(last_day, one.first_day);
  }
  return between(first_day - std::min(first_day, 365U), last_day);
}

}  // namespace baolian::node
