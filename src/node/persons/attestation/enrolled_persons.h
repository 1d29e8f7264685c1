/// Persons whose enrolment is on the chain and who have not been notified yet. An insurer enrols
/// many persons in one operation, so they are stored and notified together.
#pragma once

#include <functional>
#include <mutex>
#include <set>
#include <string>

#include "core/result.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/store/consent_forms.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

/// Files enrolled/<hash of the forms>.sealed, each removed when its persons were notified.
/// Threads: safe for concurrent use.
class EnrolledPersons {
 public:
  /// The notices must outlive this object. Returns: Errc::io_failed.
  static Result<std::unique_ptr<EnrolledPersons>> open(const std::string& data_directory,
                                                       const vault::StorageKeys& key,
                                                       NotificationOutbox& notices);

  /// Whether a consent that an enrolment brought was not named here before, as far as this process
  /// remembers: the newest million. An insurer may ask for the same confirmation again and again.
  bool is_new(const ConsentId& consent);
  /// Stores the persons durably, without their one-time codes. Returns: Errc::io_failed.
  Result<void> keep(ShownForms forms) const;

  /// Notifies waiting persons while `goes_on` returns true. `text` returns the message; it is
  /// called only if persons wait. After a failed delivery the next attempt is made a minute later.
  void tell(TimeMs now, const std::function<std::string()>& text,
            const std::function<bool()>& goes_on);

 private:
  EnrolledPersons(vault::SealedDirectory waiting, NotificationOutbox& notices)
      : waiting_(std::move(waiting)), notices_(notices) {}
  Result<void> tell_file(const std::string& name, const std::string& text, TimeMs now);

  const vault::SealedDirectory waiting_;
  NotificationOutbox& notices_;
  std::mutex telling_;  ///< one thread at a time; guards the members below
  TimeMs not_before_;
  std::mutex named_mutex_;
  std::set<ConsentId> named_;
  std::set<ConsentId> named_before_;
  std::set<std::string> unreadable_;  ///< reported once; the operator must handle them
};

}  // namespace baolian::node
