# Real sockets and the real clock: `logquake serve`, `play` and `ctl`, and the fixture of test suites.
add_library(logquake_gateway
  addresses.cc
  client_sockets.cc
  control_client.cc
  control_server.cc
  gateway.cc
  listening_port.cc
  live_page.cc
  play_server.cc
  tab_process.cc
  port_wishes.cc
  served_platform.cc
  served_tls.cc
  stop_signals.cc)
logquake_embeds(live_page.cc LOGQUAKE_LIVE_PAGE ${PROJECT_SOURCE_DIR}/reports/page/play.html)
logquake_embeds(live_page.cc LOGQUAKE_LIVE_SCRIPT ${PROJECT_SOURCE_DIR}/reports/page/play.js)
logquake_embeds(live_page.cc LOGQUAKE_LIVE_STYLE ${PROJECT_SOURCE_DIR}/reports/page/play.css)
add_library(logquake::gateway ALIAS logquake_gateway)
set_target_properties(logquake_gateway PROPERTIES EXPORT_NAME gateway)
logquake_public_headers(logquake_gateway)
target_link_libraries(logquake_gateway
  PUBLIC logquake::engine logquake::play logquake::steps
  PRIVATE logquake::tls nlohmann_json::nlohmann_json logquake::warnings)

# With sockets it is tested by real clients: conformance/clients.
logquake_test(hunt
  SOURCES
    port_wishes_test.cc
    stop_signals_test.cc
  LIBRARIES logquake::gateway)
