# The independent verifier in Node over the golden files: it shares no code with the programs.
find_program(BAOLIAN_NODE node)

function(baolian_verifier_test name)
  if(BAOLIAN_NODE)
    add_test(NAME verifier_${name} COMMAND ${BAOLIAN_NODE} ${CMAKE_CURRENT_SOURCE_DIR}/selftest.mjs ${ARGN})
  else()
    add_test(NAME verifier_${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: node is not installed")
    set_tests_properties(verifier_${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
  endif()
  # One after the other, each with a processor of its own: the longest end-to-end tests mostly wait meanwhile.
  set_tests_properties(verifier_${name} PROPERTIES LABELS "script;full" TIMEOUT 900 COST 300 RESOURCE_LOCK verifier)
endfunction()

set(pages spec/formats.md reference/types.md reference/evidence-texts.md)
list(TRANSFORM pages PREPEND ${CMAKE_SOURCE_DIR}/docs/)
baolian_verifier_test(document --document ${pages})
foreach(folder v1/network v1/evidence v1/evidence-raft v2/contracts v2/evidence v2/evidence-raft v3/evidence v4/network sm/network)
  string(REPLACE "/" "_" name ${folder})
  baolian_verifier_test(${name} ${CMAKE_SOURCE_DIR}/tests/golden/${folder})
endforeach()
set_tests_properties(verifier_v1_evidence verifier_v4_network PROPERTIES LABELS script)  # CI runs these
