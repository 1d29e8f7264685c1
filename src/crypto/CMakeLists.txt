baolian_library(crypto
  PUBLIC baolian::core
  PRIVATE PkgConfig::SODIUM OpenSSL::Crypto)

# Optional: the library exists only for x86-64. Old versions lack the macro.
find_library(IPSEC_MB_LIBRARY IPSec_MB)
if(IPSEC_MB_LIBRARY)
  include(CheckCXXSymbolExists)
  check_cxx_symbol_exists(IMB_CPUFLAGS_AVX2 intel-ipsec-mb.h IPSEC_MB_IS_RECENT)
endif()
if(IPSEC_MB_LIBRARY AND IPSEC_MB_IS_RECENT)
  target_link_libraries(baolian_crypto PRIVATE ${IPSEC_MB_LIBRARY})
  set_source_files_properties(hash_batch.cpp PROPERTIES
    COMPILE_DEFINITIONS BAOLIAN_HAS_IPSEC_MB SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
endif()
