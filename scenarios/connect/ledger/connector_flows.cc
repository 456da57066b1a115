#include "scenarios/connect/ledger/connector_flows.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "models/connect/generic_sink/sink_delivery.h"
#include "reports/stored_names.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

ConnectorFlows::ConnectorFlows(Connectors& connectors, const Topics& topics, Readers& readers,
                               EndState end, OtherWriters others)
    : connectors_(connectors),
      topics_(topics),
      readers_(readers),
      end_(std::move(end)),
      others_(std::move(others)) {
  for (const auto& [name, connector] : connectors.all()) {
    if (connector.placed.is_source()) {
      std::ranges::move(captures_by(connector, end_), std::back_inserter(captures_));
      continue;
    }
    for (const auto& records : topics.partitions()) {
      if (connector.outside || !connector.placed.reads(records.topic)) continue;
      auto& reader = connectors.reader_of(connector, records.topic);
      reader.is_hidden = false;
      reader.is_idempotent = !reader.deduplicates_offsets &&
                             connector.placed.description().is_idempotent(connector.placed.config);
    }
  }
  for (const auto& capture : captures_) {
    for (const auto& [name, sink] : connectors.all()) {
      if (sink.placed.is_source() || !capture.topic()) continue;
      const auto table_by = [&topic = *capture.topic()](const PlacedConnector& placed) {
        return placed.reads(topic) ? placed.table_of(topic) : "";
      };
      auto table = table_by(sink.placed);
      if (auto first = sink.declared ? table_by(*sink.declared) : "";
          !first.empty() && first != table) {
        const auto& reader = connectors.reader_of(sink, *capture.topic());
        routes_.push_back({capture, sink, reader, std::move(first), &reader});
        routes_.back().is_abandoned = true;
      }
      if (table.empty()) continue;
      if (sink.outside) {
        routes_.push_back({capture, sink, *sink.outside->commits, std::move(table)});
      } else {
        const auto& reader = connectors.reader_of(sink, *capture.topic());
        routes_.push_back({capture, sink, reader, std::move(table), &reader});
      }
    }
  }
  for (auto& route : routes_) {
    route.has_clients = others_.of_table(route.table);
    route.has_other_sources = others_.of_topic(*route.capture.topic()) ||
                              std::ranges::count(routes_, route.table, &CopyRoute::table) > 1;
  }
}

std::vector<report::Flow> ConnectorFlows::flows(std::set<std::string>& absorbed) {
  std::vector<report::Flow> flows;
  for (const auto& route : routes_) {
    const auto& topic = *route.capture.topic();
    flows.push_back(compare_tables(route, end_).flow);
    if (!flows.back().not_checked.empty() || others_.of_topic(topic)) continue;
    if (!route.sink.outside) connectors_.reader_of(route.sink, topic).is_hidden = true;
    absorbed.insert(topic);
  }
  for (const auto& reader : readers_.all()) {
    if (!reader.is_hidden) absorbed.erase(reader.options().topic);
  }
  for (const auto& capture : captures_)
    flows.push_back(capture.flow(capture.topic() && absorbed.contains(*capture.topic())));
  return flows;
}

Phrase obstacle_of(const Connector& connector, const Obstacles& obstacles) {
  const auto& name = connector.placed.name;
  if (connector.outside) return {};
  if (connector.is_removed) return Phrase("connector {} was deleted", name);
  if (connector.is_at_rest) return Phrase("connector {} is paused or stopped", name);
  if (!connector.refusal.empty()) return connector.refusal;
  const auto obstacle = obstacles.of_named(name);
  return obstacle ? obstacle->why : Phrase();
}

std::vector<report::Flow> idle_flows(const Connectors& connectors, const Topics& topics,
                                     const std::vector<std::string>& planned) {
  std::vector<report::Flow> flows;
  for (const auto& [name, connector] : connectors.all()) {
    const auto& placed = connector.placed;
    const auto is_read = [&placed](const PartitionRecords& records) {
      return records.acknowledged > 0 && placed.reads(records.topic);
    };
    // For a [[connector]] the result's coverage says this.
    if (placed.is_generic_sink() && !contains(planned, name))
      flows.push_back({.kind = report::PipelineStage::sink,
                       .from = report::sink_link(name),
                       .to = Phrase("its target"),
                       .not_checked = connect::delivery_of(placed.config).text()});
    if (connector.is_removed) continue;
    if (!placed.is_source() && std::ranges::none_of(topics.partitions(), is_read)) {
      flows.push_back(
          {.kind = report::PipelineStage::sink,
           .from = Phrase("topics {}{}", placed.value("topics"), placed.value("topics.regex")),
           .to = report::sink_link(name),
           .not_checked = Phrase("no matching topic has a record")});
    } else if (placed.is_source() && connector.server != nullptr && tables_of(connector).empty()) {
      // All filters: a correct table.include.list matches nothing beside a wrong database list.
      Phrase wanted;
      for (const auto& [key, value] : placed.config) {
        const bool has_scope =
            key.starts_with("database.") || key.starts_with("schema.") || key.starts_with("table.");
        if (has_scope && key.ends_with("list") && !value.empty())
          wanted += Phrase("{}{}={}", wanted.empty() ? "" : Phrase(" and "), key, value);
      }
      flows.push_back({.kind = report::PipelineStage::capture,
                       .from = report::source_link(name),
                       .to = Phrase("its topics"),
                       .not_checked = Phrase("the source {} captures no table{}", name,
                                             wanted.empty() ? "" : Phrase(" with {}", wanted))});
    }
  }
  return flows;
}

}  // namespace logquake::scenario::ledger
