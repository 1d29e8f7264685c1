/// At the office: takes submissions, and reports or returns them as its clerks decide.
///
/// Threads: safe for concurrent use. Decisions about one submission wait for each other.
#pragma once

#include "node/claims/common/public_contents.h"
#include "node/regions/invoices/invoice_messages.h"
#include "node/regions/invoices/invoices_api.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node::invoices {

class InvoiceOffice {
 public:
  /// Both arguments outlive this object. Adds the calls and the task.
  InvoiceOffice(const Services& services, const PublicContents& contents);

  /// The chain says whether a bill is reported, because a report can outlast its request.
  SubmissionStatus status_of(const Submission& row) const;

  Result<Submission> accept(const ApiCall& call, const v1::AcceptInvoice::In& in);
  Result<Submission> send_back(const ApiCall& call, const v1::ReturnInvoice::In& in);

 private:
  struct Opened;
  Result<Opened> open(const ApiCall& call, const std::string& digits);
  Result<InvoiceTaken> take_part(const InstitutionId& from, const InvoiceSubmission& part);
  Result<InvoicesAnswer> answer(const InstitutionId& from, const InvoicesQuestion& question);
  SubmissionStatus status_for(const InstitutionId& asker, const Submission& row) const;
  Result<Next> reconcile(const Hash& id);

  const Services& services_;
  const PublicContents& contents_;
  KeyLocks<Hash> locks_;
  Controller<Hash> submissions_;
};

}  // namespace baolian::node::invoices
