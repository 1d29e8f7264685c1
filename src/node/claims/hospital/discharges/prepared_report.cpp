/// DischargeReporter: seals one bill and makes the operations that report it.
#include "node/claims/hospital/discharges/prepared_report.h"

#include <algorithm>
#include <ranges>

#include "claims/self_pay.h"
#include "contracts/adjudication/report_check.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "crypto/random.h"
#include "formats/fhir/money.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/destruction_tables.h"
#include "node/runtime/tables/office_tables.h"
#include "vault/envelope.h"

namespace baolian::node {
namespace {

using contracts::RecordRef;

Result<std::vector<contracts::InvoiceLine>> invoice_lines(const Services& services,
                                                          const std::vector<InvoiceTag>& tags,
                                                          contracts::ClaimPayload& payload) {
  std::vector<contracts::InvoiceLine> lines;
  SumOpenings balances;
  for (std::size_t i = 0; i < payload.invoices.size(); ++i) {
    // If the total of a bill is unknown or inconsistent, the payable balance is 0. The problems of
    // the report name the reason.
    auto balance = contracts::initial_balance(payload.invoices[i]);
    const contracts::BalanceOpening opening{balance ? *balance : 0, crypto::new_blinding()};
    TRY(const GroupElement commitment, crypto::pedersen_commit(opening.amount, opening.blinding));
    lines.push_back({tags[i], commitment});
    balances.sums.push_back({commitment, opening});
    payload.openings.balances.push_back(opening);
  }
  std::sort(lines.begin(), lines.end());
  // This node countersigns payouts later and then needs the openings of these balances.
  Changes changes;
  put_openings(changes, balances);
  services.store.commit_later(std::move(changes));  // seal() syncs
  return lines;
}

Result<contracts::ClaimsReport> unsealed_report(const Services& services, const EncounterTag& stay,
                                                const std::vector<InvoiceTag>& tags,
                                                contracts::ClaimPayload& payload) {
  contracts::ClaimsReport out;
  out.kind = payload.details.kind;
  out.encounter = stay;
  out.first_month = static_cast<std::uint16_t>(contracts::civil_month(payload.admitted_day));
  out.last_month = static_cast<std::uint16_t>(contracts::civil_month(payload.discharged_day));
  TRY(out.invoices, invoice_lines(services, tags, payload));
  return out;
}

/// A clerk can take the refund for the patient's part alone.
void note_partial_refund(const Services& services, const BillTotals& totals, std::string& note) {
  if (totals.versions.size() < 2 || regions::is_checked_elsewhere(services, totals.number)) return;
  const claims::BillVersion& now = totals.versions.back();
  const std::uint64_t before = totals.versions[totals.versions.size() - 2].open;
  const std::uint64_t refund = now.refund.value_or(0);
  if (refund == 0 || now.is_of_other_person || before <= now.open + refund) return;
  const std::string rest = fhir::format_money(
      before - now.open - refund, services.genesis.minor_digits, services.genesis.currency);
  add_to_message(note, "WARNING: the refund is " + rest +
                           " below the fall of the bill, so that much counts as never paid. A "
                           "refund includes the insurers' part. If the patient did pay it, "
                           "correct the amount collected with 'baolian counter leave --paid'");
}

/// A reversal keeps the mark. Durable with the next LocalStore::commit().
void note_visit(const Services& services, const EncounterId& stay,
                const contracts::ClaimPayload& bill) {
  const bool is_visit = bill.kind() == contracts::BillKind::outpatient;
  if (bill.invoices.empty() || is_visit == services.store.has(kOrdinaryVisits, stay)) return;
  Changes changes;
  is_visit ? changes.put(kOrdinaryVisits, stay, Mark()) : changes.erase(kOrdinaryVisits, stay);
  services.store.commit_later(std::move(changes));
}

}  // namespace

/// The source bundle and the bill are two records. The report registers the bill. `amended`: the
/// stay, if this is its next version.
Result<void> DischargeReporter::seal(fhir::Discharge& discharge,
                                     const contracts::EncounterState* amended,
                                     Prepared& out) const {
  contracts::ClaimPayload& payload = discharge.payload;
  contracts::ClaimsReport& report = out.report;
  const RecordRef bundle{crypto::random_id<RecordId>(), 1};
  TRY(vault::SealedRecord sealed_bundle,
      vault::seal_record(bundle, as_bytes(discharge.source_bundle)));
  out.stay.list_salt = crypto::new_salt();
  out.stay.records = {bundle};
  out.stay.record_commitments = {sealed_bundle.commitment};

  TRY(contracts::SubjectId care,
      services_.pseudonyms.known(out.stay.person).visit(out.stay.admitted_day));
  services_.pseudonyms.remember(care, out.stay.person, /*is_synced=*/false);
  if (amended != nullptr) care = amended->care_subject.value_or(care);
  payload.openings.subject = {care, crypto::new_salt()};
  payload.openings.record_list_salt = out.stay.list_salt;
  payload.records = out.stay.records;
  if (!payload.details.settlement_number.empty())
    payload.details.settlement_salt = crypto::new_salt();
  report.subject_commitment =
      crypto::commit(crypto::domain::kSubject, payload.openings.subject.salt, encode(care));
  report.record_list = out.stay.list();

  Bytes plain = contracts::encode_bill(payload);
  const RecordRef bill = amended != nullptr
                             ? RecordRef{amended->payload.record, amended->payload.version + 1}
                             : RecordRef{crypto::random_id<RecordId>(), 1};
  auto sealed = vault::seal_record(bill, plain);
  crypto::wipe(plain);
  if (!sealed) return std::move(sealed).error();
  report.payload = {bill.record, bill.version, kPayloadLevel, sealed->commitment};
  report.vault = services_.vault_member;
  // If the chain refuses the report, only these rows lead an erasure to the files.
  Changes notes;
  notes.put(kSealedReports, {out.stay.encounter, {bundle.record, report.record_list}}, bill);
  // A transaction's life counts from the newest block if this node's clock is behind.
  const TimeMs now =
      std::max(services_.clock(), deletion_time(services_.chain, TimeMs{UINT64_MAX}));
  notes.put(kUncheckedReports, {now, report.record_list},
            UncheckedReport{{}, bill, sealed->commitment, bundle.record, out.stay.person});
  keep_patient_name(services_, out.stay.encounter, bill, sealed->commitment,
                    {{}, out.stay.person, discharge.patient_name}, notes);
  services_.store.commit_later(std::move(notes));
  out.records.push_back(std::move(sealed_bundle));
  amended == nullptr ? out.records.push_back(*std::move(sealed))
                     : keep_unplaced(services_, *sealed);
  return ok();
}

/// Makes the rows of prepared reports durable, and then their files. None is sent after an error.
void DischargeReporter::store_prepared(const std::vector<Open*>& reports) const {
  std::vector<vault::SealedRecord> records;
  for (Open* one : reports)
    records.append_range(std::exchange(one->prepared.records, {}) | std::views::as_rvalue);
  if (records.empty()) return;
  services_.store.commit({});
  const Result<void> stored = services_.records.put(records);
  if (stored) return;
  for (Open* one : reports) {
    stores_.stays.forget(one->prepared.stay);
    one->is_settled = true;
    one->error = stored.error();
  }
}

Result<void> DischargeReporter::add_filings(const contracts::EncounterState* amended,
                                            Prepared& out) const {
  contracts::ClaimsReport& report = out.report;
  if (!report.invoices.empty()) report.filings = filings_.find(out.stay).filings;
  const bool was_filed = amended != nullptr && amended->care_subject;
  if (report.filings.empty() && !was_filed) return ok();
  TRY(report.disclosure, filings_.disclose(out.stay));
  if (was_filed) report.disclosure->care_subject = *amended->care_subject;
  out.operations = filings_.registrations(out.stay);
  return ok();
}

/// With a bureau's signature if it gives one. The bill is reported in any case.
void DischargeReporter::add_report(const contracts::ClaimPayload& bill, bool is_amendment,
                                   Prepared& out) const {
  const auto operation_of = [&](const contracts::ClaimsReport& report) {
    const auto id = crypto::random_id<RequestId>();
    return is_amendment ? contracts::make_operation(as_amendment(report, out.stay.encounter), id)
                        : contracts::make_operation(report, id);
  };
  out.operations.push_back(operation_of(out.report));
  if (!confirm_ || bill.details.settlement_number.empty() || bill.invoices.empty()) return;
  const contracts::PublicSettlement settlement = contracts::public_settlement(bill);
  contracts::ClaimsReport confirmed = out.report;
  confirmed.settlement = contracts::commit_settlement(bill.details.settlement_salt, settlement);
  ledger::Operation operation = operation_of(confirmed);
  const auto signature = confirm_(operation, settlement, bill.details.settlement_salt);
  if (!signature) {
    // The home's bureau confirms such a bill, and the office says so if it does not.
    const auto task = find_export(services_, out.stay.encounter);
    if (task && task->value_or(ExportTask{}).policy == HomePolicy::found) return;
    out.note = "no bureau has confirmed the public settlement: " + signature.error().context;
    return;
  }
  operation.cosignatures = {*signature};
  out.operations.back() = std::move(operation);
}

Result<DischargeReporter::Prepared> DischargeReporter::prepare(fhir::Discharge discharge,
                                                               const ReportedStays::Place& place,
                                                               const BillHashes& hashes,
                                                               const std::vector<InvoiceTag>& tags,
                                                               const Source& source) {
  contracts::ClaimPayload& payload = discharge.payload;
  const std::optional<EarlierReport>& earlier = place.earlier;
  Prepared out;
  out.hashes = hashes;
  out.problems = claims::problem_texts(payload);
  out.stay = stay_without_records(contracts::encounter_id(services_.self, place.tag), payload);
  if (earlier && earlier->takes_corrections()) out.amends = earlier;
  const contracts::EncounterState* const amended = out.amends ? &out.amends->state : nullptr;
  if (payload.invoices.empty() && amended == nullptr) {
    return refuse(Errc::rejected, contracts::Code::encounter_already_reported,
                  "this node cannot reverse the stay, because it lacks "
                  "what it kept of the bill. Speak with the insurer");
  }
  CounterOptions counter = source.counter;
  // The refund of a message that waited went with the reversal of a wrong person's stay.
  if (!source.is_attended && !out.amends) counter.refund.reset();
  TRY(out.totals, add_version(services_, out.amends, counter, payload));
  out.totals.bills.push_back(hashes.bill);
  std::string money_note;
  TRY(state_money(out.stay.encounter, out.totals, discharge, source, money_note));
  note_visit(services_, out.stay.encounter, payload);
  TRY(out.report, unsealed_report(services_, place.tag, tags, payload));
  TRY(const auto exported, find_export(services_, out.stay.encounter));
  if (!source.repeats) add_own_facts(services_, payload);
  set_bill_format(services_, payload, exported.has_value());
  TRY(seal(discharge, amended, out));
  if (out.amends) {
    // A stay that was given to another person by mistake is this person's again.
    TRY(const auto later, stores_.claimants.later_persons(amended->payload.record));
    if (!later.empty() && !payload.invoices.empty()) TRY(keep_earlier(*earlier, out.stay.person));
    stores_.reported.keep_corrected(*earlier);
  }
  TRY(add_filings(amended, out));
  add_report(payload, out.amends.has_value(), out);
  if (amended != nullptr && contracts::home_of_bill(services_.state(), amended->payload.record))
    add_to_message(out.note, "this bill goes on to the region in which the patient is insured");
  if (!money_note.empty()) add_to_message(out.note, money_note);
  note_partial_refund(services_, out.totals, out.note);

  Changes changes;
  index_invoices(services_, discharge, out.stay.encounter, changes);
  changes.put(kBillTotals, out.stay.list(), out.totals);
  if (!out.note.empty()) changes.put(kBillNotes, out.stay.list(), out.note);
  if (source.relayed) changes.put(kRelayedVersions, out.stay.list(), *source.relayed);
  if (out.amends || payload.details.is_at_counter || !payload.problems.empty())
    changes.put(kCounterStays, out.stay.encounter, Mark());
  services_.store.commit_later(std::move(changes));
  stores_.reported.keep(out.stay.list(), payload, hashes, place, tags, source.arrived);
  if (!earlier) stores_.claimants.keep_later(out.stay.encounter, out.stay.person);
  stores_.stays.keep(out.stay);
  // The chain refuses this report if it corrects nothing, and the stay remains the first person's.
  if (out.amends || !stores_.claimants.find(out.stay.encounter))
    stores_.claimants.keep(out.stay.encounter, out.stay.person);
  return out;
}

/// Reverses the stay that `bill` would have corrected. Requires: place.earlier.
Result<DischargeReporter::Prepared> DischargeReporter::reverse(const contracts::ClaimPayload& bill,
                                                               const ReportedStays::Place& place,
                                                               const Source& source) {
  const auto first = stores_.claimants.find(place.earlier->encounter);
  fhir::Discharge reversal = reversal_of(bill, first ? *first : bill.person.value);
  const BillHashes hashes = hashes_of(reversal.payload);
  Source without_receipt = source;  // that belongs to the stay which has the bill
  without_receipt.counter.paid.reset();
  return prepare(std::move(reversal), place, hashes, {}, without_receipt);
}

MoneyMessage money_message(const Hash& id, const BillRequest& request,
                           const CounterOptions& counter, const fhir::Discharge& discharge) {
  return {id, request.member, counter, discharge, request.options.route != BillRoute::discharge};
}

Result<void> DischargeReporter::state_money(const EncounterId& stay, const BillTotals& totals,
                                            const fhir::Discharge& discharge, const Source& source,
                                            std::string& note) const {
  if (source.repeats) return ok();
  MoneyMessage money = money_message(source.id, source.request, source.counter, discharge);
  if (!money.is_of_counter && !discharge.calls.empty() && !source.request.drafted) {
    // A draft says that the counter collects the patient's share.
    TRY(const StayInbox inbox, stay_inbox(services_, stay));
    money.is_of_counter = std::ranges::any_of(inbox.entries, [&](const InboxEntry& one) {
      return one.kind == EntryKind::draft && one.takes_part() && one.says.bill != inbox.reported;
    });
  }
  const auto checked =
      source.is_attended ? check_stated_money(services_, stay, totals, money) : ok();
  if (!checked) {
    if (checked.error().code != Errc::request_conflict || !source.request.is_program)
      return checked;
    add_to_message(note, checked.error().context);
  }
  return book_stated_money(services_, stay, totals, money);
}

/// A lowered receipt can show that the hospital returned money that it never
/// got. The same bill as a next version opens the claims, so that the insurers restore that money.
Result<Next> DischargeReporter::report_lowered_receipts() {
  constexpr std::uint64_t kEveryMs = 2'000;
  std::uint64_t watched = 0;
  std::vector<EncounterId> lacking;
  TRY(services_.store.find_key(kCounterStays, EncounterId(), [&](const EncounterId& stay) {
    ++watched;
    if (may_need_next_version(services_, stay)) lacking.push_back(stay);
    return services_.reconciler.stopping().load();
  }));
  Next next = Next::within(kEveryMs + 2 * watched);  // a long list takes a small share of the time
  for (const EncounterId& stay : lacking) {
    if (const auto done = report_same_bill(stay); !done) {
      next =
          Next::retry("stay " + stay.hex().substr(0, 12) +
                      " must be reported again for its lowered receipt: " + done.error().context);
    }
  }
  return next;
}

Result<void> DischargeReporter::report_same_bill(const EncounterId& stay) {
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  const auto reported = contracts::find_encounter(services_.state(), stay);
  if (!reported || !account.needs_next_version()) return ok();
  const contracts::RecordRef record{reported->payload.record, money.versions.back().number};
  place_bill(services_, record);  // after a crash, the vault may not have this version yet
  TRY(const auto plain,
      services_.access.open_claim(money.payouts.back().claim, {record}, /*person=*/nullptr));
  TRY(contracts::ClaimPayload bill, contracts::decode_bill(plain.front().view()));
  fhir::Discharge same = reversal_of(bill, bill.person.value);
  same.has_bill = true;
  same.is_reversed = bill.invoices.empty();
  same.payload = std::move(bill);
  Source source{.arrived = services_.clock(), .made = &same, .repeats = record};
  source.counter.is_of_other_person = money.versions.back().is_of_other_person;
  TRY(const DischargeReport report, report_file(source));
  const DischargeOutcome& outcome = report.outcomes.front();
  if (outcome.outcome == "rejected") return fail(Errc::rejected, outcome.code);
  return ok();
}

Result<DischargeReporter::Prepared> DischargeReporter::prepare_same_bill(
    fhir::Discharge same, const ReportedStays::Place& place, Source source) {
  const std::optional<EarlierReport>& earlier = place.earlier;
  if (!earlier || earlier->state.payload.record != source.repeats->record ||
      earlier->state.payload.version != source.repeats->version) {
    return fail(Errc::busy, "the bill has just changed");
  }
  std::vector<contracts::InvoiceLine> lines;
  for (const InvoiceTag& tag : earlier->state.invoices) {
    const auto invoice = contracts::find_invoice(services_.state(), tag, services_.self);
    if (invoice) lines.push_back({tag, invoice->reported});
  }
  TRY(const std::vector<InvoiceTag> tags, contracts::match_invoices(same.payload, lines));
  same.payload.openings = {};
  same.payload.details.refund.reset();
  source.arrived = earlier->arrived;
  TRY(source.relayed, services_.store.get(kRelayedVersions, earlier->state.record_list));
  TRY(const auto kept, services_.store.get(kBills, earlier->state.record_list));
  const BillHashes hashes = kept ? *kept : hashes_of(same.payload);
  return prepare(std::move(same), place, hashes, tags, source);
}

}  // namespace baolian::node
