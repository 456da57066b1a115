#include "scenarios/database/world/database_world.h"

#include <set>
#include <utility>

#include "scenarios/common/client_inbox.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

DatabaseWorld::DatabaseWorld(sim::Simulation& simulation, const KafkaPlan& plan)
    : simulation_(simulation),
      plan_(plan),
      clients_(sql_load(), plan),
      vanished_clients_(sim::SharedView<VanishedClients>().fed_by(simulation.trace())) {
  if (plan.has_replicas) replicas_ = sim::SharedView<ReplicaLag>().fed_by(simulation.trace());
}

void DatabaseWorld::prepare(ClusterSettings& /*settings*/, OperatorProgress& progress) {
  progress.dead_sessions = [this] { return dead_sessions(); };
}

void DatabaseWorld::write_first_round() {
  clients_.start(simulation_);
  for (const auto& client : clients_.progress()) client->is_held = true;
}

void DatabaseWorld::start_load() {
  if (clients_.progress().empty()) clients_.start(simulation_);
  for (const auto& client : clients_.progress()) client->is_held = false;
}

void DatabaseWorld::healed(const std::set<std::string>& gone) {
  clients_.give_up(gone);
  healed_at_ = simulation_.now();
}

// After a partition, TCP still delivers a statement that its client has given up.
bool DatabaseWorld::has_work_in_flight() const {
  constexpr Duration retransmission = 60s;  // chosen: the back-off after a minute's partition
  return simulation_.now() < healed_at_ + retransmission &&
         !simulation_.injector().struck().empty() &&
         std::ranges::any_of(clients_.progress(),
                             [](const auto& client) { return !client->trouble.empty(); });
}

std::vector<Pending> DatabaseWorld::pending() const {
  if (!replicas_) return {};
  std::vector<Pending> pending;
  for (auto& [line, why] : replicas_->lagging())
    pending.push_back({std::move(line), "C-INV-82", std::move(why)});
  return pending;
}

std::vector<Phrase> idle_statements(const KafkaPlan& plan, const Loads& loads) {
  const auto with_error = [](const std::string& error) {
    return error.empty() ? "" : ": " + error;
  };
  std::vector<Phrase> lines;
  for (std::size_t at = 0; at < loads.size(); ++at) {
    if (loads[at]->inbox && !loads[at]->inbox->was_used()) continue;
    const auto& database = plan.sql[at].connection.database;
    if (loads[at]->parts.empty())
      lines.push_back(
          Phrase("no statement on {} was executed{}", database, with_error(loads[at]->trouble)));
    for (const auto& [statement, part] : loads[at]->parts) {
      if (part.done == 0 && !lacks_replica_identity(part.trouble))
        lines.push_back(Phrase("{} of {} statements on {} failed{} ({})", part.failed, part.failed,
                               database, with_error(part.trouble), statement));
    }
  }
  return lines;
}

std::vector<report::Timing> DatabaseWorld::timings(
    const std::vector<report::Flow>& /*flows*/) const {
  std::vector<report::Timing> all;
  const auto& loads = clients_.progress();
  for (std::size_t at = 0; at < loads.size(); ++at)
    all.push_back(loads[at]->writes.timing("clients", plan_.sql[at].connection.address.host));
  return all;
}

bool DatabaseWorld::is_ready() const {
  if (!replicas_) return true;
  std::set<std::string> delayed;  // their schema would arrive after the start-up timeout
  for (const auto& server : plan_.cluster.databases) {
    if (server.delay >= 1min) delayed.insert(server.node);
  }
  return replicas_->lagging(delayed).empty();
}

std::vector<OperatorProgress::DeadSession> DatabaseWorld::dead_sessions() const {
  std::vector<OperatorProgress::DeadSession> sessions;
  for (const auto& client : vanished_clients_->present()) {
    for (const auto& server : plan_.cluster.databases) {
      if (server.node == client.server)
        sessions.push_back({as_operator(server), client.connection});
    }
  }
  return sessions;
}

}  // namespace logquake::scenario
