#include "models/database/server/unmodelled_options.h"

#include <algorithm>
#include <array>

#include "models/database/sql/lexer.h"
#include "models/database/values/schema.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

using EffectKind = OptionEffect::Kind;

/// An option of which the model implements one value.
struct FixedOption {
  std::string_view name;
  std::string_view value;
  std::string_view difference{};  // for any other value; empty: that is refused
};
constexpr auto fixed_options = std::to_array<FixedOption>({
    {"ansi", "OFF"},
    {"auto_increment_increment", "1"},
    {"auto_increment_offset", "1"},
    {"autocommit", "ON"},
    {"binlog_annotate_row_events", "ON", "row events are always annotated"},
    {"binlog_checksum", "CRC32", "events always have a CRC32"},
    {"binlog_row_image", "FULL"},
    {"binlog_row_value_options", ""},
    {"binlog_transaction_compression", "OFF", "the log is not compressed"},
    {"default_storage_engine", "InnoDB"},
    {"div_precision_increment", "4"},
    {"explicit_defaults_for_timestamp", "ON"},
    {"group_replication_group_name", ""},
    {"gtid_domain_id", "0"},
    {"init_file", ""},
    {"innodb_deadlock_detect", "ON"},
    {"innodb_locks_unsafe_for_binlog", "OFF"},
    {"innodb_rollback_on_timeout", "OFF"},
    {"innodb_snapshot_isolation", "OFF"},
    {"ndbcluster", "OFF"},
    {"networking", "ON"},
    {"offline_mode", "OFF"},
    {"port", "3306", "the simulated server listens on 3306"},
    {"replicate_do_table", ""},
    {"replicate_ignore_table", ""},
    {"replicate_rewrite_db", ""},
    {"replicate_same_server_id", "OFF"},
    {"replicate_wild_do_table", ""},
    {"replicate_wild_ignore_table", ""},
    {"rpl_semi_sync_master_wait_for_slave_count", "1"},
    {"rpl_semi_sync_master_wait_no_slave", "ON"},
    {"skip_grant_tables", "OFF", "passwords are still checked"},
    {"skip_networking", "OFF"},
    {"slave_ddl_exec_mode", "IDEMPOTENT"},
    {"slave_exec_mode", "STRICT"},
    {"slave_skip_errors", "OFF"},
    {"sql_generate_invisible_primary_key", "OFF"},
    {"sql_require_primary_key", "OFF", "tables without a primary key are allowed"},
    {"transaction_read_only", "OFF"},
    {"wsrep_on", "OFF"},
});

OptionEffect refused_option(std::string_view expected) {
  return {EffectKind::changes_verdict,
          format("it would change the run, and is not modelled; expected {}", expected)};
}

OptionEffect effect_of_fixed(const ServerOption& option, const FixedOption& fixed) {
  const bool is_switch = fixed.value == "ON" || fixed.value == "OFF";
  if (is_switch ? option.as_switch() == (fixed.value == "ON")
                : same_name(option.value, fixed.value))
    return {EffectKind::is_default};
  if (!fixed.difference.empty()) return {EffectKind::differs, std::string(fixed.difference)};
  return refused_option(fixed.value.empty() ? "no value" : fixed.value);
}

OptionEffect effect_of_timeout(const ServerOption& option, std::int64_t units_per_second) {
  // Chosen: longer than the outages of a usual run.
  const std::int64_t least = 600 * units_per_second;
  const bool is_zero = option.value.find_first_not_of("0.") == std::string::npos;
  if (option.name == "wait_timeout" ? option.value == "28800" : is_zero)
    return {EffectKind::is_default};
  if (parse_number<std::int64_t>(option.value.substr(0, option.value.find('.'))) >= least)
    return {EffectKind::differs, "this timeout never fires"};
  return refused_option(format("{} or more", least));
}

/// `SET NAMES utf8mb4` and the like ask for what every session has.
OptionEffect effect_of_init_connect(const ServerOption& option) {
  constexpr auto words = std::to_array<std::string_view>(
      {"set", "session", "names", "character", "collate", "collation_connection",
       "character_set_client", "character_set_connection", "character_set_results", "=", ",", ";"});
  Lexer lexer(option.value);
  for (Token token = lexer.next(); token.kind != Token::Kind::end; token = lexer.next()) {
    const std::string word = lower_case(token.text);
    if (token.kind == Token::Kind::broken || (!contains(words, word) && !word.starts_with("utf8")))
      return refused_option("only statements such as SET NAMES utf8mb4");
  }
  return {};
}

OptionEffect effect_of_filter(const ServerOption& option, const std::vector<ServerOption>& all,
                              const std::vector<InitialDatabase>& databases) {
  constexpr auto system =
      std::to_array<std::string_view>({"mysql", "sys", "information_schema", "performance_schema"});
  const bool ignores = option.name.ends_with("_ignore_db");
  if (ignores && contains(system, option.value)) return {};
  if (databases.empty()) return refused_option("no filter");
  for (const auto& database : databases) {
    const auto lists_it = [&](const ServerOption& other) {
      return other.name == option.name && other.value == database.name;
    };
    if (ignores ? lists_it(option) : std::ranges::none_of(all, lists_it))
      return refused_option(format("a filter that lets the database \"{}\" pass", database.name));
  }
  return {EffectKind::differs, "databases created during the run are not filtered"};
}

/// The first name of the database or of a table in its script that has a capital letter.
std::optional<std::string> capitalized_name_in(const InitialDatabase& database) {
  if (database.name != lower_case(database.name)) return database.name;
  Lexer lexer(database.sql);
  for (Token token = lexer.next();
       token.kind != Token::Kind::end && token.kind != Token::Kind::broken; token = lexer.next()) {
    if (!token.is_word("TABLE")) continue;
    do {
      token = lexer.next();
      while (token.is_word("IF") || token.is_word("NOT") || token.is_word("EXISTS"))
        token = lexer.next();
      if (token.text != lower_case(token.text)) return token.text;
    } while (lexer.next().is_symbol("."));
  }
  return std::nullopt;
}

OptionEffect effect_of_name_folding(const ServerOption& option,
                                    const std::vector<InitialDatabase>& databases) {
  if (option.value == "0") return {EffectKind::is_default};
  if (databases.empty()) return refused_option("0");
  for (const auto& database : databases) {
    if (const auto name = capitalized_name_in(database))
      return refused_option(format("0, or the name \"{}\" in lower case", *name));
  }
  return {EffectKind::differs, "table names are case-sensitive, so write them in lower case"};
}

}  // namespace

OptionEffect effect_of_unmodelled(const ServerOption& option, const std::vector<ServerOption>& all,
                                  const std::vector<InitialDatabase>& databases) {
  const std::string_view name = option.name;
  const auto* fixed = std::ranges::find(fixed_options, name, &FixedOption::name);
  if (fixed != fixed_options.end()) return effect_of_fixed(option, *fixed);
  if (name == "wait_timeout" || name == "max_statement_time") return effect_of_timeout(option, 1);
  if (name == "max_execution_time") return effect_of_timeout(option, 1000);
  if (name == "init_connect") return effect_of_init_connect(option);
  if (name == "lower_case_table_names") return effect_of_name_folding(option, databases);
  if (name.ends_with("_do_db") || name.ends_with("_ignore_db"))
    return effect_of_filter(option, all, databases);
  return {};
}

}  // namespace logquake::database
