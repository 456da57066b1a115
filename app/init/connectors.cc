#include "app/init/connectors.h"

#include <algorithm>
#include <map>

#include "app/init/connector_doubts.h"
#include "app/init/connector_search.h"
#include "app/init/database.h"
#include "app/init/row_changes.h"
#include "app/init/server_sites.h"
#include "harness/document/patterns.h"
#include "importers/deployment/mysql_image.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/generic_sink/generic_sink.h"
#include "scenarios/connect/plan/pipeline.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;

struct CapturedTable {
  TableName name;
  std::string topic;  // empty: it depends on the row
  const FoundConnector* source;
  std::string host;
  OutboxRoute route{};
};

/// "?a=1&b=2", without the credentials.
std::string url_parameters_of(const PlacedConnector& connector) {
  std::string parameters;
  for (const auto& parameter :
       config::all_matches(connector.value("connection.url"), "[?&]([^&]+)"))
    parameters += (parameters.empty() ? "?" : "&") +
                  (has_match(parameter.groups[1], "^user=")         ? "user=sink"
                   : has_match(parameter.groups[1], "(?i)password") ? "password="
                                                                    : parameter.groups[1]);
  return parameters;
}

class PipelineDraft {
 public:
  PipelineDraft(const Project& project, std::vector<std::string> consumed, Draft& draft)
      : project_(project),
        draft_(draft),
        sites_(project),
        connectors_(find_connectors(project, draft)),
        consumed_(std::move(consumed)) {
    for (const auto& connector : connectors_) {
      for (const auto& topic : list_value(connector.parsed.value("topics")))
        consumed_.insert(consumed_.begin(), topic);
    }
  }

  ConnectorTopics add(const DraftedCluster& cluster) {
    for (auto& connector : connectors_) {
      feed_by_application(connector);
      if (connector.parsed.login())
        connector.parsed.is_source() ? prepare_source(connector) : prepare_sink(connector);
    }
    for (const auto& host : sites_.main_hosts()) {
      if (servers_.contains(host)) continue;
      const auto line = format("service {}: no simulated connector uses this database", host);
      draft_.skipped(line);
      draft_.may_retract({ServiceGap::Kind::unused_database, host}, line);
    }
    if (connectors_.empty()) return {};
    for (const auto& host : order_) servers_.at(host)->finish();
    add_workers(project_, cluster, draft_);
    for (auto& connector : connectors_) assume_replicated_topics(connector.table, cluster, draft_);
    add_debezium_version(project_, connectors_, draft_);
    for (auto& connector : connectors_) add_connector(connector);
    if (!cluster.creates_topics) add_topics();
    return add_workloads();
  }

 private:
  std::string host_of(const FoundConnector& connector) { return sites_.of(connector.parsed).host; }

  /// The hosts that have a database of this name, in the scenario's order.
  std::vector<std::string> hosts_with(const std::string& database) const {
    auto hosts = order_;
    std::erase_if(hosts, [&](const auto& host) {
      return !contains(servers_.at(host)->databases(), database);
    });
    return hosts;
  }

  DraftedServer& server_for(const FoundConnector& connector, const std::string& database,
                            bool runs_scripts = true) {
    auto site = sites_.of(connector.parsed);
    site.named_at = connector.place_of(connector.parsed.description().host_setting);
    const auto host = config::captured(connector.parsed.login()->host_and_port, "^([^:]*)");
    site.is_proven = site.service != nullptr &&
                     (contains(site.service->hosts, host) ||
                      has_match(host, R"(^(localhost|127\.0\.0\.1|host\.docker\.internal)$)"));
    const auto& engine = connector.parsed.engine();
    auto& server = servers_[site.host];
    if (server == nullptr) {
      order_.push_back(site.host);
      server = draft_server(engine, project_, draft_, site, database, runs_scripts);
    }
    server->create_database(database);
    if (!engine.has_schemas) {
      for (const auto& name : server->databases()) hosts_.try_emplace(name, site.host);
    }
    return *server;
  }

  std::string default_database(const FoundConnector& source) {
    const auto* service = sites_.of(source.parsed).service;
    if (service != nullptr && !default_database_of(*service).empty())
      return default_database_of(*service);
    constexpr auto use = R"((?im)^\s*(?:USE|CREATE DATABASE(?: IF NOT EXISTS)?)\s+`?(\w+))";
    const auto scripts = project_.find(R"(\.sql$)", use);
    return scripts.empty() ? "app" : config::captured(scripts.front()->text.text, use);
  }

  /// A name for an invented table. A router may turn its topic into one that a sink reads.
  std::string table_for_sinks(const PlacedConnector& source, const TableName& any) const {
    const auto capture = connect::CdcSettings::of(source.config);
    for (const auto& sink : connectors_) {
      for (const auto& topic : list_value(sink.parsed.value("topics"))) {
        const auto table = any.table + config::captured(topic, R"((\w+)$)");
        if (source.is_log_based() && capture &&
            source.routed(capture->topic_of(any.database, table)) == topic)
          return table;
      }
    }
    return any.table + "items";
  }

  void prepare_source(const FoundConnector& connector) {
    const auto& source = connector.parsed;
    const auto capture = connect::CdcSettings::of(source.config);
    const auto& engine = source.engine();
    for (auto named : tables_named_by(source, project_)) {
      if (named.database.empty()) named.database = default_database(connector);
      auto& server = server_for(connector, named.database);
      const bool is_any = named.table.empty() || named.table.ends_with('.');
      if (source.value("table.exclude.list") == ".*") continue;  // it reads only logical messages
      if (!server.find_table(named.database, named.table, false))
        server.invent_table(named.database, is_any ? table_for_sinks(source, named) : named.table,
                            guessed_columns(connectors_, engine));
      auto tables = server.tables_of(named.database);
      const bool is_filtered = engine.has_schemas && source.value("query").empty();
      if (is_filtered)
        tables = source.description().selected_tables(source.config, named.database, tables);
      for (const auto& table : tables) {
        if (!is_any && !is_filtered && table != named.table) continue;
        if (source.is_log_based() && (!capture->captures(named.database, table) ||
                                      capture->signal_table == named.database + "." + table))
          continue;
        if (std::ranges::any_of(captured_, [&](const auto& each) {
              return each.source == &connector && each.name.database == named.database &&
                     each.name.table == table;
            }))
          continue;
        const auto topic = source.is_log_based()
                               ? source.routed(capture->topic_of(named.database, table))
                               : source.topic_of(source.value("query").empty() ? table : "");
        captured_.push_back(
            {{named.database, table}, topic.value_or(""), &connector, host_of(connector)});
        if (!topic && engine.has_wal) route_outbox(captured_.back());
      }
    }
    if (source.is_log_based() && capture)
      servers_.at(host_of(connector))->prepare_capture(*capture);
  }

  void route_outbox(CapturedTable& outbox) {
    prefer(consumed_, [&](const std::string& topic) {
      const auto value = lower_case(outbox_route_of(outbox.source->parsed, {topic}).value);
      return outbox.source->parsed.name.find(value) != std::string::npos;
    });
    outbox.route = outbox_route_of(outbox.source->parsed, consumed_);
    outbox.topic = outbox.route.topic;
    if (std::erase(consumed_, outbox.topic) > 0)
      draft_.guessed(
          format("that {} routes its events to {}", outbox.source->parsed.name, outbox.topic));
  }

  void prepare_sink(FoundConnector& connector) {
    const auto login = *connector.parsed.login();
    if (login.database.empty() || !is_fed(connector.parsed)) return;
    const bool clashes =
        !connector.parsed.engine().has_schemas &&
        ((hosts_.contains(login.database) && hosts_[login.database] != host_of(connector)) ||
         std::ranges::any_of(captured_, [&](const CapturedTable& each) {
           return each.name.database == login.database &&
                  !each.source->parsed.engine().has_schemas &&
                  (each.source->parsed.login()->host_and_port != login.host_and_port ||
                   (connector.parsed.reads(each.topic) &&
                    connector.parsed.table_of(each.topic) ==
                        login.database + "." + each.name.table));
         }));
    if (clashes) {
      connector.override_with(
          format("connection.url=jdbc:mysql://{}/{}_copy{}", login.host_and_port, login.database,
                 url_parameters_of(connector.parsed)),
          "in a scenario the target database needs a different name from the source", draft_);
    }
    const auto database = connector.parsed.database();
    auto& server = server_for(connector, database, !clashes);
    // A sink that creates its table gets the project's own only from a file that names the target database.
    const bool creates = has_match(
        connector.parsed.value("auto.create") + connector.parsed.value("schema.evolution"),
        "(?i)true|basic");
    if (creates && clashes) return;
    for (const auto& each : captured_) {
      const auto target =
          connector.parsed.reads(each.topic) ? connector.parsed.table_of(each.topic) : "";
      if (target.starts_with(database + "."))
        server.find_table(database, target.substr(database.size() + 1), creates);
    }
  }

  /// For a sink without a simulated source. The application's records are not known, so nothing may depend on their format.
  void feed_by_application(FoundConnector& sink) {
    if (!has_match(sink.parsed.value("connector.class"), "Sink") || is_fed(sink.parsed) ||
        !unfed_.insert(&sink).second)
      return;
    const auto why = format("the records that {} reads are not known", sink.parsed.name);
    if (sink.parsed.login())
      sink.override_with(format("connector.class={}", connect::generic_jdbc_sink), why, draft_);
    for (const auto* which : {"key", "value"})
      sink.table.parts.push_back(
          format("{}.converter=org.apache.kafka.connect.storage.StringConverter", which));
    if (!sink.parsed.value("transforms").empty()) sink.table.parts.emplace_back("-transforms");
    sink.table.guesses.push_back("strings without transformations: " + why);
    sink.table.guessed.insert(Guessed::conversion);
  }

  /// Whether the sink may get records: a topic that depends on the row may be one of its own.
  bool is_fed(const PlacedConnector& sink) const {
    return std::ranges::any_of(
        captured_, [&](const auto& each) { return each.topic.empty() || sink.reads(each.topic); });
  }

  /// Those of a sink that no simulated source writes.
  std::vector<std::string> other_topics(const PlacedConnector& sink) const {
    auto topics = list_value(sink.value("topics"));
    std::erase_if(topics, [this](const auto& each) {
      return std::ranges::count(captured_, each, &CapturedTable::topic) > 0;
    });
    return topics;
  }

  /// A scenario maps an unknown host by the database's name. That fails if the name is ambiguous.
  void address_server(FoundConnector& connector) {
    const auto login = *connector.parsed.login();
    const auto host = host_of(connector);
    const auto& engine = connector.parsed.engine();
    const auto port = engine.port;
    const auto hosts = hosts_with(login.database);
    if (login.host_and_port == format("{}:{}", host, port) ||
        (!hosts.empty() && hosts.front() == host))
      return;
    const std::string why = "the simulated server has the service's name";
    if (connector.parsed.is_log_based()) {
      connector.override_with("database.hostname=" + host, why, draft_);
      connector.table.parts.push_back(format("database.port={}", port));
    } else if (!hosts.empty()) {
      connector.override_with(format("connection.url=jdbc:{}://{}:{}/{}{}", engine.url_scheme, host,
                                     port, login.database, url_parameters_of(connector.parsed)),
                              why, draft_);
    }
  }

  /// A sink would fail on records that lack a transformation, or store the wrong ones.
  std::string why_records_are_unknown(const FoundConnector& sink) const {
    if (sink.parsed.is_source() || !is_fed(sink.parsed)) return {};
    std::vector chain{&sink};
    for (const auto& each : captured_) {
      if (each.topic.empty() || sink.parsed.reads(each.topic)) chain.push_back(each.source);
    }
    for (const auto* each : chain) {
      if (const auto stage = unknown_transformation(*each); !stage.empty())
        return format("its records depend on {} ({}), which cannot be simulated", stage,
                      each->place_of(stage + ".type"));
    }
    return {};
  }

  void add_connector(FoundConnector& connector) {
    note_untested_risks(connector, draft_);
    if (const auto why = why_records_are_unknown(connector); !why.empty())
      return connector.skip(why, draft_);
    connector.table.part = title_of_connector(connector.parsed);
    feed_by_application(connector);  // its source may have been refused
    // Their producers are added later, and a sink needs to have a topic.
    for (const auto& topic : other_topics(connector.parsed)) {
      if (!contains(draft_.topics(), topic))
        draft_.add({.header = "[[topic]]", .keys = {{"name", toml_text(topic)}}});
    }

    if (connector.parsed.login() && servers_.size() > 1) address_server(connector);
    if (const auto error = draft_.add(connector.table); !error.empty()) {
      connector.skip(error, draft_);
      std::erase_if(captured_, [&](const auto& each) { return each.source == &connector; });
      return;
    }
    draft_.found(connector.label);
    if (!connector.parsed.is_source()) sinks_.push_back(&connector.parsed);
  }

  void add_topics() {
    for (const auto& each : captured_) {
      const auto& source = each.source->parsed;
      if (!source.value("topic.creation.default.partitions").empty()) continue;
      for (const auto& topic : {each.topic, source.is_log_based() && !source.engine().has_wal
                                                ? connect::CdcSettings::of(source.config)->prefix
                                                : ""}) {
        if (!topic.empty() && std::ranges::count(draft_.topics(), topic) == 0)
          draft_.add({.header = "[[topic]]",
                      .keys = {{"name", toml_text(topic)}},
                      .guesses = {format("topic {}: the brokers do not create it", topic)},
                      .part = "topic " + topic});
      }
    }
  }

  /// Also changes that the connectors cannot carry: that is a finding. An outbox only gets inserts.
  static WantedChanges changes_for(const CapturedTable& table) {
    const bool is_outbox = has_match(table.source->parsed.body, "EventRouter") ||
                           has_match(table.name.table, "(?i)outbox");
    return {!is_outbox, !is_outbox, !table.source->parsed.is_log_based(), table.route};
  }

  ConnectorTopics add_workloads() {
    constexpr std::size_t most_tables = 8;
    ConnectorTopics topics;
    for (const auto* sink : sinks_) {
      if (is_fed(*sink)) continue;
      for (auto& topic : list_value(sink->value("topics"))) topics.read.insert(std::move(topic));
    }
    std::map<std::string, std::vector<std::string>> rounds;  // by database
    std::vector<std::string> left_out;
    const auto has_sink = [&](const CapturedTable& table) {
      return std::ranges::any_of(sinks_,
                                 [&](const auto* sink) { return sink->reads(table.topic); });
    };
    prefer(captured_, has_sink);
    for (const auto& each : captured_) {
      const auto& name = each.name;
      if (topics.written.size() >= most_tables && !has_sink(each)) {
        left_out.push_back(name.table);
        continue;
      }
      const auto statements =
          servers_.at(each.host)->changes(name.database, name.table, changes_for(each));
      if (!statements) {
        draft_.skipped(
            format("writes to {}.{}: {}", name.database, name.table, statements.error().message));
        continue;
      }
      auto& round =
          rounds[hosts_with(name.database).front() == each.host ? name.database
                                                                : name.database + "@" + each.host];
      for (const auto& statement : *statements) {
        if (std::ranges::count(round, statement) == 0) round.push_back(statement);
      }
      topics.written.insert(each.topic);
      if (has_sink(each)) topics.read.insert(each.topic);
    }
    if (!left_out.empty())
      draft_.skipped(format("writes to more than {} tables: {}", most_tables, joined(left_out)));
    for (const auto& [database, statements] : rounds) {
      const auto error = draft_.add(
          {.header = "[[workload]]",
           .comment = "{n} is the number of the iteration.",
           .keys = {{"type", toml_text("sql")},
                    {"database", toml_text(database)},
                    {"every", toml_text("1s")},
                    {"statements", toml_list(statements)}},
           .guesses = {format(
               "the application's inserts, updates and deletes in {}, from the schema", database)},
           .part = "clients of " + database});
      if (!error.empty()) draft_.skipped(format("writes to {}: {}", database, error));
    }
    return topics;
  }

  const Project& project_;
  Draft& draft_;
  ServerSites sites_;
  std::vector<FoundConnector> connectors_;
  std::vector<std::string> consumed_;  // topics that no outbox is routed to yet
  std::map<std::string, std::unique_ptr<DraftedServer>> servers_;  // by host
  std::vector<std::string> order_;            // of the hosts; the first is localhost too
  std::map<std::string, std::string> hosts_;  // of MySQL, by database
  std::vector<CapturedTable> captured_;
  std::set<const FoundConnector*> unfed_;
  std::vector<const PlacedConnector*> sinks_;
};

}  // namespace

ConnectorTopics add_connectors(const Project& project, const DraftedCluster& cluster,
                               std::vector<std::string> consumed, Draft& draft) {
  return PipelineDraft(project, std::move(consumed), draft).add(cluster);
}

}  // namespace logquake::scenario::init
