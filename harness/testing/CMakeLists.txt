# For properties of whole runs, ours and users': the one part of scenarios that knows RapidCheck and GoogleTest.
if(NOT LOGQUAKE_BUILD_TESTS)
  return()
endif()
add_library(logquake_scenario_testing drawn_case.cc fault_plans.cc property_size.cc
  hunt_passes.cc property_tally.cc run_passes.cc)
add_library(logquake::scenario_testing ALIAS logquake_scenario_testing)
set_target_properties(logquake_scenario_testing PROPERTIES EXPORT_NAME scenario_testing)
logquake_public_headers(logquake_scenario_testing)
target_link_libraries(logquake_scenario_testing
  PUBLIC logquake::engine logquake::shrink rapidcheck rapidcheck_gtest GTest::gtest
  PRIVATE logquake::campaign logquake::warnings)

logquake_test(campaign
  SOURCES
    hunt_passes_test.cc
    property_size_test.cc
    property_tally_test.cc
  LIBRARIES logquake::scenario_testing)
