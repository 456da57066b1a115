# Real clients against `logquake serve`: see README.md. They are Debian's packages for `./check --all`.
if(LOGQUAKE_BUILD_TESTS)
  foreach(part bad_clients control faults fixtures ledger live_page postgres request_faults security session_end sessions transactions voters)
    add_test(NAME clients.${part}
      COMMAND /usr/bin/python3 -B -m pytest -p no:cacheprovider -q test_${part}.py
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    # They mostly wait, so others run beside them from the start.
    set_tests_properties(clients.${part} PROPERTIES
      LABELS "clients;release" TIMEOUT 900 COST 1000 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
  endforeach()
  set_tests_properties(clients.ledger clients.live_page clients.postgres clients.sessions clients.voters PROPERTIES LABELS "clients;slow")
  # Debian's librdkafka lacks the consumer protocol, so this one has the Python of conformance/steps.
  add_test(NAME clients.skipped_time
    COMMAND ${PROJECT_BINARY_DIR}/steps-python/bin/python -B -m pytest -p no:cacheprovider -q test_skipped_time.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(clients.skipped_time PROPERTIES FIXTURES_REQUIRED steps-python
    LABELS "clients;slow" TIMEOUT 900 COST 1000 ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake>)
endif()
