# Only version.cpp knows the commit, so that a commit rebuilds one file.
execute_process(COMMAND git describe --always --dirty WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
                OUTPUT_VARIABLE baolian_commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT baolian_commit)
  set(baolian_commit unknown)
endif()
set_source_files_properties(runtime/base/version.cpp PROPERTIES COMPILE_DEFINITIONS
  "BAOLIAN_VERSION=\"${BAOLIAN_VERSION}\";BAOLIAN_COMMIT=\"${baolian_commit}\"")

baolian_library(node
  PUBLIC baolian::core baolian::crypto baolian::consensus baolian::ledger baolian::contracts
         baolian::net baolian::vault baolian::fhir baolian::attestation baolian::claims baolian::replica baolian::adjudication
         baolian::risk baolian::input baolian::access_log baolian::messages
  PRIVATE nlohmann_json::nlohmann_json tomlplusplus::tomlplusplus spdlog::spdlog fmt::fmt
          Threads::Threads)
baolian_light_optimization(baolian_node)

file(GLOB_RECURSE declaring CONFIGURE_DEPENDS *.h *.cpp)
set(table_list ${CMAKE_CURRENT_BINARY_DIR}/table_list.cpp)
add_custom_command(OUTPUT ${table_list}
  COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR} -DOUTPUT=${table_list}
          -P ${CMAKE_SOURCE_DIR}/cmake/TableList.cmake
  DEPENDS ${declaring} ${CMAKE_SOURCE_DIR}/cmake/TableList.cmake VERBATIM)
target_sources(baolian_node PRIVATE ${table_list})
