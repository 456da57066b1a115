add_library(logquake_kafka_scenarios
  admin_deeds.cc
  bootstrap_servers.cc
  broker_reader.cc
  ailing_brokers.cc
  checkers/acked_records_survive.cc
  checkers/answers_in_time.cc
  checkers/captured_changes.cc
  checkers/carried_value.cc
  checkers/changes_are_captured.cc
  checkers/clean_history.cc
  checkers/committed_offsets_exist.cc
  checkers/connect_offsets.cc
  checkers/controller_epochs.cc
  checkers/controller_writes.cc
  checkers/controllers_take_turns.cc
  checkers/copy_work.cc
  checkers/disk_damage.cc
  checkers/epochs_match.cc
  checkers/even_shares.cc
  checkers/failures_are_explained.cc
  checkers/follower_terms.cc
  checkers/group_offsets.cc
  checkers/groups_go_forward.cc
  checkers/handovers.cc
  checkers/history.cc
  checkers/ids_are_new.cc
  checkers/leadership.cc
  checkers/log_bounds.cc
  checkers/no_silent_drop.cc
  checkers/obstacles.cc
  checkers/offsets_are_stored.cc
  checkers/order_per_key.cc
  checkers/orders_fit_lives.cc
  checkers/promises_when_made.cc
  checkers/replaced_members.cc
  checkers/replica_ends.cc
  checkers/replica_logs.cc
  checkers/replica_lag.cc
  checkers/replicas_agree.cc
  checkers/replicas_follow.cc
  checkers/table_place.cc
  checkers/row_copies.cc
  checkers/row_images.cc
  checkers/row_route.cc
  checkers/row_tracker.cc
  checkers/query_rows.cc
  checkers/row_versions.cc
  checkers/rows_converge.cc
  checkers/sends_end.cc
  checkers/sequences_go_on.cc
  checkers/sinks_write_rows.cc
  checkers/skip_reasons.cc
  checkers/skipped_records.cc
  checkers/stuck_followers.cc
  checkers/table_is_fold.cc
  checkers/table_is_mirrored.cc
  checkers/table_rows.cc
  checkers/tables_equal_log.cc
  checkers/tasks_run_once.cc
  checkers/transactions_survive.cc
  checkers/unwritten_changes.cc
  checkers/vanished_clients.cc
  checkers/worker_shares.cc
  checkers/zookeeper_promises.cc
  cluster_rehearsal.cc
  cluster_view.cc
  command_reader.cc
  container_environment.cc
  dead_ends.cc
  database_trial.cc
  database_users.cc
  fact_kinds.cc
  held_groups.cc
  held_start.cc
  idle_load.cc
  kafka_actions.cc
  kafka_checkers.cc
  kafka_keys.cc
  kafka_kit.cc
  kafka_rehearsal.cc
  kafka_setup.cc
  kafka_workloads.cc
  kafka_world.cc
  key_choices.cc
  load_rehearsal.cc
  mirror_reader.cc
  misled_workers.cc
  operator.cc
  placed_connector.cc
  planned_sinks.cc
  platform_reader.cc
  replica_reader.cc
  row_route_reader.cc
  settings_text.cc
  swarm_targets.cc
  topic_forecast.cc
  unheard_settings.cc
  unstated_routes.cc
  workloads/client_settings.cc
  workloads/command_load.cc
  workloads/command_workload.cc
  workloads/consume_load.cc
  workloads/consume_workload.cc
  workloads/curl.cc
  workloads/final_read.cc
  workloads/produce_load.cc
  workloads/produce_workload.cc
  workloads/sql_load.cc
  workloads/sql_workload.cc)
logquake_embed(logquake_kafka_scenarios threads.toml kafka_threads_toml)
logquake_embed(logquake_kafka_scenarios views.toml kafka_views_toml)
add_library(logquake::kafka_scenarios ALIAS logquake_kafka_scenarios)
set_target_properties(logquake_kafka_scenarios PROPERTIES EXPORT_NAME kafka_scenarios)
logquake_public_headers(logquake_kafka_scenarios)
target_link_libraries(logquake_kafka_scenarios
  PUBLIC logquake::engine logquake::cluster
  PRIVATE logquake::zookeeper_scenarios logquake::warnings)

logquake_test(kafka_scenarios
  SOURCES
    concrete_library_test.cc
    inputs_test.cc
    kafka_scenarios_test.cc
    settings_test.cc
  LIBRARIES logquake::kafka_scenarios logquake::zookeeper_scenarios
  LABEL scenario)

logquake_test(kafka_kit
  SOURCES
    admin_deeds_test.cc
    cluster_view_test.cc
    container_environment_test.cc
    dump_files_test.cc
    fact_kinds_test.cc
    kafka_keys_test.cc
    kafka_kit_test.cc
    message_titles_test.cc
    threads_test.cc
    unheard_settings_test.cc
    views_test.cc
    workloads/sql_workload_test.cc
  LIBRARIES logquake::kafka_scenarios)

logquake_test(kafka_defects
  SOURCES
    broker_defects_test.cc
    control_defects_test.cc
    mirrors_test.cc named_anomalies_test.cc
    pipeline_defects_test.cc
    replication_defects_test.cc
  LIBRARIES logquake::kafka_scenarios
  LABEL scenario)

# Hundreds of whole runs, which sanitizers slow down many times over: as the exam, in one build only.
logquake_test(kafka_verdicts
  SOURCES
    fault_points_test.cc
    idle_defects_test.cc
    setting_extremes_test.cc
  LIBRARIES logquake::kafka_scenarios logquake::zookeeper_scenarios
  LABEL exam)

logquake_test(kafka_checkers
  SOURCES
    checkers/acked_records_survive_test.cc
    checkers/answers_in_time_test.cc
    checkers/carried_value_test.cc
    checkers/clean_history_test.cc
    checkers/committed_offsets_exist_test.cc
    checkers/connect_offsets_test.cc
    checkers/controller_epochs_test.cc
    checkers/controllers_take_turns_test.cc
    checkers/copy_work_test.cc
    checkers/epochs_match_test.cc
    checkers/even_shares_test.cc
    checkers/failures_are_explained_test.cc
    checkers/follower_terms_test.cc
    checkers/group_offsets_test.cc
    checkers/groups_go_forward_test.cc
    checkers/handovers_test.cc
    checkers/history_test.cc
    checkers/ids_are_new_test.cc
    checkers/inherited_shares_test.cc
    checkers/leadership_test.cc
    checkers/log_bounds_test.cc
    checkers/no_silent_drop_test.cc
    checkers/obstacles_test.cc
    checkers/offsets_are_stored_test.cc
    checkers/order_per_key_test.cc
    checkers/orders_fit_lives_test.cc
    checkers/promises_when_made_test.cc
    checkers/replaced_members_test.cc
    checkers/replicas_agree_test.cc
    checkers/row_copies_test.cc
    checkers/row_route_test.cc
    checkers/row_versions_test.cc
    checkers/rows_converge_test.cc
    checkers/sends_end_test.cc
    checkers/sequences_go_on_test.cc
    checkers/skipped_records_test.cc
    checkers/stuck_followers_test.cc
    checkers/table_is_fold_test.cc
    checkers/tables_equal_log_test.cc
    checkers/transactions_survive_test.cc
    checkers/unwritten_changes_test.cc
    checkers/vanished_clients_test.cc
    checkers/worker_shares_test.cc
    checkers/zookeeper_promises_test.cc
    kafka_world_test.cc
  LIBRARIES logquake::kafka_scenarios)
