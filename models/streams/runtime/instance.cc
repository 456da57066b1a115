#include "models/streams/runtime/instance.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/defects.h"
#include "models/streams/facts.h"
#include "sim/base/format.h"
#include "sim/simulation.h"

namespace logquake::streams {

Instance::Instance(sim::Node& machine, Topology built, StreamsConfig settings)
    : node(machine),
      topology(std::move(built)),
      parts(topology.sub_topologies()),
      config(std::move(settings)),
      mistakes{.processes_nothing = node.has(process_nothing),
               .assigns_twice = node.has(assign_task_twice),
               .commits_before_flush = node.has(commit_before_flush),
               .restores_half = node.has(restore_half),
               .standby_skips = node.has(standby_skips_records),
               .logs_nothing = node.has(log_nothing),
               .of_tasks = {.takes_late_records = node.has(take_late_records),
                            .keeps_final_results = node.has(keep_final_results),
                            .joins_beyond_bounds = node.has(join_beyond_bounds),
                            .forgets_unmatched = node.has(forget_unmatched),
                            .ignores_right_updates = node.has(ignore_right_updates),
                            .cache_stays_dirty = node.has(cache_stays_dirty),
                            .time_follows_records = node.has(time_follows_records)},
               .forgets_stream_time = node.has(forget_stream_time),
               .purges_uncommitted = node.has(purge_uncommitted),
               .revokes_without_offsets = node.has(revocation_commits_bare),
               .commits_only_offsets = node.has(commit_needs_offsets),
               .commits_unfenced = node.has(unfenced_commit),
               .restores_uncommitted = node.has(restore_uncommitted)},
      // Java draws it once, and keeps it in the state directory.
      process_id(
          format("{:08x}", node.simulation().random("streams/" + node.name()).next() >> 32U)),
      client_id(config.client_id.empty() ? config.application_id + '-' + process_id
                                         : config.client_id) {}

std::string Instance::topic_named(const std::string& topic) const {
  return topology.internal_topics().contains(topic) ? config.application_id + '-' + topic : topic;
}

kafka::TopicPartition Instance::changelog_of(const std::string& store, TaskId task) const {
  return {format("{}-{}-changelog", config.application_id, store), task.partition};
}

std::vector<std::string> Instance::logged_stores(TaskId task) const {
  auto stores = parts.at(static_cast<std::size_t>(task.sub_topology)).stores;
  std::erase_if(stores, [this](const auto& name) { return !topology.stores().at(name).is_logged; });
  return stores;
}

kafka::Config Instance::client_config(kafka::Config settings, const std::string& client) const {
  settings["bootstrap.servers"] = config.bootstrap_servers;
  settings["client.id"] = client;
  return settings;
}

void Instance::change_state(std::string_view to, const std::string& why) {
  if (std::exchange(state, to) != to)
    node.record(StateChanged{config.application_id, node.name(), state, why});
}

void Instance::note_thread(const std::string& name, bool is_running) {
  threads[name] = is_running;
  if (is_ending()) return;
  const bool all_run = std::ranges::all_of(threads, [](const auto& each) { return each.second; });
  change_state(all_run ? "RUNNING" : "REBALANCING");
}

void Instance::fail(const std::string& why) {
  if (is_ending()) return;
  failure = why;
  change_state("PENDING_ERROR", why);
}

}  // namespace logquake::streams
