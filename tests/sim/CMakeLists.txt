baolian_test(baolian_sim_test LABEL sim TIMEOUT 600
  SOURCES checker_test.cpp operations_simulation_test.cpp
          settlement_simulation_test.cpp simulation_test.cpp twins_test.cpp
  LINK baolian::sim)
# The longest of all begins first.
set_tests_properties(baolian_sim_test PROPERTIES COST 200)

find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME sim_options
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tests/e2e/support/command_options.py $<TARGET_FILE:baolian-sim>)
set_tests_properties(sim_options PROPERTIES LABELS sim ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# For the build without optimization, in which baolian_sim_test would take too long.
add_test(NAME sim_seeds_pbft COMMAND baolian-sim --seeds 2 --nodes 4)
add_test(NAME sim_seeds_raft COMMAND baolian-sim --seeds 2 --nodes 3 --consensus raft)
# A follower that the quorum needs learns the commit index while it still executes old blocks.
add_test(NAME sim_raft_late_follower
  COMMAND baolian-sim --seed 8700160 --nodes 3 --observers 1 --safety-ms 20000 --consensus raft)
# A validator has lost its store, and only a faulty member still holds the snapshot that it fetches.
add_test(NAME sim_late_snapshot_source
  COMMAND baolian-sim --seed 880128 --nodes 7 --observers 1 --safety-ms 60000 --liveness-ms 60000)
add_test(NAME sim_seeds_settlement COMMAND baolian-sim --claims --seeds 2)
set_tests_properties(sim_seeds_pbft sim_seeds_raft sim_raft_late_follower sim_late_snapshot_source sim_seeds_settlement
  PROPERTIES LABELS sim TIMEOUT 600 COST 100)

# As in the suite sm, signing a message again gives other bytes.
add_test(NAME sim_changing_signatures_pbft COMMAND baolian-sim --seeds 6 --nodes 4 --observers 1 --changing-signatures)
add_test(NAME sim_changing_signatures_raft COMMAND baolian-sim --seeds 6 --nodes 3 --consensus raft --changing-signatures)
set_tests_properties(sim_changing_signatures_pbft sim_changing_signatures_raft PROPERTIES LABELS sim TIMEOUT 600)
