# Inputs with markers, and the comparison of their effects with the learnt ones.
logquake_library(effects
  SOURCES
    ledger/acceptance.cc
    ledger/deviations.cc
    ledger/item_log.cc
    ledger/mild_outcomes.cc
    ledger/own_items.cc
    ledger/ownership.cc
    ledger/race_outcome.cc
    ledger/shared_items.cc
    plan/effect_text.cc
    plan/effects_file.cc
    plan/failure_words.cc
    plan/handed_values.cc
    plan/plan_tables.cc
    plan/printed_error.cc
    plan/values.cc
    system.cc
    views/call_site_log.cc
    views/program_log.cc
    views/start_log.cc
    workloads/bson.cc
    workloads/command_environment.cc
    workloads/input_client.cc
    workloads/mongodb_reader.cc
    workloads/mongodb_setup.cc
    workloads/redis_reader.cc
    workloads/sample_sender.cc
    workloads/store_commands.cc
    workloads/store_reader.cc
    world/effects_world.cc
    world/spin_brake.cc
  PUBLIC logquake::engine
  PRIVATE logquake::kafka_scenarios logquake::program_traffic logquake::user_programs)

logquake_test(user_programs
  SOURCES
    ledger/acceptance_test.cc
    ledger/race_outcome_test.cc
    plan/handed_values_test.cc
    plan/printed_error_test.cc
    plan/values_test.cc
    workloads/store_reader_test.cc
  LIBRARIES logquake::effects
  LABEL scenario)
