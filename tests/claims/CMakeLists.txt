baolian_test(baolian_claims_test LABEL unit
  SOURCES cover_years_test.cpp
    available_money_test.cpp decision_sums_test.cpp next_steps_test.cpp owed_letter_test.cpp
    stay_money_test.cpp
  LINK baolian::claims)
baolian_test(baolian_duplicates_test LABEL unit SOURCES bill_comparison_test.cpp LINK baolian::claims)
baolian_test(baolian_code_maps_test LABEL unit
  SOURCES diagnosis_choice_test.cpp uncompared_diagnosis_test.cpp year_audit_test.cpp
          ../fhir/code_table_test.cpp ../contracts/adjudication/bills.cpp
  LINK baolian::claims baolian::input)
