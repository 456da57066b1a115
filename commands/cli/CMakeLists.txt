# The command line as a library, so that a user's own binary gets the same tool over other kits.
add_library(logquake_cli
  branch_command.cc
  advise_command.cc
  bundled_files.cc
  cause_tests.cc
  clauses.cc
  command_line.cc
  command_table.cc
  commands.cc
  completion.cc
  completion_command.cc
  confirm_command.cc
  diff_command.cc
  exam_command.cc
  exercise_command.cc
  explain_command.cc
  flags.cc
  help.cc
  hunt_command.cc
  hunt_output.cc
  hunt_progress.cc
  init_command.cc
  interruption.cc
  item_list.cc
  lesson_command.cc
  list_command.cc
  manual_command.cc
  merge_command.cc
  named_run.cc
  program_gate.cc
  regressions_command.cc
  replay_command.cc
  run_command.cc
  run_schemas.cc
  scenario_systems.cc
  serve_command.cc
  settings.cc
  shrink_command.cc
  status_line.cc
  steps_command.cc
  steps_scenario.cc
  why_command.cc
  destination.cc
  output.cc
  play_command.cc)
add_library(logquake::cli ALIAS logquake_cli)
set_target_properties(logquake_cli PROPERTIES EXPORT_NAME cli)
logquake_public_headers(logquake_cli)
target_link_libraries(logquake_cli
  PUBLIC logquake::hunt logquake::engine
  PRIVATE logquake::advise logquake::confirm logquake::gateway logquake::lesson logquake::programs logquake::shrink CLI11::CLI11 nlohmann_json::nlohmann_json logquake::warnings)

logquake_test(cli
  SOURCES
    branch_command_test.cc
    clauses_test.cc
    bundled_files_test.cc
    command_line_test.cc
    diff_command_test.cc
    hunt_command_test.cc
    lesson_command_test.cc
    misbehaving_model_test.cc
    out_folder_test.cc
    regressions_command_test.cc
    replay_command_test.cc
    shrink_command_test.cc
    vary_command_test.cc
    why_command_test.cc
    ../../harness/scenario/trial_kit.cc
    stored_directory_test.cc
  LIBRARIES logquake::cli logquake::gossip_kit nlohmann_json::nlohmann_json)
