/// At an insurer or bureau: stores submissions, brings them to the office, and follows their state.
///
/// Threads: safe for concurrent use.
#pragma once

#include "node/persons/correspondence/notification_outbox.h"
#include "node/regions/invoices/invoice_messages.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node::invoices {

class InvoiceSender {
 public:
  /// Both arguments outlive this object.
  InvoiceSender(const Services& services, NotificationOutbox& notices);

  /// The office, if this node can take a submission of this person. Returns: as named_office();
  /// Errc::not_authorized; Errc::not_found without a policy; the errors of Pseudonyms::find().
  Result<InstitutionId> office_for(const std::string& person) const;

  struct Submitted {
    Submission row;
    bool is_repeated = false;
  };
  /// Durable when it returns. The same files are the same submission, until that is returned.
  /// Returns: Errc::limit_exceeded if too many of this person wait.
  Result<Submitted> submit(const InstitutionId& office, const std::string& person,
                           const SubmittedFiles& files);

  /// Asks the office about these rows, and updates them. At a bureau, it adds what other senders
  /// have of `person`. Returns whether the office has answered.
  Result<bool> refresh(std::vector<Submission>& rows, const std::string& person = {});

 private:
  Result<Next> reconcile(const Hash& id);
  Result<Submission> send(const Submission& row);
  Result<Submission> take_status(const Submission& asked, const SubmissionStatus* status);

  const Services& services_;
  NotificationOutbox& notices_;
  KeyLocks<Hash> locks_;
  Controller<Hash> submissions_;
};

}  // namespace baolian::node::invoices
