# Repeats a run of the models on the real code, and compares the outcomes; knows no model.
logquake_library(confirm
  SOURCES
    confirm.cc
    confirmation_text.cc
    evidence.cc
    run_outcome.cc
  PUBLIC logquake::hunt
  PRIVATE logquake::shrink nlohmann_json::nlohmann_json)
