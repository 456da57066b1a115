#include "models/connect/jdbc/jdbc_login.h"

#include "models/connect/jdbc/jdbc_dialect.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_url.h"

namespace logquake::connect {

std::optional<ConnectorLogin> connector_login(const Properties& written) {
  const Properties config = trimmed_settings(written);
  const auto url = parse_jdbc_url(setting_in(config, "connection.url"), driver_properties(config));
  if (!url.ok()) return std::nullopt;
  const auto* user = config.contains("connection.username") && !config.contains("connection.user")
                         ? "connection.username"
                         : "connection.user";
  return ConnectorLogin{
      url->host_and_port(),
      url->engine().has_schemas ? JdbcDialect::of(config).database : url->database,
      url->user.value_or(setting_in(config, user)),
      url->password.value_or(setting_in(config, "connection.password"))};
}

}  // namespace logquake::connect
