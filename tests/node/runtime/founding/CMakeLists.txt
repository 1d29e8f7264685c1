baolian_test(baolian_node_founding_test LABEL unit
  SOURCES first_genesis_test.cpp institution_card_test.cpp institution_directory_test.cpp proposal_check_test.cpp pseudonym_keys_test.cpp
          ../../../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
