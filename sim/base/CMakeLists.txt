add_library(logquake_base
  base64.cc
  bytes.cc
  check.cc
  describe.cc
  display_width.cc
  crc.cc
  curl_options.cc
  hash.cc
  json_text.cc
  phrase.cc
  properties_text.cc
  ratio.cc
  regex.cc
  result.cc
  setting_range.cc
  setting_table.cc
  setting_values.cc
  sha1.cc
  shell_reader.cc
  suggestion.cc
  text.cc
  time.cc
  timestamp_text.cc)
if(NOT LOGQUAKE_OPTIMISE_ALL)
  set_source_files_properties(json_text.cc
    PROPERTIES COMPILE_OPTIONS $<IF:$<CONFIG:Debug>,-O0,-O1> SKIP_PRECOMPILE_HEADERS ON)
endif()
add_library(logquake::base ALIAS logquake_base)
set_target_properties(logquake_base PROPERTIES EXPORT_NAME base)
logquake_public_headers(logquake_base)
target_link_libraries(logquake_base PUBLIC fmt::fmt
  PRIVATE logquake_external::pcre2 logquake_external::xxhash nlohmann_json::nlohmann_json ZLIB::ZLIB logquake::warnings)

logquake_test(base
  SOURCES
    ascii_test.cc
    cached_map_test.cc
    closing_order_test.cc
    base64_test.cc
    bytes_test.cc
    curl_options_test.cc
    describe_test.cc
    display_width_test.cc
    hash_test.cc
    index_test.cc
    packing_test.cc
    phrase_test.cc
    properties_text_test.cc
    ratio_test.cc
    regex_test.cc
    ring_test.cc
    setting_table_test.cc
    setting_values_test.cc
    sha1_test.cc
    shell_reader_test.cc
    suggestion_test.cc
    tail_map_test.cc
    text_test.cc
    time_test.cc
  LIBRARIES logquake::base rapidcheck)
