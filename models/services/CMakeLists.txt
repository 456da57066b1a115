add_library(logquake_services
  discovery.cc
  event_stream.cc
  fields.cc
  http.cc
  listener_container.cc
  listener_transactions.cc
  outbox_relay.cc
  push_service.cc
  script.cc
  script_reader.cc
  service.cc
  work.cc)
add_library(logquake::services ALIAS logquake_services)
set_target_properties(logquake_services PROPERTIES EXPORT_NAME services)
logquake_public_headers(logquake_services)
target_link_libraries(logquake_services
  PUBLIC logquake::client logquake::scheduling
  PRIVATE logquake::connect logquake::warnings)
