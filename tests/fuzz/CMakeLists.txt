# baolian_fuzz(<name> SOURCES ... LINK ...): one fuzz target, program fuzz_<name>, corpus in corpus/<name>.
# With BAOLIAN_FUZZ it is a libFuzzer program (clang); otherwise corpus_runner.cpp is its main. Either way ctest runs
# the corpus.
add_custom_target(fuzzers)
if(NOT BAOLIAN_FUZZ)
  add_library(baolian_corpus_runner OBJECT corpus_runner.cpp)
  target_link_libraries(baolian_corpus_runner PRIVATE baolian_options)
  target_include_directories(baolian_corpus_runner PRIVATE ${CMAKE_SOURCE_DIR}/tests ${CMAKE_SOURCE_DIR}/src)
endif()
function(baolian_fuzz name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  add_executable(fuzz_${name} ${ARG_SOURCES})
  target_include_directories(fuzz_${name} PRIVATE ${CMAKE_SOURCE_DIR}/tests)
  target_link_libraries(fuzz_${name} PRIVATE ${ARG_LINK} baolian_options)
  baolian_link_precompiled(fuzz_${name})
  add_dependencies(fuzzers fuzz_${name})
  add_dependencies(test_programs fuzz_${name})
  if(BAOLIAN_FUZZ)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    add_test(NAME fuzz_corpus_${name} COMMAND fuzz_${name} -runs=0 ${corpus})
  else()
    target_link_libraries(fuzz_${name} PRIVATE baolian_corpus_runner)
    add_test(NAME fuzz_corpus_${name} COMMAND fuzz_${name} ${corpus})
  endif()
  set_tests_properties(fuzz_corpus_${name} PROPERTIES LABELS fuzz-corpus TIMEOUT 300)
endfunction()

# What is fuzzed of consensus, net and node beside the engine, without the sockets and stores in the same folders.
set(source ${CMAKE_SOURCE_DIR}/src)
add_library(baolian_fuzz_parts STATIC
  ${source}/consensus/batch.cpp ${source}/consensus/envelope.cpp ${source}/consensus/pbft/records.cpp ${source}/consensus/raft/messages.cpp
  ${source}/consensus/records.cpp ${source}/ledger/files/archive_frame.cpp
  ${source}/net/frame_queue.cpp ${source}/net/hello.cpp ${source}/net/http_target.cpp
  ${source}/replica/log/wal_format.cpp)
target_link_libraries(baolian_fuzz_parts PUBLIC baolian::core baolian::crypto PRIVATE fmt::fmt baolian_options)
baolian_unity(baolian_fuzz_parts)

baolian_fuzz(access_logs SOURCES access_logs_fuzz.cpp LINK baolian::access_log)
baolian_fuzz(consensus_messages SOURCES consensus_messages_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(national_calls SOURCES national_calls_fuzz.cpp LINK baolian::fhir)
baolian_fuzz(log_records SOURCES log_records_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(node_messages SOURCES node_messages_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(ledger_objects SOURCES ledger_objects_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(archive_frame SOURCES archive_frame_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(table SOURCES table_fuzz.cpp LINK baolian::input baolian::vault nlohmann_json::nlohmann_json PkgConfig::ZIP)
baolian_fuzz(code_table SOURCES code_table_fuzz.cpp LINK baolian::input)
baolian_fuzz(frames SOURCES frames_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(http_target SOURCES http_target_fuzz.cpp LINK baolian_fuzz_parts)
baolian_fuzz(log_replay SOURCES log_replay_fuzz.cpp LINK baolian_fuzz_parts)

# Three correct validators in one thread, for the targets of the engine.
add_library(baolian_fuzz_network STATIC correct_nodes.cpp witness.cpp)
target_include_directories(baolian_fuzz_network PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(baolian_fuzz_network PUBLIC baolian::engine_node PRIVATE baolian_options)
baolian_unity(baolian_fuzz_network)
baolian_fuzz(engine_step SOURCES engine_step_fuzz.cpp liar.cpp LINK baolian_fuzz_network)
baolian_fuzz(engine_recovery SOURCES engine_recovery_fuzz.cpp LINK baolian_fuzz_network)

add_executable(fuzz_make_seeds make_seeds.cpp)
target_include_directories(fuzz_make_seeds PRIVATE ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(fuzz_make_seeds PRIVATE baolian_fuzz_parts baolian_options)
add_dependencies(fuzzers fuzz_make_seeds)
