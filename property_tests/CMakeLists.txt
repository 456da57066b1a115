# Claims about the whole and claims that hold for every input.
logquake_test(property
  SOURCES
    clients_and_brokers_test.cc
    consumer_groups_test.cc
  LIBRARIES logquake::broker logquake::client logquake::sim_testing)

logquake_test(property
  SOURCES
    damaged_bytes_test.cc
    damaged_texts_test.cc
  LIBRARIES logquake::broker logquake::cli logquake::cluster logquake::gossip_kit logquake::services_kit
    logquake::sim_testing logquake::zookeeper_scenarios)

# The kernel against oracles in memory.
logquake_test(kernel_property
  SOURCES
    fibers_test.cc
    scheduler_oracle.cc
    scheduler_test.cc
    unrelated_nodes_test.cc
    main.cc
  LIBRARIES logquake::scenario_testing logquake::sim_testing
  LABEL property)

logquake_test(kernel_property
  SOURCES
    clock_test.cc
    disk_overlay_test.cc
    disk_test.cc
    main.cc
  LIBRARIES logquake::scenario_testing logquake::sim_testing
  LABEL property)

logquake_test(kernel_property
  SOURCES
    datagram_history.cc
    datagrams_test.cc
    network_history.cc
    network_test.cc
    main.cc
  LIBRARIES logquake::scenario_testing logquake::sim_testing
  LABEL property)

# What watches a run does not change it.
logquake_test(property
  SOURCES
    log_levels_test.cc
  LIBRARIES logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
  LABEL scenario)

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
logquake_test(property
  SOURCES
    fault_plans_test.cc
    gossip_runs_test.cc
    main.cc
    ../harness/scenario/trial_kit.cc
  LIBRARIES logquake::gen logquake::gossip_kit
  LABEL property)
logquake_test(property
  SOURCES
    kafka_runs_test.cc
    main.cc
    pipelines_test.cc
  LIBRARIES logquake::gen logquake::kafka_scenarios
  LABEL property)
logquake_test(property
  SOURCES
    gen/careless_pipelines.cc
    ledger_oracle.cc
    ledger_test.cc
  LIBRARIES logquake::scenario_testing logquake::services_kit
  LABEL property)
logquake_test(property
  SOURCES
    main.cc
    reductions_test.cc
  LIBRARIES logquake::gen logquake::gossip_kit logquake::kafka_scenarios logquake::zookeeper_scenarios
  LABEL property)
