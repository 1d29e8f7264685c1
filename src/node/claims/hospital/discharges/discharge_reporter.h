/// Reports a hospital's discharges: converts a FHIR bundle into sealed bills and claims.report
/// operations (docs/dev/architecture.md, "From a discharge to a paid claim").
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "contracts/operations.h"
#include "core/clock.h"
#include "core/normalized_text.h"
#include "formats/fhir/fhir.h"
#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/discharges/unsent_discharges.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

/// How far the discharge of a previewed bill may lie in the future.
constexpr std::uint32_t kDraftDaysAhead = 7;

class TagScope;
struct RejectedStay;

struct ReportedClaim {
  ClaimId claim;
  InstitutionId insurer;
};

/// What has come of a reported stay.
struct StayOutcome {
  const char* name;  ///< filed, invited or unfiled
  bool is_reversed;  ///< its newest bill has no invoice; claims remain
};
StayOutcome outcome_of_stay(std::size_t invoices, std::size_t claims,
                            const ClaimFiler::Fileable& left);

/// Result of one discharge.
struct DischargeOutcome {
  std::string encounter_number;
  std::string outcome;  ///< filed, invited (insured, no consent), unfiled (not insured), rejected
  std::string code;     ///< of a rejection
  std::string message;  ///< what the outcome means, if outcome and code do not explain it
  bool is_repeated = false;         ///< the result is that of an equal report, or of a newer file
  bool is_corrected = false;        ///< replaces an earlier report
  bool is_reversed = false;         ///< as in StayOutcome
  bool was_overtaken = false;       ///< it was new when it was sent, and refused as known
  std::vector<BillFault> faults;    ///< for which it was rejected, or in spite of which it was sent
  std::vector<BillFault> warnings;  ///< of the risk rules
  /// The stay was reversed because the bill names another person. These were its invoices.
  std::optional<std::vector<InvoiceTag>> reversed;
  std::vector<InvoiceTag> taken_invoices;  ///< of the bill, if the chain knew one of them
  EncounterId encounter;
  RecordId payload;
  std::vector<ReportedClaim> claims;
  std::vector<std::string> problems;
  Height height;
  std::uint32_t leaf = 0;
  TimeMs started;                  ///< civil time at which the request arrived
  std::uint64_t sealed_ms = 0;     ///< time from the request until all bills were sealed
  std::uint64_t certified_ms = 0;  ///< time from the request until the result

  void set(const StayOutcome& stay) {
    outcome = stay.name;
    is_reversed = stay.is_reversed;
  }
};

/// Result of a whole file.
struct DischargeReport {
  std::vector<DischargeOutcome> outcomes;
  std::vector<fhir::SkippedStay> skipped;  ///< stays that were not reported
  std::vector<std::string> passed_over;    ///< as in fhir::DischargeFile
};

/// What a request says about the faults of its bills.
struct GateOptions {
  bool anyway = false;             ///< a person has decided to report the bills with their faults
  std::string anyway_for{};        ///< the same for the stay with this number only
  std::vector<BillFault> found{};  ///< by the counter, in its one bill
  /// Of a draft. It counts as a file of that time, so it cannot undo a bill that came since.
  std::optional<TimeMs> draft_arrived{};
  MemberId member{};  ///< who asks; zero for a file that was queued
  BillSender sender{};

  bool confirms(std::string_view stay_number) const {
    return anyway || (!anyway_for.empty() && same_normalized(anyway_for, stay_number));
  }
};

/// What a report of a bill would meet now.
struct ExaminedBill {
  ReportedStays::Place place;
  std::vector<BillFault> faults;
  /// The number of the stay because of which it would be rejected, also with `anyway`: that stay
  /// has the same bill, or one of its invoices.
  std::optional<std::string> reported_as;
  bool reverses_other_person = false;  ///< place.earlier names another person
  bool may_be_older = false;           ///< as in BillGate::Findings
};

class DischargeReporter {
 public:
  /// All members outlive the reporter.
  struct Stores {
    const ClaimantIndex& claimants;
    UnfiledEncounters& stays;
    const ReportedStays& reported;
    const UnsentDischarges& unsent;
  };
  /// Gets a bureau's signature over an operation that has the commitment to this settlement.
  using Confirm = std::function<Result<ledger::Cosignature>(
      const ledger::Operation&, const contracts::PublicSettlement&, const Salt&)>;
  /// What a bureau contradicts in a bill.
  using Compare = std::function<std::vector<BillFault>(const contracts::ClaimPayload&)>;

  DischargeReporter(const Services& services, const Stores& stores, ClaimFiler& filings,
                    Confirm confirm = nullptr, Compare compare = nullptr);

  /// Reports every valid discharge of a file and waits for the receipts, which takes some block
  /// times. Several threads may call it; a bill waits for other calls with the same person. A bill
  /// with faults (BillGate) is rejected, unless `gate` lets it pass.
  ///
  /// A stay that was reported before is corrected if its content differs and no claim of it has a
  /// final payout. The same content returns the first result. If the network does not answer in
  /// time, the file is kept and reported again until it is accepted. If `network` says that it does
  /// not answer now, the call does not wait for it. `wait_ms`: when the client needs the answer;
  /// the later that is, the less a large file delays others. Returns: the error of the first stay
  /// if no stay is valid; the errors of fhir::read_discharges; Errc::not_authorized if this node
  /// has no keys for tags; Errc::busy if another call takes too long; Errc::not_certified if the
  /// file was kept.
  Result<DischargeReport> report(std::string_view file, fhir::BaseCostItem base_cost_item,
                                 const Result<void>& network = ok(),
                                 std::uint64_t wait_ms = kWaitMs,
                                 const CounterOptions& counter = {}, const GateOptions& gate = {});
  static constexpr std::uint64_t kWaitMs = 65'000;
  /// As report(), for a patient at the counter. A file that the network does not take is kept only
  /// without a refund, and reported later as if the patient had left.
  Result<DischargeReport> settle(std::string_view file, fhir::BaseCostItem base_cost_item,
                                 const Result<void>& network, CounterOptions counter,
                                 const GateOptions& gate);

  /// Reports the version without invoices of a stay whose newest bill is `bill`. Returns: as
  /// report(), but nothing is kept for later.
  Result<DischargeReport> reverse_stay(const EncounterId& stay, const contracts::ClaimPayload& bill,
                                       const Result<void>& network, const CounterOptions& counter,
                                       const MemberId& member);

  /// At a region's office: reports this `version` of another hospital's bill. That hospital has
  /// compared it with its own stays, and it must not touch those of others. So only the chain's
  /// check of invoices applies. Returns: as reverse_stay().
  Result<DischargeOutcome> relay(const fhir::Discharge& discharge, std::uint32_t version,
                                 const CounterOptions& counter);

  /// The stays of a file that report() would take, and those that it would skip. Stores no bill.
  /// `days_ahead`: how far a discharge may lie in the future; above 0, the file is a draft.
  /// `sender`: has sent the file, so a skipped stay is listed as by report().
  Result<fhir::DischargeFile> check(std::string_view file, fhir::BaseCostItem base_cost_item,
                                    TagScope& tags, std::uint32_t days_ahead = 0,
                                    const BillSender* sender = nullptr);

  /// Lists the reported stays that a file would have changed, if its request has failed. Returns:
  /// the errors of LocalStore::get().
  Result<void> note_refused(std::string_view file, fhir::BaseCostItem base_cost_item,
                            const BillSender& sender) const;

  /// The checks of report() for the stays of check(), in their order. It asks no bureau. Requires:
  /// the TagScope of check(). Returns: the errors of BillGate::lock().
  Result<std::vector<ExaminedBill>> examine(const std::vector<fhir::Discharge>& discharges,
                                            BillSender sender);

  /// Number of stays that may still be filed with an insurer.
  std::size_t pending_count() const { return stores_.stays.size(); }

  const ReportedStays& reported() const { return stores_.reported; }

  /// Whether this node has the keys for the pseudonyms in a report.
  bool can_report() const;

 private:
  static constexpr std::uint64_t kUnsentEveryMs = 5'000;
  struct Prepared;
  Result<void> check_reportable(fhir::Discharge& discharge) const;
  struct Open;
  using Locked = BillGate::Locked;
  /// A file. While it waited, later files may have replaced what it says about a stay.
  struct Source {
    std::string_view content;
    fhir::BaseCostItem base_cost_item;
    TimeMs arrived;
    Result<void> network = ok();  ///< an error: no blocks are made, so nothing is sent
    std::uint64_t wait_ms = kWaitMs;
    CounterOptions counter{};
    const fhir::Discharge* made = nullptr;  ///< by this node, in place of the content
    GateOptions gate{};
    std::optional<contracts::RecordRef> repeats{};  ///< the version that `made` is a copy of
    std::optional<std::uint32_t> relayed{};         ///< the version of relay()
    bool has_second_turn = false;  ///< in the queue, after the older files that it may need
    TimeMs picked{};               ///< when a clerk took the draft

    bool was_queued() const { return gate.sender.was_queued; }
    /// A receipt from before this time does not answer a doubt that the file raises.
    TimeMs seen() const { return picked > arrived ? picked : arrived; }
  };
  /// The valid stays of a file. `report` has the others.
  struct Reportable {
    std::vector<fhir::Discharge> discharges;
    DischargeReport report;
    TimeMs started;
    Stopwatch watch;
  };

  Result<TimeMs> place_in_queue(const Source& source) const;
  Result<DischargeReport> report_or_keep(Source source);
  Result<DischargeReport> report_file(Source source);
  Result<fhir::DischargeFile> read_source(const Source& source) const;
  Result<Reportable> read_reportable(const Source& source, TagScope& tags);
  Result<DischargeReport> report_once(const Locked& locked, Reportable file, const Source& source);
  void wait_for_invoices(const DischargeReport& report) const;
  Next send_unsent();
  Result<Next> report_lowered_receipts();
  Result<void> report_same_bill(const EncounterId& stay);
  Result<Prepared> prepare_same_bill(fhir::Discharge same, const ReportedStays::Place& place,
                                     Source source);
  void end_kept(const UnsentDischarges::File& file, const Source& source,
                std::vector<RejectedStay> rejected) const;
  std::vector<RejectedStay> note_result(const Source& source,
                                        const Result<DischargeReport>& report) const;
  std::vector<fhir::Discharge> take_reportable(fhir::DischargeFile file,
                                               DischargeReport& out) const;
  std::vector<std::size_t> order_of(const std::vector<fhir::Discharge>& discharges,
                                    TimeMs arrived) const;
  Result<std::vector<Open>> prepare_all(const Locked& locked,
                                        std::vector<fhir::Discharge> discharges,
                                        const Source& source);
  std::string copy_message(const contracts::ClaimPayload& bill, const BillHashes& hashes,
                           const EncounterId& stay, const StaysOfFile& others) const;
  Result<Prepared> flag_late_correction(const EarlierReport& earlier,
                                        const contracts::ClaimPayload& bill,
                                        const Hash& hash) const;
  bool is_other_persons(const EarlierReport& earlier, const contracts::ClaimPayload& bill) const;
  Result<bool> pass_gate(const Locked& locked, const fhir::Discharge& discharge,
                         const ReportedStays::Place& place, const Source& source,
                         const StaysOfFile& others, Open& out) const;
  Result<DischargeOutcome> answer_again(const Locked& locked, const fhir::Discharge& discharge,
                                        const ReportedStays::Place& place, const Source& source,
                                        bool is_same, bool is_newer);
  Result<bool> is_overtaken(const fhir::Discharge& discharge,
                            const std::optional<EarlierReport>& earlier, const Source& source,
                            TimeMs latest) const;
  Result<void> keep_refused(const Locked& locked, const fhir::Discharge& discharge,
                            const std::optional<EarlierReport>& earlier,
                            const Source& source) const;
  Result<bool> refuse_cancelled(const Locked& locked, const fhir::Discharge& discharge,
                                const Source& source, TimeMs latest, DischargeOutcome& out) const;
  Result<Open> open_one(const Locked& locked, fhir::Discharge discharge, const Source& source,
                        StaysOfFile& others);
  Result<Open> open_new_bill(Open out, fhir::Discharge discharge, const ReportedStays::Place& place,
                             const BillHashes& hashes, const Source& source, StaysOfFile& others);
  Result<Prepared> prepare(fhir::Discharge discharge, const ReportedStays::Place& place,
                           const BillHashes& hashes, const std::vector<InvoiceTag>& tags,
                           const Source& source, const std::string& note = "");
  Result<void> seal(fhir::Discharge& discharge, const contracts::EncounterState* amended,
                    Prepared& out) const;
  Result<void> add_filings(const contracts::EncounterState* amended, Prepared& out) const;
  void add_report(const contracts::ClaimPayload& bill, bool is_amendment, Prepared& out) const;
  Result<Prepared> reverse(const contracts::ClaimPayload& bill, const ReportedStays::Place& place,
                           const Source& source);
  Result<void> check_repeated(const EarlierReport& earlier, const Source& source) const;
  static Result<void> end_correction(const Open& open, const Source& source);
  void close_counter(const Prepared& prepared) const;
  void send(const Locked& locked, Open& open);
  Result<void> confirm_report(const EarlierReport& report,
                              const contracts::ClaimPayload& bill) const;
  Result<void> keep_earlier(const EarlierReport& earlier, const std::string& person) const;
  DischargeOutcome first_result(const EarlierReport& earlier,
                                const contracts::ClaimPayload& payload) const;
  void conclude(const Prepared& prepared, const std::vector<OperationOutcome>& outcomes,
                DischargeOutcome& result);
  void conclude_flag(const Prepared& prepared, const ledger::Receipt& receipt,
                     DischargeOutcome& result) const;
  void conclude_amendment(const Prepared& prepared, const ledger::Receipt& receipt,
                          DischargeOutcome& result);
  std::string wait_for_keys() const;

  const Services& services_;
  const Stores stores_;
  ClaimFiler& filings_;
  const Confirm confirm_;
  const Compare compare_;
  BillGate gate_;
  const TimeMs started_ = services_.clock();
  Height failed_at_;     ///< certified height when the network last took no kept file; sender_ only
  TimeMs next_attempt_;  ///< sender_ only
  /// By kept file: invoices that a wrong person's stay still holds; sender_ only.
  std::map<std::string, std::vector<InvoiceTag>> awaited_;
  Task sender_;
  Task lowered_receipts_{services_.reconciler,
                         {.name = "lowered_receipts", .backoff = {5'000, 300'000}},
                         [this] { return report_lowered_receipts(); }};
};

}  // namespace baolian::node
