/// Backups that the node makes when an administrator asks. A restart ends one unfinished.
#pragma once

#include <vector>

#include "core/mutex.h"
#include "node/consortium/maintenance/backup_api.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class BackupRunner {
 public:
  explicit BackupRunner(const Services& services);
  std::vector<ApiRoute> routes();

 private:
  v1::BackupState state();
  Result<v1::BackupState> start(const ApiCall& call);
  Next run_if_wanted();

  const Services& services_;
  Mutex mutex_;
  v1::BackupState state_ GUARDED_BY(mutex_);
  Task task_;
};

}  // namespace baolian::node
