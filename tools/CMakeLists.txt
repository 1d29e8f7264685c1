# Thin mains.
baolian_program(baoliand SOURCES baoliand.cpp LINK baolian::node fmt::fmt)
if(NOT BAOLIAN_SANITIZE)
  # Most of a node's time in malloc is small keys and values that one thread makes and another frees.
  target_link_libraries(baoliand PRIVATE PkgConfig::JEMALLOC)
endif()
target_include_directories(baoliand PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})

file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} cli/*.cpp)
foreach(table removed_names summaries)
  file(READ cli/${table}.txt ${table})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cli/${table}.txt)
endforeach()
configure_file(cli/runtime/data_files.cpp.in data_files.cpp @ONLY)
baolian_program(baolian
  SOURCES ${cli_sources}
  LINK baolian::node baolian::input nlohmann_json::nlohmann_json fmt::fmt)
target_sources(baolian PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/data_files.cpp)
target_include_directories(baolian PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
baolian_light_optimization(baolian)

baolian_program(baolian-bench
  SOURCES baolian-bench.cpp bench/api_work.cpp bench/background.cpp bench/caller.cpp bench/claims.cpp bench/cluster.cpp
          bench/crew.cpp bench/delay_line.cpp bench/drive.cpp bench/enrolment.cpp bench/gateway.cpp bench/interruption.cpp bench/jrt0193.cpp bench/paid_feed.cpp bench/plot.cpp
          bench/prepare.cpp bench/profile.cpp bench/records.cpp bench/report.cpp bench/run.cpp bench/script.cpp cli/runtime/client.cpp
  LINK baolian::node baolian::input nlohmann_json::nlohmann_json fmt::fmt Boost::headers)
target_include_directories(baolian-bench PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})

# Preloaded to move the clock: by tests, and by the demonstration for its last month. It is not installed.
add_library(baolian-shifted-clock MODULE ${CMAKE_SOURCE_DIR}/tests/e2e/support/shifted_clock.cpp)
set_target_properties(baolian-shifted-clock PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
