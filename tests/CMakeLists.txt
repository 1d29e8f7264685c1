# One Catch2 program a folder; the main function and the precompiled Catch2 come from tests/support.
add_library(baolian_test_support STATIC support/main.cpp support/catch.cpp)
target_include_directories(baolian_test_support PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(baolian_test_support PUBLIC Catch2::Catch2 baolian::core PRIVATE baolian_options)
target_precompile_headers(baolian_test_support PRIVATE support/catch.h)  # baolian_test reuses it
target_compile_options(baolian_test_support PRIVATE -O0)  # as the tests: a precompiled header needs equal options
# main.cpp includes Catch2 itself, with CATCH_CONFIG_MAIN set first.
set_source_files_properties(support/main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
target_compile_definitions(baolian_test_support PUBLIC
  BAOLIAN_SOURCE_DIR="${CMAKE_SOURCE_DIR}" BAOLIAN_BINARY_DIR="${CMAKE_BINARY_DIR}")

add_subdirectory(core)
add_subdirectory(crypto)
add_subdirectory(consensus)
add_subdirectory(ledger)
add_subdirectory(contracts)
add_subdirectory(net)
add_subdirectory(vault)
add_subdirectory(fhir)
add_subdirectory(input)
add_subdirectory(claims)
add_subdirectory(access_log)
add_subdirectory(node)
add_subdirectory(golden)
add_subdirectory(verifier)
add_subdirectory(sim)
add_subdirectory(fuzz)
add_subdirectory(lint)
add_subdirectory(bench)
if(BAOLIAN_BUILD_PROGRAMS)
  add_subdirectory(e2e)
  add_subdirectory(payouts)
  add_subdirectory(settlement)
endif()
