# Real programs inside the simulation: see README.md. The tests need the packages of `./check --all`.
if(LOGQUAKE_BUILD_TESTS AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  set(pytest /usr/bin/python3 -B -m pytest -p no:cacheprovider -q)
  add_test(NAME programs.ci COMMAND ${pytest} -m "not release"
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME programs.release COMMAND ${pytest} -m release
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(programs.ci programs.release PROPERTIES
    COST 1000 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
  set_tests_properties(programs.ci PROPERTIES LABELS "programs;slow" TIMEOUT 1800)
  set_tests_properties(programs.release PROPERTIES LABELS "programs;release" TIMEOUT 3600)
endif()
