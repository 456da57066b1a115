# Real programs inside the simulation: see README.md. The tests need the packages of `./check --all`.
if(LOGQUAKE_BUILD_TESTS AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  set(pytest /usr/bin/python3 -B -m pytest -p no:cacheprovider -q)
  set(longest test_designs.py test_exercises.py test_images.py test_real_clients.py test_real_databases.py
    test_service_attacks.py test_service_inputs.py)
  list(TRANSFORM longest PREPEND --ignore= OUTPUT_VARIABLE without_longest)
  add_test(NAME programs.ci COMMAND ${pytest} -m "not release" ${without_longest}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME programs.nightly COMMAND ${pytest} -m "not release" ${longest}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME programs.release COMMAND ${pytest} -m release
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(programs.ci programs.nightly programs.release PROPERTIES
    COST 1000 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
  set_tests_properties(programs.ci PROPERTIES LABELS "programs;slow" TIMEOUT 1800)
  set_tests_properties(programs.nightly PROPERTIES LABELS "programs;slow;nightly" TIMEOUT 1800)
  set_tests_properties(programs.release PROPERTIES LABELS "programs;release" TIMEOUT 3600)
endif()
