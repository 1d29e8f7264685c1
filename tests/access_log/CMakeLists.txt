baolian_test(baolian_access_log_test LABEL unit
  SOURCES access_log_test.cpp real_logs_test.cpp
  LINK baolian::access_log baolian::input fmt::fmt)
