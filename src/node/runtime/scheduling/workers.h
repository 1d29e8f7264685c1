/// Work on many independent pieces with several threads.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <functional>
#include <string_view>

#include "node/runtime/scheduling/thread_pool.h"

namespace baolian::node::pricing {

struct Workers {
  unsigned threads = 1;
  /// Called on the caller's thread only. `of` is 0 while the whole is not known.
  std::function<void(std::string_view what, std::size_t done, std::size_t of)> progress =
      [](std::string_view, std::size_t, std::size_t) {};

  /// Calls work(index, thread) once for each index below `count`. Thread 0 is the caller's.
  template <typename Work>
  void for_each(std::size_t count, const Work& work) const {
    std::atomic<std::size_t> next{0};
    in_parallel(std::min<std::size_t>(std::max(threads, 1U), count), [&](std::size_t thread) {
      for (std::size_t index = next++; index < count; index = next++) {
        work(index, static_cast<unsigned>(thread));
      }
    });
  }
};

}  // namespace baolian::node::pricing
