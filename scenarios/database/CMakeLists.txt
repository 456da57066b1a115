logquake_library(database_system
  SOURCES
    checkers/catalog.cc
    checkers/commits_are_synced.cc
    checkers/purges_are_allowed.cc
    checkers/ids_are_new.cc
    checkers/replicas_follow.cc
    checkers/row_versions.cc
    checkers/tables_equal_log.cc
    checkers/transactions_survive.cc
    ledger/databases.cc
    ledger/replica_flows.cc
    plan/database_reader.cc
    plan/database_trial.cc
    plan/mariadb_trial.cc
    plan/ignored_variables.cc
    plan/pipeline.cc
    plan/postgres_reader.cc
    plan/postgres_trial.cc
    plan/replica_reader.cc
    system.cc
    validate/load_rehearsal.cc
    views/logged_changes.cc
    views/postgres_state.cc
    views/replica_lag.cc
    views/table_place.cc
    views/vanished_clients.cc
    workloads/sql_load.cc
    workloads/sql_workload.cc
    world/database_world.cc
  PUBLIC logquake::scenario_common)
target_sources(logquake_interpreters PRIVATE
  wire/binlog_stream.cc
  wire/mysql_packets.cc
  wire/mysql_protocol.cc
  wire/mysql_values.cc
  wire/prepared_statements.cc)

logquake_test(systems
  SOURCES
    checkers/ids_are_new_test.cc
    checkers/row_versions_test.cc
    checkers/tables_equal_log_test.cc
    checkers/transactions_survive_test.cc
    views/vanished_clients_test.cc
    wire/mysql_protocol_test.cc
    workloads/sql_workload_test.cc
  LIBRARIES logquake::database_system logquake::interpreters)
