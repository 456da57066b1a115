# Real sockets and the real clock: `logquake serve`, `logquake ctl`, and the fixture of test suites.
add_library(logquake_gateway
  addresses.cc
  client_sockets.cc
  condition.cc
  control.cc
  control_client.cc
  control_server.cc
  entrance.cc
  forked_query.cc
  gateway.cc
  listening_port.cc
  live_page.cc
  live_verdict.cc
  pace.cc
  port_wishes.cc
  served_platform.cc
  stop_signals.cc)
logquake_embeds(live_page.cc LOGQUAKE_LIVE_PAGE live_page.html)
add_library(logquake::gateway ALIAS logquake_gateway)
set_target_properties(logquake_gateway PROPERTIES EXPORT_NAME gateway)
logquake_public_headers(logquake_gateway)
target_link_libraries(logquake_gateway
  PUBLIC logquake::engine
  PRIVATE nlohmann_json::nlohmann_json logquake::warnings)

# With sockets it is tested by real clients: conformance/clients.
logquake_test(campaign
  SOURCES
    condition_test.cc
    live_verdict_test.cc
    pace_test.cc
    port_wishes_test.cc
    stop_signals_test.cc
  LIBRARIES logquake::gateway)
