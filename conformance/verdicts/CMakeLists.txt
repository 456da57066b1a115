# Verdict tests as text files: see README.md. They need the packages of `./check --all`.
if(LOGQUAKE_BUILD_TESTS)
  foreach(name account cases defaults experiments explanations patches properties steps sweeps)
    add_test(NAME verdicts.${name} COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_${name}.py
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(verdicts.${name} PROPERTIES
      ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "verdicts;slow" COST 900 TIMEOUT 1800)
  endforeach()
endif()
