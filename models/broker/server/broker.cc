#include "models/broker/server/broker.h"

#include <charconv>
#include <mutex>
#include <optional>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/replication/isr_writer.h"
#include "models/broker/replication_defects.h"
#include "models/broker/server/control_handler.h"
#include "models/broker/server/controlled_shutdown.h"
#include "models/broker/server/data_plane.h"
#include "models/broker/server/kraft_broker.h"
#include "models/broker/zookeeper/settings_listener.h"
#include "models/broker/zookeeper/zookeeper_controller.h"
#include "models/broker/zookeeper/zookeeper_store.h"
#include "models/zookeeper/client/zookeeper_client.h"

namespace logquake::kafka {

namespace {

ZookeeperController::Settings controller_settings(const BrokerSettings& settings,
                                                  const std::string& host) {
  const BrokerConfig& config = settings.config;
  return {.self = BrokerId(config.broker_id),
          .endpoint = {host, config.port, config.rack},
          .auto_leader_rebalance = config.auto_leader_rebalance,
          .imbalance_percentage = config.leader_imbalance_percentage,
          .imbalance_check_interval = std::chrono::seconds(config.leader_imbalance_check_seconds),
          .socket_timeout = config.controller_socket_timeout,
          .unclean_by_default = config.topic_defaults.unclean_leader_election_enable,
          .watches_directories = settings.watches_directories || config.directories().size() > 1};
}

/// One life of a broker's process in ZooKeeper mode.
class ZookeeperBroker {
 public:
  ZookeeperBroker(sim::Node& node, const BrokerSettings& settings,
                  std::vector<sim::Address> zookeeper)
      : node_(node),
        current_(settings.config, {.forgets_overrides = node.has(overrides_forgotten)}),
        config_(current_.broker()),
        follows_settings_(settings.follows_settings),
        asks_controller_(config_.features().alters_through_controller),
        stop_switch_(settings.stop_switch),

        client_(
            node,
            {.servers = std::move(zookeeper), .session_timeout = config_.zookeeper_session_timeout},
            [this](const zookeeper::WatchEvent& event) {
              settings_.on_watch_event(event);
              controller_.on_watch_event(event);
            }),
        store_(node, client_),
        settings_(node, store_, [this](const std::string& entity) { on_settings(entity); }),
        reading_settings_(node, "the turn to read settings"),
        controller_(node, store_, controller_settings(settings, node.name())),
        isr_writer_(node, store_, config_.broker_id),
        data_(node,
              {current_, store_, controller_, std::bind_front(&ZookeeperBroker::config_of, this),
               std::bind_front(&ZookeeperBroker::propose, this), settings.request_faults}),
        control_(node, data_.replicas, data_.metadata, controller_, data_.metadata_changed) {
    stop_switch_->stop = [this] { stop(); };
  }
  ZookeeperBroker(const ZookeeperBroker&) = delete;
  ZookeeperBroker& operator=(const ZookeeperBroker&) = delete;
  ~ZookeeperBroker() { stop_switch_->stop = {}; }

  [[noreturn]] void run() {
    const std::string cluster_id = connect_to_zookeeper();
    if (follows_settings_) read_broker_settings();
    if (const auto loaded = data_.logs.load(); !loaded) node_.exit("its logs cannot be loaded");
    serve_controller_requests();
    data_.set_offsets_partitions(
        offsets_partitions().value_or(config_.offsets_topic_num_partitions));
    control_.listen_to_deletions([this](const std::vector<TopicPartition>& partitions) {
      data_.groups.on_deleted(partitions);
    });
    data_.listen(cluster_id);
    const auto epoch = store_.enroll(config_.broker_id, {node_.name(), config_.port, config_.rack});
    if (!epoch) {
      // As a broker does that is back before its old session has ended: its supervisor goes on
      // trying (K-CTL-3).
      node_.record(
          RegistrationRefused{.broker = BrokerId(config_.broker_id), .why = epoch.error().message});
      close_all();
      node_.exit(format("it cannot register: {}", to_string(epoch.error())));
    }
    controller_.note_registration(*epoch);
    node_.record(
        BrokerStarted{.broker = BrokerId(config_.broker_id),
                      .clean = data_.logs.was_clean(),
                      .partitions = static_cast<std::int32_t>(data_.logs.partitions().size())});
    data_.logs.start();
    if (asks_controller_) {
      data_.isr_requests.start();
    } else {
      isr_writer_.start();
    }
    data_.groups.start();
    data_.replicas.start();
    controller_.start();
    if (follows_settings_) settings_.start();
    is_started_ = true;
    data_.start_accepting();
    data_.logs.on_failure([this] {
      data_.replicas.give_up_offline();
      (void)store_.persist([this] { return store_.announce_directory_failure(config_.broker_id); });
    });
    data_.logs.wait_until_offline();
    node_.exit("its log directory has failed");
  }

 private:
  void propose(Partition& partition, const IsrProposal& proposal) {
    if (asks_controller_) return data_.isr_requests.submit(partition, proposal);
    isr_writer_.submit(partition, proposal);
  }

  void stop() {
    if (std::exchange(is_stopping_, true)) return;
    if (is_started_ && config_.controlled_shutdown)
      (void)hand_leaderships_over(node_, config_, data_.metadata, controller_.broker_epoch());
    close_all();
    node_.exit("it was stopped");
  }

  /// Ends the session too, so that the others hear at once that the broker is gone (K-REC-3).
  void close_all() {
    data_.close();
    (void)client_.close();
  }

  std::string connect_to_zookeeper() {
    client_.open_session();
    if (!client_.wait_until_connected(config_.zookeeper_connection_timeout)) {
      node_.exit("ZooKeeper does not answer in zookeeper.connection.timeout.ms");
    }
    if (!store_.make_paths()) node_.exit("it cannot create its paths in ZooKeeper");
    auto random = node_.random().split("cluster-id");
    const auto high = random.next();
    const auto low = random.next();
    auto id = store_.cluster_id(znode::base64_of({high, low}));
    if (!id) node_.exit("it cannot read the cluster id");
    return std::move(*id);
  }

  /// How many partitions __consumer_offsets has; nothing where it does not exist yet.
  std::optional<std::int32_t> offsets_partitions() {
    const auto topic = store_.topic(std::string(offsets_topic));
    if (topic.is(zookeeper::ErrorCode::session_expired))
      node_.exit("its ZooKeeper session expired while it was starting");
    if (!topic) return std::nullopt;
    return static_cast<std::int32_t>(topic->partitions.size());
  }

  /// Asks ZooKeeper, under the next session if need be.
  template <class Call>
  auto through_expiry(Call call) {
    auto result = call();
    if (!result.is(zookeeper::ErrorCode::session_expired)) return result;
    // Sessions are replaced by the controller's event loop, which starts last.
    if (!is_started_) node_.exit("its ZooKeeper session expired while it was loading");
    return store_.persist(call);
  }

  /// The broker's defaults with what ZooKeeper says of the topic. Blocks.
  CurrentTopicConfig config_of(const std::string& topic) {
    const std::lock_guard turn(reading_settings_);  // or an older answer could come last
    auto settings = through_expiry([&] { return store_.topic_settings(topic); });
    if (settings) current_.set_topic(topic, std::move(*settings));
    return current_.topic(topic);
  }

  /// What was set for all brokers and for this one while they run. Blocks.
  void read_broker_settings() {
    const std::lock_guard turn(reading_settings_);
    const auto read = [this](std::optional<BrokerId> broker) {
      return through_expiry([&] { return store_.entity_settings(broker_entity(broker)); });
    };
    auto of_all = read(std::nullopt);
    auto own = read(config_.broker_id);
    if (!of_all || !own) return;
    current_.set_brokers(std::move(*of_all), std::move(*own));
    data_.logs.set_config(config_);
  }

  void on_settings(const std::string& entity) {
    if (const auto of_topics = topic_entity(""); entity.starts_with(of_topics)) {
      (void)config_of(entity.substr(of_topics.size()));
    } else if (entity == broker_entity(std::nullopt) ||
               entity == broker_entity(config_.broker_id)) {
      read_broker_settings();
    } else {
      return;
    }
    controller_.note_settings(data_.record_settings(entity),
                              config_.topic_defaults.unclean_leader_election_enable);
  }

  void serve_controller_requests() {
    data_.serve_with<LeaderAndIsrRequest>(control_);
    data_.serve_with<StopReplicaRequest>(control_);
    data_.serve_with<UpdateMetadataRequest>(control_);
    data_.dispatcher.serve<ControlledShutdownRequest>(
        [this](const ControlledShutdownRequest& request, const RequestContext&) {
          return controller_.shut_down(request);
        });
    data_.dispatcher.serve<AlterPartitionRequest>(
        [this](const AlterPartitionRequest& request, const RequestContext&) {
          return controller_.alter(request);
        });
  }

  sim::Node& node_;
  CurrentConfig current_;
  const BrokerConfig& config_;  // as it is now
  const bool follows_settings_;
  const bool asks_controller_;  // for another ISR
  std::shared_ptr<StopSwitch> stop_switch_;
  zookeeper::ZooKeeperClient client_;
  ZookeeperStore store_;
  SettingsListener settings_;
  sim::Mutex reading_settings_;
  ZookeeperController controller_;
  IsrWriter isr_writer_;
  DataPlane data_;
  ControlHandler control_;
  bool is_started_ = false;
  bool is_stopping_ = false;
};

}  // namespace

Result<std::vector<sim::Address>> parse_zookeeper_connect(std::string_view text) {
  const auto invalid = [&](std::string_view expected) {
    return logquake::Error{
        logquake::ErrorCode::invalid_argument,
        format("setting zookeeper.connect: expected {}, found '{}'", expected, text)};
  };
  std::vector<sim::Address> servers;
  std::string_view rest = text;
  while (!rest.empty()) {
    const auto end = rest.find(',');
    std::string_view server = rest.substr(0, end);
    rest = end == std::string_view::npos ? std::string_view() : rest.substr(end + 1);
    if (server.find('/') != std::string_view::npos) return invalid("no chroot path");
    const auto colon = server.rfind(':');
    std::uint16_t port = 2181;  // ZooKeeper's default
    if (colon != std::string_view::npos) {
      const auto digits = server.substr(colon + 1);
      const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), port);
      if (read.ec != std::errc() || read.ptr != digits.data() + digits.size())
        return invalid("a port after ':'");
      server = server.substr(0, colon);
    }
    if (server.empty()) return invalid("a host");
    servers.push_back({std::string(server), port});
  }
  if (servers.empty()) return invalid("host:port of a ZooKeeper server");
  return servers;
}

void run_broker(sim::Node& node, const BrokerSettings& settings) {
  if (settings.kraft) run_kraft_broker(node, settings);
  auto zookeeper = parse_zookeeper_connect(settings.config.zookeeper_connect);
  if (!zookeeper) node.exit(zookeeper.error().message);
  const auto process = std::make_unique<ZookeeperBroker>(node, settings, std::move(*zookeeper));
  process->run();
}

}  // namespace logquake::kafka
