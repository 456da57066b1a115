#include "models/connect/cdc_sink/cdc_sink_task.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc_sink/cdc_sink_settings.h"
#include "models/connect/cdc_sink/sink_columns.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/defects.h"
#include "models/connect/jdbc/jdbc_descriptions.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/jdbc/jdbc_sink_task.h"
#include "models/connect/jdbc/jdbc_validation.h"
#include "models/connect/jdbc/postgres_binding.h"
#include "models/database/sql/parser.h"
#include "models/database/values/schema.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

/// "copy.users" is the table users of the database copy.
std::pair<std::string, std::string> database_and_table(const std::string& name) {
  const auto dot = name.find('.');
  return {dot == std::string::npos ? "" : name.substr(0, dot), name.substr(dot + 1)};
}

std::string reported_table(const JdbcDialect& dialect, const std::string& name) {
  return dialect.has_schemas() ? dialect.full_name(dialect.parse_table(name)) : name;
}

/// Another task may have created the table or column first.
bool is_lost_ddl_race(const database::SqlError& error) {
  return error.code == database::SqlErrorCode::table_exists ||
         error.code == database::SqlErrorCode::duplicate_column_name || error.sqlstate == "42P07" ||
         error.sqlstate == "42701" || error.sqlstate == "23505";
}

std::vector<FieldValue> in_a_row(std::vector<FieldValue> first,
                                 const std::vector<FieldValue>& then) {
  first.insert(first.end(), then.begin(), then.end());
  return first;
}

Error write_failure(const database::SqlError& error) {
  return connect_error("JDBC sink connector failure: " + sql_exception_text(error));
}

/// Table names are planned from topics, so ${source.*} must name what the topic ends with.
Status check_source_names(const SinkRecord& record, const std::string& name_format) {
  if (name_format.find("${source.") == std::string::npos) return {};
  const Struct* event = record.value.structure();
  const Value* source = event == nullptr ? nullptr : event->find("source");
  if (source == nullptr || source->structure() == nullptr)
    return data_error("source is not a valid field name");
  for (const std::string field : {"db", "schema", "table"}) {
    const std::string mark = "${source." + field + "}";
    const Value* name = source->structure()->find(field);
    if (name_format.find(mark) == std::string::npos ||
        (name != nullptr &&
         *name == Value(cdc_sink_table({{"table.name.format", mark}}, record.topic))))
      continue;
    return connect_error(
        format("Not modelled by this simulation: {} for the topic {}, which does not end in "
               "database.table",
               mark, record.topic));
  }
  return {};
}

}  // namespace

ConnectorClass cdc_sink_class() {
  auto description = describe_jdbc_sink();
  description.delivery_settings = {"insert.mode", "primary.key.mode", "delete.enabled"};
  description.target_of = [](const Properties& config, const std::string& topic) {
    return reported_table(cdc_sink_dialect(config), cdc_sink_table(config, topic));
  };
  description.key_prefix = "primary.key.";
  description.takes_envelopes = true;
  return {
      .plugin = {std::string(cdc_sink_class_name), ConnectorType::sink, "2.7.0.Final"},
      .task_class = "io.debezium.connector.jdbc.JdbcSinkConnectorTask",
      .settings = cdc_sink_definition(),
      .make_connector = [](ConnectorContext&) { return std::make_unique<JdbcSinkConnector>(); },
      .make_sink_task =
          [](SinkTaskContext& context) { return std::make_unique<CdcSinkTask>(context); },
      .problems = cdc_sink_problems,
      .idle_settings = cdc_sink_idle_settings,
      .unreachable = unreachable_database,
      .translate = translate_cdc_sink,
      .description = std::move(description),
  };
}

CdcSinkTask::CdcSinkTask(SinkTaskContext& context)
    : context_(context), mistakes_{.drops_everything = context.node.has(drop_everything)} {}

Status CdcSinkTask::start(const Properties& written) {
  const Properties properties = translate_cdc_sink(trimmed_settings(written)).config;
  auto parsed = cdc_sink_definition().parse(properties);
  if (!parsed) return parsed.error();
  if (const auto problems = cdc_sink_problems(properties); !problems.empty())
    return connect_error(problems.front().message);
  properties_ = properties;
  dialect_ = cdc_sink_dialect(properties);
  config_ = std::move(parsed).value();
  constexpr int pool_attempts = 30;  // c3p0's acquireRetryAttempts, a second apart
  connection_.emplace(context_.node, context_.resolve, context_.stop,
                      JdbcConnection::Settings{.connector = context_.id.connector,
                                               .url = config_.text("connection.url"),
                                               .user = config_.text("connection.username"),
                                               .password = config_.text("connection.password"),
                                               .attempts = pool_attempts,
                                               .backoff = 1s});
  const auto client = connection_->get();
  return client ? Status() : client.error();
}

Result<CdcSinkTask::Change> CdcSinkTask::change_of(const SinkRecord& record) const {
  Change change{cdc_sink_table(properties_, record.topic), {}};
  const bool is_tombstone = record.value_schema == nullptr && record.value.is_null();
  // A tombstone has no source from which to name the table.
  if (is_tombstone && (!deletes_on_tombstone(properties_) ||
                       config_.text("table.name.format").find("${source.") != std::string::npos))
    return change;
  if (!is_tombstone &&
      (record.value_schema == nullptr || record.value_schema->type != SchemaType::structure))
    return connect_error("The value of a record must be a struct with a schema");
  const auto kind = is_tombstone ? std::string_view() : record.value_schema->name;
  if (kind.ends_with("SchemaChangeValue")) {
    return data_error(
        "Schema change records are not supported by JDBC connector. Adjust `topics` or "
        "`topics.regex` to exclude schema change topic.");
  }
  if (auto named = check_source_names(record, config_.text("table.name.format")); !named)
    return named.error();
  const Struct* row = record.value.structure();
  const Struct* gone = nullptr;
  if (row != nullptr && kind.ends_with("Envelope")) {
    if (*row->find("op") == Value("t")) {
      if (config_.flag("truncate.enabled")) change.deed = "truncate";
      return change;
    }
    gone = row->find("before")->structure();
    row = row->find("after")->structure();
  }
  if (row == nullptr && !config_.flag("delete.enabled")) return change;
  change.deed = row == nullptr ? "delete" : lower_case(config_.text("insert.mode"));
  // A table that is made for a deletion has all columns of its envelope.
  if (row != nullptr || gone != nullptr) change.others = fields_of(row != nullptr ? *row : *gone);
  const std::string& mode = config_.text("primary.key.mode");
  const std::vector<std::string> named = config_.list("primary.key.fields");
  if (mode == "record_value") {
    change.keys = change.others;
  } else if (mode == "record_key" && record.key.structure() != nullptr) {
    change.keys = fields_of(*record.key.structure());
  } else if (mode == "record_key" && record.key_schema != nullptr && named.size() == 1) {
    change.keys = {{named.front(), {record.key_schema, record.key}}};
  } else if (mode == "record_key") {
    return connect_error("Configured primary key mode 'record_key' cannot have null schema");
  }
  std::erase_if(change.keys, [&named](const FieldValue& field) {
    return !named.empty() && !contains(named, field.name);
  });
  std::erase_if(change.others, [&change](const FieldValue& field) {
    return field_named(change.keys, field.name) != nullptr;
  });
  return change;
}

Status CdcSinkTask::put(const std::vector<SinkRecord>& records) {
  if (records.empty() || mistakes_.drops_everything) return {};
  const auto client = connection_->get();
  if (!client) return client.error();
  client_ = *client;
  columns_.clear();
  run_ = {};
  for (const SinkRecord& record : records) {
    const auto change = change_of(record);
    if (!change) return change.error();
    if (change->deed.empty()) continue;
    context_.node.set_cause(record.delivered);
    if (auto prepared = prepare_table(*change); !prepared) return prepared;
    if (auto written = write(*change); !written) return written;
  }
  return commit();
}

std::string CdcSinkTask::column_sql(const std::string& name) const {
  return dialect_.has_schemas() ? dialect_.sql(name) : database::quoted_name(name);
}

std::string CdcSinkTask::table_sql(const std::string& name) const {
  if (dialect_.has_schemas()) return dialect_.sql(dialect_.parse_table(name));
  const auto [database, table] = database_and_table(name);
  return (database.empty() ? "" : column_sql(database) + ".") + column_sql(table);
}

std::string CdcSinkTask::for_each_of(const std::vector<FieldValue>& fields, std::string_view form,
                                     const std::string& table, std::string_view between) const {
  std::vector<std::string> parts;
  for (const FieldValue& field : fields) {
    std::string part(form);
    const std::string name = column_sql(field.name);
    for (auto at = part.find("{0}"); at != part.npos; at = part.find("{0}", at + name.size()))
      part.replace(at, 3, name);
    if (dialect_.has_strict_types() && !table.empty()) {
      part.pop_back();
      part += sink_placeholder_of(*field.data.schema, columns_.at(table).at(lower_case(field.name)),
                                  dialect_);
    }
    parts.push_back(std::move(part));
  }
  return joined(parts, between);
}

std::string CdcSinkTask::upsert_clause(const Change& change) const {
  if (!dialect_.upserts_on_conflict)
    return " ON DUPLICATE KEY UPDATE " +
           for_each_of(change.others.empty() ? change.keys : change.others, "{0}=VALUES({0})");
  return format(" ON CONFLICT ({}) DO {}", for_each_of(change.keys, "{0}"),
                change.others.empty()
                    ? "NOTHING"
                    : "UPDATE SET " + for_each_of(change.others, "{0}=EXCLUDED.{0}"));
}

Status CdcSinkTask::define(const std::string& table, const std::string& statement) {
  if (auto committed = commit(); !committed) return committed;
  if (auto checked = check_unquoted(statement); !checked) return checked;
  const auto done = client_->execute(statement);
  if (!done && !is_lost_ddl_race(done.error())) return write_failure(done.error());
  if (dialect_.engine->has_strict_transactions) {
    if (auto ended = done ? client_->commit() : client_->rollback(); !ended)
      return write_failure(ended.error());
  }
  if (done)
    context_.node.record(SinkTableChanged{context_.id.connector, context_.id.task,
                                          reported_table(dialect_, table), statement});
  return {};
}

Status CdcSinkTask::prepare_table(const Change& change) {
  const auto [known, is_new] = columns_.try_emplace(change.table);
  if (is_new) {
    const TableId id = dialect_.parse_table(change.table);
    const auto [database, table] =
        dialect_.has_schemas() ? std::pair(id.schema, id.table) : database_and_table(change.table);
    const auto columns = client_->columns(table, database);
    if (!columns) return write_failure(columns.error());
    for (const auto& column : *columns) {
      if (column.table == table)
        known->second.emplace(lower_case(column.name), column.type.native_name);
    }
  }
  const bool exists = !known->second.empty();
  const bool evolves = lower_case(config_.text("schema.evolution")) == "basic";
  if (!exists && !evolves) return connect_error("Could not find table: " + change.table);
  std::vector<std::string> lacking;
  for (const FieldValue& field : in_a_row(change.keys, change.others)) {
    if (!known->second.try_emplace(lower_case(field.name)).second) continue;
    const Schema& schema = *field.data.schema;
    if (exists && !schema.optional && !schema.default_value) {
      return connect_error(format(
          "Cannot ALTER table '{}' because field '{}' is not optional but has no default value",
          change.table, field.name));
    }
    const auto column =
        sink_column_of(schema, !exists && lacking.size() < change.keys.size(), dialect_);
    if (!column) return column.error();
    lacking.push_back(format("{} {}", column_sql(field.name), *column));
  }
  if (lacking.empty()) return {};
  if (!evolves)
    return connect_error(
        format("Cannot alter table {} because schema evolution is disabled", change.table));
  const std::string table = table_sql(change.table);
  if (exists)
    return define(change.table, format("ALTER TABLE {} ADD {}", table, joined(lacking, ", ADD ")));
  if (!change.keys.empty())
    lacking.push_back(format("PRIMARY KEY({})", for_each_of(change.keys, "{0}")));
  return define(change.table, format("CREATE TABLE {} ({})", table, joined(lacking)));
}

Status CdcSinkTask::write(const Change& change) {
  const std::string table = table_sql(change.table);
  const std::string where =
      change.keys.empty() ? ""
                          : " WHERE " + for_each_of(change.keys, "{0} = ?", change.table, " AND ");
  std::vector<FieldValue> values = in_a_row(change.keys, change.others);
  std::string statement =
      format("INSERT INTO {} ({}) VALUES ({})", table, for_each_of(values, "{0}"),
             for_each_of(values, "?", change.table));
  if (change.deed == "upsert") {
    statement += upsert_clause(change);
  } else if (change.deed == "update") {
    statement = format("UPDATE {} SET {}{}", table,
                       for_each_of(change.others, "{0} = ?", change.table), where);
    values = in_a_row(change.others, change.keys);
  } else if (change.deed == "delete") {
    if (change.keys.empty()) return connect_error("A deletion has none of the primary.key.fields");
    statement = format("DELETE FROM {}{}", table, where);
    values = change.keys;
  } else if (change.deed == "truncate") {
    statement = "TRUNCATE TABLE " + table;
  }
  if (statement != run_.statement) {
    if (auto committed = commit(); !committed) return committed;
    if (auto checked = check_unquoted(statement); !checked) return checked;
    run_ = {change.table, statement};
  }
  std::vector<database::Value> parameters;
  parameters.reserve(values.size());
  for (const FieldValue& field : values) parameters.push_back(sink_value_of(field.data, dialect_));
  const auto done = client_->execute(statement, std::move(parameters));
  if (!done) return write_failure(done.error());
  ++run_.records;
  if (!dialect_.rewrites_batches || change.deed != "upsert" || change.others.empty() ||
      config_.flag("use.reduction.buffer"))
    return {};
  run_.merged_keys.emplace_back();
  for (const FieldValue& field : change.keys)
    run_.merged_keys.back() += to_text(field.data.schema, field.data.value) + '\0';
  if (run_.records >= config_.integer("batch.size")) return commit();
  return {};
}

Status CdcSinkTask::check_unquoted(std::string statement) {
  if (config_.flag("quote.identifiers") || dialect_.has_schemas()) return {};
  std::erase(statement, '`');
  std::ranges::replace(statement, '?', '0');
  const auto parsed = database::parse_statement(statement);
  return parsed ? Status() : write_failure(parsed.error());
}

Status CdcSinkTask::commit() {
  const Run run = std::exchange(run_, {});
  if (run.records == 0) return {};
  if (auto checked = check_rewritten_batch(run.merged_keys); !checked)
    return write_failure(checked.error());
  if (auto committed = client_->commit(); !committed.ok()) return write_failure(committed.error());
  context_.node.record(SinkRowsWritten{context_.id.connector, context_.id.task,
                                       reported_table(dialect_, run.table), run.records,
                                       run.statement});
  return {};
}

}  // namespace logquake::connect
