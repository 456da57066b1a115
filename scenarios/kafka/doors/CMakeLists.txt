# From the bytes of real clients to the models' messages and back. Pure, so that conformance/fuzz needs little else.
add_library(logquake_interpreters
  binlog_stream.cc
  http_door.cc
  kafka_door.cc
  kafka_exchange.cc
  mysql_door.cc
  mysql_packets.cc
  mysql_values.cc
  old_records.cc
  prepared_statements.cc)
add_library(logquake::interpreters ALIAS logquake_interpreters)
set_target_properties(logquake_interpreters PROPERTIES EXPORT_NAME interpreters)
logquake_public_headers(logquake_interpreters)
target_link_libraries(logquake_interpreters PUBLIC logquake::sim PRIVATE logquake::database logquake::protocol logquake::warnings)

logquake_test(doors
  SOURCES
    http_door_test.cc
    kafka_door_test.cc
    mysql_door_test.cc
  LIBRARIES logquake::interpreters logquake::database logquake::protocol)
