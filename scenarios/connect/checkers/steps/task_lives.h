// A checker's state for each task on each worker, which begins anew when the task starts.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "models/connect/data/config_definition.h"
#include "models/connect/facts.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

template <class State>
class ConnectTaskLives {
 public:
  struct Life {
    std::string node;
    std::string connector;
    std::int32_t task = 0;
    std::string name;  // "my-sink-0"
    bool is_running = false;
    bool is_paused = false;
    /// A cancelled instance may still run, and its events look like its successor's (C-TSK-3).
    int zombies = 0;
    State state{};
  };

  /// Call it for every event, first.
  void on_fact(const sim::TraceEvent& event) {
    if (const auto* started = event.as<connect::TaskStarted>()) {
      Life& life = of(event, *started);
      life.is_running = true;
      life.state = {};
    } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
      of(event, *stopped).is_running = false;
    } else if (const auto* failed = event.as<connect::TaskFailed>()) {
      of(event, *failed).is_running = false;
    } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
      Life& life = of(event, *cancelled);
      life.is_running = false;
      ++life.zombies;
    } else if (const auto* status = event.as<connect::StatusWritten>()) {
      if (status->task)
        of(event, status->connector, *status->task).is_paused = status->status == "PAUSED";
    } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
      auto& config = configs_.try_emplace(configured->connector, configured->config).first->second;
      if (config != configured->config) config.reset();
    } else if (const auto* node = event.as<sim::NodeStarted>()) {
      std::erase_if(lives_, [node](const Life& life) { return life.node == node->node; });
    }
  }

  Life& of(const sim::TraceEvent& event, const std::string& connector, std::int32_t task) {
    for (Life& life : lives_) {
      if (life.task == task && life.connector == connector && life.node == event.node_name)
        return life;
    }
    return lives_.emplace_back(
        Life{std::string(event.node_name), connector, task, format("{}-{}", connector, task)});
  }
  template <class Fact>
  Life& of(const sim::TraceEvent& event, const Fact& fact) {
    return of(event, fact.connector, fact.task);
  }

  /// The task whose client.id is `prefix` and its name, or null.
  Life* of_client(const sim::TraceEvent& event, std::string_view client, std::string_view prefix) {
    if (!client.starts_with(prefix)) return nullptr;
    for (Life& life : lives_) {
      if (life.name == client.substr(prefix.size()) && life.node == event.node_name) return &life;
    }
    return nullptr;
  }

  /// Empty if unset. Nothing once the connector was reconfigured, as its tasks follow later.
  std::optional<std::string> setting(const Life& life, const std::string& name) const {
    const auto found = configs_.find(life.connector);
    if (found == configs_.end()) return std::nullopt;
    const auto& config = found->second;
    return config ? std::optional(connect::setting_in(*config, name)) : std::nullopt;
  }

 private:
  std::deque<Life> lives_;
  std::map<std::string, std::optional<connect::Properties>> configs_;
};

}  // namespace logquake::scenario
