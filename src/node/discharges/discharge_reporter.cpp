#include "node/discharges/discharge_reporter.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <future>

#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/codes.h"
#include "contracts/events.h"
#include "core/clock.h"
#include "core/normalized_text.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "crypto/random.h"
#include "fhir/dates.h"
#include "fhir/person_number.h"
#include "node/discharges/old_reports.h"
#include "node/discharges/reported_numbers.h"
#include "node/discharges/stay_persons.h"
#include "node/discharges/tag_scope.h"
#include "node/pseudonyms/pseudonyms.h"
#include "node/store/commitment_openings.h"
#include "vault/envelope.h"

namespace baolian::node {
namespace {

using contracts::RecordRef;

/// While an earlier call reports the same stay.
constexpr auto kTurnMax = std::chrono::seconds(10);
constexpr std::uint64_t kUnsentEveryMs = 5'000;
constexpr std::uint64_t kUnsentPauseMs = 600'000;
/// Of one file. Operations of other institutions wait for the block that has them.
constexpr std::size_t kReportsInFlight = 2;
/// On a slow network more are in flight, so that all are sent this long before the client needs
/// the answer.
constexpr std::uint64_t kLastReportMs = 10'000;

/// Whether the network may have taken nothing: no block came in time.
bool is_unanswered(const Error& error) {
  return error.code == Errc::not_certified || error.code == Errc::timed_out;
}

bool is_duplicate(const std::string& code) {
  return code == contracts::code_name(contracts::Code::invoice_already_reported) ||
         code == contracts::code_name(contracts::Code::encounter_already_reported);
}

void reject(DischargeOutcome& outcome, contracts::Code code, std::string message) {
  outcome.outcome = "rejected";
  outcome.code = std::string(contracts::code_name(code));
  outcome.message = std::move(message);
}

/// The result for a correction that came after an insurer had decided on a claim of the stay.
void refuse_late(DischargeOutcome& outcome) {
  reject(outcome, contracts::Code::payable_already_decided,
         "the stay was reported with other content, and an insurer has decided on it. The "
         "correction is not taken; the insurers see that there is one, and their staff speaks "
         "with you");
}

fhir::FhirOptions fhir_options(const Services& services, fhir::BaseCostItem base_cost_item) {
  const ledger::Genesis& genesis = services.genesis;
  fhir::FhirOptions out;
  out.person_id_systems = genesis.person_id_systems;
  out.currency = genesis.currency;
  out.minor_digits = genesis.minor_digits;
  out.utc_offset_minutes = genesis.utc_offset_minutes;
  out.today = contracts::civil_day(services.clock(), genesis.utc_offset_minutes);
  out.base_cost_item = base_cost_item;
  return out;
}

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
  services.openings.keep(balances);
  return lines;
}

/// Logs the results of a kept file, because its client has already disconnected. Encounter numbers
/// do not belong in the log.
void log_kept(const DischargeReport& report, TimeMs arrived) {
  std::map<std::string, std::size_t> refused;
  std::size_t reported = 0;
  for (const DischargeOutcome& one : report.outcomes) {
    ++(one.outcome == "rejected" ? refused[one.code] : reported);
  }
  if (reported > 0)
    spdlog::info("{} discharges that waited for the network were reported", reported);
  for (const auto& [code, count] : refused) {
    spdlog::warn(
        "{} discharges that waited for the network were refused with {}; send the newest version "
        "of the stays in the file of {} again",
        count, code, fhir::format_time(arrived, 0));
  }
}

/// Whether the stay has a report that no bill can replace.
bool is_final(const Services& services, const ReportedStays::Place& place) {
  return place.earlier &&
         (!takes_corrections(services, *place.earlier) || place.earlier->has_decision);
}

/// The discharges that pass `check`. The report lists the others as skipped.
template <typename Check>
std::vector<fhir::Discharge> skip_refused(std::vector<fhir::Discharge> discharges,
                                          DischargeReport& report, const Check& check) {
  std::vector<fhir::Discharge> out;
  for (fhir::Discharge& one : discharges) {
    if (const Result<void> checked = check(one)) {
      out.push_back(std::move(one));
    } else {
      report.skipped.push_back(
          {one.payload.encounter_number, checked.error(), one.has_bill, one.identifiers});
    }
  }
  return out;
}

/// The stay of a bill, without its records.
UnfiledEncounter stay_without_records(const EncounterId& id, const contracts::ClaimPayload& bill) {
  UnfiledEncounter out;
  out.encounter = id;
  out.person = vault::normalize_person_id(bill.person.value);
  out.admitted_day = bill.admitted_day;
  out.discharged_day = bill.discharged_day;
  return out;
}

}  // namespace

/// The tags of the bill's invoices, in their order.
std::vector<InvoiceTag> DischargeReporter::invoice_tags(const fhir::Discharge& discharge,
                                                        const EncounterTag& stay,
                                                        const StaysOfFile& others) const {
  const auto& by_id = discharge.numbered_by_id;
  const contracts::ClaimPayload& bill = discharge.payload;
  const EncounterId encounter = contracts::encounter_id(services_.self, stay);
  std::vector<InvoiceTag> out;
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    const bool is_id = std::find(by_id.begin(), by_id.end(), i) != by_id.end();
    out.push_back(stores_.reported.tag_of(bill, bill.invoices[i], is_id, encounter, others));
  }
  return out;
}

/// Refuses stays that cannot be reported at all. Other defects become problems of the bill.
Result<void> DischargeReporter::check_reportable(contracts::ClaimPayload& payload,
                                                 const fhir::NamedCodes& named) const {
  if (payload.invoices.empty()) {
    return fail(
        Errc::fhir_invalid,
        "the stay has no invoice: no active Claim of use claim and type institutional names "
        "it");
  }
  if (payload.discharged_day < payload.admitted_day) {
    return fail(Errc::fhir_invalid, "the stay ends before it begins; correct the dates");
  }
  TRY(settle_person(services_, payload.person));
  TRY(services_.pseudonyms.known(payload.person.value).visit(payload.admitted_day));
  if (services_.rules().has_second_formats) return ok();
  // A copy: the hashes by which a report is recognised are those of the bill as it came.
  contracts::ClaimPayload fitted = payload;
  return fhir::fit_version1(fitted, named, version1_.products_of(payload));
}

/// A discharge that is sealed and ready to be sent.
struct DischargeReporter::Prepared {
  UnfiledEncounter stay;
  contracts::ClaimsReport report;
  std::vector<ledger::Operation> operations;  // registrations first, the report last
  std::vector<std::string> problems;
  std::optional<EarlierReport> corrects;  ///< the report that this one replaces
  BillHashes hashes;
  bool is_copy = false;  ///< of another stay's bill: only the earlier report is taken back

  /// Puts the operation that takes back the earlier report before all others.
  void amend(const EarlierReport& earlier) {
    corrects = earlier;
    const contracts::ClaimsAmendDischarge amendment{{}, earlier.encounter};
    operations.insert(operations.begin(),
                      contracts::make_operation(amendment, crypto::random_id<RequestId>()));
  }
};

Result<DischargeReporter::Prepared> DischargeReporter::prepare(fhir::Discharge discharge,
                                                               const ReportedStays::Place& place,
                                                               const BillHashes& hashes,
                                                               const std::vector<InvoiceTag>& tags,
                                                               TimeMs arrived) {
  contracts::ClaimPayload& payload = discharge.payload;
  const std::optional<EarlierReport>& earlier = place.earlier;
  Prepared out;
  out.hashes = hashes;
  for (const auto& problem : payload.problems)
    out.problems.push_back(contracts::problem_text(problem));

  // The source bundle and the bill are two records. The report registers the bill.
  const RecordRef bundle{crypto::random_id<RecordId>(), 1};
  TRY(const vault::SealedRecord sealed_bundle,
      vault::seal_record(bundle, as_bytes(discharge.source_bundle)));
  TRY(services_.records.put(sealed_bundle));

  out.stay = stay_without_records(contracts::encounter_id(services_.self, place.tag), payload);
  out.stay.list_salt = crypto::new_salt();
  out.stay.records = {bundle};
  out.stay.record_commitments = {sealed_bundle.commitment};

  contracts::ClaimsReport& report = out.report;
  report.encounter = place.tag;
  report.first_month = static_cast<std::uint16_t>(contracts::civil_month(out.stay.admitted_day));
  report.last_month = static_cast<std::uint16_t>(contracts::civil_month(out.stay.discharged_day));
  TRY(report.invoices, invoice_lines(services_, tags, payload));
  TRY(const contracts::SubjectId care,
      services_.pseudonyms.known(out.stay.person).visit(out.stay.admitted_day));
  services_.pseudonyms.remember(care, out.stay.person, /*is_synced=*/false);
  payload.openings.subject = {care, crypto::new_salt()};
  payload.openings.record_list_salt = out.stay.list_salt;
  payload.records = out.stay.records;
  report.subject_commitment =
      crypto::commit(crypto::domain::kSubject, payload.openings.subject.salt, encode(care));
  report.record_list = out.stay.list();

  Bytes plain = contracts::encode_bill(payload);
  const RecordRef payload_record{crypto::random_id<RecordId>(), 1};
  auto sealed = vault::seal_record(payload_record, plain);
  crypto::wipe(plain);
  if (!sealed) return std::move(sealed).error();
  TRY(services_.records.put(*sealed));
  report.payload = {payload_record.record, 1, kPayloadLevel, sealed->commitment};
  report.vault = services_.vault_member;

  const bool is_correction = earlier && takes_corrections(services_, *earlier);
  report.filings = filings_.find(out.stay, is_correction).filings;
  if (!report.filings.empty()) {
    TRY(report.disclosure, filings_.disclose(out.stay));
    out.operations = filings_.registrations(out.stay);
  }
  if (is_correction) out.amend(*earlier);
  out.operations.push_back(contracts::make_operation(report, crypto::random_id<RequestId>()));
  stores_.reported.keep(out.stay.list(), payload, hashes, place, tags, arrived);
  stores_.stays.keep(out.stay);
  if (out.corrects) TRY(keep_earlier(*earlier, out.stay.person));
  // The chain refuses this report if it corrects nothing, and the stay remains the first person's.
  if (!earlier || is_correction || !stores_.claimants.find(out.stay.encounter)) {
    stores_.claimants.keep(out.stay.encounter, out.stay.person);
  }
  return out;
}

bool DischargeReporter::can_report() const {
  return services_.pseudonyms.can_tag() && services_.pseudonyms.can_derive(kCare);
}

/// Keeps the corrected report and its person, also if the chain refuses the correction because a
/// claim is decided: the earlier bill keeps its list of accesses on the chain.
Result<void> DischargeReporter::keep_earlier(const EarlierReport& earlier,
                                             const std::string& person) const {
  stores_.reported.keep_corrected(earlier);
  const auto before = stores_.claimants.find(earlier.encounter);
  if (before && !stores_.claimants.find(earlier.state.payload.record)) {
    stores_.claimants.keep(earlier.state.payload.record, *before);
  }
  return stores_.claimants.keep_corrected(earlier.encounter, stores_.reported.records_of(earlier),
                                          person);
}

/// The last file counts, so the reported bill takes back a correction that came too late.
Result<void> DischargeReporter::confirm_report(const EarlierReport& report,
                                               const contracts::ClaimPayload& bill) const {
  TRY(const auto later, stores_.claimants.later_persons(report.state.payload.record));
  if (later.empty()) return ok();
  stores_.reported.keep_late_bill(report.state.record_list, Hash{});
  return keep_earlier(report, vault::normalize_person_id(bill.person.value));
}

struct DischargeReporter::Open {
  Prepared prepared;
  DischargeOutcome outcome;
  bool is_settled = false;  ///< the outcome is known; nothing must be sent
  bool is_new = false;      ///< the chain had none of its invoices
  std::future<Result<std::vector<OperationOutcome>>> answer;
};

/// The result for a repeated report: its claims in their current state.
DischargeOutcome DischargeReporter::first_result(const EarlierReport& earlier,
                                                 const contracts::ClaimPayload& payload) const {
  DischargeOutcome out;
  for (const auto& claim : earlier.claims) {
    out.claims.push_back({claim.id, claim.state.insurer()});
  }
  const UnfiledEncounter stay = stay_without_records(earlier.encounter, payload);
  out.outcome = !out.claims.empty()                 ? "filed"
                : filings_.find(stay).lacks_consent ? "invited"
                                                    : "unfiled";
  if (out.outcome == "unfiled") out.message = wait_for_keys();
  out.encounter_number = payload.encounter_number;
  out.payload = earlier.state.payload.record;
  if (const auto place = stores_.reported.position_of(earlier)) {
    out.height = place->height;
    out.leaf = place->leaf;
  }
  out.is_repeated = true;
  return out;
}

/// Why this bill is one that was reported as another stay than `stay`; empty if it is none.
std::string DischargeReporter::copy_message(const contracts::ClaimPayload& bill,
                                            const BillHashes& hashes, const EncounterId& stay,
                                            const StaysOfFile& others) const {
  if (const auto copy = stores_.reported.find_copy(bill, hashes.stripped, stay, others)) {
    return "the same bill was reported as stay " + *copy +
           ": person, days, items, amounts and invoices are equal. It counts under that number "
           "only";
  }
  if (!is_old_copy(services_, stores_.stays, bill, stay)) return "";
  return "an earlier program of this node reported a stay of this person with the same period and "
         "amounts. If this is another stay, speak with the insurer";
}

/// Tells the chain that the earlier report was wrong, and sends no new one.
Result<DischargeReporter::Prepared> DischargeReporter::take_back(
    const EarlierReport& earlier, const contracts::ClaimPayload& bill, const Hash& hash) const {
  Prepared out;
  out.hashes.bill = hash;
  out.amend(earlier);
  TRY(keep_earlier(earlier, vault::normalize_person_id(bill.person.value)));
  return out;
}

Result<DischargeReporter::Open> DischargeReporter::open_one(fhir::Discharge discharge,
                                                            const fhir::NamedCodes& named,
                                                            const Source& source,
                                                            StaysOfFile& others) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const std::string number = bill.encounter_number;
  const ReportedStays::Place place = stores_.reported.place_of(bill, others, source.arrived);
  const std::optional<EarlierReport>& earlier = place.earlier;
  const BillHashes hashes = hashes_of(bill);
  Open out;
  out.outcome.encounter_number = number;
  out.is_settled = true;
  if (place.is_ambiguous) {
    reject(out.outcome, contracts::Code::encounter_already_reported,
           "the bill may correct either of two stays with this number; check its person, days and "
           "invoice number");
    return out;
  }
  stores_.reported.keep_identifiers(discharge, place.tag);
  const bool is_newer = earlier && source.was_kept && earlier->arrived > source.arrived;
  if (earlier && (earlier->bill == hashes.bill || is_newer)) {
    // Yet older files may share more with this version than with the newest one.
    if (earlier->bill != hashes.bill)
      stores_.reported.keep_version(place, bill, source.arrived + 1);
    stores_.reported.keep_repeated(*earlier, source.arrived);
    if (!is_newer) TRY(confirm_report(*earlier, bill));
    out.outcome = first_result(*earlier, bill);
    return out;
  }
  const bool can_correct = earlier && takes_corrections(services_, *earlier);
  // A decision may come before the correction. If the chain takes it, this row has no effect.
  if (earlier) stores_.reported.keep_version(place, bill, ReportedStays::kForEver);
  if (can_correct && earlier->has_decision) {
    stores_.reported.keep_repeated(*earlier, source.arrived);
    TRY(out.prepared, take_back(*earlier, bill, hashes.bill));
    out.is_settled = stores_.reported.is_late_bill(*earlier, hashes.bill);
    if (out.is_settled) refuse_late(out.outcome);
    return out;
  }
  const std::vector<InvoiceTag> invoices = invoice_tags(discharge, place.tag, others);
  const EncounterId stay = contracts::encounter_id(services_.self, place.tag);
  // The chain refuses a known invoice by itself, and auditors find that there.
  const bool is_known = stores_.reported.has_invoice_of_another(invoices, stay, others);
  if (can_correct) others.corrected.insert(stay);
  if (!is_known || others.bills.contains(hashes.stripped)) {
    if (const auto why = copy_message(bill, hashes, stay, others); !why.empty()) {
      reject(out.outcome, contracts::Code::encounter_already_reported, why);
      if (!can_correct) return out;
      TRY(out.prepared, take_back(*earlier, bill, hashes.bill));
      out.prepared.is_copy = true;
      out.is_settled = false;
      return out;
    }
  }
  others.stays.insert(place.tag);
  others.invoices.insert(invoices.begin(), invoices.end());
  others.bills.emplace(hashes.stripped, number);
  if (!services_.rules().has_second_formats) {
    TRY(fhir::fit_version1(discharge.payload, named, version1_.products_of(bill)));
  }
  TRY(out.prepared, prepare(std::move(discharge), place, hashes, invoices, source.arrived));
  out.is_settled = false;
  out.is_new = !earlier && !is_known;
  return out;
}

void DischargeReporter::send(Open& open) {
  auto promise = std::make_shared<std::promise<Result<std::vector<OperationOutcome>>>>();
  open.answer = promise->get_future();
  services_.submitter.submit(
      services_.gateway_key(), open.prepared.operations,
      [promise](Result<std::vector<OperationOutcome>> r) { promise->set_value(std::move(r)); });
}

/// The valid discharges. Skips the others before anything is sealed.
std::vector<fhir::Discharge> DischargeReporter::take_reportable(fhir::DischargeFile file,
                                                                const fhir::NamedCodes& named,
                                                                DischargeReport& out) const {
  out.skipped = std::move(file.skipped);
  out.passed_over = std::move(file.passed_over);
  std::vector<fhir::Discharge> valid =
      skip_refused(std::move(file.discharges), out,
                   [&](fhir::Discharge& one) { return check_reportable(one.payload, named); });
  // The order of a bundle's entries has no meaning, so it does not show which version is right.
  const std::set<std::size_t> versions = find_versions(services_, valid);
  const std::set<std::size_t> unread = find_unread_versions(valid, out.skipped);
  std::vector<fhir::Discharge> reportable;
  for (std::size_t i = 0; i < valid.size(); ++i) {
    const std::string& number = valid[i].payload.encounter_number;
    if (versions.contains(i)) {
      out.skipped.push_back(
          {number, fail(Errc::fhir_invalid,
                        "the file has this stay in two versions; send the right one alone. Two "
                        "stays of one person at one time must not share an identifier")});
    } else if (unread.contains(i)) {
      out.skipped.push_back(
          {number, fail(Errc::fhir_invalid,
                        "a skipped stay with one of its identifiers may be another version of this "
                        "one; correct that stay, or send this one alone")});
    } else {
      reportable.push_back(std::move(valid[i]));
    }
  }
  return reportable;
}

Result<std::vector<DischargeReporter::Open>> DischargeReporter::prepare_all(
    std::vector<fhir::Discharge> discharges, const fhir::NamedCodes& named, const Source& source) {
  // A bill may be the copy of a version that stands later in the file. So versions of final reports
  // come first, then other corrections, then new stays.
  std::set<std::pair<int, std::size_t>> order;
  for (std::size_t i = 0; i < discharges.size(); ++i) {
    const auto place = discharges.size() > 1
                           ? stores_.reported.place_of(discharges[i].payload, {}, source.arrived)
                           : ReportedStays::Place();
    order.emplace(is_final(services_, place) ? 0 : place.earlier ? 1 : 2, i);
  }
  std::vector<Open> open(discharges.size());
  StaysOfFile others;
  for (const auto& [rank, i] : order) {
    TRY(open[i], open_one(std::move(discharges[i]), named, source, others));
  }
  return open;
}

/// A client that got no answer in time sends its file again while the first call still runs.
/// Without turns the chain would refuse the second report, and the client would believe it.
class DischargeReporter::Turn {
 public:
  Turn(DischargeReporter& reporter, const std::vector<fhir::Discharge>& discharges)
      : reporter_(reporter) {
    for (const fhir::Discharge& discharge : discharges) {
      tags_.insert(crypto::sha256(as_bytes(normalized(discharge.payload.encounter_number))));
      // check_number() sees finished reports only.
      for (const std::string& key : identifier_keys(discharge)) {
        tags_.insert(crypto::sha256(as_bytes(key)));
      }
      // The chain would take a copy under another number, and two spellings of one invoice.
      const Hash stripped = hashes_of(discharge.payload).stripped;
      tags_.insert(stripped);
      // A correction of the original must not free its invoices for the copy.
      if (const auto original =
              reporter.stores_.reported.find_copy(discharge.payload, stripped, {}, {})) {
        tags_.insert(crypto::sha256(as_bytes(normalized(*original))));
      }
      const auto invoices = coded_invoices(reporter.services_, discharge.payload);
      tags_.insert(invoices.begin(), invoices.end());
    }
    std::unique_lock lock(reporter_.mutex_);
    has_begun_ = reporter_.ended_.wait_for(lock, kTurnMax, [this] {
      return std::none_of(tags_.begin(), tags_.end(),
                          [this](const Tag& tag) { return reporter_.under_way_.contains(tag); });
    });
    if (has_begun_) reporter_.under_way_.insert(tags_.begin(), tags_.end());
  }
  ~Turn() {
    if (!has_begun_) return;
    {
      const std::lock_guard lock(reporter_.mutex_);
      for (const Tag& tag : tags_) reporter_.under_way_.erase(tag);
    }
    reporter_.ended_.notify_all();
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;
  bool has_begun() const { return has_begun_; }

 private:
  DischargeReporter& reporter_;
  std::set<Tag> tags_;
  bool has_begun_ = false;
};

DischargeReporter::DischargeReporter(const Services& services, const Stores& stores,
                                     ClaimFiler& filings)
    : services_(services),
      stores_(stores),
      filings_(filings),
      version1_(services, stores.contents),
      sender_("discharges", 1) {
  if (!stores_.unsent.files().empty()) send_unsent_later();
}

/// Another report can overtake one of this file: another hospital's with the same invoice number
/// and no code, or this node's own from before a restart. The second attempt finds it on the chain.
Result<DischargeReport> DischargeReporter::report_file(const Source& source) {
  auto out = report_once(source);
  if (!out || std::ranges::none_of(out->outcomes, &DischargeOutcome::was_overtaken)) return out;
  TRY(DischargeReport again, report_once(source));
  if (again.outcomes.size() != out->outcomes.size()) return out;
  for (std::size_t i = 0; i < out->outcomes.size(); ++i) {
    if (out->outcomes[i].was_overtaken) out->outcomes[i] = std::move(again.outcomes[i]);
  }
  return out;
}

Result<DischargeReport> DischargeReporter::report(std::string_view file,
                                                  fhir::BaseCostItem base_cost_item,
                                                  const Result<void>& network,
                                                  std::uint64_t wait_ms) {
  const TimeMs arrived = services_.clock();
  auto out =
      report_file({file, base_cost_item, arrived, false, network, std::max(wait_ms, kWaitMs)});
  if (out || !is_unanswered(out.error())) return out;
  if (!stores_.unsent.keep(file, base_cost_item, arrived)) return out;
  send_unsent_later();
  return fail(Errc::not_certified,
              "the network has not answered in time. This node keeps the file and reports it as "
              "soon as the network answers; the same file sent again shows the result (" +
                  out.error().context + ")");
}

Result<fhir::DischargeFile> DischargeReporter::check(std::string_view file,
                                                     fhir::BaseCostItem base_cost_item,
                                                     TagScope& tags) {
  if (!can_report()) return fail(Errc::not_authorized, "this node cannot report discharges");
  TRY(auto read, fhir::read_discharges(file, fhir_options(services_, base_cost_item)));
  TRY(ask_for_stays(services_, read.discharges, tags));
  DischargeReport out;
  const auto named =
      services_.rules().has_second_formats ? fhir::NamedCodes{} : version1_.named_codes();
  auto valid = skip_refused(take_reportable(std::move(read), named, out), out,
                            [&](const auto& one) { return stores_.reported.check_number(one); });
  return fhir::DischargeFile{std::move(valid), std::move(out.skipped), std::move(out.passed_over)};
}

void DischargeReporter::send_unsent_later() { sending_.add(0, services_.clock() + kUnsentEveryMs); }

void DischargeReporter::work(TimeMs now) {
  if (sending_.take_due(now)) sender_.post([this] { send_unsent(); });
}

/// Each attempt seals the bills again. So it waits until there are new blocks, or until the node
/// knows no reason why the network should not answer.
void DischargeReporter::send_unsent() {
  const Height height = services_.chain.certified_height();
  const bool may_succeed = height > failed_at_ || services_.submitter.warnings().empty() ||
                           services_.clock() >= next_attempt_;
  if (!may_succeed) return send_unsent_later();
  std::vector<UnsentDischarges::File> files = stores_.unsent.files();
  const std::size_t count = files.size();
  for (std::size_t i = 0; i < files.size(); ++i) {
    const UnsentDischarges::File file = files[i];
    const auto content = stores_.unsent.content(file);
    if (!content) {
      spdlog::error("the discharges in unsent-discharges/{}.sealed cannot be read: {}", file.name,
                    errc_name(content.error().code));
      continue;
    }
    const auto report =
        report_file({as_text(content->view()), file.base_cost_item, file.arrived, true});
    if (!report && (is_unanswered(report.error()) || report.error().code == Errc::busy)) {
      failed_at_ = services_.chain.certified_height();
      next_attempt_ = services_.clock() + kUnsentPauseMs;
      return send_unsent_later();
    }
    // An older file may correct the stay that has an invoice of this one by mistake. So this file
    // has a second turn after all older ones.
    const auto is_taken = [](const DischargeOutcome& one) { return is_duplicate(one.code); };
    if (report && i + 1 < count && std::ranges::any_of(report->outcomes, is_taken)) {
      files.insert(files.begin() + static_cast<std::ptrdiff_t>(count), file);
      continue;
    }
    if (report) {
      log_kept(*report, file.arrived);
    } else {
      spdlog::warn("discharges that waited for the network were refused: {}",
                   report.error().context);
    }
    stores_.unsent.forget(file);
  }
}

Result<DischargeReport> DischargeReporter::report_once(const Source& source) {
  const Stopwatch watch;
  const TimeMs started = services_.clock();
  if (!can_report()) {
    return fail(
        Errc::not_authorized,
        "this node cannot report discharges: it lacks the care, invoice or day key; `baolian "
        "node status` says how a hospital gets them");
  }
  TRY(fhir::DischargeFile read,
      fhir::read_discharges(source.content, fhir_options(services_, source.base_cost_item)));
  TagScope tags(services_);
  TRY(ask_for_stays(services_, read.discharges, tags));
  DischargeReport out;
  const auto named =
      services_.rules().has_second_formats ? fhir::NamedCodes{} : version1_.named_codes();
  std::vector<fhir::Discharge> discharges = take_reportable(std::move(read), named, out);
  const Turn turn(*this, discharges);
  if (!turn.has_begun()) {
    return fail(Errc::busy, "another request reports the same stay and waits for the network");
  }
  discharges = skip_refused(std::move(discharges), out, [&](const fhir::Discharge& one) {
    return stores_.reported.check_number(one);
  });
  if (discharges.empty()) return out.skipped.front().error;
  TRY(std::vector<Open> open, prepare_all(std::move(discharges), named, source));
  const std::uint64_t sealed_ms = watch.ms();  // all are sealed before the first is sent
  std::optional<Error> first_error;
  Result<void> network = source.network;
  std::size_t sent = 0;
  for (std::size_t i = 0; i < open.size(); ++i) {
    const std::size_t due =
        std::max<std::size_t>(i + kReportsInFlight, open.size() * (watch.ms() - sealed_ms) /
                                                        (source.wait_ms - kLastReportMs));
    for (; network && sent < std::min(open.size(), due); ++sent) {
      if (!open[sent].is_settled) send(open[sent]);
    }
    Open& next = open[i];
    next.outcome.sealed_ms = sealed_ms;
    if (!next.is_settled) {
      const auto outcomes =
          i < sent ? next.answer.get() : Result<std::vector<OperationOutcome>>(network.error());
      if (outcomes) {
        settle(next.prepared, *outcomes, next.outcome);
        next.outcome.was_overtaken = next.is_new && is_duplicate(next.outcome.code);
      } else {
        // What was not sent or timed out does not execute. After other errors the outcome is open.
        if (outcomes.error().code == Errc::timed_out || i >= sent) {
          stores_.stays.forget(next.prepared.stay);
        }
        if (is_unanswered(outcomes.error())) network = outcomes.error();
        if (!first_error) first_error = outcomes.error();
      }
    }
    next.outcome.started = started;
    next.outcome.certified_ms = watch.ms();
    out.outcomes.push_back(std::move(next.outcome));
  }
  if (first_error) return *std::move(first_error);
  return out;
}

void DischargeReporter::settle(const Prepared& prepared,
                               const std::vector<OperationOutcome>& outcomes,
                               DischargeOutcome& result) {
  const OperationOutcome& reported = outcomes.back();
  result.payload = prepared.report.payload.record;
  result.problems = prepared.problems;
  result.height = reported.height;
  result.leaf = reported.leaf;
  const auto amended =
      prepared.corrects
          ? contracts::find_event<contracts::DischargeAmended>(outcomes.front().receipt)
          : std::nullopt;
  if (amended && !amended->taken_back) {
    refuse_late(result);
    // prepare() has given the stay to the person of the correction.
    if (const auto person = stores_.claimants.find(prepared.corrects->state.payload.record)) {
      stores_.claimants.keep(prepared.corrects->encounter, *person);
    }
    stores_.reported.keep_late_bill(prepared.corrects->state.record_list, prepared.hashes.bill);
    stores_.stays.forget(prepared.stay);
    return;
  }
  result.is_corrected = amended.has_value();
  if (prepared.is_copy) {
    if (amended) result.message += "; the earlier report of this stay and its claims are void";
    return;
  }
  if (reported.receipt.status != ledger::ReceiptStatus::applied) {
    result.outcome = "rejected";
    result.code = std::string(contracts::code_name(reported.receipt.code));
    if (result.is_corrected) {
      result.message =
          "the earlier report and its claims are void, and this one was not taken; correct the "
          "cause and send the stay again";
    } else if (contracts::Code{reported.receipt.code} ==
               contracts::Code::encounter_already_reported) {
      result.message =
          "a report with this number exists, and this bill cannot replace it. For a correction, "
          "speak with the insurer; give another stay a number of its own";
    }
    stores_.reported.forget_refused(prepared.hashes.stripped, prepared.stay.encounter);
    stores_.stays.forget(prepared.stay);
    return;
  }
  for (const auto& event : reported.receipt.events) {
    if (const auto filed = contracts::event_as<contracts::Filed>(event)) {
      for (const auto& claim : filed->claims) result.claims.push_back({claim.claim, claim.insurer});
    }
  }
  const ClaimFiler::Fileable left = filings_.find(prepared.stay);
  result.outcome = !result.claims.empty() ? "filed" : left.lacks_consent ? "invited" : "unfiled";
  if (result.outcome == "unfiled") result.message = wait_for_keys();
  for (const InstitutionId& insurer : left.gone) {
    result.message += (result.message.empty() ? "" : "; ") +
                      institution_name(services_.state(), insurer) +
                      " was removed from the network or suspended, so no claim was filed there: "
                      "tell the person to ask that insurer";
  }
  // A consent may have arrived while the report was in progress.
  filings_.look_at(prepared.stay);
}

/// What a clerk should know about a stay without a claim. Empty if this node has all keys.
std::string DischargeReporter::wait_for_keys() const {
  const std::string& insurers = filings_.insurers_without_key();
  if (insurers.empty()) return "";
  return "this node cannot see yet who is insured with " + insurers +
         "; if this person is, the claim is filed when the node has the pseudonym key";
}

}  // namespace baolian::node
