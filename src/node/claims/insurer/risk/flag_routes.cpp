/// Lists, shows and closes flags.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>

#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/claims/payers.h"
#include "core/mutex.h"
#include "node/claims/common/search_ids.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/risk/flag_sentences.h"
#include "node/claims/insurer/risk/risk_api.h"
#include "node/claims/insurer/risk/risk_routes.h"
#include "node/records/access/record_access.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"
#include "node/risk/staff_checker.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

/// The count that each member last saw of an open flag on staff, since the node started.
class ShownFlagCounts {
 public:
  void note(const FlagId& flag, const MemberId& member, std::uint32_t count) {
    const MutexLock lock(mutex_);
    counts_[flag][member] = count;
  }
  std::optional<std::uint32_t> find(const FlagId& flag, const MemberId& member) {
    const MutexLock lock(mutex_);
    const auto shown = counts_.find(flag);
    if (shown == counts_.end() || !shown->second.contains(member)) return std::nullopt;
    return shown->second.at(member);
  }
  void forget(const FlagId& flag) {
    const MutexLock lock(mutex_);
    counts_.erase(flag);
  }

 private:
  Mutex mutex_;
  std::map<FlagId, std::map<MemberId, std::uint32_t>> counts_ GUARDED_BY(mutex_);
};

bool may_see_flag(const contracts::MemberState& member, const Flag& flag) {
  return flag.topic == FlagTopic::bill || member.has(Role::compliance);
}

Result<Flag> asked_flag(const ApiCall& call, const std::string& text) {
  const auto digits = id_digits(text);
  if (!digits) return fail(Errc::bad_argument, "a flag is named by 8 to 64 hexadecimal digits");
  std::string lowest = *digits;
  lowest.resize(2 * FlagId::kSize, '0');
  TRY(const FlagId first, FlagId::from_hex_text(lowest));
  TRY(std::vector<FlagId> ids, call.services.store.keys(kFlags, first, 2));
  ids.push_back(first);
  std::vector<Flag> found;
  for (const FlagId& id : ids) {
    if (!id.hex().starts_with(*digits)) continue;
    TRY(auto flag, call.services.flags.find(id));
    if (flag && may_see_flag(call.member, *flag)) found.push_back(*std::move(flag));
  }
  if (found.empty()) return fail(Errc::not_found, "no such flag; `baolian risk list` shows them");
  if (found.size() > 1) {
    return fail(Errc::bad_argument, fmt::format("more than one flag begins with {}: {}, {}", text,
                                                found[0].id.hex(), found[1].id.hex()));
  }
  return std::move(found.front());
}

/// A list that came since the hourly check can name another patient or another member.
Result<void> refresh_staff_flag(StaffChecker& checker, const Flag& flag) {
  if (flag.topic != FlagTopic::staff || flag.state != FlagState::open || !flag.staff) return ok();
  return checker.refresh(flag.staff->day);
}

bool flag_awaits_correction(const Services& services, const Flag& flag) {
  if (flag.state == FlagState::open || !flag.bill || !place_in_list(flag)) return false;
  const auto stay = contracts::find_encounter(services.state(), flag.bill->stay);
  return stay && stay->payload.version <= flag.bill->last_version &&
         services.clock() <= stay->lapses_at &&
         !contracts::is_erased(services.state(), stay->payload.record);
}

v1::ListedFlag listed_flag(const Services& services, const Flag& flag) {
  v1::ListedFlag out{.flag = flag.id,
                     .topic = flag.topic,
                     .act = flag.is_stop ? risk::Act::stop : risk::Act::mark,
                     .state = flag.state,
                     .opened_ms = flag.opened_at,
                     .due_ms = flag.due_at,
                     .overdue = flag.state == FlagState::open && flag.due_at < services.clock(),
                     .awaits_correction = flag_awaits_correction(services, flag),
                     .closed_by = flag.closed_by};
  if (flag.state != FlagState::open) out.closed_ms = flag.closed_at;
  if (flag.closed_by) out.closed_by_name = member_name_or_digits(services, *flag.closed_by);
  if (flag.bill) {
    out.claim = flag.bill->claim;
    out.hospital_name = institution_name(services.state(), flag.bill->hospital);
  } else if (flag.staff) {
    const FlaggedStaff& staff = *flag.staff;
    out.rule = flag.rule;
    out.member = staff.member;
    out.day = contracts::civil_date_text(staff.day);
    if (!staff.login.empty()) out.login = staff.login;
    out.member_name = staff.member ? member_name_or_digits(services, *staff.member) : staff.login;
    if (!staff.name.empty()) out.member_name = staff.name;
  }
  return out;
}

std::string cursor_of_flags(const FlagPlace& place) {
  Bytes bytes;
  append_key(bytes, place);
  return to_hex(bytes);
}

Result<FlagPlace> place_of_cursor(const std::optional<std::string>& text) {
  if (!text) return FlagPlace();
  const auto bytes = from_hex(*text);
  if (!bytes || text->size() != cursor_of_flags({}).size()) {
    return fail(Errc::bad_argument, "'after' must be the `next` of the page before");
  }
  BytesView view = *bytes;
  return take_key<FlagPlace>(view);
}

bool is_chosen_flag(const Services& services, v1::FlagChoice choice, const Flag& flag) {
  if (choice == v1::FlagChoice::waiting) {
    return flag.state == FlagState::open || flag_awaits_correction(services, flag);
  }
  return choice == v1::FlagChoice::all || enum_name(choice) == enum_name(flag.state);
}

Result<v1::ListFlags::Out> list_flags(const ApiCall& call, const v1::ListFlags::In& in) {
  const Services& services = call.services;
  TRY(const auto rules, services.risk_rules.current());
  TRY(const FlagPlace after, place_of_cursor(in.after));
  const bool is_by_age = in.state != v1::FlagChoice::waiting && in.state != v1::FlagChoice::open;
  v1::ListFlags::Out out{.rules = summary_of_rules(*rules)};
  FlagPlace last = after;
  const auto add = [&](const Flag& flag) {
    const FlagPlace by_age(FlagQueue::marks, {flag.opened_at, flag.id});
    const FlagPlace place = is_by_age ? by_age : place_in_list(flag).value_or(by_age);
    if (place <= after || !may_see_flag(call.member, flag)) return false;
    if (!is_chosen_flag(services, in.state, flag)) return false;
    if (out.flags.size() == std::min<std::uint64_t>(in.limit, api::kPageMax)) {
      out.next = cursor_of_flags(last);
      return true;
    }
    out.flags.push_back(listed_flag(services, flag));
    last = place;
    return false;
  };
  TRY(is_by_age ? services.flags.find_opened(after.second.first, {UINT64_MAX}, add)
                : services.flags.find_listed(after, add));
  return out;
}

std::optional<v1::ClosingBar> bar_to_closing(const ApiCall& call, const Flag& flag) {
  const Services& services = call.services;
  const ledger::Member& member = call.member.member;
  if (flag.state != FlagState::open) return v1::ClosingBar::closed;
  if (flag.is_stop) return v1::ClosingBar::stop;
  if (member.kind == ledger::MemberKind::system ||
      !call.member.has(flag.bill ? Role::claims_adjuster : Role::compliance)) {
    return v1::ClosingBar::role;
  }
  if (flag.staff && flag.staff->member == member.id) return v1::ClosingBar::own;
  if (!flag.bill) return std::nullopt;
  for (const auto& one : contracts::claims_of_stay(services.state(), flag.bill->stay)) {
    if (one.claim.insurer() == services.self &&
        !check_decider(services, one.claim, member.signing_key)) {
      return v1::ClosingBar::enrolled;
    }
  }
  return std::nullopt;
}

Result<void> check_flag_closing(const ApiCall& call, const v1::CloseFlag::In& in, const Flag& flag,
                                ShownFlagCounts& shown) {
  using v1::ClosingBar;
  const auto bar = bar_to_closing(call, flag);
  if (bar == ClosingBar::closed) {
    return fail(Errc::bad_argument,
                fmt::format("this flag is already closed as {}", enum_name(flag.state)));
  }
  if (bar == ClosingBar::stop) {
    return fail(Errc::bad_argument,
                "a stop closes with an adjuster's decision on its claim, or with a corrected bill; "
                "see `baolian claim options`");
  }
  if (bar == ClosingBar::role) {
    return fail(Errc::not_authorized, fmt::format("a person of role {} closes this flag",
                                                  flag.bill ? "claims_adjuster" : "compliance"));
  }
  if (bar == ClosingBar::own) {
    return fail(Errc::not_authorized, "this flag is about you, so another officer closes it");
  }
  if (bar) {
    return fail(Errc::not_authorized,
                "you enrolled this person, so another adjuster closes the flag");
  }
  const auto seen = shown.find(flag.id, call.member.member.id);
  if (flag.staff &&
      (in.count ? *in.count != flag.staff->count : seen && *seen < flag.staff->count)) {
    return fail(Errc::bad_argument, "this flag has changed since it was shown; look at it again");
  }
  return ok();
}

Result<v1::CloseFlag::Out> close_asked_flag(StaffChecker& checker,
                                            const std::shared_ptr<ShownFlagCounts>& shown,
                                            const ApiCall& call, const v1::CloseFlag::In& in) {
  const Services& services = call.services;
  if (!in.result || in.reason.find_first_not_of(" \t\r\n") == std::string::npos) {
    return fail(Errc::bad_argument, "closing a flag needs a result and a reason");
  }
  const bool is_confirmed = in.result == v1::FlagResult::confirmed;
  TRY(Flag flag, asked_flag(call, in.flag));
  TRY(check_flag_closing(call, in, flag, *shown));
  // This waits for a block, so it comes before the lock.
  TRY(services.access.record_question(call.member, "risk close", flag.id.hex()));
  TRY(refresh_staff_flag(checker, flag));
  const Flags::Locked locked = services.flags.lock(flag);
  TRY(flag, asked_flag(call, flag.id.hex()));
  TRY(check_flag_closing(call, in, flag, *shown));
  flag.state = is_confirmed ? FlagState::confirmed : FlagState::unfounded;
  flag.closed_at = services.clock();
  flag.closed_by = call.member.member.id;
  flag.closing_reason = in.reason;
  TRY(services.flags.put(locked, {flag}));
  shown->forget(flag.id);
  return v1::CloseFlag::Out{listed_flag(services, flag),
                            is_confirmed && flag.staff ? flag.staff->persons.size() : 0};
}

Result<void> show_flagged_bill(const ApiCall& call, const Flag& flag, const FlaggedBill& bill,
                               v1::ShowFlag::Out& out) {
  const Services& services = call.services;
  TRY(const FlagSentence sentence, bill_flag_sentence(services, flag, call.member));
  out.sentence_zh = sentence.zh;
  out.sentence_en = sentence.en;
  out.access_height = sentence.access_height;
  out.amounts = {bill.finding.in_doubt, bill.at_risk, bill.saved, services.genesis.currency};
  out.other_claim = bill.other_claim;
  return ok();
}

Result<v1::ShowFlag::Out> show_flag(StaffChecker& checker,
                                    const std::shared_ptr<ShownFlagCounts>& shown,
                                    const ApiCall& call, const v1::ShowFlag::In& in) {
  TRY(const Flag stored, asked_flag(call, in.flag));
  TRY(refresh_staff_flag(checker, stored));
  TRY(const Flag flag, asked_flag(call, stored.id.hex()));
  v1::ShowFlag::Out out{.listed = listed_flag(call.services, flag),
                        .rules_version = flag.rules_version,
                        .closing_reason = flag.closing_reason,
                        .cannot_close = bar_to_closing(call, flag)};
  out.listed.rule = flag.rule;
  if (flag.bill) TRY(show_flagged_bill(call, flag, *flag.bill, out));
  if (!flag.staff) return out;
  const FlaggedStaff& staff = *flag.staff;
  TRY(out.access_height,
      call.services.access.record_question(call.member, "risk show", flag.id.hex()));
  if (!out.cannot_close) shown->note(flag.id, call.member.member.id, staff.count);
  out.accesses = {staff.count,          staff.from,    staff.to,
                  staff.persons.size(), staff.records, staff.acts};
  out.sentence_zh = staff.sentence_zh;
  out.sentence_en = staff.sentence_en;
  if (flag.topic == FlagTopic::emergency) {
    out.sentence_zh = "该医生以紧急救治为由查找或调阅了一名患者的病历。";
    out.sentence_en = "This doctor stated an emergency to find or open the records of one patient.";
    out.emergency_reason = staff.reason;
    out.accesses->accesses = {{staff.from, staff.persons.empty() ? "" : staff.persons.front()}};
  }
  std::set<std::string> persons;
  for (const FlaggedAct& act : out.accesses->accesses) persons.insert(act.person);
  TRY(api::log_looks(call.services, call.member, "risk show", persons));
  return out;
}

}  // namespace

std::string member_name_or_digits(const Services& services, const MemberId& member) {
  const std::string name = or_throw(services.store.get(kMemberNames, member)).value_or("");
  return name.empty() ? member.hex().substr(0, 8) : name;
}

std::vector<ApiRoute> flag_routes(StaffChecker& checker) {
  const auto shown = std::make_shared<ShownFlagCounts>();
  return {v1::route<v1::ListFlags>(list_flags),
          v1::route<v1::ShowFlag>(std::bind_front(show_flag, std::ref(checker), shown)),
          v1::route<v1::CloseFlag>(std::bind_front(close_asked_flag, std::ref(checker), shown)),
          risk_report_route()};
}

}  // namespace baolian::node
