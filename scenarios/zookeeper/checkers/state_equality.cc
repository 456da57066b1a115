#include <map>
#include <memory>
#include <string>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/history_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/by_zxid.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::counter_of;
using zookeeper::Zxid;

class StateEquality : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::TransactionDelivered, zookeeper::SnapshotTaken,
                       zookeeper::ServingStarted, zookeeper::HistoryReplaced,
                       zookeeper::ServerRecovered, zookeeper::HistoryReplayed,
                       zookeeper::ServerStarted>();
    horizon_.on_fact(event);
    if (horizon_->has_moved()) erase_below(horizon_->zxid(), states_);
    if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
      auto& server = servers_[event.node];
      server.applied = delivered->zxid;
      if (delivered->zxid >= server.in_snapshot)
        take(delivered->zxid, delivered->digest, event, findings);
    } else if (const auto* taken = event.as<zookeeper::SnapshotTaken>()) {
      servers_[event.node].note_snapshot(taken->zxid);
    } else if (const auto* serving = event.as<zookeeper::ServingStarted>()) {
      take(serving->zxid, serving->digest, event, findings);
    } else if (const auto* replaced = event.as<zookeeper::HistoryReplaced>()) {
      take(replaced->zxid, replaced->digest, event, findings);
    } else if (const auto* recovered = event.as<zookeeper::ServerRecovered>()) {
      auto& server = servers_[event.node];
      // It may have ended between writing a snapshot and telling of it.
      if (recovered->snapshot > server.snapshot) server.note_snapshot(recovered->snapshot);
      if (recovered->zxid >= server.in_snapshot)
        take(recovered->zxid, recovered->digest, event, findings);
    } else if (const auto* replayed = event.as<zookeeper::HistoryReplayed>()) {
      judge_replay(*replayed, findings);
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      // A standalone server gives the numbers again that a crash took from it.
      if (started->mode == "standalone") erase_above(started->zxid, states_);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-9", compared_, Phrase("states compared"));
  }

 private:
  struct State {
    std::uint64_t digest = 0;
    bool is_from_disk = false;
    std::string node;
    sim::EventId fact;
  };

  void take(Zxid zxid, std::uint64_t digest, const sim::TraceEvent& event, Findings& findings) {
    if (counter_of(zxid) == 0) return;  // a marker, or nothing yet
    const bool is_from_disk = event.as<zookeeper::ServerRecovered>() != nullptr;
    const auto [at, is_new] = states_.try_emplace(
        zxid, State{digest, is_from_disk, std::string(event.node_name), event.id});
    if (is_new) return;
    ++compared_;
    const auto& other = at->second;
    if (other.digest == digest) return;
    findings.violation(is_from_disk || other.is_from_disk ? "Z-INV-8" : "Z-INV-9",
                       Phrase("at zxid {} the state of {} differs from that of {}", hex_of(zxid),
                              event.node_name, other.node),
                       {other.fact});
  }

  void judge_replay(const zookeeper::HistoryReplayed& replayed, Findings& findings) {
    const auto found = states_.find(replayed.zxid);
    if (found == states_.end()) return;
    ++compared_;
    if (found->second.digest == replayed.digest) return;
    findings.violation("Z-INV-8",
                       Phrase("replaying snapshot {} of {} and its log gives a state at zxid {} "
                              "that differs from what {} served",
                              hex_of(replayed.snapshot), replayed.server, hex_of(replayed.zxid),
                              found->second.node),
                       {found->second.fact});
  }

  /// A fuzzy snapshot may hold what others have committed and its own log has not got yet (Z-ST-3):
  /// after a restart the state is that of no zxid until the server is so far again.
  struct Server {
    Zxid applied;
    Zxid snapshot;     // the name of the latest
    Zxid in_snapshot;  // at most

    void note_snapshot(Zxid name) {
      snapshot = name;
      in_snapshot = applied;
    }
  };
  std::map<sim::NodeId, Server> servers_;
  sim::SharedView<Horizon> horizon_;
  ByZxid<State> states_;  // the first that anybody told
  std::int64_t compared_ = 0;
};

}  // namespace

CheckerFactory zookeeper_state_equality() {
  return {"zookeeper-state-equality", [] { return std::make_unique<StateEquality>(); }};
}

}  // namespace logquake::scenario
