// JDBC URLs: jdbc:mysql://host:port/db?parameters (C-JSO-3). MariaDB's driver takes them, whether
// they say mysql or mariadb; pgjdbc takes jdbc:postgresql.
// Source: MariaDB Connector/J 2.7.6, UrlParser; pgjdbc 42.6.1, Driver.parseURL().
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/connect/data/config_definition.h"
#include "models/connect/data/error.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/time.h"

namespace logquake::connect {

struct JdbcUrl {
  std::string subprotocol;  // "mysql", "mariadb" or "postgresql"
  std::string host;
  int port = 3306;
  std::string database;    // may be empty
  std::string parameters;  // what follows '?', kept as written
  /// Of the parameters those that the driver obeys here; zero: for ever.
  std::optional<Duration> connect_timeout;  // connectTimeout
  std::optional<Duration> socket_timeout;   // socketTimeout
  std::optional<std::string> user;          // counts before connection.user
  std::optional<std::string> password;
  bool tiny_int_is_bit = true;  // tinyInt1isBit
  std::string search_path{};    // currentSchema
  const database::EngineKind& engine() const {
    const auto* named = database::engine_named(subprotocol);
    return named != nullptr ? *named : database::mariadb_engine;
  }
  /// "localhost:3306".
  std::string host_and_port() const;
};

/// Returns MariaDB for a URL of an unknown driver.
const database::EngineKind& engine_of_url(std::string_view url);

/// Whether it is "jdbc:SUBPROTOCOL:…", which is all that the connectors look at before they ask for
/// a driver. Errors: connect, "Not a valid JDBC URL: …".
Status check_jdbc_url(std::string_view url);

/// `beside` are parameters that the URL does not carry: a connector's own `connection.*` keys.
/// Errors: connect, as the connector, the driver manager and the driver say it ("Not a valid JDBC
/// URL: …", "No suitable driver found for …", "error parsing url : Optional parameter socketTimeout
/// must be Integer, was …").
Result<JdbcUrl> parse_jdbc_url(std::string_view url, const Properties& beside = {});

}  // namespace logquake::connect
