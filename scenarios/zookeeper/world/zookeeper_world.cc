#include "scenarios/zookeeper/world/zookeeper_world.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/history_facts.h"
#include "models/zookeeper/server/zookeeper_server.h"
#include "models/zookeeper/storage/storage.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/quorum_picture.h"
#include "scenarios/zookeeper/views/znode_picture.h"
#include "scenarios/zookeeper/workloads/zookeeper_workloads.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

// What the newcomer does until it is done.
void write_once(ClientAtWork& work) {
  const auto written = work.client.create("/newcomer", std::string("it works"));
  work.count(written);
  if (written.is(zookeeper::ErrorCode::node_exists)) ++work.progress.done_so_far;  // an earlier try
  work.progress.is_stopped = work.progress.done_so_far > 0;
}

// By trace events, because a workload's step may also wait for a lock.
struct ZookeeperRequestTimer {
  void operator()(const sim::TraceEvent& event) {
    if (const auto* sent = event.as<zookeeper::RequestSent>()) {
      if (sent->xid > 0) open[{event.node, sent->xid}] = event.at;
    } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      finish(event, reply->xid, true);
    } else if (const auto* lost = event.as<zookeeper::RequestLost>()) {
      finish(event, lost->xid, false);
    }
  }

  void finish(const sim::TraceEvent& event, std::int32_t xid, bool is_answered) {
    const auto began = open.extract({event.node, xid});
    const auto client = clients.find(event.node_name);
    if (!began || client == clients.end()) return;
    if (is_answered) return client->second->requests.succeeded(began.mapped(), event.at);
    client->second->requests.failed(began.mapped(), event.at);
  }

  std::map<std::string, std::shared_ptr<ClientProgress>, std::less<>> clients;
  std::map<std::pair<sim::NodeId, std::int32_t>, Instant> open;
};

}  // namespace

ZookeeperWorld::ZookeeperWorld(sim::Simulation& simulation, const ZookeeperPlan& plan)
    : simulation_(simulation),
      plan_(plan),
      view_(std::make_shared<EnsembleView>(plan.ensemble)),
      history_(std::make_shared<LostHistory>()) {
  simulation.trace().subscribe([view = view_, history = history_](const sim::TraceEvent& event) {
    view->on_fact(event);
    history->on_fact(event);
  });
  add_roles();
  for (const auto& member : plan.ensemble.members) {
    simulation.add_node(member.node, [settings = plan.settings](sim::Node& node) {
      zookeeper::run_zookeeper(node, settings);
    });
  }
}

void ZookeeperWorld::add_roles() {
  const auto nodes_called = [&simulation = simulation_](const std::optional<std::string>& name) {
    std::vector<sim::NodeId> nodes;
    if (!name) return nodes;
    if (const auto* node = simulation.find_node(*name)) nodes.push_back(node->id());
    return nodes;
  };
  auto& injector = simulation_.injector();
  injector.add_role("zk-leader", [nodes_called, view = view_](std::string_view) {
    return nodes_called(view->leader());
  });
  injector.add_role("zk-follower", [nodes_called, view = view_](std::string_view) {
    const auto followers = view->followers();
    if (followers.empty()) return nodes_called(std::nullopt);
    return nodes_called(*followers.begin());
  });
}

void ZookeeperWorld::add_picture_sources(PictureSources& sources) const {
  sources.push_back(ensemble_picture(std::bind_front(&Ensemble::is_quorum, &plan_.ensemble)));
  sources.push_back(znode_picture());
  sources.push_back(zookeeper_client_picture());
}

bool ZookeeperWorld::is_ready() const {
  return std::all_of(plan_.ensemble.members.begin(), plan_.ensemble.members.end(),
                     [this](const EnsembleMember& member) { return view_->serves(member.node); });
}

void ZookeeperWorld::start_load() {
  const auto nodes = client_nodes(plan_);
  ZookeeperRequestTimer timer;
  // Workloads of one type take turns at one lock, and it protects one resource.
  std::map<std::string, std::shared_ptr<FencedResource>> resources;
  for (const auto& workload : plan_.workloads) {
    const auto& type = clients_type(workload.type);
    auto& resource = resources[workload.type];
    if (!resource) resource = std::make_shared<FencedResource>();
    for (int client = 0; client < workload.clients; ++client) {
      const auto& name = nodes[clients_.size()];
      clients_.push_back(std::make_shared<ClientProgress>());
      timer.clients[name] = clients_.back();
      const auto make = [&workload, &type, resource] { return type.step(workload, resource); };
      sim::NodeOptions options;
      options.restart_delay = 500ms;  // chosen: of those who vanish to come back soon
      simulation_.add_node(name, client_program(workload.client, make, clients_.back()), options);
    }
  }
  simulation_.trace().subscribe(std::move(timer));
}

std::vector<report::Timing> ZookeeperWorld::timings(
    const std::vector<report::Flow>& /*flows*/) const {
  std::vector<report::Timing> all;
  for (const auto& client : clients_)
    all.push_back(client->requests.timing("clients", "ZooKeeper"));
  return all;
}

bool ZookeeperWorld::load_done() const {
  return std::all_of(clients_.begin(), clients_.end(),
                     [](const auto& client) { return client->is_finished; });
}

void ZookeeperWorld::stop_load() {
  for (const auto& client : clients_) client->is_stopped = true;
}

std::set<std::string> ZookeeperWorld::expendable(sim::Random& random) const {
  std::set<std::string> away;
  if (plan_.ensemble.is_standalone()) return away;
  auto members = plan_.ensemble.members;
  random.shuffle(members);
  std::set<std::string> left;
  for (const auto& member : members) left.insert(member.node);
  for (const auto& member : members) {
    left.erase(member.node);
    const bool is_enough = plan_.ensemble.is_quorum(left);
    if (is_enough && random.chance({3, 4})) {
      away.insert(member.node);
    } else {
      left.insert(member.node);
    }
  }
  return away;
}

void ZookeeperWorld::healed(const std::set<std::string>& gone) {
  gone_ = gone;
  healed_at_ = simulation_.now();
  ClientPlan plan;
  for (const auto& member : plan_.ensemble.members) {
    if (!gone.contains(member.node))
      plan.servers.push_back({member.node, plan_.settings.client_port});
  }
  if (plan.servers.empty()) return;  // there is nobody whom it could ask
  newcomer_ = std::make_shared<ClientProgress>();
  simulation_.add_node("newcomer-1", client_program(
                                         plan, [] { return ClientStep(write_once); }, newcomer_));
}

std::vector<Pending> ZookeeperWorld::pending() const {
  std::vector<Pending> pending;
  if (!view_->leader()) pending.push_back({Phrase("no leader is established"), "Z-INV-24"});
  if (newcomer_ && !newcomer_->is_finished)
    pending.push_back({Phrase("a new client cannot write"), "Z-INV-24"});
  if (const auto why = view_->disagreement(gone_))
    pending.push_back({*why, "Z-INV-25", {}, std::string(pending_replicas)});
  if (pending.empty() && !std::exchange(is_read_back_, true)) read_back();
  return pending;
}

std::vector<DeadEnd> ZookeeperWorld::dead_ends() const {
  std::set<std::string> left;
  for (const auto& member : plan_.ensemble.members) {
    if (!gone_.contains(member.node)) left.insert(member.node);
  }
  std::vector<DeadEnd> hopeless;
  if (!plan_.ensemble.is_quorum(left)) {
    for (const auto& each : pending())
      hopeless.push_back(
          dead_end(each, excuses::no_quorum, Phrase("too few servers come back to form a quorum")));
    return hopeless;
  }
  const auto why = view_->disagreement(gone_);
  if (!why) return hopeless;
  // Two histories with the same numbers need not become one again.
  if (history_->is_lost())
    return {dead_end({*why, {}}, excuses::lost_zookeeper_disk,
                     Phrase("committed transactions were lost with a disk"))};
  // Who was elected by mistake waits so long for followers before it looks again.
  const auto patience = plan_.settings.init_limit * plan_.settings.tick_time;
  auto absent = view_->waiting();
  absent.insert(gone_.begin(), gone_.end());
  if (simulation_.now() - healed_at_ < patience && !view_->disagreement(absent))
    hopeless.push_back(dead_end({*why, {}}, excuses::long_init_limit,
                                Phrase("it may wait {} for followers", patience)));
  return hopeless;
}

// What servers would start from must be what they serve; no restart has to prove it. Older
// snapshots say nothing: the log above them may have been left behind by a SNAP.
void ZookeeperWorld::read_back() const {
  for (const auto& member : plan_.ensemble.members) {
    auto* node = gone_.contains(member.node) ? nullptr : simulation_.find_node(member.node);
    if (node == nullptr) continue;
    const auto& folder = plan_.settings.data_dir;
    const auto snapshots = zookeeper::snapshots_in(node->disk(), folder);
    if (snapshots.empty()) continue;
    const auto tree = zookeeper::replay_from(node->disk(), folder, snapshots.back());
    if (!tree) continue;  // a crash has left it half written, and an older one counts
    simulation_.record(zookeeper::HistoryReplayed{member.node, snapshots.back(), tree->last_zxid(),
                                                  tree->digest()});
  }
}

std::vector<Phrase> ZookeeperWorld::idle() const {
  std::vector<Phrase> lines;
  auto client = clients_.begin();
  for (const auto& workload : plan_.workloads) {
    std::int64_t succeeded = 0;
    std::int64_t tried = 0;
    std::string trouble;
    for (int each = 0; each < workload.clients && client != clients_.end(); ++each, ++client) {
      const auto& progress = **client;
      succeeded +=
          progress.done_so_far + (clients_type(workload.type).is_drawn ? progress.denied : 0);
      tried += progress.failed + progress.unknown;
      if (!progress.trouble.empty()) trouble = progress.trouble;
    }
    if (succeeded > 0) continue;
    lines.push_back(tried == 0 && trouble.empty()
                        ? Phrase("no client of \"{}\" ever had a session", workload.type)
                        : Phrase("none of {} operations of \"{}\" succeeded: {}", tried,
                                 workload.type, trouble));
  }
  return lines;
}

std::map<std::string, std::int64_t> ZookeeperWorld::counts() const {
  std::map<std::string, std::int64_t> counts;
  for (const auto& client : clients_) {
    counts["operations succeeded"] += client->done_so_far;
    counts["operations refused"] += client->failed;
    counts["operations of unknown outcome"] += client->unknown;
  }
  return counts;
}

}  // namespace logquake::scenario
