baolian_test(baolian_access_log_test LABEL unit
  SOURCES access_log_test.cpp
  LINK baolian::access_log)
