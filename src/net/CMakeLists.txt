baolian_library(net
  PUBLIC baolian::core baolian::crypto
  PRIVATE Boost::headers OpenSSL::SSL fmt::fmt Threads::Threads)
if(BAOLIAN_SANITIZE MATCHES thread)
  # Asio uses atomic_thread_fence, which ThreadSanitizer does not see; GCC warns at every use.
  target_compile_options(baolian_net PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
endif()
# Beast 1.74 uses std::aligned_storage, which C++23 deprecates.
target_compile_options(baolian_net PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
