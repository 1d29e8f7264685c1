/// Ownership of OpenSSL's objects. Only .cpp files of this folder include it.
#pragma once

#include <memory>

#include "core/result.h"

namespace baolian::crypto {

template <auto kFree>
struct FreeWith {
  void operator()(auto* object) const { kFree(object); }
};
template <typename Object, auto kFree>
using Owned = std::unique_ptr<Object, FreeWith<kFree>>;

/// For calls that fail only without memory, or if OpenSSL was built without the SM algorithms.
template <typename Object>
Object* made(Object* object) {
  ASSERT(object != nullptr);
  return object;
}

}  // namespace baolian::crypto
