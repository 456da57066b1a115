add_library(logquake_services_kit
  services_subsystem.cc
  world/apps_world.cc
  checkers/audits.cc
  checkers/every_service_hears.cc
  checkers/notifications_arrive.cc
  checkers/one_run_at_a_time.cc
  checkers/requests_are_answered.cc
  plan/service_reader.cc
  plan/statement_trial.cc
  workloads/visitors.cc
  ../kafka/world/family.cc
  ../kafka/views/kafka_losses.cc
  ../queue/ledger/queue_flows.cc
  ledger/reader_flows.cc
  ../kafka/world/platform.cc
  ../queue/checkers/confirmed_messages_survive.cc
  ../queue/checkers/deliveries_are_orderly.cc
  ../queue/checkers/queue_against_log.cc
  ../queue/queue_subsystem.cc
  ../queue/world/queue_world.cc
  ../platform/services_keys.cc
  ../platform/services_kit.cc
  ../platform/services_setup.cc
  ../streams/checkers/counts_add_up.cc
  ../streams/checkers/final_results_are_final.cc
  ../streams/checkers/stores_are_restored.cc
  ../streams/checkers/streams_are_joined.cc
  ../streams/checkers/tables_are_joined.cc
  ../streams/checkers/tasks_keep_order.cc
  ../streams/streams_subsystem.cc
  ../streams/world/streams_world.cc
  ../streams/views/task_lives.cc)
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
    ../platform/service_runs/defects_test.cc
    ../platform/service_runs/leads_to_test.cc
    ../platform/service_runs/ledger_runs_test.cc
    ../platform/service_runs/library_test.cc
    ../platform/service_runs/patience_test.cc
    ../platform/service_runs/service_runs_test.cc
    ../platform/service_runs/streams_runs_test.cc
  LIBRARIES logquake::services_kit logquake::sim_testing
  LABEL scenario)
