# The playground's page in Chromium, on `logquake play`. `./check --release` runs it on the WebAssembly site too.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME playground.InABrowser
    COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_page.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(playground.InABrowser PROPERTIES
    LABELS "page;slow" TIMEOUT 900 COST 1000 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
endif()
