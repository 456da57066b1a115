# Runs that are driven from outside, without sockets or processes: property tests, `steps` and `serve` use it.
logquake_library(steps
  SOURCES
    attack_schedule.cc
    client_deadlines.cc
    client_steps.cc
    control.cc
    entrance.cc
    fact_feed.cc
    live_verdict.cc
    open_reads.cc
    pace.cc
    state_changes.cc
    step_protocol.cc
    property_tally.cc
    stepped_run.cc
  PUBLIC logquake::engine
  PRIVATE nlohmann_json::nlohmann_json)

logquake_test(hunt
  SOURCES
    attack_schedule_test.cc
    client_deadlines_test.cc
    live_verdict_test.cc
    pace_test.cc
  LIBRARIES logquake::steps)
