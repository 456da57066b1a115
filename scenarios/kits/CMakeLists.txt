# The kit "kafka".
logquake_library(kafka_scenarios
  SOURCES kafka_kit.cc
  PUBLIC logquake::cluster logquake::engine logquake::platform logquake::postgres_system logquake::share_system
  PRIVATE logquake::zookeeper_scenarios)

# The kit "services": the Kafka platform with all systems that build on it.
logquake_library(services_kit
  SOURCES
    services_kit.cc
  PUBLIC logquake::kafka_scenarios logquake::queue_system logquake::services_system logquake::streams_system
  PRIVATE logquake::effects logquake::callers_system logquake::program_traffic logquake::real_database
    logquake::real_servers logquake::user_programs)
