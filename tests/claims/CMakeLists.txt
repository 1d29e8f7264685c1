baolian_test(baolian_claims_test LABEL unit
  SOURCES next_steps_test.cpp stay_money_test.cpp
  LINK baolian::claims)
