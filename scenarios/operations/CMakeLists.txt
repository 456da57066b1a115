logquake_library(callers_system
  SOURCES
    system.cc
    workloads/admin_calls.cc
    workloads/broker_requests.cc
    workloads/consumer_calls.cc
    workloads/group_requests.cc
    workloads/producer_calls.cc
    workloads/request_script.cc
    workloads/rest_calls.cc
    workloads/transaction_requests.cc
  PUBLIC logquake::kafka_system)

if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME operations.SwarmsDrawEveryOperation
    COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/operations_test.py)
  set_tests_properties(operations.SwarmsDrawEveryOperation PROPERTIES
    ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "scenario;slow" TIMEOUT 900)
endif()
