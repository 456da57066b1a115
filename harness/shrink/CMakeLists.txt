# Makes a failing scenario small; knows no model.
add_library(logquake_shrink
  counterexample.cc
  document_path.cc
  failure_cause.cc
  fewer_steps.cc
  handler_log.cc
  journal_reductions.cc
  plan_reductions.cc
  reduction.cc
  setting_reductions.cc
  shrink.cc
  shrunk_story.cc
  smaller_values.cc
  step_reductions.cc
  trials.cc)
add_library(logquake::shrink ALIAS logquake_shrink)
set_target_properties(logquake_shrink PROPERTIES EXPORT_NAME shrink)
logquake_public_headers(logquake_shrink)
target_link_libraries(logquake_shrink
  PUBLIC logquake::engine
  PRIVATE logquake::warnings nlohmann_json::nlohmann_json)

logquake_test(hunt
  SOURCES
    document_path_test.cc
    fewer_steps_test.cc
    reduction_test.cc
    shrink_test.cc
    smaller_values_test.cc
    step_reductions_test.cc
    ../scenario/trial_kit.cc
  LIBRARIES logquake::shrink)
