/// The state as contracts see it: ordered natural keys with canonical values.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/bytes.h"
#include "core/codec.h"

namespace baolian::ledger {

inline constexpr std::size_t kStateKeyBytesMax = 200;
inline constexpr std::size_t kStateValueBytesMax = 64 * 1024;

struct KeyValue {
  Bytes key;
  Bytes value;
};

/// The keys that begin with `prefix`, are not below `from` (empty: no lower bound) and are below
/// `until` (empty: no upper bound). A queue ordered by time should set `until`: a scan skips erased
/// rows one by one, and most rows past the last due entry may be erased.
struct KeyRange {
  BytesView prefix = {};
  BytesView from = {};
  BytesView until = {};

  /// The lower bound of the range.
  BytesView first() const;
  /// Whether a key that is not below first() is in the range. If it is not, no greater key is.
  bool has(BytesView key) const;
};

/// Read access to the state. Implemented over the store, by its cache, by frozen states and by
/// overlays.
class StateReader {
 public:
  virtual ~StateReader() = default;
  virtual std::optional<Bytes> read(BytesView key) const = 0;
  /// The rows of a range, ascending, at most `limit`.
  virtual std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const = 0;
  std::vector<KeyValue> scan(BytesView prefix, BytesView from, std::size_t limit) const {
    return scan(KeyRange{prefix, from, {}}, limit);
  }
  /// Hint that these keys will be read next, so that an implementation can fetch them together. It
  /// never changes what reads return.
  virtual void prefetch(const std::vector<Bytes>& /*keys*/) const {}
};

/// The decoded value; nullopt if the key is absent. A stored value that does not decode is a bug of
/// this program.
template <typename T>
std::optional<T> read_as(const StateReader& state, BytesView key) {
  const auto bytes = state.read(key);
  if (!bytes) return std::nullopt;
  auto value = decode<T>(*bytes);
  ASSERT(value.has_value());
  return std::move(*value);
}

/// Calls `visit` for each row below the prefix, ascending, until it returns true. Returns whether
/// it did.
bool find_row(const StateReader& state, BytesView prefix,
              const std::function<bool(const KeyValue&)>& visit);

inline void for_each_row(const StateReader& state, BytesView prefix,
                         const std::function<void(const KeyValue&)>& visit) {
  find_row(state, prefix, [&visit](const KeyValue& row) {
    visit(row);
    return false;
  });
}

/// Bytewise order of keys; maps with this order accept views in lookups.
struct KeyOrder {
  using is_transparent = void;
  bool operator()(BytesView a, BytesView b) const;
};

/// Writes kept in memory over another reader. move_to() moves them to the overlay below; destroying
/// the overlay discards them. Execution uses one overlay a block and one above it for each
/// operation. Not thread-safe. Does not own the reader below.
class StateOverlay final : public StateReader {
 public:
  explicit StateOverlay(const StateReader& below) : below_(below) {}
  /// Makes an overlay on another overlay. `StateOverlay operation(block)` would copy `block`
  /// instead, so copying is deleted.
  static StateOverlay over(const StateReader& below) { return StateOverlay(below); }
  StateOverlay(const StateOverlay&) = delete;
  StateOverlay& operator=(const StateOverlay&) = delete;

  std::optional<Bytes> read(BytesView key) const override;
  using StateReader::scan;
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const override;
  void prefetch(const std::vector<Bytes>& keys) const override { below_.prefetch(keys); }
  /// Requires: sizes within kStateKeyBytesMax and kStateValueBytesMax.
  void write(Bytes key, Bytes value);
  void erase(Bytes key);

  template <typename T>
  std::optional<T> read_as(BytesView key) const {
    return ledger::read_as<T>(*this, key);
  }
  template <typename T>
  void write_as(Bytes key, const T& value) {
    write(std::move(key), encode(value));
  }

  /// New value by key, ascending; nullopt erases.
  using Writes = std::map<Bytes, std::optional<Bytes>, KeyOrder>;
  const Writes& writes() const { return writes_; }
  /// Moves the writes out of the overlay.
  Writes take_writes() { return std::move(writes_); }
  /// Moves the writes to `lower`, where they replace earlier writes of the same keys.
  void move_to(StateOverlay& lower);

 private:
  const StateReader& below_;
  Writes writes_;
};

}  // namespace baolian::ledger
