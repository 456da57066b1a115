#include "scenarios/connect/views/worker_shares.h"

#include <algorithm>

#include "models/connect/facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void WorkerShares::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<sim::NodeStarted, connect::WorkerStarted, connect::ConnectorConfigured,
                     connect::TasksCommitted, connect::GroupJoined, connect::CoordinatorLost,
                     connect::ConnectorRemoved, connect::TaskStarted, connect::TaskStopped,
                     connect::TaskCancelled, connect::TaskFailed, connect::StatusWritten>();
  if (const auto* started = event.as<sim::NodeStarted>()) {
    workers_.erase(started->node);
  } else if (event.as<connect::WorkerStarted>() != nullptr ||
             event.as<connect::ConnectorConfigured>() != nullptr ||
             event.as<connect::TasksCommitted>() != nullptr) {
    workers_.try_emplace(std::string(event.node_name));
  }
  if (!event.kind().starts_with("connect.")) return;
  const auto known = workers_.find(event.node_name);
  if (known == workers_.end()) return;
  Worker& worker = known->second;
  if (const auto* joined = event.as<connect::GroupJoined>()) {
    worker.joined = *joined;
    worker.joined_at = event.at;
    ++rounds_;
    if (joined->leader == joined->worker) leader_ = event.node_name;
  } else if (event.as<connect::CoordinatorLost>() != nullptr) {
    worker.joined.reset();
  } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    worker.tasks.try_emplace(configured->connector, worker.committed[configured->connector]);
  } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
    worker.tasks.erase(removed->connector);
    worker.committed.erase(removed->connector);
  } else if (const auto* committed = event.as<connect::TasksCommitted>()) {
    const std::int32_t count = committed->inconsistent ? 0 : committed->tasks;
    worker.committed[committed->connector] = count;
    if (worker.tasks.contains(committed->connector)) worker.tasks[committed->connector] = count;
  } else {
    on_fact_of_task(worker, event);
  }
}

void WorkerShares::on_fact_of_task(Worker& worker, const sim::TraceEvent& event) {
  const auto name = [](const auto& fact) { return format("{}-{}", fact.connector, fact.task); };
  const auto take_over = [&](const auto& fact) {
    const auto task = name(fact);
    worker.failed.erase(task);
    worker.failed_zombies.erase(task);
    for (auto& [node, other] : workers_) {
      if (other.failed.contains(task)) other.failed_zombies[task] = fact.connector;
    }
  };
  if (const auto* started = event.as<connect::TaskStarted>()) {
    worker.running[name(*started)] = event.id;
    take_over(*started);
    last_starts_[name(*started)] = event.node;
  } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
    worker.running.erase(name(*stopped));
    worker.failed.erase(name(*stopped));
  } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
    worker.running.erase(name(*cancelled));
    take_over(*cancelled);
  } else if (const auto* failed = event.as<connect::TaskFailed>()) {
    const auto task = name(*failed);
    worker.failed.insert(task);
    worker.failed_zombies.erase(task);
    if (worker.running.erase(task) > 0 && last_starts_.at(task) != event.node)
      worker.failed_zombies[task] = failed->connector;
    // A group that lost its state counts generations anew, and workers ignore a status of a lower one.
    if (worker.joined && worker.joined->generation < status_generations_[task])
      worker.failed_zombies[task] = failed->connector;
  } else if (const auto* status = event.as<connect::StatusWritten>(); status && status->task) {
    auto& highest = status_generations_[format("{}-{}", status->connector, *status->task)];
    highest = std::max(highest, status->generation);
  }
}

std::vector<Phrase> WorkerShares::unsettled(std::size_t workers) const {
  const auto leader = workers_.find(leader_);
  if (leader == workers_.end() || !leader->second.joined)
    return {Phrase("the Connect workers have no leader")};
  const auto is_member = [&leader](const auto& entry) {
    return entry.second.joined &&
           entry.second.joined->generation == leader->second.joined->generation;
  };
  const auto members = static_cast<std::size_t>(std::ranges::count_if(workers_, is_member));
  if (members < workers)
    return {Phrase("only {} of {} Connect workers are in their group", members, workers)};
  std::vector<Phrase> lines;
  std::map<std::string, std::size_t> loads;
  for (const auto& [connector, count] : leader->second.tasks) {
    for (std::int32_t number = 0; number < count; ++number) {
      const std::string task = format("{}-{}", connector, number);
      std::size_t holders = 0;
      for (const auto& [node, worker] : workers_) {
        const bool holds = worker.joined && contains(worker.joined->tasks, task);
        holders += holds ? 1 : 0;
        loads[node] += holds ? 1 : 0;
      }
      if (holders != 1) lines.push_back(Phrase("task {} is assigned to {} workers", task, holders));
    }
  }
  if (!lines.empty() || loads.empty()) return lines;
  const auto [least, most] =
      std::ranges::minmax_element(loads, {}, [](const auto& load) { return load.second; });
  if (most->second > least->second + 1)
    lines.push_back(Phrase("tasks are unbalanced: {} has {} tasks, and {} has {}", most->first,
                           most->second, least->first, least->second));
  return lines;
}

std::optional<Instant> WorkerShares::delay_ends() const {
  const auto leader = workers_.find(leader_);
  if (leader == workers_.end()) return std::nullopt;
  const auto& joined = leader->second.joined;
  if (!joined || joined->delay == Duration::zero()) return std::nullopt;
  return leader->second.joined_at + joined->delay;
}

bool WorkerShares::is_in_storm() const {
  constexpr std::int32_t most_rounds = 1000;  // chosen: a storm has 200 in a second
  return rounds_ > most_rounds;
}

std::vector<std::string> WorkerShares::with_failed_zombies() const {
  std::vector<std::string> connectors;
  for (const auto& [node, worker] : workers_) {
    for (const auto& [task, connector] : worker.failed_zombies) {
      if (worker.joined && contains(worker.joined->tasks, task)) connectors.push_back(connector);
    }
  }
  return connectors;
}

}  // namespace logquake::scenario
