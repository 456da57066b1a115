// A connector class with all that the framework asks of it: what a plugin brings along. One joins
// by a row in plugins/plugin_registry.cc.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/api/connector_description.h"
#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/data/error.h"

namespace logquake::connect {

struct ConnectorClass {
  ConnectorPlugin plugin;
  std::string task_class;     // "io.confluent.connect.jdbc.source.JdbcSourceTask"
  ConfigDefinition settings;  // its own, beside those that all connectors have
  /// Settings that begin so are passed on to somebody else, whatever follows: "connection.". Empty:
  /// there are none.
  std::string passed_on{};

  std::function<std::unique_ptr<Connector>(ConnectorContext&)> make_connector;
  std::function<std::unique_ptr<SourceTask>(SourceTaskContext&)> make_source_task{};  // of a source
  std::function<std::unique_ptr<SinkTask>(SinkTaskContext&)> make_sink_task{};        // of a sink

  // What it knows of its settings before anything runs; each may be missing. Pure.
  /// Problems beyond those of single values: between keys, and what its tasks would fail of.
  std::function<std::vector<ConfigProblem>(const Properties&)> problems{};
  /// Of all problems the one that its validate() throws, which is then answered alone (C-RST-5).
  std::function<std::optional<Error>(const std::vector<ConfigProblem>&)> thrown{};
  std::function<std::vector<IdleSetting>(const Properties&)> idle_settings{};
  /// A place that it would not find in the simulated world.
  std::function<std::optional<ConfigProblem>(const Properties&, const Resolver&)> unreachable{};
  std::function<Translation(const Properties&)> translate{};
  bool supports_exactly_once = false;  // what it declares (C-EOS-8)
  ConnectorDescription description{};
};

}  // namespace logquake::connect
