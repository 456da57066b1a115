add_library(logquake_groups
  assignors.cc
  balancing.cc
  classic_members.cc
  consumer_group.cc
  group.cc
  join_phase.cc
  member_memory.cc
  rebalance.cc
  server_assignors.cc
  share_acquisition.cc
  share_group.cc
  share_partition.cc
  share_sessions.cc
  share_state.cc
  static_members.cc
  sticky_assignor.cc)
add_library(logquake::groups ALIAS logquake_groups)
set_target_properties(logquake_groups PROPERTIES EXPORT_NAME groups)
logquake_public_headers(logquake_groups)
target_link_libraries(logquake_groups PUBLIC logquake::protocol PRIVATE logquake::warnings)

logquake_test(client
  SOURCES
    assignors_test.cc
    consumer_group_test.cc
    group_test.cc
    join_phase_test.cc
    member_memory_test.cc
    rebalance_test.cc
    recorded_assignments_test.cc
    share_partition_test.cc
    static_members_test.cc
    sticky_assignor_test.cc
  LIBRARIES logquake::groups)
