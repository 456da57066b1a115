if(EMSCRIPTEN)
  add_executable(logquake_web web_main.cc)
  set_target_properties(logquake_web PROPERTIES OUTPUT_NAME logquake SUFFIX .mjs)
  target_link_libraries(logquake_web PRIVATE logquake::play logquake::kafka_scenarios logquake::callers_system
    logquake::gossip_kit logquake::queue_system logquake::services_system logquake::streams_system
    logquake::zookeeper_scenarios)
  set(fibers ${PROJECT_SOURCE_DIR}/sim/schedule/stack_switch_web.js)
  file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/scenarios/library/* ${PROJECT_SOURCE_DIR}/scenarios/lessons/*)
  set_target_properties(logquake_web PROPERTIES LINK_DEPENDS "${fibers};${scenarios}")
  # Binaryen's -O1 saves 7 % of the compressed file. Its further passes take minutes.
  target_link_options(logquake_web PRIVATE -O1 -sBINARYEN_EXTRA_PASSES=-O1 --no-entry --js-library=${fibers}
    -sJSPI -sJSPI_EXPORTS=logquake_reply,logquake_run_fiber -sALLOW_MEMORY_GROWTH -sSTACK_SIZE=8MB
    -sENVIRONMENT=worker,node -sEXPORTED_RUNTIME_METHODS=HEAPU8 -sDYNAMIC_EXECUTION=0
    "SHELL:--embed-file ${PROJECT_SOURCE_DIR}/scenarios/library@/library"
    "SHELL:--embed-file ${PROJECT_SOURCE_DIR}/scenarios/lessons@/lessons")
  return()
endif()

# The commit for --version is looked up in every build. A new one recompiles one line and relinks only the program.
set(commit_source ${CMAKE_CURRENT_BINARY_DIR}/commit.cc)
add_custom_target(logquake_commit
  COMMAND ${CMAKE_COMMAND} -D SOURCE_DIR=${PROJECT_SOURCE_DIR} -D TOP_LEVEL=${PROJECT_IS_TOP_LEVEL}
    -D OUTPUT=${commit_source} -P ${CMAKE_CURRENT_SOURCE_DIR}/commit.cmake
  BYPRODUCTS ${commit_source}
  COMMENT "Looking up the commit"
  VERBATIM)
logquake_apart(${commit_source})

# The program `logquake`: the command line with all kits. The two targets differ in where its scenarios are.
add_executable(logquake source_library.cc)
target_compile_definitions(logquake PRIVATE LOGQUAKE_LIBRARY_FOLDER="${PROJECT_SOURCE_DIR}/scenarios/library")
add_executable(logquake_self_contained bundled_library.cc)
set_target_properties(logquake_self_contained PROPERTIES
  OUTPUT_NAME logquake RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/self-contained)
foreach(program logquake logquake_self_contained)
  target_sources(${program} PRIVATE main.cc ${commit_source})
  add_dependencies(${program} logquake_commit)
  logquake_link_for_speed(${program})
  target_link_libraries(${program} PRIVATE logquake::cli logquake::gossip_kit logquake::services_kit
    logquake::zookeeper_scenarios logquake::init logquake::service_test logquake::warnings)
  if(NOT LOGQUAKE_STATIC)
    # So that a watchdog can name the functions that never end.
    set_target_properties(${program} PROPERTIES ENABLE_EXPORTS ON)
  endif()
endforeach()
if(LOGQUAKE_PROFILE STREQUAL generate)
  target_sources(logquake_self_contained PRIVATE profile_exit.cc)
  logquake_apart(profile_exit.cc)
  target_link_options(logquake_self_contained PRIVATE LINKER:--wrap=_exit)
endif()

set(bundle ${CMAKE_CURRENT_BINARY_DIR}/bundle.tar)
file(GLOB_RECURSE bundled CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}
  ${PROJECT_SOURCE_DIR}/scenarios/library/* ${PROJECT_SOURCE_DIR}/scenarios/lessons/* ${PROJECT_SOURCE_DIR}/docs/spec/*)
list(TRANSFORM bundled PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE bundled_paths)
add_custom_command(OUTPUT ${bundle}
  COMMAND ${CMAKE_COMMAND} -E tar cf ${bundle} --format=gnutar --mtime=2026-01-01 ${bundled}
  DEPENDS ${bundled_paths}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMENT "Bundling scenarios, lessons and the specification"
  VERBATIM)
logquake_embeds(bundled_library.cc LOGQUAKE_BUNDLE ${bundle})
if(SKBUILD)
  install(TARGETS logquake_self_contained DESTINATION ${SKBUILD_SCRIPTS_DIR})
endif()

# The program writes its own man page and completion scripts.
if(LOGQUAKE_INSTALL AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize" AND NOT CMAKE_CROSSCOMPILING)
  add_custom_command(TARGET logquake POST_BUILD
    COMMAND logquake manual > logquake.1
    COMMAND gzip -9nf logquake.1
    COMMAND logquake completion bash > logquake.bash
    COMMAND logquake completion zsh > _logquake
    BYPRODUCTS logquake.1.gz logquake.bash _logquake
    VERBATIM)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/logquake.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/logquake.bash
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME logquake)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/_logquake DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
endif()

if(LOGQUAKE_BUILD_TESTS)
  if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    # Test programs use another allocator.
    add_test(NAME program.ReportsItsMemoryLimit
      COMMAND logquake run standard-cluster --set length=1h --memory 200MiB --out memory-limit)
    set_tests_properties(program.ReportsItsMemoryLimit PROPERTIES
      PASS_REGULAR_EXPRESSION "exhausted its memory of 200 MiB" LABELS scenario)
  endif()
  # Each probe is behind a wait that a change of role has interrupted, or at a counter's limit.
  set(swarms transactions-swarm kraft-swarm consumer-protocol-swarm)
  set(ranges 1..400 1..120 1..120)
  foreach(swarm seeds IN ZIP_LISTS swarms ranges)
    add_test(NAME program.ReachesItsProbes.${swarm}
      COMMAND logquake hunt ${swarm} --seeds ${seeds} --jobs 1 --require-probes --out probes-${swarm})
    set_tests_properties(program.ReachesItsProbes.${swarm} PROPERTIES LABELS "scenario;slow" TIMEOUT 1200)
  endforeach()
  if(CMAKE_BUILD_TYPE STREQUAL Release)
    add_test(NAME program.HasNoOversizedFunction
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/function_size_test.sh $<TARGET_FILE:logquake>)
    set_tests_properties(program.HasNoOversizedFunction PROPERTIES LABELS unit)
  endif()
  add_test(NAME init.DamagedFilesNeverPassSilently
    COMMAND /usr/bin/python3 -B ${PROJECT_SOURCE_DIR}/app/init/damaged_files_test.py)
  set_tests_properties(init.DamagedFilesNeverPassSilently PROPERTIES
    ENVIRONMENT LOGQUAKE=$<TARGET_FILE:logquake> LABELS "scenario;slow" TIMEOUT 900)
  add_test(NAME program.CompletesInBash
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/completion_test.sh $<TARGET_FILE:logquake>)
  add_test(NAME program.FindsItsCommit COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/commit_test.sh ${CMAKE_COMMAND})
  set_tests_properties(program.CompletesInBash program.FindsItsCommit
    PROPERTIES LABELS unit TIMEOUT 120 SKIP_RETURN_CODE 77)
endif()

logquake_test(program
  SOURCES
    advise_test.cc
    catalogue_test.cc
    covers_test.cc
    pipeline_view_test.cc
    exam_command_test.cc
    harm_bounds_test.cc
    help_test.cc
    korean_test.cc
    measurements_test.cc
    outcome_test.cc
    passwords_test.cc
    playground_test.cc
    project_files_test.cc
    readme_test.cc
    reference_pages_test.cc
    step_methods/cpp_source.cc
    step_methods/java_source.cc
    step_methods/methods.cc
    step_methods/python_source.cc
    step_methods/step_methods_test.cc
    swarm_coverage_test.cc
    ../harness/scenario/trial_kit.cc
  LIBRARIES logquake::advise logquake::cli logquake::config logquake::gossip_kit logquake::init logquake::lesson logquake::play logquake::services_kit logquake::zookeeper_scenarios nlohmann_json::nlohmann_json
  LABEL scenario)

if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME program.AdvisesOnClassicMistakes
    COMMAND program_test --gtest_also_run_disabled_tests --gtest_filter=Advise.DISABLED_*)
  set_tests_properties(program.AdvisesOnClassicMistakes PROPERTIES LABELS "scenario;release" TIMEOUT 1800)
endif()

# Every question of scenarios/library/exam.toml, from one campaign's seeds.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.ExamFindsEveryDefect
    COMMAND logquake exam --campaigns 1 --seeds 600 --no-shrink --jobs 2)
  set_tests_properties(library.ExamFindsEveryDefect PROPERTIES LABELS "exam;slow" TIMEOUT 1200)
endif()

# What once went wrong, again: see scenarios/library/regressions.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.RegressionsEndAsExpected
    COMMAND logquake regressions ${PROJECT_SOURCE_DIR}/scenarios/library/regressions --jobs 2)
  set_tests_properties(library.RegressionsEndAsExpected PROPERTIES LABELS "scenario;slow" TIMEOUT 600)
endif()

# Each lesson's start fails, its solution passes, nothing else does: see docs/lessons.md.
if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME library.LessonsTeachWhatTheySay COMMAND logquake lesson test --all --jobs 2)
  set_tests_properties(library.LessonsTeachWhatTheySay PROPERTIES LABELS scenario TIMEOUT 600)
  add_test(NAME library.LessonsTeachWithManySeeds COMMAND logquake lesson test --all --seeds 20 --jobs 2)
  set_tests_properties(library.LessonsTeachWithManySeeds PROPERTIES LABELS "scenario;release" TIMEOUT 1800)
endif()

if(LOGQUAKE_BUILD_TESTS)
  add_test(NAME program.LedgerAloneExcusesNoFurtherBug
    COMMAND program_test --gtest_also_run_disabled_tests --gtest_filter=HarmBounds.DISABLED_*)
  set_tests_properties(program.LedgerAloneExcusesNoFurtherBug PROPERTIES LABELS "scenario;slow;nightly" TIMEOUT 1800)
endif()
