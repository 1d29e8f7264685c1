#include "node/erasure/bill_remains.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "contracts/adjudication/bill.h"
#include "contracts/calendar.h"
#include "crypto/random.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/claims/hospital/inbox/inbox_store.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/tables/bill_risk.h"
#include "node/runtime/tables/destruction_tables.h"

namespace baolian::node {
namespace {

Result<crypto::Secret> read_for_destruction(const Services& services,
                                            const contracts::RecordRef& bill) {
  const auto agent = member_of_key(services.state(), services.agent_key().public_key());
  const auto facts = record_facts(services.state(), bill);
  if (!agent || !facts)
    return fail(Errc::not_authorized, "the agent's key is no member of the chain");
  // Otherwise each attempt with a damaged file would add an access to the person's list.
  TRY(services.records.check(bill, facts->version.commitment));
  contracts::RecordsRead reading;
  reading.record = bill;
  reading.purpose = contracts::Purpose::hoperat;
  reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(bill.record)};
  reading.mode = contracts::ReadMode::automatic;
  reading.trigger = contracts::Trigger::scheduled;
  reading.originator = {services.self, agent->member.id, contracts::SignedBy::member};
  reading.vault = services.vault_member;
  TRY(const auto outcomes,
      services.submitter.submit_and_wait(
          services.agent_key(),
          {contracts::make_operation(reading, crypto::random_id<RequestId>())}));
  const OperationOutcome& outcome = outcomes.front();
  if (outcome.receipt.status != ledger::ReceiptStatus::applied)
    return receipt_error(outcome.receipt);
  return services.access.open_read(bill, outcome);
}

/// Keys of kDecisions, among them all of this claim. The state names only payable decisions, so
/// without the blocks of another one each row must be read.
Result<std::vector<Hash>> decision_rows_of(const Services& services, const ClaimId& id,
                                           const contracts::ClaimState& claim) {
  std::vector<Commitment> commitments;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto payable = contracts::find_decision(services.state(), id, number);
    if (payable) commitments.push_back(payable->decision);
  }
  if (commitments.size() + 1 < claim.next_decision) {
    const auto posted = decisions_of(services.chain, id);
    if (!posted || posted->size() + 1 < claim.next_decision)
      return services.store.keys(kDecisions, std::nullopt, LocalStore::kAllRows);
    commitments.clear();
    for (const PostedDecision& one : *posted) commitments.push_back(one.content.decision);
  }
  TRY(const auto keys, services.store.keys_of(kDecisionsByCommitment, commitments));
  std::vector<Hash> out;
  out.reserve(keys.size());
  for (const auto& key : keys) out.push_back(key.second);
  return out;
}

Result<void> clear_claim_texts(const Services& services, const ClaimId& id,
                               const contracts::ClaimState& claim, TimeMs erased_at,
                               TimeMs destroyed_at, Changes& changes) {
  const std::string day = contracts::civil_date_text(
      contracts::civil_day(erased_at, services.genesis.utc_offset_minutes));
  const std::string zh = "本案账单已于 " + day + " 依申请删除，原文已随账单销毁。\n";
  const std::string en = "The bill was erased on " + day +
                         " at the person's request. This text was destroyed with it.\n";
  const auto is_later = [&](std::uint16_t number) {
    const auto decided = contracts::find_decision(services.state(), id, number);
    return decided && decided->decided_at > destroyed_at;
  };
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    for (const auto& table : {kWaitingLetters, kGivenLetters}) {
      TRY(std::optional<Letter> letter, services.store.get(table, decision_id(id, number)));
      if (!letter || is_later(number)) continue;
      letter->text_zh = zh;
      letter->text_en = en;
      changes.put(table, decision_id(id, number), *letter);
    }
  }
  TRY(const std::vector<Hash> rows, decision_rows_of(services, id, claim));
  for (const Hash& key : rows) {
    TRY(std::optional<KeptDecision> kept, services.store.get(kDecisions, key));
    if (!kept || kept->explanation_zh.empty()) continue;
    TRY(const auto content, decode<contracts::ClaimsDecide>(kept->file.content));
    if (content.claim != id || is_later(content.number)) continue;
    kept->explanation_zh = zh;
    kept->explanation_en = en;
    changes.put(kDecisions, key, *kept);
  }
  return ok();
}

/// Until the erasure, the hospital's system may have sent this bill under any number.
Result<void> clear_drafts(const Services& services, const EncounterId& stay, TimeMs erased_at,
                          Changes& changes) {
  const auto person = ClaimantIndex(services.store).find(stay);
  if (!person) return ok();
  TRY(forget_unreported_bills(services, *person, erased_at, changes, /*keeps_cancellations=*/true));
  return ok();
}

/// From when on all programs note their reports; nullopt if this node lacks that block.
std::optional<TimeMs> reports_noted_since(const ledger::Chain& chain) {
  for (Epoch number; const auto epoch = chain.epoch(number); number = number.next()) {
    if (!contracts::Rules{epoch->protocol_version}.has_erasure) continue;
    if (number == Epoch{}) return TimeMs{};
    const auto header = chain.header(epoch->first_height);
    return header ? std::optional(header->timestamp) : std::nullopt;
  }
  return std::nullopt;
}

/// Adds the files of the stay's reports that the chain has not accepted, and never will.
Result<void> add_unaccepted_reports(const Services& services, const RecordId& id,
                                    BillSources& out) {
  TRY(const auto stay, services.store.get(kStaysOfRecords, id));
  if (!stay) return ok();
  const auto reported = contracts::find_encounter(services.state(), *stay);
  // A stay that was taken back takes a new report. One with another bill may be another person's.
  const bool is_closed = reported && reported->payload.record == id;
  TRY(const auto rows, services.store.scan_of(kSealedReports, *stay));
  bool has_first_report = false;
  for (const auto& [key, bill] : rows) {
    const auto& [source, list] = key.second;
    if (bill.record == id) {
      has_first_report = has_first_report || bill.version == 1;
    } else if (contracts::find_record(services.state(), bill.record)) {
      continue;  // it has an erasure of its own
    } else if (is_closed || services.records.is_destroyed(bill)) {
      out.documents.push_back(bill);
    } else {
      out.may_lack_reports = true;
      continue;
    }
    out.lists.push_back(list);
    if (!contracts::find_record(services.state(), source)) out.documents.push_back({source, 1});
  }
  // No report of a stay is older than its admission.
  TRY(const auto times,
      services.store.get(kStayTimes, reported ? reported->record_list : Commitment{}));
  const auto noted_since = reports_noted_since(services.chain);
  const bool are_all_noted = noted_since && *noted_since <= (times ? times->admitted : TimeMs{});
  if (!has_first_report || !are_all_noted) out.may_lack_reports = true;
  return ok();
}

}  // namespace

Result<BillSources> read_bill_sources(const Services& services, const UnfiledEncounters& stays,
                                      const RecordId& id, const contracts::RecordState& record) {
  BillSources out;
  if (record.custodian != services.self || record.record_class != contracts::RecordClass::bill ||
      is_paper_of_claim(services, {id, 1})) {
    return out;
  }
  const auto add = [&](const Salt& salt, const std::vector<contracts::RecordRef>& documents) {
    out.lists.push_back(contracts::commit_record_list(salt, documents));
    for (const contracts::RecordRef& one : documents) {
      if (!contracts::find_record(services.state(), one.record)) out.documents.push_back(one);
    }
  };
  TRY(add_unaccepted_reports(services, id, out));
  const auto stay = stay_of_bill(services, id);
  if (const auto reported =
          stay ? contracts::find_encounter(services.state(), *stay) : std::nullopt) {
    if (const auto entry = stays.waiting(reported->record_list))
      add(entry->list_salt, entry->records);
  }
  for (contracts::RecordRef one{id, 1}; one.version <= record.newest_version; ++one.version) {
    place_bill(services, one);
    if (!services.records.contains(one)) continue;
    TRY(const crypto::Secret plain, read_for_destruction(services, one));
    const auto bill = contracts::decode_bill(plain.view());
    if (!bill && stay) return bill.error();  // without a stay it is a paper in the class of bills
    if (bill) add(bill->openings.record_list_salt, bill->records);
  }
  return out;
}

Result<YoungReports> destroy_expired_reports(const Services& services, UnfiledEncounters& stays) {
  constexpr std::size_t kReportsAtOnce = 1000;
  // Only the call that sealed a report signs it: a file that is sent again is sealed again.
  constexpr std::uint64_t kReportLifeMs = 2 * kLapseDayMs;
  // The time is read first, so that the state is not older than it.
  const TimeMs now = deletion_time(services.chain, services.clock());
  YoungReports out;
  for (std::optional<std::pair<TimeMs, Commitment>> after;
       !services.reconciler.stopping().load();) {
    TRY(const auto page, services.store.scan(kUncheckedReports, after, kReportsAtOnce));
    if (page.empty()) return out;
    after = page.back().key;
    Changes checked;
    for (const auto& [key, report] : page) {
      const auto& [sealed_at, list] = key;
      const auto accepted = record_facts(services.state(), report.bill);
      if (!accepted || accepted->version.commitment != report.commitment) {
        if (now <= sealed_at + kReportLifeMs &&
            !services.records.is_destroyed({report.source, 1})) {
          out.oldest = std::min(out.oldest, sealed_at);
          out.persons.insert(report.person);
          continue;
        }
        if (!contracts::find_record(services.state(), report.source))
          TRY(services.records.destroy({report.source, 1}));
        // A correction gets its file only when the chain has accepted it.
        if (report.bill.version == 1 && !accepted) TRY(services.records.destroy(report.bill));
        TRY(forget_patient_name(services, report.bill.record, report.commitment, checked));
        checked.erase(kUnplacedBills, {report.bill.record, report.commitment});
        if (const auto waiting = stays.waiting(list)) stays.forget(*waiting);
      }
      checked.erase(kUncheckedReports, key);
    }
    if (checked.size() > 0) services.store.commit(std::move(checked));
  }
  return fail(Errc::busy, "the node stops");
}

Result<bool> destroy_repeated_reports(const Services& services, UnfiledEncounters& stays,
                                      const RecordId& id, const contracts::RecordState& record) {
  if (record.custodian != services.self || record.record_class != contracts::RecordClass::bill)
    return true;
  TRY(const YoungReports left, destroy_expired_reports(services, stays));
  TRY(const auto stay, services.store.get(kStaysOfRecords, id));
  const ClaimantIndex claimants(services.store);
  const auto person = stay ? claimants.get(*stay) : claimants.get(id);
  // Until the erasure, a clerk may have sent this bill under any number of stay and person.
  return left.persons.empty() ||
         (record.marks.erased_at < left.oldest && person && !left.persons.contains(*person));
}

Result<void> clear_bill_rows(const Services& services, const RecordId& id, TimeMs erased_at,
                             TimeMs destroyed_at, Changes& changes) {
  TRY(const auto unplaced, services.store.keys_of(kUnplacedBills, {id}));
  for (const auto& key : unplaced) changes.erase(kUnplacedBills, key);
  if (const auto stay = stay_of_bill(services, id)) {
    const auto reported = contracts::find_encounter(services.state(), *stay);
    if (reported) changes.erase(kFiledStays, {day_of_lapse(reported->lapses_at), *stay});
    TRY(clear_drafts(services, *stay, erased_at, changes));
  }
  for (const ClaimId& claim_id : claims_of_record(services, id)) {
    const auto claim = contracts::find_claim(services.state(), claim_id);
    if (!claim || claim->payload.record != id || claim->insurer() != services.self) continue;
    changes.erase(kComparedBills, claim_id);
    changes.erase(kScreenedBills, claim->encounter);
    TRY(clear_claim_texts(services, claim_id, *claim, erased_at, destroyed_at, changes));
  }
  return ok();
}

}  // namespace baolian::node
