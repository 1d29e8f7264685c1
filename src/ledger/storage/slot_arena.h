/// Memory for the nodes of the state tree.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace baolian::ledger {

/// Slots of `stride` items, addressed by number. They never move, and freed slots are reused.
template <typename Item>
class SlotArena {
 public:
  explicit SlotArena(std::size_t stride) : stride_(stride) {}

  std::uint32_t take() {
    if (!free_.empty()) {
      const std::uint32_t slot = free_.back();
      free_.pop_back();
      return slot;
    }
    if (size_ % kChunkSlots == 0) {
      chunks_.push_back(std::make_unique<Item[]>(kChunkSlots * stride_));
    }
    return size_++;
  }
  void give_back(std::uint32_t slot) { free_.push_back(slot); }

  Item* at(std::uint32_t slot) {
    return chunks_[slot / kChunkSlots].get() + slot % kChunkSlots * stride_;
  }
  const Item* at(std::uint32_t slot) const {
    return chunks_[slot / kChunkSlots].get() + slot % kChunkSlots * stride_;
  }
  std::size_t memory_bytes() const {
    return chunks_.size() * (kChunkSlots * stride_ * sizeof(Item) + sizeof(void*)) +
           free_.capacity() * sizeof(std::uint32_t);
  }

 private:
  static constexpr std::uint32_t kChunkSlots = 64;
  std::size_t stride_;
  std::vector<std::unique_ptr<Item[]>> chunks_;
  std::vector<std::uint32_t> free_;
  std::uint32_t size_ = 0;
};

}  // namespace baolian::ledger
