# The real PostgreSQL and MariaDB in place of their models.
logquake_library(real_database
  SOURCES
    client_proxy.cc
    commit_history.cc
    contents_reader.cc
    database_machine.cc
    databases_world.cc
    local_session.cc
    mariadb_reader.cc
    mariadb_stream.cc
    model_needs.cc
    postgres_reader.cc
    postgres_stream.cc
    real_engine.cc
    server_launch.cc
    server_process.cc
    sql_stream.cc
    system.cc
    translation.cc
  PUBLIC logquake::kafka_scenarios
  PRIVATE logquake::programs logquake::user_programs)
logquake_embed(logquake_real_database postgres.sh postgres_start_script)
logquake_embed(logquake_real_database mariadb.sh mariadb_start_script)
