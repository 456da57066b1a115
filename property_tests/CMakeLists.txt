# The platform's promises, each beside the setting that breaks it. They use only the public API.
logquake_test(promises
  SOURCES
    cdc_test.cc
    groups_test.cc
    jdbc_test.cc
    quorum_test.cc
    replication_test.cc
    share_groups_test.cc
    transactions_test.cc
    engine/handlers_test.cc
    engine/mistakes_test.cc
    engine/own_invariants_test.cc
    engine/reading_steps_test.cc
    engine/shrinking_test.cc
    engine/stepped_runs_test.cc
    support/main.cc
  LIBRARIES logquake::services_kit logquake::scenario_testing logquake::sim_testing
  LABEL property)
if(TARGET promises_test)
  logquake_link_for_speed(promises_test)
endif()

# Claims about the models, the parsers and the engine.
logquake_test(property
  SOURCES
    ../harness/scenario/trial_kit.cc
    engine/fault_plans_test.cc
    engine/gossip_runs_test.cc
    engine/log_levels_test.cc
    engine/reductions_test.cc
    gen/careless_pipelines.cc
    models/clients_and_brokers_test.cc
    models/consumer_groups_test.cc
    models/kafka_runs_test.cc
    models/ledger_oracle.cc
    models/ledger_test.cc
    models/pipelines_test.cc
    models/stable_results_test.cc
    parsers/damaged_bytes_test.cc
    parsers/damaged_texts_test.cc
    support/main.cc
  LIBRARIES logquake::broker logquake::client logquake::sim_testing logquake::cli logquake::cluster
    logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios logquake::gen logquake::kafka_scenarios
    logquake::scenario_testing
  LABEL property)

# The kernel against oracles in memory.
logquake_test(kernel_property
  SOURCES
    kernel/clock_test.cc
    kernel/datagram_history.cc
    kernel/datagrams_test.cc
    kernel/disk_overlay_test.cc
    kernel/disk_test.cc
    kernel/fibers_test.cc
    kernel/network_history.cc
    kernel/network_test.cc
    kernel/scheduler_oracle.cc
    kernel/scheduler_test.cc
    kernel/unrelated_nodes_test.cc
    support/main.cc
  LIBRARIES logquake::scenario_testing logquake::sim_testing
  LABEL property)

# Whole runs: drawn topologies, loads and fault plans.
if(LOGQUAKE_BUILD_TESTS)
  add_library(logquake_gen
    gen/column_values.cc
    gen/common_keys.cc
    gen/gossip_scenarios.cc
    gen/kafka_scenarios.cc
    gen/pipelines.cc)
  add_library(logquake::gen ALIAS logquake_gen)
  target_link_libraries(logquake_gen
    PUBLIC logquake::scenario_testing PRIVATE logquake::connect logquake::database logquake::warnings)
endif()
