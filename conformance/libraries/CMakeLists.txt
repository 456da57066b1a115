# The tests need the packages of `./check --all`, but none of the client libraries.
if(LOGQUAKE_BUILD_TESTS)
  set(pytest /usr/bin/python3 -B -m pytest -p no:cacheprovider -q)
  add_test(NAME libraries.recordings COMMAND ${pytest} -k "not rest" WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME libraries.nightly COMMAND ${pytest} -k rest WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(libraries.recordings libraries.nightly PROPERTIES
    ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "slow" COST 900 TIMEOUT 1800)
  set_tests_properties(libraries.nightly PROPERTIES LABELS "slow;nightly")
endif()
