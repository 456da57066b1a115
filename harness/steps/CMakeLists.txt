# Runs that are driven from outside, without sockets or processes: property tests, `steps` and `serve` use it.
logquake_library(steps
  SOURCES
    attack_schedule.cc
    client_steps.cc
    control.cc
    entrance.cc
    fact_feed.cc
    live_verdict.cc
    pace.cc
    step_protocol.cc
    property_tally.cc
    stepped_run.cc
  PUBLIC logquake::engine
  PRIVATE nlohmann_json::nlohmann_json)

logquake_test(hunt
  SOURCES
    attack_schedule_test.cc
    live_verdict_test.cc
    pace_test.cc
  LIBRARIES logquake::steps)
