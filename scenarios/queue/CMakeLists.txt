logquake_library(queue_system
  SOURCES
    checkers/confirmed_messages_survive.cc
    checkers/deliveries_are_orderly.cc
    checkers/queue_against_log.cc
    ledger/queue_flows.cc
    plan/queue_settings.cc
    queue_subsystem.cc
    system.cc
    workloads/queue_clients.cc
    views/queue_picture.cc
    world/queue_world.cc
  PUBLIC logquake::kafka_system logquake::queue)
