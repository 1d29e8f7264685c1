# tests of src/contracts; table_test.cpp is the last one: it asks which codes the others reached
baolian_test(baolian_contracts_test LABEL unit
  SOURCES fixture.cpp decision_fixture.cpp voting_chain.cpp transaction_test.cpp consent_test.cpp records_test.cpp
          claim_payload_test.cpp claims_test.cpp claim_states_test.cpp decisions_test.cpp follow_up_test.cpp
          inconsistent_state_test.cpp sweep_test.cpp person_key_test.cpp member_cache_test.cpp amend_test.cpp scenario_test.cpp evidence2_test.cpp formats_test.cpp
          replacement_test.cpp reopening_test.cpp protocol4_test.cpp next_bill_test.cpp accounts_test.cpp claim_states3_test.cpp policy_life_test.cpp product_figures_test.cpp
  ALONE erasure_test.cpp export_test.cpp policies_test.cpp governance_test.cpp protocol2_test.cpp protocol3_test.cpp table_test.cpp
  LINK baolian::contracts)

# The engine has no part in execution, so its tests are a program of their own.
baolian_test(baolian_adjudication_test LABEL unit
  SOURCES adjudication/bills.cpp adjudication/decision_test.cpp adjudication/explain_test.cpp
          adjudication/payout_test.cpp adjudication/engine4_test.cpp adjudication/carried_ruling_test.cpp adjudication/format3_test.cpp
          adjudication/report_check_test.cpp adjudication/codes_test.cpp adjudication/rules_test.cpp adjudication/ruling_test.cpp
          adjudication/terms_test.cpp adjudication/engine5_test.cpp adjudication/engine6_test.cpp adjudication/format4_test.cpp
  LINK baolian::adjudication)
