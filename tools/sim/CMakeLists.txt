# The simulator needs neither net nor CLI code, and no end-to-end test runs it: CI builds it with the sanitizers only.
add_executable(baolian-sim ../baolian-sim.cpp network_runs.cpp twins_runs.cpp)
target_include_directories(baolian-sim PRIVATE ${CMAKE_SOURCE_DIR}/tools)
target_link_libraries(baolian-sim PRIVATE baolian::sim fmt::fmt baolian_options)
baolian_unity(baolian-sim)
baolian_precompile(baolian-sim)
baolian_link_precompiled(baolian-sim)
add_dependencies(test_programs baolian-sim)
