# Reads, runs and judges scenarios. It cannot start a user's program.
add_library(logquake_engine_core
  account/harm_chain.cc
  account/metric_store.cc
  account/node_monitor.cc
  account/run_account.cc
  account/trouble_tally.cc
  document/document.cc
  document/legacy_encodings.cc
  document/patterns.cc
  document/placed_settings.cc
  document/problems.cc
  document/table_reader.cc
  document/text_files.cc
  document/text_source.cc
  document/toml_bounds.cc
  document/setting_edit.cc
  document/utf16.cc
  document/value.cc
  inspect/cited_clauses.cc
  inspect/directory_owner.cc
  inspect/event_story.cc
  inspect/lines_from_the_end.cc
  inspect/missing_facts.cc
  inspect/page_views.cc
  inspect/real_run_files.cc inspect/report_reader.cc
  inspect/rule_book.cc
  inspect/short_words.cc
  inspect/run_comparison.cc
  inspect/run_difference.cc
  inspect/run_directory.cc
  inspect/setting_difference.cc
  inspect/trace_file.cc
  endpoint/journal.cc
  endpoint/visitors.cc
  picture/film.cc
  picture/network_picture.cc
  picture/picture_source.cc
  process/crash_message.cc
  process/first_in_order.cc
  process/message_writer.cc
  process/process_limits.cc
  process/processor_time.cc
  process/shared_note.cc
  process/worker_pool.cc
  run/branch.cc
  run/branch_point.cc
  run/provisional_report.cc
  run/break_point.cc
  run/checked_run.cc
  run/concrete.cc
  run/convergence.cc
  run/explanations.cc
  run/determinism.cc
  run/fact_counter.cc
  run/failure.cc
  run/fault_log.cc
  run/injected_outages.cc
  run/missed_steps.cc
  run/open_run.cc
  run/patience.cc
  run/regression.cc
  run/replay_command.cc
  run/run_ending.cc
  run/run_name.cc
  run/report_parts.cc
  run/run_recording.cc
  run/runner.cc
  run/seed_choices.cc
  run/stage.cc
  run/stage_sight.cc
  run/state_reader.cc
  run/step_player.cc
  scenario/attack.cc
  scenario/catalog.cc
  scenario/checker.cc
  scenario/allowances.cc
  scenario/common_checkers.cc
  scenario/composite_world.cc
  scenario/condition.cc
  scenario/content_hash.cc
  scenario/counts.cc
  scenario/covers_table.cc
  scenario/default_mix.cc
  scenario/default_platform.cc
  scenario/first_start.cc
  scenario/stored_defaults.cc
  scenario/fact_filter.cc
  scenario/fact_kinds.cc
  scenario/fault_chain.cc
  scenario/fault_mix.cc
  scenario/fault_reader.cc
  scenario/fault_sequence.cc
  scenario/fault_words.cc
  scenario/fault_writer.cc
  scenario/follows.cc
  scenario/goes_on.cc
  scenario/grants.cc
  scenario/healing.cc
  scenario/kit_choice.cc
  scenario/required_probes.cc
  scenario/scenario.cc
  scenario/scenario_reader.cc
  scenario/start_time.cc
  scenario/step.cc
  scenario/swarm.cc
  scenario/thread_reader.cc
  scenario/tls_table.cc
  document/document_secrets.cc
  inspect/directory_claim.cc
  inspect/stored_files.cc
  process/usable_processors.cc
  inspect/stored_journal.cc
  run/program_difference.cc
  run/program_journal.cc
  run/database_servers.cc
  run/run_options.cc
  run/run_programs.cc
  scenario/program_tables.cc
  run/report_secrets.cc)
if(EMSCRIPTEN)
  # A browser has no worker processes. The linker drops the functions that would start them.
  file(GLOB of_processes process/*.cc)
  set_source_files_properties(${of_processes} PROPERTIES HEADER_FILE_ONLY ON)
endif()
logquake_embed(logquake_engine_core scenario/reworded_abouts.tsv reworded_abouts_tsv)
add_library(logquake::engine_core ALIAS logquake_engine_core)
set_target_properties(logquake_engine_core PROPERTIES EXPORT_NAME engine_core)
logquake_public_headers(logquake_engine_core)
target_compile_definitions(logquake_engine_core PRIVATE LOGQUAKE_VERSION="${PROJECT_VERSION}")
target_link_libraries(logquake_engine_core
  PUBLIC logquake::reports logquake::sim
  PRIVATE logquake::warnings logquake_external::pcre2 ZLIB::ZLIB tomlplusplus::tomlplusplus nlohmann_json::nlohmann_json)

# The same with AllowPrograms, which brings the loader. A browser can start no program.
if(EMSCRIPTEN)
  add_library(logquake::engine ALIAS logquake_engine_core)
else()
  logquake_library(engine
    SOURCES run/allow_programs.cc run/program_preflight.cc
    PUBLIC logquake::engine_core
    PRIVATE logquake::programs)
endif()

logquake_test(engine
  SOURCES
    account/account_test.cc
    account/harm_chain_test.cc
    document/document_test.cc
    document/problems_test.cc
    document/text_files_test.cc
    document/setting_edit_test.cc
    document/value_test.cc
    inspect/cited_clauses_test.cc
    inspect/lines_from_the_end_test.cc
    inspect/missing_facts_test.cc
    inspect/report_reader_test.cc
    inspect/rule_book_test.cc
    inspect/run_difference_test.cc
    inspect/setting_difference_test.cc
    endpoint/journal_test.cc
    process/first_in_order_test.cc
    process/processor_time_test.cc
    process/run_all_test.cc
    process/watched_simulation_test.cc
    process/worker_pool_test.cc
    run/concrete_test.cc
    run/determinism_test.cc
    run/fact_counter_test.cc
    run/failure_test.cc
    run/injected_outages_test.cc
    run/regression_test.cc
    run/robustness_test.cc
    run/run_name_test.cc
    run/run_programs_test.cc
    run/checker_dispatch_test.cc
    run/runner_test.cc
    scenario/common_checkers_test.cc
    scenario/condition_test.cc
    scenario/content_hash_test.cc
    scenario/fact_kinds_test.cc
    scenario/fault_mix_test.cc
    scenario/scenario_test.cc
    scenario/step_test.cc
    scenario/swarm_test.cc
    scenario/thread_reader_test.cc
    scenario/trial_kit.cc
    process/usable_processors_test.cc
  LIBRARIES logquake::engine)
# So that a watchdog can name the functions that never end.
if(TARGET engine_test)
  set_target_properties(engine_test PROPERTIES ENABLE_EXPORTS ON)
endif()
