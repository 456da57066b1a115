add_library(logquake_config
  client_libraries.cc
  client_names.cc
  code_edits.cc
  code_settings.cc
  compose.cc
  config_file.cc
  created_topics.cc
  definitions.cc
  described_cluster.cc
  dockerfile.cc
  doubts.cc
  embedded_connectors.cc
  helm.cc
  import.cc
  importers.cc
  kafka_images.cc
  mysql_image.cc
  observed_clients.cc
  patterns.cc
  postgres_image.cc
    program_environment.cc
  service_roles.cc
  setting_edits.cc
  settings.cc
  source_code.cc
  spring.cc
  strimzi.cc
  symbol_values.cc
  symbols.cc
  terraform.cc
  variables.cc
  yaml.cc)
add_library(logquake::config ALIAS logquake_config)
set_target_properties(logquake_config PROPERTIES EXPORT_NAME config)
logquake_public_headers(logquake_config)
target_link_libraries(logquake_config PUBLIC logquake::engine PRIVATE logquake::cluster logquake_external::yaml logquake::warnings)
