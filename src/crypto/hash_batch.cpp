#include "crypto/hash_batch.h"

#include "crypto/hash.h"

#ifdef BAOLIAN_HAS_IPSEC_MB
// The library's old names are macros that collide with OpenSSL's functions.
#define NO_COMPAT_IMB_API_053
#include <intel-ipsec-mb.h>

#include <memory>
#include <mutex>
#include <vector>
#endif

namespace baolian::crypto {
namespace {

/// A batch of this size stays in the processor's cache.
constexpr std::size_t kHashBatchBytesMax = std::size_t{256} << 10;

#ifdef BAOLIAN_HAS_IPSEC_MB

/// Empty lanes cost as much as full ones, so OpenSSL is faster for fewer messages.
constexpr std::size_t kLaneJobsMin = 4;
/// The library refuses longer messages.
constexpr std::size_t kLaneBytesMax = 65534;

using LaneManager = std::unique_ptr<IMB_MGR, decltype(&free_mb_mgr)>;

/// OpenSSL is as fast as the library if it can use SHA instructions.
bool are_lanes_faster() {
  // The library asks only the processor, but the kernel can switch AVX off.
  if (__builtin_cpu_supports("avx2") == 0) return false;
  const LaneManager manager(alloc_mb_mgr(0), free_mb_mgr);
  return manager && (manager->features & IMB_FEATURE_SHANI) == 0 &&
         (manager->features & IMB_CPUFLAGS_AVX2) == IMB_CPUFLAGS_AVX2;
}

/// Returns: null if the library cannot start.
LaneManager new_lane_manager() {
  LaneManager manager(alloc_mb_mgr(0), free_mb_mgr);
  if (!manager) return manager;
  // AVX-512 gains nothing for tree nodes, and lowers the clock of these processors.
  init_mb_mgr_avx2(manager.get());
  if (imb_get_errno(manager.get()) != 0) manager.reset();
  return manager;
}

/// A manager is large, and hundreds of threads hash now and then. So they share the idle ones.
class IdleLaneManagers {
 public:
  LaneManager take() {
    const std::lock_guard lock(mutex_);
    if (idle_.empty()) return new_lane_manager();
    LaneManager out = std::move(idle_.back());
    idle_.pop_back();
    return out;
  }
  void give_back(LaneManager manager) {
    const std::lock_guard lock(mutex_);
    idle_.push_back(std::move(manager));
  }

 private:
  std::mutex mutex_;
  std::vector<LaneManager> idle_;
};

/// Returns: whether all jobs are done.
bool hash_in_lanes(std::span<const HashJob> jobs) {
  if (jobs.size() < kLaneJobsMin || !has_hash_lanes()) return false;
  // Never destroyed, because threads may still hash while the process exits.
  static auto* const managers = new IdleLaneManagers;
  LaneManager own = managers->take();
  IMB_MGR* const manager = own.get();
  if (manager == nullptr) return false;

  std::size_t completed = 0;
  for (const HashJob& job : jobs) {
    if (job.message.empty() || job.message.size() > kLaneBytesMax) {
      *job.out = digest(job.message);
      ++completed;
      continue;
    }
    IMB_JOB& next = *IMB_GET_NEXT_JOB(manager);
    next.cipher_mode = IMB_CIPHER_NULL;
    next.cipher_direction = IMB_DIR_ENCRYPT;
    next.chain_order = IMB_ORDER_HASH_CIPHER;
    next.hash_alg = IMB_AUTH_SHA_256;
    next.src = job.message.data();
    next.hash_start_src_offset_in_bytes = 0;
    next.msg_len_to_hash_in_bytes = job.message.size();
    next.auth_tag_output = job.out->bytes.data();
    next.auth_tag_output_len_in_bytes = Hash::kSize;
    for (const IMB_JOB* done = IMB_SUBMIT_JOB(manager); done != nullptr;
         done = IMB_GET_COMPLETED_JOB(manager)) {
      if (done->status == IMB_STATUS_COMPLETED) ++completed;
    }
  }
  while (const IMB_JOB* const done = IMB_FLUSH_JOB(manager)) {
    if (done->status == IMB_STATUS_COMPLETED) ++completed;
  }
  managers->give_back(std::move(own));
  return completed == jobs.size();
}

#endif

}  // namespace

bool has_hash_lanes() {
#ifdef BAOLIAN_HAS_IPSEC_MB
  static const bool is_faster = are_lanes_faster();
  return is_faster && suite() == Suite::standard;
#else
  return false;
#endif
}

void digest_many(std::span<const HashJob> jobs) {
#ifdef BAOLIAN_HAS_IPSEC_MB
  if (hash_in_lanes(jobs)) return;
#endif
  for (const HashJob& job : jobs) *job.out = digest(job.message);
}

void HashBatch::add(std::initializer_list<BytesView> parts, Hash& out) {
  if (!has_hash_lanes()) {
    out = digest(parts);
    return;
  }
  for (const BytesView part : parts) append(messages_, part);
  ends_.push_back(messages_.size());
  jobs_.push_back({.message = {}, .out = &out});
  if (messages_.size() >= kHashBatchBytesMax) finish();
}

void HashBatch::finish() {
  for (std::size_t i = 0; i < jobs_.size(); ++i) {
    jobs_[i].message = BytesView(messages_).first(ends_[i]).subspan(i == 0 ? 0 : ends_[i - 1]);
  }
  digest_many(jobs_);
  messages_.clear();
  ends_.clear();
  jobs_.clear();
}

}  // namespace baolian::crypto
