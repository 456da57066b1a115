# From the bytes of real clients to the models' messages and back. Pure, so that conformance/fuzz needs little else.
add_library(logquake_interpreters
  ../../database/wire/binlog_stream.cc
  ../../connect/wire/rest_protocol.cc
  ../../kafka/wire/kafka_protocol.cc
  ../../kafka/wire/kafka_exchange.cc
  ../../database/wire/mysql_protocol.cc
  ../../database/wire/mysql_packets.cc
  ../../database/wire/mysql_values.cc
  ../../kafka/wire/old_records.cc
  ../../database/wire/prepared_statements.cc)
add_library(logquake::interpreters ALIAS logquake_interpreters)
set_target_properties(logquake_interpreters PROPERTIES EXPORT_NAME interpreters)
logquake_public_headers(logquake_interpreters)
target_link_libraries(logquake_interpreters PUBLIC logquake::sim PRIVATE logquake::database logquake::protocol logquake::warnings)

logquake_test(doors
  SOURCES
    ../../connect/wire/rest_protocol_test.cc
    ../../kafka/wire/kafka_protocol_test.cc
    ../../database/wire/mysql_protocol_test.cc
  LIBRARIES logquake::interpreters logquake::database logquake::protocol)
