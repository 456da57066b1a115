#include <memory>
#include <optional>
#include <string>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/service/reply_facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class AcknowledgedWritesSurvive : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::WriteAcknowledged, zookeeper::ElectionStarted,
                       zookeeper::ServerRecovered>();
    if (const auto* told = event.as<zookeeper::WriteAcknowledged>()) {
      ++writes_;
      if (told->zxid <= last_) return;
      last_ = told->zxid;
      last_fact_ = event.id;
      path_ = told->path;
    } else if (event.as<zookeeper::ElectionStarted>() != nullptr) {
      is_ensemble_ = true;  // one member may lag; what a quorum keeps is judged elsewhere
    } else if (const auto* recovered = event.as<zookeeper::ServerRecovered>()) {
      if (is_ensemble_ || recovered->zxid >= last_) return;
      findings.violation(
          "Z-INV-6",
          Phrase("{} recovered only up to zxid {}, but the write to {} at zxid {} was acknowledged",
                 event.node_name, recovered->zxid, path_, last_),
          {last_fact_});
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    if (!is_ensemble_)
      findings.promise("Z-INV-6", Phrase("{} acknowledged writes to ZooKeeper", writes_));
  }

 private:
  bool is_ensemble_ = false;
  zookeeper::Zxid last_;  // the highest that a client was told of
  sim::EventId last_fact_;
  std::string path_;
  std::int64_t writes_ = 0;
};

// Kafka relies on this order (K-CTL-2).
class EventsBeforeReplies : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::WriteReplied, zookeeper::WatchFired>();
    if (const auto* replied = event.as<zookeeper::WriteReplied>()) {
      last_ = {replied->session, replied->zxid, event.at, event.id};
    } else if (const auto* fired = event.as<zookeeper::WatchFired>()) {
      ++events_;
      // At the same instant: when a client comes back later it is told what it has missed.
      if (fired->session != last_.session || fired->zxid != last_.zxid || event.at != last_.at)
        return;
      findings.violation("Z-INV-19",
                         Phrase("session {} was sent the watch event for {} after the reply to its "
                                "own write at zxid {}",
                                zookeeper::hex_of(fired->session), fired->path, fired->zxid),
                         {last_.fact});
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("Z-INV-19", Phrase("{} watch events", events_));
  }

 private:
  struct Reply {
    zookeeper::SessionId session;
    zookeeper::Zxid zxid;
    Instant at{};
    sim::EventId fact;
  };
  Reply last_;
  std::int64_t events_ = 0;
};

class SessionsEndRight : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::SessionExpired, zookeeper::SessionClosed,
                       zookeeper::ConnectionClosed, zookeeper::SessionResumed,
                       zookeeper::ConnectionRefused>();
    if (const auto* expired = event.as<zookeeper::SessionExpired>()) {
      ++ends_;
      if (expired->silence >= expired->timeout) return;
      findings.violation(
          "Z-INV-13",
          Phrase("session {} expired after {} without a heartbeat, before its timeout of {}",
                 zookeeper::hex_of(expired->session), expired->silence, expired->timeout));
    } else if (const auto* closed = event.as<zookeeper::SessionClosed>()) {
      ++ends_;
      if (closed->left_behind == 0) return;
      findings.violation("Z-INV-12",
                         Phrase("session {} is closed, but {} of its ephemeral znodes still exist",
                                zookeeper::hex_of(closed->session), closed->left_behind));
    } else if (const auto* broken = event.as<zookeeper::ConnectionClosed>()) {
      if (broken->why == "replaced") replaced_ = Replaced{broken->session, event.at, event.id};
    } else if (event.as<zookeeper::SessionResumed>() != nullptr) {
      replaced_.reset();
    } else if (const auto* refused = event.as<zookeeper::ConnectionRefused>()) {
      // A server closes, checks and refuses at one instant. Whom it turned away for another reason
      // knew the password.
      const auto replaced = std::exchange(replaced_, std::nullopt);
      if (refused->why != "bad-password" || !replaced || replaced->at != event.at) return;
      // After a freeze it serves several connections at one instant, each in an event of its own.
      if (event.id != replaced->fact + 1) return;
      findings.violation(
          "Z-SE-13",
          Phrase("{} sent a wrong password for session {}, which disconnected the session's owner",
                 refused->client, zookeeper::hex_of(replaced->session)),
          {replaced->fact});
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("Z-INV-12", Phrase("{} ZooKeeper sessions ended", ends_));
  }

 private:
  struct Replaced {
    zookeeper::SessionId session;
    Instant at{};
    sim::EventId fact;
  };
  std::optional<Replaced> replaced_;  // closed for another connection that has not taken over yet
  std::int64_t ends_ = 0;
};

}  // namespace

CheckerFactory acknowledged_writes_survive() {
  return {"zookeeper-writes-survive", [] { return std::make_unique<AcknowledgedWritesSurvive>(); }};
}
CheckerFactory events_before_replies() {
  return {"zookeeper-events-come-first", [] { return std::make_unique<EventsBeforeReplies>(); }};
}
CheckerFactory sessions_end_right() {
  return {"zookeeper-sessions-end-right", [] { return std::make_unique<SessionsEndRight>(); }};
}

}  // namespace logquake::scenario
