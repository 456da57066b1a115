logquake_library(postgres_system
  SOURCES
    checkers/claimed_once.cc
    checkers/commits_survive.cc
    checkers/errors_abort.cc
    checkers/sequences_advance.cc
    checkers/server_check.cc
    checkers/slots_keep_wal.cc
    checkers/stays_available.cc
    checkers/streams_are_exact.cc
    checkers/tables_equal_wal.cc
    plan/postgres_trial.cc
    plan/server_settings.cc
    server_remedies.cc
    support.cc
    system.cc
    views/postgres_monitor.cc
    views/server_health.cc
    workloads/slot_reader.cc
    world/postgres_world.cc
    wire/postgres_door.cc
    wire/postgres_protocol.cc
  PUBLIC logquake::connect_system logquake::cluster)

logquake_test(systems
  SOURCES
    wire/postgres_protocol_test.cc
  LIBRARIES logquake::postgres_system)
