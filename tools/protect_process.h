/// For programs that open keystores.
#pragma once

#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>

#include <cstddef>

namespace baolian::tools {

/// Keys must not reach a core dump or a debugger of another user.
inline void protect_process() {
  const rlimit none{0, 0};
  ::setrlimit(RLIMIT_CORE, &none);
  ::prctl(PR_SET_DUMPABLE, 0);
}

inline constexpr const char* kSwapWarning =
    "secrets can reach the swap space, because too little memory may be locked: raise the limit "
    "(ulimit -l, LimitMEMLOCK), or turn swap off";

/// Tries it, because a privileged process may lock more than its limit says.
inline bool can_lock_memory(std::size_t bytes) {
  void* const memory = ::mmap(nullptr, bytes, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return false;
  const bool is_locked = ::mlock2(memory, bytes, MLOCK_ONFAULT) == 0;
  ::munmap(memory, bytes);
  return is_locked;
}

/// libsodium goes on silently if it cannot lock a secret.
inline bool secrets_can_reach_swap(std::size_t secret_bytes) {
  struct sysinfo machine {};
  return ::sysinfo(&machine) == 0 && machine.totalswap > 0 && !can_lock_memory(secret_bytes);
}

}  // namespace baolian::tools
