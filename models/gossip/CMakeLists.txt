add_library(logquake_gossip gossip_node.cc teller.cc)
add_library(logquake::gossip ALIAS logquake_gossip)
set_target_properties(logquake_gossip PROPERTIES EXPORT_NAME gossip)
logquake_public_headers(logquake_gossip)
target_link_libraries(logquake_gossip PUBLIC logquake::sim PRIVATE logquake::warnings)

logquake_test(gossip
  SOURCES
    gossip_node_test.cc
  LIBRARIES logquake::gossip logquake::sim_testing)
