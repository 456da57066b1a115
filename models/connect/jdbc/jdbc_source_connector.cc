#include "models/connect/jdbc/jdbc_source_connector.h"

#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/jdbc/jdbc_validation.h"
#include "models/database/values/schema.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// Those of the kinds that `table.types` lists.
database::SqlResult<std::vector<std::string>> names_in(database::DatabaseClient& client,
                                                       const std::string& database,
                                                       const std::string& kinds) {
  const auto types = split_list(kinds.empty() ? "TABLE" : upper_case(kinds));
  database::SqlResult<std::vector<std::string>> names = std::vector<std::string>();
  if (contains(types, "TABLE")) names = client.tables(database);
  if (!names || !contains(types, "VIEW")) return names;
  const auto views = client.execute(
      client.engine().has_schemas
          ? "SELECT table_schema || '.' || table_name FROM information_schema.tables WHERE "
            "table_type = 'VIEW'"
          : format("SHOW FULL TABLES{} WHERE Table_type = 'VIEW'",
                   database.empty() ? "" : " IN " + database::quoted_name(database)));
  if (!views) return views.error();
  for (const database::Row& row : views->rows) names->push_back(to_string(row.front()));
  return names;
}

}  // namespace

JdbcSourceConnector::JdbcSourceConnector(ConnectorContext& context)
    : context_(context),
      stop_monitor_(context.node),
      changed_(context.node, "a connector's list of tables") {}

Status JdbcSourceConnector::start(const Properties& properties) {
  const auto parsed = jdbc_source_definition().parse(properties);
  if (!parsed.ok()) {
    return Error{
        ErrorCode::connect,
        "Couldn't start JdbcSourceConnector due to configuration error: " + parsed.error().message};
  }
  const ParsedConfig& config = parsed.value();
  properties_ = properties;
  const std::string& url_text = config.text("connection.url");
  // No dialect is found (C-JSO-3).
  if (auto checked = check_jdbc_url(url_text); !checked.ok()) return checked;
  const auto url = parse_jdbc_url(url_text, driver_properties(properties));
  // A catalog is a database.
  database_ = config.maybe("catalog.pattern").value_or(url.ok() ? url->database : "");
  whitelist_ = config.list("table.whitelist");
  blacklist_ = config.list("table.blacklist");
  table_poll_interval_ = std::chrono::milliseconds(config.integer("table.poll.interval.ms"));
  startup_limit_ =
      std::chrono::milliseconds(config.integer("table.monitoring.startup.polling.limit.ms"));
  auto settings = JdbcConnection::Settings::from(context_.name, config, properties);
  settings.autocommit = true;  // the connector's own connection keeps the driver's default
  connection_.emplace(context_.node, context_.resolve, context_.stop, std::move(settings));
  if (auto connected = connection_->get(); !connected.ok()) return connected.error();
  if (!whitelist_.empty() && !blacklist_.empty()) {
    return Error{ErrorCode::connect, "table.whitelist and table.blacklist are exclusive."};
  }
  has_query_ = !config.text("query").empty();
  if (has_query_ && !(whitelist_.empty() && blacklist_.empty()))
    return connect_error(std::string(query_beside_tables));
  if (has_query_) return {};
  monitor_runs_ = true;
  context_.node.spawn("table monitor of " + context_.name, [this] { monitor_tables(); });
  return {};
}

void JdbcSourceConnector::monitor_tables() {
  while (!stop_monitor_.raised()) {
    const auto changed = update_tables();
    if (!changed.ok()) {
      context_.raise_error(
          {ErrorCode::connect,
           "Encountered an unrecoverable error while reading tables from the database: " +
               to_string(changed.error())});
      break;
    }
    if (changed.value()) context_.request_task_reconfiguration();
    if (!stop_monitor_.sleep(table_poll_interval_)) break;
  }
  monitor_runs_ = false;
  changed_.notify_all();
}

Result<bool> JdbcSourceConnector::update_tables() {
  auto client = connection_->get();
  if (!client.ok()) return client.error();
  const auto dialect = JdbcDialect::of(properties_);
  std::vector<std::string> databases = {dialect.has_schemas() ? "" : database_};
  std::vector<TableId> listed;
  if (context_.driver.all_databases && !dialect.has_schemas() &&
      !properties_.contains("catalog.pattern")) {
    auto all = client.value()->databases();
    if (!all.ok()) {
      connection_->close();  // the list stays as it was (C-JSO-10)
      return false;
    }
    databases = std::move(all).value();
  }
  for (const std::string& database : databases) {
    auto names = names_in(*client.value(), database, setting_in(properties_, "table.types"));
    if (!names.ok()) {
      connection_->close();
      return false;
    }
    if (dialect.has_schemas()) {
      listed = postgres_table_ids(*names, properties_);
    } else {
      for (std::string& name : *names) listed.push_back({database, "", std::move(name)});
    }
  }
  auto filtered = filter_tables(listed, whitelist_, blacklist_);
  const bool changed = !tables_ || *tables_ != filtered;
  tables_ = std::move(filtered);
  changed_.notify_all();
  if (changed) {
    TablesListed fact;
    fact.connector = context_.name;
    for (const TableId& id : *tables_) fact.tables.push_back(dialect.full_name(id));
    context_.node.record(fact);
  }
  return changed;
}

Result<std::vector<Properties>> JdbcSourceConnector::task_configs(int max_tasks) {
  if (has_query_) {  // C-JSO-11
    Properties only = properties_;
    only["tables"] = "";
    return std::vector{only};
  }
  changed_.wait_until([this] { return tables_.has_value() || !monitor_runs_; }, startup_limit_);
  std::vector<Properties> configs;
  if (!tables_) return configs;  // C-JSO-12
  if (auto unique = refuse_duplicate_names(*tables_, !whitelist_.empty(), !blacklist_.empty());
      !unique.ok()) {
    const Error failure{
        ErrorCode::connect,
        "Encountered an unrecoverable error while reading tables from the database: " +
            to_string(unique.error())};
    context_.raise_error(failure);
    stop_monitor_.raise();
    return failure;
  }
  if (tables_->empty()) {  // C-JSO-7
    configs.push_back(properties_);
    configs.back()["tables"] = "[]";
    return configs;
  }
  for (const auto& group : group_tables(*tables_, static_cast<std::size_t>(max_tasks))) {
    configs.push_back(properties_);
    configs.back()["tables"] = tables_text(group, JdbcDialect::of(properties_));
  }
  return configs;
}

void JdbcSourceConnector::stop() {
  stop_monitor_.raise();
  changed_.wait_until([this] { return !monitor_runs_; });
  if (connection_) connection_->close();
}

}  // namespace logquake::connect
