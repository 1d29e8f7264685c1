baolian_test(baolian_node_log_test LABEL unit
  SOURCES replica/wal_format_test.cpp replica/wal_test.cpp
  LINK baolian::node)
baolian_test(baolian_node_replica_test LABEL unit
  SOURCES replica/chain_clock_test.cpp replica/epoch_engines_test.cpp runtime/peer_incarnations_test.cpp runtime/peer_refusals_test.cpp runtime/received_votes_test.cpp replica/snapshot_manager_test.cpp ../ledger/fixture.cpp
  ALONE replica/executor_test.cpp replica/transaction_pool_test.cpp replica/replica_driver_test.cpp replica/snapshot_exchange_test.cpp replica/replica_test.cpp
  LINK baolian::node baolian::sim)
baolian_test(baolian_node_parts_test LABEL unit
  SOURCES runtime/idempotent_submission_test.cpp runtime/administrator_term_test.cpp runtime/local_store_test.cpp runtime/log_limit_test.cpp runtime/api_auth_test.cpp runtime/api_fields_test.cpp runtime/config_test.cpp runtime/consent_forms_test.cpp consortium/emergency_plan_test.cpp persons/enrolled_persons_test.cpp runtime/json_file_test.cpp persons/letters_test.cpp runtime/mesh_transport_test.cpp records/delivery_parts_test.cpp runtime/peers_test.cpp runtime/reconciler_test.cpp records/storage_shares_test.cpp
          consortium/network_init_test.cpp runtime/commitment_openings_test.cpp runtime/outbox_test.cpp claims/unfiled_encounters_test.cpp runtime/refusal_test.cpp runtime/request_pool_test.cpp
          claims/claim_work_test.cpp claims/overpayments_test.cpp interfaces/interfaces_test.cpp runtime/signing_pause_test.cpp runtime/sealed_fields_test.cpp runtime/staff_log_test.cpp runtime/submitter_test.cpp ../ledger/fixture.cpp
  ALONE persons/notification_outbox_test.cpp claims/payment_outbox_test.cpp claims/payment_service_test.cpp runtime/submission_queue_test.cpp claims/pending_decisions_test.cpp runtime/readiness_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json spdlog::spdlog)
baolian_test(baolian_node_settlement_test LABEL unit
  SOURCES claims/lying_insurer_test.cpp claims/returns_test.cpp claims/term_facts_test.cpp ../consensus/planted_bug.cpp ../ledger/fixture.cpp
  ALONE ../contracts/adjudication/bills.cpp
  LINK baolian::node)
baolian_test(baolian_node_verify_test LABEL unit
  SOURCES audit/access_rows_test.cpp runtime/audit_log_page_test.cpp consortium/reindex_test.cpp verify_fixture.cpp
  ALONE replica/pruner_test.cpp consortium/verify_chain_test.cpp runtime/verify_files_test.cpp
  LINK baolian::node baolian::sim nlohmann_json::nlohmann_json)
baolian_test(baolian_node_discharges_test LABEL unit
  SOURCES claims/claim_index_test.cpp claims/claim_order_test.cpp claims/corrections_at_desk_test.cpp claims/decision_countersigner_test.cpp claims/claim_filer_test.cpp insurance/policy_forms_test.cpp claims/discharges_test.cpp claims/inbox_test.cpp claims/version_order_test.cpp claims/recompute_test.cpp claims/standing_decisions_test.cpp insurance/public_contents_test.cpp interfaces/hash_index_test.cpp runtime/services_test.cpp ../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_large_network_test LABEL unit
  SOURCES audit/large_network_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_figures_test LABEL unit
  SOURCES insurance/figures_test.cpp insurance/month_end_test.cpp lab/laboratory_test.cpp ../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json fmt::fmt)
baolian_test(baolian_node_counter_test LABEL unit
  SOURCES claims/counter_test.cpp claims/deaths_test.cpp claims/stay_journal_test.cpp claims/reference_numbers_test.cpp runtime/typed_route_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_tasks_test LABEL unit
  SOURCES claims/claim_cases_test.cpp regions/submissions_test.cpp runtime/staff_tasks_test.cpp ../ledger/fixture.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_node_attestation_test LABEL unit
  SOURCES persons/attestation_test.cpp regions/office_test.cpp
    regions/amount_checks_test.cpp ../ledger/fixture.cpp
  ALONE persons/evaluation_test.cpp
  LINK baolian::node nlohmann_json::nlohmann_json)
baolian_test(baolian_person_file_test LABEL unit
  SOURCES insurance/person_file_test.cpp insurance/person_list_test.cpp
  ALONE ${CMAKE_SOURCE_DIR}/tools/cli/persons/person_file.cpp ${CMAKE_SOURCE_DIR}/tools/cli/runtime/client.cpp
    ${CMAKE_SOURCE_DIR}/tools/cli/runtime/terminal.cpp
  LINK baolian::node nlohmann_json::nlohmann_json fmt::fmt)
target_include_directories(baolian_person_file_test PRIVATE ${CMAKE_SOURCE_DIR}/tools)
set_tests_properties(baolian_node_verify_test PROPERTIES COST 100)
add_subdirectory(runtime/operation)
add_subdirectory(runtime/founding)
add_subdirectory(consortium/backup)
