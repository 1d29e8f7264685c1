baolian_test(baolian_table_test LABEL unit
  SOURCES table_test.cpp
  LINK baolian::input baolian::vault fmt::fmt nlohmann_json::nlohmann_json PkgConfig::ZIP)
