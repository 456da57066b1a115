add_library(logquake_init
  application_search.cc
  build_files.cc
  build_steps.cc
  client_calls.cc
  client_doubts.cc
  client_sources.cc
  clients.cc
  cluster.cc
  command_clients.cc
  command_lines.cc
  compose_start.cc
  connector_doubts.cc
  connector_environments.cc
  connector_search.cc
  connectors.cc
  container_settings.cc
  database.cc
  development.cc
  draft.cc
  engine_hints.cc
  environments.cc
  given_command.cc
  image.cc
  jvm_versions.cc
  init.cc
  makefile.cc
  observed_names.cc
  modules.cc
  postgres_rows.cc
  postgres_server.cc
  source_writes.cc
  program_commands.cc
  program_flows.cc
  program_imports.cc
  program_layout.cc
  program_needs.cc
  program_search.cc
  programs.cc
  project.cc
  project_folder.cc
  rendered.cc
  row_changes.cc
  server_sites.cc
  spring_programs.cc
  store_programs.cc
  tool_output.cc
  trial_run.cc
  topics.cc)
logquake_embed(logquake_init example.toml init_example_toml)
add_library(logquake::init ALIAS logquake_init)
set_target_properties(logquake_init PROPERTIES EXPORT_NAME init)
logquake_public_headers(logquake_init)
target_link_libraries(logquake_init
  PUBLIC logquake::engine
  PRIVATE logquake::config logquake::connect logquake::kafka_scenarios logquake::warnings)
