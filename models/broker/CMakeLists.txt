add_library(logquake_broker
  controller/administration.cc
  controller/administration_rules.cc
  controller/changed_settings.cc
  controller/control_channels.cc
  controller/controller.cc
  controller/isr_changes.cc
  controller/leaving_broker.cc
  controller/metadata_image.cc
  controller/offline_replicas.cc
  controller/placement.cc
  controller/producer_ids.cc
  controller/reassignment.cc
  controller/topic_creation.cc
  controller/topic_deletion.cc
  controller/topic_growth.cc
  controller/zookeeper_control_plane.cc
  controller/zookeeper_controller.cc
  controller/zookeeper_schema.cc
  controller/zookeeper_settings.cc
  controller/zookeeper_store.cc
  coordinator/group_coordinator.cc
  coordinator/group_deletion.cc
  coordinator/group_offsets.cc
  coordinator/group_records.cc
  coordinator/group_store.cc
  coordinator/internal_topic.cc
  log/append_check.cc
  log/checkpoints.cc
  log/cleaner.cc
  log/directory_logs.cc
  log/leader_epochs.cc
  log/log.cc
  log/log_cleaner.cc
  log/log_cleaning.cc
  log/log_directory.cc
  log/log_loading.cc
  log/log_manager.cc
  log/log_topic_id.cc
  log/log_producers.cc
  log/log_retention.cc
  log/producer_snapshots.cc
  log/producer_states.cc
  log/segment.cc
  replication/isr_requests.cc
  replication/isr_writer.cc
  replication/partition.cc
  replication/partition_replica.cc
  replication/replica_fetcher.cc
  replication/replica_manager.cc
  server/admin_handler.cc
  server/broker.cc
  server/config_handler.cc
  server/control_handler.cc
  server/controlled_shutdown.cc
  server/coordinator_finder.cc
  server/fetch_handler.cc
  server/fetch_session.cc
  server/fetch_sessions.cc
  server/group_requests.cc
  server/metadata_handler.cc
  server/offsets_handler.cc
  server/partition_handler.cc
  server/produce_handler.cc
  server/records_handler.cc
  server/request_dispatcher.cc
  server/settings_listener.cc
  cluster_facts.cc
  config.cc
  config_table.cc
  current_config.cc
  described_settings.cc
  dynamic_settings.cc
  group_facts.cc
  own_settings.cc
  protocol_level.cc
  replication_facts.cc
  storage_facts.cc
  topic_facts.cc)
logquake_apart(config_table.cc controller/metadata_image.cc log/leader_epochs.cc log/segment.cc)
add_library(logquake::broker ALIAS logquake_broker)
set_target_properties(logquake_broker PROPERTIES EXPORT_NAME broker)
logquake_public_headers(logquake_broker)
target_link_libraries(logquake_broker
  PUBLIC logquake::groups logquake::quorum logquake::protocol logquake::sim
  PRIVATE logquake::warnings nlohmann_json::nlohmann_json)

logquake_apart(coordinator/internal_topic_test.cc log/log_manager_test.cc log/log_recovery_test.cc log/log_test.cc log/producer_states_test.cc)
logquake_test(broker
  SOURCES
    coordinator/group_coordinator_test.cc
    coordinator/group_records_test.cc
    coordinator/internal_topic_test.cc
    log/checkpoints_test.cc
    log/cleaner_test.cc
    log/leader_epochs_test.cc
    log/log_manager_test.cc
    log/log_recovery_test.cc
    log/log_test.cc
    log/producer_snapshots_test.cc
    log/producer_states_test.cc
    config_test.cc
    described_settings_test.cc
    protocol_level_test.cc
  LIBRARIES logquake::broker logquake::sim_testing rapidcheck rapidcheck_gtest)

logquake_apart(
  controller/zookeeper_store_test.cc
  replication/partition_test.cc
  server/fetch_session_test.cc
  server/fetch_sessions_test.cc)
logquake_test(broker_rules
  SOURCES
    controller/controller_test.cc
    controller/isr_changes_test.cc
    controller/placement_test.cc
    controller/reassignment_test.cc
    controller/topic_creation_test.cc
    controller/topic_growth_test.cc
    controller/zookeeper_schema_test.cc
    controller/zookeeper_store_test.cc
    replication/partition_replica_test.cc
    replication/partition_test.cc
    server/fetch_session_test.cc
    server/fetch_sessions_test.cc
    server/request_dispatcher_test.cc
  LIBRARIES logquake::broker logquake::sim_testing)

logquake_apart(server/broker_test.cc)
logquake_apart(server/broker_connection_test.cc)
logquake_test(broker_cluster
  SOURCES
    controller/zookeeper_controller_test.cc
    coordinator/group_deletion_test.cc
    server/admin_handler_test.cc
    server/broker_api_test.cc
    server/broker_connection_test.cc
    server/broker_test.cc
    server/config_handler_test.cc
    server/log_directories_test.cc
    server/partition_handler_test.cc
    server/protocol_levels_test.cc
    server/records_handler_test.cc
    server/replication_test.cc
  LIBRARIES logquake::broker logquake::sim_testing)

logquake_test(broker_faults
  SOURCES
    server/broker_fault_test.cc
  LIBRARIES logquake::broker logquake::sim_testing
  LABEL scenario)
