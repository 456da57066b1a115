# The files that earlier releases stored still open. cmake/LogquakeInstall.cmake builds the examples of 0.6.0.
if(NOT LOGQUAKE_BUILD_TESTS)
  return()
endif()

add_test(NAME released.JsonKeepsItsShape COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_json.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME released.StoredFilesWork COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_stored.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(released.JsonKeepsItsShape released.StoredFilesWork PROPERTIES
  ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "scenario;slow" TIMEOUT 600)

logquake_test(cli
  SOURCES
    default_mix_test.cc
    stored_test.cc
    ../../harness/scenario/trial_kit.cc
  LIBRARIES logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
    nlohmann_json::nlohmann_json)
