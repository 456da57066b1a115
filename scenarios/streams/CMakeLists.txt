logquake_library(streams_system
  SOURCES
    checkers/counts_add_up.cc
    checkers/exactly_once.cc
    checkers/final_results_are_final.cc
    checkers/stores_are_restored.cc
    checkers/streams_are_joined.cc
    checkers/tables_are_joined.cc
    checkers/tasks_keep_order.cc
    checkers/tasks_resume.cc
    ledger/streams_flows.cc
    plan/streams_plan.cc
    streams_subsystem.cc
    views/committed_work.cc
    views/task_lives.cc
    workloads/records_workload.cc
    world/streams_world.cc
  PUBLIC logquake::kafka_system logquake::streams)
