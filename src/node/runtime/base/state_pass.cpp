#include "node/runtime/base/state_pass.h"

#include <spdlog/spdlog.h>

namespace baolian::node {

void index_state_rows(const Services& services, std::string_view prefix,
                      const std::function<void(const ledger::KeyValue&)>& add,
                      const std::function<void()>& commit) {
  constexpr std::uint64_t kRowsOfCommit = 1'000;
  constexpr std::uint64_t kRowsOfLogLine = 100'000;
  std::uint64_t rows = 0;
  ledger::for_each_row(services.state(), as_bytes(prefix), [&](const ledger::KeyValue& row) {
    add(row);
    if (++rows % kRowsOfCommit == 0) commit();
    if (rows % kRowsOfLogLine != 0) return;
    // A random id follows the prefix, so its first byte tells the share.
    spdlog::info("building indexes: {} rows of {} are read, about {} %", rows, prefix,
                 100 * row.key[prefix.size()] / 256);
  });
  commit();
}

}  // namespace baolian::node
