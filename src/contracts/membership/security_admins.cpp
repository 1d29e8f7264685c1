#include "contracts/membership/security_admins.h"

#include "contracts/membership/membership.h"
#include "contracts/state_keys.h"

namespace baolian::contracts {

void SecurityAdmins::put(Admins& admins, const ledger::Member& member) {
  if (const auto known = admins.validity.find(member.id); known != admins.validity.end()) {
    admins.later.erase({known->second.first, member.id});
    admins.begun.erase({known->second.second, member.id});
    admins.validity.erase(known);
  }
  if (!MemberState{{}, {}, member}.has(ledger::Role::security_admin)) return;
  admins.validity[member.id] = {member.valid_from, member.valid_to};
  admins.later.insert({member.valid_from, member.id});
}

bool SecurityAdmins::has_other(const ledger::StateReader& state, const InstitutionId& institution,
                               const MemberId& without, TimeMs now) {
  const auto [at, is_new] = institutions_.try_emplace(institution);
  Admins& admins = at->second;
  if (is_new) {
    ledger::for_each_row(state, keys::member_ids(institution), [&](const ledger::KeyValue& row) {
      const auto key = decode<MemberKey>(row.value);
      ASSERT(key.has_value());
      if (const auto member = find_member(state, key->signing_key)) put(admins, member->member);
    });
  }
  while (!admins.later.empty() && admins.later.begin()->first <= now) {
    const MemberId id = admins.later.begin()->second;
    admins.later.erase(admins.later.begin());
    admins.begun.insert({admins.validity.at(id).second, id});
  }
  // The one that stays longest, and if that is the member itself, the next one.
  auto last = admins.begun.rbegin();
  if (last != admins.begun.rend() && last->second == without) ++last;
  return last != admins.begun.rend() && now < last->first;
}

void SecurityAdmins::follow(const ledger::StateReader& state,
                            const ledger::StateOverlay::Writes& writes) {
  const Bytes prefix = to_bytes("member/");  // not the rows member_id/
  for (auto at = writes.lower_bound(prefix);
       at != writes.end() && as_text(at->first).starts_with(as_text(prefix)); ++at) {
    ASSERT(at->second.has_value());  // no rule erases a member
    const auto written = decode<MemberState>(*at->second);
    ASSERT(written.has_value());
    const auto known = institutions_.find(written->institution);
    if (known == institutions_.end()) continue;
    // A member that changes its key has a row for each key. The newest one counts.
    const auto member = find_member(state, written->institution, written->member.id);
    ASSERT(member.has_value());
    put(known->second, member->member);
  }
}

}  // namespace baolian::contracts
