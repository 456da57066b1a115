# `logquake test`.
logquake_library(samples
  SOURCES
    samples/answers.cc
    samples/avro_sample.cc
    samples/commands.cc
    samples/curl.cc
    samples/example_file.cc
    samples/http_clients.cc
    samples/kcat_dump.cc
    samples/openapi.cc
    samples/plausible_values.cc
    samples/prose.cc
    samples/references.cc
    samples/requests.cc
    samples/samples.cc
    samples/schema_example.cc
    samples/shell_pipeline.cc
  PUBLIC logquake::config logquake::connect logquake::engine)

logquake_library(service_test
  SOURCES
    attack_log.cc
    attacks.cc
    campaign.cc
    chains.cc
    cures.cc
    failed_inputs.cc
    finding_list.cc
    first_assignment.cc
    h2_replacement.cc
    input_question.cc
    input_search.cc
    learning/joins.cc
    learning/learning.cc
    learning/known_inputs.cc
    learning/merging.cc
    learning/own_effects.cc
    learning/prepared_effects.cc
    learning/references.cc
    learning/shared_effects.cc
    markers.cc
    observed_file.cc
    own_commands.cc
    peers.cc
    races/pairs.cc
    races/races.cc
    reach.cc
    result_page.cc
    result_sarif.cc
    result_text.cc
    retries.cc
    sample_candidates.cc
    saved_effects.cc
    saved_repairs.cc
    source/agents.cc
    source/locate.cc
    source/source_files.cc
    source/step_lines.cc
    specification.cc
    speed_defaults.cc
    start_advice.cc
    start_options.cc
    start_up.cc
    start_up_repair.cc
    started_jar.cc
    test_command.cc
    test_run.cc
    test_table.cc
    unattacked.cc
    workbench.cc
    workload_samples.cc
  PUBLIC logquake::cli logquake::effects logquake::samples
  PRIVATE logquake::init logquake::user_programs)
logquake_embed(logquake_service_test source/agents/CallSites.java call_sites_java)
logquake_embed(logquake_service_test source/agents/call_sites.cjs call_sites_js)
logquake_embed(logquake_service_test source/agents/sitecustomize.py call_sites_python)

logquake_test(user_programs
  SOURCES samples/samples_test.cc
  LIBRARIES logquake::service_test
  LABEL scenario)

logquake_test(service_test
  SOURCES cases_test.cc chains_test.cc failed_inputs_test.cc finding_list_test.cc saved_effects_test.cc
    source/source_files_test.cc source/step_lines_test.cc speed_defaults_test.cc
  LIBRARIES logquake::service_test logquake::services_kit logquake::sim_testing rapidcheck)
