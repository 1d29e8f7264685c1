#include "node/audit/deadline_rows.h"

#include <map>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/records/access_report.h"
#include "node/audit/ask.h"

namespace baolian::node {
namespace {

using contracts::Alarm;
using contracts::DeadlineKind;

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

v1::AlarmPlace place_of_alarm(const ledger::PositionedEntry& place) {
  return {place.index, place.entry.time, {place.entry.height, place.entry.operation}};
}

v1::MissedDeadline alarm_row(const ledger::StateReader& state, const Alarm& alarm,
                             const ledger::PositionedEntry& place) {
  v1::MissedDeadline out{.place = place_of_alarm(place),
                         .claim = alarm.claim.hex(),
                         .deadline = std::string(enum_name(alarm.kind)),
                         .due_ms = alarm.due,
                         .debtor_name = "the insured person"};
  if (!alarm.debtor.is_zero()) {
    out.debtor = alarm.debtor;
    out.debtor_name = institution_name(state, alarm.debtor);
  }
  if (const auto claim = contracts::find_claim(state, alarm.claim)) {
    out.insurer_name = institution_name(state, claim->insurer());
    out.reporter_name = institution_name(state, claim->reporter);
    out.open = is_open(state, alarm, *claim);
  }
  return out;
}

v1::RaisedFlag raised_flag_row(const ledger::StateReader& state, const contracts::FlagRaised& flag,
                               const ledger::PositionedEntry& place) {
  return {.place = place_of_alarm(place),
          .flag = std::string(enum_name(flag.rule)),
          .about = flag.about,
          .raised_on = flag.raised_on,
          .raised_on_name = institution_name(state, flag.raised_on)};
}

v1::MissedDeadline missed_report_row(const ledger::StateReader& state,
                                     const contracts::DueReport& report,
                                     const ledger::PositionedEntry& place, TimeMs now) {
  v1::MissedDeadline out =
      alarm_row(state, {{}, DeadlineKind::access_report, report.due, report.institution}, place);
  const auto source = contracts::find_access_source(state, report.institution, report.system);
  out.claim.clear();
  out.system = report.system;
  out.open = source && !source->is_ended && source->due <= now;
  return out;
}

/// The chain does not know which side pays, nor whether the money or its confirmation is missing.
v1::MissedDeadline missed_account_row(const ledger::StateReader& state,
                                      const contracts::DueAccount& missed,
                                      const ledger::PositionedEntry& place) {
  const contracts::AccountId& id = missed.account;
  const auto account = contracts::find_account(state, id);
  v1::MissedDeadline out =
      alarm_row(state, {{}, DeadlineKind::account_settle, missed.due, {}}, place);
  out.claim.clear();
  out.debtor_name = "both sides";
  out.month = contracts::civil_month_text(id.month);
  out.insurer = id.insurer;
  out.insurer_name = institution_name(state, id.insurer);
  out.reporter = id.reporter;
  out.reporter_name = institution_name(state, id.reporter);
  out.open = account && account->settled_at == TimeMs{};
  return out;
}

/// A flag for each other reporter.
void add_doubled(const ledger::StateReader& state, const contracts::InvoicesDoubled& doubled,
                 const ledger::PositionedEntry& place, std::vector<v1::RaisedFlag>& flags) {
  std::map<InstitutionId, std::size_t> counts;
  for (const contracts::DoubledInvoice& invoice : doubled.invoices) ++counts[invoice.other];
  contracts::FlagRaised flag;
  flag.about = contracts::id_cast<Hash>(doubled.encounter);
  flag.raised_on = doubled.reporter;
  for (const auto& [other, count] : counts) {
    v1::RaisedFlag& row = flags.emplace_back(raised_flag_row(state, flag, place));
    row.flag = "invoice_doubled";
    row.other = other;
    row.other_name = institution_name(state, other);
    row.invoices = count;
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

v1::AuditOverdue::Out missed_deadlines(const Services& services, TimeMs from, TimeMs to,
                                       std::uint64_t after) {
  const ledger::Chain& chain = services.chain;
  const ledger::LogId log{ledger::LogKind::alarms, Hash{}};
  const auto entries = chain.log_entries(log, from, TimeMs{UINT64_MAX}, after, api::kPageMax);
  v1::AuditOverdue::Out out{.period = audit::period_of({from, to}),
                            .lists = {audit::list_answer(chain, log)},
                            .missing = chain.first_log_index(log)};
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
        out.deadlines.push_back(alarm_row(services.state(), alarm, place));
      }
    } else if (place.entry.line < first_account) {
      const auto& report = raised.reports[place.entry.line - raised.alarms.size()];
      if (from <= report.due && report.due < to) {
        out.deadlines.push_back(
            missed_report_row(services.state(), report, place, services.clock()));
      }
    } else if (place.entry.line < first_account + raised.accounts.size()) {
      const auto& account = raised.accounts[place.entry.line - first_account];
      if (from <= account.due && account.due < to) {
        out.deadlines.push_back(missed_account_row(services.state(), account, place));
      }
    } else if (raised.doubled) {
      if (place.entry.time < to) add_doubled(services.state(), *raised.doubled, place, out.flags);
    } else if (raised.flags.empty()) {
      ++out.unreadable;
    } else if (!is_same && place.entry.time < to) {
      for (const auto& flag : raised.flags) {
        out.flags.push_back(raised_flag_row(services.state(), flag, place));
      }
    }
  }
  if (entries.size() == api::kPageMax) out.next = entries.back().index + 1;
  return out;
}

}  // namespace baolian::node
