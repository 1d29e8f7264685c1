/// Name and priority of a thread. Tools show the name (top -H, perf, /proc/PID/task), which tells
/// without a debugger where a node spends its time.
#pragma once

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>

namespace baolian {

/// Names the calling thread. Longer names than 15 characters have no effect.
inline void name_thread(const char* name) { ::pthread_setname_np(::pthread_self(), name); }

/// Lowers the priority of the calling thread: 0 (normal) to 19 (lowest). On Linux, PRIO_PROCESS
/// with id 0 means the calling thread only. A refusal of the system is ignored.
inline void set_niceness(int niceness) { ::setpriority(PRIO_PROCESS, 0, niceness); }

/// The calling thread keeps its share of the processor, but does not preempt others when it wakes.
/// A refusal of the system is ignored.
inline void set_batch_scheduling() {
  const sched_param none{};
  ::pthread_setschedparam(::pthread_self(), SCHED_BATCH, &none);
}

}  // namespace baolian
