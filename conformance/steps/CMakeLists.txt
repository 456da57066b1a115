# The Python and Java packages, as their users run them. They need the packages of `./check --all`.
if(LOGQUAKE_BUILD_TESTS)
  foreach(language java python tally)
    add_test(NAME steps.${language} COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_${language}.py
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(steps.${language} PROPERTIES
      ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "steps;slow" COST 900 TIMEOUT 1800)
  endforeach()
endif()
