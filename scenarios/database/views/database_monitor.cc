#include "scenarios/database/views/database_monitor.h"

#include <array>
#include <map>

#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "scenarios/database/views/replica_lag.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

constexpr Metric lock_waits{"logquake_database_lock_waits_total", "node",
                            "Times that a statement waited for a lock", "lock wait"};
constexpr Metric deadlocks{"logquake_database_deadlocks_total", "node",
                           "Statements that failed with a deadlock", "deadlock"};
constexpr Metric replica_lag{"logquake_mariadb_replica_lag_transactions",
                             "node",
                             "Transactions in the primary's binary log that the replica lacks",
                             "transaction",
                             Metric::Worse::growing,
                             "the replica {} lags by {}",
                             10};

constexpr Concern about{Concern::Kind::database};

class DatabaseMonitor final : public Monitor {
 public:
  explicit DatabaseMonitor(std::shared_ptr<const ReplicaLag> replicas)
      : replicas_(std::move(replicas)) {}

  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    if (event.as<database::LockWaited>() != nullptr) {
      ++of(event).lock_waits;
    } else if (const auto* statement = event.as<database::StatementFailed>()) {
      // PostgreSQL's errors have no number, and begin with their SQLSTATE.
      const auto code = statement->number != 0 ? std::to_string(statement->number)
                                               : statement->message.substr(0, 5);
      if (code == "1213" || code == "40P01") ++of(event).deadlocks;
      log.fail(event, about, code);
    } else if (const auto* replica = event.as<database::ReplicaFailed>()) {
      log.fail(event, about, std::to_string(replica->number), {event.node_name, "replica", -1});
    } else if (event.as<database::GroupApplied>() != nullptr) {
      log.succeed(event, {event.node_name, "replica", -1});
    } else if (event.as<database::Recovered>() != nullptr) {
      log.discard(event, about);
    } else if (event.as<database::SemiSyncSwitched>() != nullptr) {
      log.note(event, about);
    } else if (const auto* request = event.as<database::LogRequested>()) {
      if (!request->refusal.empty()) log.fail(event, about, request->refusal);
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&lock_waits, &deadlocks, &replica_lag};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    for (const auto& [name, server] : servers_) {
      readings.add(lock_waits, name, server.lock_waits);
      readings.add(deadlocks, name, server.deadlocks);
    }
    if (!replicas_) return;
    for (const auto& [name, server] : replicas_->servers()) {
      if (!server.primary.empty())
        readings.add(replica_lag, name, replicas_->behind(server.primary, server.position));
    }
  }

 private:
  struct Server {
    std::int64_t lock_waits = 0;
    std::int64_t deadlocks = 0;
  };

  Server& of(const sim::TraceEvent& event) { return servers_[std::string(event.node_name)]; }

  std::shared_ptr<const ReplicaLag> replicas_;  // null without replicas
  std::map<std::string, Server> servers_;
};

}  // namespace

std::unique_ptr<Monitor> database_monitor(sim::Trace& trace, const KafkaPlan& plan) {
  return std::make_unique<DatabaseMonitor>(
      plan.has_replicas ? sim::SharedView<ReplicaLag>().fed_by(trace) : nullptr);
}

}  // namespace logquake::scenario
