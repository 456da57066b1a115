#include "models/database/server/server.h"

#include <algorithm>
#include <map>

#include "models/database/defects.h"
#include "models/database/execution/session.h"
#include "models/database/facts.h"
#include "models/database/probes.h"
#include "models/database/replication/replica.h"
#include "models/database/replication/semi_sync.h"
#include "models/database/replication_facts.h"
#include "models/database/server/binlog_sender.h"
#include "models/database/server/log_in.h"
#include "models/database/statement_faults.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/lock_errors.h"
#include "models/database/wire/messages.h"
#include "sim/base/closing_order.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

class Server {
 public:
  Server(sim::Node& node, const ServerSettings& settings)
      : node_(node),
        settings_(settings),
        mistakes_{.flushes_never = node.has(commit_without_sync)},
        engine_(engine_settings(), carrier()),
        redo_(node, engine_, settings.flush_log),
        replica_(node, engine_, next_connection_),
        semi_sync_(node, engine_) {
    if (settings.binlog) binlog_.emplace(node, *engine_.binlog());
  }

  [[noreturn]] void run() {
    start();
    auto listener = node_.listen(settings_.port);
    if (!listener)
      node_.exit(
          format("cannot listen at port {}: {}", settings_.port, to_string(listener.error())));
    node_.spawn("flush", [this] { flush_for_ever(); });
    state_started();
    resume_replica();
    while (true) {
      auto connection = listener->accept();
      if (!connection) node_.exit("the listener was closed");
      const std::uint32_t id = next_connection_++;
      connections_[id] = std::move(*connection);
      node_.spawn(format("connection-{}", id), [this, id] { serve(id); });
    }
  }

 private:
  /// Defects; right as they stand. Those of the engine are in its settings.
  struct Mistakes {
    bool flushes_never = false;
  };

  EngineSettings engine_settings() const {
    EngineSettings settings = engine_settings_of(settings_);
    settings.persists_auto_increment = !node_.has(autoinc_persist_off);
    settings.stores_nothing = node_.has(stores_nothing);
    settings.logs_before_prepare = settings_.binlog && node_.has(logs_before_prepare);
    settings.recovers_all_prepared = settings_.binlog && node_.has(recovers_all_prepared);
    settings.purges_too_much = settings_.binlog && node_.has(purges_too_much);
    return settings;
  }

  EngineCarrier carrier() {
    EngineCarrier carrier;
    carrier.now = [this] { return node_.wall_clock(); };
    carrier.wait = [this](TransactionId id, Duration timeout) { return wait(id, timeout); };
    carrier.wake = [this](TransactionId id) {
      if (const auto waiter = waiters_.find(id); waiter != waiters_.end())
        waiter->second->notify_all();
    };
    carrier.make_durable = [this](std::int64_t end) {
      if (started_) redo_.make_durable(end);
    };
    carrier.write_binlog = [this](bool syncs) {
      if (!started_) return;
      if (syncs) redo_.flush();
      binlog_->write(syncs);
    };
    carrier.await_replica = [this](const Gtid& gtid) {
      if (started_) semi_sync_.await(gtid);
    };
    carrier.steer_replica = [this] {
      if (!started_) return;
      replica_.steer();
      redo_.flush();
    };
    carrier.kill = [this](std::uint32_t id, bool only_query) { return kill(id, only_query); };
    carrier.state = [this](const EngineFact& fact, sim::EventId cause) {
      if (const auto* waited = std::get_if<LockWaited>(&fact)) {
        if (waited->what == "definition") node_.probe(definition_lock_waited);
        node_.record(with_hosts(*waited), cause);
      } else {
        std::visit([this, cause](const auto& kind) { node_.record(kind, cause); }, fact);
      }
    };
    carrier.cause = [this] { return node_.cause(); };
    return carrier;
  }

  LockWaited with_hosts(LockWaited waited) const {
    for (LockHolder& holder : waited.holders) {
      if (const auto client = clients_.find(holder.connection); client != clients_.end())
        holder.host = client->second->host;
    }
    return waited;
  }

  bool kill(std::uint32_t id, bool only_query) {
    const auto client = clients_.find(id);
    if (client == clients_.end()) return false;
    if (only_query) return true;
    client->second->is_killed = true;
    if (client->second->is_idle) client->second->connection.close();
    return true;
  }

  bool wait(TransactionId id, Duration timeout) {
    sim::Signal signal(node_, "a lock");
    struct Registration {
      std::map<TransactionId, sim::Signal*>& waiters;
      TransactionId id;
      ~Registration() { waiters.erase(id); }
    };
    waiters_[id] = &signal;
    const Registration registration{waiters_, id};
    return signal.wait(timeout);
  }

  void start() {
    auto found = redo_.recover();
    if (!found) node_.exit(format("recovery failed: {}", to_string(found.error())));
    fresh_ = found->fresh;
    if (fresh_ && !settings_.primary.host.empty()) wait_for_primary();
    if (binlog_) {
      binlog_->recover(fresh_);
      engine_.open_binlog(fresh_ ? "first start" : "start");
    }
    if (fresh_) {
      const auto applied = apply_initial(engine_, settings_.databases);
      if (!applied.ok()) {
        const SqlError& error = applied.error();
        LOGQUAKE_CHECK(false, format("initial SQL, line {}, column {}: {}", error.line,
                                     error.column, to_string(error)));
      }
      if (!settings_.primary.host.empty()) {
        engine_.replication().link = settings_.primary;
        engine_.log_replica();
      }
      if (binlog_) binlog_->write(true);
      engine_.log(RedoInitialised{});
      started_ = true;
      redo_.flush();  // all or nothing: without the last record recovery begins anew
      return;
    }
    started_ = true;
    if (binlog_) {
      engine_.resolve_doubts();
      binlog_->write(true);
      redo_.flush();  // before the GTIDs of what was rolled back are given again
    }
    const std::int64_t restated = engine_.finish_recovery();
    if (restated > 0) node_.measure(commit_restated, restated);
    node_.record(Recovered{engine_.last_commit(), found->replayed, found->bytes_cut});
  }

  void state_started() {
    node_.record(ServerStarted{engine_.databases(), static_cast<std::int32_t>(settings_.flush_log),
                               fresh_, lent_engine_});
    if (binlog_) state_sums();
  }

  /// As a script does that sets a replica up: its I/O thread would try again only after a minute.
  void wait_for_primary() {
    const sim::Address primary{settings_.primary.host,
                               static_cast<std::uint16_t>(settings_.primary.port)};
    while (!node_.connect(primary, 1s)) node_.sleep_for(100ms);
  }

  void resume_replica() {
    ReplicationState& state = engine_.replication();
    if (!state.is_replica()) return;
    state.forget_relay_log();
    state.reader.runs = state.applier.runs = state.settings.starts_itself;
    replica_.steer();
  }

  void state_sums() {
    TablesSummed fact{engine_.sums(), static_cast<std::int32_t>(settings_.flush_log),
                      settings_.binlog->groups_between_syncs, settings_.character_set};
    summed_ = {.groups = engine_.binlog()->groups()};
    for (const TableSum& table : fact.tables) summed_.rows += table.rows;
    node_.record(fact);
  }

  /// A sum reads every row: large tables wait until it is worth it, or until they are left alone.
  void sum_if_due() {
    constexpr std::int64_t rows_per_group = 100;  // chosen
    const std::int64_t groups = engine_.binlog()->groups();
    const bool is_left_alone = std::exchange(groups_a_second_ago_, groups) == groups;
    const std::int64_t news = groups - summed_.groups;
    if (news > 0 && !engine_.is_committing() &&
        (is_left_alone || news * rows_per_group >= summed_.rows))
      state_sums();
  }

  void flush_for_ever() {
    while (true) {
      node_.sleep_for(1s);  // C-DB-61: about once per second
      if (!mistakes_.flushes_never) redo_.flush();
      redo_.checkpoint_beyond(settings_.checkpoint_bytes);
      if (binlog_) sum_if_due();
      replica_.sum_if_due();
    }
  }

  // ---- one connection ----

  struct Client {
    sim::Connection& connection;
    std::string host;
    bool is_idle = false;  // it may be hung up on at once
    bool is_killed = false;
  };

  void serve(std::uint32_t id) {
    sim::Connection connection = std::move(connections_[id]);
    connections_.erase(id);
    const std::string why = talk(connection, id);
    node_.record(ConnectionClosed{id, why});
  }

  std::string talk(sim::Connection& connection, std::uint32_t id) {
    const auto hello = greet(connection, id);
    if (!hello) return std::string(name_of(hello.error().code));
    Welcome welcome{.connection_id = id,
                    .error = refusal_of(*hello, connection.peer().host, settings_, engine_,
                                        std::ssize(clients_))};
    const bool refused = welcome.error.has_value();
    if (auto sent = connection.send(std::move(welcome)); !sent.ok())
      return std::string(name_of(sent.error().code));
    if (refused) return "refused";
    node_.record(ConnectionOpened{id, hello->user, hello->database});
    Client client{.connection = connection, .host = connection.peer().host};
    const auto place = clients_.emplace(id, &client).first;
    struct Leaving {
      std::map<std::uint32_t, Client*>& clients;
      std::map<std::uint32_t, Client*>::iterator place;
      ~Leaving() { clients.erase(place); }
    };
    const Leaving leaving{clients_, place};
    SessionSettings settings{.connection = id,
                             .user = format("{}@{}", hello->user, connection.peer().host),
                             .database = hello->database};
    for (const NumberedCollation& known : common_collations()) {
      if (known.id == hello->collation) settings.collation = known.name;
    }
    std::optional<Session> session;
    const auto open_session = [&] {
      session.emplace(engine_, settings).inject_errors([this, host = connection.peer().host] {
        return statement_faults_->take(host).transform([](Conflict conflict) {
          return conflict == Conflict::usual ? deadlock_error() : lock_wait_timeout_error();
        });
      });
    };
    open_session();
    while (true) {
      client.is_idle = true;
      const auto request = connection.receive(session->idle_timeout().value_or(sim::forever));
      client.is_idle = false;
      if (request && request->as<ResetSession>() != nullptr) {
        settings.database = session->database();
        session->close("the session is reset");
        open_session();
      }
      std::string why = request ? answer(connection, *session, *request, id)
                                : std::string(name_of(request.error().code));
      if (client.is_killed) why = "killed";
      if (why.empty()) continue;
      if (session->has_changes()) node_.probe(rolled_back_by_connection_loss);
      session->close("connection lost: " + why);
      return why;
    }
  }

  /// Answers one request; why the connection is over, or nothing.
  std::string answer(sim::Connection& connection, Session& session, const sim::Payload& request,
                     std::uint32_t id) {
    if (const auto* query = request.as<Query>()) {
      auto result = session.execute(query->sql, query->parameters);
      Answer answer;
      if (result) {
        answer.result = std::move(*result);
      } else {
        answer.error = result.error();
        node_.record(
            StatementFailed{id, answer.error->number(), answer.error->message, query->sql});
        if (answer.error->code == SqlErrorCode::deadlock) node_.probe(deadlock_found);
        if (answer.error->code == SqlErrorCode::lock_wait_timeout) node_.probe(lock_wait_timed_out);
      }
      node_.yield(between_commit_and_reply);
      return reply(connection, session, std::move(answer));
    }
    if (const auto* prepare = request.as<Prepare>()) {
      auto described = session.describe(prepare->sql);
      return reply(
          connection, session,
          described ? Answer{.result = std::move(*described)} : Answer{.error = described.error()});
    }
    if (request.as<ResetSession>() != nullptr) return reply(connection, session, Answer{});
    if (const auto* dump = request.as<BinlogDump>()) return send_binlog(connection, *dump, id);
    if (const auto* query = request.as<MetadataQuery>())
      return reply(connection, describe(session, *query));
    LOGQUAKE_CHECK(request.as<Ping>() != nullptr,
                   "clients send queries, questions about tables, and pings");
    return reply(connection, Ping{});
  }

  struct Reader {
    std::uint32_t connection = 0;
    std::string node;
  };

  std::string send_binlog(sim::Connection& connection, const BinlogDump& dump, std::uint32_t id) {
    if (!binlog_) {
      reply(connection, BinlogEvents{.error = cannot_read_log("Binary log is not open")});
      return "there is no binary log";
    }
    const std::string& sender = connection.peer().host;
    const Reader former = std::exchange(readers_[dump.server_id], {id, sender});
    if (dump.server_id != 0 && former.connection > id && former.node == sender)
      node_.record(LogRequestedLate{sender});
    binlog_->progress().notify_all();
    clients_.at(id)->is_idle = true;
    bool is_listening = dump.acknowledges;
    if (is_listening) {
      node_.spawn(format("acknowledgements-{}", id), [&] {
        semi_sync_.listen(connection);
        is_listening = false;
        binlog_->progress().notify_all();
      });
    }
    std::string why = BinlogSender(node_, *engine_.binlog(), *binlog_, connection, dump).run([&] {
      return dump.server_id != 0 && readers_[dump.server_id].connection != id;
    });
    if (is_listening) connection.close();
    binlog_->progress().wait_until([&] { return !is_listening; });
    return why;
  }

  std::string reply(sim::Connection& connection, const Session& session, Answer answer) {
    answer.in_transaction = session.in_transaction();
    answer.autocommits = session.autocommits();
    return reply(connection, std::move(answer));
  }

  std::string reply(sim::Connection& connection, sim::Payload payload) {
    const auto sent = connection.send(std::move(payload));
    return sent.ok() ? std::string() : std::string(name_of(sent.error().code));
  }

  MetadataAnswer describe(Session& session, const MetadataQuery& query) {
    using What = MetadataQuery::What;
    const std::string database = query.database.empty() ? session.database() : query.database;
    MetadataAnswer answer;
    const auto take = [&answer](SqlResult<std::vector<std::string>> names) {
      if (names) {
        answer.names = std::move(*names);
      } else {
        answer.error = names.error();
      }
    };
    switch (query.what) {
      case What::databases:
        answer.names = session.database_names();
        break;
      case What::tables:
        take(session.table_names(database));
        break;
      case What::columns:
        answer.columns = session.column_infos(database, query.table);
        break;
      case What::primary_key:
        take(session.primary_key(database, query.table));
        break;
    }
    return answer;
  }

  sim::Node& node_;
  const ServerSettings settings_;
  const Mistakes mistakes_;
  const std::shared_ptr<StatementFaults> statement_faults_ =
      StatementFaults::of(node_.simulation());
  std::map<TransactionId, sim::Signal*> waiters_;
  Engine engine_;
  std::shared_ptr<const Engine> lent_engine_{&engine_, [](const Engine*) {}};  // owns nothing
  RedoLog redo_;
  std::uint32_t next_connection_ = 1;
  Replica replica_;
  SemiSync semi_sync_;
  std::optional<BinlogFiles> binlog_;
  std::map<std::uint32_t, Reader> readers_;  // by server id
  struct {
    std::int64_t groups = 0;
    std::int64_t rows = 0;
  } summed_;
  std::int64_t groups_a_second_ago_ = 0;
  ClosingMap<std::map<std::uint32_t, sim::Connection>> connections_;  // accepted, not yet served
  std::map<std::uint32_t, Client*> clients_;                          // with an open session
  bool started_ = false;
  bool fresh_ = false;
};

}  // namespace

EngineSettings engine_settings_of(const ServerSettings& settings) {
  std::vector<std::string> users{"root"};
  for (const User& user : settings.users) users.push_back(user.name);
  // A recovery rolls back what the binary log lacks, and so needs that synced as well (C-DB-62).
  const bool is_log_durable = !settings.binlog || settings.binlog->groups_between_syncs == 1;
  return {.isolation = settings.isolation,
          .character_set = settings.character_set,
          .innodb_lock_wait_timeout = settings.innodb_lock_wait_timeout,
          .lock_wait_timeout = settings.lock_wait_timeout,
          .durable_commits = settings.flush_log == FlushLog::at_commit && is_log_durable,
          .flush_log_at_commit = static_cast<std::int32_t>(settings.flush_log),
          .users = std::move(users),
          .time_zone = settings.time_zone,
          .zone_offset_seconds = settings.zone_offset_seconds,
          .sql_mode = settings.sql_mode,
          .server_id = settings.server_id,
          .binlog = settings.binlog,
          .replication = settings.replication};
}

void run_database(sim::Node& node, const ServerSettings& settings) { Server(node, settings).run(); }

}  // namespace logquake::database
