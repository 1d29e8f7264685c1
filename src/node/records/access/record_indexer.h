/// Writes the rows of record_index.h for a series of events.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// As index_records(), but consecutive registrations share one write. Only for the event loop.
class RecordIndexer {
 public:
  explicit RecordIndexer(const Services& services) : services_(services) {}

  void add(const ledger::Event& event);
  /// Call it before anybody relies on the rows of the added events.
  void flush();

 private:
  const Services& services_;
  Changes registrations_;
};

}  // namespace baolian::node
