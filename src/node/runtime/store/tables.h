/// Tables of the local store that several parts use. A part declares its other tables itself.
/// Value types are declared where they are used.
///
/// A table that is removed leaves its number unused.
#pragma once

#include <string_view>

#include "node/runtime/store/local_store.h"

namespace baolian::contracts {
struct BalanceOpening;
struct RecordsReport;
struct SubjectId;
enum class ClaimPhase : std::uint8_t;
}  // namespace baolian::contracts

namespace baolian::node {

struct AccumulatorOpening;
struct Authorization;
struct AccountReceipt;
struct BillHashes;
struct BillTotals;
struct CounterReceipt;
struct KeptPreview;
struct UnplacedBill;
struct ConsentSubjects;
struct CountersignedDecision;
struct IndexKeys;
struct KeptDecision;
struct KeptForms;
struct KeptOrder;
struct KeptQuestion;
struct KeptReader;
struct KeptSecrets;
struct KeptStay;
struct KeptSystem;
struct KeptToken;
struct KeyPart;
struct Letter;
struct LetterNumber;
struct LogOpening;
struct LogPart;
struct ListHeads;
struct Notice;
struct NoticeReceipt;
struct OtherVersion;
struct PaymentOrder;
struct QuestionCounts;
struct SignedByPerson;
struct SignedProposal;
struct StaffNote;
struct StayTimes;
struct UnfiledEncounter;
struct WrongAnswer;
struct WrongCodes;

/// Value of a table that only says which keys are in it.
struct Mark {
  FIELDS(Mark){};
};

/// The person's number, by claim, encounter or bill.
inline constexpr Table<Hash, std::string> kPersons{1, "persons", TableClass::permanent};
/// Corrected reports: the person of the newest report by record, and the records of earlier reports
/// by encounter, one in each line. Rows of earlier programs can name several persons.
inline constexpr Table<RecordId, std::string> kLaterPersons{2, "later_persons",
                                                            TableClass::permanent};
inline constexpr Table<EncounterId, std::string> kReplacedRecords{3, "replaced_records",
                                                                  TableClass::permanent};
/// Reported bills, by the commitment to the record list; and the stay as which a bill was reported
/// last, by a hash under a key of this node. The stay is empty if the chain refused the report.
inline constexpr Table<Commitment, BillHashes> kBills{4, "bills", TableClass::permanent};
inline constexpr Table<Salt, KeptStay> kStaysOfBills{5, "stays_of_bills", TableClass::permanent};
/// When the last file arrived that had a reported bill, by the commitment to the record list.
inline constexpr Table<Commitment, TimeMs> kArrivals{37, "arrivals", TableClass::permanent};
/// By the same: the times of the stay, and the hash of the last bill that came too late to correct
/// it.
inline constexpr Table<Commitment, StayTimes> kStayTimes{39, "stay_times", TableClass::permanent};
inline constexpr Table<Commitment, Hash> kLateBills{40, "late_bills", TableClass::work};
/// By the same and the hash of the bill: versions of the stay that are not on the chain.
inline constexpr Table<std::pair<Commitment, Hash>, OtherVersion> kOtherVersions{
    42, "other_versions", TableClass::permanent};
/// The report of a stay when its last correction came. The chain forgets a void report.
inline constexpr Table<EncounterId, OtherVersion> kCorrectedReports{44, "corrected_reports",
                                                                    TableClass::permanent};
/// Stays by hashes of their number and of what a correction may share with them.
inline constexpr Table<std::pair<Salt, EncounterTag>, Mark> kStaysOfSigns{41, "stays_of_signs",
                                                                          TableClass::permanent};
/// The tag with which an invoice was sent, by that of its spelling with the most zeros.
inline constexpr Table<InvoiceTag, InvoiceTag> kSentInvoices{43, "sent_invoices",
                                                             TableClass::permanent};
/// What the insurer's staff decides instead of its program.
inline constexpr Table<PolicyId, StaffNote> kHeldPolicies{6, "held_policies", TableClass::work};
inline constexpr Table<ClaimId, Mark> kHeldClaims{7, "held_claims",
                                                  TableClass::permanent};  ///< of earlier programs
inline constexpr Table<std::pair<EncounterId, ClaimId>, Mark> kHeldStays{23, "held_stays",
                                                                         TableClass::permanent};
inline constexpr Table<ClaimId, StaffNote> kClosedCases{8, "closed_cases", TableClass::permanent};
/// Claims whose bill was corrected too late, and whose person is still the right one.
inline constexpr Table<ClaimId, Mark> kSamePersons{38, "same_persons", TableClass::work};
/// What auditors asked, by the commitment on the chain; and orders for bills, the newest last.
inline constexpr Table<Commitment, KeptQuestion> kAuditQuestions{9, "audit_questions",
                                                                 TableClass::permanent};
inline constexpr Table<std::pair<ClaimId, TimeMs>, KeptOrder> kBillOrders{10, "bill_orders",
                                                                          TableClass::permanent};

/// Decisions by the hash of their content, and what opens a commitment of the chain, by that
/// commitment and the decision: zeros if it was reported or received (commitment_openings.h).
inline constexpr Table<Hash, KeptDecision> kDecisions{11, "decisions", TableClass::permanent};
inline constexpr Table<std::pair<Commitment, Hash>, Mark> kDecisionsByCommitment{
    12, "decisions_by_commitment", TableClass::permanent};
inline constexpr Table<std::pair<GroupElement, Hash>, contracts::BalanceOpening> kSums{
    13, "sums", TableClass::permanent};
inline constexpr Table<std::pair<Commitment, Hash>, AccumulatorOpening> kAccumulators{
    14, "accumulators", TableClass::permanent};
/// Decisions of other insurers that the chain may not have yet, by the end of the countersignature.
inline constexpr Table<std::pair<TimeMs, Hash>, CountersignedDecision> kCountersigned{
    15, "countersigned", TableClass::work};
/// Decisions that adjusters signed, by the hash of their content; and when the hospital was
/// asked about a decision, by decision_id().
inline constexpr Table<Hash, SignedProposal> kSignedProposals{16, "signed_proposals",
                                                              TableClass::work};
inline constexpr Table<Hash, TimeMs> kAskedReporters{17, "asked_reporters", TableClass::work};
/// When a signed proposal got its first signature.
inline constexpr Table<Hash, TimeMs> kFirstSignatures{80, "first_signatures", TableClass::work};
/// By decision_id(). At the insurer: the commitment of a decision that the hospital did not sign
/// when it was sent; and decisions whose openings the hospital has confirmed. At the hospital or
/// the regulator: decisions of the chain whose openings it has checked, so that it may sign late.
inline constexpr Table<Hash, Commitment> kUnanswered{46, "unanswered", TableClass::work};
inline constexpr Table<Hash, Mark> kConfirmedDecisions{47, "confirmed_decisions",
                                                       TableClass::permanent};
inline constexpr Table<Hash, Mark> kCheckedDecisions{48, "checked_decisions",
                                                     TableClass::permanent};
/// Forms of one operation by the commitment of the first, and that commitment by those of the
/// others.
inline constexpr Table<Commitment, KeptForms> kForms{18, "forms", TableClass::permanent};
inline constexpr Table<Commitment, Commitment> kFormLines{19, "form_lines", TableClass::permanent};
/// By hashes under a key of this node.
inline constexpr Table<Hash, Authorization> kCodes{20, "codes", TableClass::transient};
/// For what a code was used. A row of its own, so that backups can be restored in any order.
inline constexpr Table<Hash, Hash> kUsedCodes{24, "used_codes", TableClass::permanent};
inline constexpr Table<Hash, WrongCodes> kWrongCodes{21, "wrong_codes", TableClass::work};

/// Payments, letters and notices each have a table for open ones and one for finished ones. A
/// backup can bring an open row back; the finished row counts then. Payments and letters are by
/// decision_id().
inline constexpr Table<Hash, PaymentOrder> kOpenPayments{25, "open_payments", TableClass::work};
inline constexpr Table<Hash, PaymentOrder> kPostedPayments{26, "posted_payments",
                                                           TableClass::permanent};
/// Payments that the chain has and whose answer this node lost. A backup may bring the posted row.
inline constexpr Table<Hash, PaymentOrder> kRebuiltPayments{36, "rebuilt_payments",
                                                            TableClass::permanent};
inline constexpr Table<Hash, Letter> kWaitingLetters{27, "waiting_letters", TableClass::work};
inline constexpr Table<Hash, Letter> kGivenLetters{28, "given_letters", TableClass::permanent};
inline constexpr Table<Hash, Notice> kWaitingNotices{29, "waiting_notices", TableClass::work};
inline constexpr Table<Hash, NoticeReceipt> kNoticeReceipts{30, "notice_receipts",
                                                            TableClass::permanent};
/// Of the letters that wait.
inline constexpr Table<std::pair<ClaimId, Hash>, Mark> kLettersOfClaims{35, "letters_of_claims",
                                                                        TableClass::work};
/// The number of the decision whose letter a request got. It serves only retries.
inline constexpr Table<std::pair<ClaimId, RequestId>, LetterNumber> kLettersOfRequests{
    84, "letters_of_requests", TableClass::transient};
/// Letters that were printed together, by newest_first() of that time.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kPrintedLetters{81, "printed_letters",
                                                                      TableClass::permanent};
/// By newest_first() of the time of the order.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kPaymentsByTime{31, "payments_by_time",
                                                                      TableClass::permanent};
/// Reverses the order of times, and restores it.
constexpr TimeMs newest_first(TimeMs time) { return TimeMs{~time.value}; }

/// Stays that may still be filed, by the commitment to their record list; and that commitment by a
/// hash of each pseudonym of the person, under a key of this node.
inline constexpr Table<Commitment, UnfiledEncounter> kStays{32, "stays", TableClass::work};
inline constexpr Table<std::pair<Hash, Commitment>, Mark> kStaysOfPersons{33, "stays_of_persons",
                                                                          TableClass::work};
/// Stays whose claims are all filed, by day_of_lapse().
inline constexpr Table<std::pair<TimeMs, EncounterId>, UnfiledEncounter> kFiledStays{
    34, "filed_stays", TableClass::work};
inline constexpr std::uint64_t kLapseDayMs = 86'400'000;
constexpr TimeMs day_of_lapse(TimeMs lapses_at) {
  return TimeMs{lapses_at.value / kLapseDayMs * kLapseDayMs};
}

/// By hashes under a key of this node: the secrets of a number, the number behind a pseudonym, and
/// where the person of another hospital's visit has consented.
inline constexpr Table<Salt, KeptSecrets> kSecrets{110, "secrets", TableClass::work};
inline constexpr Table<Salt, std::string> kPersonsOfPseudonyms{111, "persons_of_pseudonyms",
                                                               TableClass::permanent};
inline constexpr Table<Salt, ConsentSubjects> kConsentsOfVisits{112, "consents_of_visits",
                                                                TableClass::index};
/// An evaluator's key parts by their check values; and these by the hash of a KeyPartRequest.
inline constexpr Table<GroupElement, KeyPart> kKeyParts{113, "key_parts", TableClass::work};
inline constexpr Table<Hash, GroupElement> kDraftParts{114, "draft_parts", TableClass::transient};
using CivilDay = Number<struct CivilDayTag>;
/// By the institution that asked, and by the evaluator that answered.
inline constexpr Table<std::pair<CivilDay, InstitutionId>, QuestionCounts> kQuestionCounts{
    115, "question_counts", TableClass::permanent};
inline constexpr Table<std::pair<CivilDay, InstitutionId>, WrongAnswer> kWrongAnswers{
    116, "wrong_answers", TableClass::permanent};
/// What an attestor cannot derive again without the evaluators: the lists that had the person of a
/// pseudonym, and the pseudonym of a person's key.
inline constexpr Table<Pseudonym, ListHeads> kListsOfPseudonyms{117, "lists_of_pseudonyms",
                                                                TableClass::permanent};
inline constexpr Table<PublicKey, contracts::SubjectId> kSubjectsOfKeys{118, "subjects_of_keys",
                                                                        TableClass::permanent};
/// A person's signature on which the attestor signed, by the commitment to the form and its hash.
inline constexpr Table<std::pair<Commitment, Hash>, SignedByPerson> kPersonSignatures{
    119, "person_signatures", TableClass::permanent};
/// Stays that a consent names. They keep their tag if the keys change before their report.
inline constexpr Table<EncounterId, Mark> kStaysOfConsents{120, "stays_of_consents",
                                                           TableClass::permanent};

/// When the store was missing and was made anew. `baolian restore --missing` removes the rows.
inline constexpr Table<TimeMs, Mark> kLosses{22, "losses", TableClass::transient};

using TokenId = FixedBytes<struct TokenIdTag, 16>;
/// A restore erases them: a backup does not show which were ended after it.
inline constexpr Table<TokenId, KeptToken> kTokens{70, "tokens", TableClass::transient};

/// What the institution calls its members. The chain has no names.
inline constexpr Table<MemberId, std::string> kMemberNames{95, "member_names",
                                                           TableClass::permanent};
/// Why an attestor did not confirm the consent of a policy: the name of an AttestationState. The
/// attestor can be asked again.
inline constexpr Table<PolicyId, std::string> kAttestorAnswers{96, "attestor_answers",
                                                               TableClass::index};

/// Access logs of the institution's own systems (records/reports/kept_logs.h).
using SystemId = FixedBytes<struct SystemIdTag, 16>;  ///< hash of the name
using LogMark = FixedBytes<struct LogMarkTag, 16>;    ///< hash under a key of this node, or random
using LogPartKey = std::pair<SystemId, std::pair<TimeMs, LogMark>>;  ///< with the hour
using ReportNumber = Number<struct ReportNumberTag>;
inline constexpr Table<SystemId, KeptSystem> kLogSystems{130, "log_systems", TableClass::permanent};
inline constexpr Table<LogMark, std::string> kPatientNumbers{131, "patient_numbers",
                                                             TableClass::permanent};
inline constexpr Table<LogMark, KeptReader> kLogReaders{132, "log_readers", TableClass::permanent};
/// The accesses and the persons of a day.
inline constexpr Table<std::pair<TimeMs, LogMark>, Mark> kLogMarks{133, "log_marks",
                                                                   TableClass::work};
inline constexpr Table<LogPartKey, LogPart> kLogParts{134, "log_parts", TableClass::work};
inline constexpr Table<std::pair<SystemId, ReportNumber>, LogOpening> kLogOpenings{
    135, "log_openings", TableClass::work};
/// Accesses that wait for their person or their time; how many of a part wait for a report; reports
/// on their way. Those of a backup may have been reported since.
inline constexpr Table<LogPartKey, LogPart> kHeldLogParts{136, "held_log_parts",
                                                          TableClass::transient};
inline constexpr Table<LogPartKey, std::uint64_t> kQueuedLogParts{137, "queued_log_parts",
                                                                  TableClass::transient};
inline constexpr Table<std::pair<SystemId, ReportNumber>, contracts::RecordsReport> kOpenReports{
    138, "open_reports", TableClass::transient};

/// The hospital's side of a settlement (claims/decisions/stay_ledger.h): the amounts of a bill and
/// its earlier versions, by the commitment to the record list; what the patient paid; the stays
/// that may have open points.
inline constexpr Table<Commitment, BillTotals> kBillTotals{140, "bill_totals",
                                                           TableClass::permanent};
inline constexpr Table<EncounterId, CounterReceipt> kCounterReceipts{141, "counter_receipts",
                                                                     TableClass::work};
inline constexpr Table<EncounterId, Mark> kCounterStays{142, "counter_stays", TableClass::work};
/// Next versions of bills that the chain may not have yet, by record and commitment.
inline constexpr Table<std::pair<RecordId, Commitment>, UnplacedBill> kUnplacedBills{
    143, "unplaced_bills", TableClass::work};
/// The last preview of a stay, by a hash under a key of this node.
inline constexpr Table<Salt, KeptPreview> kPreviews{144, "previews", TableClass::work};
/// The insurer's side: for which sums a claim's payout was found unchanged; cases of kept money
/// that an adjuster closed, by decision_id(); decisions that book returned money, by
/// newest_first().
inline constexpr Table<ClaimId, Hash> kCheckedPayouts{145, "checked_payouts", TableClass::index};
inline constexpr Table<Hash, StaffNote> kClosedKeptCases{146, "closed_kept_cases",
                                                         TableClass::permanent};
inline constexpr Table<std::pair<TimeMs, ClaimId>, LetterNumber> kMoneyBack{147, "money_back",
                                                                            TableClass::permanent};
/// The bank's reference of a monthly account, by the hash of its id.
inline constexpr Table<Hash, AccountReceipt> kAccountReceipts{148, "account_receipts",
                                                              TableClass::permanent};
/// What the first answer to a bill told the clerk, by the commitment to the record list.
inline constexpr Table<Commitment, std::string> kBillNotes{149, "bill_notes",
                                                           TableClass::permanent};

/// When a member was enrolled. The node computes these rows from its blocks.
inline constexpr Table<std::pair<InstitutionId, MemberId>, TimeMs> kMembersSince{
    45, "members_since", TableClass::permanent};

/// Indexes of claims (claims/decisions/claim_index.cpp).
///
/// Claims with steps for the node, by hospital; and with steps for staff, by deadline.
inline constexpr Table<std::pair<InstitutionId, ClaimId>, Mark> kOpenWork{49, "open_work",
                                                                          TableClass::index};
inline constexpr Table<std::pair<TimeMs, ClaimId>, Mark> kCases{50, "cases", TableClass::index};
/// The claims that this institution may see. The time is newest_first() of the filing.
inline constexpr Table<std::pair<contracts::ClaimPhase, ClaimId>, Mark> kClaimsByPhase{
    51, "claims_by_phase", TableClass::index};
inline constexpr Table<std::pair<contracts::ClaimPhase, std::pair<TimeMs, ClaimId>>, Mark>
    kClaimsByTime{52, "claims_by_time", TableClass::index};
/// The same by their hospital and by their insurer, if that is another institution.
inline constexpr Table<
    std::pair<InstitutionId, std::pair<contracts::ClaimPhase, std::pair<TimeMs, ClaimId>>>, Mark>
    kClaimsOfParties{82, "claims_of_parties", TableClass::index};
/// Decisions of this insurer that need a letter, by its deadline and decision_id().
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kLettersByDue{83, "letters_by_due",
                                                                    TableClass::index};
/// The claims that this institution may see.
inline constexpr Table<std::pair<PolicyId, ClaimId>, Mark> kClaimsOfPolicies{
    53, "claims_of_policies", TableClass::index};
/// The keys that a claim has in these indexes; and the last block that they cover, by their
/// version.
inline constexpr Table<ClaimId, IndexKeys> kIndexedClaims{55, "indexed_claims", TableClass::index};
inline constexpr Table<Height, Height> kIndexedUpTo{56, "indexed_up_to", TableClass::index};
/// The index of records (records/access/record_index.h). It has no row in kRecordsIndexed while it
/// is built.
inline constexpr Table<std::pair<RecordId, ClaimId>, Mark> kClaimsOfRecords{57, "claims_of_records",
                                                                            TableClass::index};
inline constexpr Table<RecordId, EncounterId> kStaysOfRecords{58, "stays_of_records",
                                                              TableClass::index};
inline constexpr Table<RecordId, Mark> kHeldRecords{59, "held_records", TableClass::index};
/// By a hash of the person's care pseudonym, under a key of this node.
inline constexpr Table<std::pair<Salt, RecordId>, Mark> kRecordsOfPersons{61, "records_of_persons",
                                                                          TableClass::index};
/// By custodian: records that were accessed without a known person, and own reversed bills.
inline constexpr Table<std::pair<InstitutionId, RecordId>, Mark> kUnassignedRecords{
    62, "unassigned_records", TableClass::index};
// Stores of release 0.4 have rows in table 63.
inline constexpr Table<Height, Mark> kRecordsIndexed{60, "records_indexed", TableClass::index};
/// Claims by a payout and stays by their number (records/access/search_words.h).
inline constexpr Table<std::pair<Salt, Salt>, Hash> kSearchWords{100, "search_words",
                                                                 TableClass::index};

}  // namespace baolian::node
