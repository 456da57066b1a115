#include "scenarios/real_database/client_proxy.h"

#include <algorithm>

#include "scenarios/real_database/server_launch.h"
#include "scenarios/real_database/server_process.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/simulation.h"

namespace logquake::scenario::real_database {
namespace {

class ClientProxy : public std::enable_shared_from_this<ClientProxy> {
 public:
  ClientProxy(std::shared_ptr<ServerProcess> server, sim::Connection connection)
      : server_(std::move(server)),
        machine_(server_->machine()),
        connection_(std::move(connection)),
        client_(connection_.peer().host),
        opened_(server_->node().simulation().now()),
        session_(server_->port()) {}

  void run() {
    while (!has_client_vanished()) {
      const auto message = connection_.receive(5s);
      if (message.is(ErrorCode::timed_out)) continue;
      if (!message || !handle(*message)) break;
    }
    // The last request of a client that has died may still commit.
    for (int waits = 0; waits < 100 && session_.is_open() && session_.stream().is_waiting();
         ++waits)
      server_->node().sleep_for(10ms);
    session_.close();
    connection_.close();
  }

 private:
  // Its locks would stay for hours. For a model, the operator kills such a session.
  bool has_client_vanished() const {
    const auto loss = machine_.power_losses.find(client_);
    return machine_.healed_at && loss != machine_.power_losses.end() && loss->second >= opened_;
  }

  bool handle(const sim::Payload& message) {
    const auto id = static_cast<std::uint32_t>(session_.number());
    if (const auto* stream = message.as<StreamBytes>()) {
      pass_request(stream->content);
      return true;
    }
    if (message.as<database::Knock>() != nullptr) {
      server_->node().spawn("responses", [self = shared_from_this()] { self->pass_responses(); });
      return connection_.send(database::Greeting{id}).ok();
    }
    if (const auto* hello = message.as<database::Hello>()) {
      pass_request(session_.stream().login(*hello));
      const auto error = first_error(session_.await_response());
      return connection_.send(database::Welcome{id, error, machine_.server.engine}).ok() && !error;
    }
    const auto* query = message.as<database::Query>();
    LOGQUAKE_CHECK(query != nullptr && query->parameters.empty(),
                   "models that need more than plain SQL are refused with a real database");
    pass_request(session_.stream().query(query->sql));
    const auto response = session_.await_response();
    if (session_.stream().is_waiting()) return false;
    pass_response(response, answer_of(response));
    return true;
  }

  void pass_request(std::string bytes) {
    auto& stream = session_.stream();
    stream.from_client(bytes);
    if (!stream.user.empty() && trusts_all(machine_.server))
      create_role(std::exchange(stream.user, {}));
    if (stream.seen.commits_asynchronously) machine_.note({.synchronous_commit = false});
    if (stream.is_waiting() && stream.seen.reach != Reach::nothing) {
      auto& own = machine_.since_recovery.unanswered[session_.number()];
      own = {stream.seen.reach, std::min(own.since, machine_.history.last_commit())};
    }
    session_.forward(std::move(bytes));
  }

  // PostgreSQL's `trust` takes any password, but only of a role that exists.
  void create_role(const std::string& user) {
    if (user == machine_.server.user) return;
    LocalSession admin(server_->port());
    if (admin.login({observer_user, "", ""}) && admin.query("SET log_min_messages = fatal"))
      (void)admin.query(format("CREATE ROLE {} SUPERUSER LOGIN", sql_quoted(user, '"')));
    admin.close();
  }

  void pass_responses() {
    for (SqlResponse response; session_.receive(response); response = {}) {
      pass_response(response, postgres::BackendBatch{to_bytes(response.bytes), response.statements,
                                                     response.is_idle});
    }
    connection_.close();
  }

  void pass_response(const SqlResponse& response, sim::Payload message) {
    auto& stream = session_.stream();
    // MariaDB's BEGIN commits the open transaction.
    const bool may_have_committed =
        response.was_idle || std::ranges::any_of(response.statements, [](const auto& each) {
          return each.verb == "COMMIT" || each.verb == "BEGIN" || each.verb == "START";
        });
    const auto seen = stream.seen;
    if (response.is_idle && !stream.is_waiting()) stream.seen = {};
    auto respond = [weak = weak_from_this(), message = std::move(message)] {
      const auto self = weak.lock();
      if (!self) return;
      if (!self->session_.stream().is_waiting())
        self->machine_.since_recovery.unanswered.erase(self->session_.number());
      (void)self->connection_.send(message);
    };
    if (!may_have_committed || seen.reach == Reach::nothing) return respond();
    server_->catch_up(seen, session_.number(), std::move(respond));
  }

  static database::Answer answer_of(const SqlResponse& response) {
    database::Answer answer{first_error(response)};
    auto& result = answer.result;
    for (const auto& name : response.columns)
      result.columns.push_back({name, name, "", "", {.kind = database::TypeKind::text}});
    for (const auto& row : response.rows) {
      auto& values = result.rows.emplace_back();
      for (const auto& value : row)
        values.push_back(value ? database::Value::text(*value) : database::Value());
    }
    if (!result.has_columns() && !response.statements.empty())
      result.affected_rows = response.statements.back().rows;
    return answer;
  }

  std::shared_ptr<ServerProcess> server_;
  DatabaseMachine& machine_;
  sim::Connection connection_;
  std::string client_;
  Instant opened_;
  LocalSession session_;
};

class ProxyInterpreter final : public Interpreter {
 public:
  void on_connected(Passage& passage) override { passage.inward.emplace_back(database::Knock{}); }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    passage.inward.emplace_back(StreamBytes{std::string(logquake::text_of(bytes))});
    return bytes.size();
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto* batch = message.as<postgres::BackendBatch>();
    if (batch == nullptr) return;
    passage.tell(batch->bytes);
    for (const auto& statement : batch->statements) {
      if (statement.error) note_refusal(*statement.error, passage);
    }
  }

  bool awaits_answer() const override { return false; }

 private:
  static void note_refusal(const database::SqlError& error, Passage& passage) {
    const auto code = error.number() == 0 ? error.sqlstate : std::to_string(error.number());
    // Applications expect duplicate keys, conflicts and timeouts.
    if (contains(std::array{"23505", "25P02", "40001", "40P01", "55P03", "57014", "1062", "1205",
                            "1213"},
                 code))
      return;
    // The suffix keeps it from counting as a limit of the model. A syntax error may quote a password.
    passage.refusals.emplace_back(
        format("answered ERROR {} (real server)", code),
        code == "42601" || code == "1064" ? "syntax error" : error.message);
  }
};

}  // namespace

void serve_client(std::shared_ptr<ServerProcess> server, sim::Connection connection) {
  auto& node = server->node();
  node.spawn("client", [proxy = std::make_shared<ClientProxy>(
                            std::move(server), std::move(connection))] { proxy->run(); });
}

std::unique_ptr<Interpreter> proxy_interpreter() { return std::make_unique<ProxyInterpreter>(); }

}  // namespace logquake::scenario::real_database
