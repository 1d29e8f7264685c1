#include "node/audit/deadline_rows.h"

#include <map>
#include <nlohmann/json.hpp>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/records/access_report.h"
#include "node/audit/ask.h"

namespace baolian::node {
namespace {

using contracts::Alarm;
using contracts::DeadlineKind;
using nlohmann::json;

/// Whether the missed obligation is still open.
bool is_open(const ledger::StateReader& state, const Alarm& alarm,
             const contracts::ClaimState& claim) {
  if (alarm.kind == DeadlineKind::hospital_countersign) {
    const auto question =
        ledger::read_as<contracts::QuestionState>(state, contracts::keys::question(alarm.claim));
    return question && question->due == alarm.due;
  }
  if (alarm.kind != DeadlineKind::insurer_pay && alarm.kind != DeadlineKind::insurer_explain) {
    return claim.due_kind == alarm.kind && claim.due == alarm.due;
  }
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(state, alarm.claim, number);
    if (!decision) continue;
    const bool is_pay = alarm.kind == DeadlineKind::insurer_pay;
    const TimeMs due = is_pay ? decision->pay_due : decision->explain_due;
    const TimeMs done = is_pay ? decision->paid_at : decision->explained_at;
    if (due == alarm.due && done.value == 0) return true;
  }
  return false;
}

json alarm_json(const ledger::StateReader& state, const Alarm& alarm,
                const ledger::PositionedEntry& place) {
  const auto claim = contracts::find_claim(state, alarm.claim);
  const bool is_person = alarm.debtor.is_zero();
  json out = {{"index", place.index},
              {"claim", alarm.claim.hex()},
              {"deadline", std::string(enum_name(alarm.kind))},
              {"due_ms", alarm.due.value},
              {"debtor", is_person ? json(nullptr) : json(alarm.debtor.hex())},
              {"debtor_name", is_person ? std::string("the insured person")
                                        : institution_name(state, alarm.debtor)},
              {"raised_ms", place.entry.time.value},
              {"height", place.entry.height.value},
              {"leaf", place.entry.operation}};
  if (claim) {
    out["insurer_name"] = institution_name(state, claim->insurer());
    out["reporter_name"] = institution_name(state, claim->reporter);
    out["open"] = is_open(state, alarm, *claim);
  }
  return out;
}

json flag_json(const ledger::StateReader& state, const contracts::FlagRaised& flag,
               const ledger::PositionedEntry& place) {
  return {{"index", place.index},
          {"flag", std::string(enum_name(flag.rule))},
          {"about", flag.about.hex()},
          {"raised_on", flag.raised_on.hex()},
          {"raised_on_name", institution_name(state, flag.raised_on)},
          {"raised_ms", place.entry.time.value},
          {"height", place.entry.height.value},
          {"leaf", place.entry.operation}};
}

json missed_report_json(const ledger::StateReader& state, const contracts::DueReport& report,
                        const ledger::PositionedEntry& place, TimeMs now) {
  json out =
      alarm_json(state, {{}, DeadlineKind::access_report, report.due, report.institution}, place);
  const auto source = contracts::find_access_source(state, report.institution, report.system);
  out["claim"] = "";
  out["system"] = report.system;
  out["open"] = source && !source->is_ended && source->due <= now;
  return out;
}

/// The chain does not know which side pays, nor whether the money or its confirmation is missing.
json missed_account_json(const ledger::StateReader& state, const contracts::DueAccount& missed,
                         const ledger::PositionedEntry& place) {
  const contracts::AccountId& id = missed.account;
  const auto account = contracts::find_account(state, id);
  json out = alarm_json(state, {{}, DeadlineKind::account_settle, missed.due, {}}, place);
  out.update({{"claim", ""},
              {"debtor_name", "both sides"},
              {"month", contracts::civil_month_text(id.month)},
              {"insurer", id.insurer.hex()},
              {"insurer_name", institution_name(state, id.insurer)},
              {"reporter", id.reporter.hex()},
              {"reporter_name", institution_name(state, id.reporter)},
              {"open", account && account->settled_at == TimeMs{}}});
  return out;
}

/// A flag for each other reporter.
void add_doubled(const ledger::StateReader& state, const contracts::InvoicesDoubled& doubled,
                 const ledger::PositionedEntry& place, json& flags) {
  std::map<InstitutionId, std::size_t> counts;
  for (const contracts::DoubledInvoice& invoice : doubled.invoices) ++counts[invoice.other];
  contracts::FlagRaised flag;
  flag.about = contracts::id_cast<Hash>(doubled.encounter);
  flag.raised_on = doubled.reporter;
  for (const auto& [other, count] : counts) {
    flags.push_back(flag_json(state, flag, place));
    flags.back().update({{"flag", "invoice_doubled"},
                         {"other", other.hex()},
                         {"other_name", institution_name(state, other)},
                         {"invoices", count}});
  }
}

/// Alarms raised by an operation of a block, in the order of its lines, and its flags.
struct Raised {
  std::vector<Alarm> alarms;
  std::vector<contracts::DueReport> reports;
  std::vector<contracts::DueAccount> accounts;
  std::optional<contracts::InvoicesDoubled> doubled;
  std::vector<contracts::FlagRaised> flags;
};

Raised raised_at(const ledger::Chain& chain, const ledger::LogEntry& place) {
  Raised out;
  const auto leaves = chain.read_leaves(place.height);
  if (!leaves || place.operation >= leaves->size()) return out;
  const auto receipt = decode<ledger::Receipt>((*leaves)[place.operation].receipt);
  if (!receipt) return out;
  out.doubled = contracts::find_event<contracts::InvoicesDoubled>(*receipt);
  for (const ledger::Event& event : receipt->events) {
    if (const auto alarms = contracts::event_as<contracts::AlarmsRaised>(event)) {
      out.alarms.insert(out.alarms.end(), alarms->alarms.begin(), alarms->alarms.end());
    } else if (const auto missed = contracts::event_as<contracts::ReportsMissed>(event)) {
      out.reports.insert(out.reports.end(), missed->alarms.begin(), missed->alarms.end());
    } else if (const auto late = contracts::event_as<contracts::AccountsOverdue>(event)) {
      out.accounts.insert(out.accounts.end(), late->alarms.begin(), late->alarms.end());
    } else if (const auto flag = contracts::event_as<contracts::FlagRaised>(event)) {
      out.flags.push_back(*flag);
    }
  }
  return out;
}

}  // namespace

json missed_deadlines(const Services& services, TimeMs from, TimeMs to, std::uint64_t after) {
  const ledger::Chain& chain = services.chain;
  const ledger::LogId log{ledger::LogKind::alarms, Hash{}};
  const auto entries = chain.log_entries(log, from, TimeMs{UINT64_MAX}, after, api::kPageMax);
  json deadlines = json::array();
  json flags = json::array();
  std::size_t unreadable = 0;
  Raised raised;
  const ledger::LogEntry* last = nullptr;
  for (const auto& place : entries) {
    const bool is_same = last != nullptr && last->height == place.entry.height &&
                         last->operation == place.entry.operation;
    if (!is_same) raised = raised_at(chain, place.entry);
    last = &place.entry;
    const std::size_t first_account = raised.alarms.size() + raised.reports.size();
    if (place.entry.line < raised.alarms.size()) {
      const Alarm& alarm = raised.alarms[place.entry.line];
      if (from <= alarm.due && alarm.due < to) {
        deadlines.push_back(alarm_json(services.state(), alarm, place));
      }
    } else if (place.entry.line < first_account) {
      const auto& report = raised.reports[place.entry.line - raised.alarms.size()];
      if (from <= report.due && report.due < to) {
        deadlines.push_back(missed_report_json(services.state(), report, place, services.clock()));
      }
    } else if (place.entry.line < first_account + raised.accounts.size()) {
      const auto& account = raised.accounts[place.entry.line - first_account];
      if (from <= account.due && account.due < to) {
        deadlines.push_back(missed_account_json(services.state(), account, place));
      }
    } else if (raised.doubled) {
      if (place.entry.time < to) add_doubled(services.state(), *raised.doubled, place, flags);
    } else if (raised.flags.empty()) {
      ++unreadable;
    } else if (!is_same && place.entry.time < to) {
      for (const auto& flag : raised.flags) {
        flags.push_back(flag_json(services.state(), flag, place));
      }
    }
  }
  const bool is_full = entries.size() == api::kPageMax;
  return {{"deadlines", std::move(deadlines)},
          {"flags", std::move(flags)},
          {"lists", json::array({audit::log_json(chain, log)})},
          {"unreadable", unreadable},
          {"missing", chain.first_log_index(log)},
          {"next", is_full ? json(entries.back().index + 1) : json(nullptr)}};
}

}  // namespace baolian::node
