/// Claims from the report to the last payment.
#include <algorithm>

#include "claims/claim_rows.h"
#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "sim/operations/operation_generator.h"

namespace baolian::sim {

using contracts::ClaimPhase;
using contracts::Countersigning;
using contracts::Outcome;
using ledger::Capacity;
using ledger::Role;
namespace keys = contracts::keys;

namespace {

/// After this time a regulator may sign for the reporter, and the insurer may decide alone.
constexpr std::uint64_t kSilenceMs = 2 * 86'400'000;
constexpr std::size_t kLeftOutMax = 8;

}  // namespace

std::optional<OperationGenerator::Claim> OperationGenerator::any_claim() {
  if (!claims_.empty() && (focus_ || prng_.chance_percent(90))) {
    const ClaimId id = focus_ ? *focus_ : one_of(claims_);
    if (auto claim = read<contracts::ClaimState>(keys::claim(id))) return Claim(id, *claim);
  }
  auto claim = any<contracts::ClaimState>(keys::claim);
  if (!claim) report();
  return claim;
}

/// The number of a decision that the claim has, or of the next one.
std::uint16_t OperationGenerator::any_decision(const contracts::ClaimState& claim) {
  const bool is_newest = claim.next_decision > 1 && prng_.chance_percent(50);
  return is_newest ? static_cast<std::uint16_t>(claim.next_decision - 1)
                   : static_cast<std::uint16_t>(prng_.between(1, claim.next_decision));
}

/// The next step of a claim, as honest parties would take it.
void OperationGenerator::advance() {
  using G = OperationGenerator;
  const auto claim = any_claim();
  if (!claim) return;
  const auto next = [&]() -> Draw {
    if (is_version_3() && contracts::is_decided(claim->second.phase) && prng_.chance_percent(40)) {
      return prng_.chance_percent(50) ? &G::amend_bill : &G::decide;
    }
    switch (claim->second.phase) {
      case ClaimPhase::filed: {
        if (claim->second.due_kind == contracts::DeadlineKind::hospital_deposit) {
          return &G::deposit_record;
        }
        const std::vector<Draw> steps = {&G::request_bill, &G::release_record, &G::receive_record};
        return one_of(steps);
      }
      case ClaimPhase::opened:
        return prng_.chance_percent(20) ? &G::ask : &G::decide;
      case ClaimPhase::waiting_paper:
        return &G::supplement;
      case ClaimPhase::in_review:
        return &G::decide;
      case ClaimPhase::decided: {
        const std::vector<Draw> steps = {&G::pay, &G::pay, &G::request_review, &G::challenge,
                                         &G::countersign_late};
        return one_of(steps);
      }
      case ClaimPhase::paid:
        return &G::explain;
      case ClaimPhase::closed:
        return &G::request_review;
      default:  // it is over: another claim takes its place
        std::erase(claims_, claim->first);
        return &G::report;
    }
  }();
  focus_ = claim->first;
  (this->*next)();
  focus_.reset();
}

contracts::Disclosure OperationGenerator::disclose(std::vector<contracts::RecordRef> records) {
  contracts::Disclosure out{subject({}), std::move(records), draw_id<Salt>(prng_), {}};
  for (int i = 0; i < 4; ++i) out.day_tags.push_back(draw_id<DayTag>(prng_));
  std::sort(out.day_tags.begin(), out.day_tags.end());
  return out;
}

template <typename Report>
void OperationGenerator::add_report(const InstitutionId& reporter, Report content) {
  std::vector<Signature> signatures;
  if (world_.reaches_version_3 && prng_.chance_percent(is_version_3() ? 30 : 3)) {
    if (prng_.chance_percent(90)) content.settlement = draw_id<Commitment>(prng_);
    const bool by_bureau = prng_.chance_percent(90);
    const Actor signer =
        actor(by_bureau ? world_.bureau : one_of(world_.institutions), Role::agent);
    signatures.push_back({Capacity::countersigner, signer.signer});
  }
  add(actor(reporter, Role::agent), content, signatures);
}

/// A stay with filings for drawn policies. They need not be of one person: nobody can see that.
void OperationGenerator::report() {
  contracts::ClaimsReport content;
  content.encounter = draw_id<EncounterTag>(prng_);
  content.payload.record = draw_id<RecordId>(prng_);
  content.payload.level = contracts::Level::two;
  content.payload.commitment = draw_id<Commitment>(prng_);
  for (std::uint64_t i = prng_.between(1, prng_.chance_percent(5) ? 64 : 2); i > 0; --i) {
    content.invoices.push_back({draw_id<InvoiceTag>(prng_), one_of(amounts_)});
  }
  const bool copies = world_.reaches_version_3 && prng_.chance_percent(25);
  const InstitutionId& reporter = copies ? world_.bureau : world_.hospital;
  if (copies && !claims_.empty()) {
    const auto claim = contracts::find_claim(chain_.state(), one_of(claims_));
    const auto stay = contracts::find_encounter(chain_.state(), claim->encounter);
    if (stay && !stay->invoices.empty()) content.invoices.front().tag = stay->invoices.front();
  }
  std::sort(content.invoices.begin(), content.invoices.end());
  content.first_month = static_cast<std::uint16_t>(contracts::civil_month(today()));
  content.last_month = content.first_month;
  content.subject_commitment = draw_id<Commitment>(prng_);
  contracts::Disclosure disclosure = disclose({});
  content.record_list = contracts::commit_record_list(disclosure.list_salt, {});
  for (std::uint64_t i = prng_.between(0, prng_.chance_percent(20) ? 32 : 3); i > 0; --i) {
    const auto policy = any<contracts::PolicyState>(keys::policy);
    if (!policy) return enrol();
    content.filings.push_back(
        {policy->second.subject, contracts::enrolment_consent(policy->first)});
  }
  make_set(content.filings);
  disclosures_[contracts::encounter_id(reporter, content.encounter)] = disclosure;
  if (!content.filings.empty()) content.disclosure = std::move(disclosure);
  content.vault = vault_of(reporter);
  add_report(reporter, content);
}

void OperationGenerator::file() {
  const auto encounter = any<contracts::EncounterState>(keys::encounter);
  const auto policy = any<contracts::PolicyState>(keys::policy);
  if (!encounter || !policy) return report();
  contracts::ClaimsFile content;
  content.encounter = encounter->first;
  content.filing = {policy->second.subject, contracts::enrolment_consent(policy->first)};
  const auto told = disclosures_.find(encounter->first);
  content.disclosure = told != disclosures_.end() ? told->second : disclose({});
  add(actor(encounter->second.reporter, Role::agent), content);
}

void OperationGenerator::request_bill() {
  const auto claim = any_claim();
  if (!claim) return;
  const auto& [id, state] = *claim;
  const Actor program = actor(state.insurer(), Role::gateway);
  contracts::RecordsRequest content;
  content.record = state.payload;
  content.purpose = contracts::Purpose::hpaymt;
  content.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(id)};
  content.mode = contracts::ReadMode::automatic;
  content.trigger = contracts::Trigger::claim_filed;
  content.recipient = vault_of(state.insurer());
  content.originator = originator(program);
  add(program, content);
}

void OperationGenerator::fill_sums(contracts::ClaimsDecide& content,
                                   const contracts::ClaimState& claim) {
  const auto encounter = read<contracts::EncounterState>(keys::encounter(claim.encounter));
  if (encounter) {
    for (const InvoiceTag& tag : encounter->invoices) {
      const auto invoice = contracts::find_invoice(chain_.state(), tag, claim.reporter);
      if (invoice) content.lines.push_back({tag, one_of(amounts_), invoice->balance});
    }
  }
  const auto total = read<contracts::PolicyTotal>(keys::policy_total(claim.policy));
  if (total) content.total_before = total->total;
  for (std::uint16_t id = 1; id <= prng_.below(3); ++id) {
    const auto stands = read<contracts::AccumulatorState>(keys::accumulator(claim.policy, id));
    content.accumulators.push_back(
        {id, stands ? stands->amount : Commitment{}, draw_id<Commitment>(prng_)});
  }
  content.escrow = draw_id<Hash>(prng_);
  content.withheld = static_cast<contracts::Withheld>(prng_.below(3));
  if (!world_.reaches_version_3) return;
  const bool replaces =
      is_version_3() && !contracts::has_final_payout(chain_.state(), content.claim, claim);
  if (prng_.chance_percent(replaces ? 97 : 3)) fill_settlement(content, claim);
}

void OperationGenerator::fill_settlement(contracts::ClaimsDecide& content,
                                         const contracts::ClaimState& claim) {
  const ledger::StateReader& state = chain_.state();
  const claims::ClaimOfStay own{content.claim, claim};
  contracts::Settlement& settlement = content.settlement.emplace();
  if (prng_.chance_percent(50)) settlement.payee = contracts::PayeeKind::institution;
  const auto standing = contracts::find_payout(state, content.claim);
  const bool has_grant = is_version_4() && prng_.chance_percent(95);
  if (has_grant) content.accumulators.clear();
  if (has_grant && standing && prng_.chance_percent(40)) {  // this opens no later payer's claim
    for (std::size_t i = 0; i < std::min(content.lines.size(), standing->lines.size()); ++i) {
      content.lines[i].payout = standing->lines[i].payout;
    }
  }
  if (standing || has_grant) settlement.kept = one_of(amounts_);
  if (prng_.chance_percent(30)) settlement.benefit = one_of(amounts_);
  const auto stay = contracts::find_encounter(state, claim.encounter);
  if (stay) settlement.sequence = stay->settlement.decisions;
  content.total_before = claims::total_before(state, own);
  for (contracts::PayoutLine& line : content.lines) {
    // Before version 4, later payers keep their lines.
    line.balance_before =
        is_version_4()
            ? *claims::balance_before(state, own, *line.invoice)
            : *crypto::add(contracts::find_invoice(state, *line.invoice, claim.reporter)->balance,
                           contracts::current_lines(state, {own})[*line.invoice]);
  }
}

void OperationGenerator::decide() {
  const auto claim = any_claim();
  if (!claim) return;
  const auto& [id, state] = *claim;
  contracts::ClaimsDecide content;
  content.claim = id;
  content.number = state.next_decision;
  content.payload_version = state.payload.version;
  content.product_version = state.product_version;
  content.decision = draw_id<Commitment>(prng_);
  const bool needs_persons = state.phase == ClaimPhase::in_review;
  const bool is_payable = needs_persons || prng_.chance_percent(60);
  const auto question = read<contracts::QuestionState>(keys::question(id));
  const bool was_silent = question && chain_.now() > question->asked_at + kSilenceMs;
  const bool is_alone = is_payable && prng_.chance_percent(was_silent ? 80 : 2);
  content.outcome = is_payable                 ? Outcome::payable
                    : prng_.chance_percent(70) ? Outcome::needs_paper
                                               : Outcome::needs_person;
  if (is_payable) fill_sums(content, state);
  if (is_alone) content.countersigning = Countersigning::uncountersigned;
  const bool is_signed = is_payable && !is_alone;
  const bool by_regulator = question && prng_.chance_percent(20);
  const Actor reporter = by_regulator ? actor(world_.regulator, Role::escrow_reader)
                                      : actor(state.reporter, Role::agent);
  const Actor sender = actor(state.insurer(), needs_persons ? Role::claims_adjuster : Role::agent);
  Actor second = actor(state.insurer(), Role::claims_adjuster);
  for (int i = 0; i < 3 && second.signer == sender.signer; ++i) {
    second = actor(state.insurer(), Role::claims_adjuster);
  }
  add(sender, content,
      {{Capacity::countersigner, is_signed ? reporter.signer : nullptr},
       {Capacity::second_approver, needs_persons ? second.signer : nullptr}});
}

/// Registers a record of the person and brings it, in one transaction.
void OperationGenerator::supplement() {
  const auto claim = any_claim();
  if (!claim) return;
  const auto encounter = read<contracts::EncounterState>(keys::encounter(claim->second.encounter));
  const Actor sender = actor(world_.hospital, Role::agent);
  contracts::RecordsRegister record;
  record.record = {draw_id<RecordId>(prng_), 1};
  record.subject = encounter && encounter->care_subject ? *encounter->care_subject : subject({});
  record.commitment = draw_id<Commitment>(prng_);
  record.vault = vault_of(world_.hospital);
  add(sender, record);
  add(sender, contracts::ClaimsSupplement{{}, claim->first, {record.record}, {}});
}

void OperationGenerator::withdraw() {
  const auto claim = any_claim();
  if (!claim || prng_.chance_percent(70)) return;
  add_request(contracts::ClaimsWithdraw{{}, claim->first, {}});
}

void OperationGenerator::pay() {
  const auto claim = any_claim();
  if (!claim) return;
  contracts::ClaimsPay content;
  content.claim = claim->first;
  content.number = any_decision(claim->second);
  add(actor(claim->second.insurer(), Role::agent), content);
}

void OperationGenerator::explain() {
  const auto claim = any_claim();
  if (!claim) return;
  add(actor(claim->second.insurer(), Role::agent),
      contracts::ClaimsExplained{{}, claim->first, any_decision(claim->second), {}});
}

void OperationGenerator::request_review() {
  const auto claim = any_claim();
  if (!claim) return;
  add_request(contracts::ClaimsRequestReview{{}, claim->first, {}});
}

void OperationGenerator::countersign_late() {
  const auto claim = any_claim();
  if (!claim) return;
  add(actor(claim->second.reporter, Role::agent),
      contracts::ClaimsLateCountersign{{}, claim->first, any_decision(claim->second)});
}

void OperationGenerator::ask() {
  const auto claim = any_claim();
  if (!claim) return;
  add(actor(claim->second.insurer(), Role::agent),
      contracts::ClaimsAsk{{}, claim->first, claim->second.next_decision, {}});
}

void OperationGenerator::report_missing() {
  const auto grant = any_grant();
  if (!grant) return request_bill();
  const auto claim = contracts::id_cast<ClaimId>(grant->second.basis.id);
  add(actor(grant->second.reader, Role::agent),
      contracts::ClaimsNotReceived{{}, claim, grant->first});
}

void OperationGenerator::challenge() {
  const auto claim = any_claim();
  if (!claim) return;
  add(actor(claim->second.reporter, Role::agent),
      contracts::ClaimsChallenge{{}, claim->first, any_decision(claim->second)});
}

void OperationGenerator::amend() {
  const auto claim = any_claim();
  if (!claim || prng_.chance_percent(70)) return;
  add(actor(claim->second.reporter, Role::agent),
      contracts::ClaimsAmendDischarge{{}, claim->second.encounter});
}

/// The next version of a bill: it keeps some invoices, and has new ones or those of other stays.
void OperationGenerator::amend_bill() {
  const auto claim = any_claim();
  const auto stay =
      claim ? contracts::find_encounter(chain_.state(), claim->second.encounter) : std::nullopt;
  if (!stay) return;
  contracts::ClaimsAmend content;
  content.encounter = claim->second.encounter;
  content.payload = stay->payload;
  ++content.payload.version;
  content.payload.commitment = draw_id<Commitment>(prng_);
  std::vector<InvoiceTag> tags;
  for (const InvoiceTag& tag : stay->invoices) {
    if (tags.size() < 60 && prng_.chance_percent(70)) tags.push_back(tag);
  }
  if (prng_.chance_percent(40)) tags.push_back(draw_id<InvoiceTag>(prng_));
  if (!left_out_.empty() && prng_.chance_percent(20)) tags.push_back(one_of(left_out_));
  make_set(tags);
  for (const InvoiceTag& tag : tags) content.invoices.push_back({tag, one_of(amounts_)});
  for (const InvoiceTag& tag : stay->invoices) {
    if (std::ranges::binary_search(tags, tag)) continue;
    if (left_out_.size() == kLeftOutMax) left_out_.erase(left_out_.begin());
    left_out_.push_back(tag);
  }
  content.first_month = stay->first_month;
  content.last_month = stay->last_month;
  content.subject_commitment = draw_id<Commitment>(prng_);
  contracts::Disclosure disclosure = disclose({});
  if (stay->care_subject) disclosure.care_subject = *stay->care_subject;
  content.record_list = contracts::commit_record_list(disclosure.list_salt, {});
  const auto policy = any<contracts::PolicyState>(keys::policy);
  if (policy && prng_.chance_percent(20)) {
    content.filings = {{policy->second.subject, contracts::enrolment_consent(policy->first)}};
  }
  disclosures_[content.encounter] = disclosure;
  content.disclosure = std::move(disclosure);
  content.vault = vault_of(stay->reporter);
  add_report(stay->reporter, content);
}

/// By either side, or by the regulator's officer. The month need not be over.
void OperationGenerator::settle_account() {
  const auto rows = chain_.state().scan(keys::accounts(), {}, 64);
  if (rows.empty()) return;
  const auto account = decode<contracts::AccountState>(one_of(rows).value).value();
  InstitutionId receiver = account.account.reporter;
  InstitutionId payer = account.account.insurer;
  if (prng_.chance_percent(30)) std::swap(receiver, payer);
  if (prng_.chance_percent(20)) receiver = world_.regulator;
  if (prng_.chance_percent(5)) payer = one_of(world_.institutions);
  contracts::AccountsSettle content{{}, account.account, account.sum, {}, std::nullopt};
  std::vector<Signature> signatures = {{Capacity::countersigner, actor(payer, Role::agent).signer}};
  if (prng_.chance_percent(70)) {
    const Actor employee = actor(receiver, Role::compliance);
    content.employee = originator(employee);
    signatures.push_back({Capacity::originator, employee.signer});
  }
  add(actor(receiver, Role::agent), content, signatures);
}

void OperationGenerator::sweep() {
  contracts::SystemSweep content;
  content.up_to = chain_.now();
  if (prng_.chance_percent(50)) content.count_max = static_cast<std::uint16_t>(prng_.between(1, 9));
  add(actor(one_of(world_.institutions), Role::agent), content);
}

}  // namespace baolian::sim
