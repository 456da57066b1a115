# What commit 426d5e3 promised still holds: what was written against it builds and runs, what it stored opens.
if(NOT LOGQUAKE_BUILD_TESTS)
  return()
endif()

add_test(NAME released.MovedHeadersAreFoundByTheirOlderPaths
  COMMAND ${CMAKE_COMMAND} -D SOURCE_DIR=${PROJECT_SOURCE_DIR} -D WORK=${CMAKE_CURRENT_BINARY_DIR}/moved_headers
    -P ${CMAKE_CURRENT_SOURCE_DIR}/moved_headers_test.cmake)

add_test(NAME released.JsonKeepsItsShape COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_json.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME released.StoredFilesWork COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_stored.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(released.JsonKeepsItsShape released.StoredFilesWork PROPERTIES
  ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "scenario;slow" TIMEOUT 600)

# Every public name, compiled as a user's program is: by the older paths of headers. It need not link.
set(LOGQUAKE_OURS OFF)
add_library(released_names OBJECT
  implementations.cc
  names/base.cc
  names/broker.cc
  names/client.cc
  names/connect.cc
  names/database.cc
  names/engine.cc
  names/hunts.cc
  names/kits.cc
  names/protocol.cc
  names/quorum.cc
  names/quorum_rules.cc
  names/reports.cc
  names/sim.cc)
target_link_libraries(released_names PRIVATE
  logquake::cli logquake::cluster logquake::gossip_kit logquake::kafka_scenarios logquake::linearizability
  logquake::scenario_testing logquake::sim_testing logquake::zookeeper_scenarios GTest::gtest
  nlohmann_json::nlohmann_json)
# Each as a program of its own: together they would use each other's namespaces.
set_target_properties(released_names PROPERTIES UNITY_BUILD OFF)
option(LOGQUAKE_RELEASED_NAMES "Compile the names of earlier releases" ON)
set_target_properties(released_names PROPERTIES EXCLUDE_FROM_ALL $<NOT:$<BOOL:${LOGQUAKE_RELEASED_NAMES}>>)
target_compile_options(released_names PRIVATE -O0 -g0 -fno-sanitize=all)
target_compile_definitions(released_names PRIVATE LOGQUAKE_SOURCE_DIR=".")
set(LOGQUAKE_OURS ON)

# What it stored, opened by today's commands.
logquake_test(cli
  SOURCES
    default_mix_test.cc
    stored_test.cc
    ../../harness/scenario/trial_kit.cc
  LIBRARIES logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
    nlohmann_json::nlohmann_json)
