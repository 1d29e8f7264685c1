#include "node/runtime/base/stored_members.h"

#include "contracts/membership/network.h"
#include "contracts/membership/pseudonym_state.h"
#include "core/clock.h"
#include "ledger/audit/chain_audit.h"
#include "ledger/chain/chain_state.h"
#include "ledger/members.h"

namespace baolian::node {
namespace {

/// Rows that cannot be read are missing; the first error is kept.
class StoredState final : public ledger::StateReader {
 public:
  explicit StoredState(const ledger::AuditStore& store) : store_(store) {}

  std::optional<Bytes> read(BytesView key) const override {
    auto row = store_.read(ledger::Family::state, key);
    if (row) return *std::move(row);
    if (problem_) problem_ = row.error();
    return std::nullopt;
  }
  std::vector<ledger::KeyValue> scan(const ledger::KeyRange& range,
                                     std::size_t limit) const override {
    std::vector<ledger::KeyValue> out;
    const auto rows = store_.rows(ledger::Family::state, range.prefix);
    rows->seek(range.first());
    while (out.size() < limit) {
      const auto next = rows->next();
      if (!next) problem_ = next.error();
      if (!next || !*next || !range.has(rows->key())) break;
      out.push_back({to_bytes(rows->key()), to_bytes(rows->value())});
    }
    return out;
  }
  const Result<void>& problem() const { return problem_; }

 private:
  const ledger::AuditStore& store_;
  mutable Result<void> problem_ = ok();
};

}  // namespace

Result<std::vector<ledger::Institution>> stored_members(const std::string& data_directory,
                                                        const ledger::Genesis& genesis) {
  const auto opened = ledger::open_rocksdb_for_audit(data_directory + "/store");
  if (!opened && opened.error().code == Errc::not_found) {
    return *ledger::first_members(genesis).institutions().shared();
  }
  if (!opened) return opened.error();
  TRY(ledger::check_genesis_in(*opened->store, genesis));
  const StoredState state(*opened->store);
  auto out = contracts::read_institutions(genesis, state, wall_clock());
  TRY(state.problem());
  return out;
}

Result<std::optional<std::uint32_t>> stored_first_key_day(const std::string& data_directory,
                                                          const ledger::Genesis& genesis) {
  TRY(const auto opened, ledger::open_rocksdb_for_audit(data_directory + "/store"));
  TRY(ledger::check_genesis_in(*opened.store, genesis));
  const StoredState state(*opened.store);
  std::optional<std::uint32_t> out;
  for (const auto& row : contracts::stored_pseudonym_keys(state)) {
    if (!out && row.is_complete() && row.first_day != contracts::kTagKeys) out = row.first_day;
  }
  TRY(state.problem());
  return out;
}

Result<TimeMs> stored_block_time(const std::string& data_directory) {
  TRY(const auto opened, ledger::open_rocksdb_for_audit(data_directory + "/store"));
  TRY(const auto row,
      opened.store->read(ledger::Family::meta, ledger::chain_keys::newest_height()));
  if (!row) return fail(Errc::not_found, data_directory + "/store has no block");
  TRY(const auto newest, decode<ledger::HeightRow>(*row));
  const auto header = ledger::header_in(*opened.store, newest.height);
  if (!header) return fail(Errc::store_corrupt, data_directory + "/store lacks its newest header");
  return header->timestamp;
}

}  // namespace baolian::node
