baolian_test(baolian_consensus_test LABEL unit
  SOURCES envelope_test.cpp epoch_rules_test.cpp network.cpp parts_test.cpp pbft_catch_up_test.cpp pbft_chaos_test.cpp
          pbft_network_test.cpp pbft_recovery_test.cpp pbft_rules_test.cpp planted_bug.cpp suspect_rules_test.cpp view_change_rules_test.cpp
  ALONE view_entry_rules_test.cpp new_view_rules_test.cpp
  LINK baolian::engine_node)
baolian_test(baolian_view_change_network_test LABEL scenario
  SOURCES network.cpp pbft_view_change_network_test.cpp planted_bug.cpp
  LINK baolian::engine_node)
baolian_test(baolian_raft_test LABEL unit
  SOURCES network.cpp planted_bug.cpp raft_network_test.cpp raft_rules_test.cpp
  LINK baolian::engine_node)
baolian_test(baolian_consensus_scenarios LABEL scenario
  SOURCES network.cpp scenarios_test.cpp
  LINK baolian::engine_node)
set_tests_properties(baolian_raft_test PROPERTIES COST 100)
