# Kafka's real brokers, Connect workers and client libraries in place of their models.
logquake_library(real_servers
  SOURCES
    clients/driven_consumer.cc
    clients/driven_producer.cc
    clients/driven_share_consumer.cc
    clients/driver_process.cc
    clients/installed_library.cc
    clients/real_clients.cc
    fault_translation.cc
    fetch_jars.cc
    harm_origins.cc
    install.cc
    ledger/commit_positions.cc
    ledger/observed_brokers.cc
    ledger/observed_connectors.cc
    ledger/observed_losses.cc
    ledger/outside_ledger.cc
    ledger/source_records.cc
    plan/installed_code.cc
    plan/launches.cc
    plan/real_plan.cc
    plan/release_changes.cc
    system.cc
    translation.cc
    views/cluster_state.cc
    views/final_state.cc
    views/group_progress.cc
    views/broker_faults.cc
    world/broker_port.cc
    world/idle_shares.cc
    world/broker_messages.cc
    world/feature_updates.cc
    world/observer.cc
    world/placed_servers.cc
    world/real_servers.cc
    world/real_world.cc
    world/recovery_watch.cc
    world/rest_port.cc
    world/upgrades.cc
  PUBLIC logquake::kafka_scenarios
  PRIVATE logquake::programs logquake::queue_system logquake::real_database logquake::user_programs)
logquake_embed(logquake_real_servers pinned-jars.txt pinned_jars_text)
logquake_embed(logquake_real_servers class-training.toml class_training_toml)
logquake_embed(logquake_real_servers WarmKafka.java warm_kafka_java)
foreach(file ClientDriver.java ListenerDriver.java SpringDriver.java CloudStreamDriver.java QuarkusDriver.java
             quarkus.xml driver.py driver.js driver.go sarama.go kafka_go.go franz_go.go)
  string(REGEX REPLACE "([a-z])([A-Z])" "\\1_\\2" symbol ${file})
  string(TOLOWER ${symbol} symbol)
  string(MAKE_C_IDENTIFIER ${symbol} symbol)
  logquake_embed(logquake_real_servers clients/drivers/${file} ${symbol})
endforeach()

logquake_test(user_programs
  SOURCES broker_port_test.cc confirm_test.cc idle_shares_test.cc read_back_test.cc
  LIBRARIES logquake::confirm logquake::real_servers logquake::services_kit
  LABEL scenario)
