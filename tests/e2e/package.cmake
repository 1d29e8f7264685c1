# The Debian package and what is installed. Tests of the package need it built first.
set(package_folder ${CMAKE_BINARY_DIR}/package)
set(package_tests ${CMAKE_SOURCE_DIR}/tests/package)

add_test(NAME e2e_package_build COMMAND ${CMAKE_CPACK_COMMAND} -G DEB --config ${CMAKE_BINARY_DIR}/CPackConfig.cmake)
add_test(NAME e2e_package_manuals COMMAND Python3::Interpreter ${package_tests}/manuals.py ${package_folder})
add_test(NAME e2e_package_install
  COMMAND Python3::Interpreter ${package_tests}/install.py --package ${package_folder} --build ${CMAKE_BINARY_DIR})
add_test(NAME e2e_package_clone COMMAND Python3::Interpreter ${package_tests}/clone.py --build ${CMAKE_BINARY_DIR})
add_test(NAME e2e_consortium COMMAND ${CMAKE_SOURCE_DIR}/tools/consortium.sh --package ${package_folder})
set_tests_properties(e2e_package_build PROPERTIES FIXTURES_SETUP package)
set_tests_properties(e2e_package_manuals e2e_package_install e2e_consortium PROPERTIES FIXTURES_REQUIRED package)
set_tests_properties(e2e_package_build e2e_package_manuals e2e_package_install e2e_package_clone e2e_consortium
  PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
# Like the longest of the others, these begin first.
set_tests_properties(e2e_package_build e2e_package_install PROPERTIES COST 100)
