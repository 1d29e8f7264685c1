#include "node/records/access/record_access.h"

#include <algorithm>
#include <chrono>

#include "contracts/calendar.h"
#include "contracts/claims/state.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "core/clock.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "ledger/evidence/evidence_facts.h"
#include "ledger/members.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::RecordRef;
using ledger::Role;

constexpr std::ptrdiff_t kEntriesAtOnce = 1'000;  // limit of a transaction
constexpr std::size_t kLogPage = 1'000;
/// An adjuster who previews a decision several times within this time looks at the bill once.
constexpr std::uint64_t kOneLookMs = 10'000;
constexpr std::uint64_t kNamedLookMs = 15 * 60'000;

/// Auditors and compliance officers may not read bills for the purpose of payment. Their question
/// is recorded in their name, and the node's program reads the bills for them.
bool is_overseer(const contracts::MemberState& member) {
  return !member.has(Role::claims_adjuster) &&
         (member.has(Role::compliance) || member.has(Role::auditor));
}

bool has_auditing_role(const contracts::MemberState& member) {
  return member.member.kind == ledger::MemberKind::person &&
         (member.has(Role::auditor) || member.has(Role::compliance) ||
          member.has(Role::audit_admin) || member.has(Role::data_officer) ||
          member.has(Role::lawful_access));
}

/// Those of the next block. Audit and the opening of records work on every protocol version.
contracts::Rules rules_of_next_block(const ledger::Chain& chain) {
  return {chain.epoch_at(chain.height().next()).protocol_version};
}

/// Leaves out who asked, if the chain cannot record that.
ledger::Operation read_operation(const ledger::Chain& chain, contracts::RecordsRead content,
                                 const RequestId& id) {
  if (!rules_of_next_block(chain).reads_name_asker) content.asked_by.reset();
  return contracts::make_operation(content, id);
}

/// Whether the contract records questions of this member (contracts/records/list.cpp).
bool may_ask_on_chain(const ledger::Chain& chain, const contracts::MemberState& member) {
  const contracts::Rules rules = rules_of_next_block(chain);
  if (has_auditing_role(member)) return rules.records_questions;
  const bool is_staff = member.member.kind == ledger::MemberKind::person &&
                        (member.has(Role::clinician) || member.has(Role::claims_adjuster));
  return rules.records_staff_questions && (is_staff || member.has(Role::gateway));
}

/// Errc::rejected with the text of the code, for callers that cannot return a denial.
Result<void> check_not_denied(const OperationOutcome& outcome) {
  const auto denied = contracts::find_event<contracts::Denied>(outcome.receipt);
  if (!denied) return ok();
  ledger::Receipt receipt;
  receipt.code = denied->code;
  return receipt_error(receipt);
}

Error destroyed_error(const ledger::Genesis& genesis, TimeMs erased_at, const std::string& by) {
  const std::uint32_t day = contracts::civil_day(erased_at, genesis.utc_offset_minutes);
  return fail(Errc::not_found, "the record was erased on " + contracts::civil_date_text(day) +
                                   " at the person's request, and " + by + " has destroyed it");
}

/// The gateway sends the operation, so it has signed an access of its own.
contracts::SignedBy signer_of_access(const NodeKeys& keys, const contracts::MemberState& member) {
  const bool is_gateway = member.member.signing_key == keys.member(key_name::kGateway).public_key();
  return is_gateway ? contracts::SignedBy::member : contracts::SignedBy::institution;
}

Result<RecordReading> reading_of(const RequestId& id, Result<std::vector<OperationOutcome>> sent) {
  if (!sent && sent.error().code == Errc::already_exists) {
    return fail(Errc::not_certified, "this request is being carried out; ask again shortly");
  }
  TRY(auto outcomes, std::move(sent));
  RecordReading out;
  out.outcome = std::move(outcomes.front());
  out.outcome.request_id = id;
  const ledger::Receipt& receipt = out.outcome.receipt;
  if (receipt.status != ledger::ReceiptStatus::applied) return receipt_error(receipt);
  out.denied = contracts::find_event<contracts::Denied>(receipt);
  return out;
}

}  // namespace

Result<void> RecordAccess::check_not_destroyed(const RecordRef& record) const {
  const auto state = contracts::find_record(parts_.chain.state(), record.record);
  if (!state || !state->is_erased() || !parts_.records.is_destroyed(record)) return ok();
  return destroyed_error(parts_.genesis, state->marks.erased_at, "this institution");
}

Result<void> RecordAccess::check_original_exists(const RecordId& record) const {
  const ledger::StateReader& state = parts_.chain.state();
  const auto row = contracts::find_record(state, record);
  if (!row || !row->is_erased()) return ok();
  const auto answer = contracts::find_erasure(state, record, row->custodian);
  if (!answer || !answer->is_destroyed()) return ok();
  return destroyed_error(parts_.genesis, row->marks.erased_at,
                         institution_name(state, row->custodian));
}

Result<void> RecordAccess::check_reviewable(const contracts::ClaimState& claim) const {
  const RecordId& bill = claim.payload.record;
  const auto answer = contracts::find_erasure(parts_.chain.state(), bill, claim.insurer());
  return answer && answer->is_destroyed() ? check_original_exists(bill) : ok();
}

Result<MemberId> RecordAccess::program() const {
  const auto agent =
      member_of_key(parts_.chain.state(), parts_.keys.member(key_name::kAgent).public_key());
  if (!agent) return fail(Errc::not_authorized, "the agent's key is no member of the chain");
  return agent->member.id;
}

/// The question itself stays here, so that it can be shown later (`baolian audit question`).
Result<ledger::Operation> RecordAccess::question_operation(const contracts::MemberState& member,
                                                           std::string question,
                                                           std::string about) const {
  const auto id = crypto::random_id<RequestId>();
  const KeptQuestion kept{{},
                          {{}, std::move(question), std::move(about), {}},
                          parts_.keys.salt_of("audit-question", id)};
  parts_.store.put(kAuditQuestions, commitment_of(kept), kept);
  contracts::RecordsList asked;
  asked.originator = {parts_.self, member.member.id, signer_of_access(parts_.keys, member)};
  asked.query = commitment_of(kept);
  return contracts::make_operation(asked, id);
}

Result<Height> RecordAccess::record_question(const contracts::MemberState& member,
                                             std::string question, std::string about) const {
  const bool may_act =
      contracts::may_act(contracts::standing_of(parts_.chain.state(), parts_.self));
  // The list of what the staff did stays readable for those who answer for it.
  if (!may_act && question != "audit staff") {
    return fail(Errc::not_authorized,
                "this institution was suspended or removed, so its members may not ask about "
                "persons");
  }
  const bool is_on_chain = may_act && may_ask_on_chain(parts_.chain, member);
  // The institution's auditors find all that the staff did in one list. An auditor who pages
  // through that list must reach its end.
  if (!is_on_chain || question != "audit staff") {
    TRY(parts_.staff_log.add({wall_clock(), member.member.id, question, about, {}, {}}));
  }
  if (!is_on_chain) return Height{0};
  TRY(ledger::Operation operation,
      question_operation(member, std::move(question), std::move(about)));
  TRY(const Outcomes outcomes, record(key_name::kGateway, {std::move(operation)}));
  return outcomes.front().height;
}

Result<Height> RecordAccess::record_letter(const contracts::MemberState& member,
                                           const ClaimId& id) const {
  const auto claim = contracts::find_claim(parts_.chain.state(), id);
  if (!claim) return fail(Errc::not_found, "the chain knows no such claim");
  Outcomes outcomes;
  if (claim->insurer() == parts_.self) {
    TRY(outcomes, record_readings(&member, /*by_program=*/true, {{id, claim->payload}},
                                  "letter about claim " + id.hex()));
  } else if (claim->reporter == parts_.self &&
             !contracts::is_erased(parts_.chain.state(), claim->payload.record)) {
    contracts::RecordsRead reading;
    reading.record = claim->payload;
    const bool is_asked = member.has(Role::clinician) || member.has(Role::data_officer);
    reading.purpose = is_asked ? contracts::Purpose::patrqt : contracts::Purpose::hpaymt;
    reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(claim->encounter)};
    reading.vault = parts_.vault_member;
    reading.originator = {parts_.self, member.member.id, signer_of_access(parts_.keys, member)};
    reading.mode = mode_of(member);
    TRY(outcomes, record(key_name::kGateway,
                         {contracts::make_operation(reading, crypto::random_id<RequestId>())}));
  } else {
    if (!may_ask_on_chain(parts_.chain, member)) return Height{0};
    // The counter makes its own entry in the staff log.
    TRY(ledger::Operation asked, question_operation(member, "letter deliver", id.hex()));
    TRY(outcomes, record(key_name::kGateway, {std::move(asked)}));
  }
  for (const OperationOutcome& outcome : outcomes) TRY(check_not_denied(outcome));
  return outcomes.back().height;
}

/// The last outcomes are those of `records`. That of the question may come before them.
Result<RecordAccess::Outcomes> RecordAccess::record_readings(
    const contracts::MemberState* person, bool by_program, const std::vector<ClaimRecord>& records,
    std::string_view question) const {
  std::vector<ledger::Operation> operations;
  const bool is_named = person != nullptr && has_auditing_role(*person);
  if (by_program && person != nullptr && may_ask_on_chain(parts_.chain, *person)) {
    TRY(ledger::Operation asked, question_operation(*person, "claims", std::string(question)));
    operations.push_back(std::move(asked));
  }
  // Before protocol version 3 the chain takes questions only from persons. An adjuster reads claims
  // all day, which the list of accesses shows.
  if (by_program && person != nullptr &&
      (is_named || person->member.kind == ledger::MemberKind::system)) {
    TRY(parts_.staff_log.add(
        {wall_clock(), person->member.id, "claim read", std::string(question), {}, {}}));
  }
  contracts::RecordsRead reading;
  reading.purpose = contracts::Purpose::hpaymt;
  reading.vault = parts_.vault_member;
  if (by_program) {
    TRY(const MemberId agent, program());
    reading.originator = {parts_.self, agent, contracts::SignedBy::member};
    reading.mode = contracts::ReadMode::automatic;
    if (person != nullptr) reading.asked_by = person->member.id;
    reading.trigger = person == nullptr ? contracts::Trigger::claim_filed
                      : is_named        ? contracts::Trigger::audit
                                        : contracts::Trigger::person_action;
  } else {
    reading.originator = {parts_.self, person->member.id, contracts::SignedBy::institution};
    reading.mode = mode_of(*person);
  }
  // The ids tie the readings to the question, so that evidence can name who asked.
  const RequestId first =
      operations.empty() ? crypto::random_id<RequestId>() : operations.front().request_id;
  std::uint32_t number = 0;
  for (const ClaimRecord& one : records) {
    reading.record = one.record;
    reading.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(one.claim)};
    operations.push_back(
        read_operation(parts_.chain, reading, ledger::reading_request_id(first, ++number)));
  }
  return record(by_program ? key_name::kAgent : key_name::kGateway, std::move(operations));
}

/// Submits all entries and returns their certified outcomes in order. Returns: Errc::rejected if
/// the chain rejected one.
Result<RecordAccess::Outcomes> RecordAccess::record(std::string_view sender,
                                                    std::vector<ledger::Operation> entries) const {
  Outcomes out;
  for (auto next = entries.begin(); next != entries.end();) {
    const auto end = next + std::min(entries.end() - next, kEntriesAtOnce);
    TRY(Outcomes outcomes, parts_.submitter.submit_and_wait(
                               parts_.keys.member(sender),
                               {std::make_move_iterator(next), std::make_move_iterator(end)}));
    std::move(outcomes.begin(), outcomes.end(), std::back_inserter(out));
    next = end;
  }
  for (const auto& outcome : out) {
    if (outcome.receipt.status != ledger::ReceiptStatus::applied) {
      return receipt_error(outcome.receipt);
    }
  }
  return out;
}

Result<crypto::Secret> RecordAccess::decrypt(const RecordRef& record,
                                             const vault::CertifiedOperation& access) const {
  const ledger::Chain& chain = parts_.chain;
  const auto facts = record_facts(chain.state(), record);
  if (!facts) return fail(Errc::not_found, "the record is not on the chain");
  if (facts->record.is_erased()) TRY(check_not_destroyed(record));
  return parts_.records.open(record, facts->version.commitment,
                             {access, parts_.self, trust_root(chain)});
}

bool RecordAccess::records_denials() const {
  return rules_of_next_block(parts_.chain).records_denials;
}

Result<RecordReading> RecordAccess::read(const contracts::RecordsRead& content,
                                         const RequestId& id) const {
  return reading_of(id,
                    parts_.submitter.submit_and_wait(parts_.keys.member(key_name::kGateway),
                                                     {read_operation(parts_.chain, content, id)}));
}

void RecordAccess::read(const contracts::RecordsRead& content, const RequestId& id,
                        std::function<void(Result<RecordReading>)> done) const {
  parts_.submitter.submit(parts_.keys.member(key_name::kGateway),
                          {read_operation(parts_.chain, content, id)},
                          [id, done = std::move(done)](Result<std::vector<OperationOutcome>> sent) {
                            done(reading_of(id, std::move(sent)));
                          });
}

Result<crypto::Secret> RecordAccess::open_read(const RecordRef& record,
                                               const OperationOutcome& read) const {
  TRY(const vault::CertifiedOperation access,
      certified_operation(parts_.chain, read.height, read.leaf));
  return decrypt(record, access);
}

Result<crypto::Secret> RecordAccess::open_received(const GrantId& grant, const RecordRef& record,
                                                   TimeMs granted_at) const {
  const ledger::LogId log{ledger::LogKind::reads_of_record,
                          contracts::id_cast<Hash>(record.record)};
  const auto entries = parts_.chain.log_entries(log, granted_at, TimeMs{UINT64_MAX}, 0, kLogPage);
  for (const auto& [index, entry] : entries) {
    const auto leaves = parts_.chain.shared_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) continue;
    const auto receipt = decode<ledger::Receipt>((*leaves)[entry.operation].receipt);
    const auto received =
        receipt ? contracts::find_event<contracts::Received>(*receipt) : std::nullopt;
    if (!received || received->grant != grant) continue;
    TRY(const vault::CertifiedOperation access,
        certified_operation(parts_.chain, entry.height, entry.operation));
    return decrypt(record, access);
  }
  return fail(Errc::not_certified, "the chain has no receipt of this delivery yet");
}

std::optional<std::uint16_t> RecordAccess::open_decision(const ClaimId& claim) const {
  const auto state = contracts::find_claim(parts_.chain.state(), claim);
  if (!state || !contracts::is_decidable(state->phase)) return std::nullopt;
  return state->next_decision;
}

RecordAccess::Accesses RecordAccess::kept_accesses(const ClaimId& claim, const MemberId& member,
                                                   std::uint16_t decision, TimeMs since) const {
  const std::lock_guard lock(mutex_);
  Accesses out;
  for (auto it = kept_.lower_bound(AccessKey{claim, {}, {}});
       it != kept_.end() && it->first.claim == claim; ++it) {
    const bool is_usable = it->first.member == member && it->second.decision == decision &&
                           it->second.operation.header.timestamp >= since;
    if (is_usable) out.emplace(it->first.record, it->second.operation);
  }
  return out;
}

Height RecordAccess::access_height(const ClaimId& claim, const MemberId& member) const {
  Height out;
  const std::lock_guard lock(mutex_);
  for (auto it = kept_.lower_bound(AccessKey{claim, {}, {}});
       it != kept_.end() && it->first.claim == claim; ++it) {
    if (it->first.member == member) out = std::max(out, it->second.operation.header.height);
  }
  return out;
}

void RecordAccess::keep(const ClaimId& claim, const MemberId& member, std::uint16_t decision,
                        const Accesses& accesses) {
  const std::lock_guard lock(mutex_);
  for (const auto& [record, operation] : accesses) {
    kept_.insert_or_assign(AccessKey{claim, record, member}, KeptAccess{decision, operation});
  }
  if (kept_.size() < forget_at_) return;
  std::erase_if(kept_, [&](const auto& one) {
    return one.first.claim != claim && open_decision(one.first.claim) != one.second.decision;
  });
  forget_at_ = std::max<std::size_t>(1'024, 2 * kept_.size());
}

/// Records an access to each of these records and adds its proof to `accesses`.
Result<void> RecordAccess::record_claim(const ClaimId& claim, const std::vector<RecordRef>& records,
                                        const contracts::MemberState* person,
                                        Accesses& accesses) const {
  std::vector<ClaimRecord> named;
  for (const RecordRef& record : records) named.push_back({claim, record});
  const bool by_program = person == nullptr || is_overseer(*person);
  TRY(const Outcomes outcomes,
      record_readings(person, by_program, named, "bill of claim " + claim.hex()));
  const std::size_t begin = outcomes.size() - records.size();
  for (std::size_t i = 0; i < records.size(); ++i) {
    const OperationOutcome& outcome = outcomes[begin + i];
    TRY(check_not_denied(outcome));
    TRY(vault::CertifiedOperation access,
        certified_operation(parts_.chain, outcome.height, outcome.leaf));
    accesses.insert_or_assign(records[i], std::move(access));
  }
  return ok();
}

/// Secret, so that no client can use it for another access.
RequestId RecordAccess::first_reading_id(const ClaimId& claim, const RecordRef& bill) const {
  const Hash both = crypto::hash_in_domain("step", {claim.view(), encode(bill)});
  const Salt secret = parts_.keys.salt_of("first-reading", RequestId::from_prefix(both));
  return RequestId::from_prefix(secret);
}

std::optional<ledger::Operation> RecordAccess::first_reading(const ClaimId& claim,
                                                             const RecordRef& bill) const {
  const RequestId id = first_reading_id(claim, bill);
  const auto earlier = parts_.submitter.outcome_of(id);
  const auto agent = program();
  if (!agent || earlier || earlier.error().code != Errc::not_found) return std::nullopt;
  contracts::RecordsRead reading;
  reading.record = bill;
  reading.purpose = contracts::Purpose::hpaymt;
  reading.basis = {contracts::BasisKind::claim, contracts::id_cast<Hash>(claim)};
  reading.vault = parts_.vault_member;
  reading.originator = {parts_.self, *agent, contracts::SignedBy::member};
  reading.mode = contracts::ReadMode::automatic;
  reading.trigger = contracts::Trigger::claim_filed;
  return contracts::make_operation(reading, id);
}

/// An entry must show when the bill was opened, so an old one is not taken.
void RecordAccess::keep_first_reading(const ClaimId& claim, const RecordRef& bill,
                                      const MemberId& agent) {
  constexpr std::uint64_t kFreshMs = 10 * 60'000;
  const RequestId id = first_reading_id(claim, bill);
  // The state shows the opened claim a moment before its block is certified.
  const auto is_known = [&] {
    const auto sent = parts_.submitter.outcome_of(id);
    return sent || sent.error().code != Errc::not_certified;
  };
  parts_.submitter.wait_until(is_known, std::chrono::steady_clock::now() + std::chrono::seconds(5));
  const auto outcome = parts_.submitter.outcome_of(id);
  if (!outcome || !contracts::find_event<contracts::RecordWasRead>(outcome->receipt)) return;
  if (outcome->block_time + kFreshMs < wall_clock()) return;
  const auto access = certified_operation(parts_.chain, outcome->height, outcome->leaf);
  if (access) keep(claim, agent, 1, {{bill, *access}});
}

contracts::ReadMode mode_of(const contracts::MemberState& member) {
  return member.member.kind == ledger::MemberKind::system ? contracts::ReadMode::automatic
                                                          : contracts::ReadMode::human;
}

TimeMs end_of(const contracts::ConsentState& consent) {
  const bool is_revoked = consent.revoked_at != TimeMs{};
  return is_revoked ? std::min(consent.revoked_at, consent.terms.to) : consent.terms.to;
}

/// The first time after the end of the claim's consent; zero if it has not ended. A look after the
/// end has its own entry.
TimeMs RecordAccess::consent_end(const ClaimId& id, TimeMs now) const {
  const auto claim = contracts::find_claim(parts_.chain.state(), id);
  const auto consent = claim ? contracts::find_consent(parts_.chain.state(), claim->consent)
                             : std::optional<contracts::ConsentState>();
  if (!consent) return {};
  const TimeMs end = end_of(*consent);
  return end <= now ? end + 1 : TimeMs{};
}

Result<std::vector<crypto::Secret>> RecordAccess::open_claim(const ClaimId& claim,
                                                             const std::vector<RecordRef>& records,
                                                             const contracts::MemberState* person,
                                                             Height look) {
  for (const RecordRef& record : records) {
    if (!parts_.records.contains(record)) {
      TRY(check_not_destroyed(record));
      return fail(Errc::not_found, "a record of the claim has not been received yet");
    }
  }
  TRY(const MemberId agent, program());
  const MemberId reader = person == nullptr ? agent : person->member.id;
  const TimeMs now = parts_.chain.header(parts_.chain.height())->timestamp;
  // Block time stops while the chain is idle, so the long look ends by the node's clock.
  const bool goes_on = look.value != 0 && look == access_height(claim, reader);
  const TimeMs begun{goes_on ? std::max(now, wall_clock()).value - kNamedLookMs
                             : now.value - std::min(now.value, kOneLookMs)};
  // Auditors ask about days, so each day needs its own entry.
  const std::int16_t zone = parts_.genesis.utc_offset_minutes;
  const TimeMs midnight =
      contracts::start_of_day(contracts::civil_day(std::max(now, wall_clock()), zone), zone);
  const TimeMs since =
      person == nullptr ? TimeMs{} : std::max({consent_end(claim, now), begun, midnight});
  // Decisions are numbered from 1, so 0 means that no access may be reused. Each question of an
  // auditor is recorded.
  const bool may_reuse = person == nullptr || !is_overseer(*person);
  const std::uint16_t decision = may_reuse ? open_decision(claim).value_or(0) : 0;
  if (person == nullptr && decision == 1 && records.size() == 1) {
    keep_first_reading(claim, records.front(), agent);
  }
  Accesses accesses = decision != 0 ? kept_accesses(claim, reader, decision, since) : Accesses{};
  std::vector<RecordRef> unrecorded;
  std::copy_if(records.begin(), records.end(), std::back_inserter(unrecorded),
               [&](const RecordRef& record) { return !accesses.contains(record); });
  if (!unrecorded.empty()) {
    TRY(record_claim(claim, unrecorded, person, accesses));
    if (decision != 0 || (person != nullptr && may_reuse)) keep(claim, reader, decision, accesses);
  }
  std::vector<crypto::Secret> out;
  for (const RecordRef& record : records) {
    TRY(crypto::Secret plain, decrypt(record, accesses.at(record)));
    out.push_back(std::move(plain));
  }
  return out;
}

Result<ClaimView> RecordAccess::view_claims(const contracts::MemberState& person,
                                            const std::vector<ClaimId>& claims,
                                            std::string_view question) const {
  std::vector<ClaimRecord> records;
  for (const ClaimId& id : claims) {
    const auto claim = contracts::find_claim(parts_.chain.state(), id);
    if (!claim) return fail(Errc::not_found, "a claim is not on the chain");
    records.push_back({id, claim->payload});
  }
  TRY(const Outcomes outcomes, record_readings(&person, is_overseer(person), records, question));
  return view_of(records, outcomes);
}

Result<ClaimView> RecordAccess::view_payouts(const contracts::MemberState& person,
                                             const std::map<ClaimId, RecordRef>& bills) const {
  std::vector<ClaimRecord> records;
  std::vector<ledger::Operation> own_bills;
  contracts::RecordsRead reading;
  reading.purpose = contracts::Purpose::hoperat;
  reading.vault = parts_.vault_member;
  reading.originator = {parts_.self, person.member.id, signer_of_access(parts_.keys, person)};
  reading.mode = mode_of(person);
  const bool is_adjuster = person.has(Role::claims_adjuster);
  // Only its claim opens an erased bill, and the account needs all bills.
  const bool has_erased = std::ranges::any_of(bills, [&](const auto& one) {
    const auto& [id, bill] = one;
    return contracts::is_erased(parts_.chain.state(), bill.record);
  });
  const auto list = crypto::random_id<RequestId>();  // by which the rules on staff know a list
  std::uint32_t number = 0;
  for (const auto& [id, bill] : bills) {
    const auto claim = contracts::find_claim(parts_.chain.state(), id);
    if (!claim) return fail(Errc::not_found, "a claim is not on the chain");
    records.push_back({id, bill});
    if (claim->reporter != parts_.self || is_adjuster || has_erased) continue;
    reading.record = bill;
    reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(claim->encounter)};
    own_bills.push_back(
        contracts::make_operation(reading, ledger::reading_request_id(list, ++number)));
  }
  // Only an adjuster's role serves the purpose of a claim. For others the node's program reads.
  TRY(const Outcomes outcomes,
      own_bills.empty() ? record_readings(&person, !is_adjuster, records, "payouts of an account")
                        : record(key_name::kGateway, std::move(own_bills)));
  return view_of(records, outcomes);
}

ClaimView RecordAccess::view_of(const std::vector<ClaimRecord>& records, const Outcomes& outcomes) {
  const std::size_t begin = outcomes.size() - records.size();
  ClaimView out;
  if (!outcomes.empty()) out.height = outcomes.back().height;
  for (std::size_t i = 0; i < records.size(); ++i) {
    const auto denied = contracts::find_event<contracts::Denied>(outcomes[begin + i].receipt);
    if (denied) out.denied.emplace(records[i].claim, denied->code);
  }
  return out;
}

}  // namespace baolian::node
