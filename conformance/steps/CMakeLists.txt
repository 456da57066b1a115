# The Python and Java packages, as their users run them. They need the packages of `./check --all`.
if(LOGQUAKE_BUILD_TESTS)
  set(python ${PROJECT_BINARY_DIR}/steps-python/bin/python)
  add_test(NAME steps.environment COMMAND sh -c [[python3 -m venv "$0" && "$0/bin/pip" install --quiet -r "$1"]]
    ${PROJECT_BINARY_DIR}/steps-python ${PROJECT_SOURCE_DIR}/examples/property-tests/requirements.txt)
  set_tests_properties(steps.environment PROPERTIES FIXTURES_SETUP steps-python LABELS "steps;slow" COST 1000)
  set(parts java python tally)
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    list(APPEND parts handlers share_groups)
  endif()
  foreach(part ${parts})
    add_test(NAME steps.${part} COMMAND ${python} -B -m pytest -p no:cacheprovider -q test_${part}.py
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(steps.${part} PROPERTIES FIXTURES_REQUIRED steps-python
      ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "steps;slow" COST 900 TIMEOUT 1800)
  endforeach()
endif()
