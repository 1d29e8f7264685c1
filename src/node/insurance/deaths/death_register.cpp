#include "node/insurance/deaths/death_register.h"

#include <algorithm>
#include <set>

#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

constexpr std::string_view kEnterReport = "enter";

bool keeps_register(const Services& services) {
  return api::is_own_kind(services, ledger::InstitutionKind::medical_insurance);
}

/// DeathEntry::subjects_for.
Hash present_insurers_and_keys(const Services& services) {
  crypto::Digest out;
  for (const InstitutionId& id : institutions_of_kind(services, ledger::InstitutionKind::insurer))
    out.update(id.view());
  for (const std::uint32_t day : services.pseudonyms.calendar()->between(0, UINT32_MAX))
    out.update(encode(day));
  return out.finish();
}

Subjects subjects_at_insurers(const Person& person) {
  Subjects out = person.lasting();
  std::erase_if(out, [](const contracts::SubjectId& one) { return one.audience == kCare; });
  return out;
}

/// Asks the evaluators about the persons that the register lacks.
Result<void> link_new_persons(const Services& services, std::vector<DeathEntry>& entries) {
  const auto is_new = [&](const DeathEntry& one) {
    return !services.store.has(kDeaths, {DeathList::registered, death_key(services, one.person)});
  };
  std::vector<std::string> numbers;
  for (const DeathEntry& one : entries) {
    if (is_new(one)) numbers.push_back(one.person);
  }
  if (numbers.empty()) return ok();
  const Hash linked_for = present_insurers_and_keys(services);
  TRY(services.pseudonyms.prefetch(std::move(numbers), {}));
  for (DeathEntry& one : entries) {
    if (!is_new(one)) continue;
    TRY(const Person person, services.pseudonyms.find(one.person));
    one.subjects = subjects_at_insurers(person);
    one.subjects_for = linked_for;
  }
  return ok();
}

/// An officer's word replaces the entry and ends a report. It is later than the entry on any clock.
void put_entry(const Services& services, DeathEntry entry, const std::optional<DeathEntry>& before,
               Changes& changes) {
  entry.entered_at = std::max(services.clock(), before ? before->entered_at + 1 : TimeMs{});
  if (before) {
    entry.subjects = before->subjects;
    entry.subjects_for = before->subjects_for;
  }
  const Salt key = death_key(services, entry.person);
  changes.put(kDeaths, {DeathList::registered, key}, entry);
  changes.erase(kDeaths, {DeathList::reported, key});
}

Result<std::optional<StaffTask>> find_report_task(const Services& services, const Hash& subject) {
  const Salt key = Salt::from(subject.view());
  TRY(const auto report, services.store.get(kDeaths, {DeathList::reported, key}));
  if (!report) return std::optional<StaffTask>();
  TRY(const auto entry, services.store.get(kDeaths, {DeathList::registered, key}));
  const auto policy =
      report->policy ? contracts::find_policy(services.state(), *report->policy) : std::nullopt;
  const std::string source =
      policy ? institution_name(services.state(), policy->insurer()) : "death import";
  return std::optional(
      StaffTask{.label = source,
                .facts = {{"person", report->person},
                          {"reported", death_day_text(report->died_on)},
                          {"reported_by", source},
                          {"registered", entry ? death_day_text(entry->died_on) : "no entry"}},
                .choices = {std::string(kEnterReport), "reject"}});
}

/// A rejected first report enters `alive`, so that its insurer learns of the answer.
Result<Changes> answer_report(const Services& services, const StaffTask& task,
                              const TaskAnswer& answer) {
  const Salt key = Salt::from(task.subject.view());
  TRY(auto report, services.store.get(kDeaths, {DeathList::reported, key}));
  TRY(const auto entry, services.store.get(kDeaths, {DeathList::registered, key}));
  Changes out;
  out.erase(kDeaths, {DeathList::reported, key});
  if (!report || (entry && answer.choice != kEnterReport)) return out;
  if (answer.choice != kEnterReport) report->died_on = kNoDeath;
  report->member = answer.member;
  put_entry(services, *report, entry, out);
  return out;
}

std::vector<PolicyId> policies_of_entry(const Services& services, const DeathEntry& entry,
                                        const InstitutionId& insurer) {
  std::vector<PolicyId> out;
  for (const contracts::SubjectId& subject : entry.subjects) {
    if (subject.audience != insurer) continue;
    ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject),
                         [&](const ledger::KeyValue& row) {
                           out.push_back(contracts::keys::last_id<PolicyId>(row.key));
                         });
  }
  return out;
}

/// An insurer can write a policy for anybody. Only another institution shows that it is a customer.
bool is_attested_policy(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  return policy && !policy->consent.attested_by.is_zero();
}

/// The log has the insurer's id in place of a member's.
Result<void> log_death_question(const Services& services, const InstitutionId& insurer,
                                const std::set<std::string>& persons) {
  const StaffEntry look{
      services.clock(), contracts::id_cast<MemberId>(insurer), "death question", "", "", {}};
  return services.staff_log.add_looks(look, api::civil_today(services), persons);
}

Result<std::vector<DeathRow>> deaths_of_payees(const Services& services,
                                               const InstitutionId& insurer, BytesView sealed) {
  if (std::ranges::count(institutions_of_kind(services, ledger::InstitutionKind::insurer),
                         insurer) == 0)
    return fail(Errc::not_authorized, "only an insurer has payees");
  TRY(const crypto::Secret plain, crypto::open_sealed(services.keys.vault_encryption(), sealed));
  TRY(const AskedPayees asked, decode<AskedPayees>(plain.view()));
  std::set<std::string> persons;
  for (const AskedPayee& one : asked.payees) persons.insert(one.person);
  TRY(log_death_question(services, insurer, persons));
  std::vector<DeathRow> out;
  for (const std::string& person : persons) {
    const std::pair key{DeathList::registered, death_key(services, person)};
    TRY(const auto entry, services.store.get(kDeaths, key));
    if (entry) out.push_back({key, *entry});
  }
  return out;
}

}  // namespace

DeathRegister::DeathRegister(const Services& services)
    : services_(services),
      links_(services.reconciler,
             {.name = "death_register", .rescan_ms = 3'600'000, .page_pause_ms = 100},
             std::bind_front(&DeathRegister::scan, this),
             std::bind_front(&DeathRegister::link, this)) {
  services.peers.serve(kDeathsCall, std::bind_front(&DeathRegister::give, this));
  services.peers.serve(kDeathReportsCall, std::bind_front(&DeathRegister::take, this));
  services.tasks.add(task_kind());
}

Result<v1::EnterDeaths::Out> DeathRegister::enter(const ApiCall& call,
                                                  std::vector<DeathEntry> entries,
                                                  bool stops_at_change,
                                                  const std::optional<Hash>& accept) {
  TRY(link_new_persons(services_, entries));
  v1::EnterDeaths::Out out;
  Changes changes;
  StaffTask stop{.kind = "death_change"};
  const MutexLock lock(mutex_);
  for (DeathEntry& entry : entries) {
    const Salt key = death_key(services_, entry.person);
    TRY(const auto before, services_.store.get(kDeaths, {DeathList::registered, key}));
    entry.member = call.member.member.id;
    if (before && before->died_on == entry.died_on) {
      ++out.unchanged;
    } else if (before && !stops_at_change) {
      changes.put(kDeaths, {DeathList::reported, key}, entry);
      out.tasks.push_back(
          task_id({.kind = std::string(kReportedDeath), .subject = as_subject(key)}));
    } else {
      if (before) {
        stop.subject = as_subject(key);
        stop.facts.push_back({"change",
                              entry.person + ": " + death_day_text(before->died_on) + " -> " +
                                  death_day_text(entry.died_on),
                              std::nullopt, before->entered_at});
      }
      put_entry(services_, entry, before, changes);
      ++out.entered;
    }
  }
  if (!stop.facts.empty()) {
    TRY(Changes answer,
        services_.tasks.confirm(call, stop, accept,
                                refuse(ApiCode::confirmation_needed,
                                       "this changes the register of deaths for all insurers")));
    changes.add(std::move(answer));
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
  if (out.entered > 0) signal_insurers();
  return out;
}

Served<DeathsAnswer> DeathRegister::give(const InstitutionId& insurer,
                                         const DeathsQuestion& question) const {
  if (!keeps_register(services_)) return {};
  if (services_.chain.height() < question.height) return question.height;
  const bool is_of_payees = !question.payees.empty();
  const auto rows = is_of_payees ? deaths_of_payees(services_, insurer, question.payees)
                                 : deaths_in(services_.store, DeathList::registered, question.after,
                                             kDeathsOfMessage);
  if (!rows) return {};
  DeathsPage page;
  std::set<std::string> strangers;
  for (const auto& [key, entry] : *rows) {
    std::vector<PolicyId> policies = policies_of_entry(services_, entry, insurer);
    if (policies.empty() && !is_of_payees) continue;
    if (std::ranges::none_of(policies, std::bind_front(is_attested_policy, std::cref(services_))))
      strangers.insert(entry.person);
    page.deaths.push_back(
        {entry.person, entry.died_on, entry.entered_at, !entry.member, std::move(policies)});
  }
  if (!strangers.empty() && !log_death_question(services_, insurer, strangers)) return {};
  if (!is_of_payees && rows->size() == kDeathsOfMessage) page.next = rows->back().key.second;
  auto sealed = seal_to_vault(services_, insurer, encode(page));
  if (!sealed) return {};
  return DeathsAnswer{.sealed = *std::move(sealed)};
}

Served<DeathReportsTaken> DeathRegister::take(const InstitutionId& insurer,
                                              const DeathReports& reports) {
  if (!keeps_register(services_)) return {};
  if (services_.chain.height() < reports.height) return reports.height;
  const auto plain = crypto::open_sealed(services_.keys.vault_encryption(), reports.sealed);
  if (!plain) return {};
  const auto read = decode<ReportedDeaths>(plain->view());
  if (!read || read->days.size() != read->shown.policies.size() || !keep_reports(insurer, *read))
    return {};
  return DeathReportsTaken{};
}

/// An officer has signed each death on the chain, so it needs no second look.
Result<void> DeathRegister::keep_reports(const InstitutionId& insurer,
                                         const ReportedDeaths& reports) {
  const auto persons = persons_of_policies(services_, insurer, reports.shown);
  Changes changes;
  std::vector<Salt> entered;
  const MutexLock lock(mutex_);
  for (std::size_t i = 0; i < reports.days.size(); ++i) {
    const PolicyId& policy = reports.shown.policies[i].policy;
    if (!persons.contains(policy)) continue;
    const Salt key = death_key(services_, persons.at(policy));
    if (services_.store.has(kDeaths, {DeathList::registered, key})) continue;
    DeathEntry entry{.person = persons.at(policy), .died_on = reports.days[i], .policy = policy};
    const auto record = contracts::find_death(services_.state(), policy);
    if (record && record->died_on != kNoDeath) {
      entry.died_on = record->died_on;
      entry.entered_at = record->recorded_at;
      changes.put(kDeaths, {DeathList::registered, key}, entry);
      changes.erase(kDeaths, {DeathList::reported, key});
      entered.push_back(key);
    } else if (entry.died_on != kNoDeath && entry.died_on <= api::civil_today(services_)) {
      changes.put(kDeaths, {DeathList::reported, key}, entry);
    }
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
  for (const Salt& key : entered) links_.enqueue(key);
  return ok();
}

TaskKind DeathRegister::task_kind() {
  const auto subjects = [this](const std::optional<Hash>& after,
                               std::size_t limit) -> Result<std::vector<Hash>> {
    const auto from = after ? std::optional(Salt::from(after->view())) : std::nullopt;
    TRY(const auto rows, deaths_in(services_.store, DeathList::reported, from, limit));
    std::vector<Hash> out;
    out.reserve(rows.size());
    for (const DeathRow& row : rows) out.push_back(as_subject(row.key.second));
    return out;
  };
  return {.name = kReportedDeath,
          .summary =
              "A list or an insurer says something else than the register of deaths: check the "
              "certificate, then enter or reject it.",
          .roles = {Role::attestor},
          .subjects = subjects,
          .find = std::bind_front(find_report_task, std::cref(services_)),
          .ends_with_answer = false,
          .locked =
              [this](const Hash&, const TaskKind::Work& work) {
                const MutexLock lock(mutex_);
                return work();
              },
          .effect = std::bind_front(answer_report, std::cref(services_)),
          .on_answer = [this](const Hash& subject) { links_.enqueue(Salt::from(subject.view())); },
          .on_show =
              [](const ApiCall& call, const StaffTask& task) {
                return api::log_looks(call.services, call.member, "task show",
                                      {task.facts.front().text});
              }};
}

/// An insurer that misses it asks when the connection is back, and each hour.
void DeathRegister::signal_insurers() const {
  const auto insurers = institutions_of_kind(services_, ledger::InstitutionKind::insurer);
  services_.peers.call_each(kDeathsChangedCall, {insurers.begin(), insurers.end()}, {});
}

Result<KeyPage<Salt>> DeathRegister::scan(const std::optional<Salt>& after) const {
  TRY(const auto rows, deaths_in(services_.store, DeathList::registered, after, kDeathsOfMessage));
  KeyPage<Salt> out;
  if (rows.empty()) return out;
  const Hash linked_for = present_insurers_and_keys(services_);
  for (const auto& [key, entry] : rows) {
    if (entry.subjects_for != linked_for) out.keys.push_back(key.second);
  }
  if (rows.size() == kDeathsOfMessage) out.next = rows.back().key.second;
  return out;
}

Result<Next> DeathRegister::link(const Salt& key) {
  TRY(auto entry, services_.store.get(kDeaths, {DeathList::registered, key}));
  if (!entry) return Next::done();
  if (const Hash linked_for = present_insurers_and_keys(services_);
      entry->subjects_for != linked_for) {
    // As background work, so that a long register leaves the officers their day's questions.
    const Result<Person> person = services_.pseudonyms.find_for({}, entry->person, {});
    if (!person) return Next::retry(person.error().context);
    const MutexLock lock(mutex_);
    TRY(entry, services_.store.get(kDeaths, {DeathList::registered, key}));
    if (!entry) return Next::done();
    entry->subjects = subjects_at_insurers(*person);
    entry->subjects_for = linked_for;
    services_.store.put(kDeaths, {DeathList::registered, key}, *entry);
  }
  signal_insurers();
  return Next::done();
}

}  // namespace baolian::node
