/// Copies of the local store for `baolian backup`. Another process could miss a file that the node
/// just replaced, so the node itself makes the copy: the command writes `<data>/local.wanted`, and
/// the node answers with the folder `<data>/local.copy` and deletes the request.
#pragma once

#include <future>
#include <string>

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The node's part. Threads: one of its own while it copies.
class StoreCopier {
 public:
  /// `store` outlives this object.
  StoreCopier(const LocalStore& store, std::string data_directory)
      : store_(store), data_(std::move(data_directory)) {}

  /// Begins a copy if a command waits for one. The node calls this again and again.
  void watch();

 private:
  void copy() const;

  const LocalStore& store_;
  const std::string data_;
  std::future<void> copying_;
};

/// The command's part: returns the folder of the copy, which the caller removes. Requires: a node
/// that has the store open. Returns: Errc::timed_out, Errc::io_failed.
Result<std::string> request_store_copy(const std::string& data_directory);

}  // namespace baolian::node
