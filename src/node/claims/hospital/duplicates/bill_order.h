/// Which of two files of a stay is newer (docs/spec/counter.md, "Which file is newer"). The order
/// of arrival shows nothing, and two senders may have different clocks. A cancellation is a version
/// of the bill too, also if the stay has no report.
///
/// The functions return the errors of LocalStore::get().
#pragma once

#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/duplicates/bill_sender.h"
#include "node/claims/hospital/duplicates/check_marks.h"

namespace baolian::node {

/// The less certain, the higher.
enum class BillOrder : std::uint8_t {
  newer,        ///< by its content, or by a time that the hospital vouches for
  dated_later,  ///< by a time that a program may have set when it sent an old bill
  own_file,     ///< only the clerk who has selected both files can know
  unknown,
  older,  ///< by its time
};

/// Keys of kBillSenders: for the version with this record list, for the draft with this id, for
/// a stay that was cancelled before any report, and for the refused files of a stay.
Salt senders_key(const Services& services, const Commitment& list);
Salt draft_senders_key(const Services& services, const std::string& draft);
Salt cancellation_key(const Services& services, const contracts::ClaimPayload& bill);
Salt refusal_key(const Services& services, const contracts::ClaimPayload& bill);

/// A file of this stay has cancelled or replaced the invoice, and not issued it again.
FileMark cancelled_invoice_mark(const Services& services, const contracts::ClaimPayload& bill,
                                const std::string& number);
bool is_invoice_cancelled(const Services& services, const contracts::ClaimPayload& bill,
                          const std::string& number);

/// Keeps what each invoice of this version charges.
void index_invoice_charges(const Services& services, const EncounterId& stay,
                           const contracts::ClaimPayload& bill, const Hash& version,
                           Changes& changes);
/// Whether the bill has a reported invoice with other charges. Its further invoices then do not
/// show which of the two is right.
bool changes_invoice(const Services& services, const EncounterId& stay,
                     const contracts::ClaimPayload& bill, const BillTotals& reported);

/// Whether a bill that ends at `end` goes beyond an interim bill that ends at `interim_end`.
bool follows_interim(bool is_interim, TimeMs end, TimeMs interim_end);

/// For every file that the node reads, whatever becomes of it. If it cancels a stay,
/// a first bill of that stay must show that it is newer, under any stay number.
Result<void> note_cancellation(const Services& services, const fhir::Discharge& file,
                               const BillSender& sender);
/// For an unreported stay that the node cannot read, and so knows only by number and first day.
/// `exported`: the time that the file states, or zero.
void note_unread_file(const Services& services, const fhir::SkippedStay& stay,
                      const BillSender& sender, TimeMs exported, Changes& changes);
/// The same under any stay number, for an inpatient with one of these ID numbers.
void note_unread_patient(const Services& services, const std::vector<std::string>& persons,
                         std::uint32_t first_day, const BillSender& sender, TimeMs exported,
                         Changes& changes);
/// For the bill of an unreported stay whose request has failed before the gate saw it.
Result<void> note_failed_bill(const Services& services, const fhir::Discharge& file,
                              const BillSender& sender);
/// For a file that makes no new version. If it cancels an invoice that this node has never seen,
/// a file is missing, and the invoices of the next one do not show that it is the newest.
void note_missing_file(const Services& services, const ReportedStays& reported,
                       const fhir::Discharge& file, const std::optional<EarlierReport>& earlier);

/// How the file stands to the newest version of its stay. It is `newer` if there is none.
Result<BillOrder> order_of_file(const Services& services, const ReportedStays& reported,
                                const fhir::Discharge& file, const BillSender& sender,
                                const std::optional<EarlierReport>& earlier);
/// How the version `key` stands to a file that it has overtaken, by times and senders alone.
Result<BillOrder> order_of_version(const Services& services, const Salt& key,
                                   const fhir::Discharge& file, const BillSender& sender);

/// For a file that becomes or repeats the version `key`.
Result<void> add_sender(const Services& services, const fhir::Discharge& file,
                        const BillSender& sender, const Salt& key, Changes& changes);
/// For a version that repeats the bill; both are named by their record lists.
Result<void> copy_senders(const Services& services, const Commitment& from, const Commitment& to);

}  // namespace baolian::node
