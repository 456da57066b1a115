# The laws of the house as a test.
if(LOGQUAKE_BUILD_TESTS)
  add_library(logquake_source_rules
    callers.cc
    citations.cc
    definitions.cc
    layers.cc
    names.cc
    proofs.cc
    quotes.cc
    shape.cc
    source_file.cc
    subscriptions.cc
    wording.cc)
  target_link_libraries(logquake_source_rules PUBLIC logquake::base PRIVATE logquake::warnings)
  target_include_directories(logquake_source_rules PUBLIC ${PROJECT_SOURCE_DIR})
endif()

logquake_test(source_rules
  SOURCES
    quotes_test.cc
    rules_test.cc
    source_rules_test.cc
    translations_test.cc
    wording_test.cc
  LIBRARIES logquake_source_rules logquake::reports)
