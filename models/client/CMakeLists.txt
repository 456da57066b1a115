add_library(logquake_client
  accumulator.cc
  admin.cc
  admin_changes.cc
  admin_groups.cc
  cluster_client.cc
  config.cc
  config_table.cc
  consumer.cc
  consumer_core.cc
  consumer_fetching.cc
  consumer_heartbeat.cc
  consumer_positions.cc
  consumer_rebalancing.cc
  consumer_reconciling.cc
  facts.cc
  group_membership.cc
  metadata_cache.cc
  partitioner.cc
  producer.cc
  producer_core.cc
  producer_links.cc
  producer_transactions.cc
  transaction_manager.cc
  sequences.cc
  ../tools/complaints.cc
  ../tools/configs_tool.cc
  ../tools/console_consumer_tool.cc
  ../tools/console_producer_tool.cc
  ../tools/consumer_groups_tool.cc
  ../tools/delete_records_tool.cc
  ../tools/leader_election_tool.cc
  ../tools/metadata_quorum_tool.cc
  ../tools/offset_reset.cc
  ../tools/partition_file.cc
  ../tools/printed_tables.cc
  ../tools/reassign_tool.cc
  ../tools/shell_words.cc
  ../tools/tool.cc
  ../tools/tool_options.cc
  ../tools/topics_tool.cc
  ../tools/typed_commands.cc
  topic_pattern.cc)
logquake_apart(config_table.cc)
add_library(logquake::client ALIAS logquake_client)
set_target_properties(logquake_client PROPERTIES EXPORT_NAME client)
logquake_public_headers(logquake_client)
target_link_libraries(logquake_client
  PUBLIC logquake::groups logquake::protocol logquake::sim
  PRIVATE logquake::warnings)

logquake_test(client
  SOURCES
    accumulator_test.cc
    admin_test.cc
    config_test.cc
    consumer_positions_test.cc
    consumer_rebalancing_test.cc
    consumer_test.cc
    metadata_cache_test.cc
    partitioner_test.cc
    producer_test.cc
    read_replicas_test.cc
    ../tools/typed_commands_test.cc
    topic_pattern_test.cc
  LIBRARIES logquake::client logquake::sim_testing)
