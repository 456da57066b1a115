# Real servers are spoken to by zookeeper_conformance only, which nothing else needs; the recordings are compared in
# the tests.
if(LOGQUAKE_BUILD_TESTS)
  add_library(logquake_zookeeper_conformance EXCLUDE_FROM_ALL
    drawn_operations.cc
    player.cc
    recording.cc
    simulated_link.cc
    steps.cc
    transcript.cc)
  target_link_libraries(logquake_zookeeper_conformance PUBLIC logquake::quorum PRIVATE logquake::warnings)

  add_executable(zookeeper_conformance EXCLUDE_FROM_ALL conformance.cc socket_link.cc)
  target_link_libraries(zookeeper_conformance PRIVATE logquake_zookeeper_conformance logquake::warnings)

  logquake_test(recordings
    SOURCES recordings_test.cc
    LIBRARIES logquake_zookeeper_conformance)
endif()
