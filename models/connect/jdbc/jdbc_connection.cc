#include "models/connect/jdbc/jdbc_connection.h"

#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/probes.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration validity_check_timeout = 5s;  // C-JSO-26
// kafka-connect-jdbc 10.6.4, GenericDatabaseDialect.getConnection():
// DriverManager.setLoginTimeout().
constexpr Duration login_timeout = 40s;

/// What pgjdbc sends in its startup message, and as the offset of each timestamp.
database::SqlStatus configure_postgres_session(database::DatabaseClient& client, const JdbcUrl& url,
                                               const std::string& time_zone) {
  for (const auto& [name, value] :
       {std::pair<std::string, std::string>("search_path", url.search_path),
        {"TimeZone", time_zone == "UTC" ? "" : time_zone}}) {
    if (value.empty()) continue;
    const auto done = client.execute("SELECT set_config(?, ?, false)",
                                     {database::Value(name), database::Value(value)});
    if (!done) return done.error();
  }
  return {};
}

}  // namespace

JdbcConnection::Settings JdbcConnection::Settings::from(const std::string& connector,
                                                        const ParsedConfig& config,
                                                        const Properties& properties) {
  Settings settings;
  settings.connector = connector;
  settings.url = config.text("connection.url");
  settings.user = config.text("connection.user");
  settings.password = config.text("connection.password");
  settings.parameters = driver_properties(properties);
  settings.attempts = static_cast<int>(config.integer("connection.attempts"));
  settings.backoff = std::chrono::milliseconds(config.integer("connection.backoff.ms"));
  settings.time_zone = config.text("db.timezone");
  return settings;
}

JdbcConnection::JdbcConnection(sim::Node& node, const Resolver& resolve, StopFlag& stop,
                               Settings settings)
    : node_(node), resolve_(resolve), stop_(stop), settings_(std::move(settings)) {}

database::SqlResult<database::DatabaseClient> JdbcConnection::connect_once() {
  using database::SqlError;
  using database::SqlErrorCode;
  const auto url = parse_jdbc_url(settings_.url, settings_.parameters);
  if (!url.ok()) return SqlError{SqlErrorCode::cannot_connect, "08001", url.error().message};
  const auto address = resolve_(url.value().host_and_port());
  if (!address.ok())
    return SqlError{SqlErrorCode::cannot_connect, "08000", address.error().message};
  database::ConnectionSettings connection;
  connection.address = address.value();
  connection.user = url->user.value_or(settings_.user);
  connection.password = url->password.value_or(settings_.password);
  connection.database =
      url->engine().has_schemas && url->database.empty() ? connection.user : url->database;
  connection.connect_timeout = url->connect_timeout.value_or(login_timeout);
  connection.socket_timeout = url->socket_timeout.value_or(connection.socket_timeout);
  auto client = database::DatabaseClient::connect(node_, connection);
  if (!client.ok()) return client;
  if (&client->engine() != &url->engine())
    return SqlError{SqlErrorCode::cannot_connect, "08001",
                    format("the server at {} does not speak the protocol of jdbc:{}",
                           url->host_and_port(), url->subprotocol)};
  if (&url->engine() == &database::postgres_engine) {
    if (auto status = configure_postgres_session(*client, *url, settings_.time_zone); !status)
      return status.error();
  }
  if (!settings_.autocommit) {
    if (auto status = client->set_autocommit(false); !status.ok()) return status.error();
  }
  return client;
}

Result<database::DatabaseClient*> JdbcConnection::get() {
  if (client_ && client_->is_open() && client_->is_valid(validity_check_timeout)) return &*client_;
  client_.reset();
  for (int attempt = 1;; ++attempt) {
    auto connected = connect_once();
    if (connected.ok()) {
      client_.emplace(std::move(connected).value());
      if (was_connected_) node_.probe(database_reconnected);
      was_connected_ = true;
      return &*client_;
    }
    DatabaseUnreachable fact;
    fact.connector = settings_.connector;
    fact.url = settings_.url;
    fact.attempt = attempt;
    fact.attempts = settings_.attempts;
    fact.reason = connected.error().message;
    node_.record(fact);
    const bool is_last = attempt >= settings_.attempts;
    if (is_last || !stop_.sleep(settings_.backoff)) {
      const auto& error = connected.error();
      if (error.is_connection_loss() && settings_.url.starts_with("jdbc:postgresql:"))
        return Error{ErrorCode::connect,
                     format("org.postgresql.util.PSQLException: The connection attempt failed ({})",
                            error.message)};
      return Error{ErrorCode::connect, sql_exception_text(error)};
    }
  }
}

std::string sql_exception_text(const database::SqlError& error) {
  if (error.number() == 0) return "org.postgresql.util.PSQLException: ERROR: " + error.message;
  const std::string_view state = std::string_view(error.sqlstate).substr(0, 2);
  const std::string_view name = state == "08"   ? "SQLNonTransientConnectionException"
                                : state == "28" ? "SQLInvalidAuthorizationSpecException"
                                : state == "22" ? "SQLDataException"
                                : state == "23" ? "SQLIntegrityConstraintViolationException"
                                : state == "40" ? "SQLTransactionRollbackException"
                                : state == "42" ? "SQLSyntaxErrorException"
                                                : "SQLException";
  return format("java.sql.{}: {}", name, error.message);
}

bool is_non_transient(const database::SqlError& error, const JdbcUrl& url,
                      const DriverSettings& driver) {
  if (url.engine().has_strict_transactions) return false;
  if (error.is_connection_loss()) return !driver.lost_connection_is_transient;
  const std::string_view state = std::string_view(error.sqlstate).substr(0, 2);
  return state == "22" || state == "23" || state == "42";
}

}  // namespace logquake::connect
