# The report page's script is built by ./build and kept; here it is only tried, in a browser.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME page.WorksInABrowser COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/test/page_test.py)
  add_test(NAME page.ShowsARealRun
    COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/test/real_run_test.py $<TARGET_FILE:logquake>)
  set_tests_properties(page.WorksInABrowser page.ShowsARealRun
    PROPERTIES LABELS "page;slow" SKIP_RETURN_CODE 77 TIMEOUT 1800)
  set_tests_properties(page.WorksInABrowser PROPERTIES LABELS "page;release")
endif()
