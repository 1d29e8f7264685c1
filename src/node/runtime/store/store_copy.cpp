#include "node/runtime/store/store_copy.h"

#include <spdlog/spdlog.h>

#include <chrono>
#include <filesystem>
#include <thread>

#include "core/clock.h"
#include "core/file.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;

std::string wanted_file(const std::string& data) { return data + "/local.wanted"; }
std::string copy_folder(const std::string& data) { return data + "/local.copy"; }

}  // namespace

StoreCopier::StoreCopier(Reconciler& reconciler, const LocalStore& store,
                         std::string data_directory)
    : store_(store),
      data_(std::move(data_directory)),
      task_(reconciler,
            {.name = "store_copy", .from = StartPhase::started, .in_upgrade_mode = true},
            [this] { return copy_if_wanted(); }) {}

Next StoreCopier::copy_if_wanted() const {
  constexpr std::uint64_t kPollMs = 1'000;
  std::error_code error;
  if (!fs::exists(wanted_file(data_), error)) return Next::within(kPollMs);
  fs::remove_all(copy_folder(data_), error);  // of a command that was interrupted
  if (const auto copied = store_.rows().copy_to(copy_folder(data_)); !copied) {
    spdlog::error("no copy for the backup: {}", copied.error().context);
  }
  fs::remove(wanted_file(data_), error);
  return Next::within(kPollMs);
}

Result<std::string> request_store_copy(const std::string& data_directory) {
  constexpr std::uint64_t kWaitMs = 60'000;
  constexpr auto kLookEvery = std::chrono::milliseconds(100);
  const std::string wanted = wanted_file(data_directory);
  std::error_code error;
  fs::remove_all(copy_folder(data_directory), error);
  TRY(files::replace_file(wanted, {}));
  for (const std::uint64_t until_ms = steady_ms() + kWaitMs; fs::exists(wanted, error);) {
    if (steady_ms() >= until_ms) {
      fs::remove(wanted, error);
      return fail(
          Errc::timed_out,
          "the node did not copy its local store within a minute: try again when it is less "
          "busy, or stop it first");
    }
    std::this_thread::sleep_for(kLookEvery);
  }
  if (fs::exists(copy_folder(data_directory), error)) return copy_folder(data_directory);
  return fail(Errc::io_failed, "the node could not copy its local store; its log says why");
}

}  // namespace baolian::node
