#include "models/connect/jdbc/jdbc_plugins.h"

#include "models/connect/jdbc/jdbc_descriptions.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/jdbc/jdbc_sink_task.h"
#include "models/connect/jdbc/jdbc_source_connector.h"
#include "models/connect/jdbc/jdbc_source_task.h"
#include "models/connect/jdbc/jdbc_validation.h"

namespace logquake::connect {

ConnectorClass jdbc_source_class() {
  return {
      .plugin = {"io.confluent.connect.jdbc.JdbcSourceConnector", ConnectorType::source, "10.6.4"},
      .task_class = "io.confluent.connect.jdbc.source.JdbcSourceTask",
      .settings = jdbc_source_definition(),
      .passed_on = "connection.",
      .make_connector =
          [](ConnectorContext& context) { return std::make_unique<JdbcSourceConnector>(context); },
      .make_source_task =
          [](SourceTaskContext& context) { return std::make_unique<JdbcSourceTask>(context); },
      .problems = jdbc_source_problems,
      .thrown = jdbc_source_refusal,
      .idle_settings = jdbc_source_idle_settings,
      .unreachable = unreachable_database,
      .description = describe_jdbc_source(),
  };
}

ConnectorClass jdbc_sink_class() {
  return {
      .plugin = {"io.confluent.connect.jdbc.JdbcSinkConnector", ConnectorType::sink, "10.6.4"},
      .task_class = "io.confluent.connect.jdbc.sink.JdbcSinkTask",
      .settings = jdbc_sink_definition(),
      .passed_on = "connection.",
      .make_connector = [](ConnectorContext&) { return std::make_unique<JdbcSinkConnector>(); },
      .make_sink_task =
          [](SinkTaskContext& context) { return std::make_unique<JdbcSinkTask>(context); },
      .problems = jdbc_sink_problems,
      .idle_settings = jdbc_sink_idle_settings,
      .unreachable = unreachable_database,
      .description = describe_jdbc_sink(),
  };
}

}  // namespace logquake::connect
