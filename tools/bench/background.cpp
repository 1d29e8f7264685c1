#include "bench/background.h"

#include <thread>

namespace baolian::bench {
namespace {

/// Calls under way at most: more than a network that keeps up with its rate needs.
constexpr std::size_t kClients = 48;

}  // namespace

Result<Tally> read_beside(const Settings& settings, const Records& records,
                          Departments& departments,
                          const std::function<Result<void>()>& foreground) {
  const auto script = [&](std::size_t hospital) {
    return make_script("readings", records, hospital, settings.ops_per_tx);
  };
  Drive drive(departments, /*tx_per_call=*/1, script, settings.seed);
  Crew crew({.clients = kClients,
             .calls_per_s = settings.background_rate / static_cast<double>(settings.ops_per_tx)});
  Result<Tally> tally = Tally{};
  std::thread thread([&] { tally = crew.run(drive, [] {}); });
  const Result<void> done = foreground();
  crew.end();
  thread.join();
  TRY(done);
  return tally;
}

}  // namespace baolian::bench
