#include "models/postgres/catalog/driver_queries.h"

#include <array>

#include "models/postgres/sql/lexer.h"

namespace logquake::postgres {
namespace {

/// In a query with `marker`, the tokens from `first` up to `next` become `replacement`. An empty
/// `first` is the query's start, and an empty `next` its end.
struct QueryPatch {
  std::string_view marker;
  std::string_view first;
  std::string_view next;
  std::string_view replacement;
};

constexpr auto query_patches = std::to_array<QueryPatch>({
    // asyncpg's type introspection. An array's element is the only dependency that a type can have here.
    {"WITH RECURSIVE typeinfo_tree", "", "", R"(
      SELECT t.oid, n.nspname AS ns, t.typname AS name, t.typtype AS kind, NULL::oid AS basetype,
        t.typelem AS elemtype, CASE WHEN t.typelem <> 0 THEN t.typdelim END AS elemdelim,
        NULL::oid AS range_subtype, NULL::oid[] AS attrtypoids, NULL::text[] AS attrnames,
        (t.typarray = ANY($1::oid[]))::int AS depth, NULL::text AS basetype_name,
        t.typelem::regtype::text AS elemtype_name, NULL::text AS range_subtype_name
      FROM pg_type t JOIN pg_namespace n ON n.oid = t.typnamespace
      WHERE t.oid = ANY($1::oid[]) OR t.typarray = ANY($1::oid[]) ORDER BY depth DESC)"},
    // pgjdbc's getSQLKeywords and getColumns. Dropped columns leave no gaps in attnum.
    {"pg_get_keywords()", "pg_get_keywords()", "where", "pg_logquake_keywords "},
    {"OVER (PARTITION BY a.attrelid", "row_number()", "AS attnum", "a.attnum::int8 "},
    // psql's \dt.
    {"pg_get_userbyid(c.relowner) as", "pg_catalog.pg_get_userbyid", "as", "session_user "},
    {"am.oid = c.relam WHERE c.relkind IN", "LEFT JOIN pg_catalog.pg_am", "WHERE", ""},
    // pgjdbc's getPrimaryKeys.
    {"_pg_expandarray(i.indkey) AS KEYS", "", "WHERE true", R"(
      SELECT current_database() AS "TABLE_CAT", n.nspname AS "TABLE_SCHEM",
        ct.relname AS "TABLE_NAME", i.attname AS "COLUMN_NAME", i.ordinal AS "KEY_SEQ",
        i.indexname AS "PK_NAME"
      FROM pg_logquake_index_columns i JOIN pg_class ct ON ct.oid = i.indrelid
      JOIN pg_namespace n ON n.oid = ct.relnamespace )"},
    {"_pg_expandarray(i.indkey) AS KEYS", ") result", "", " ORDER BY 3, 6, 5"},
    // The same in pgjdbc 42.7.13, which Debezium 3.7 has.
    {"_pg_expandarray(con.conkey) AS KEYS", "", "WHERE con.contype", R"(
      SELECT current_database() AS "TABLE_CAT", n.nspname AS "TABLE_SCHEM",
        ct.relname AS "TABLE_NAME", i.attname AS "COLUMN_NAME", i.ordinal AS "KEY_SEQ",
        con.conname AS "PK_NAME"
      FROM pg_constraint con JOIN pg_class ct ON ct.oid = con.conrelid
      JOIN pg_logquake_index_columns i ON i.indrelid = ct.oid AND i.indisprimary
      JOIN pg_namespace n ON n.oid = ct.relnamespace )"},
    {"_pg_expandarray(con.conkey) AS KEYS", ") result", "", " ORDER BY 3, 6, 5"},
    // getIndexInfo. There are no statistics.
    {"_pg_expandarray(i.indkey)).n AS ORDINAL_POSITION", "", "WHERE true", R"(
      SELECT current_database() AS "TABLE_CAT", n.nspname AS "TABLE_SCHEM",
        ct.relname AS "TABLE_NAME", NOT i.indisunique AS "NON_UNIQUE", NULL AS "INDEX_QUALIFIER",
        i.indexname AS "INDEX_NAME", 3 AS "TYPE", i.ordinal AS "ORDINAL_POSITION",
        i.attname AS "COLUMN_NAME", 'A' AS "ASC_OR_DESC", 0::real AS "CARDINALITY", 1 AS "PAGES",
        i.indpred AS "FILTER_CONDITION", NULL AS "REMARKS"
      FROM pg_logquake_index_columns i JOIN pg_class ct ON ct.oid = i.indrelid
      JOIN pg_namespace n ON n.oid = ct.relnamespace )"},
    {"_pg_expandarray(i.indkey)).n AS ORDINAL_POSITION", ") AS tmp", "", " ORDER BY 4, 6, 8"},
    // getImportedKeys joins nine tables in an order that needs a planner.
    {"con.confkey[pos.n]", "pg_catalog.pg_namespace pkn", "WHERE", R"(
      pg_constraint con JOIN generate_series(1, 32) pos(n) ON pos.n <= cardinality(con.confkey)
      JOIN pg_class fkc ON fkc.oid = con.conrelid JOIN pg_namespace fkn ON fkn.oid = fkc.relnamespace
      JOIN pg_class pkc ON pkc.oid = con.confrelid JOIN pg_namespace pkn ON pkn.oid = pkc.relnamespace
      JOIN pg_attribute fka ON fka.attrelid = fkc.oid AND fka.attnum = con.conkey[pos.n]
      JOIN pg_attribute pka ON pka.attrelid = pkc.oid AND pka.attnum = con.confkey[pos.n]
      JOIN pg_class pkic ON pkic.oid = con.conindid )"},
});

/// Compares tokens, so that blanks do not matter and string literals never match.
std::size_t find_token_sequence(std::string_view sql, std::string_view wanted, std::size_t from) {
  for (auto start = token_at(sql, from); start; start = token_at(sql, start.end())) {
    auto want = token_at(wanted, 0);
    for (auto have = start; want && have.text == want.text; have = token_at(sql, have.end()))
      want = token_at(wanted, want.end());
    if (!want) return start.offset;
  }
  return std::string_view::npos;
}

}  // namespace

std::string rewrite_driver_query(std::string_view sql) {
  constexpr auto missing = std::string_view::npos;
  std::string query(sql);
  if (sql.find("pg_catalog.") == missing) return query;
  for (const auto& patch : query_patches) {
    if (find_token_sequence(sql, patch.marker, 0) == missing) continue;
    const auto begin = find_token_sequence(query, patch.first, 0);
    const auto end = begin == missing || patch.next.empty()
                         ? query.size()
                         : find_token_sequence(query, patch.next, begin);
    if (begin == missing || end == missing) return std::string(sql);
    query.replace(begin, end - begin, patch.replacement);
  }
  return query;
}

}  // namespace logquake::postgres
