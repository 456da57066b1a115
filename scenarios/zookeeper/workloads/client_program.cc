#include "scenarios/zookeeper/workloads/client_program.h"

#include <utility>

#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

constexpr Duration patience = 1s;  // chosen: how often a client without a connection looks up
constexpr Duration respite = 20s;  // chosen: longer than an election, shorter than runs settle

}  // namespace

bool ClientProgress::goes_on(Instant now) {
  if (!is_stopped) return true;
  if (done_so_far > 0) return false;
  if (!last_chance) last_chance = now + respite;
  return now < *last_chance;
}

sim::Program client_program(ClientPlan plan, std::function<ClientStep()> make,
                            std::shared_ptr<ClientProgress> progress) {
  return [plan = std::move(plan), make = std::move(make), progress = std::move(progress),
          lives = std::make_shared<std::int64_t>(0)](sim::Node& node) {
    const auto life = ++*lives;
    zookeeper::EventBell bell(node);
    zookeeper::ZooKeeperClient client(node, {plan.servers, plan.session_timeout, "zookeeper"},
                                      bell.watcher());
    const auto step = make();
    std::int64_t number = 0;
    while (progress->goes_on(node.now()) && (plan.count == 0 || number < plan.count)) {
      const auto state = client.state();
      if (state == zookeeper::SessionState::expired || state == zookeeper::SessionState::closed)
        client.open_session();
      const auto began = node.simulation().now();
      if (!client.wait_until_connected(patience)) {
        progress->requests.failed(began, node.simulation().now());
        continue;
      }
      ClientAtWork work{node, client, bell, *progress, life, ++number};
      step(work);
      node.sleep_for(plan.every);
    }
    progress->is_finished = true;
    for (;;) node.sleep_for(1h);
  };
}

void ClientAtWork::count(const zookeeper::Result<zookeeper::MultiResult>& multi) {
  if (multi && multi->ok()) {
    ++progress.done_so_far;
  } else {
    count_trouble(multi ? multi->code() : multi.error().code, "multi");
  }
}

void ClientAtWork::count(const std::vector<zookeeper::OperationResult>& results) {
  for (const auto& result : results) {
    if (result.ok()) {
      ++progress.done_so_far;
    } else {
      count_trouble(result.error, result.path);
    }
  }
}

void ClientAtWork::count_trouble(zookeeper::ErrorCode code, std::string_view what) {
  using enum zookeeper::ErrorCode;
  ++(code == connection_loss ? progress.unknown : progress.failed);
  if (code == no_node || code == node_exists || code == bad_version || code == not_empty ||
      code == no_children_for_ephemerals)
    ++progress.denied;
  progress.trouble = to_string(zookeeper::Error{code, std::string(what)});
}

void ensure_node(ClientAtWork& work, const std::string& path, const std::string& data) {
  while (work.progress.goes_on(work.node.now())) {
    const auto created = work.client.create(path, data);
    if (created || created.is(zookeeper::ErrorCode::node_exists)) return;
    work.progress.trouble = to_string(created.error());
    if (created.is(zookeeper::ErrorCode::session_expired)) work.client.open_session();
    (void)work.client.wait_until_connected(patience);
  }
}

}  // namespace logquake::scenario
