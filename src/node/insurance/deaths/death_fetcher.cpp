#include "node/insurance/deaths/death_fetcher.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>

#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "crypto/sealed_box.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/insurance/deaths/old_deaths.h"
#include "node/persons/consents/consent_request.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kFetchEveryMs = 3'600'000;
/// A list of enrolments has many operations, and one fetch serves them.
constexpr std::uint64_t kFetchAfterEnrolmentMs = 60'000;
constexpr std::uint64_t kFetchCatchUpMs = 200;
constexpr std::chrono::seconds kFirstConnectionWait{2};

std::vector<InstitutionId> bureaus_with_register(const Services& services) {
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer)) return {};
  auto out = institutions_of_kind(services, ledger::InstitutionKind::medical_insurance);
  std::erase_if(out, [&](const InstitutionId& id) {
    return !contracts::may_act(contracts::standing_of(services.state(), id));
  });
  return out;
}

/// Of all insurers, without those that were taken back.
void for_each_recorded_death(
    const ledger::StateReader& state,
    const std::function<void(const PolicyId&, const contracts::PolicyDeathState&)>& visit) {
  Bytes all = contracts::keys::policy_death({});
  all.resize(all.size() - PolicyId::kSize);
  ledger::for_each_row(state, all, [&](const ledger::KeyValue& row) {
    const auto record = decode<contracts::PolicyDeathState>(row.value);
    if (record && record->died_on != kNoDeath)
      visit(contracts::keys::last_id<PolicyId>(row.key), *record);
  });
}

bool is_policy_of_this_insurer(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  return policy && policy->insurer() == services.self;
}

/// The days of this insurer's records and old notes, by policy.
Result<std::map<PolicyId, std::uint32_t>> unregistered_deaths(const Services& services,
                                                              const std::set<PolicyId>& known) {
  std::map<PolicyId, std::uint32_t> out;
  for_each_recorded_death(services.state(), [&](const PolicyId& id, const auto& record) {
    if (!known.contains(id) && is_policy_of_this_insurer(services, id))
      out.emplace(id, record.died_on);
  });
  TRY(const auto notes, services.store.scan_of(kDeaths, DeathList::noted));
  for (const auto& [key, note] : notes) {
    if (note.policy && !known.contains(*note.policy)) out.emplace(*note.policy, note.died_on);
  }
  return out;
}

}  // namespace

DeathFetcher::DeathFetcher(const Services& services, Ports ports)
    : services_(services),
      ports_(std::move(ports)),
      fetches_(services.reconciler, {.name = "death_fetches", .backoff = {1'000, 60'000}},
               [this] { return fetch_all(); }),
      payee_questions_(services.reconciler, {.name = "payee_deaths"},
                       [this] { return ask_about_waiting_payees(); }) {
  services.peers.serve(kDeathsChangedCall, [this](const InstitutionId& from, const DeathsChanged&) {
    if (std::ranges::count(bureaus_with_register(services_), from) > 0) fetches_.wake();
    return DeathsChangedReply{};
  });
  services.tasks.add(
      {.name = "deaths_unchecked",
       .summary = "Another insurer has recorded a death, and the bureau does not say whose. Bank "
                  "orders wait for its node; accept to pay them without its register.",
       .roles = {Role::claims_adjuster},
       .may_hold = {Held::bank_order},
       .find = [this](const Hash&) -> Result<std::optional<StaffTask>> {
         const MutexLock lock(mutex_);
         return unchecked_;
       }});
}

void DeathFetcher::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  const auto enrolled = contracts::event_as<contracts::Enrolled>(event);
  if (enrolled && enrolled->insurer == services_.self)
    fetches_.wake_at(services_.clock() + kFetchAfterEnrolmentMs);
  const auto ended = contracts::event_as<contracts::PoliciesEnded>(event);
  if (!ended) return;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return;
  const auto end = contracts::content_of<contracts::PoliciesEnd>(*operation);
  if (!end || !end->died_on) return;
  if (ended->insurer != services_.self) ++wanted_;
  fetches_.wake();
}

void DeathFetcher::on_connection(const InstitutionId& institution) {
  if (std::ranges::count(bureaus_with_register(services_), institution) == 0) return;
  {
    const MutexLock lock(mutex_);
    reported_.erase(institution);  // its node may come from a backup
  }
  fetches_.wake();
}

bool DeathFetcher::has_asked(const ClaimId& claim) {
  if (asked_ != wanted_) return false;
  const auto row = contracts::find_claim(services_.state(), claim);
  if (!row) return true;
  // The order's own check holds it if the payee cannot be read.
  const Result<std::string> payee = payee_of_claim(services_, *row, /*insured=*/"");
  if (!payee || payee->empty()) return true;
  {
    const MutexLock lock(mutex_);
    if (asked_payees_.contains(*payee)) return true;
    if (waiting_payees_.size() < kDeathsOfMessage) waiting_payees_.emplace(*payee, row->policy);
  }
  payee_questions_.wake();
  return false;
}

Result<Next> DeathFetcher::ask_about_waiting_payees() {
  std::map<std::string, PolicyId> payees;
  {
    const MutexLock lock(mutex_);
    payees = waiting_payees_;
  }
  if (!payees.empty()) ask_about(payees);
  const MutexLock lock(mutex_);
  for (const auto& one : payees) {
    if (waiting_payees_.erase(one.first) > 0) asked_payees_.insert(one.first);
  }
  return Next::done();
}

void DeathFetcher::ask_about(const std::map<std::string, PolicyId>& payees) const {
  AskedPayees asked;
  for (const auto& one : payees) asked.payees.push_back({one.first});
  const auto ask_one = [&](const InstitutionId& bureau) -> Result<void> {
    TRY(Bytes sealed, seal_to_vault(services_, bureau, encode(asked)));
    TRY(DeathsPage page, ask(bureau, {.payees = std::move(sealed)}));
    for (GivenDeath& one : page.deaths) {
      if (payees.contains(one.person)) one.policies.push_back(payees.at(one.person));
    }
    return keep(page);
  };
  for (const InstitutionId& bureau : bureaus_with_register(services_)) {
    if (const auto done = ask_one(bureau); !done)
      spdlog::warn("a register of deaths has not answered about payees: {}", done.error().context);
  }
}

Result<DeathsPage> DeathFetcher::ask(const InstitutionId& bureau,
                                     const DeathsQuestion& question) const {
  TRY(const DeathsAnswer answer, services_.peers.call(kDeathsCall, bureau, question));
  TRY(const crypto::Secret plain,
      crypto::open_sealed(services_.keys.vault_encryption(), answer.sealed));
  return decode<DeathsPage>(plain.view());
}

RecoveryPart DeathFetcher::recovery_part() const {
  return {.facts = [this](const Restore&) -> Result<std::vector<TaskFact>> {
    std::vector<TaskFact> out;
    const std::vector<InstitutionId> bureaus = bureaus_with_register(services_);
    const MutexLock lock(mutex_);
    for (const InstitutionId& bureau : bureaus) {
      if (answered_.contains(bureau)) continue;
      out.push_back({.name = "owes_deaths", .text = institution_name(services_.state(), bureau)});
    }
    return out;
  }};
}

Result<Next> DeathFetcher::fetch_all() {
  const std::vector<InstitutionId> bureaus = bureaus_with_register(services_);
  if (!bureaus.empty() && !ports_.has_caught_up()) return Next::within(kFetchCatchUpMs);
  if (asked_ == 0) {
    TRY(convert_old_deaths(services_, /*is_state_current=*/true));
    services_.peers.wait_connected(
        [&](const std::set<InstitutionId>& connected) {
          return std::ranges::all_of(bureaus, [&](const InstitutionId& id) {
            return id == services_.self || connected.contains(id);
          });
        },
        std::chrono::steady_clock::now() + kFirstConnectionWait);
  }
  const std::uint64_t wanted = wanted_;
  const Height height = services_.chain.certified_height();
  std::vector<InstitutionId> silent;
  std::map<InstitutionId, std::set<PolicyId>> registered;
  Next next = Next::within(kFetchEveryMs);
  const auto retry = [&](const InstitutionId& bureau, const Error& why) {
    next =
        Next::when_online(bureau, institution_name(services_.state(), bureau) + ": " + why.context);
  };
  for (const InstitutionId& bureau : bureaus) {
    if (auto policies = fetch(bureau, height)) {
      registered.emplace(bureau, *std::move(policies));
    } else {
      silent.push_back(bureau);
      retry(bureau, policies.error());
    }
  }
  TRY(update_task(silent));
  {
    const MutexLock lock(mutex_);
    waiting_payees_.clear();
    asked_payees_.clear();
  }
  asked_ = wanted;
  for (const auto& [bureau, policies] : registered) {
    if (const auto sent = report(bureau, policies); !sent) retry(bureau, sent.error());
  }
  return next;
}

Result<std::set<PolicyId>> DeathFetcher::fetch(const InstitutionId& bureau, Height height) {
  std::set<PolicyId> out;
  DeathsQuestion question{.height = height};
  do {
    TRY(const DeathsPage page, ask(bureau, question));
    if (page.next && page.next <= question.after)
      return fail(Errc::bad_argument, "its pages are not in order");
    TRY(keep(page));
    for (const GivenDeath& one : page.deaths) out.insert(one.policies.begin(), one.policies.end());
    question.after = page.next;
  } while (question.after);
  if (const auto header = services_.chain.header(height))
    services_.store.put(kDeathFetches, bureau, header->timestamp);
  const MutexLock lock(mutex_);
  answered_.insert(bureau);
  return out;
}

Result<void> DeathFetcher::keep(const DeathsPage& page) const {
  const TimeMs now = newest_block_time(services_);
  Changes changes;
  std::vector<PolicyId> changed;
  for (const GivenDeath& given : page.deaths) {
    const Salt key = death_key(services_, given.person);
    // The bureau's entry replaces a row that cannot be read.
    const auto known = services_.store.get(kDeaths, {DeathList::fetched, key});
    const auto entry = entry_after_fetch(known ? *known : std::nullopt, given, now);
    if (!entry) continue;
    changes.put(kDeaths, {DeathList::fetched, key}, *entry);
    changes.erase(kDeaths, {DeathList::noted, key});
    changed.insert(changed.end(), given.policies.begin(), given.policies.end());
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
  for (const PolicyId& policy : changed) ports_.on_change(policy);
  return ok();
}

Result<void> DeathFetcher::report(const InstitutionId& bureau,
                                  const std::set<PolicyId>& registered) {
  TRY(const auto days, unregistered_deaths(services_, registered));
  std::vector<PolicyId> due;
  {
    const MutexLock lock(mutex_);
    for (const auto& one : days) {
      if (!reported_[bureau].contains(one.first)) due.push_back(one.first);
    }
  }
  for (std::size_t first = 0; first < due.size(); first += kDeathsOfMessage) {
    const std::vector<PolicyId> part(due.data() + first,
                                     due.data() + std::min(first + kDeathsOfMessage, due.size()));
    ReportedDeaths reports;
    TRY(reports.shown, show_policies(services_, part));
    for (const ShownPolicy& one : reports.shown.policies)
      reports.days.push_back(days.at(one.policy));
    TRY(Bytes sealed, seal_to_vault(services_, bureau, encode(reports)));
    TRY(services_.peers.call(
        kDeathReportsCall, bureau,
        {.height = services_.chain.certified_height(), .sealed = std::move(sealed)}));
    const MutexLock lock(mutex_);
    reported_[bureau].insert(part.begin(), part.end());
  }
  return ok();
}

Result<void> DeathFetcher::update_task(const std::vector<InstitutionId>& silent) {
  StaffTask task{.holds = {Held::bank_order}};
  for (const InstitutionId& bureau : silent) {
    TRY(const auto fetched, services_.store.get(kDeathFetches, bureau));
    const TimeMs since = fetched.value_or(TimeMs{});
    TimeMs newest = since;
    for_each_recorded_death(services_.state(), [&](const PolicyId& id, const auto& record) {
      if (record.recorded_at > newest && !is_policy_of_this_insurer(services_, id))
        newest = record.recorded_at;
    });
    if (newest == since) continue;
    task.label = institution_name(services_.state(), bureau);
    task.facts.push_back({"bureau", task.label});
    task.facts.push_back({.name = "death_recorded", .at_ms = newest});
  }
  const MutexLock lock(mutex_);
  unchecked_ = task.facts.empty() ? std::nullopt : std::optional(std::move(task));
  return ok();
}

}  // namespace baolian::node
