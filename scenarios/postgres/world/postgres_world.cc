#include "scenarios/postgres/world/postgres_world.h"

#include "models/postgres/wire/messages.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/operator_plan.h"
#include "scenarios/database/excuses.h"
#include "scenarios/postgres/views/server_health.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

void fence(sim::Simulation& simulation, std::set<std::string>& fenced, const std::string& server) {
  if (!fenced.insert(server).second) return;
  simulation.after(
      {}, [&simulation, server] { simulation.crash_process(simulation.node(server).id()); });
}

bool can_be_promoted(const ServerHealth& group, const std::string& standby) {
  const auto running = group.member(standby).inspector.lock();
  return running && running->is_standby() && running->wal().timeline == group.timeline();
}

/// Empty if none is left.
std::string most_advanced_standby(const ServerHealth& group) {
  std::string best;
  for (const auto& [name, member] : group.members()) {
    if (name == group.primary() || member.is_replaced || group.server(name).stuck) continue;
    if (best.empty() || member.reached.written > group.member(best).reached.written) best = name;
  }
  return best;
}

/// Like a failover manager, it also gives the other standbys their slots. False: try again.
bool try_promotion(sim::Node& node, database::ConnectionSettings login, const ServerHealth& group) {
  login.database = "postgres";
  auto client = database::DatabaseClient::connect(node, login);
  if (!client) return false;
  const auto& standby = login.address.host;
  if (group.member(standby).is_replaced) return true;
  if (group.primary() != standby && !client->execute("SELECT pg_promote()")) return false;
  for (const auto& [name, other] : group.members()) {
    if (name == standby || other.is_replaced || other.slot.empty()) continue;
    const auto made = client->execute(
        format("SELECT pg_create_physical_replication_slot('{}', true)", other.slot));
    if (!made && made.error().sqlstate != "42710") return false;
  }
  return group.primary() == standby;
}

Status request_shutdown(sim::Simulation& simulation, const sim::Address& server) {
  auto& terminal = simulation.node(operator_node);
  if (simulation.state_of(terminal.id()) != sim::Simulation::NodeState::up)
    return Error{ErrorCode::unreachable, "the operator's machine does not run"};
  terminal.spawn("pg_ctl", [&terminal, server] {
    auto connection = terminal.connect(server, 10s);
    const bool is_sent = connection && connection->send(postgres::ShutdownRequest{});
    terminal.record(OperatorActed{std::string(stop_postgres_action), server.host,
                                  is_sent ? "done" : "the server does not answer"});
  });
  return {};
}

std::vector<Pending> pending_of_servers(const ServerHealth& group) {
  std::vector<Pending> pending;
  const auto primary = group.inspector();
  for (const auto& [name, member] : group.members()) {
    const auto& server = group.server(name);
    if (member.is_replaced || server.stuck) continue;  // a checker has reported it
    const auto running = member.inspector.lock();
    if (!running) {
      pending.push_back({Phrase("{} is down", name), "PG-WAL-6",
                         server.down ? server.down->what : "", "postgres-start", name});
    } else if (name == group.primary()) {
      if (group.waiting_commits() > 0)
        pending.push_back({Phrase("commits on {} wait for synchronous standbys", name), "PG-REP-3",
                           "", "postgres-commit", name});
    } else if (const auto lag =
                   primary ? primary->last_commit().value() - running->last_commit().value() : 0;
               lag > 0) {
      pending.push_back({Phrase("standby {} is behind {}", name, group.primary()), "PG-INV-2", "",
                         "postgres-standby", name, lag});
    }
  }
  return pending;
}

Grant why_never(const Pending& work, const ServerHealth& group) {
  if (const auto& down = group.server(work.subject).down; down && down->grant) return down->grant;
  if (work.kind == "postgres-commit" &&
      !group.can_have_quorum(group.inspector()->setting("synchronous_standby_names")))
    return {&excuses::pg_synchronous_wait, Phrase("too few standbys of those names can follow")};
  const auto& slot = group.member(work.subject).slot;
  if (work.kind == "postgres-standby" && !slot.empty() &&
      !group.server(group.primary()).slots.contains(slot))
    return {&excuses::pg_removed_wal, Phrase("{} has no slot {}", group.primary(), slot)};
  return group.damage();
}

}  // namespace

PostgresWorld::PostgresWorld(sim::Simulation& simulation, const KafkaPlan& plan)
    : simulation_(simulation), plan_(plan) {
  for (auto& view : ServerHealth::of(plan.cluster))
    groups_.push_back(std::move(view).fed_by(simulation.trace()));
  if (groups_.empty()) return;
  add_roles();
  simulation.injector().add_action(std::string(failover_action), [this](std::string_view standby) {
    return fail_over(std::string(standby));
  });
  simulation.injector().add_action(
      std::string(stop_postgres_action), [this](std::string_view name) -> Status {
        if (auto problem = stop_postgres_problem(plan_.cluster, name); !problem.empty())
          return Error{ErrorCode::not_found, std::move(problem)};
        const std::string server(name);
        return request_shutdown(simulation_, {server, server_named(plan_.cluster, server)->port});
      });
  // A promotion by pg_promote() is a failover too: two primaries are not modelled.
  simulation.trace().subscribe_selective(
      [&simulation, groups = groups_, fenced = fenced_](const sim::TraceEvent& event) {
        event.subscribe_to<postgres::Promoted>();
        if (event.as<postgres::Promoted>() == nullptr) return;
        for (const auto& group : groups) {
          for (const auto& [name, member] : group->members()) {
            if (member.is_replaced) fence(simulation, *fenced, name);
          }
        }
      });
}

void PostgresWorld::add_roles() {
  for (const std::string role : {"primary", "standby"}) {
    simulation_.injector().add_role(role, [this, role](std::string_view) {
      std::vector<sim::NodeId> nodes;
      for (const auto& group : groups_) {
        for (const auto& [name, member] : group->members()) {
          if (!fenced_->contains(name) && (name == group->primary()) == (role == "primary"))
            nodes.push_back(simulation_.node(name).id());
        }
      }
      return nodes;
    });
  }
  // The network asks this role for the machine behind a host name.
  simulation_.injector().add_role(
      "host", [this](std::string_view host) -> std::vector<sim::NodeId> {
        for (const auto& group : groups_) {
          if (group->members().contains(host) && group->member(host).is_replaced)
            return {simulation_.node(group->primary()).id()};
        }
        return {};
      });
}

Status PostgresWorld::fail_over(const std::string& server) {
  auto& terminal = simulation_.node(operator_node);
  if (simulation_.state_of(terminal.id()) != sim::Simulation::NodeState::up)
    return Error{ErrorCode::unreachable, "the operator's machine does not run"};
  for (const auto& group : groups_) {
    if (!group->members().contains(server)) continue;
    if (fenced_->contains(group->primary()))
      return Error{ErrorCode::unreachable, "another failover is in progress"};
    const auto& first = server_named(plan_.cluster, server)->primary;
    const auto standby = first.empty() ? most_advanced_standby(*group) : server;
    if (standby.empty() || !can_be_promoted(*group, standby)) break;
    fence(simulation_, *fenced_, group->primary());
    auto login = as_operator(*server_named(plan_.cluster, first.empty() ? server : first));
    login.address.host = standby;
    terminal.spawn("failover", [&terminal, login, group] {
      while (!try_promotion(terminal, login, *group)) terminal.sleep_for(1s);
      terminal.record(OperatorActed{std::string(failover_action), login.address.host, "done"});
    });
    return {};
  }
  return Error{ErrorCode::unreachable, "the standby is down, or does not follow the primary"};
}

std::vector<Pending> PostgresWorld::warm_up() {
  *is_warming_up_ = true;
  std::vector<Pending> missing;
  for (const auto& group : groups_) {
    for (const auto& [name, member] : group->members()) {
      const auto running = member.inspector.lock();
      if (!running || !running->is_standby() || running->setting("sync_replication_slots") != "on")
        continue;
      for (const auto& [slot, state] : group->server(group->primary()).slots) {
        if (state.failover && !group->server(name).slots.contains(slot))
          missing.push_back(
              {Phrase("the failover slot {} is not synchronized to {}", slot, name), "PG-REP-6"});
      }
    }
  }
  return missing;
}

std::vector<Pending> PostgresWorld::pending() const {
  std::vector<Pending> all;
  for (const auto& group : groups_)
    std::ranges::move(pending_of_servers(*group), std::back_inserter(all));
  return all;
}

std::vector<DeadEnd> PostgresWorld::dead_ends_of(const std::vector<Pending>& dependent) const {
  std::vector<DeadEnd> all;
  for (const auto& group : groups_) {
    for (const auto& work : pending_of_servers(*group)) {
      const auto grant = why_never(work, *group);
      if (!grant) continue;
      DeadEnd cause{work.line, std::string(grant.excuse->clause), grant.why, false, grant.excuse};
      all.push_back(cause.about(work));
      if (work.subject != group->primary()) continue;
      cause.why = Phrase("{}: {}", work.line, grant.why);
      for (const auto& each : dependent) all.push_back(cause.about(each));
    }
  }
  return all;
}

}  // namespace logquake::scenario
