#include "node/risk/staff_activity.h"

#include <algorithm>

#include "contracts/state_keys.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/records/reports/kept_logs.h"
#include "node/runtime/tables/staff_checks.h"

namespace baolian::node {
namespace {

Result<void> add_staff_list(const LocalStore& store, StaffActivity& out) {
  TRY(const auto logins, store.scan(kLogReaders, std::nullopt, LocalStore::kAllRows));
  for (const auto& login : logins) {
    for (const LoginHolder& holder : login.value.holders) {
      TRY(const auto number, store.get(kStaffNumbers, holder.code));
      if (number) out.staff_numbers.insert(*number);
      const auto found = out.members.find(holder.code);
      if (found == out.members.end()) continue;
      ActiveMember& member = found->second;
      if (!holder.name.empty()) member.name = holder.name;
      member.facts.name = normalized(member.name);
      member.facts.number = number.value_or("");
      if (!holder.department.empty())
        member.facts.departments.insert(normalized(holder.department));
    }
  }
  return ok();
}

/// Also finds a member who has left.
std::optional<MemberId> member_of_code(const Services& services,
                                       const contracts::AccessReader& code) {
  Bytes prefix = contracts::keys::member_ids(services.self);
  append(prefix, code.view());
  std::optional<MemberId> out;
  ledger::for_each_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
    out = MemberId::from(BytesView(row.key).last(MemberId::kSize));
  });
  return out;
}

}  // namespace

void StaffSources::note_form(const StaffEntry& entry) {
  if (!entry.action.starts_with("consent ") && !entry.action.starts_with("phone ")) return;
  if (entry.evidence.starts_with(StaffEntry::kRefused)) {
    const auto refused = std::find_if(forms_.rbegin(), forms_.rend(), [&](const StaffEntry& one) {
      return one.member == entry.member && one.action == entry.action && one.about == entry.about;
    });
    if (refused != forms_.rend()) forms_.erase(std::prev(refused.base()));
  } else if (entry.evidence.starts_with("form ") || entry.evidence.contains(", form ")) {
    forms_.push_back(entry);
  }
}

Result<void> StaffSources::follow_forms(TimeMs oldest) {
  // An entry that arrives meanwhile is read twice. The rule counts its form once.
  for (const std::uint64_t end = services_.staff_log.next_number(); next_entry_ < end;) {
    TRY(const StaffLog::Page page,
        services_.staff_log.read(next_entry_, oldest, TimeMs{UINT64_MAX}, 1'000));
    for (const StaffEntry& entry : page.entries) {
      if (forms_.empty() || forms_.back() != entry) note_form(entry);
    }
    next_entry_ = page.next == 0 ? end : page.next;
  }
  while (!forms_.empty() && forms_.front().at < oldest) forms_.pop_front();
  return ok();
}

Result<Hash> StaffSources::digest(TimeMs from, TimeMs to) const {
  const ledger::Chain& chain = services_.chain;
  const ledger::LogId log{ledger::LogKind::reads_by_institution,
                          contracts::id_cast<Hash>(services_.self)};
  const std::uint64_t count = chain.log_frontier(log).count;
  const auto later = chain.log_entries(log, to, TimeMs{UINT64_MAX}, 0, 1);
  Bytes all = encode(later.empty() ? count : later.front().index);
  append(all, encode(logs_.corrections()));
  TRY(const std::vector<LogPartKey> parts, logs_.parts_between(from, to));
  for (const LogPartKey& part : parts) append_key(all, part);
  for (const StaffEntry& form : forms_) {
    if (from <= form.at && form.at < to) append_key(all, form.at);
  }
  return crypto::digest(all);
}

Result<StaffActivity> StaffSources::read(TimeMs from, TimeMs to) const {
  StaffActivity out;
  TRY(add_chain_reads(services_, from, to, out));
  TRY(logs_.for_each_access(from, to, [&](const KeptAccess& one) {
    if (one.is_program || one.login.empty() || one.kind == access_log::Kind::listed) return;
    ActiveMember& member = out.members[one.reader];
    member.login = one.login;
    member.facts.acts.push_back(
        {.time = one.time, .about = one.person, .has_number = true, .is_treatment = true});
  }));
  for (const StaffEntry& form : forms_) {
    if (form.at < from || form.at >= to) continue;
    out.of(form.member)
        .facts.acts.push_back(
            {.time = form.at, .about = form.action + form.about, .is_form = true});
  }
  if (!out.members.empty()) TRY(add_staff_list(services_.store, out));
  for (auto& [code, member] : out.members) {
    std::ranges::sort(member.facts.acts, {}, &risk::StaffAct::time);
    member.id = member_of_code(services_, code);
    if (!member.id) continue;
    const auto state = member_by_id(services_.state(), services_.self, *member.id);
    if (state && state->member.kind == ledger::MemberKind::system) member.facts.acts.clear();
  }
  return out;
}

}  // namespace baolian::node
