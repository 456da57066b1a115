#include "models/postgres/server/client_connection.h"

#include "models/database/probes.h"
#include "models/database/values/engine_kind.h"
#include "models/postgres/server/descriptions.h"
#include "models/postgres/server/extended_protocol.h"
#include "models/postgres/server/jdbc_protocol.h"
#include "models/postgres/server/replication_protocol.h"
#include "models/postgres/sql/lexer.h"
#include "models/postgres/storage/backend_state.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/contains.h"

namespace logquake::postgres {
namespace {

SqlResult<Login> admit_client(const Instance& instance, const Startup& startup) {
  if (instance.files.is_starting) return sql_error("57P03", "the database system is starting up");
  if (instance.is_shutting_down) return sql_error("57P03", "the database system is shutting down");
  const Engine& engine = instance.engine;
  const std::int64_t limit =
      engine.settings().number(startup.is_replication ? "max_wal_senders" : "max_connections");
  if (std::ranges::count_if(instance.storage.backends, [&](const Backend* each) {
        return each->state().is_walsender == startup.is_replication;
      }) >= limit)
    return sql_error("53300", startup.is_replication
                                  ? format("number of requested standby connections exceeds "
                                           "\"max_wal_senders\" (currently {})",
                                           limit)
                                  : "sorry, too many clients already");
  const auto role = engine.catalog().find<RoleDefinition>("", "", startup.user);
  const bool trusts_all =
      std::ranges::count(instance.settings.users, "*", &ServerSettings::User::name) > 0;
  if (!trusts_all && (role && role->password ? role->password != startup.password
                                             : !instance.settings.users.empty()))
    return sql_error("28P01",
                     format("password authentication failed for user \"{}\"", startup.user));
  if (role && !role->can_log_in)
    return sql_error("28000", format("role \"{}\" is not permitted to log in", startup.user));
  Login login{.user = startup.user,
              .database = startup.database.empty() ? startup.user : startup.database};
  if (!engine.catalog().find<DatabaseDefinition>("", "", login.database))
    return sql_error("3D000", format("database \"{}\" does not exist", login.database));
  for (const auto& [name, value] : startup.settings) {
    const auto setting = check_setting(name, value, engine.major_version());
    if (!setting) return setting.error();
    if (setting->context != SettingContext::session)
      return sql_error("55P02", format("parameter \"{}\" cannot be changed now", name));
    login.settings[setting->name] = setting->value;
  }
  return login;
}

class ClientConnection {
 public:
  ClientConnection(Instance& instance, const std::shared_ptr<sim::Connection>& connection,
                   Login login, bool is_walsender, bool is_jdbc)
      : instance_(instance),
        connection_(connection),
        is_jdbc_(is_jdbc),
        backend_(instance.engine, std::move(login)) {
    state_.is_walsender = is_walsender;
    state_.on_terminate = [this] {
      if (state_.is_idle) hang_up(terminated_error());
    };
    if (is_walsender)
      wire_.accept_replication([this](std::string_view text) { return replication_.query(text); });
  }

  std::string run() {
    const std::uint32_t pid = backend_.login().pid;
    instance_.engine.record(
        database::ConnectionOpened{pid, backend_.login().user, backend_.login().database});
    sim::Payload reply =
        is_jdbc_ ? sim::Payload(database::Welcome{pid, std::nullopt, &database::postgres_engine})
                 : ready();
    for (sim::Payload request; !(request = exchange(std::move(reply))).empty();) {
      if (!backend_.in_transaction()) state_.exported.clear();
      reply = answer(request);
      instance_.engine.notify();  // the WAL writer may have work
      instance_.engine.node()->yield(database::between_commit_and_reply);
    }
    if (state_.writing != nullptr)
      instance_.engine.node()->probe(database::rolled_back_by_connection_loss);
    backend_.rollback("connection lost: " + ending_);
    instance_.slots.drop_temporary(pid);
    return ending_;
  }

 private:
  Ready ready() const {
    Ready message{backend_.login().pid};
    for (const char* name :
         {"in_hot_standby", "integer_datetimes", "TimeZone", "IntervalStyle", "is_superuser",
          "application_name", "default_transaction_read_only", "scram_iterations", "DateStyle",
          "standard_conforming_strings", "session_authorization", "client_encoding",
          "server_version", "server_encoding"})
      message.parameters[name] = backend_.show(name).value();
    return message;
  }

  /// Another task may call it, and this object may be gone when the send returns.
  void hang_up(const SqlError& error) {
    const auto connection = connection_;
    ending_ = error.message;
    // DatabaseClient takes no message that it has not asked for.
    if (!is_jdbc_ && connection->is_open()) static_cast<void>(connection->send(error));
    connection->close();
  }

  /// Sends a reply, and returns the next request; an empty one when the connection is over.
  sim::Payload exchange(sim::Payload reply) {
    if (!state_.is_terminated && connection_->is_open())
      static_cast<void>(connection_->send(std::move(reply)));
    if (state_.is_terminated) hang_up(terminated_error());
    if (!connection_->is_open()) return {};
    const bool in_block = session_.status() != BlockStatus::idle;
    state_.is_idle = true;
    auto request = connection_->receive(limit_or_none(state_.settings.duration(
        in_block ? "idle_in_transaction_session_timeout" : "idle_session_timeout")));
    state_.is_idle = false;
    if (state_.is_terminated) return {};
    if (request) return std::move(*request);
    ending_ = name_of(request.error().code);
    if (request.is(ErrorCode::timed_out))
      hang_up(sql_error(in_block ? "25P03" : "57P05",
                        format("terminating connection due to idle-{} timeout",
                               in_block ? "in-transaction" : "session")));
    connection_->close();
    return {};
  }

  sim::Payload answer(const sim::Payload& request) {
    if (const auto* query = request.as<database::Query>())
      return jdbc_.answer(split_copy_data(query->sql), query->parameters);
    if (const auto* query = request.as<TextQuery>())
      return answer_in_text(split_copy_data(query->sql));
    if (const auto* query = request.as<database::MetadataQuery>())
      return describe_metadata(backend_, *query);
    if (request.as<database::Ping>()) return request;
    if (const auto* tables = request.as<DescribeTables>())
      return describe_tables(backend_, tables->oid);
    if (request.as<DescribeServer>()) return describe_server(instance_, backend_);
    if (const auto* batch = request.as<FrontendBatch>()) {
      copy_data_.reset();
      sim::Payload reply = wire_.answer(*batch);
      if (const auto* fatal = reply.as<SqlError>()) hang_up(*fatal);
      return reply;
    }
    return replicate(request);
  }

  sim::Payload replicate(const sim::Payload& request) {
    state_.statement_deadline = Instant::max();
    if (const auto* create = request.as<CreateSlot>()) {
      const auto created = instance_.slots.create_logical(backend_, *create);
      return created ? sim::Payload(*created) : created.error();
    }
    if (request.as<TakeBaseBackup>()) {
      const auto dump = std::make_shared<const Dump>(instance_.storage.dump(false));
      instance_.files.sync_wal();
      return BaseBackup{dump->lsn, dump, instance_.auto_conf};
    }
    SqlStatus status = sql_error("08P01", "invalid frontend message type");
    if (const auto* drop = request.as<DropSlot>())
      status = instance_.slots.drop(drop->name, backend_.login().pid);
    SenderLink link(*connection_);
    if (const auto* start = request.as<StartReplication>())
      status = instance_.senders.stream(backend_, link, *start);
    if (const auto* start = request.as<StartPhysicalReplication>())
      status = instance_.senders.stream(backend_, link, *start);
    return status ? sim::Payload(Done{}) : status.error();
  }

  sim::Payload answer_in_text(std::string_view sql) {
    const auto result = last_result(session_, sql);
    TextResult text{.seen_commit = state_.snapshot.last, .hidden_commits = state_.snapshot.hidden};
    while (std::erase(text.hidden_commits, text.seen_commit) > 0)
      text.seen_commit = text.seen_commit - 1;
    for (const SqlNotice& notice : session_.take_notices())
      text.notices.push_back(sql_error(notice.sqlstate, notice.message));
    if (!result) return result.error();
    text.tag = result->tag;
    const Zone zone = Zone::named(state_.settings.text("timezone")).value();
    for (const OutputColumn& column : result->columns)
      text.columns.push_back(
          {column.name, oid_of(column.type), typmod_of(column.type), native_name(column.type)});
    for (const Row& row : result->rows) {
      TextRow& cells = text.rows.emplace_back(row.size());
      for (std::size_t i = 0; i < row.size(); ++i) {
        if (!row[i].is_null()) cells[i] = to_text(row[i], result->columns[i].type, zone);
      }
    }
    return text;
  }

  /// Simulated clients put the data of COPY on the lines after it, as a psql script does.
  std::string_view split_copy_data(std::string_view sql) {
    const std::size_t end =
        token_at(sql, 0).is("copy") ? sql.find('\n', sql.find(';')) : std::string_view::npos;
    copy_data_ = end != std::string_view::npos ? sql.substr(end + 1) : "";
    return sql.substr(0, end);
  }

  SessionHooks hooks() {
    SessionHooks all = wire_.hooks();
    all.copy_in = [this, from_wire = all.copy_in](const CopyRequest& request) {
      return copy_data_ ? CopyInput{std::string(*copy_data_)} : from_wire(request);
    };
    return all;
  }

  Instance& instance_;
  std::shared_ptr<sim::Connection> connection_;
  bool is_jdbc_;
  Backend backend_;
  BackendState& state_ = backend_.state();
  ExtendedProtocol wire_{backend_, &session_,
                         [this](sim::Payload reply) { return exchange(std::move(reply)); }};
  Session session_{backend_, hooks()};
  JdbcProtocol jdbc_{backend_, session_};
  ReplicationProtocol replication_{instance_, backend_, session_, *connection_};
  std::optional<std::string_view> copy_data_;
  std::string ending_ = "closed";
};

}  // namespace

std::string serve_client(Instance& instance, const std::shared_ptr<sim::Connection>& connection,
                         std::uint32_t pid) {
  const auto first = connection->receive(60s);  // authentication_timeout
  if (!first) return std::string(name_of(first.error().code));
  if (const auto* cancel = first->as<CancelRequest>()) {
    interrupt_backend(instance.engine, cancel->pid, false);
    return "cancel request";
  }
  if (first->as<ShutdownRequest>()) {
    instance.is_shutting_down = true;
    instance.engine.notify();
    return "shutdown request";
  }
  const auto* hello = first->as<database::Hello>();
  if (hello == nullptr && first->as<Startup>() == nullptr) return "invalid startup packet";
  const Startup startup = hello != nullptr ? Startup{hello->user, hello->password, hello->database}
                                           : *first->as<Startup>();
  auto login = admit_client(instance, startup);
  if (!login) {
    static_cast<void>(connection->send(
        hello != nullptr
            ? sim::Payload(database::Welcome{pid, login.error(), &database::postgres_engine})
            : login.error()));
    return login.error().message;
  }
  login->pid = pid;
  login->host = connection->peer().host;
  return std::make_unique<ClientConnection>(instance, connection, std::move(*login),
                                            startup.is_replication, hello != nullptr)
      ->run();
}

}  // namespace logquake::postgres
