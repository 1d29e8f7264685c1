/// Spares an ordinary start the scans of whole tables (ControllerOptions::resumes).
///
/// A node that stops cleanly stores the keys that still wait. The next start takes them only if it
/// finds everything as it was left. After a crash, a restore, or a change of program, keys or
/// configuration, each controller scans.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

class CleanStops {
 public:
  /// `services` must outlive this object.
  explicit CleanStops(const Services& services);

  /// Call it after all controllers are made, before the reconciler starts.
  void resume() const;
  /// Call it after the reconciler has stopped, and the cursor of events is saved.
  void note() const;

 private:
  const Services& services_;
  Hash circumstances_;
};

}  // namespace baolian::node
