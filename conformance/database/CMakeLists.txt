# database_conformance compares new recordings; those that are kept are compared in the tests.
if(LOGQUAKE_BUILD_TESTS)
  add_library(logquake_database_conformance EXCLUDE_FROM_ALL recording.cc sessions.cc)
  target_link_libraries(logquake_database_conformance PUBLIC logquake::database PRIVATE Boost::context logquake::warnings)

  add_executable(database_conformance EXCLUDE_FROM_ALL conformance.cc)
  target_link_libraries(database_conformance PRIVATE logquake_database_conformance logquake::warnings)

  logquake_test(recordings
    SOURCES recordings_test.cc
    LIBRARIES logquake_database_conformance)
endif()
