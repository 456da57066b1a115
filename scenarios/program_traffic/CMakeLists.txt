logquake_library(program_traffic
  SOURCES
    checkers/client_api.cc
    checkers/connection_leaks.cc
    checkers/early_commits.cc
    checkers/lasting_lag.cc
    checkers/lost_sends.cc
    checkers/open_transactions.cc
    checkers/rebalance_storms.cc
    checkers/zombie_writes.cc
    code_changes.cc
    program_attacks.cc
    retriable_faults.cc
    system.cc
    views/traffic_monitor.cc
    views/activity.cc
    views/committed_logs.cc
    views/consumer_lag.cc
    views/driver_history.cc
    views/driver_reads.cc
    views/driver_report.cc
    views/driver_sends.cc
    views/graceful_handovers.cc
    views/seen_clients.cc
    wire/kafka_observer.cc
    wire/share_traffic.cc
    wire/sql_observer.cc
    world/catch_up.cc
    world/traffic_world.cc
  PUBLIC logquake::platform logquake::user_programs)

logquake_test(systems
  SOURCES
    checkers/checkers_test.cc
    world/catch_up_test.cc
  LIBRARIES logquake::program_traffic logquake::sim_testing)
