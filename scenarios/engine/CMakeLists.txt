add_library(logquake_engine
  document/document.cc
  document/placed_settings.cc
  document/problems.cc
  document/table_reader.cc
  document/text_files.cc
  document/text_source.cc
  document/toml_bounds.cc
  document/utf16.cc
  document/value.cc
  inspect/cited_clauses.cc
  inspect/event_story.cc
  inspect/lines_from_the_end.cc
  inspect/missing_facts.cc
  inspect/page_views.cc
  inspect/report_reader.cc
  inspect/rule_book.cc
  inspect/short_words.cc
  inspect/run_comparison.cc
  inspect/run_difference.cc
  inspect/run_directory.cc
  inspect/setting_difference.cc
  inspect/trace_file.cc
  outside/journal.cc
  outside/visitors.cc
  process/crash_message.cc
  process/first_in_order.cc
  process/message_writer.cc
  process/process_limits.cc
  process/processor_time.cc
  process/worker_pool.cc
  run/break_point.cc
  run/concrete.cc
  run/determinism.cc
  run/fact_counter.cc
  run/failure.cc
  run/missed_steps.cc
  run/regression.cc
  run/replay_command.cc
  run/run_name.cc
  run/runner.cc
  run/seed_choices.cc
  run/stage.cc
  scenario/catalog.cc
  scenario/checker.cc
  scenario/common_checkers.cc
  scenario/counts.cc
  scenario/fact_filter.cc
  scenario/fact_kinds.cc
  scenario/fault_chain.cc
  scenario/fault_mix.cc
  scenario/fault_reader.cc
  scenario/fault_words.cc
  scenario/fault_writer.cc
  scenario/follows.cc
  scenario/goes_on.cc
  scenario/healing.cc
  scenario/kit_choice.cc
  scenario/required_probes.cc
  scenario/scenario.cc
  scenario/scenario_reader.cc
  scenario/swarm.cc
  scenario/thread_reader.cc)
add_library(logquake::engine ALIAS logquake_engine)
set_target_properties(logquake_engine PROPERTIES EXPORT_NAME engine)
logquake_public_headers(logquake_engine)
target_compile_definitions(logquake_engine PRIVATE LOGQUAKE_VERSION="${PROJECT_VERSION}")
target_link_libraries(logquake_engine
  PUBLIC logquake::reports logquake::sim
  PRIVATE logquake::warnings tomlplusplus::tomlplusplus nlohmann_json::nlohmann_json)

logquake_test(engine
  SOURCES
    document/document_test.cc
    document/problems_test.cc
    document/text_files_test.cc
    document/value_test.cc
    inspect/cited_clauses_test.cc
    inspect/lines_from_the_end_test.cc
    inspect/missing_facts_test.cc
    inspect/report_reader_test.cc
    inspect/rule_book_test.cc
    inspect/run_difference_test.cc
    inspect/setting_difference_test.cc
    outside/journal_test.cc
    process/first_in_order_test.cc
    process/processor_time_test.cc
    process/worker_pool_test.cc
    run/concrete_test.cc
    run/determinism_test.cc
    run/fact_counter_test.cc
    run/failure_test.cc
    run/regression_test.cc
    run/robustness_test.cc
    run/run_name_test.cc
    run/runner_test.cc
    scenario/common_checkers_test.cc
    scenario/fact_kinds_test.cc
    scenario/fault_mix_test.cc
    scenario/scenario_test.cc
    scenario/swarm_test.cc
    scenario/thread_reader_test.cc
    scenario/trial_kit.cc
  LIBRARIES logquake::engine)
# So that a watchdog can name the functions that never end.
if(TARGET engine_test)
  set_target_properties(engine_test PROPERTIES ENABLE_EXPORTS ON)
endif()
