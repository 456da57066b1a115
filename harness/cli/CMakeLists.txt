# The command line as a library, so that a user's own binary gets the same tool over other kits.
add_library(logquake_cli
  clauses.cc
  command_line.cc
  commands.cc
  diff_command.cc
  exam_command.cc
  explain_command.cc
  flags.cc
  hunt_command.cc
  hunt_output.cc
  hunt_progress.cc
  init_command.cc
  interruption.cc
  item_list.cc
  lesson_command.cc
  list_command.cc
  merge_command.cc
  named_run.cc
  regressions_command.cc
  replay_command.cc
  run_command.cc
  run_schemas.cc
  serve_command.cc
  settings.cc
  shrink_command.cc
  status_line.cc
  why_command.cc
  destination.cc
  output.cc)
add_library(logquake::cli ALIAS logquake_cli)
set_target_properties(logquake_cli PROPERTIES EXPORT_NAME cli)
logquake_public_headers(logquake_cli)
target_link_libraries(logquake_cli
  PUBLIC logquake::campaign logquake::engine
  PRIVATE logquake::gateway logquake::lesson logquake::shrink CLI11::CLI11 nlohmann_json::nlohmann_json logquake::warnings)

add_executable(logquake ../../scenarios/program/main.cc)
target_compile_definitions(logquake PRIVATE LOGQUAKE_LIBRARY_FOLDER="${PROJECT_SOURCE_DIR}/scenarios/library")
target_link_libraries(logquake PRIVATE logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
  logquake::init logquake::warnings)
# So that a watchdog can name the functions that never end.
set_target_properties(logquake PROPERTIES ENABLE_EXPORTS ON)
# An allocator that saves hunts a sixth of their time; any other does. Sanitizers bring their own.
find_library(LOGQUAKE_JEMALLOC jemalloc)
if(LOGQUAKE_JEMALLOC AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(logquake PRIVATE ${LOGQUAKE_JEMALLOC})
endif()

logquake_test(cli
  SOURCES
    clauses_test.cc
    command_line_test.cc
    diff_command_test.cc
    hunt_command_test.cc
    lesson_command_test.cc
    misbehaving_model_test.cc
    out_folder_test.cc
    regressions_command_test.cc
    replay_command_test.cc
    shrink_command_test.cc
    why_command_test.cc
    ../scenario/trial_kit.cc
    stored_directory_test.cc
  LIBRARIES logquake::cli logquake::gossip_kit nlohmann_json::nlohmann_json)

logquake_test(exam
  SOURCES
    ../../scenarios/program/exam_command_test.cc
  LIBRARIES logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
    nlohmann_json::nlohmann_json)

logquake_test(readme
  SOURCES
    ../../scenarios/program/outcome_test.cc
    ../../scenarios/program/readme_test.cc
    ../../scenarios/program/passwords_test.cc
  LIBRARIES logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
    nlohmann_json::nlohmann_json)

logquake_test(project_files
  SOURCES
    ../../scenarios/program/project_files_test.cc
  LIBRARIES logquake::cli logquake::config logquake::init logquake::services_kit
  LABEL scenario)

logquake_test(korean
  SOURCES
    ../../scenarios/program/korean_test.cc
  LIBRARIES logquake::gossip_kit logquake::services_kit logquake::lesson logquake::zookeeper_scenarios
    nlohmann_json::nlohmann_json
  LABEL scenario)

# Every question of scenarios/library/exam.toml, from one campaign's seeds.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.ExamFindsEveryDefect
    COMMAND logquake exam --campaigns 1 --seeds 600 --no-shrink --jobs 2)
  set_tests_properties(library.ExamFindsEveryDefect PROPERTIES LABELS exam TIMEOUT 1200)
endif()

# What once went wrong, again: see scenarios/library/regressions.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.RegressionsEndAsExpected
    COMMAND logquake regressions ${PROJECT_SOURCE_DIR}/scenarios/library/regressions --jobs 2)
  set_tests_properties(library.RegressionsEndAsExpected PROPERTIES LABELS scenario TIMEOUT 600)
endif()

# Each lesson's start fails, its solution passes, nothing else does: see docs/lessons.md.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.LessonsTeachWhatTheySay COMMAND logquake lesson test --all --jobs 2)
  set_tests_properties(library.LessonsTeachWhatTheySay PROPERTIES LABELS scenario TIMEOUT 600)
  add_test(NAME library.LessonsTeachWithManySeeds COMMAND logquake lesson test --all --seeds 20 --jobs 2)
  set_tests_properties(library.LessonsTeachWithManySeeds PROPERTIES LABELS "scenario;slow" TIMEOUT 1800)
endif()
