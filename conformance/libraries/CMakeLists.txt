# The test needs the packages of `./check --all`, but none of the client libraries.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME libraries.recordings COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(libraries.recordings PROPERTIES
    ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "slow" COST 900 TIMEOUT 1800)
endif()
