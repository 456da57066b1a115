// Every message to a client, compared as a whole with what the reference makes of the requests.
#include <algorithm>
#include <list>
#include <map>
#include <set>
#include <tuple>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/tree/session_tracker.h"
#include "scenarios/zookeeper/checkers/steps/reference_reader.h"
#include "scenarios/zookeeper/checkers/steps/sequencer_rules.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;
using Code = zookeeper::ErrorCode;
using ExpectedWrites = std::map<Zxid, ExpectedWrite>;

constexpr std::size_t writes_kept = 2048;  // chosen: a learner that lags more goes unchecked

bool same_result(const OperationResult& one, const OperationResult& other) {
  const auto fields = [](const OperationResult& r) {
    return std::tie(r.op, r.error, r.path, r.stat, r.data, r.names, r.acl, r.number, r.identities);
  };
  return fields(one) == fields(other);
}

// A reply with an error has no body (Z-WP-5).
bool same_reply(const Reply& one, const Reply& other) {
  return one.zxid == other.zxid && one.error == other.error &&
         (one.error != Code::ok || (same_result(one.result, other.result) &&
                                    std::ranges::equal(one.members, other.members, same_result)));
}

bool takes_zxid(const Request& request) {  // Z-DM-18
  return is_write(request.op()) && (!request.undecodable || request.op() != OpCode::reconfig);
}

class RequestRules : public StepRules {
 public:
  RequestRules(WatchedServer& server, ExpectedWrites& writes) : server_(server), writes_(writes) {}

  void on_fact(const sim::TraceEvent& event) override {
    if (const auto* serving = event.as<ServingStarted>()) {
      is_read_only_ = serving->mode == "read-only";
      marker_ = serving->mode == "leader" ? make_zxid(serving->epoch, 0) : Zxid();
    } else if (event.as<ServingStopped>() != nullptr) {
      server_.require(connections_.empty(), "Z-BC-5",
                      "stops serving, but keeps a client's connection");
      tree_ = nullptr;
      sequencer_.reset();
      touched_.clear();
    } else if (event.as<ElectionStarted>() != nullptr) {
      server_.require(tree_ == nullptr, "Z-BC-5", "looks for a leader while it serves clients");
    } else if (const auto* expired = event.as<SessionExpired>()) {
      if (!sequencer_) return server_.fail("Z-SE-5", "expires a session without being the leader");
      sequencer_->expire(expired->session);
    }
  }

  bool on_step(const sim::TraceEvent& step) override {
    if (const auto* opened = step.as<steps::ServiceOpened>()) {
      tree_ = &opened->tree;
      if (marker_ != Zxid() || server_.plan.settings.servers.empty())
        sequencer_.emplace(server_, *tree_);
    }
    dispatch<steps::FromClient, steps::ToClient, steps::PacketReceived, steps::PacketSent,
             steps::Prepared, steps::Applied, steps::Revalidated, steps::ClientClosed,
             steps::SessionsChecked, steps::ContainersChecked>(step);
    return true;
  }

 private:
  struct Asked {
    sim::Payload message;
    std::size_t identities = 0;  // how many the connection had then (Z-WP-7)
    bool must_fail = false;      // the leader knew that its session had ended or moved
    bool has_caught_up = false;  // of setWatches
  };
  struct Connection {
    ConnectRequest hello;
    SessionTouch session;
    Identities identities;
    bool is_established = false;
    bool is_closing = false;
    bool has_ended = false;  // its session has
    bool must_close = false;
    bool is_confirmed = false;  // by the leader
    bool is_denied = false;
    std::optional<Reply> immediate{};
    std::list<Asked> asked{};
    std::list<Trigger> events{};
    std::list<Trigger> hidden{};  // by their ACL, of the last transaction
    ReferenceReader reader{};
  };

  Zxid last_zxid() const { return std::max(tree_->last_zxid(), marker_); }  // Z-ZX-2, Z-SE-24
  static bool has_password(const Connection& connection) {
    return connection.hello.password == session_password(connection.hello.session);
  }
  Connection* find(ConnectionId id) {
    const auto found = connections_.find(id);
    return found == connections_.end() ? nullptr : &found->second;
  }

  template <class... Steps>
  void dispatch(const sim::TraceEvent& event) {
    const auto take = [this](const auto* step) {
      if (step != nullptr && tree_ != nullptr) this->on(*step);
    };
    (take(event.as<Steps>()), ...);
  }

  // ---- sessions ----

  void on(const steps::PacketReceived& step) {
    const auto& packet = step.packet;
    if (sequencer_) {
      for (const auto& touch : packet.touches) sequencer_->touch(touch);
    } else if (packet.type == PacketType::revalidate) {
      for (auto& [id, connection] : connections_) {
        if (connection.hello.session == packet.session)
          (packet.is_valid ? connection.is_confirmed : connection.is_denied) = true;
      }
    }
  }

  void on(const steps::PacketSent& step) {
    const auto& packet = step.packet;
    if (packet.type == PacketType::revalidate) {
      const SessionTouch session{packet.session, packet.timeout};
      if (sequencer_) return sequencer_->revalidate(session, step.to, packet.is_valid);
      server_.require(session == last_hello_, "Z-SE-11",
                      "revalidates another session or timeout than the client's");
    }
    if (packet.type != PacketType::ping) return;
    for (const auto session : touched_) {
      server_.require(std::ranges::count(packet.touches, session, &SessionTouch::session) > 0,
                      "Z-SE-5", "does not tell the leader of a session that it has heard from");
    }
    touched_.clear();
  }

  void on(const steps::Revalidated& step) {
    auto* connection = find(step.connection);
    if (connection == nullptr || !sequencer_) return;
    sequencer_->revalidate(connection->session, server_.id, step.is_valid);
    (step.is_valid ? connection->is_confirmed : connection->is_denied) = true;
  }

  void on(const steps::SessionsChecked& /*step*/) {
    if (sequencer_) sequencer_->check_expiries();
  }
  void on(const steps::ContainersChecked& step) {
    if (sequencer_) sequencer_->check_containers(step);
  }

  void on(const steps::ClientClosed& step) {
    const auto closed = connections_.extract(step.connection);
    if (!closed || step.why != "replaced" || has_gap_) return;
    const auto replaces = [&](const auto& other) {
      return other.second.hello.session == closed.mapped().session.session &&
             has_password(other.second);
    };
    server_.require(std::ranges::any_of(connections_, replaces), "Z-SE-13",
                    "closes a session's connection for a client without its password");
  }

  void check_connect(Connection& connection, const ConnectResponse& response) {
    const auto& hello = connection.hello;
    server_.require(!connection.must_close, "Z-SE-14",
                    "answers a client that is ahead of it, or that refuses a read-only server");
    if (response.session == SessionId()) {  // Z-SE-18
      connection.must_close = true;
      return server_.require(
          !has_password(connection) || connection.is_denied || connection.has_ended, "Z-SE-12",
          "tells a client that its live session has expired");
    }
    if (hello.session == SessionId()) {
      const auto created = tree_->sessions().find(response.session);
      server_.require(created != tree_->sessions().end() && created->second == response.timeout,
                      "Z-SE-4", "confirms a session that is not committed with that timeout");
    } else {
      server_.require(response.session == hello.session && has_password(connection), "Z-SE-12",
                      "resumes a session without its password");
      server_.require(connection.is_confirmed || is_read_only_, "Z-SE-11",
                      "resumes a session that the leader has not revalidated");
    }
    server_.require(response.timeout == connection.session.timeout / 1ms &&
                        response.password == session_password(response.session) &&
                        response.read_only == is_read_only_,
                    "Z-SE-3", "sends a connect response with the wrong timeout, password or mode");
    for (const auto& [id, other] : connections_) {
      server_.require(!other.is_established || other.session.session != response.session, "Z-SE-13",
                      "keeps two connections of one session");
    }
    connection.session.session = response.session;
    connection.is_established = true;
  }

  // ---- writes ----

  void on(const steps::Prepared& step) {
    if (!sequencer_) return;
    if (auto* connection = find(step.work.origin)) connection->session.session = step.work.session;
    writes_.insert_or_assign(writes_.end(), step.transaction.zxid, sequencer_->prepare(step));
    if (writes_.size() > writes_kept) writes_.erase(writes_.begin());
  }

  void on(const steps::Applied& step) {
    const auto& transaction = step.transaction;
    const auto found = writes_.find(transaction.zxid);
    if (found == writes_.end()) {
      has_gap_ = true;
      return;
    }
    auto& write = found->second;
    if (sequencer_) sequencer_->check_applied(write);
    write.changed.clear();  // zookeeper-state-equality compares the other servers with this one
    const bool closes = transaction.op == OpCode::close_session;
    server_.require(!closes || !tree_->sessions().contains(write.writer.session), "Z-SE-9",
                    "keeps a closed session");
    for (auto& [id, connection] : connections_) {
      if (closes && connection.session.session == transaction.session) connection.has_ended = true;
      connection.hidden.clear();
      for (const auto& trigger : write.triggers) {
        if (!connection.reader.fires(trigger)) continue;
        const bool may_read = allows(trigger.acl, permission::read, connection.identities);
        (may_read ? connection.events : connection.hidden).push_back(trigger);
      }
    }
  }

  // ---- requests and replies ----

  void on(const steps::FromClient& step) {
    if (auto* connection = find(step.connection)) return take_request(*connection, step);
    const auto* hello = step.message.as<ConnectRequest>();
    if (hello == nullptr) return;
    const auto& settings = server_.plan.settings;
    last_hello_ = {hello->session, settings.negotiated(std::chrono::milliseconds(hello->timeout))};
    connections_[step.connection] = {
        .hello = *hello,
        .session = last_hello_,
        .identities = identities_of_host(step.host),
        .must_close = hello->last_zxid_seen > last_zxid() || (is_read_only_ && !hello->read_only)};
  }

  void take_request(Connection& connection, const steps::FromClient& step) {
    server_.require(!connection.must_close, "Z-ER-7", "keeps a connection that it had to close");
    const auto* request = step.message.as<Request>();
    if (connection.is_closing) return;                                          // Z-ER-11
    if (request != nullptr && frame_bytes(*request) > max_frame_bytes) return;  // Z-WP-1
    if (sequencer_) {                                                           // Z-SE-6
      sequencer_->touch(connection.session);
    } else if (connection.is_established && !is_read_only_) {
      touched_.insert(connection.session.session);
    }
    if (request == nullptr || !is_offered(request->op()))
      return expect_at_once(connection, request == nullptr ? Request() : *request, step.host);
    connection.is_closing = request->op() == OpCode::close_session;
    connection.asked.push_back(
        {step.message, connection.identities.size(), session_error(connection) != Code::ok});
  }

  Code session_error(const Connection& connection) const {
    return sequencer_ ? sequencer_->session_error(connection.session.session, server_.id)
                      : Code::ok;
  }

  // Z-WP-7, Z-WP-15, Z-ER-7, Z-ER-8.
  static void expect_at_once(Connection& connection, const Request& request,
                             const std::string& host) {
    auto& reply = connection.immediate.emplace(Reply{request.xid});
    if (request.op() == OpCode::auth) {
      const auto identity =
          authenticate(request.credentials.scheme, request.credentials.token, host);
      if (!identity) {
        reply.error = Code::auth_failed;
      } else if (std::ranges::count(connection.identities, *identity) == 0) {
        connection.identities.push_back(*identity);
      }
    } else if (request.op() != OpCode::sasl) {
      reply = {request.xid, Zxid(-1), Code::unimplemented};
    }
    connection.must_close = reply.error != Code::ok;
  }

  void on(const steps::ToClient& step) {
    auto* connection = find(step.connection);
    if (connection == nullptr || has_gap_) return;
    if (const auto* reply = step.message.as<Reply>()) return check_reply(*connection, *reply);
    if (const auto* event = step.message.as<WatchEvent>()) return check_event(*connection, *event);
    if (const auto* response = step.message.as<ConnectResponse>())
      check_connect(*connection, *response);
  }

  // Z-WT-15: these events come before the reply.
  void catch_up(Connection& connection) {
    if (connection.asked.empty() || std::exchange(connection.asked.front().has_caught_up, true))
      return;
    const auto& request = *connection.asked.front().message.as<Request>();
    if (request.undecodable ||
        (request.op() != OpCode::set_watches && request.op() != OpCode::set_watches2))
      return;
    for (auto& missed : connection.reader.restore(request.watches, *tree_))
      connection.events.push_back(std::move(missed));
  }

  void check_event(Connection& connection, const WatchEvent& event) {
    const auto is_it = [&](const Trigger& due) {
      return due.type == event.type && due.path == event.path;
    };
    auto& events = connection.events;
    if (events.empty()) catch_up(connection);
    if (!events.empty() && is_it(events.front())) return events.pop_front();
    // A full send buffer can hold the server up between two events, while the client authenticates.
    for (const auto& hidden : connection.hidden) {
      if (is_it(hidden) && allows(hidden.acl, permission::read, connection.identities)) return;
    }
    server_.fail("Z-WT-2",
                 format("sends session {} {} for {}, which is not the next event of its watches",
                        hex_of(connection.session.session), name_of(event.type), event.path));
  }

  void check_reply(Connection& connection, const Reply& reply) {
    if (const auto immediate = std::exchange(connection.immediate, std::nullopt)) {
      return server_.require(reply.xid == immediate->xid && same_reply(reply, *immediate), "Z-WP-7",
                             "gives the wrong answer to auth or to an unknown operation");
    }
    if (is_read_only_ && !connection.is_established) return;  // Z-SE-21
    if (connection.asked.empty() ||
        connection.asked.front().message.as<Request>()->xid != reply.xid)
      return server_.fail("Z-SE-22", format("answers request {} of session {} out of turn",
                                            reply.xid, hex_of(connection.session.session)));
    if (reply.error == Code::ok) catch_up(connection);
    const auto asked = std::move(connection.asked.front());
    connection.asked.pop_front();
    server_.require(connection.events.empty(), "Z-WT-9",
                    "sends a reply before a watch event that is due");
    check_answer(connection, asked, reply);
  }

  void check_answer(Connection& connection, const Asked& asked, const Reply& reply) {
    const auto& request = *asked.message.as<Request>();
    const auto session = connection.session.session;
    const auto compare = [&](const Reply& expected, std::string_view clause) {
      if (same_reply(reply, expected)) return;
      server_.fail(clause, format("answers {} {} of session {} with {}", name_of(request.op()),
                                  request.operation.path, hex_of(session),
                                  reply.error == expected.error
                                      ? "the wrong zxid or result"
                                      : format("{}, expected {}", name_of(reply.error),
                                               name_of(expected.error))));
    };
    const Identities identities(
        connection.identities.begin(),
        connection.identities.begin() + static_cast<std::ptrdiff_t>(asked.identities));
    server_.require(!connection.has_ended || request.op() == OpCode::close_session, "Z-SE-20",
                    "serves a session that it has closed");
    if (is_read_only_ && (takes_zxid(request) || request.op() == OpCode::sync))
      return compare({.zxid = last_zxid(), .error = Code::not_read_only}, "Z-WP-17");
    if (takes_zxid(request)) {
      const auto write = writes_.find(tree_->last_zxid());
      if (write == writes_.end()) return;
      const auto& writer = write->second.writer;
      server_.require(writer.session == session && writer.identities == identities, "Z-BC-1",
                      "has had a write validated for another session or other identities");
      return compare(write->second.reply, "Z-DM-21");
    }
    if (asked.must_fail ||
        (reply.error == Code::session_expired && session_error(connection) == reply.error))
      return compare({.zxid = last_zxid(), .error = Code::session_expired}, "Z-SE-8");
    auto expected = connection.reader.read(request, {*tree_, session, identities});
    expected.zxid = last_zxid();
    compare(expected, "Z-RD-1");
  }

  WatchedServer& server_;
  ExpectedWrites& writes_;           // of all servers
  const ZnodeTree* tree_ = nullptr;  // while it serves
  bool is_read_only_ = false;
  bool has_gap_ = false;  // it has applied a write that is no longer kept
  Zxid marker_;           // of a leader
  std::optional<SequencerRules> sequencer_;
  std::map<ConnectionId, Connection> connections_;
  SessionTouch last_hello_;
  std::set<SessionId> touched_;  // at a learner, since its last PING
};

}  // namespace

CheckerFactory request_steps(const ZookeeperPlan& plan) {
  return {"zookeeper-request-steps", [plan] {
            const auto writes = std::make_shared<ExpectedWrites>();
            return std::make_unique<ServerSteps>(plan, "Z-DM-21", [writes](WatchedServer& server) {
              return std::make_unique<RequestRules>(server, *writes);
            });
          }};
}

}  // namespace logquake::scenario::zookeeper_steps
