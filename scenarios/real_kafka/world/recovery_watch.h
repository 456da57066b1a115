// Tells a real server that stays broken after healing from one that needs more time or an operator.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/real_kafka/ledger/observed_brokers.h"
#include "scenarios/real_kafka/world/observer.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real {

/// Borrows all that it is given.
class RecoveryWatch {
 public:
  RecoveryWatch(sim::Simulation& simulation, const KafkaPlan& plan, const Observations& seen,
                const ObservedBrokers& brokers);

  void healed(const std::set<std::string>& gone);
  /// The brokers that do not serve, and the partitions that lack a leader or a replica.
  std::vector<Pending> pending_brokers() const;
  /// Call often after healing. `crash_loop` names a server that keeps exiting, or is empty.
  void look(const Phrase& crash_loop);

  /// The first thing found that will not recover, although it should.
  const std::optional<Pending>& breakage() const { return breakage_; }
  /// Why that work may still be pending on correct servers.
  Phrase why_unproven(const Pending& pending) const;
  /// For how long the connector has kept failing on a healthy cluster; zero if it has recovered.
  Duration failing_time(const ConnectorState& connector) const;

 private:
  Duration healthy_time() const;
  void look_at_workers();
  void look_at_transactions();

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  const Observations& seen_;
  const ObservedBrokers& brokers_;
  Duration patience_;
  Instant healed_at_{};
  std::set<std::string> gone_;
  Phrase lasting_fault_;  // that healing does not undo
  Instant last_healthy_{};
  Instant last_unhealthy_{};
  std::optional<Pending> breakage_;
};

/// For a sim::SharedView: how the checker reaches the watch.
struct RecoveryLink {
  const RecoveryWatch* watch = nullptr;
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

inline constexpr std::string_view recovery_name = "servers-recover";
/// Fails a run that has a breakage.
CheckerFactory recovery_checker();

}  // namespace logquake::scenario::real
