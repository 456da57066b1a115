#include "scenarios/real_database/real_engine.h"

#include "scenarios/real_database/contents_reader.h"
#include "scenarios/real_database/sql_stream.h"

namespace logquake::scenario {
extern const std::string_view postgres_start_script;  // postgres.sh
extern const std::string_view mariadb_start_script;   // mariadb.sh
}  // namespace logquake::scenario

namespace logquake::scenario::real_database {

RealEngine real_engine_of(const database::EngineKind& engine) {
  if (&engine == &database::postgres_engine)
    return {postgres_start_script, "DATABASE", "", postgres_stream, postgres_reader};
  return {mariadb_start_script, "DATABASE|SCHEMA", "\n;COMMIT;\n", mariadb_stream, mariadb_reader};
}

}  // namespace logquake::scenario::real_database
