add_library(logquake_services_kit
  apps/apps_plan.cc
  apps/apps_world.cc
  apps/checkers/audits.cc
  apps/checkers/every_service_hears.cc
  apps/checkers/notifications_arrive.cc
  apps/checkers/one_run_at_a_time.cc
  apps/checkers/requests_are_answered.cc
  apps/service_reader.cc
  apps/statement_trial.cc
  apps/visitors.cc
  family.cc
  kafka_losses.cc
  ledger/queue_flows.cc
  ledger/reader_flows.cc
  platform.cc
  queue/checkers/confirmed_messages_survive.cc
  queue/checkers/deliveries_are_orderly.cc
  queue/checkers/queue_against_log.cc
  queue/queue_plan.cc
  queue/queue_world.cc
  services_keys.cc
  services_kit.cc
  services_setup.cc
  streams/checkers/counts_add_up.cc
  streams/checkers/final_results_are_final.cc
  streams/checkers/stores_are_restored.cc
  streams/checkers/streams_are_joined.cc
  streams/checkers/tables_are_joined.cc
  streams/checkers/tasks_keep_order.cc
  streams/streams_plan.cc
  streams/streams_world.cc
  streams/task_lives.cc)
add_library(logquake::services_kit ALIAS logquake_services_kit)
set_target_properties(logquake_services_kit PROPERTIES EXPORT_NAME services_kit)
logquake_public_headers(logquake_services_kit)
target_link_libraries(logquake_services_kit
  PUBLIC logquake::kafka_scenarios logquake::queue logquake::services logquake::streams
  PRIVATE logquake::warnings)
# Its runs spend their time in brokers, databases and the kernel: this compiles in half the time.
target_compile_options(logquake_services_kit PRIVATE $<$<CONFIG:Release>:-O1>)

logquake_test(services_runs
  SOURCES
    whole_runs/defects_test.cc
    whole_runs/leads_to_test.cc
    whole_runs/ledger_runs_test.cc
    whole_runs/library_test.cc
    whole_runs/patience_test.cc
    whole_runs/service_runs_test.cc
    whole_runs/streams_runs_test.cc
  LIBRARIES logquake::services_kit logquake::sim_testing
  LABEL scenario)
