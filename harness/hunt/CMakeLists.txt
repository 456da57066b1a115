add_library(logquake_hunt
  branch_faults.cc
  binary_hash.cc
  campaign.cc
  comparison.cc
  coverage.cc
  exam.cc
  exam_paper.cc
  exam_report.cc
  guided_search.cc
  hunt.cc
  hunt_directory.cc
  hunt_headline.cc
    hunt_log.cc
  hunt_page.cc
  hunt_report.cc
  hunt_schema.cc
  hunt_text.cc
  hunted_run.cc
  merge.cc
  outage_tracker.cc
  program_runs.cc
  page_parts.cc
  run_pages.cc
  run_summary.cc
  seed_explorer.cc
  shard.cc
  state_tracker.cc
  stories.cc
  vary.cc)
add_library(logquake::hunt ALIAS logquake_hunt)
set_target_properties(logquake_hunt PROPERTIES EXPORT_NAME hunt)
logquake_public_headers(logquake_hunt)
target_link_libraries(logquake_hunt
  PUBLIC logquake::engine
  PRIVATE logquake::shrink logquake::warnings nlohmann_json::nlohmann_json)

logquake_test(hunt
  SOURCES
    branch_faults_test.cc
    coverage_test.cc
    exam_paper_test.cc
    exam_test.cc
    hunt_log_test.cc
    hunt_test.cc
    merge_test.cc
    program_runs_test.cc
    shard_test.cc
    ../scenario/trial_kit.cc
  LIBRARIES logquake::hunt nlohmann_json::nlohmann_json)
# So that a watchdog can name the functions that never end.
if(TARGET hunt_test)
  set_target_properties(hunt_test PROPERTIES ENABLE_EXPORTS ON)
endif()
