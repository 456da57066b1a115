# Makes a kit of a list of systems. It links only those of core_systems().
logquake_library(platform
  SOURCES
    attacks.cc
    operation_attacks.cc
    recovery_attacks.cc
    ledger/client_outages.cc
    ledger/client_states.cc
    ledger/next_hop.cc
    ledger/stalls.cc
    ledger/input_progress.cc
    ledger/item_parts.cc
    ledger/leads_to_causes.cc
    ledger/leads_to_flow.cc
    ledger/leads_to_items.cc
    ledger/leads_to_verdict.cc
    ledger/ledger.cc
    ledger/ledger_picture.cc
    ledger/program_records.cc
    ledger/unsent_causes.cc
    plan/pipeline.cc
    platform_kit.cc
    platform_setup.cc
    steps/administrator_steps.cc
    steps/client_steps.cc
    steps/console_steps.cc
    steps/share_states.cc
    steps/sql_session.cc
    steps/platform_state_view.cc
    swarm_targets.cc
    system.cc
    validate/kafka_rehearsal.cc
    validate/validate_commands.cc
    validate/validate_connectors.cc
    validate/validate_faults.cc
    validate/validate_logins.cc
    validate/validate_tables.cc
    validate/validate_topics.cc
    hazards/connector_hazards.cc
    hazards/deletion_hazards.cc
    hazards/group_hazards.cc
    hazards/kraft_hazards.cc
    hazards/replica_hazards.cc
    views/platform_sight.cc
    views/processes.cc
    views/replica_contents.cc
    views/sql_failures.cc
    wire/doors.cc
    workloads/cluster_operations.cc
    workloads/cluster_operator.cc
    workloads/kafka_actions.cc
    workloads/operator.cc
    world/dead_ends.cc
    world/idle_load.cc
    world/kafka_world.cc
    world/warm_up.cc
    world/platform_world.cc
    world/step_dispatch.cc
  PUBLIC logquake::connect_system
  PRIVATE logquake::config logquake::interpreters logquake::zookeeper_system)
logquake_embed(logquake_platform threads.toml kafka_threads_toml)
logquake_embed(logquake_platform views.toml kafka_views_toml)

logquake_test(platform
  SOURCES
    attacks_test.cc
    fact_kinds_test.cc
    kafka_keys_test.cc
    message_titles_test.cc
    service_runs/causes_test.cc
    service_runs/defects_test.cc
    service_runs/exactly_once_test.cc
    service_runs/leads_to_test.cc
    service_runs/ledger_runs_test.cc
    service_runs/library_test.cc
    service_runs/outages_test.cc
    service_runs/patience_test.cc
    service_runs/postgres_cdc_test.cc
    service_runs/postgres_runs_test.cc
    service_runs/default_platform_test.cc
    service_runs/releases_test.cc
    service_runs/request_faults_test.cc
    service_runs/service_runs_test.cc
    service_runs/streams_runs_test.cc
    service_runs/mysql_failover_test.cc
    service_runs/operations_test.cc
    service_runs/zones_test.cc
    threads_test.cc
    views_test.cc
    whole_runs/broker_defects_test.cc
    whole_runs/concrete_library_test.cc
    whole_runs/control_defects_test.cc
    whole_runs/dump_files_test.cc
    whole_runs/fault_points_test.cc
    whole_runs/idle_defects_test.cc
    whole_runs/inputs_test.cc
    whole_runs/kafka_scenarios_test.cc
    whole_runs/mirrors_test.cc
    whole_runs/named_anomalies_test.cc
    whole_runs/pipeline_defects_test.cc
    whole_runs/replication_defects_test.cc
    whole_runs/setting_extremes_test.cc
    whole_runs/settings_test.cc
    world/kafka_world_test.cc
  LIBRARIES logquake::services_kit logquake::sim_testing logquake::zookeeper_scenarios
  LABEL scenario)

logquake_test(core_kit
  SOURCES core_kit_test.cc
  LIBRARIES logquake::callers_system logquake::platform logquake::queue_system logquake::services_system
    logquake::streams_system
  LABEL scenario)
if(TARGET core_kit_test)
  # It compares its runs with those of the whole program.
  add_dependencies(core_kit_test logquake)
  target_compile_definitions(core_kit_test PRIVATE LOGQUAKE_PROGRAM="$<TARGET_FILE:logquake>")
  cmake_language(DEFER DIRECTORY ${PROJECT_SOURCE_DIR} CALL logquake_must_not_link core_kit_test
    logquake_effects logquake_external::pg_query logquake_postgres logquake_postgres_system logquake_program_traffic
    logquake_programs logquake_real_database logquake_real_servers logquake_user_programs)
endif()
