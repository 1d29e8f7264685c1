#include "node/runtime/scheduling/clean_stop.h"

#include <spdlog/spdlog.h>

#include "core/file.h"
#include "crypto/hash.h"
#include "node/runtime/base/version.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

/// A controller with more keys scans again.
constexpr std::uint32_t kStoredKeysMax = 100'000;

struct StoppedController {
  std::string name;
  std::vector<Bytes> keys;

  FIELDS(StoppedController){FIELD(name, at_most(64), "of the controller"),
                            FIELD(keys, list_of_bytes(kStoredKeysMax, 1024), "that waited")};
};

struct CleanStop {
  Version<1> version{};
  Hash circumstances{};
  std::vector<StoppedController> controllers{};

  FIELDS(CleanStop){FIELD(circumstances, "under which the scans were made"),
                    FIELD(controllers, at_most(256), "that resume")};
};

/// One row, with the key 0, and only while the node is stopped.
constexpr Table<Height, CleanStop> kCleanStop{284, "clean_stop", TableClass::transient};

Hash hash_of_file(const std::string& path) {
  const auto content = files::read_file(path);
  return content ? crypto::digest(*content) : Hash();
}

/// What can make work owed without an event. The files count as the node read them at its start.
Hash circumstances_of_start(const Services& services) {
  const Config& config = services.config;
  return crypto::digest({as_bytes(version_text()), hash_of_file(config.file).view(),
                         hash_of_file(config.keystore_file).view(),
                         encode(or_throw(last_restore(services.store))),
                         encode(services.chain.base())});
}

/// With another cursor, `local/` is of another time than the rest of the data directory.
Hash with_cursor(const Services& services, const Hash& circumstances) {
  const Hash cursor = hash_of_file(services.config.data_directory + "/agents.cursor");
  return crypto::digest({circumstances.view(), cursor.view()});
}

}  // namespace

CleanStops::CleanStops(const Services& services)
    : services_(services), circumstances_(circumstances_of_start(services)) {}

void CleanStops::note() const {
  CleanStop row{.circumstances = with_cursor(services_, circumstances_)};
  for (auto& [name, keys] : services_.reconciler.waiting_keys()) {
    if (keys.size() <= kStoredKeysMax) row.controllers.push_back({name, std::move(keys)});
  }
  services_.store.put(kCleanStop, Height{}, row);
}

void CleanStops::resume() const {
  const auto row = services_.store.get(kCleanStop, Height{});
  services_.store.erase(kCleanStop, Height{});
  if (!row || !*row || (*row)->circumstances != with_cursor(services_, circumstances_)) return;
  spdlog::info("the node continues its open work, because it stopped cleanly");
  WaitingKeys waiting;
  for (const StoppedController& one : (*row)->controllers) waiting[one.name] = one.keys;
  services_.reconciler.resume(waiting);
}

}  // namespace baolian::node
