# For properties of whole runs, ours and users': the one part of scenarios that knows RapidCheck and GoogleTest.
if(NOT LOGQUAKE_BUILD_TESTS)
  return()
endif()
add_library(logquake_scenario_testing case_failure.cc drawn_case.cc fault_plans.cc other_faults.cc property_size.cc
  hunt_passes.cc property_fails.cc test_tally.cc run_passes.cc step_commands.cc)
add_library(logquake::scenario_testing ALIAS logquake_scenario_testing)
set_target_properties(logquake_scenario_testing PROPERTIES EXPORT_NAME scenario_testing)
logquake_public_headers(logquake_scenario_testing)
target_link_libraries(logquake_scenario_testing
  PUBLIC logquake::engine logquake::shrink logquake::steps rapidcheck rapidcheck_gtest GTest::gtest
  PRIVATE logquake::hunt logquake::warnings)

logquake_test(hunt
  SOURCES
    hunt_passes_test.cc
    property_size_test.cc
    property_tally_test.cc
  LIBRARIES logquake::scenario_testing)
