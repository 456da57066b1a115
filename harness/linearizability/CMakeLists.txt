# Linearizability, for users' own services: a checker that their kits list.
add_library(logquake_linearizability
  counterexample.cc
  history.cc
  judgement.cc
  linearizability_checker.cc
  search.cc
  sequential_model.cc)
add_library(logquake::linearizability ALIAS logquake_linearizability)
set_target_properties(logquake_linearizability PROPERTIES EXPORT_NAME linearizability)
logquake_public_headers(logquake_linearizability)
target_link_libraries(logquake_linearizability PUBLIC logquake::engine PRIVATE logquake::warnings)

logquake_test(hunt
  SOURCES
    counterexample_test.cc
    judgement_property_test.cc
    judgement_test.cc
    linearizability_checker_test.cc
    sequential_model_test.cc
  LIBRARIES logquake::linearizability rapidcheck rapidcheck_gtest)
