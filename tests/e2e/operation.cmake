# What an administrator sees and does: included by CMakeLists.txt.
baolian_e2e(runtime/monitoring)
baolian_e2e(monitoring_raft SCRIPT runtime/monitoring ARGUMENTS --consensus raft)
baolian_e2e(runtime/clock_difference)
baolian_e2e(runtime/disk_space)
baolian_e2e(runtime/alarms)
baolian_e2e(runtime/public_certificate)
