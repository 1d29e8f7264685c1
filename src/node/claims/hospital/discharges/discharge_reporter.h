/// Reports a hospital's discharges: converts a FHIR bundle into sealed bills and claims.report
/// operations (docs/dev/architecture.md, "From a discharge to a paid claim").
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/clock.h"
#include "formats/fhir/fhir.h"
#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/inbox/bill_tasks.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

/// How far the discharge of a previewed bill may lie in the future.
constexpr std::uint32_t kDraftDaysAhead = 7;

class TagScope;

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

/// The outcome of an ordinary visit that is not reported.
inline constexpr const char* kNotCovered = api_code_name(ApiCode::not_covered);

/// Result of one discharge.
struct DischargeOutcome {
  std::string encounter_number;
  std::string outcome;  ///< filed, invited (insured, no consent), unfiled (not insured), rejected
  std::string code;     ///< of a rejection
  std::string message;  ///< what the outcome means, if outcome and code do not explain it
  bool is_repeated = false;         ///< the result is that of an equal report
  bool is_corrected = false;        ///< replaces an earlier report
  bool is_reversed = false;         ///< as in StayOutcome
  bool was_overtaken = false;       ///< it was new when it was sent, and refused as known
  std::vector<BillFault> faults;    ///< for which it was rejected, or in spite of which it was sent
  std::vector<BillFault> warnings;  ///< of the risk rules
  /// The stay was reversed because the bill names another person. These were its invoices.
  std::optional<std::vector<InvoiceTag>> reversed;
  std::vector<InvoiceTag> taken_invoices;  ///< of the bill, if the chain knew one of them
  std::optional<StaffTask> task;           ///< that the rejection has opened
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
  Hash message;                            ///< its id in the inbox
  std::optional<StaffTask> task;           ///< holds the whole message, so it has no outcomes
};

/// A message, and what only counts while its request waits.
struct BillRequest {
  std::string_view file{};
  MessageOptions options{};
  std::optional<TimeMs> drafted{};  ///< when the draft arrived whose file this is
  std::vector<BillFault> found{};   ///< as in InboxMessage
  MemberId member{};
  bool is_program = false;  ///< it would send a refused bill again and again
  std::optional<Hash> accept{};
  Result<void> network = ok();  ///< an error: no blocks are made, so nothing is sent
  /// When the client needs the answer. The later that is, the less a large file delays others.
  std::uint64_t wait_ms = 0;
};

/// What a report of a bill would meet now.
struct ExaminedBill {
  ReportedStays::Place place;
  std::vector<BillFault> faults;
  /// The number of the stay because of which it would be rejected in any case: that stay
  /// has the same bill, or one of its invoices.
  std::optional<std::string> reported_as;
  bool reverses_other_person = false;  ///< place.earlier names another person
};

class DischargeReporter {
 public:
  /// All members outlive the reporter.
  struct Stores {
    const ClaimantIndex& claimants;
    UnfiledEncounters& stays;
    const ReportedStays& reported;
  };
  /// Gets a bureau's signature over an operation that has the commitment to this settlement.
  using Confirm = std::function<Result<ledger::Cosignature>(
      const ledger::Operation&, const contracts::PublicSettlement&, const Salt&)>;
  /// What a bureau contradicts in a bill.
  using Compare = std::function<std::vector<BillFault>(const contracts::ClaimPayload&)>;

  DischargeReporter(const Services& services, const Stores& stores, ClaimFiler& filings,
                    Confirm confirm = nullptr, Compare compare = nullptr);

  /// Stores the message, enters its stays into the inbox, reports those whose newest bill it has,
  /// and waits for the receipts, which takes some block times. Several threads may call it; a bill
  /// waits for other calls with the same person. The reported bill returns its first result.
  ///
  /// Returns: the error of the first stay if no stay is valid; the errors of fhir::read_discharges;
  /// Errc::not_authorized if this node has no keys for tags; Errc::request_conflict for another
  /// `bill_version`. After Errc::busy and Errc::not_certified the node goes on by itself.
  Result<DischargeReport> receive(const BillRequest& request);
  static constexpr std::uint64_t kWaitMs = 65'000;

  /// At a region's office: reports this `version` of another hospital's bill. That hospital has
  /// compared it with its own stays, and it must not touch those of others. So only the chain's
  /// check of invoices applies. The hospital repeats the call, so nothing is stored for later.
  Result<DischargeOutcome> relay(const fhir::Discharge& discharge, std::uint32_t version,
                                 const CounterOptions& counter);

  /// The stays of a file that receive() would take, and those that it would skip. Stores nothing,
  /// except that a file which `is_sent` and cannot be read becomes a task. `days_ahead`: how far a
  /// discharge may lie in the future; above 0, the file is a draft.
  Result<fhir::DischargeFile> check(const BillRequest& request, TagScope& tags,
                                    std::uint32_t days_ahead = 0, bool is_sent = false);

  /// The checks of receive() for the stays of check(), in their order. It asks no bureau. Requires:
  /// the TagScope of check(). Returns: the errors of BillGate::lock() and enter_bill().
  Result<std::vector<ExaminedBill>> examine(const std::vector<fhir::Discharge>& discharges,
                                            const BillRequest& request);

  /// Whether this bill needs no cover for visits, or has it. Requires: the TagScope of check().
  Result<VisitCover> visit_cover(const contracts::ClaimPayload& bill,
                                 const ReportedStays::Place& place) const;

  /// Makes a task of a file of which nothing is taken. Returns: Errc::busy.
  Result<void> keep_unreadable(const BillRequest& request, const Result<fhir::DischargeFile>& read);
  /// Takes a waiting draft out of the order of versions. Returns: Errc::busy.
  Result<void> discard_draft(const Hash& id, const EncounterId& stay);
  /// Looks at the messages that wait.
  void wake() const { inbox_.wake(); }

  /// Number of stays that may still be filed with an insurer.
  std::size_t pending_count() const { return stores_.stays.size(); }

  const ReportedStays& reported() const { return stores_.reported; }

  /// Whether this node has the keys for the pseudonyms in a report.
  bool can_report() const;

 private:
  static constexpr std::uint64_t kInboxEveryMs = 5'000;
  struct Prepared;
  Result<void> check_reportable(fhir::Discharge& discharge) const;
  struct Open;
  using Locked = BillGate::Locked;
  /// A message under its lock.
  struct Inbound {
    InboxMessage message{};
    bool is_stored = false;
    bool is_withdrawn = false;        ///< its request names another version, so it is not kept
    std::vector<BillFault> passed{};  ///< accepted for the wrong person's stay that it reverses
  };
  struct Source {
    BillRequest request{};
    Hash id{};                   ///< of the message
    Inbound* inbound = nullptr;  ///< null: the bill is `made`, and has no message
    TimeMs arrived{};
    bool is_attended = true;   ///< a request waits
    bool only_enters = false;  ///< nothing is checked or reported yet
    CounterOptions counter{};
    const fhir::Discharge* made = nullptr;
    std::optional<contracts::RecordRef> repeats{};  ///< the version that `made` is a copy of
    std::optional<std::uint32_t> relayed{};         ///< the version of relay()
  };
  /// The valid stays of a file. `report` has the others.
  struct Reportable {
    std::vector<fhir::Discharge> discharges;
    DischargeReport report;
    TimeMs started;
    Stopwatch watch;
  };

  Result<DischargeReport> handle(Source source);
  Result<void> store_message(const Source& source, const Result<fhir::DischargeFile>& read) const;
  Result<void> close_message(const Hash& id, const InboxMessage& message) const;
  Result<std::optional<StaffTask>> ask_for_end_mark(const Source& source) const;
  Result<DischargeReport> resume(const Hash& id, bool only_enters);
  Result<void> resume_newer(const InboxMessage& message, const Hash& own);
  Result<Next> work_off_inbox();
  std::optional<Next> report_due(std::vector<Hash> turns);
  Result<void> tidy_message(const Hash& id);
  Result<bool> take_turn(const fhir::Discharge& discharge, const ReportedStays::Place& place,
                         const Source& source, Open& out) const;
  Result<bool> drop_uncovered(const fhir::Discharge& discharge, const ReportedStays::Place& place,
                              const Source& source, Open& out) const;
  Result<bool> take_answer(const Source& source, Open& open) const;
  Result<void> end_turn(Open& open, const Source& source) const;
  Result<DischargeReport> report_file(Source source);
  Result<fhir::DischargeFile> read_source(const Source& source) const;
  Result<Reportable> read_reportable(const Source& source, TagScope& tags);
  Result<DischargeReport> report_once(const Locked& locked, Reportable file, Source source);
  void wait_for_invoices(const DischargeReport& report) const;
  Result<Next> report_lowered_receipts();
  Result<void> report_same_bill(const EncounterId& stay);
  Result<Prepared> prepare_same_bill(fhir::Discharge same, const ReportedStays::Place& place,
                                     Source source);
  std::vector<fhir::Discharge> take_reportable(fhir::DischargeFile file,
                                               DischargeReport& out) const;
  std::vector<std::size_t> order_of(const std::vector<fhir::Discharge>& discharges) const;
  Result<std::vector<Open>> prepare_all(const Locked& locked,
                                        std::vector<fhir::Discharge> discharges,
                                        const Source& source);
  void store_prepared(const std::vector<Open*>& reports) const;
  std::string copy_message(const contracts::ClaimPayload& bill, const BillHashes& hashes,
                           const EncounterId& stay, const StaysOfFile& others) const;
  Result<Prepared> flag_late_correction(const EarlierReport& earlier,
                                        const contracts::ClaimPayload& bill,
                                        const Hash& hash) const;
  bool is_other_persons(const EarlierReport& earlier, const contracts::ClaimPayload& bill) const;
  Result<bool> pass_gate(const Locked& locked, const fhir::Discharge& discharge,
                         const ReportedStays::Place& place, const Source& source,
                         const StaysOfFile& others, Open& out) const;
  Result<DischargeOutcome> answer_again(const fhir::Discharge& discharge,
                                        const EarlierReport& earlier, const Source& source,
                                        bool is_newest);
  Result<void> state_money(const EncounterId& stay, const BillTotals& totals,
                           const fhir::Discharge& discharge, const Source& source,
                           std::string& note) const;
  Result<void> open_one(const Locked& locked, fhir::Discharge discharge, const Source& source,
                        StaysOfFile& others, Open& out);
  Result<void> open_new_bill(Open& out, fhir::Discharge discharge,
                             const ReportedStays::Place& place, const Source& source,
                             StaysOfFile& others);
  Result<Prepared> prepare(fhir::Discharge discharge, const ReportedStays::Place& place,
                           const BillHashes& hashes, const std::vector<InvoiceTag>& tags,
                           const Source& source);
  Result<void> seal(fhir::Discharge& discharge, const contracts::EncounterState* amended,
                    Prepared& out) const;
  Result<void> add_filings(const contracts::EncounterState* amended, Prepared& out) const;
  void add_report(const contracts::ClaimPayload& bill, bool is_amendment, Prepared& out) const;
  Result<Prepared> reverse(const contracts::ClaimPayload& bill, const ReportedStays::Place& place,
                           const Source& source);
  Result<void> check_repeated(const EarlierReport& earlier, const Source& source) const;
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
  KeyLocks<Hash> messages_;
  Height failed_at_;     ///< certified height when the network last took no message; inbox_ only
  TimeMs next_attempt_;  ///< inbox_ only
  Task inbox_{services_.reconciler,
              {.name = "unsent_discharges", .backoff = {kInboxEveryMs, kInboxEveryMs}},
              [this] { return work_off_inbox(); }};
  Task lowered_receipts_{services_.reconciler,
                         {.name = "lowered_receipts", .backoff = {5'000, 300'000}},
                         [this] { return report_lowered_receipts(); }};
};

}  // namespace baolian::node
