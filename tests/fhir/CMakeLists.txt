# tests of src/formats/fhir and src/formats/input
baolian_test(baolian_fhir_test LABEL unit
  SOURCES dates_test.cpp dry_run_test.cpp examples_test.cpp
          fhir_charges_test.cpp fhir_input_test.cpp fhir_xml_test.cpp real_bills_test.cpp spelling_property_test.cpp
          identity_documents_test.cpp national_calls_test.cpp patient_name_test.cpp product_file_test.cpp stated_death_test.cpp supplement_json_test.cpp synthea_test.cpp
  ALONE bill_format3_test.cpp fhir_test.cpp money_test.cpp json_tree_test.cpp product_json_test.cpp
  LINK baolian::attestation baolian::fhir baolian::input nlohmann_json::nlohmann_json)
