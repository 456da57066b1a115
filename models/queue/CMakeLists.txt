add_library(logquake_queue
  client/channel.cc
  rules/definitions.cc
  rules/frame.cc
  rules/queue.cc
  rules/raft.cc
  rules/session.cc
  rules/shared_state.cc
  server/classic_queue.cc
  server/journal.cc
  server/links.cc
  server/server.cc)
add_library(logquake::queue ALIAS logquake_queue)
set_target_properties(logquake_queue PROPERTIES EXPORT_NAME queue)
logquake_public_headers(logquake_queue)
target_link_libraries(logquake_queue
  PUBLIC logquake::sim
  PRIVATE logquake::warnings)

logquake_test(streams
  SOURCES server/server_test.cc
  LIBRARIES logquake::queue logquake::sim_testing)
