#include "ledger/chain/replay_store.h"

#include "ledger/chain/chain_state.h"

namespace baolian::ledger {
namespace {

class ReplayStore final : public KeyValueStore {
 public:
  ReplayStore(KeyValueStore& index, std::shared_ptr<KeyValueStore> scratch)
      : index_(index), scratch_(std::move(scratch)), block_zero_(chain_keys::block(Height{0})) {}

  std::optional<Bytes> read(Family family, BytesView key) const override {
    return at(family).read(family, key);
  }
  std::vector<KeyValue> scan(Family family, const KeyRange& range,
                             std::size_t limit) const override {
    return at(family).scan(family, range, limit);
  }
  void apply(const std::vector<StoreWrite>& batch) override {
    std::vector<StoreWrite> index;
    std::vector<StoreWrite> others;
    for (const StoreWrite& write : batch) {
      // A Chain reads back only block 0, when it opens.
      const bool is_block = write.family == Family::blocks && write.key[0] == block_zero_[0];
      if (is_block && write.key != block_zero_) continue;
      (write.family == Family::index ? index : others).push_back(write);
    }
    if (!index.empty()) index_.apply(index);
    scratch_->apply(others);
  }
  std::unique_ptr<StateReader> freeze_state() const override { return scratch_->freeze_state(); }
  void flush() override {}  // after a crash the caller starts again

 private:
  const KeyValueStore& at(Family family) const {
    return family == Family::index ? index_ : *scratch_;
  }

  KeyValueStore& index_;
  const std::shared_ptr<KeyValueStore> scratch_;
  const Bytes block_zero_;
};

}  // namespace

std::unique_ptr<KeyValueStore> make_replay_store(KeyValueStore& index,
                                                 std::shared_ptr<KeyValueStore> scratch) {
  return std::make_unique<ReplayStore>(index, std::move(scratch));
}

}  // namespace baolian::ledger
