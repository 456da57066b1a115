#include "conformance/kafka/simulated_platform.h"

#include <deque>
#include <map>
#include <stdexcept>
#include <string>
#include <utility>

#include "models/broker/kraft/kraft_cluster.h"
#include "models/broker/server/broker.h"
#include "models/protocol/wire/frame.h"
#include "models/zookeeper/server/zookeeper_server.h"
#include "models/zookeeper/server_settings.h"
#include "sim/base/format.h"
#include "sim/schedule/sync.h"
#include "sim/simulation.h"

namespace logquake::kafka::conformance {
namespace {

std::string node_of(BrokerId broker) { return format("broker-{}", broker); }

class SimulatedLink : public Link {
 public:
  SimulatedLink(sim::Node& node, sim::Connection connection)
      : node_(node), connection_(std::move(connection)) {}

  void send(const Bytes& frame) override {
    auto request = wire::decode_request(frame).value();
    // The real brokers run without the assignment interval of K-GRP-45.
    if (request.api_key == ApiKey::consumer_group_heartbeat ||
        request.api_key == ApiKey::share_group_heartbeat)
      node_.sleep_for(1s);
    asked_.emplace_back(request.api_key, version_of(request));
    (void)connection_.send(std::move(request));
  }

  std::optional<Bytes> receive() override {
    const auto [key, version] = asked_.front();
    asked_.pop_front();
    if (!comes_within(60s)) return std::nullopt;
    return wire::encode_response(*std::exchange(answer_, {}).as<ResponseEnvelope>(), key, version)
        .value();
  }

  bool has_answer() override { return comes_within(Duration::zero()); }

 private:
  bool comes_within(Duration patience) {
    if (!answer_.empty()) return true;
    if (auto answer = connection_.receive(patience)) answer_ = std::move(*answer);
    return !answer_.empty();
  }

  sim::Node& node_;
  sim::Connection connection_;
  sim::Payload answer_;  // that has come and is not taken
  std::deque<std::pair<ApiKey, std::int16_t>> asked_;
};

class SimulatedPlatform : public Platform {
 public:
  SimulatedPlatform(sim::Node& node, const Plan& plan)
      : plan_(plan), node_(node), simulation_(node.simulation()) {
    quorum_->cluster_id = "bG9ncXVha2UtcmVjb3Jkcw";
    for (BrokerId id(1); id.value() <= broker_count; ++id) quorum_->voters[id] = node_of(id);
  }

  std::unique_ptr<Link> dial(BrokerId broker) override {
    auto connection = node_.connect({node_of(broker), 9092}, 1s);
    if (!connection) return nullptr;
    return std::make_unique<SimulatedLink>(node_, std::move(*connection));
  }
  void wait(Duration length) override { node_.sleep_for(length); }
  void kill(BrokerId broker) override {
    simulation_.crash_process(simulation_.node(node_of(broker)).id());
    await_end(broker);
  }
  void stop(BrokerId broker) override {
    simulation_.node(node_of(broker)).spawn("stop", [deed = switches_.at(broker)->stop] {
      deed();
    });
    await_end(broker);
  }
  void start(BrokerId broker) override {
    if (switches_.contains(broker))
      return simulation_.restart(simulation_.node(node_of(broker)).id());
    const auto release = plan_.release();
    BrokerSettings settings{
        .config =
            BrokerConfig::of_release(release, parse_properties(plan_.broker_settings()).value())
                .value()};
    settings.config.broker_id = broker;
    settings.config.zookeeper_connect = "zookeeper:2181";
    if (release.features.kraft) settings.kraft = quorum_;
    switches_[broker] = settings.stop_switch;
    simulation_.add_node(node_of(broker),
                         [settings](sim::Node& node) { run_broker(node, settings); },
                         {.restarts_itself = false});
  }

 private:
  void await_end(BrokerId broker) {
    const auto id = simulation_.node(node_of(broker)).id();
    while (simulation_.state_of(id) != sim::Simulation::NodeState::down) wait(10ms);
  }

  const Plan& plan_;
  sim::Node& node_;
  sim::Simulation& simulation_;
  std::map<BrokerId, std::shared_ptr<StopSwitch>> switches_;
  std::shared_ptr<kraft::KraftCluster> quorum_ = std::make_shared<kraft::KraftCluster>();
};

}  // namespace

void play_simulated(const Plan& plan, const std::function<void(Platform&)>& player) {
  sim::Simulation simulation;
  if (!plan.release().features.kraft) {
    simulation.add_node("zookeeper", [](sim::Node& node) {
      zookeeper::run_zookeeper(node, zookeeper::parse_zoo_cfg("clientPort=2181").value());
    });
  }
  bool is_over = false;
  simulation.add_node("player", [&](sim::Node& node) {
    SimulatedPlatform platform(node, plan);
    player(platform);
    is_over = true;
    node.sleep_for(sim::forever);
  });
  const auto stop = simulation.run_until([&is_over] { return is_over; }, 10h);
  if (!is_over) throw std::runtime_error("the simulated run has not ended: " + stop.message);
}

}  // namespace logquake::kafka::conformance
