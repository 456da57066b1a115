# The playground's page in Chromium, on `logquake play`. `./check --release` runs it on the WebAssembly site too.
if(LOGQUAKE_BUILD_TESTS)
  foreach(part page agreement lessons)
    add_test(NAME playground.${part} COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_${part}.py
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(playground.${part} PROPERTIES
      LABELS "page;slow" TIMEOUT 900 COST 300 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
  endforeach()
  set_tests_properties(playground.agreement playground.lessons PROPERTIES LABELS "page;slow;nightly")
endif()
