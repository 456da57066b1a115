# streams_conformance compares new recordings; those that are kept are compared in the tests.
if(LOGQUAKE_BUILD_TESTS)
  add_executable(streams_conformance EXCLUDE_FROM_ALL conformance.cc transcript.cc)
  target_link_libraries(streams_conformance PRIVATE logquake::streams logquake::warnings)

  logquake_test(recordings
    SOURCES recordings_test.cc transcript.cc
    LIBRARIES logquake::services_kit
    LABEL scenario)
endif()
