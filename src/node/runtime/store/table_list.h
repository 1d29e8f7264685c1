/// The tables that a backup holds and a check reads: all but the indexes.
#pragma once

#include <array>

#include "node/runtime/store/bill_checks.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/history_answers.h"
#include "node/runtime/store/key_officers.h"
#include "node/runtime/store/log_losses.h"
#include "node/runtime/store/paid_policies.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/receipts.h"
#include "node/runtime/store/rejected_stays.h"
#include "node/runtime/store/reported_deaths.h"
#include "node/runtime/store/signed_settlements.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/bill_risk.h"
#include "node/runtime/tables/correction_tables.h"
#include "node/runtime/tables/death_warning_tables.h"
#include "node/runtime/tables/emergency_tables.h"
#include "node/runtime/tables/erasure_request_tables.h"
#include "node/runtime/tables/export_tables.h"
#include "node/runtime/tables/flag_tables.h"
#include "node/runtime/tables/lab_tables.h"
#include "node/runtime/tables/name_tables.h"
#include "node/runtime/tables/office_tables.h"
#include "node/runtime/tables/phone_tables.h"
#include "node/runtime/tables/plain_file_tables.h"
#include "node/runtime/tables/staff_checks.h"

namespace baolian::node {

struct TableInfo {
  std::uint8_t number;
  std::string_view name;
  /// The folder of sealed files that earlier programs had for these rows; empty: none. `baolian
  /// restore` and the findings of `baolian audit verify-node` name it.
  std::string_view folder;
  /// A node never removes rows, so an old copy does no harm.
  bool only_grows;
};

template <typename Key, typename Value>
constexpr TableInfo info_of(const Table<Key, Value>& table, std::string_view folder,
                            bool only_grows) {
  return {table.number, table.name, folder, only_grows};
}

inline constexpr std::array kTables = {
    info_of(kPersons, "recipients", true),
    info_of(kLaterPersons, "recipients", true),
    info_of(kReplacedRecords, "recipients", true),
    info_of(kBills, "reported", true),
    info_of(kStaysOfBills, "reported", true),
    info_of(kArrivals, "reported", true),
    info_of(kStayTimes, "reported", true),
    info_of(kLateBills, "reported", false),
    info_of(kOtherVersions, "reported", true),
    info_of(kStaysOfSigns, "reported", true),
    info_of(kCorrectedReports, "reported", true),
    info_of(kSentInvoices, "reported", true),
    info_of(kHeldPolicies, "staff-reviews", false),
    info_of(kHeldClaims, "staff-reviews", false),
    info_of(kHeldStays, "staff-reviews", false),
    info_of(kClosedCases, "staff-reviews", false),
    info_of(kSamePersons, "staff-reviews", false),
    info_of(kScreenedBills, "", false),
    info_of(kStoppedStays, "", false),
    info_of(kComparedBills, "", true),
    info_of(kAuditQuestions, "questions", false),
    info_of(kBillOrders, "questions", false),
    info_of(kDecisions, "openings", true),
    info_of(kDecisionsByCommitment, "openings", true),
    info_of(kSums, "openings", true),
    info_of(kAccumulators, "openings", true),
    info_of(kCountersigned, "", false),
    info_of(kSignedProposals, "pending-decisions", false),
    info_of(kAskedReporters, "pending-decisions", false),
    info_of(kFirstSignatures, "", false),
    info_of(kPrintedLetters, "", false),
    info_of(kForms, "consents", true),
    info_of(kFormLines, "consents", true),
    info_of(kCodes, "authorizations", true),
    info_of(kUsedCodes, "authorizations", true),
    info_of(kWrongCodes, "wrong-codes", false),
    info_of(kOpenPayments, "payments", false),
    info_of(kPostedPayments, "payments", true),
    info_of(kRebuiltPayments, "payments", true),
    info_of(kPaymentsByTime, "payments", true),
    info_of(kEmbeddedPayments, "", true),
    info_of(kUnfetchedNotices, "", true),
    info_of(kWaitingLetters, "letters", false),
    info_of(kLettersOfClaims, "letters", false),
    info_of(kGivenLetters, "letters", true),
    info_of(kWaitingNotices, "notice-outbox", false),
    info_of(kNoticeReceipts, "notice-receipts", true),
    info_of(kErasureTasks, "", false),
    info_of(kStays, "pending", false),
    info_of(kStaysOfPersons, "pending", false),
    info_of(kFiledStays, "pending-filed", false),
    info_of(kLogSystems, "", false),
    info_of(kPatientNumbers, "", false),
    info_of(kLogReaders, "", false),
    info_of(kLogMarks, "", false),
    info_of(kLogParts, "", false),
    info_of(kLogOpenings, "", false),
    info_of(kUnreadableLines, "", false),
    info_of(kForgottenRows, "", false),
    info_of(kLogSenders, "", false),
    info_of(kLogIssuers, "", false),
    info_of(kVisits, "", false),
    info_of(kVisitsArrived, "", false),
    info_of(kStaffNumbers, "", false),
    info_of(kSecrets, "", false),
    info_of(kPersonsOfPseudonyms, "", true),
    info_of(kKeyParts, "", true),
    info_of(kStatedEmergencies, "", true),
    info_of(kEmergencyCursors, "", false),
    info_of(kPersonsAsked, "", false),
    info_of(kQuestionCounts, "", true),
    info_of(kWrongAnswers, "", true),
    info_of(kStoreGaps, "", true),
    info_of(kListsOfPseudonyms, "", true),
    info_of(kSubjectsOfKeys, "", true),
    info_of(kPortalQuestions, "", false),
    info_of(kKeySuccessors, "", false),
    info_of(kKeyCodeIssuers, "", true),
    info_of(kPersonSignatures, "", true),
    info_of(kStaysOfConsents, "", true),
    info_of(kMemberNames, "", false),
    info_of(kMembersSince, "", false),
    info_of(kUnanswered, "", false),
    info_of(kConfirmedDecisions, "", false),
    info_of(kCheckedDecisions, "", false),
    info_of(kBureauErrands, "", false),
    info_of(kPremiumRefusals, "", true),
    info_of(kOpenDebits, "", false),
    info_of(kPayees, "", true),
    info_of(kReportedDeaths, "", false),
    info_of(kShownDeaths, "", false),
    info_of(kDeathWarnings, "", true),
    info_of(kUnconfirmedWarnings, "", false),
    info_of(kLastPolicyEnds, "", true),
    info_of(kOpeningTotals, "", true),
    info_of(kBillTotals, "", true),
    info_of(kBillNotes, "", true),
    info_of(kPatientNames, "", false),
    info_of(kStaysOfNames, "", false),
    info_of(kStaysOfInvoices, "", true),
    info_of(kSourceTimes, "", true),
    info_of(kBillSenders, "", true),
    info_of(kBillConflicts, "", false),
    info_of(kDecisionsOnOtherFacts, "", true),
    info_of(kMisreportedRows, "", false),
    info_of(kSuperseded, "", true),
    info_of(kChargesOfBills, "", false),
    info_of(kReceiptTotals, "", false),
    info_of(kSeenByClerks, "", false),
    info_of(kCancelledInvoices, "", false),
    info_of(kBillConfirmations, "", false),
    info_of(kFileDoubts, "", false),
    info_of(kDeathStamps, "", true),
    info_of(kDeathRecorders, "", false),
    info_of(kDeathWithdrawals, "", true),
    info_of(kCallHistories, "", true),
    info_of(kRejectedStays, "", false),
    info_of(kCounterReceipts, "", false),
    info_of(kCounterStays, "", false),
    info_of(kStatedReceipts, "", false),
    info_of(kReceiptTimes, "", false),
    info_of(kReceiptChanges, "", false),
    info_of(kUnsentStatements, "", false),
    info_of(kUnrecordedStatements, "", false),
    info_of(kStatedRefunds, "", false),
    info_of(kShownAmounts, "", false),
    info_of(kExportTasks, "", false),
    info_of(kExportHomes, "", false),
    info_of(kHomeAccounts, "", false),
    info_of(kRegionTransfers, "", false),
    info_of(kUnplacedBills, "", false),
    info_of(kOfficeStays, "", true),
    info_of(kStaysOfHospitals, "", true),
    info_of(kRelayedVersions, "", true),
    info_of(kOfficeCounts, "", false),
    info_of(kPreviews, "", false),
    info_of(kClosedKeptCases, "", true),
    info_of(kClosedPayoutCases, "", true),
    info_of(kSettledOutside, "", false),
    info_of(kBookingsDue, "", false),
    info_of(kLabApprovals, "", false),
    info_of(kFlags, "", false),
    info_of(kListedFlags, "", false),
    info_of(kFlagsByTime, "", false),
    info_of(kFlagsByGroup, "", false),
    info_of(kRiskRules, "", false),
    info_of(kCheckedStays, "", false),
    info_of(kDaysWithoutBlocks, "", false),
    info_of(kOwnStays, "", true),
    info_of(kNewPolicyYears, "", true),
    info_of(kPaidPolicies, "", false),
    info_of(kMoneyBack, "", true),
    info_of(kAccountReceipts, "", true),
    info_of(kHistoryAnswers, "", true),
    info_of(kSignedSettlements, "", true),
    info_of(kEnrolledPolicies, "", true),
    info_of(kPoliciesOfHolders, "", true),
};

}  // namespace baolian::node
