#include "node/institution_parts.h"

#include <spdlog/spdlog.h>

#include <filesystem>
#include <functional>
#include <set>

#include "contracts/events.h"
#include "contracts/membership/governance_state.h"
#include "core/clock.h"
#include "core/file.h"
#include "node/audit/audit_routes.h"
#include "node/audit/operation_index.h"
#include "node/audit/person/inquiry_desk.h"
#include "node/claims/access/emergency_access.h"
#include "node/claims/access/revoked_forms.h"
#include "node/claims/accounts/account_agent.h"
#include "node/claims/accounts/account_routes.h"
#include "node/claims/accounts/journal_routes.h"
#include "node/claims/common/bureau_desk.h"
#include "node/claims/common/claim_notices.h"
#include "node/claims/hospital/counter/counter_routes.h"
#include "node/claims/hospital/counter/money_tasks.h"
#include "node/claims/hospital/counter/two_persons.h"
#include "node/claims/hospital/counter/waiting_reasons.h"
#include "node/claims/hospital/countersigning/decision_countersigner.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/drafts/draft_bills.h"
#include "node/claims/hospital/inbox/bill_tasks.h"
#include "node/claims/hospital/inbox/inbox_migration.h"
#include "node/claims/hospital/inbox/inbox_routes.h"
#include "node/claims/insurer/cases/case_routes.h"
#include "node/claims/insurer/cases/case_tasks.h"
#include "node/claims/insurer/cases/death_task.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/decisions/claim_agent.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/decisions/preview_desk.h"
#include "node/claims/insurer/desk/case_json.h"
#include "node/claims/insurer/desk/desk_routes.h"
#include "node/claims/insurer/desk/letter_routes.h"
#include "node/claims/insurer/desk/search.h"
#include "node/claims/insurer/payments/bank_tasks.h"
#include "node/claims/insurer/payments/chain_bookings.h"
#include "node/claims/insurer/payments/old_payments.h"
#include "node/claims/insurer/risk/risk_routes.h"
#include "node/consortium/administration/needs.h"
#include "node/consortium/administration/routes.h"
#include "node/consortium/governance/deadline_sweeper.h"
#include "node/consortium/governance/governance_agent.h"
#include "node/consortium/governance/governance_routes.h"
#include "node/consortium/maintenance/backup_runner.h"
#include "node/consortium/maintenance/old_pauses.h"
#include "node/consortium/maintenance/recovering.h"
#include "node/consortium/maintenance/required_files.h"
#include "node/erasure/erasure_tasks.h"
#include "node/erasure/record_destroyer.h"
#include "node/insurance/deaths/death_fetcher.h"
#include "node/insurance/deaths/death_register.h"
#include "node/insurance/deaths/old_deaths.h"
#include "node/insurance/finance/month_end.h"
#include "node/insurance/policies/death_records.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/life_routes.h"
#include "node/insurance/policies/policy_index.h"
#include "node/insurance/policies/premium_collector.h"
#include "node/insurance/policies/premium_service.h"
#include "node/insurance/pricing/simulation_routes.h"
#include "node/insurance/products/code_map_routes.h"
#include "node/insurance/products/content_exchange.h"
#include "node/insurance/products/pre_existing_query.h"
#include "node/insurance/products/statistics.h"
#include "node/insurance/products/statistics_agent.h"
#include "node/interfaces/dashboard/totals.h"
#include "node/interfaces/explorer/hash_index.h"
#include "node/interfaces/invoices/invoice_routes.h"
#include "node/interfaces/notices/notice_routes.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/interfaces/systems/fhir_routes.h"
#include "node/interfaces/systems/port_programs.h"
#include "node/lab/answerer.h"
#include "node/persons/consents/api_attestation.h"
#include "node/persons/pseudonyms/pseudonym_agent.h"
#include "node/records/access/bill_deposits.h"
#include "node/records/access/delivery_receiver.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/records/access/record_indexer.h"
#include "node/records/access/record_sender.h"
#include "node/records/reports/access_reports.h"
#include "node/regions/bureau/directory_api.h"
#include "node/regions/hospital/region_routes.h"
#include "node/regions/office/office.h"
#include "node/risk/access_notices.h"
#include "node/risk/emergency_reviews.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"
#include "node/risk/staff_checker.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/mesh/mesh_transport.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/mesh/presence.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/scheduling/clean_stop.h"
#include "node/runtime/scheduling/event_dispatcher.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/reencryption.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_copy.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/tasks/task_routes.h"
#include "node/runtime/upgrade/plain_files.h"
#include "replica/replica.h"

namespace baolian::node {
namespace {

/// Threads that decide claims. Each mostly waits for the disk, or for a hospital's terms.
constexpr std::size_t kAdjudicationThreads = 8;

std::optional<std::string> mesh_listen_warning(const Services& services) {
  if (!services.config.mesh_listen.ends_with(":0")) return std::nullopt;
  const auto own = ledger::read_as<contracts::NodeState>(
      services.state(), contracts::keys::node(services.keys.consensus().public_key()));
  if (!own || own->node.address.empty()) return std::nullopt;
  return "the chain has the address " + own->node.address +
         " for this node, but node.toml has no mesh_listen. Set it, and restart the node; until "
         "then it does not begin to vote";
}

}  // namespace

/// What the services need from the disk.
struct InstitutionStores {
  vault::RecordStore records;
  MemberId vault_member;
  std::unique_ptr<LocalStore> local{};
  std::unique_ptr<StaffLog> staff_log{};
  std::unique_ptr<PublicContents> contents{};
  std::unique_ptr<PendingDecisions> pending_decisions{};

  static Result<InstitutionStores> open(const InstitutionParts::Base& base);
};

Result<InstitutionStores> InstitutionStores::open(const InstitutionParts::Base& base) {
  const std::string& data = base.config.data_directory;
  const vault::StorageKeys& key = base.keys.storage();
  TRY(vault::RecordStore store, vault::RecordStore::open(data + "/vault", key));
  const auto member =
      member_of_key(base.replica.chain().state(), base.keys.member(key_name::kVault).public_key());
  if (!member || member->institution != base.config.institution) {
    return fail(Errc::config_invalid, "the vault key is no member of this institution");
  }
  InstitutionStores out{std::move(store), member->member.id};
  TRY(out.local, open_local_store(data, key, wall_clock()));
  TRY(move_closed_cases(*out.local));
  remove_expired_files(data, deletion_time(base.replica.chain(), wall_clock()));
  TRY(out.staff_log, StaffLog::open(data + "/staff-log", key));
  TRY(out.staff_log->begin(out.vault_member, wall_clock(),
                           std::filesystem::exists(data + "/agents.cursor")));
  TRY(out.contents, PublicContents::open(data + "/contents"));
  TRY(out.pending_decisions, PendingDecisions::open(*out.local));
  return out;
}

/// Members in the order of construction; destroyed in reverse.
struct InstitutionParts::State : Base, InstitutionStores {
  State(const Base& base, InstitutionStores stores)
      : Base(base), InstitutionStores(std::move(stores)) {}

  const ledger::Chain& chain = replica.chain();
  const SendToInstitution send = std::bind_front(&MeshTransport::send_to_institution, &mesh);
  const std::function<std::set<InstitutionId>()> connected =
      std::bind_front(&MeshTransport::connected_institutions, &mesh);
  Reconciler reconciler{wall_clock};
  Peers peers{services, reconciler, {send, connected}};
  AttestedConsents consents{chain};
  StoreCopier copier{reconciler, *local, config.data_directory};
  Reencryption reencryption{reconciler, keys.storage(), *local, config.data_directory,
                            genesis.created};
  RecordAccess access{{genesis, chain, submitter, records, keys, config.institution, vault_member,
                       *local, *staff_log}};
  vault::ReleaseGate gate{records, keys.vault_encryption()};
  ConsentForms forms{*local};
  CommitmentOpenings openings{*local};
  ClaimantIndex claimants{*local};
  Readiness readiness{config.institution,
                      {connected, send, [this] { return chain.certified_height(); },
                       std::bind_front(&Reconciler::on_online, &reconciler),
                       std::bind_front(&MeshTransport::announcements, &mesh)}};
  PseudonymAgent pseudonyms{services, reconciler, peers,
                            std::bind_front(&Monitor::set_problem, &monitor)};
  Flags flags{*local};
  PublishedRules risk_rules{*local, genesis.minor_digits};
  StaffTasks tasks{*local, keys, wall_clock, genesis.currency};
  Services services{config,
                    genesis,
                    config.institution,
                    vault_member,
                    keys,
                    subjects,
                    chain,
                    submitter,
                    records,
                    access,
                    *local,
                    *staff_log,
                    forms,
                    openings,
                    readiness,
                    send,
                    wall_clock,
                    directory,
                    consents,
                    pseudonyms.pseudonyms(),
                    reconciler,
                    peers,
                    flags,
                    risk_rules,
                    tasks};
  Presence presence{services, std::bind_front(&MeshTransport::announce, &mesh)};
  ConsentMatcher matcher{services};
  PreviewDesk preview_desk{services, *contents};
  BureauDesk bureau_desk{services,
                         std::bind_front(&Monitor::set_problem, &monitor, "settlement program")};
  CounterExchange counter_exchange{services,
                                   {std::bind_front(&PreviewDesk::answer, &preview_desk),
                                    std::bind_front(answer_reasons, std::cref(services)),
                                    std::bind_front(&BureauDesk::answer, &bureau_desk)}};
  BureauClient bureaus{services, counter_exchange};
  PreExistingQuery history{services, *contents,
                           std::bind_front(&Monitor::set_problem, &monitor, "history program")};
  NoticeProgram notice_program{reconciler, config,
                               std::bind_front(&Monitor::set_problem, &monitor, "notice program")};
  std::unique_ptr<NotificationOutbox> notices;
  std::unique_ptr<Attestor> attestor;
  std::optional<Phones> phones;
  std::unique_ptr<AttestationClient> attestation;
  std::unique_ptr<AttestationApi> attestation_api;
  std::unique_ptr<LetterOutbox> letters;
  std::unique_ptr<LetterCounter> letter_counter;
  std::unique_ptr<LetterRoutes> letter_routes;
  std::optional<UnfiledEncounters> stays;
  std::unique_ptr<ClaimFiler> filings;
  std::optional<ReportedStays> reported;
  std::unique_ptr<DischargeReporter> discharges;
  std::unique_ptr<RecordSender> sender;
  std::unique_ptr<DeliveryReceiver> receiver;
  std::optional<EmergencyReviews> emergencies;
  std::unique_ptr<EmbeddedPaymentService> payment_service;
  std::unique_ptr<PaymentOutbox> payments;
  std::optional<PaymentProgram> payment_program;
  ChainBookings bookings{services, std::bind_front(&Monitor::has_caught_up, &monitor)};
  ClaimWork work{reconciler, std::bind_front(&Readiness::since, &readiness)};
  ClaimIndex index{services};
  PolicyIndex policy_index{services};
  OperationIndex operation_index{services};
  const std::function<bool()> has_handled_all = [this] {
    return monitor.has_caught_up() && index.wait() && index.wait_for_records();
  };
  Recovering recovering{services, has_handled_all};
  PayoutChecker payouts{services, *contents, index, work};
  DeathRegister death_register{services};
  DeathFetcher death_fetcher{services,
                             {std::bind_front(&Monitor::has_caught_up, &monitor),
                              std::bind_front(&PayoutChecker::enqueue, &payouts)}};
  std::unique_ptr<ClaimAdjudicator> adjudication;
  std::optional<CaseTasks> case_tasks;
  std::unique_ptr<DecisionCountersigner> countersign;
  regions::DirectoryInForce region_directory{services, *contents};
  regions::Exporter exporter{services, region_directory, monitor};
  regions::RegionAccounts region_accounts{services, region_directory, exporter};
  std::optional<Counter> counter;
  std::optional<regions::Office> office;
  std::optional<invoices::Invoices> handed_in;
  std::optional<MoneyTasks> money_tasks;
  std::unique_ptr<BillDeposits> deposits;
  std::unique_ptr<ContentExchange> content_exchange;
  std::unique_ptr<OpeningsRecovery> recovery;
  std::unique_ptr<ClaimAgent> claims;
  std::optional<ClaimNotices> claim_notices;
  std::optional<RecordDestroyer> destroyer;
  std::optional<PremiumCollector> premium_collector;
  std::optional<PremiumService> premiums;
  std::optional<ErasureTasks> erasures;
  std::unique_ptr<AuditRoutes> audit;
  InquiryDesk inquiries{services, index};
  AccessReports reports{services, monitor};
  StaffChecker staff_checker{services, reports.logs()};
  std::optional<AccessNotices> access_notices;
  lab::Published lab_files{services, *contents};
  lab::Answerer lab_answerer{services, *contents, lab_files,
                             std::bind_front(&Monitor::has_caught_up, &monitor)};
  GovernanceAgent governance{services};
  BackupRunner backups{services};
  AccountAgent accounts{services};
  finance::MonthEnd month_end{services, *contents, has_handled_all};
  dashboard::Totals totals{services};
  explorer::HashIndex hash_index{services};
  DeadlineSweeper deadlines{services};
  StatisticsAgent statistics{services, [this] { return dispatcher.handled(); },
                             std::bind_front(&Monitor::set_problem, &monitor, "figures")};
  RecordIndexer record_indexer{services};
  EventDispatcher dispatcher{services, known_certified, event_handlers()};
  CleanStops stops{services};
  bool has_swept = false;
  Task old_files{reconciler,
                 {.name = "old_files",
                  .backoff = {60'000, kLapseDayMs},
                  .has_low_priority = true,
                  .in_upgrade_mode = true},
                 [this] { return remove_old_files(); }};
  Task missing_records{
      reconciler,
      {.name = "missing_records", .from = StartPhase::started, .in_upgrade_mode = true},
      [this] { return warn_of_missing_records(); }};
  Task overdue_flags{
      reconciler,
      {.name = "overdue_flags", .from = StartPhase::started, .in_upgrade_mode = true},
      [this] { return warn_of_overdue_flags(); }};
  Task failures{reconciler,
                {.name = "failure_warnings", .from = StartPhase::started, .in_upgrade_mode = true},
                [this] { return warn_of_failures(); }};
  Task warnings{reconciler,
                {.name = "warnings", .from = StartPhase::started, .in_upgrade_mode = true},
                [this] { return update_warnings(); }};

  Result<void> open_discharges();
  Result<void> open_payments();
  Result<void> open_claims();
  void add_recovery_parts();
  void report_needs();
  Next update_warnings();
  Next warn_of_failures();
  Result<Next> warn_of_overdue_flags();
  Next warn_of_missing_records();
  Result<Next> remove_old_files();
  EventDispatcher::Handlers event_handlers();
  void on_record_event(const ChainEvent& one);
  void on_event(const ChainEvent& one);
};

Result<void> InstitutionParts::State::open_discharges() {
  TRY(move_notice_files(config.data_directory + "/notices", *local));
  notices = std::make_unique<NotificationOutbox>(
      *local, config.notice_program.empty() ? nullptr : &notice_program, reconciler,
      [this](std::string_view person) {
        return keys.keyed_hash("notice-person", as_bytes(person));
      });
  TRY(attestor, Attestor::open(services, *notices));
  access_notices.emplace(services, *notices);
  phones.emplace(services, *attestor);
  handed_in.emplace(services, *contents, *notices, *phones);
  attestation = std::make_unique<AttestationClient>(services, *attestor);
  attestation_api = std::make_unique<AttestationApi>(services, *attestation);
  serve_form_questions(services);
  serve_death_files(services);
  serve_debt_questions(services);
  stays.emplace(*local, keys.storage(), std::bind_front(subjects_of_stay, std::cref(services)));
  filings = std::make_unique<ClaimFiler>(
      services, *stays, claimants, *notices,
      VisitCovers{services, *contents, std::bind_front(&Monitor::has_caught_up, &monitor)});
  TRY(convert_old_deaths(services, /*is_state_current=*/false));
  tasks.add(
      death_task_kind(services, std::bind_front(&PayoutChecker::enqueue_person_of, &payouts)));
  reported.emplace(services, *stays, claimants);
  TRY(move_into_inbox(services));
  discharges = std::make_unique<DischargeReporter>(
      services, DischargeReporter::Stores{claimants, *stays, *reported}, *filings,
      std::bind_front(&BureauClient::confirm, &bureaus),
      [this](const contracts::ClaimPayload& bill) {
        return bureaus.compare(bill).value_or(std::vector<BillFault>());
      });
  erasures.emplace(services, index, *notices);
  premium_collector.emplace(services, *contents, *notices);
  premiums.emplace(services, *contents, *notices,
                   std::bind_front(&Monitor::set_problem, &monitor, "premiums"));
  emergencies.emplace(services, *notices, std::bind_front(&Monitor::set_problem, &monitor));
  sender = std::make_unique<RecordSender>(services, gate, claimants, matcher);
  receiver = std::make_unique<DeliveryReceiver>(services, gate, config.data_directory + "/vault");
  return ok();
}

Result<void> InstitutionParts::State::open_payments() {
  const std::string& data = config.data_directory;
  TRY(payment_service,
      EmbeddedPaymentService::open(reconciler, *local, data + "/payment-service", wall_clock));
  TRY(const TimeMs restored_at, last_restore(*local));
  TRY(book_old_payments(*local, *payment_service, restored_at));
  const auto is_owed = [this](const PaymentOrder& one) {
    return is_order_owed(services.state(), one) && monitor.has_caught_up() &&
           death_fetcher.has_asked(one.claim);
  };
  const auto check = [this](const PaymentOrder& one) { return check_order(services, one); };
  const auto on_held = [this](std::size_t count) {
    const std::string text = "payment orders are held: " + std::to_string(count) +
                             ". An adjuster finds the reasons with `baolian payment list`";
    monitor.set_problem("held payments", count > 0 ? std::optional(text) : std::nullopt);
  };
  PaymentService* service = payment_service.get();
  if (!config.payment_program.empty()) {
    const auto is_still_owed = [this, is_owed, check](const Hash& decision) {
      const auto order = payments->find(decision);
      return order && order->is_open() && !order->answer && is_owed(*order) &&
             check(*order).hold == Hold::none;
    };
    service = &payment_program.emplace(
        reconciler, config, is_still_owed,
        std::bind_front(&Monitor::set_problem, &monitor, "payment program"));
  }
  const auto wake = [this] { claims->wake_payments(); };
  const auto check_year = [this](const ClaimId& id) {
    if (const auto claim = contracts::find_claim(services.state(), id))
      payouts.enqueue(claim->policy);
  };
  TRY(payments,
      PaymentOutbox::open(*local, *service, wall_clock,
                          {.is_owed = is_owed,
                           .on_answer = wake,
                           .check = check,
                           .on_held = on_held,
                           .on_rebuilt = std::bind_front(&ChainBookings::on_rebuilt, &bookings),
                           .on_return_changed = check_year,
                           .restored_at = restored_at}));
  add_bank_tasks(services, *payments);
  return ok();
}

Result<void> InstitutionParts::State::open_claims() {
  const std::string& data = config.data_directory;
  TRY(open_payments());
  adjudication = std::make_unique<ClaimAdjudicator>(
      services,
      ClaimAdjudicator::Stores{*contents, claimants, *pending_decisions, work, index,
                               std::bind_front(&PreExistingQuery::ask, &history)},
      kAdjudicationThreads);
  case_tasks.emplace(services,
                     CaseTasks::Parts{*contents, index, adjudication->grants(), work, payouts});
  TRY(deposits, BillDeposits::open(services, *sender, data + "/deposits"));
  const auto fetch_escrow = [this](const auto&... what) { return audit->escrows().fetch(what...); };
  countersign = std::make_unique<DecisionCountersigner>(
      services, [this](const ClaimId& claim) { work.enqueue(claim); }, contents.get(),
      fetch_escrow);
  counter.emplace(SplitReader{services, *contents, *stays, *filings},
                  Previewer{services, *contents, counter_exchange, bureaus}, *reported,
                  countersign->stays(), exporter);
  money_tasks.emplace(SplitReader{services, *contents, *stays, *filings}, *counter, monitor);
  content_exchange = std::make_unique<ContentExchange>(
      services, *contents, std::bind_front(&Monitor::set_problem, &monitor, "contents"));
  const auto has_died = [this](const PolicyId& policy) -> Result<bool> {
    TRY(const Life life, life_of(services, policy));
    return life.death.has_value();
  };
  letters = std::make_unique<LetterOutbox>(
      services, claimants,
      LetterOutbox::Config{.program = config.letter_program,
                           .program_limit_ms = config.letter_program_limit_ms,
                           .has_died = has_died});
  letter_counter = std::make_unique<LetterCounter>(services, *letters);
  letter_routes = std::make_unique<LetterRoutes>(services, *letters, *letter_counter);
  TRY(regions::check_office_option(services));
  office.emplace(region_directory, Previewer{services, *contents, counter_exchange, bureaus},
                 *counter, *reported, *letter_counter);
  monitor.set_problem("local", loss_warning(*local));
  recovery = std::make_unique<OpeningsRecovery>(
      services, *contents, claimants, std::bind_front(&Monitor::set_problem, &monitor, "openings"),
      fetch_escrow, [this](const EncounterId& stay) { watch_stay(services, stay); });
  claims = std::make_unique<ClaimAgent>(
      services, ClaimAgent::Parts{work, index, *adjudication, *pending_decisions, *payments,
                                  claimants, *letters, *recovery});
  destroyer.emplace(services,
                    RecordDestroyer::Parts{index, adjudication->grants(), *stays, monitor});
  claim_notices.emplace(services, claimants, *notices);
  audit = std::make_unique<AuditRoutes>(services, *receiver, *contents);
  return ok();
}

void InstitutionParts::State::add_recovery_parts() {
  recovering.add(recovery->recovery_part(work));
  recovering.add(erasures->recovery_part());
  recovering.add(death_fetcher.recovery_part());
  recovering.add(money_tasks->recovery_part());
  recovering.add(bills_to_recover(services, *reported, [this] { discharges->wake(); }));
  recovering.add({.wake = [this] {
    monitor.set_problem("recovering", std::nullopt);
    payments->send_now();
    destroyer->wake();
  }});
}

EventDispatcher::Handlers InstitutionParts::State::event_handlers() {
  const auto hospital_of = [this](const ledger::Event& event) {
    const std::vector<ClaimId> ids = claims::claims_of(chain.state(), event);
    const auto claim =
        ids.empty() ? std::nullopt : contracts::find_claim(chain.state(), ids.front());
    return claim ? claim->reporter : InstitutionId{};
  };
  const auto on_progress = [this](Height of_records, Height of_all) {
    record_indexer.flush();
    index.reach_records(of_records);
    index.reach(of_all);
  };
  const auto on_checkpoint = [this] {
    index.save();
    return sender->oldest_open();
  };
  const auto on_start = [this](Height cursor) {
    const std::optional<Height> unindexed = index.open(cursor);
    if (!unindexed) return;
    policy_index.rebuild();
    operation_index.rebuild(*unindexed);
    reconciler.rescan_all();
  };
  const auto on_operation = [this](Height height, std::uint32_t leaf, const auto&... operation) {
    operation_index.add({height, LeafNumber{leaf}}, operation...);
  };
  return {.on_start = on_start,
          .on_operation = on_operation,
          .on_urgent = std::bind_front(&State::on_record_event, this),
          .institution_of = hospital_of,
          .on_event = std::bind_front(&State::on_event, this),
          .on_progress = on_progress,
          .on_checkpoint = on_checkpoint};
}

void InstitutionParts::State::on_record_event(const ChainEvent& one) {
  const ledger::Event& event = one.event;
  record_indexer.add(event);
  death_fetcher.on_event(event, (*one.leaves)[one.index]);  // before any later bank order
  pseudonyms.evaluator().on_event(event, one.height, one.index);
  if (const auto registered = contracts::event_as<contracts::RecordRegistered>(event)) {
    if (registered->custodian == services.self) place_bill(services, registered->record);
  } else if (const auto granted = contracts::event_as<contracts::Granted>(event)) {
    sender->on_granted(*granted);
  } else if (const auto released = contracts::event_as<contracts::Released>(event)) {
    sender->on_released(*released, one.height, one.index);
    receiver->on_released(*released);
    claim_notices->on_released(*released);
  } else if (const auto received = contracts::event_as<contracts::Received>(event)) {
    sender->on_received(*received);
    receiver->on_received(*received);
  }
}

void InstitutionParts::State::on_event(const ChainEvent& one) {
  const ledger::Event& event = one.event;
  const ledger::OperationLeaf& leaf = (*one.leaves)[one.index];
  record_indexer.flush();  // the events of skipped blocks come without on_progress
  policy_index.on_event(event, leaf);
  claims->on_event(event, leaf);
  claim_notices->on_event(event, one.height);
  bookings.on_event(event);
  destroyer->on_event(event);
  exporter.on_event(event);
  money_tasks->on_event(event);
  filings->on_event(event, leaf);
  emergencies->on_event(event);
  statistics.on_event(event, leaf, one.height);
  premium_collector->on_event(event, leaf, {one.height, LeafNumber{one.index}});
  premiums->on_event(event, leaf);
  payouts.on_event(event, leaf);
  governance.on_event(event);
  if (const auto product = contracts::event_as<contracts::ProductRegistered>(event)) {
    content_exchange->on_product(*product);
  } else if (const auto catalog = contracts::event_as<contracts::CatalogPublished>(event)) {
    content_exchange->on_catalog(*catalog);
    if (catalog->publisher == services.self) lab_answerer.wake();
  }
}

Result<Next> InstitutionParts::State::remove_old_files() {
  // This folder has files for each claim, so the start does not wait for its listing.
  if (!has_swept) (void)files::sweep_temporaries(config.data_directory + "/vault/records");
  has_swept = true;
  const auto done = local->rows().rewrite_old_files(reconciler.stopping());
  if (done) return Next::within(kLapseDayMs);
  return fail(done.error().code, "erased rows stay on the disk for now: " + done.error().context);
}

Next InstitutionParts::State::warn_of_failures() {
  std::size_t waiting = 0;
  for (const ControllerStatus& one : reconciler.status()) {
    const std::string subject = "background work '" + one.name + "' fails";
    monitor.set_problem(
        subject, one.is_failing ? std::optional(subject + ": " + one.waits_for) : std::nullopt);
    waiting += one.waiting;
  }
  return Next::within(2'000 + waiting / 10);  // the status reads each key
}

Result<Next> InstitutionParts::State::warn_of_overdue_flags() {
  TRY(const auto warning, flags.overdue_warning(wall_clock()));
  monitor.set_problem("flags", warning);
  return Next::within(2'000);
}

Next InstitutionParts::State::warn_of_missing_records() {
  if (!monitor.has_caught_up()) return Next::within(1'000);
  const auto warning =
      missing_records_warning(config.data_directory, chain.state(), config.institution,
                              std::bind_front(is_replaced_source, std::cref(services)));
  monitor.set_problem("records", warning);
  return warning ? Next::within(30'000) : Next::done();
}

Next InstitutionParts::State::update_warnings() {
  report_needs();
  monitor.set_problem("storage key", reencryption.warning(wall_clock()));
  monitor.set_problem("mesh_listen", mesh_listen_warning(services));
  monitor.set_problem("local rows", local->rows().problem());
  monitor.set_problem("personal accounts", plain_accounts_warning(config.data_directory));
  return Next::within(1'000);
}

void InstitutionParts::State::report_needs() {
  Needs needs = find_needs(services);
  needs.unable = pseudonyms.unable_evaluators();
  monitor.set_needs(std::move(needs));
  const auto own = contracts::find_institution(chain.state(), config.institution);
  monitor.set_problem("recovering", recovering.warning());
  monitor.set_lacks_keys(
      own &&
      (own->is(ledger::InstitutionKind::hospital) || own->is(ledger::InstitutionKind::pharmacy)) &&
      !discharges->can_report());
}

InstitutionParts::InstitutionParts(std::unique_ptr<State> state) : state_(std::move(state)) {}

InstitutionParts::~InstitutionParts() = default;

Result<std::unique_ptr<InstitutionParts>> InstitutionParts::open(const Base& base) {
  TRY(InstitutionStores stores, InstitutionStores::open(base));
  auto state = std::make_unique<State>(base, std::move(stores));
  TRY(migrate_pauses(state->services));
  TRY(state->open_discharges());
  TRY(state->open_claims());
  state->add_recovery_parts();
  TRY(state->reports.logs().load());
  state->report_needs();
  state->stops.resume();
  return std::unique_ptr<InstitutionParts>(new InstitutionParts(std::move(state)));
}

void InstitutionParts::start() {
  on_certified(state_->chain.certified_height());
  state_->reconciler.start();
}

void InstitutionParts::end_waiting() {
  state_->peers.stop();
  state_->receiver->end_waiting();
  state_->reports.end_waiting();
  state_->index.end_waiting();
}

void InstitutionParts::open_syslog(const net::TlsIdentity& own) { state_->reports.listen(own); }

OpenRoute InstitutionParts::open_office(const Hash& fingerprint) {
  return state_->office->open(fingerprint);
}

void InstitutionParts::stop() {
  state_->reconciler.stop();
  state_->dispatcher.save_cursor();
  state_->stops.note();
}

void InstitutionParts::on_certified(Height height) { state_->dispatcher.on_certified(height); }

void InstitutionParts::on_connection(const InstitutionId& institution) {
  state_->peers.on_connection(institution);
  state_->presence.on_connection(institution);
  state_->death_fetcher.on_connection(institution);
}

bool InstitutionParts::watch() {
  state_->monitor.set_old_releases(institutions_with_old_release(state_->services));
  if (!is_store_lost(state_->config.data_directory)) return true;
  // Rows would go to files that have no name any more.
  spdlog::error("local/ was removed, so the node stops: run `baolian restore BACKUP --missing`");
  return false;
}

const Services& InstitutionParts::services() const { return state_->services; }

ApiParts InstitutionParts::api_parts() const {
  State& all = *state_;
  return {
      *all.discharges,
      *all.receiver,
      all.matcher,
      *all.attestation,
      *all.adjudication,
      all.index,
      all.policy_index,
      *all.payments,
      *all.contents,
      all.replica,
      all.monitor,
      [&all](const auto& call, const auto& log) { return all.audit->rights().admit(call, log); },
      [&all](const auto& facts) { return all.audit->rights().check_operation(facts); },
      [&all](const auto& key) { return all.phones->owner_of(key).has_value(); },
      &all.reports.lists(),
      [&all](const ChainId& chain) {
        const auto directory = all.region_directory.get();
        const regions::Region* const region = directory ? (*directory)->find(chain) : nullptr;
        return region != nullptr ? region->name : std::string();
      }};
}

std::vector<ApiRoute> InstitutionParts::routes() const {
  State& all = *state_;
  const auto governance = governance_routes(all.services, all.connected);
  const auto cases = case_routes(all.services, *all.case_tasks, *all.pending_decisions);
  return joined({all.attestation_api->routes(),
                 all.attestation_api->enrolment_routes(),
                 all.letter_routes->routes(),
                 review_routes(*all.adjudication),
                 cases,
                 option_routes(*all.pending_decisions),
                 correction_routes(),
                 flag_routes(all.staff_checker),
                 risk_rule_routes(),
                 mailing_routes(all.letters->letters(), *all.letter_counter),
                 all.audit->routes(desk::bill_answer),
                 governance,
                 administrator_routes(governance),
                 all.backups.routes(),
                 product_terms_routes(),
                 pricing::simulation_routes(),
                 lab::lab_routes(all.lab_files, all.lab_answerer),
                 code_map_routes(),
                 regions::directory_routes(),
                 regions::region_routes({all.region_directory, *all.office, all.exporter,
                                         all.region_accounts, *all.counter}),
                 all.handed_in->routes(),
                 patient_record_routes(),
                 emergency_count_routes(),
                 insured_routes(),
                 statistics_routes(),
                 dashboard::dashboard_routes(all.totals),
                 explorer::explorer_routes(all.hash_index),
                 policy_list_routes(),
                 policy_import_routes(),
                 list_check_routes(),
                 policy_end_routes(),
                 policy_class_routes(),
                 policy_balance_routes(),
                 policy_officer_routes(),
                 policy_money_routes(all.death_fetcher),
                 death_routes(all.death_register),
                 account_routes(all.accounts),
                 all.month_end.routes(all.accounts),
                 erasure_routes(*all.erasures, *all.destroyer),
                 access_report_routes(all.reports),
                 staff_check_routes(all.staff_checker),
                 kept_line_routes(all.reports.logs()),
                 employee_access_routes(all.reports.logs()),
                 act_routes(),
                 stay_routes(*all.reported, *all.stays, *all.filings, *all.counter),
                 all.counter->routes(),
                 draft_routes(),
                 inbox_routes(),
                 journal_routes(*all.counter),
                 phone_routes(*all.phones),
                 my_routes(*all.phones, *all.letter_counter),
                 notice_routes(*all.notices, *all.phones),
                 search_routes(),
                 task_routes(),
                 recovering_routes(),
                 sender_routes(),
                 fhir_claim_routes(),
                 fhir_audit_routes(all.audit->routes(desk::bill_answer))});
}

}  // namespace baolian::node
