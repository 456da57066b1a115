#include "app/init/engine_hints.h"

#include <algorithm>
#include <array>

#include "models/database/values/schema.h"
#include "models/postgres/values/text_format.h"

namespace logquake::scenario::init {
namespace {

constexpr auto engine_hints = std::to_array<EngineHints>({
    {.engine = &database::mariadb_engine,
     .role = config::Role::mysql,
     .drivers =
         R"((?i)["']mysql2?["'/]|(py|aio)mysql|mysql(client|db|.connector)|asyncmy|org\.mariadb|driver/mysql)",
     // The second form is that of Go's driver.
     .url_start = R"re((?:mysql|mariadb)(?:\+\w+)?://|["=](?=[^"\s]*@tcp\())re",
     .key_type = "BIGINT AUTO_INCREMENT",
     .timestamp_type =
         "DATETIME(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3) ON UPDATE CURRENT_TIMESTAMP(3)",
     .quoted = database::quoted_name},
    {.engine = &database::postgres_engine,
     .role = config::Role::postgres,
     .drivers =
         R"(psycopg|asyncpg|pg8000|["']pg(-promise)?["']|org\.postgresql|jackc/pgx|lib/pq|driver/postgres)",
     .url_start = R"(postgres(?:ql)?(?:\+\w+)?://)",
     .key_type = "bigserial",
     .timestamp_type = "timestamp(3) NOT NULL DEFAULT now()",
     .quoted = postgres::quote_identifier},
});

}  // namespace

const EngineHints& hints_of(const database::EngineKind& engine) {
  return *std::ranges::find(engine_hints, &engine, &EngineHints::engine);
}

const database::EngineKind& engine_of(config::Role role) {
  const auto found = std::ranges::find(engine_hints, role, &EngineHints::role);
  return found != engine_hints.end() ? *found->engine : database::mariadb_engine;
}

}  // namespace logquake::scenario::init
