// The connector classes that a worker has, and instances of them. Source: C-RST-27, C-RST-32.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/api/connector_class.h"
#include "models/connect/api/connector_plugin.h"

namespace logquake::connect {

/// In the order of their class names.
std::vector<ConnectorPlugin> connector_plugins();

/// Finds a plugin by full class name, simple name, or simple name without "Connector".
/// Errors: connect, "Failed to find any class that implements Connector and which name matches …".
Result<ConnectorPlugin> find_connector_plugin(std::string_view name);
/// That of a connector's "connector.class". Errors: as above.
Result<ConnectorPlugin> plugin_of(const Properties& config);

/// All that a plugin brings along. It must be one of connector_plugins().
ConnectorClass class_of(const ConnectorPlugin& plugin);
/// The class that "connector.class" names. For an unknown name, which validation reports, the one
/// that it resembles, so that the connector's other settings can be checked too.
const ConnectorClass& nearest_class(const Properties& config);

/// The common keys and the plugin's own.
ConfigDefinition definition_of(const ConnectorPlugin& plugin);

/// Instances of a plugin's classes.
std::unique_ptr<Connector> make_connector(const ConnectorPlugin& plugin, ConnectorContext& context);
std::unique_ptr<SourceTask> make_source_task(const ConnectorPlugin& plugin,
                                             SourceTaskContext& context);
std::unique_ptr<SinkTask> make_sink_task(const ConnectorPlugin& plugin, SinkTaskContext& context);

}  // namespace logquake::connect
