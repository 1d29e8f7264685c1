baolian_test(baolian_node_backup_test LABEL unit
  SOURCES backup_test.cpp history_test.cpp reencryption_test.cpp required_files_test.cpp ../../verify_fixture.cpp
  ALONE ../../../ledger/fixture.cpp
  LINK baolian::node baolian::sim nlohmann_json::nlohmann_json)
baolian_test(baolian_node_recovering_test LABEL unit
  SOURCES recovering_test.cpp ../../../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
