#include "models/database/sql/foreign_dialect.h"

#include <array>

namespace logquake::database {
namespace {

struct DialectMark {
  std::string_view system;
  std::string_view phrase;
  bool is_at_start = false;
};
constexpr auto dialect_marks = std::to_array<DialectMark>({
    {"Oracle", "<name> VARCHAR2|NVARCHAR2|NUMBER ( <number>"},
    {"Oracle", "SUPPLEMENTAL LOG"},
    {"Oracle", "ALTER SESSION|PLUGGABLE", true},
    {"Oracle", "GRANT CREATE SESSION", true},
    {"SQL Server", "GO|EXEC", true},
    {"SQL Server", "GO USE|CREATE|EXEC|INSERT|ALTER"},
    {"SQL Server", "IDENTITY ( <number> ,"},
    {"SQL Server", "UNIQUEIDENTIFIER|DATETIME2|NONCLUSTERED|dbo"},
    {"SQL Server", "VARCHAR|NVARCHAR ( MAX )"},
    {"SQL Server", "TABLE|USE|DATABASE ["},
    {"ClickHouse", "MergeTree|ReplacingMergeTree|SummingMergeTree"},
    {"ClickHouse", "ENGINE = Kafka"},
    {"Db2", "FOR BIT DATA"},
    {"ksqlDB", "CREATE STREAM|SOURCE|SINK", true},
    {"SQLite", "KEY AUTOINCREMENT"},
    {"SQLite", "PRAGMA", true},
    {"PostgreSQL", "BIGSERIAL|SMALLSERIAL|JSONB|BYTEA|TIMESTAMPTZ|plpgsql|pg_catalog"},
    {"PostgreSQL", "gen_random_uuid|uuid_generate_v4|pg_create_logical_replication_slot"},
    {"PostgreSQL", "search_path|wal_level|statement_timeout|client_encoding"},
    {"PostgreSQL", "CREATE EXTENSION|PUBLICATION|SUBSCRIPTION|DOMAIN", true},
    {"PostgreSQL", "CREATE TYPE <any> AS ENUM", true},
    {"PostgreSQL", "USER|ROLE <any> WITH LOGIN|REPLICATION|PASSWORD|ENCRYPTED|SUPERUSER"},
    {"PostgreSQL", "REPLICA IDENTITY"},
    {"PostgreSQL", "ALWAYS|DEFAULT AS IDENTITY"},
    {"PostgreSQL", "WITH|WITHOUT TIME ZONE"},
    {"PostgreSQL", "ON CONFLICT|DATABASE|SCHEMA"},
    {"PostgreSQL", "OWNER TO"},
    {"PostgreSQL", "TABLE public ."},
    {"PostgreSQL", ": : <name>"},
    {"PostgreSQL", "\\ c|connect", true},
});

}  // namespace

std::optional<ForeignSyntax> foreign_dialect_of(const TokenList& statement) {
  for (const DialectMark& mark : dialect_marks) {
    if (mark.is_at_start ? statement.starts_with(mark.phrase)
                         : statement.find(mark.phrase).has_value())
      return ForeignSyntax{mark.system, statement.find(mark.phrase).value_or(0)};
  }
  return std::nullopt;
}

}  // namespace logquake::database
