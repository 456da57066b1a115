add_library(logquake_streams
  dsl/blueprint.cc
  dsl/kgrouped_stream.cc
  dsl/kstream.cc
  dsl/kstream_joins.cc
  dsl/ktable.cc
  dsl/streams_builder.cc
  operators/aggregation.cc
  operators/patterns.cc
  operators/stream_join.cc
  operators/suppression.cc
  operators/table_join.cc
  operators/table_lookup.cc
  operators/window_aggregation.cc
  runtime/active_task.cc
  runtime/changelog_reader.cc
  runtime/config.cc
  runtime/group_leader.cc
  runtime/instance.cc
  runtime/kafka_streams.cc
  runtime/local_state.cc
  runtime/partition_counts.cc
  runtime/placement.cc
  runtime/record_collector.cc
  runtime/stream_thread.cc
  runtime/thread_transactions.cc
  topology/partition_group.cc
  topology/processor.cc
  topology/record.cc
  topology/state_store.cc
  topology/task.cc
  topology/test_driver.cc
  topology/timed_store.cc
  topology/topology.cc
  text_dsl/template.cc
  text_dsl/topology_words.cc
  text_dsl/word_reader.cc)
add_library(logquake::streams ALIAS logquake_streams)
set_target_properties(logquake_streams PROPERTIES EXPORT_NAME streams)
logquake_public_headers(logquake_streams)
target_link_libraries(logquake_streams
  PUBLIC logquake::client logquake::sim
  PRIVATE logquake::connect logquake::warnings)

logquake_test(streams
  SOURCES dsl/streams_builder_test.cc
  LIBRARIES logquake::streams)
