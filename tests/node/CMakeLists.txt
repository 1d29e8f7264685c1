baolian_test(baolian_node_log_test LABEL unit
  SOURCES wal_format_test.cpp wal_test.cpp
  LINK baolian::node)
baolian_test(baolian_node_replica_test LABEL unit
  SOURCES chain_clock_test.cpp epoch_engines_test.cpp peer_incarnations_test.cpp peer_refusals_test.cpp received_votes_test.cpp snapshot_manager_test.cpp ../ledger/fixture.cpp
  ALONE executor_test.cpp transaction_pool_test.cpp replica_driver_test.cpp snapshot_exchange_test.cpp replica_test.cpp
  LINK baolian::node baolian::sim)
baolian_test(baolian_node_parts_test LABEL unit
  SOURCES idempotent_submission_test.cpp administrator_term_test.cpp local_store_test.cpp log_limit_test.cpp api_auth_test.cpp api_fields_test.cpp config_test.cpp consent_forms_test.cpp emergency_plan_test.cpp enrolled_persons_test.cpp json_file_test.cpp letters_test.cpp mesh_transport_test.cpp delivery_parts_test.cpp institution_requests_test.cpp storage_shares_test.cpp
          network_init_test.cpp commitment_openings_test.cpp outbox_test.cpp unfiled_encounters_test.cpp refusal_test.cpp
          claim_work_test.cpp interfaces_test.cpp staff_log_test.cpp submitter_test.cpp ../ledger/fixture.cpp
  ALONE notification_outbox_test.cpp payment_outbox_test.cpp payment_service_test.cpp submission_queue_test.cpp pending_decisions_test.cpp readiness_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json spdlog::spdlog)
baolian_test(baolian_node_settlement_test LABEL unit
  SOURCES lying_insurer_test.cpp term_facts_test.cpp ../ledger/fixture.cpp
  LINK baolian::node)
baolian_test(baolian_node_verify_test LABEL unit
  SOURCES access_rows_test.cpp audit_log_page_test.cpp reindex_test.cpp verify_fixture.cpp
  ALONE pruner_test.cpp verify_chain_test.cpp verify_files_test.cpp
  LINK baolian::node baolian::sim nlohmann_json::nlohmann_json)
baolian_test(baolian_node_discharges_test LABEL unit
  SOURCES claim_index_test.cpp claim_order_test.cpp corrections_at_desk_test.cpp decision_countersigner_test.cpp claim_filer_test.cpp policy_forms_test.cpp discharges_test.cpp recompute_test.cpp standing_decisions_test.cpp public_contents_test.cpp services_test.cpp ../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_large_network_test LABEL unit
  SOURCES large_network_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_figures_test LABEL unit
  SOURCES figures_test.cpp
  LINK baolian::node)
baolian_test(baolian_node_counter_test LABEL unit
  SOURCES counter_test.cpp
  LINK baolian::node)
baolian_test(baolian_node_attestation_test LABEL unit
  SOURCES attestation_test.cpp reported_lists_test.cpp ../ledger/fixture.cpp
  ALONE evaluation_test.cpp
  LINK baolian::node)
baolian_test(baolian_person_file_test LABEL unit
  SOURCES person_file_test.cpp person_list_test.cpp
  ALONE ${CMAKE_SOURCE_DIR}/tools/cli/person_file.cpp ${CMAKE_SOURCE_DIR}/tools/cli/client.cpp
  LINK baolian::node nlohmann_json::nlohmann_json fmt::fmt)
target_include_directories(baolian_person_file_test PRIVATE ${CMAKE_SOURCE_DIR}/tools)
set_tests_properties(baolian_node_verify_test PROPERTIES COST 100)
foreach(part operation backup founding governance)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${part}/CMakeLists.txt)
    add_subdirectory(${part})
  endif()
endforeach()
