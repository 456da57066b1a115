add_library(logquake_gossip_kit gossip_kit.cc rumours_reach_all.cc)
add_library(logquake::gossip_kit ALIAS logquake_gossip_kit)
set_target_properties(logquake_gossip_kit PROPERTIES EXPORT_NAME gossip_kit)
logquake_public_headers(logquake_gossip_kit)
target_link_libraries(logquake_gossip_kit PUBLIC logquake::engine logquake::gossip PRIVATE logquake::warnings)

logquake_test(gossip
  SOURCES
    gossip_defects_test.cc
    healing_test.cc
    gossip_shrink_test.cc
  LIBRARIES logquake::gossip_kit logquake::shrink
  LABEL scenario)
