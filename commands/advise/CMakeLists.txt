# Searches for the settings that remove a harm, and verifies them; knows no model.
logquake_library(advise
  SOURCES
    actions.cc
    advice_brief.cc
    advice_json.cc
    advice_page.cc
    advice_text.cc
    advise.cc
    diagnose.cc
    evidence.cc
    example.cc
    experiments.cc
    fix_search.cc
    fixer.cc
    harder_scenarios.cc
    harder_trial.cc
    new_writes.cc
    matrix.cc
    patch.cc
    patch_check.cc
    project_copy.cc
    questions.cc
    recovery.cc
    run_log.cc
    sweep.cc
    symptoms.cc
    trigger.cc
  PUBLIC logquake::hunt
  PRIVATE logquake::shrink nlohmann_json::nlohmann_json)

logquake_test(hunt
  SOURCES harder_scenarios_test.cc
  LIBRARIES logquake::advise)
