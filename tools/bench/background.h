/// Readings at a rate, beside the workload that is measured.
#pragma once

#include <functional>

#include "bench/drive.h"
#include "bench/records.h"
#include "bench/settings.h"

namespace baolian::bench {

/// Sends settings.background_rate operations a second, on other threads, while `foreground` runs.
/// Then waits for all outcomes; their times count from this call.
/// Returns: errors of `foreground`, or else of the readings.
Result<Tally> read_beside(const Settings& settings, const Records& records,
                          Departments& departments,
                          const std::function<Result<void>()>& foreground);

}  // namespace baolian::bench
