#include "scenarios/platform/validate/kafka_rehearsal.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/document/suggestion.h"
#include "harness/document/table_reader.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/jdbc/jdbc_source_query.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/plugins/unmodelled.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/planned_sinks.h"
#include "scenarios/connect/validate/topic_forecast.h"
#include "scenarios/connect/workloads/curl.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/database/validate/load_rehearsal.h"
#include "scenarios/kafka/validate/cluster_rehearsal.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

const std::vector<Value>& tables_of(const Value& document, std::string_view key) {
  static const std::vector<Value> none;
  const auto* list = document.find(key);
  return list != nullptr && list->is(Value::Kind::list) ? list->elements() : none;
}

/// Whether a text that the document names could not be read: without it nobody can tell the rest.
bool lacks_a_text(const Value& value) {
  const auto lacks = [](const auto& each) { return lacks_a_text(each); };
  return (value.text_source != nullptr && value.text_source->is_missing) ||
         std::any_of(value.elements().begin(), value.elements().end(), lacks) ||
         std::any_of(value.entries().begin(), value.entries().end(),
                     [&](const auto& entry) { return lacks(entry.value); });
}

std::string text_of(const Value& table, std::string_view key) {
  const auto* value = table.find(key);
  return value != nullptr && value->is(Value::Kind::text) ? value->text() : std::string();
}

bool is_on(const PlacedConnector& connector, const std::string& key) {
  return boolean_value(connector.value(key)).value_or(false);
}

/// Whether a sink does what "auto.create" or "auto.evolve" asks for.
bool may_define(const PlacedConnector& sink, const std::string& key) {
  return sink.is_cdc_sink() ? lower_case(sink.value("schema.evolution")) == "basic"
                            : is_on(sink, key);
}

class Rehearsal {
 public:
  Rehearsal(const KafkaPlan& plan, const Value& document, DatabaseTrial& databases,
            Problems& problems)
      : plan_(plan), document_(document), problems_(problems), databases_(databases) {
    for (const auto& server : plan.cluster.databases) {
      for (const auto& database : server.databases) names_.push_back(database.name);
    }
    std::size_t at = 0;
    for (const auto& table : tables_of(document, "connector")) {
      const auto* json = table.find("json");
      const auto path = format("connector.{}.json", at++);
      if (json == nullptr || !json->is(Value::Kind::text)) continue;
      auto connector = read_connector(placed(*json), text_of(table, "name"), path);
      if (connector.config.contains("connector.class")) connectors_.push_back(std::move(connector));
    }
    match_topics(connectors_, topics_beside_sources(plan), databases);
  }

  void run() {
    const auto is_made_by_a_sink = [this](const std::string& database, auto missing) {
      const auto* key =
          missing == database::SqlErrorCode::table_missing ? "auto.create" : "auto.evolve";
      return std::any_of(connectors_.begin(), connectors_.end(), [&](const auto& connector) {
        return !connector.is_source() && connector.database() == database &&
               may_define(connector, key);
      });
    };
    rehearse_loads(plan_, document_, databases_, is_made_by_a_sink, problems_);
    try_commands();
    // Its refusal is reported; the topics and tables that it would bring would only add errors.
    if (std::ranges::any_of(connectors_, [](const auto& each) {
          return connect::unmodelled_system(each.config).has_value();
        }))
      return;
    try_connector_names();
    for (const auto& connector : connectors_) try_connector(connector);
    try_clients();
    rehearse_topics(plan_, document_, problems_);
    try_compared_views();
    try_routes();
    const TopicForecast forecast(plan_, connectors_, databases_);
    try_topics(forecast);
    std::size_t at = 0;
    for (const auto& step : tables_of(document_, "fault"))
      try_names(forecast, step, format("fault.{}", at++));
    if (const auto* healing = document_.find("healing"); healing != nullptr)
      try_names(forecast, *healing, "healing");
  }

 private:
  // ---- connectors ----

  void try_connector_names() {
    std::set<std::string> names;
    for (const auto& connector : connectors_) {
      if (!connector.name.empty() && !names.insert(connector.name).second)
        connector.fail(problems_, "name", format("Connector {} already exists", connector.name));
    }
  }

  void try_connector(const PlacedConnector& connector) {
    try_login(connector);
    try_worker_headers(connector);
    const auto database = connector.database();
    // A log-based connector's lists are patterns, and may mean what is made later.
    if (database.empty() || databases_.is_broken(database) || connector.is_log_based()) return;
    if (!databases_.has_database(database)) {
      connector.fail(
          problems_, "connection.url",
          format("there is no [[database]] \"{}\"{}", database, suggestion(database, names_)));
    } else if (connector.is_source()) {
      try_source(connector, database);
    } else {
      try_sink(connector);
    }
  }

  void try_worker_headers(const PlacedConnector& connector) {
    if (!connector.is_source() || connector.config.contains("header.converter")) return;
    auto config = connector.config;
    config["header.converter"] =
        read_properties(plan_.cluster.connect_properties).values()["header.converter"];
    if (const auto problem = connect::unmodelled_headers(config))
      connector.fail(problems_, "transforms", problem->message + ", the worker's header.converter");
  }

  void try_commands() {
    std::size_t at = 0;
    for (const auto& table : tables_of(document_, "workload")) {
      const auto path = format("workload.{}.run", at++);
      if (!text_of(table, "run").empty()) try_posts(placed(*table.find("run")), path);
    }
    for (const auto& step : tables_of(document_, "fault")) {
      const auto* invoke = step.find("invoke");
      if (invoke != nullptr && text_of(*invoke, "action") == run_command_action &&
          !text_of(*invoke, "argument").empty())
        try_posts(placed(*invoke->find("argument")), "fault.invoke.argument");
    }
  }

  // A command may post an invalid connector on purpose. But a valid one that is not modelled would
  // be refused only here, and the run would pass without it.
  void try_posts(const PlacedText& text, const std::string& path) {
    for (const auto& command : kafka::tools::read_commands(text.text).commands) {
      if (command.tool != "curl") continue;
      const auto call = read_curl(command);
      if (call.problem || !call.request.path.starts_with("/connectors")) continue;
      const auto config =
          read_connector({.text = call.request.body, .place = {}}, "posted", {}).config;
      std::vector<connect::ConfigProblem> found;
      if (const auto other = connect::unmodelled_system(config)) {
        found.push_back(*other);
      } else if (const auto plugin = connect::plugin_of(config)) {
        found = connect::validate_connector(*plugin, config, {});
      }
      for (const auto& problem : found) {
        if (problem.is_limit)
          text.add_problem(problems_, command.offset,
                           format("{}: {}: {}", path, problem.key, problem.message));
      }
    }
  }

  void try_login(const PlacedConnector& connector) {
    const auto login = connector.login();
    if (!login) return;
    const auto where = Cluster(plan_.cluster).resolve_database(login->host_and_port);
    if (!where) return;
    const auto refusal = refusal_of(*where, login->user, login->password);
    const bool has_key = connector.config.contains("connection.password");
    const auto* key = connector.is_log_based() ? "database.password"
                      : has_key                ? "connection.password"
                                               : "connection.url";
    if (!refusal.empty()) connector.fail(problems_, key, refusal);
  }

  void try_clients() {
    std::size_t at = 0;
    std::size_t number = 0;
    for (const auto& table : tables_of(document_, "workload")) {
      const auto path = format("workload.{}", at++);
      if (text_of(table, "type") != "sql" || number == plan_.sql.size()) continue;
      const auto& client = plan_.sql[number++].connection;
      const auto refusal = refusal_of(client.address, client.user, client.password);
      const auto* password = table.find("password");
      if (refusal.empty()) continue;
      problems_.add(password == nullptr ? table.place : password->place,
                    format("{}.password: {}", path, refusal));
    }
  }

  // Nothing, or what the server answers.
  std::string refusal_of(const sim::Address& where, const std::string& user,
                         const std::string& password) const {
    const auto is_meant = [&](const auto& account) {
      return account.user == user && account.password == password;
    };
    for (const auto& server : plan_.cluster.databases) {
      const auto made = databases_.accounts(server.node);
      if (server.node != where.host || is_meant(server) ||
          std::any_of(server.accounts.begin(), server.accounts.end(), is_meant) ||
          std::any_of(made.begin(), made.end(), is_meant))
        continue;
      return format("Access denied for user '{}' (using password: {}); {}", user,
                    password.empty() ? "NO" : "YES",
                    user.empty() ? std::string("expected a user's name")
                                 : format("{} has another password for this user", server.node));
    }
    return {};
  }

  void try_source(const PlacedConnector& connector, const std::string& database) {
    if (!connector.value("query").empty()) return try_query(connector, database);
    const auto mode = connector.value("mode");
    const auto tables = connector.tables_read(databases_);
    if (mode.starts_with("timestamp") && connector.value("timestamp.column.name").empty())
      connector.fail(problems_, "mode", "expected timestamp.column.name beside it, found nothing");
    for (const auto& table : tables) {
      if (mode.ends_with("incrementing")) try_column(connector, table, "incrementing.column.name");
      if (mode.starts_with("timestamp")) try_column(connector, table, "timestamp.column.name");
    }
    for (const auto& name : list_value(connector.value("table.whitelist"))) {
      auto alone = connector;
      alone.config["table.whitelist"] = name;
      if (!alone.tables_read(databases_).empty()) continue;
      connector.fail(problems_, "table.whitelist",
                     format("there is no table \"{}\" in {}{}", name, database,
                            suggestion(name, databases_.tables(database))));
    }
  }

  // The connector writes its own WHERE behind the query, whatever that ends with (C-JSO-34).
  void try_query(const PlacedConnector& connector, const std::string& database) {
    const auto mode = connector.value("mode");
    connect::QueryBounds bounds;
    if (mode.starts_with("timestamp"))
      bounds.timestamps = list_value(connector.value("timestamp.column.name"));
    if (mode.ends_with("incrementing"))
      bounds.incrementing = connector.value("incrementing.column.name");
    const auto refusal = [&](const std::string& text) {
      return databases_.run({database, {text}}).front().error;
    };
    auto bounded = connect::own_query_text({}, bounds, {});
    std::ranges::replace(bounded, '?', '0');
    if (const auto alone = refusal(connector.value("query")); !alone) {
      connector.fail(problems_, "query", to_string(alone.error()));
    } else if (const auto asked = refusal(connector.value("query") + bounded); !asked) {
      connector.fail(problems_, "query",
                     format("{}; the connector writes its own WHERE behind the query, so write "
                            "SELECT * FROM (your query) AS t",
                            to_string(asked.error())));
    }
  }

  // Of several names a table needs one only, which may not be NULL.
  void try_column(const PlacedConnector& connector, const std::string& table,
                  const std::string& key) {
    const auto wanted = list_value(connector.value(key));
    const auto database = connector.database();
    const auto columns = databases_.columns(database, table);
    const auto is_there = [&columns](const std::string& name) {
      return std::any_of(columns.begin(), columns.end(), [&name](const auto& column) {
        return lower_case(column) == lower_case(name);
      });
    };
    if (wanted.empty()) return;
    if (std::none_of(wanted.begin(), wanted.end(), is_there)) {
      connector.fail(problems_, key,
                     format("the table {}.{} has no column \"{}\"{}", database, table,
                            wanted.front(), suggestion(wanted.front(), columns)));
      return;
    }
    const auto is_sound = [&](const std::string& name) {
      return is_there(name) && !databases_.is_nullable(database, table, name);
    };
    if (boolean_value(connector.value("validate.non.null")) == false ||
        std::any_of(wanted.begin(), wanted.end(), is_sound))
      return;
    connector.fail(problems_, key,
                   format("the column {} of {}.{} may be NULL, so the task refuses it; make it NOT "
                          "NULL, or write \"validate.non.null\": \"false\"",
                          wanted.front(), database, table));
  }

  void try_sink(const PlacedConnector& connector) {
    try_dead_letters(connector);
    const auto settle = parse_duration(text_of(document_, "settle"));
    if (!connector.value("topics.regex").empty() && settle && *settle <= plan_.topic_discovery) {
      connector.tell(problems_, "topics.regex",
                     format("a new topic is found only after metadata.max.age.ms, up to {} later: "
                            "`settle` has to be longer than that",
                            to_text(plan_.topic_discovery)));
    }
    for (const auto& [topic, table] : connector.tables_written()) {
      if (table.empty()) continue;
      const auto dot = table.find('.');
      const auto database = table.substr(0, dot);
      const auto name = table.substr(dot + 1);
      if (databases_.has_table(database, name)) {
        if (!may_define(connector, "auto.evolve") && connector.value("fields.whitelist").empty() &&
            connector.value("transforms").empty())
          try_columns(connector, topic, table, databases_.columns(database, name));
      } else if (databases_.is_view(table)) {
        if (connector.is_cdc_sink() ||
            lower_case(connector.value("table.types")).find("view") != std::string::npos)
          continue;
        connector.fail(problems_, "topics",
                       format("rows of \"{}\" go to {}, which is a view, and the sink looks for "
                              "tables only; write \"table.types\": \"VIEW\"",
                              topic, table));
      } else if (!may_define(connector, "auto.create")) {
        connector.fail(problems_, "topics",
                       format("rows of \"{}\" go to the table {}, which does not exist; write "
                              "{}, or make it in the database's sql",
                              topic, table,
                              connector.is_cdc_sink() ? R"("schema.evolution": "basic")"
                                                      : R"("auto.create": "true")"));
      }
    }
  }

  void try_dead_letters(const PlacedConnector& sink) {
    const std::string name = "errors.deadletterqueue.topic.name";
    const std::string factor = "errors.deadletterqueue.topic.replication.factor";
    const auto topic = sink.value(name);
    const auto replicas = number_value<int>(sink.value(factor)).value_or(3);
    if (topic.empty() || replicas <= plan_.cluster.brokers ||
        topics_beside_sources(plan_).contains(topic))
      return;
    sink.tell(problems_, name,
              format("the task will fail: the topic is to have {} replicas, and there {}; write "
                     "\"{}\": \"{}\"",
                     replicas,
                     plan_.cluster.brokers == 1 ? std::string("is one broker")
                                                : format("are {} brokers", plan_.cluster.brokers),
                     factor, plan_.cluster.brokers));
  }

  // A sink refuses records with fields that its table lacks.
  void try_columns(const PlacedConnector& sink, const std::string& topic, const std::string& table,
                   const std::vector<std::string>& found) {
    std::set<std::string> there;
    for (const auto& column : found) there.insert(lower_case(column));
    for (const auto& source : connectors_) {
      if (!source.is_source() || !source.value("transforms").empty()) continue;
      for (const auto& from : source.tables_read(databases_)) {
        if (source.value("topic.prefix") + from != topic) continue;
        for (const auto& column : databases_.columns(source.database(), from)) {
          if (there.contains(lower_case(column))) continue;
          sink.fail(problems_, "topics",
                    format("the table {} lacks the column \"{}\" of {}.{}; add it, or write "
                           "\"auto.evolve\": \"true\"",
                           table, column, source.database(), from));
        }
      }
    }
  }

  // ---- promises about tables ----

  void try_routes() {
    std::vector<std::string> read;
    std::vector<std::string> written;
    for (const auto& connector : connectors_) {
      const auto database = connector.database();
      if (!connector.is_source()) {
        for (const auto& [topic, table] : connector.tables_written()) written.push_back(table);
        continue;
      }
      if (database.empty() || !connector.value("query").empty()) return;  // it may read anything
      for (const auto& table : connector.tables_read(databases_))
        read.push_back(format("{}.{}", database, table));
    }
    std::size_t at = 0;
    for (const auto& table : tables_of(document_, "expect")) {
      const auto path = format("expect.{}", at++);
      if (text_of(table, "checker") != "rows-converge") continue;
      try_end(table, path, "from", read, "no source connector reads");
      if (!has_unknown_tables()) try_end(table, path, "to", written, "no sink connector writes to");
    }
  }

  /// Facts are about the rows of tables, so a checker would see nothing in a view.
  void try_compared_views() {
    std::size_t at = 0;
    for (const auto& table : tables_of(document_, "expect")) {
      const auto path = format("expect.{}", at++);
      for (const char* key : {"from", "to", "table"}) {
        if (!databases_.is_view(text_of(table, key))) continue;
        problems_.add(table.find(key)->place,
                      format("{}.{}: expected a table, found the view {}, whose rows are not "
                             "compared; `run-sql` shows them",
                             path, key, text_of(table, key)));
      }
    }
  }

  void try_end(const Value& table, const std::string& path, std::string_view key,
               const std::vector<std::string>& known, std::string_view complaint) {
    const auto* value = table.find(key);
    if (value == nullptr || !value->is(Value::Kind::text) || known.empty()) return;
    if (std::find(known.begin(), known.end(), value->text()) != known.end()) return;
    problems_.add(value->place, format("{}.{}: {} \"{}\"{}", path, key, complaint, value->text(),
                                       suggestion(value->text(), known)));
  }

  bool has_unknown_tables() const {
    return std::any_of(connectors_.begin(), connectors_.end(), [](const auto& connector) {
      const auto tables = connector.tables_written();
      return std::ranges::any_of(tables, [](const auto& entry) { return entry.second.empty(); });
    });
  }

  // ---- topics ----

  void try_topics(const TopicForecast& forecast) {
    if (!forecast.is_complete()) return;
    for (const auto& connector : connectors_) {
      if (connector.is_source()) continue;
      if (!connector.value("topics.regex").empty() && connector.matched_topics.empty()) {
        connector.fail(problems_, "topics.regex",
                       format("matches no topic as a whole; there will be {}",
                              forecast.names().empty() ? "none" : quoted_list(forecast.names())));
      }
      for (const auto& topic : list_value(connector.value("topics"))) {
        if (const auto trouble = forecast.trouble_with_reading(topic); !trouble.empty())
          connector.fail(problems_, "topics", trouble);
      }
    }
    std::size_t at = 0;
    for (const auto& table : tables_of(document_, "workload")) {
      const auto path = format("workload.{}", at++);
      const auto type = text_of(table, "type");
      if (const auto* topic = table.find("topic"); type == "produce" && topic != nullptr) {
        if (const auto remark = forecast.remark_on_writing(topic->text()); !remark.empty())
          problems_.notice(topic->place, format("{}.topic: {}", path, remark));
      }
      if (const auto* topics = table.find("topics"); type == "consume" && topics != nullptr)
        try_read(forecast, *topics, path);
    }
  }

  void try_read(const TopicForecast& forecast, const Value& topics, const std::string& path) {
    for (const auto& element : topics.elements()) try_read(forecast, element, path);
    for (const auto& topic : list_value(topics.text())) {
      if (const auto trouble = forecast.trouble_with_reading(topic); !trouble.empty())
        problems_.add(topics.place, format("{}.topics: {}", path, trouble));
    }
  }

  // ---- faults ----

  // Partitions that a step names, however deep: in a role, or in what a fact must say.
  void try_names(const TopicForecast& forecast, const Value& value, const std::string& path) {
    for (const auto& element : value.elements()) try_names(forecast, element, path);
    constexpr std::string_view role = "leader-of:";
    if (value.is(Value::Kind::text) && value.text().starts_with(role))
      try_partition(forecast, value, value.text().substr(role.size()), path);
    for (const auto& entry : value.entries()) {
      const auto here = format("{}.{}", path, entry.key);
      if (entry.key == "partition" && path.ends_with(".where") && entry.value.is(Value::Kind::text))
        try_partition(forecast, entry.value, entry.value.text(), here);
      if (entry.key == "invoke") {
        try_deed(entry.value, here);
      } else {
        try_names(forecast, entry.value, here);
      }
    }
  }

  void try_partition(const TopicForecast& forecast, const Value& value,
                     const std::string& partition, const std::string& path) {
    if (const auto trouble = forecast.trouble_with_partition(partition); !trouble.empty())
      problems_.add(value.place, format("{}: {}", path, trouble));
  }

  void try_deed(const Value& invoke, const std::string& path) {
    const auto action = text_of(invoke, "action");
    const auto argument = text_of(invoke, "argument");
    const auto fail = [&](const std::string& message) {
      const auto* value = invoke.find("argument");
      problems_.add(value == nullptr ? invoke.place : value->place,
                    format("{}.argument: {}", path, message));
    };
    if (action == "restart-connector") {
      const auto& names = plan_.operations.names;
      if (std::find(names.begin(), names.end(), argument) == names.end())
        fail(format("no connector is called \"{}\"{}", argument, suggestion(argument, names)));
    } else if (action == run_sql_action) {
      if (const auto server = server_for_sql(plan_, argument); !server)
        fail(server.error().message);
    } else if (action == reconfigure_broker_action) {
      if (const auto fits = Cluster(plan_.cluster).try_reconfiguration(argument); !fits)
        fail(fits.error().message);
    } else if (action == "drop-table") {
      const auto database = argument.substr(0, argument.find('.'));
      if (!databases_.has_database(database) || database.size() + 1 >= argument.size())
        fail(format("expected DATABASE.TABLE of this scenario, found \"{}\"", argument));
    } else if (const auto order = read_order(argument)) {
      if (const auto slip = slip_in(action, *order)) fail(*slip);
    }
  }

  const KafkaPlan& plan_;
  const Value& document_;
  Problems& problems_;
  DatabaseTrial& databases_;
  std::vector<std::string> names_;  // of the databases
  std::vector<PlacedConnector> connectors_;
};

}  // namespace

void rehearse(const KafkaPlan& plan, const Value& document, DatabaseTrial& databases,
              Problems& problems) {
  if (!lacks_a_text(document)) Rehearsal(plan, document, databases, problems).run();
}

}  // namespace logquake::scenario
