#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::OpCode;
using zookeeper::SessionId;
using zookeeper::Zxid;

constexpr Duration glance = 250ms;  // chosen: how often the deadlines are looked at
constexpr Duration slack = 3s;      // chosen: for slow processors and held tasks

class Deadlines : public Checker {
 public:
  Deadlines(Duration tick, std::int32_t init_limit, std::int32_t sync_limit)
      : end_of_joining_(init_limit * tick),
        end_of_service_((2 * sync_limit + 4) * tick + slack),
        end_of_session_((sync_limit + 4) * tick + slack) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    horizon_.on_fact(event);
    if (horizon_->has_moved()) {
      for (const auto id : horizon_->ended()) closed_.erase(id);
    }
    if (event.at >= next_glance_) {
      next_glance_ = event.at + glance;
      judge(event.at, findings);
    }
    note_server(event);
    note_session(event);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    judge(ending.now, findings);
    findings.checked("Z-TM-2", services_, Phrase("periods of serving clients"));
    findings.checked("Z-INV-13", watched_, Phrase("sessions checked for expiry"));
  }

 private:
  struct Server {
    bool is_leader = false;
    std::int64_t leader = 0;
    std::int64_t epoch = 0;
    Instant since;       // it serves, or could go on after a pause
    int hindrances = 0;  // pauses and holds that last
    sim::EventId fact;
  };
  struct Session {
    Duration timeout{};
    std::set<std::string> servers;  // that have a connection of it
    Instant silent_since;
    bool is_traced = false;    // else its client may ask for its end without a trace event
    bool may_be_over = false;  // its end was asked for, or is on its way
    sim::EventId fact;
  };

  // ---- servers ----

  void note_server(const sim::TraceEvent& event) {
    if (const auto* decided = event.as<zookeeper::ElectionDecided>()) {
      const std::string node(event.node_name);
      chosen_[node] = decided->leader;
      if (decided->role == "following") joining_[decided->leader][node] = event.at;
    } else if (const auto* serving = event.as<zookeeper::ServingStarted>()) {
      if (serving->mode != "read-only")
        serve(event, serving->mode == "leader", serving->epoch, serving->zxid);
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      serve(event, true, 0, started->zxid);
    } else if (event.as<zookeeper::ServingStopped>() != nullptr) {
      servers_.erase(std::string(event.node_name));
    } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
      leave(crashed->node, event.at);
    } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
      leave(dark->node, event.at);
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      leave(exited->node, event.at);
    } else if (const auto* paused = event.as<sim::NodePaused>()) {
      hinder(paused->node, 1, event.at);
    } else if (const auto* resumed = event.as<sim::NodeResumed>()) {
      hinder(resumed->node, -1, event.at);
    } else if (const auto* held = event.as<sim::TaskHeld>()) {
      hinder(held->node, 1, event.at);
    } else if (const auto* released = event.as<sim::TaskReleased>()) {
      hinder(released->node, -1, event.at);
    }
  }
  void serve(const sim::TraceEvent& event, bool is_leader, std::int64_t epoch, Zxid zxid) {
    ++services_;
    const std::string node(event.node_name);
    auto& server = servers_[node];
    server.leader = chosen_[node];
    joining_[server.leader].erase(node);
    server.is_leader = is_leader;
    server.epoch = epoch;
    server.since = event.at;
    server.fact = event.id;
    if (!is_leader || (epoch < epoch_ && epoch != 0)) return;
    epoch_ = epoch;
    established_ = event.at;
    // What it begins with may hold the ends of sessions that nobody told of (Z-SY-9).
    if (zxid > delivered_)
      std::erase_if(sessions_, [](const auto& one) {
        return one.second.may_be_over || !one.second.is_traced;
      });
    for (auto& [id, session] : sessions_) session.may_be_over = false;
  }
  void leave(const std::string& node, Instant now) {
    servers_.erase(node);
    for (auto& [id, session] : sessions_) {
      if (session.servers.erase(node) > 0) session.silent_since = now;
    }
  }
  void hinder(const std::string& node, int by, Instant now) {
    const auto found = servers_.find(node);
    if (found == servers_.end()) return;
    found->second.hindrances = std::max(0, found->second.hindrances + by);
    found->second.since = now;
  }

  // ---- sessions ----

  void note_session(const sim::TraceEvent& event) {
    if (const auto* created = event.as<zookeeper::SessionCreated>()) {
      if (!created->client.empty() && !horizon_->is_forgotten(created->zxid))
        connect(created->session, created->timeout, event);
    } else if (const auto* resumed = event.as<zookeeper::SessionResumed>()) {
      connect(resumed->session, resumed->timeout, event);
    } else if (const auto* closed = event.as<zookeeper::ConnectionClosed>()) {
      const auto found = sessions_.find(closed->session);
      if (found == sessions_.end()) return;
      found->second.servers.erase(std::string(event.node_name));
      found->second.silent_since = event.at;
    } else if (const auto* expired = event.as<zookeeper::SessionExpired>()) {
      doubt(expired->session);
    } else if (const auto* connected = event.as<zookeeper::ClientConnected>()) {
      const auto found = sessions_.find(connected->session);
      if (found != sessions_.end()) found->second.is_traced = true;
    } else if (const auto* sent = event.as<zookeeper::RequestSent>()) {
      if (sent->op == OpCode::close_session) doubt(sent->session);
    } else if (const auto* over = event.as<zookeeper::SessionClosed>()) {
      sessions_.erase(over->session);
      closed_.insert(over->session);
    } else if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
      delivered_ = std::max(delivered_, delivered->zxid);
    }
  }
  void connect(SessionId id, Duration timeout, const sim::TraceEvent& event) {
    if (closed_.contains(id)) return;  // a server that lags tells of its beginning
    const auto [at, is_new] = sessions_.try_emplace(id);
    if (is_new) ++watched_;
    auto& session = at->second;
    session.timeout = std::max(session.timeout, timeout);
    session.servers.insert(std::string(event.node_name));
    session.fact = event.id;
  }
  void doubt(SessionId id) {
    const auto found = sessions_.find(id);
    if (found != sessions_.end()) found->second.may_be_over = true;
  }

  // ---- judging ----

  void judge(Instant now, Findings& findings) const {
    for (const auto& [name, server] : servers_) {
      if (server.hindrances > 0) continue;
      if (server.is_leader && server.epoch == epoch_) judge_sessions(name, server, now, findings);
      if (server.epoch >= epoch_ || server.epoch == 0) continue;
      if (now - std::max(supported_until(server), established_) <= end_of_service_) continue;
      findings.violation(
          server.is_leader ? "Z-TM-2" : "Z-TM-5",
          Phrase("{} still serves in epoch {}, {} after the leader of epoch {} was established",
                 name, server.epoch,
                 std::chrono::round<std::chrono::milliseconds>(now - established_), epoch_),
          {server.fact});
      return;
    }
  }
  // A follower that got stuck while it joined counts for its leader's quorum for initLimit (Z-TM-3),
  // and may have taken as long to connect.
  Instant supported_until(const Server& server) const {
    Instant until = server.since;
    const auto found = joining_.find(server.leader);
    if (found == joining_.end()) return until;
    for (const auto& [follower, since] : found->second) {
      if (since + 3 * end_of_joining_ < server.since) continue;  // of an earlier office
      until = std::max(until, std::max(since + end_of_joining_, server.since) + end_of_joining_);
    }
    return until;
  }
  void judge_sessions(const std::string& leader, const Server& server, Instant now,
                      Findings& findings) const {
    for (const auto& [id, session] : sessions_) {
      if (!session.servers.empty() || session.may_be_over) continue;
      const auto since = std::max(session.silent_since, server.since);
      if (now - since <= session.timeout + end_of_session_) continue;
      findings.violation(
          "Z-INV-13",
          Phrase("{} has been leader for {} and has not expired session {}, which was silent all "
                 "that time and has a timeout of {}",
                 leader, std::chrono::round<std::chrono::milliseconds>(now - since), hex_of(id),
                 session.timeout),
          {session.fact});
      return;
    }
  }

  Duration end_of_joining_;
  Duration end_of_service_;
  Duration end_of_session_;
  sim::SharedView<Horizon> horizon_;
  Instant next_glance_;
  std::map<std::string, Server> servers_;       // that serve
  std::map<std::string, std::int64_t> chosen_;  // the leader of each one's latest election
  // By leader: who has set out to follow it, and when, and has not served since.
  std::map<std::int64_t, std::map<std::string, Instant>> joining_;
  std::map<SessionId, Session> sessions_;
  std::set<SessionId> closed_;
  std::int64_t epoch_ = 0;  // the newest established one
  Instant established_;
  Zxid delivered_;  // the last that anybody has told of
  std::int64_t services_ = 0;
  std::int64_t watched_ = 0;
};

}  // namespace

CheckerFactory zookeeper_deadlines(const zookeeper::ServerSettings& settings) {
  return {"zookeeper-deadlines",
          [tick = settings.tick_time, init = settings.init_limit, sync = settings.sync_limit] {
            return std::make_unique<Deadlines>(tick, init, sync);
          }};
}

}  // namespace logquake::scenario
