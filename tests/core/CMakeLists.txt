find_package(rapidcheck REQUIRED)
baolian_test(baolian_core_test LABEL unit
  SOURCES bytes_test.cpp codec_property_test.cpp codec_test.cpp file_test.cpp
          normalized_text_test.cpp part_reader_test.cpp prng_test.cpp result_test.cpp text_test.cpp
  LINK baolian::core rapidcheck)
# RapidCheck uses std::aligned_storage, which C++23 deprecates.
target_compile_options(baolian_core_test PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
