# Stored networks. Their ports are fixed, so each one is a lock for the tests that start it.
# baolian_release(golden|shared RELEASE CONSENSUS [ARGUMENT ...])
function(baolian_release place release consensus)
  set(name release_${place}_${release}_${consensus})
  string(COMPARE EQUAL ${place} shared is_shared)
  baolian_e2e(${name} SCRIPT consortium/release
    ARGUMENTS --release ${release} --consensus ${consensus} --shared ${is_shared} ${ARGN})
  set_tests_properties(e2e_${name} PROPERTIES COST 100 RESOURCE_LOCK stored_${release}_${consensus})
endfunction()

baolian_release(golden 90ad32a pbft --kills 1)
baolian_release(golden 90ad32a raft)
baolian_release(shared 90ad32a pbft)
baolian_release(shared 90ad32a raft --kills 1)
foreach(release 91201db version3 version4)
  baolian_release(golden ${release} pbft --kills 1)
  baolian_release(golden ${release} raft)
endforeach()
foreach(release 91201db b37aa018 dbe27630)
  baolian_release(shared ${release} pbft --kills 1)
endforeach()

baolian_e2e(consortium/release_dbe27630)
baolian_e2e(consortium/migration)
set_tests_properties(e2e_release_dbe27630 e2e_migration PROPERTIES COST 100 RESOURCE_LOCK stored_dbe27630_pbft)
set_tests_properties(e2e_storage_key e2e_pseudonym_years PROPERTIES COST 100 RESOURCE_LOCK stored_91201db_pbft)
set_tests_properties(e2e_joining PROPERTIES RESOURCE_LOCK stored_91201db_raft)
# The shared network of 91201db has a port of the golden one of version 3.
set_property(TEST e2e_storage_key e2e_release_shared_91201db_pbft APPEND PROPERTY RESOURCE_LOCK stored_version3_pbft)
