#include "ledger/storage/stored_keys.h"

#include <string>

#include "support/catch.h"

namespace baolian::ledger {
namespace {

Bytes filtered_key(int number) { return to_bytes("t/" + std::to_string(number)); }

struct FilteredStore {
  std::size_t bytes_max = StoredKeys::kBytesMax;
  std::unique_ptr<KeyValueStore> store = make_memory_store();
  StoredKeys keys{[this](const KeyRange& range, std::size_t limit) {
                    return store->scan(Family::state, range, limit);
                  },
                  bytes_max};

  void miss(int times) {
    for (int i = 0; i < times; ++i) keys.note_miss(filtered_key(-1));
  }
  void put(int first, int end, int misses_meanwhile = 0) {
    std::vector<StoreWrite> rows;
    for (int i = first; i < end; ++i) rows.push_back({Family::state, filtered_key(i), Bytes{1}});
    keys.write(views(rows), [&] {
      miss(misses_meanwhile);
      store->apply(rows);
    });
  }
  int lacking(int first, int end) const {
    int out = 0;
    for (int i = first; i < end; ++i) out += keys.lacks(filtered_key(i)) ? 1 : 0;
    return out;
  }
};

}  // namespace

TEST_CASE("stored keys: a filter knows keys from before, during and after its making", "[store]") {
  FilteredStore one;
  one.put(0, 3'000, 1'000);
  for (int end = 3'000; end < 4'000; end += 100) {
    one.miss(127);
    one.put(end, end + 100, 127);
    CHECK(one.lacking(0, end + 100) == 0);
  }
  CHECK(one.lacking(4'000, 5'000) > 950);
  CHECK_FALSE(one.keys.lacks(as_bytes("other/1")));
}

TEST_CASE("stored keys: a filter that outgrows its memory stops answering", "[store]") {
  FilteredStore one{.bytes_max = 10'000};
  one.miss(1'000);
  CHECK(one.lacking(0, 6'000) == 6'000);
  one.put(0, 5'000);
  one.miss(1'000);
  CHECK(one.lacking(0, 6'000) == 0);
}

}  // namespace baolian::ledger
