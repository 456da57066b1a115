#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <string>

#include "harness/scenario/run_facts.h"
#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using zookeeper::SessionId;

// Chosen: ten times what a write takes over the farthest machines, and less than clients wait
// between two pings, which wake what was forgotten.
constexpr Duration longest_wait = 1s;
// Chosen: a ping may have to wait for a sync of the disk. Who is less patient than that loses
// healthy peers, and has himself to thank for it.
constexpr Duration least_patience = 200ms;

/// Where no task is held back, an answer needs only its messages and a few fsyncs. One that takes longer
/// has waited for some other client's request.
Duration longest_wait_with(const sim::Options& options) {
  if (options.strategy.kind != sim::Strategy::Kind::fifo) return longest_wait;
  constexpr int hops = 12;  // twice those of a write through a follower
  return std::min<Duration>(
      longest_wait, hops * (options.network.latency_high + options.network.pair_offset) + 30ms);
}

class Answers : public Checker {
 public:
  explicit Answers(const zookeeper::ServerSettings& settings)
      : counter_limit_(settings.counter_limit),
        // A client pings after a third of its timeout, and gives up after another one.
        least_timeout_(3 * least_patience) {
    if (settings.servers.empty()) return;
    // A leader hears of its followers' clients every half tick (Z-SE-5).
    least_timeout_ = std::max(least_timeout_, 2 * settings.tick_time);
    servers_are_patient_ = settings.sync_limit * settings.tick_time >= least_patience;
  }

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* phase = event.as<PhaseBegan>()) is_calm_ = is_calm_ || phase->phase == "load";
    if (!is_calm_) return;
    if (is_over_) return after_faults(event, findings);
    if (event.as<sim::FaultStruck>() != nullptr || event.as<sim::Buggified>() != nullptr) {
      is_over_ = true;
      return;
    }
    judge_waiting(event.at, findings);
    if (const auto* sent = event.as<zookeeper::RequestSent>()) {
      if (event.machine != nullptr)
        longest_wait_ = longest_wait_with(event.machine->simulation().options());
      waiting_.push_back(
          {sent->session, sent->xid, std::string(event.node_name), event.at, event.id});
    } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      ++answers_;
      forget(reply->session, reply->xid);
      // Whoever is next in the session's line was not forgotten.
      for (auto& one : waiting_) {
        if (one.session == reply->session) one.since = event.at;
      }
    } else if (const auto* lost = event.as<zookeeper::RequestLost>()) {
      forget(lost->session, lost->xid);
    } else if (const auto* connected = event.as<zookeeper::ClientConnected>()) {
      if (servers_are_patient_ && connected->timeout >= least_timeout_)
        connected_[connected->session] = std::string(event.node_name);
    } else if (const auto* closed = event.as<zookeeper::SessionClosed>()) {
      connected_.erase(closed->session);
    } else if (const auto* broken = event.as<zookeeper::ClientDisconnected>()) {
      if (connected_.erase(broken->session) == 0) return;  // its server has ended it
      findings.violation(
          "Z-INV-28",
          Phrase("session {} lost its connection ({}), although no fault had been injected",
                 hex_of(broken->session), broken->why));
    } else if (const auto* expired = event.as<zookeeper::SessionExpired>()) {
      judge_expiry(*expired, findings);
    } else if (event.as<zookeeper::ElectionStarted>() != nullptr && servers_are_patient_) {
      findings.violation("Z-INV-28",
                         Phrase("{} is looking for a leader, although no fault had been injected",
                                event.node_name));
    } else if (const auto* proposed = event.as<zookeeper::TransactionProposed>()) {
      // The last number of an epoch: its leader makes room for the next one (Z-ZX-3).
      is_over_ = zookeeper::counter_of(proposed->zxid) + 1 >= counter_limit_;
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      std::erase_if(waiting_, [&](const Waiting& one) { return one.node == exited->node; });
      std::erase_if(connected_, [&](const auto& one) { return one.second == exited->node; });
    }
  }
  void at_end(const Ending& ending, Findings& findings) override {
    if (is_calm_ && !is_over_) judge_waiting(ending.now, findings);
    findings.checked("Z-INV-28", answers_, Phrase("replies before the first fault"));
  }

 private:
  struct HealedSession {
    std::int32_t first_xid = 0;  // sent after healing
    bool works = false;
    int open = 0;
    Instant since{};
  };
  struct Waiting {
    SessionId session;
    std::int32_t xid = 0;
    std::string node;
    Instant since;
    sim::EventId fact;
  };

  // After healing, TCP may take long to retransmit. So the bound holds again for a session once a new
  // write of it has gone all the way through, and until a server leaves the ensemble.
  void after_faults(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* phase = event.as<PhaseBegan>())
      is_healed_ = is_healed_ || phase->phase == "healing";
    if (!is_healed_) return;
    if (event.as<sim::FaultStruck>() != nullptr || event.as<sim::NodeExited>() != nullptr ||
        event.as<zookeeper::ServingStopped>() != nullptr) {
      healed_.clear();
    } else if (const auto* sent = event.as<zookeeper::RequestSent>()) {
      auto& session = healed_.try_emplace(sent->session, HealedSession{sent->xid}).first->second;
      if (session.open++ == 0) session.since = event.at;
    } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      if (auto* session = end_wait(reply->session, reply->xid, event.at, findings))
        session->works =
            session->works || (is_write(reply->op) && reply->error == zookeeper::ErrorCode::ok);
    } else if (const auto* lost = event.as<zookeeper::RequestLost>()) {
      end_wait(lost->session, lost->xid, event.at, findings);
      healed_.erase(lost->session);
    } else if (const auto* connected = event.as<zookeeper::ClientConnected>()) {
      healed_.erase(connected->session);
    }
  }

  HealedSession* end_wait(SessionId id, std::int32_t xid, Instant now, Findings& findings) {
    const auto found = healed_.find(id);
    if (found == healed_.end() || xid < found->second.first_xid) return nullptr;
    auto& session = found->second;
    --session.open;
    if (now - std::exchange(session.since, now) > longest_wait && session.works) {
      findings.violation("Z-INV-28", Phrase("session {} has waited for the reply to request {} for "
                                            "more than {}, although all faults had healed",
                                            hex_of(id), xid, longest_wait));
    }
    return &session;
  }

  void judge_waiting(Instant now, Findings& findings) {
    if (now < next_due_) return;
    const auto longest = std::min_element(
        waiting_.begin(), waiting_.end(),
        [](const Waiting& left, const Waiting& right) { return left.since < right.since; });
    if (longest == waiting_.end()) return;
    const auto& first = *longest;
    next_due_ = first.since + longest_wait_;
    if (now <= next_due_) return;
    findings.violation("Z-INV-28",
                       Phrase("session {} has waited for the reply to request {} for more than {}, "
                              "although no fault had been injected",
                              hex_of(first.session), first.xid, longest_wait_),
                       {first.fact});
  }
  void judge_expiry(const zookeeper::SessionExpired& expired, Findings& findings) const {
    const auto found = connected_.find(expired.session);
    if (found == connected_.end()) return;
    findings.violation(
        "Z-SE-6",
        Phrase(
            "session {} of {} expires while it is connected, although no fault had been injected",
            hex_of(expired.session), found->second));
  }
  void forget(SessionId session, std::int32_t xid) {
    const auto found = std::find_if(waiting_.begin(), waiting_.end(), [&](const Waiting& one) {
      return one.session == session && one.xid == xid;
    });
    if (found != waiting_.end()) waiting_.erase(found);
  }

  std::int64_t counter_limit_;
  Duration longest_wait_ = longest_wait;
  Duration least_timeout_;           // of sessions that must not be lost
  bool servers_are_patient_ = true;  // with each other
  bool is_calm_ = false;
  bool is_over_ = false;
  bool is_healed_ = false;
  std::map<SessionId, HealedSession> healed_;
  std::deque<Waiting> waiting_;
  Instant next_due_;  // nobody has waited too long before
  std::map<SessionId, std::string> connected_;
  std::int64_t answers_ = 0;
};

}  // namespace

CheckerFactory zookeeper_answers(const zookeeper::ServerSettings& settings) {
  return {"zookeeper-answers", [settings] { return std::make_unique<Answers>(settings); }};
}

}  // namespace logquake::scenario
