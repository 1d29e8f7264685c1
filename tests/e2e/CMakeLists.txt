# End to end: processes, sockets, kill -9. Ports are those that network init found free.
baolian_program(baolian-load
  SOURCES load.cpp load_run.cpp load_check.cpp load_post.cpp load_enrol.cpp load_theft.cpp
          ${CMAKE_SOURCE_DIR}/tools/cli/client.cpp ${CMAKE_SOURCE_DIR}/tools/cli/signed_operation.cpp
  LINK baolian::node nlohmann_json::nlohmann_json fmt::fmt)
target_include_directories(baolian-load PRIVATE ${CMAKE_SOURCE_DIR}/tools
                           ${CMAKE_CURRENT_SOURCE_DIR})

# Preloaded by tests that move the clock on.
add_library(baolian-shifted-clock MODULE shifted_clock.cpp)
set_target_properties(baolian-shifted-clock PROPERTIES LIBRARY_OUTPUT_DIRECTORY $<TARGET_FILE_DIR:baolian-load>)
add_dependencies(baolian-load baolian-shifted-clock)

find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

# baolian_e2e(name [SCRIPT script] [ARGUMENTS ...]): the script is the test's name unless another is given.
function(baolian_e2e name)
  cmake_parse_arguments(E2E "" "SCRIPT" "ARGUMENTS" ${ARGN})
  if(NOT E2E_SCRIPT)
    set(E2E_SCRIPT ${name})
  endif()
  add_test(NAME e2e_${name}
    COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${E2E_SCRIPT}.py
            --node $<TARGET_FILE:baoliand> --cli $<TARGET_FILE:baolian>
            --load $<TARGET_FILE:baolian-load> --data ${CMAKE_SOURCE_DIR}/../shared/data
            ${E2E_ARGUMENTS})
  set_tests_properties(e2e_${name} PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77
    ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endfunction()

baolian_e2e(bad_input)
baolian_e2e(real_bills)
baolian_e2e(user_files)
baolian_e2e(demo)
baolian_e2e(demo_raft SCRIPT demo ARGUMENTS --consensus raft)
baolian_e2e(console_site)
baolian_e2e(feed)
baolian_e2e(idempotency)
baolian_e2e(strict_requests)
baolian_e2e(no_quorum)
baolian_e2e(expired_letter)
baolian_e2e(one_stay)
baolian_e2e(agents)
baolian_e2e(administration)
baolian_e2e(person_key)
baolian_e2e(person_key_version3 SCRIPT person_key ARGUMENTS --protocol-version 3)
baolian_e2e(pseudonyms)
baolian_e2e(pseudonym_years)
baolian_e2e(phones)
baolian_e2e(attestation)
baolian_e2e(attestation_version1 SCRIPT attestation ARGUMENTS --protocol-version 1)
baolian_e2e(kill_one)
baolian_e2e(early_request)
baolian_e2e(kill_all)
baolian_e2e(kill_all_raft SCRIPT kill_all ARGUMENTS --consensus raft)
baolian_e2e(kill_primary)
baolian_e2e(kill_leader SCRIPT kill_primary ARGUMENTS --consensus raft)
baolian_e2e(synthea)
set_tests_properties(e2e_synthea PROPERTIES TIMEOUT 180)
baolian_e2e(record_access)
baolian_e2e(letters)
baolian_e2e(review)
baolian_e2e(search)
baolian_e2e(port_programs)
baolian_e2e(fhir_out)
baolian_e2e(signatures)
baolian_e2e(claims_desk)
baolian_e2e(desk_requests)
baolian_e2e(claim_lists)
baolian_e2e(corrections)
baolian_e2e(late_corrections)
baolian_e2e(copies)
baolian_e2e(voided_decision)
baolian_e2e(silent_hospital)
baolian_e2e(offline_hospital)
baolian_e2e(broken_link)
baolian_e2e(wrong_clock)
baolian_e2e(refused_validator)
baolian_e2e(roles)
baolian_e2e(openapi)
baolian_e2e(tokens)
baolian_e2e(copied_disk)
baolian_e2e(claims_paid)
baolian_e2e(verify_node)
baolian_e2e(evidence)
baolian_e2e(archive)
baolian_e2e(audit)
baolian_e2e(separate_regulator)
baolian_e2e(join)
baolian_e2e(release)
baolian_e2e(upgrade)
baolian_e2e(upgrade_raft SCRIPT upgrade ARGUMENTS --consensus raft)
baolian_e2e(interface)
if(BAOLIAN_NPM)
  baolian_e2e(console_stories)
  set_tests_properties(e2e_console_stories PROPERTIES RUN_SERIAL TRUE)  # some stories measure times
endif()
foreach(subject operation package backup founding governance)
  include(${CMAKE_CURRENT_SOURCE_DIR}/${subject}.cmake OPTIONAL)
endforeach()
foreach(part rates workloads)
  add_test(NAME e2e_bench_${part}
    COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/bench.py --bench $<TARGET_FILE:baolian-bench> --part ${part})
  set_tests_properties(e2e_bench_${part} PROPERTIES LABELS e2e TIMEOUT 900 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endforeach()
set_tests_properties(e2e_bench_rates PROPERTIES RUN_SERIAL TRUE)
# The longest begin first, so that no processor waits for one of them at the end.
set_tests_properties(e2e_bench_workloads PROPERTIES COST 200)
set_tests_properties(e2e_record_access e2e_silent_hospital e2e_offline_hospital e2e_audit e2e_letters e2e_release e2e_join
  e2e_expired_letter e2e_upgrade e2e_upgrade_raft e2e_consortium e2e_claims_paid e2e_backup e2e_governance e2e_governance_raft
  e2e_monitoring e2e_monitoring_raft e2e_emergency e2e_interface PROPERTIES COST 100)
# Both start the same stored network, whose ports are fixed.
set_tests_properties(e2e_release e2e_storage_key PROPERTIES RESOURCE_LOCK stored_network)
