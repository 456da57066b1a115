#include "scenarios/connect/plan/pipeline.h"

#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/worker/worker_config_table.h"
#include "reports/stored_names.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/plan/connector_settings.h"
#include "scenarios/kafka/plan/pipeline.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

class ConnectorLink {
 public:
  /// `table` is empty for a connector that `curl` posts.
  ConnectorLink(const PlacedConnector& connector, std::string table,
                const connect::Properties& worker)
      : connector_(connector),
        table_(std::move(table)),
        worker_(worker),
        link_{Link::Kind::connector, title_of_connector(connector), "connect"} {
    const auto& type = connect::nearest_class(connector.config);
    for (const auto name : type.description.delivery_settings) {
      const auto* key = type.settings.find(name);
      add_own(std::string(name), key == nullptr ? "" : key->fallback.value_or(""), "the connector");
    }
    add_own("errors.tolerance", "none", "Kafka Connect");
    link_.components = connector_settings(connector.config, {table_, "json"});
  }

  void add_source(const DatabaseTrial& databases, bool is_exactly_once, Pipeline& pipeline) {
    const auto database = connector_.database();
    const bool has_query = !connector_.value("query").empty();
    for (const auto& table :
         has_query ? std::vector<std::string>{""} : connector_.tables_read(databases)) {
      const auto topic = connector_.topic_of(table);
      const auto store = has_query ? StoreId{StoreId::Kind::database, database}
                                   : StoreId{StoreId::Kind::table, database + "." + table};
      link_.reads.push_back({store,
                             has_query ? Phrase("query of {}", connector_.name) : store.title(),
                             topic ? "topic " + *topic : "topics of " + connector_.name});
      if (!topic) continue;
      link_.write_topic(*topic);
      pipeline.stores.try_emplace(topic_id(*topic), created_topic());
    }
    auto producer = client(
        "producer.", {{"bootstrap.servers", "broker-1:9092"}, {"enable.idempotence", "false"}});
    if (is_exactly_once) producer["enable.idempotence"] = "true";
    add_producer(link_, producer, levels("producer."),
                 is_exactly_once ? "exactly-once sources" : "Kafka Connect");
    finish(pipeline);
  }

  void add_sink(Pipeline& pipeline) {
    auto topics = list_value(connector_.value("topics"));
    for (const auto& [id, store] : pipeline.stores) {
      if (!connector_.value("topics.regex").empty() && id.kind == StoreId::Kind::topic &&
          connector_.reads(id.name))
        topics.push_back(id.name);
    }
    const bool is_external = connector_.is_generic_sink();
    for (const auto& topic : topics) {
      link_.read_topic(topic);
      const StoreId target{is_external ? StoreId::Kind::external : StoreId::Kind::table,
                           connector_.target_of(topic)};
      if (!target.name.empty()) link_.writes.push_back({target, "", target.title()});
    }
    if (const auto dead = connector_.value("errors.deadletterqueue.topic.name"); !dead.empty())
      link_.write_topic(dead);
    add_consumer(link_,
                 client("consumer.", {{"group.id", "connect-" + connector_.name},
                                      {"auto.offset.reset", "earliest"},
                                      {"enable.auto.commit", "false"}}),
                 levels("consumer."), "Kafka Connect");
    finish(pipeline);
  }

 private:
  void add_own(const std::string& name, const std::string& usual, const char* library) {
    link_.settings.push_back({name,
                              connector_.config.contains(name) ? connector_.value(name) : usual,
                              {{table_, "json", name}},
                              library});
  }

  std::vector<SettingPlace> levels(const std::string& prefix) const {
    return {{"connect", "properties", prefix}, {table_, "json", prefix + "override."}};
  }

  kafka::Config client(const std::string& prefix, kafka::Config config) const {
    for (const auto& [settings, start] :
         {std::pair(&worker_, prefix), {&connector_.config, prefix + "override."}}) {
      for (const auto& [name, value] : *settings) {
        if (name.starts_with(start)) config[name.substr(start.size())] = value;
      }
    }
    return config;
  }

  Store created_topic() const {
    Store store;
    if (boolean_value(connect::setting_in(worker_, "topic.creation.enable")) == false) return store;
    // Groups choose their topics by pattern, and the default group's value is only the likely one.
    const auto* doubt = connector_.value("topic.creation.groups").empty()
                            ? ""
                            : ", unless a topic.creation group has another";
    constexpr std::string_view prefix = "topic.creation.default.";
    for (const auto& [name, value] : connector_.config) {
      if (name.starts_with(prefix) && value != "-1")
        store.settings.push_back({name.substr(prefix.size()),
                                  value + doubt,
                                  {{table_, "json", name}},
                                  "connector " + connector_.name});
    }
    return store;
  }

  // The settings in a command have no place that could be shown or changed.
  void finish(Pipeline& pipeline) {
    if (table_.empty()) link_ = {link_.kind, link_.title, link_.host, link_.reads, link_.writes};
    if (connector_.is_source()) link_.source_connector = connector_.name;
    pipeline.add(std::move(link_));
  }

  const PlacedConnector& connector_;
  std::string table_;
  const connect::Properties& worker_;
  Link link_;
};

}  // namespace

Phrase title_of_connector(const PlacedConnector& connector) {
  return (connector.is_source() ? report::source_link : report::sink_link)(connector.name);
}

void describe_connectors(const KafkaPlan& plan, const PlannedConnectors& connectors,
                         const DatabaseTrial& databases, Pipeline& pipeline) {
  auto worker = plan.worker_settings;
  pipeline.hosts.insert({"connect",
                         {{{"connect", "properties"}},
                          with_values(typed_settings(connect::worker_settings()), worker)}});
  for (const auto& [key, usual] : {std::pair("config.storage.topic", "connect-configs"),
                                   {"offset.storage.topic", "connect-offsets"},
                                   {"status.storage.topic", "connect-status"}})
    pipeline.internal_topics.insert(worker.try_emplace(key, usual).first->second);
  pipeline.source_offsets_topic = worker.at("offset.storage.topic");
  for (const auto& topic : plan.operations.topics)
    pipeline.stores.try_emplace(topic_id(topic.name));

  std::vector<std::pair<const PlacedConnector&, std::string>> tables;
  tables.reserve(connectors.declared.size() + connectors.typed.size());
  for (const auto& each : connectors.declared)
    tables.emplace_back(each, format("connector.{}", tables.size()));
  for (const auto& each : connectors.typed) tables.emplace_back(each, "");
  // Sources first, because a sink may subscribe by pattern.
  for (const auto& [connector, table] : tables) {
    if (!connector.is_source()) continue;
    ConnectorLink(connector, table, worker)
        .add_source(databases, has_exactly_once_sources(plan), pipeline);
    if (connector.description().own_topics == nullptr) continue;
    for (auto& topic : connector.description().own_topics(connector.config))
      pipeline.internal_topics.insert(std::move(topic));
  }
  for (const auto& [connector, table] : tables) {
    if (!connector.is_source() && !connector.config.empty())
      ConnectorLink(connector, table, worker).add_sink(pipeline);
  }
}

}  // namespace logquake::scenario
