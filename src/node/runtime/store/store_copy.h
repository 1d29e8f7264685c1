/// Copies of the local store for `baolian backup`. Another process could miss a file that the node
/// just replaced, so the node itself makes the copy: the command writes `<data>/local.wanted`, and
/// the node answers with the folder `<data>/local.copy` and deletes the request.
#pragma once

#include <string>

#include "node/runtime/scheduling/controller.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The node's part.
class StoreCopier {
 public:
  /// The references outlive this object.
  StoreCopier(Reconciler& reconciler, const LocalStore& store, std::string data_directory);

 private:
  Next copy_if_wanted() const;

  const LocalStore& store_;
  const std::string data_;
  Task task_;
};

/// The command's part: returns the folder of the copy, which the caller removes. Requires: a node
/// that has the store open. Returns: Errc::timed_out, Errc::io_failed.
Result<std::string> request_store_copy(const std::string& data_directory);

}  // namespace baolian::node
