# Checks of the tree itself: layers, sizes, banned tokens, links, formatting.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME lint_tidy COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py)
set_tests_properties(lint_tidy PROPERTIES LABELS script TIMEOUT 60)

find_program(BAOLIAN_CLANG_FORMAT clang-format)
add_test(NAME lint_format COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/format.sh ${BAOLIAN_CLANG_FORMAT})
set_tests_properties(lint_format PROPERTIES LABELS script TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME lint_citations COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/citations.py)
set_tests_properties(lint_citations PROPERTIES LABELS script TIMEOUT 60)

add_test(NAME lint_manual COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/manual.py)
set_tests_properties(lint_manual PROPERTIES LABELS script TIMEOUT 60)
add_test(NAME lint_messages COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/messages.py)
set_tests_properties(lint_messages PROPERTIES LABELS script TIMEOUT 120)
add_test(NAME lint_python COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/python.sh)
set_tests_properties(lint_python PROPERTIES LABELS script TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME lint_clang_tidy COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/clang_tidy.py ${CMAKE_BINARY_DIR})
set_tests_properties(lint_clang_tidy PROPERTIES LABELS script TIMEOUT 2400 SKIP_RETURN_CODE 77 COST 300 PROCESSORS 2)
