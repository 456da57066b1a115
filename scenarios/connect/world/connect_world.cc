#include "scenarios/connect/world/connect_world.h"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/connect/data/config_definition.h"
#include "scenarios/common/listening.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/wal_capture.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/properties_text.h"
#include "sim/injector.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

Phrase line_of_missing(const RowTracker& rows, const std::string& first, std::int64_t count) {
  const auto& route = rows.route();
  return Phrase("{} is still missing {} row{} of {}, starting with {}={}", route.to, count,
                count == 1 ? "" : "s", route.from, route.key, first);
}

ConnectWorld::ConnectWorld(sim::Simulation& simulation, const KafkaPlan& plan,
                           const PlannedConnectors& connectors, const ClusterWorld& cluster)
    : simulation_(simulation),
      plan_(plan),
      view_(cluster.view()),
      terminals_(command_load(), plan),
      obstacles_(sim::SharedView<Obstacles>().fed_by(simulation.trace())) {
  if (!plan.operations.connectors.empty()) listening(simulation, copies_);
  if (!plan.sinks.empty()) listening(simulation, sink_pace_);
  if (plan.cluster.connect_workers > 0) {
    listening(simulation, assignments_);
    listening(simulation, source_restarts_);
  }
  if (plan.cluster.connect_workers > 0 && !plan.cluster.standalone_connectors) {
    const auto named = connect::setting_in(plan.worker_settings, "config.storage.topic");
    stale_workers_ = listening(
        simulation, std::make_shared<MisledWorkers>(named.empty() ? "connect-configs" : named,
                                                    cluster.permitted_losses()));
  }
  for (const auto& route : plan.routes)
    rows_.push_back(shared_rows(route).fed_by(simulation.trace()));
  for (const auto& capture : captures_of(plan, connectors)) {
    first_offsets_->add(capture.connector, capture.settings.snapshot_mode != "initial_only");
    if (capture.settings.engine().has_wal) {
      wal_connectors_.push_back(capture.connector);
    } else {
      captures_.push_back(shared_changes(capture).fed_by(simulation.trace()));
    }
  }
  if (!wal_connectors_.empty() || !captures_.empty()) listening(simulation, first_offsets_);
  if (!wal_connectors_.empty()) wal_ = shared_wal_captures(plan.cluster).fed_by(simulation.trace());
  add_roles();
}

void ConnectWorld::add_roles() {
  auto& injector = simulation_.injector();
  injector.add_role("connect-leader", [this](std::string_view) {
    const auto* node = simulation_.find_node(
        plan_.cluster.connect_workers == 1 ? "connect-1" : assignments_->leader());
    return node == nullptr ? std::vector<sim::NodeId>{} : std::vector<sim::NodeId>{node->id()};
  });
  injector.add_role("connect-follower", [this](std::string_view) {
    for (const auto& [node, worker] : assignments_->workers()) {
      if (worker.joined && node != assignments_->leader())
        return std::vector{simulation_.node(node).id()};
    }
    return std::vector<sim::NodeId>{};
  });
  injector.add_role("worker-of", [this](std::string_view task) {
    std::vector<sim::NodeId> nodes;
    for (const auto& [node, worker] : assignments_->workers()) {
      if (worker.running.contains(std::string(task))) nodes.push_back(simulation_.node(node).id());
    }
    return nodes;
  });
}

std::vector<Pending> ConnectWorld::warm_up() {
  first_offsets_->hurry();
  auto missing = pending();
  for (auto& each : first_offsets_->pending()) {
    if (const auto obstacle = obstacles_->of_named(each.subject)) each.why = obstacle->why;
    missing.push_back(std::move(each));
  }
  return missing;
}

void ConnectWorld::healed(const std::set<std::string>& gone) {
  terminals_.give_up(gone);
  for (const auto& node : Cluster(plan_.cluster).connect_nodes())
    workers_left_ -= gone.contains(node) ? 1 : 0;
}

std::vector<DeadEnd> ConnectWorld::missing_workers() const {
  std::vector<DeadEnd> all;
  for (const auto& each : workers_left_ == 0 ? pending() : std::vector<Pending>())
    all.push_back(dead_end(each, excuses::client_is_gone,
                           Phrase("every Connect worker is permanently down")));
  return all;
}

std::vector<DeadEnd> ConnectWorld::stuck_on_postgres() const {
  std::vector<DeadEnd> all;
  for (const auto& each : pending()) {
    const auto* capture = wal_ && each.kind == pending_capture ? wal_->find(each.subject) : nullptr;
    if (capture != nullptr && capture->is_streaming() && capture->slot().is_failover) {
      if (const auto held = capture->history().why_held_back())
        all.push_back(dead_end(each, *held.excuse, held.why));
    } else if (each.kind == pending_sink &&
               obstacles_->rejects_placeholder(kafka::parse_topic_partition(each.subject)->topic)) {
      all.push_back(
          dead_end(each, excuses::toast_placeholder,
                   Phrase("the placeholder for an unchanged large value is not valid JSON"),
                   {report::topic_scope(kafka::parse_topic_partition(each.subject)->topic)}));
    }
  }
  return all;
}

void ConnectWorld::explain_table_stall(Outage& stall) const {
  const auto& wait = obstacles_->last_slot_wait();
  if (wait && stall.cause.why == wait->why)
    stall.cause = {stall.cause.excuse, wait->why, wait->facts,
                   Phrase::translatable(causes::slot_wait.text), causes::slot_wait.name};
}

std::vector<Pending> ConnectWorld::pending() const {
  std::vector<Pending> pending;
  if (!plan_.cluster.standalone_connectors && workers_left_ > 0) {
    for (auto& line : assignments_->unsettled(static_cast<std::size_t>(workers_left_)))
      pending.push_back({std::move(line), "C-INV-31"});
  }
  for (const auto& rows : rows_) {
    std::int64_t count = 0;
    const auto missing = rows->missing(1, count);
    if (count == 0) continue;
    pending.push_back({line_of_missing(*rows, missing.front(), count), "C-INV-63",
                       obstacles_->of_row(*rows, missing.front()).why, std::string(pending_table),
                       rows->route().from + ">" + rows->route().to});
  }
  const auto await = [&](const std::string& connector, const std::optional<Phrase>& lack,
                         const char* clause) {
    if (!lack) return;
    const auto obstacle = obstacles_->of_named(connector);
    pending.push_back({*lack, clause, obstacle ? obstacle->why : Phrase(),
                       std::string(pending_capture), connector});
  };
  for (const auto& changes : captures_)
    await(changes->capture().connector, changes->lack(), "C-INV-15");
  for (const auto& name : wal_connectors_) {
    if (const auto* capture = wal_->find(name))
      await(name, capture->lack(), capture->is_streaming() ? "PG-INV-9" : "PG-INV-12");
  }
  auto topics = plan_.folded_topics;
  std::ranges::copy_if(
      plan_.uncompared, std::back_inserter(topics),
      [this](const std::string& topic) { return obstacles_->rejects_placeholder(topic); });
  for (const auto& [partition, line] : view_.sinks_behind(topics)) {
    const auto obstacle = obstacles_->of_sink_lag(partition.topic);
    pending.push_back({line, "C-INV-60", obstacle ? obstacle->why : Phrase(),
                       std::string(pending_sink), to_string(partition)});
  }
  return pending;
}

// A worker that has read more of the config topic than it has now never agrees with the others
// (C-GRP-4), where nobody restarts it.
std::vector<DeadEnd> ConnectWorld::endless_rebalances(const World& whole) const {
  if (!stale_workers_ || plan_.operations.restarts_failed || !assignments_->is_in_storm())
    return {};
  const auto* lost = stale_workers_->loss();
  if (lost == nullptr) return {};
  std::vector<DeadEnd> all;
  for (const Pending& each : whole.pending()) {
    all.push_back(dead_end(each, *lost->entry,
                           Phrase("the workers rebalance forever, because the config topic lost "
                                  "records that one of them had read: {}",
                                  lost->why)));
  }
  return all;
}

// A sink that still comes to new records is slow, and not stuck.
std::vector<DeadEnd> ConnectWorld::rows_of_busy_sinks(const World& whole) const {
  constexpr Duration lately = 5s;  // chosen: many polls
  std::vector<DeadEnd> late;
  std::set<std::string> unput;  // subjects
  for (const auto& rows : rows_) {
    std::int64_t count = 0;
    const auto missing = rows->missing(1, count);
    if (count > 0 && obstacles_->of_row(*rows, missing.front()).waits_for_a_sink)
      unput.insert(rows->route().from + ">" + rows->route().to);
  }
  for (const Pending& each : whole.pending()) {
    const bool waits_for_a_sink = each.kind == pending_sink || unput.contains(each.subject);
    if (waits_for_a_sink && sink_pace_->has_advanced_since(simulation_.now() - lately))
      late.push_back(
          {each.line, {}, Phrase("a sink is still catching up: increase `settle`"), true});
  }
  return late;
}

std::optional<std::vector<DeadEnd>> ConnectWorld::delayed_rebalance(const World& whole) const {
  constexpr Duration round = 30s;  // chosen: to join, to start, and to catch up
  if (const auto ends = assignments_->delay_ends(); ends && simulation_.now() < *ends + round) {
    std::vector<DeadEnd> all;
    for (const Pending& each : whole.pending()) {
      all.push_back({each.line,
                     {},
                     Phrase("the tasks of a lost worker are not reassigned until {} "
                            "(scheduled.rebalance.max.delay.ms): increase `settle`",
                            to_text(*ends)),
                     true});
    }
    return all;
  }
  return std::nullopt;
}

// None of this is demanded, but a run that ends before anything was copied shows nothing.
bool ConnectWorld::is_copying() const {
  const auto is_idle = [this](const CopyingSink& sink) {
    return copies_->rows_of(sink.connector) == 0;
  };
  return !copies_->idle_sources().empty() || copies_->has_open_letters() ||
         std::any_of(plan_.sinks.begin(), plan_.sinks.end(), is_idle) ||
         (plan_.awaits_sources && copies_->is_reading()) ||
         !view_.sinks_behind(plan_.uncompared).empty();
}

bool ConnectWorld::lacks_rows() const {
  return std::ranges::any_of(rows_, [](const auto& rows) { return rows->lacks_rows(); });
}

std::vector<std::string> ConnectWorld::silent_connectors() const {
  std::vector<std::string> silent;
  if (!view_.sinks_behind(plan_.folded_topics).empty() || lacks_rows())
    silent = obstacles_->silent_connectors();
  for (auto& name : assignments_->with_failed_zombies()) {
    if (!contains(silent, name)) silent.push_back(std::move(name));
  }
  return silent;
}

void ConnectWorld::repair(sim::Node& terminal) const {
  if (stale_workers_) stale_workers_->treat(simulation_, terminal);
}

}  // namespace logquake::scenario
