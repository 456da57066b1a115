logquake_library(share_system
  SOURCES
    checkers/share_records.cc
    plan/share_plan.cc
    system.cc
    views/share_monitor.cc
    views/share_picture.cc
    workloads/share_member.cc
    world/share_world.cc
  PUBLIC logquake::kafka_system)
