# What an administrator sees and does: included by CMakeLists.txt.
baolian_e2e(monitoring)
baolian_e2e(monitoring_raft SCRIPT monitoring ARGUMENTS --consensus raft)
baolian_e2e(clock_difference)
baolian_e2e(disk_space)
baolian_e2e(alarms)
baolian_e2e(public_certificate)
