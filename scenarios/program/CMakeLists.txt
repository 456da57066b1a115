# The program `logquake`: the command line with all kits.
add_executable(logquake main.cc)
target_compile_definitions(logquake PRIVATE LOGQUAKE_LIBRARY_FOLDER="${PROJECT_SOURCE_DIR}/scenarios/library")
logquake_link_fastest_first(logquake)
target_link_libraries(logquake PRIVATE logquake::cli logquake::gossip_kit logquake::services_kit logquake::zookeeper_scenarios
  logquake::init logquake::warnings)
# So that a watchdog can name the functions that never end.
set_target_properties(logquake PROPERTIES ENABLE_EXPORTS ON)
# An allocator that saves hunts a sixth of their time; any other does. Sanitizers bring their own.
find_library(LOGQUAKE_JEMALLOC jemalloc)
if(LOGQUAKE_JEMALLOC AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(logquake PRIVATE ${LOGQUAKE_JEMALLOC})
endif()

logquake_test(program
  SOURCES
    exam_command_test.cc
    korean_test.cc
    outcome_test.cc
    passwords_test.cc
    project_files_test.cc
    readme_test.cc
    reference_pages_test.cc
  LIBRARIES logquake::cli logquake::config logquake::gossip_kit logquake::init logquake::lesson logquake::services_kit logquake::zookeeper_scenarios nlohmann_json::nlohmann_json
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
