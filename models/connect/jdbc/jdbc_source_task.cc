#include "models/connect/jdbc/jdbc_source_task.h"

#include <algorithm>

#include "models/connect/defects.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/jdbc/jdbc_validation.h"
#include "models/connect/probes.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr int empty_results_before_return = 3;  // C-JSO-23
constexpr std::int64_t longest_sleep_ms = 100;  // C-JSO-21

}  // namespace

Status JdbcSourceTask::start(const Properties& properties) {
  ConfigDefinition definition = jdbc_source_definition();
  definition.add(ConfigDefinition({key("tables", ConfigType::list, "")}));
  const auto parsed = definition.parse(properties);
  if (!parsed.ok()) {
    return connect_error("Couldn't start JdbcSourceTask due to configuration error: " +
                         parsed.error().message);
  }
  const ParsedConfig& config = parsed.value();
  const auto tables = config.list("tables");
  settings_.query = config.text("query");
  if (tables.empty() && settings_.query.empty()) {
    return connect_error(
        "Task is being killed because it was not assigned a table nor a query to execute. If run "
        "in table mode please "
        "make sure that the tables exist on the database. If the table does exist on the database, "
        "we recommend using "
        "the fully qualified table name.");
  }
  const std::string& url_text = config.text("connection.url");
  if (auto checked = check_jdbc_url(url_text); !checked.ok()) return checked;
  const auto url = parse_jdbc_url(url_text, driver_properties(properties));
  if (url.ok()) url_ = url.value();
  settings_.mode = source_mode(config.text("mode"));
  settings_.incrementing_column = config.text("incrementing.column.name");
  settings_.timestamp_columns = config.list("timestamp.column.name");
  std::erase(settings_.timestamp_columns, "");
  settings_.timestamp_delay =
      std::chrono::milliseconds(config.integer("timestamp.delay.interval.ms"));
  settings_.topic_prefix = config.text("topic.prefix");
  settings_.suffix = config.text("query.suffix");
  settings_.zone = database::TimeZone::named(config.text("db.timezone")).value_or(settings_.zone);
  settings_.tiny_int_is_bit = url_.tiny_int_is_bit;
  settings_.dialect = JdbcDialect::of(properties);
  settings_.numeric_mapping = lower_case(
      config.maybe("numeric.mapping")
          .value_or(config.flag("numeric.precision.mapping") ? "precision_only" : "none"));
  settings_.reads_nothing = context_.node.has(read_nothing);
  if (config.maybe("timestamp.initial")) timestamp_initial_ = config.integer("timestamp.initial");
  poll_interval_ms_ = config.integer("poll.interval.ms");
  batch_max_rows_ =
      static_cast<std::size_t>(std::max<std::int64_t>(0, config.integer("batch.max.rows")));
  max_retries_ = config.integer("query.retry.attempts");

  connection_.emplace(context_.node, context_.resolve, context_.stop,
                      JdbcConnection::Settings::from(context_.id.connector, config, properties));
  if (auto connected = connection_->get(); !connected.ok()) return connected.error();

  // No querier at all: the first poll fails (C-JSO-1).
  if (settings_.mode == SourceMode::unspecified) return {};
  for (const std::string& table : tables)
    queriers_.push_back({JdbcTableQuerier(settings_.dialect.parse_table(table), settings_)});
  if (!settings_.query.empty()) queriers_.push_back({JdbcTableQuerier({}, settings_)});
  if (auto loaded = load_offsets(); !loaded.ok()) return loaded;
  for (const Querier& querier : queriers_) {
    if (!config.flag("validate.non.null") || !settings_.query.empty()) break;
    if (auto valid = validate_non_null(querier.table.table()); !valid.ok()) return valid;
  }
  return {};
}

Status JdbcSourceTask::load_offsets() {
  if (settings_.mode == SourceMode::bulk) return {};
  std::vector<Json> partitions;  // the newer form and the older one of each table (C-JSO-53)
  for (const Querier& querier : queriers_) {
    partitions.push_back(querier.table.source_partition());
    partitions.push_back(bare_source_partition(querier.table.table()));
  }
  auto stored = context_.stored_offsets(partitions);
  if (!stored.ok()) return stored.error();
  for (std::size_t i = 0; i < queriers_.size(); ++i) {
    const Json& newer = stored.value()[2 * i];
    const Json& found = newer.is_null() ? stored.value()[2 * i + 1] : newer;
    auto offset = found.is_null() ? initial_offset() : JdbcSourceOffset::from_json(found);
    if (!offset.ok()) return offset.error();
    queriers_[i].table.begin_at(offset.value());
    if (!found.is_null()) context_.node.probe(resumed_from_stored_offset);
    SourceOffsetLoaded fact;
    fact.connector = context_.id.connector;
    fact.task = context_.id.task;
    fact.source_partition = to_json_text(partitions[2 * i]);
    fact.source_offset = to_json_text(found);
    context_.node.record(fact);
  }
  return {};
}

// C-JSO-40.
Result<JdbcSourceOffset> JdbcSourceTask::initial_offset() {
  constexpr std::int64_t of_the_database = -1;
  if (!timestamp_initial_ || !settings_.has_timestamps()) return JdbcSourceOffset{};
  if (*timestamp_initial_ != of_the_database)
    return JdbcSourceOffset{std::nullopt, *timestamp_initial_ * 1000};
  auto client = connection_->get();
  if (!client.ok()) return client.error();
  const auto now = current_time(*client.value());
  if (!now.ok()) {
    return connect_error("Error while getting initial timestamp from database: " +
                         sql_exception_text(now.error()));
  }
  return JdbcSourceOffset{std::nullopt,
                          url_.engine().has_instants ? *now : settings_.instant_of(*now)};
}

// C-JSO-38.
Status JdbcSourceTask::validate_non_null(const TableId& table) {
  if (settings_.mode == SourceMode::bulk) return {};
  auto client = connection_->get();
  if (!client.ok()) return client.error();
  auto columns = client.value()->columns(table.table, table.database());
  if (!columns.ok()) {
    return connect_error("Failed trying to validate that columns used for offsets are NOT NULL: " +
                         sql_exception_text(columns.error()));
  }
  const auto is_same = [](const std::string& one, const std::string& other) {
    return lower_case(one) == lower_case(other);
  };
  bool has_nullable_id = false;
  bool has_stamp = false;  // that is never NULL
  for (const auto& column : columns.value()) {
    if (is_same(column.name, settings_.incrementing_column)) {
      has_nullable_id = column.is_nullable;
      continue;
    }
    for (const std::string& stamp : settings_.timestamp_columns)
      has_stamp = has_stamp || (is_same(column.name, stamp) && !column.is_nullable);
  }
  if (settings_.has_incrementing() && has_nullable_id) {
    return connect_error(
        format("Cannot make incremental queries using incrementing column {} on {} because this "
               "column is nullable.",
               settings_.incrementing_column, settings_.dialect.sql(table)));
  }
  if (settings_.has_timestamps() && !has_stamp) {
    return connect_error(
        format("Cannot make incremental queries using timestamp columns {} on {} because all of "
               "these columns nullable.",
               list_text(settings_.timestamp_columns), settings_.dialect.sql(table)));
  }
  return {};
}

JdbcSourceTask::Querier& JdbcSourceTask::head() {
  return *std::min_element(
      queriers_.begin(), queriers_.end(), [](const Querier& a, const Querier& b) {
        return a.last_update != b.last_update ? a.last_update < b.last_update
                                              : a.table.table() < b.table.table();
      });
}

Result<std::vector<SourceRecord>> JdbcSourceTask::poll() {
  if (queriers_.empty()) return Error{ErrorCode::internal, "java.lang.NullPointerException"};
  if (!settings_.query.empty() && settings_.has_incrementing() &&
      settings_.incrementing_column.empty())
    return Error{ErrorCode::null_pointer, std::string(no_table_to_ask)};
  for (Querier& querier : queriers_) querier.empty_results = 0;
  while (!context_.stop.raised()) {
    Querier& querier = head();
    if (!querier.table.is_querying()) {
      const std::int64_t left = querier.last_update + poll_interval_ms_ - wall_milliseconds();
      if (left > 0) {
        context_.stop.sleep(std::chrono::milliseconds(std::min(left, longest_sleep_ms)));
        continue;
      }
    }
    auto client = connection_->get();
    if (!client.ok()) {
      requeue(querier, true);
      stop();
      return client.error();
    }
    client_ = client.value();
    if (!querier.table.is_querying()) {
      auto started = querier.table.start_query(*client_);
      if (!started.ok()) return fail_query(querier, started.error());
      started->connector = context_.id.connector;
      started->task = context_.id.task;
      context_.node.record(started.value());
    }
    querier.table.pass_boundary();
    std::vector<SourceRecord> records;
    while (records.size() < batch_max_rows_ && querier.table.has_row()) {
      auto record = querier.table.take_record();
      if (!record.ok()) {
        requeue(querier, true);
        stop();
        return record.error();
      }
      records.push_back(std::move(record).value());
    }
    querier.attempted_retries = 0;
    // The end is only known by asking for a row beyond it (C-JSO-22).
    if (records.size() < batch_max_rows_) requeue(querier, false);
    if (!records.empty()) return records;
    ++querier.empty_results;
    const bool all_empty = std::all_of(queriers_.begin(), queriers_.end(), [](const Querier& each) {
      return each.empty_results >= empty_results_before_return;
    });
    if (all_empty) return records;
  }
  stop();
  return std::vector<SourceRecord>{};
}

void JdbcSourceTask::requeue(Querier& querier, bool reset_offset) {
  if (client_ != nullptr && connection_->is_open() && client_->is_open()) {
    const auto ended =
        client_->commit();  // ends the read transaction (C-JSO-24); a failure is only logged
    static_cast<void>(ended.ok());
  }
  client_ = nullptr;
  querier.table.end_query(reset_offset);
  querier.last_update = wall_milliseconds();
}

// C-JSO-25.
Result<std::vector<SourceRecord>> JdbcSourceTask::fail_query(Querier& querier,
                                                             const database::SqlError& error) {
  requeue(querier, true);
  context_.node.probe(query_reset);
  if (is_non_transient(error, url_, context_.driver)) {
    stop();
    return connect_error(sql_exception_text(error));
  }
  if (max_retries_ > 0 && querier.attempted_retries >= max_retries_) {
    stop();
    return connect_error("Failed to Query table after retries: " + sql_exception_text(error));
  }
  ++querier.attempted_retries;
  QueryRetried fact;
  fact.connector = context_.id.connector;
  fact.task = context_.id.task;
  fact.table = settings_.query.empty() ? settings_.dialect.full_name(querier.table.table()) : "";
  fact.reason = sql_exception_text(error);
  context_.node.record(fact);
  return std::vector<SourceRecord>{};
}

void JdbcSourceTask::stop() {
  client_ = nullptr;
  if (connection_) connection_->close();
}

}  // namespace logquake::connect
