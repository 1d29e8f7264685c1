# What an administrator needs: health, metrics, log lines, disk space, clocks, own certificates.
baolian_test(baolian_node_operation_test LABEL unit
  SOURCES change_log_test.cpp disk_guard_test.cpp expiry_test.cpp health_test.cpp key_locks_test.cpp metrics_test.cpp
          peer_reports_test.cpp pem_identity_test.cpp ../../../ledger/fixture.cpp
  LINK baolian::node)

# promtool is in Debian's package prometheus.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME prometheus_alerts
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/alerts.py ${CMAKE_SOURCE_DIR})
set_tests_properties(prometheus_alerts PROPERTIES LABELS script TIMEOUT 60 SKIP_RETURN_CODE 77)
