/// Persons whose enrolment is on the chain and who have not been notified yet. An insurer enrols
/// many persons in one operation, so they are stored and notified together.
#pragma once

#include <functional>
#include <mutex>
#include <set>
#include <string>

#include "core/result.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/store/consent_forms.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

/// Files enrolled/<hash of the forms>.sealed, each removed when the outbox has its notices.
/// Threads: safe for concurrent use.
class EnrolledPersons {
 public:
  using Text = std::function<std::string()>;
  /// The notices must outlive this object. Returns: Errc::io_failed.
  static Result<std::unique_ptr<EnrolledPersons>> open(const std::string& data_directory,
                                                       const vault::StorageKeys& key,
                                                       NotificationOutbox& notices,
                                                       Reconciler& reconciler, Text text);

  /// Whether a consent that an enrolment brought was not named here before, as far as this process
  /// remembers: the newest million. An insurer may ask for the same confirmation again and again.
  bool is_new(const ConsentId& consent);
  /// Stores the persons durably, without their one-time codes. Returns: Errc::io_failed.
  Result<void> keep(ShownForms forms) const;

 private:
  EnrolledPersons(vault::SealedDirectory waiting, NotificationOutbox& notices,
                  Reconciler& reconciler, Text text);
  Result<KeyPage<std::string>> scan() const;
  Result<Next> notify(const std::string& name);

  const vault::SealedDirectory waiting_;
  NotificationOutbox& notices_;
  const Text text_;
  std::mutex named_mutex_;
  std::set<ConsentId> named_;
  std::set<ConsentId> named_before_;
  Controller<std::string> files_;
};

}  // namespace baolian::node
