# The engine against cases with known results, and against a second calculator (README.md).
baolian_program(baolian_engine_cases SOURCES case_input.cpp engine_cases.cpp engine_histories.cpp
                LINK baolian::claims baolian::input nlohmann_json::nlohmann_json)
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(play ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tests/e2e/settlement_cases.py --programs $<TARGET_FILE_DIR:baolian_engine_cases>)
set(shared ${CMAKE_SOURCE_DIR}/../shared/data/settlement)
add_test(NAME settlement_engine COMMAND ${play} --engine --skip-missing --cases ${shared}/cases.json ${shared}/random.json)
add_test(NAME settlement_years COMMAND ${play} --engine --quiet --years 3000)
# Protocol version 4.
add_test(NAME payouts_cases COMMAND ${play} --engine --skip-missing --cases ${CMAKE_SOURCE_DIR}/../shared/data/payouts/cases.json)
add_test(NAME payouts_histories COMMAND ${play} --engine --quiet --histories 1500)
# Rare histories: a receipt is lowered while an insurer is stopped.
add_test(NAME payouts_receipts COMMAND ${play} --engine --quiet --seeds 3540 6863 7056 8085 9354 10296 16034 17648 18613 18623)
add_test(NAME payouts_orders COMMAND ${play} --engine --quiet --histories 400 --orders 3)
# Product format 4.
add_test(NAME payouts_terms COMMAND ${play} --engine --quiet --terms 2000)
add_test(NAME payouts_terms_orders COMMAND ${play} --engine --quiet --terms 200 --seed 2001 --orders 2)
add_test(NAME e2e_payouts_cases COMMAND ${play} --skip-missing --cases ${CMAKE_SOURCE_DIR}/../shared/data/payouts/cases.json
         --only late-1 year-4 receipt-1 cover-3 cover-4)
add_test(NAME e2e_payouts_region COMMAND ${play} --region --skip-missing --cases ${CMAKE_SOURCE_DIR}/../shared/data/payouts/cases.json
         --only late-1 year-4 receipt-1)
add_test(NAME e2e_payouts_orders COMMAND ${play} --seed 31 --histories 2 --orders 2)
set_tests_properties(settlement_engine settlement_years
                     payouts_cases payouts_histories payouts_receipts payouts_orders payouts_terms payouts_terms_orders
                     e2e_payouts_cases e2e_payouts_orders e2e_payouts_region
                     PROPERTIES LABELS script TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
set_tests_properties(e2e_payouts_cases e2e_payouts_orders e2e_payouts_region PROPERTIES LABELS "e2e;full" COST 100)
