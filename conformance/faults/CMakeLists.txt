logquake_test(recordings
  SOURCES faults_test.cc
  LIBRARIES logquake::confirm logquake::services_kit nlohmann_json::nlohmann_json
  LABEL scenario)
