# Real brokers are spoken to by kafka_conformance only, which nothing else needs; the recordings are compared in the
# tests.
if(LOGQUAKE_BUILD_TESTS)
  add_library(logquake_kafka_conformance EXCLUDE_FROM_ALL
    admin_steps.cc
    consumer_group_steps.cc
    group_steps.cc
    log_steps.cc
    plan.cc
    recording.cc
    session.cc
    share_steps.cc
    simulated_platform.cc
    suites.cc
    transaction_steps.cc
    transcript.cc)
  target_link_libraries(logquake_kafka_conformance PUBLIC logquake::broker PRIVATE logquake::warnings)
  
  add_executable(kafka_conformance EXCLUDE_FROM_ALL conformance.cc socket_platform.cc)
  target_link_libraries(kafka_conformance PRIVATE logquake_kafka_conformance logquake::warnings)

  logquake_test(recordings
    SOURCES recordings_test.cc releases_test.cc
    LIBRARIES logquake_kafka_conformance logquake::client
    LABEL scenario)
endif()
