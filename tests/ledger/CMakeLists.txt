# tests of src/ledger
baolian_test(baolian_ledger_test LABEL unit
  SOURCES archive_frame_test.cpp archive_test.cpp evidence_fixture.cpp fixture.cpp genesis_test.cpp state_cache_test.cpp log_window_test.cpp merge_pace_test.cpp merkle_test.cpp
          operation_index_test.cpp snapshot_test.cpp state_chunk_test.cpp state_overlay_test.cpp stored_keys_test.cpp transaction_test.cpp
  ALONE chain_test.cpp state_tree_test.cpp store_conformance_test.cpp
  LINK baolian::ledger)
baolian_test(baolian_ledger_evidence_test LABEL unit
  SOURCES evidence_test.cpp evidence2_test.cpp json_test.cpp evidence_fixture.cpp fixture.cpp
  LINK baolian::ledger nlohmann_json::nlohmann_json)
baolian_test(baolian_ledger_signers_test LABEL unit
  SOURCES evidence_signers_test.cpp evidence_fixture.cpp fixture.cpp
  LINK baolian::ledger)
baolian_test(baolian_formats_doc_test LABEL unit
  SOURCES golden_evidence_test.cpp formats_doc_test.cpp formats_doc.cpp formats_examples.cpp formats_tables.cpp
          evidence_fixture.cpp fixture.cpp
  LINK baolian::ledger)
set_tests_properties(baolian_ledger_test baolian_ledger_evidence_test PROPERTIES COST 100)
