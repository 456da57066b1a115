add_library(logquake_protocol
  api_key.cc
  channel.cc
  consumer_protocol.cc
  envelope.cc
  errors.cc
  fetch_session_handler.cc
  ids.cc
  iso_duration.cc
  message_title.cc
  uuid_text.cc
  wire/api.cc
  wire/byte_carrier.cc
  wire/compression.cc
  wire/field_reader.cc
  wire/field_writer.cc
  wire/frame.cc
  wire/header.cc
  wire/old_message.cc
  wire/primitives.cc
  wire/record_batch.cc
  wire/transaction_marker.cc)
# Tables of some ninety messages: optimising them takes longer than they ever run.
set_source_files_properties(wire/api.cc
  PROPERTIES COMPILE_OPTIONS $<IF:$<CONFIG:Debug>,-O0,-O1> SKIP_PRECOMPILE_HEADERS ON)
add_library(logquake::protocol ALIAS logquake_protocol)
set_target_properties(logquake_protocol PROPERTIES EXPORT_NAME protocol)
logquake_public_headers(logquake_protocol)
target_link_libraries(logquake_protocol
  PUBLIC logquake::sim
  PRIVATE ZLIB::ZLIB logquake_external::lz4 logquake_external::snappy logquake_external::zstd logquake::warnings)

logquake_test(protocol
  SOURCES
    channel_test.cc
    consumer_protocol_test.cc
    errors_test.cc
    fetch_session_handler_test.cc
    ids_test.cc
    messages_test.cc
    uuid_text_test.cc
    wire/compression_test.cc
    wire/frame_test.cc
    wire/golden_batches_test.cc
    wire/golden_messages_test.cc
    wire/layouts_test.cc
    wire/old_message_test.cc
    wire/primitives_test.cc
    wire/record_batch_test.cc
  LIBRARIES logquake::protocol logquake::sim_testing ZLIB::ZLIB)
