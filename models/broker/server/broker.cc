#include "models/broker/server/broker.h"

#include <charconv>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "models/broker/controller/topic_creation.h"
#include "models/broker/current_config.h"
#include "models/broker/described_settings.h"
#include "models/broker/facts.h"
#include "models/broker/log/log_manager.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/broker/metadata/producer_ids.h"
#include "models/broker/replication/isr_requests.h"
#include "models/broker/replication/isr_writer.h"
#include "models/broker/replication/replica_manager.h"
#include "models/broker/replication_defects.h"
#include "models/broker/server/admin_handler.h"
#include "models/broker/server/config_handler.h"
#include "models/broker/server/control_handler.h"
#include "models/broker/server/controlled_shutdown.h"
#include "models/broker/server/coordinator_finder.h"
#include "models/broker/server/faulty_dispatch.h"
#include "models/broker/server/fetch_handler.h"
#include "models/broker/server/group_requests.h"
#include "models/broker/server/log_inspection.h"
#include "models/broker/server/metadata_handler.h"
#include "models/broker/server/offsets_handler.h"
#include "models/broker/server/partition_handler.h"
#include "models/broker/server/produce_handler.h"
#include "models/broker/server/records_handler.h"
#include "models/broker/server/request_dispatcher.h"
#include "models/broker/server/transaction_handler.h"
#include "models/broker/zookeeper/settings_listener.h"
#include "models/broker/zookeeper/zookeeper_controller.h"
#include "models/broker/zookeeper/zookeeper_store.h"
#include "models/zookeeper/client/zookeeper_client.h"
#include "sim/base/format.h"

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

/// Everything of one life of the process. Only wiring: each part is a class of its own.
class BrokerProcess {
 public:
  BrokerProcess(sim::Node& node, const BrokerSettings& settings,
                std::vector<sim::Address> zookeeper)
      : node_(node),
        current_(settings.config, {.forgets_overrides = node.has(overrides_forgotten)}),
        config_(current_.broker()),
        follows_settings_(settings.follows_settings),
        asks_controller_(config_.features().alters_through_controller),
        stop_switch_(settings.stop_switch),
        request_faults_(settings.request_faults),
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
        logs_(node, config_, [this](const std::string& topic) { return config_of(topic); }),
        isr_writer_(node, store_, BrokerId(config_.broker_id)),
        isr_requests_(node, config_, metadata_, [this] { return controller_.broker_epoch(); }),
        replicas_(node, config_, logs_, metadata_, std::bind_front(&BrokerProcess::propose, this)),
        metadata_changed_(node, "news from the controller"),
        creation_(node, config_, store_),
        producer_ids_(node, store_, BrokerId(config_.broker_id)),
        finder_(metadata_, creation_),
        groups_(node, config_, logs_, group_services()),
        transactions_(node, config_, metadata_, replicas_, producer_ids_),
        verifier_(node, config_, metadata_),
        transaction_handler_{node,          config_,       metadata_, replicas_,
                             producer_ids_, transactions_, verifier_, groups_},
        inspection_{config_, logs_, replicas_},
        produce_(node, replicas_, metadata_, &verifier_),
        fetch_(node, config_, replicas_),
        offsets_(replicas_),
        control_(node, replicas_, metadata_, controller_, metadata_changed_),
        admin_(config_, metadata_, metadata_changed_, controller_, creation_, store_),
        configs_(current_, metadata_, store_),
        partitions_(metadata_, metadata_changed_, controller_),
        records_(node, replicas_, metadata_),
        dispatcher_(config_.release) {
    stop_switch_->stop = [this] { stop(); };
  }
  BrokerProcess(const BrokerProcess&) = delete;
  BrokerProcess& operator=(const BrokerProcess&) = delete;
  ~BrokerProcess() { stop_switch_->stop = {}; }

  [[noreturn]] void run() {
    const std::string cluster_id = connect_to_zookeeper();
    if (follows_settings_) read_broker_settings();
    if (const auto loaded = logs_.load(); !loaded) node_.exit("its logs cannot be loaded");
    metadata_handler_.emplace(config_, metadata_, creation_, cluster_id);
    serve();
    replicas_.listen_to_leadership(
        [this](const TopicPartition& partition, LeaderEpoch epoch, bool leads) {
          groups_.on_leadership(partition, epoch, leads);
          transactions_.on_leadership(partition, epoch, leads);
        });
    const auto count = offsets_partitions().value_or(config_.offsets_topic_num_partitions);
    groups_.set_partition_count(count);
    finder_.set_partition_count(count);
    control_.listen_to_deletions(
        [this](const std::vector<TopicPartition>& partitions) { groups_.on_deleted(partitions); });
    auto listener = node_.listen(static_cast<std::uint16_t>(config_.port));
    if (!listener) node_.exit(format("it cannot listen at port {}", config_.port));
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
    node_.record(BrokerStarted{.broker = BrokerId(config_.broker_id),
                               .clean = logs_.was_clean(),
                               .partitions = static_cast<std::int32_t>(logs_.partitions().size())});
    logs_.start();
    if (asks_controller_) {
      isr_requests_.start();
    } else {
      isr_writer_.start();
    }
    groups_.start();
    replicas_.start();
    controller_.start();
    if (follows_settings_) settings_.start();
    is_started_ = true;
    node_.spawn("acceptor", [this, &listener] { accept(*listener); });
    logs_.on_failure([this] {
      replicas_.give_up_offline();
      (void)store_.persist([this] { return store_.announce_directory_failure(config_.broker_id); });
    });
    logs_.wait_until_offline();
    node_.exit("its log directory has failed");
  }

 private:
  void propose(Partition& partition, const IsrProposal& proposal) {
    if (asks_controller_) return isr_requests_.submit(partition, proposal);
    isr_writer_.submit(partition, proposal);
  }

  void stop() {
    if (std::exchange(is_stopping_, true)) return;
    if (is_started_ && config_.controlled_shutdown)
      (void)hand_leaderships_over(node_, config_, metadata_, controller_.broker_epoch());
    close_all();
    node_.exit("it was stopped");
  }

  /// Answers nobody any more, closes the logs in order, and ends the session, so that the others
  /// hear at once that the broker is gone (K-REC-3).
  void close_all() {
    is_closed_ = true;
    replicas_.stop_fetching();
    (void)logs_.shutdown();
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

  GroupServices group_services() {
    return {
        .append =
            [this](const TopicPartition& partition, const RecordData& records, Duration timeout) {
              return replicas_.append_and_wait(partition, records, timeout);
            },
        .exists =
            [this](const TopicPartition& partition) {
              return metadata_.partition(partition) != nullptr;
            },
        .topics =
            [this] {
              std::map<std::string, GroupTopic> topics;
              for (const auto& [name, topic] : metadata_.topics())
                topics[name] = {topic.id, static_cast<std::int32_t>(topic.partitions.size())};
              return topics;
            }};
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
    logs_.set_config(config_);
  }

  void on_settings(const std::string& entity) {
    constexpr std::string_view of_topics = "topics/";
    std::string topic;
    Properties settings;
    if (entity.starts_with(of_topics)) {
      topic = entity.substr(of_topics.size());
      (void)config_of(topic);
      settings = current_.of_topic(topic);
    } else {
      const bool is_for_all = entity == broker_entity(std::nullopt);
      if (!is_for_all && entity != broker_entity(config_.broker_id)) return;
      read_broker_settings();
      settings = is_for_all ? current_.of_all() : current_.own();
    }
    SettingsObeyed obeyed{
        .broker = config_.broker_id, .entity = entity, .settings = text_of_settings(settings)};
    if (!topic.empty()) {
      obeyed.topic = topic;
      obeyed.configs = described_settings(config_, settings);
    }
    node_.record(obeyed);
    controller_.note_settings(topic, config_.topic_defaults.unclean_leader_election_enable);
  }

  template <class Request, class Handler>
  void serve_with(Handler& handler) {
    dispatcher_.serve<Request>([&handler](const Request& request, const RequestContext&) {
      return handler.handle(request);
    });
  }

  void serve() {
    dispatcher_.serve_raw(
        ApiKey::produce, [this](const sim::Payload& body, const RequestContext& context) {
          const auto* request = body.as<ProduceRequest>();
          if (request == nullptr) return Answer{Answer::Kind::close, {}};
          auto response = produce_.handle(*request, context.client_id, context.api_version);
          if (request->acks != 0)
            return Answer{Answer::Kind::respond, sim::Payload(std::move(response))};
          return Answer{has_error(response) ? Answer::Kind::close : Answer::Kind::silent, {}};
        });
    serve_with<FetchRequest>(fetch_);
    serve_with<ListOffsetsRequest>(offsets_);
    serve_with<OffsetForLeaderEpochRequest>(offsets_);
    serve_with<MetadataRequest>(*metadata_handler_);
    serve_with<DescribeClusterRequest>(*metadata_handler_);
    serve_with<LeaderAndIsrRequest>(control_);
    serve_with<StopReplicaRequest>(control_);
    serve_with<UpdateMetadataRequest>(control_);
    serve_with<CreateTopicsRequest>(admin_);
    serve_with<DeleteTopicsRequest>(admin_);
    serve_with<DescribeConfigsRequest>(configs_);
    serve_with<AlterConfigsRequest>(configs_);
    serve_with<IncrementalAlterConfigsRequest>(configs_);
    serve_with<CreatePartitionsRequest>(partitions_);
    serve_with<ElectLeadersRequest>(partitions_);
    serve_with<AlterPartitionReassignmentsRequest>(partitions_);
    serve_with<ListPartitionReassignmentsRequest>(partitions_);
    serve_with<DeleteRecordsRequest>(records_);
    serve_with<DescribeTransactionsRequest>(transactions_);
    serve_with<ListTransactionsRequest>(transactions_);
    serve_with<DescribeProducersRequest>(inspection_);
    serve_with<DescribeLogDirsRequest>(inspection_);
    transaction_handler_.serve(dispatcher_);
    dispatcher_.serve<ControlledShutdownRequest>(
        [this](const ControlledShutdownRequest& request, const RequestContext&) {
          return controller_.shut_down(request);
        });
    dispatcher_.serve<AlterPartitionRequest>(
        [this](const AlterPartitionRequest& request, const RequestContext&) {
          return controller_.alter(request);
        });
    serve_groups(dispatcher_, finder_, groups_);
  }

  void accept(sim::Listener& listener) {
    std::map<std::string, std::int64_t>
        connections;  // so far, by peer: names stay the same when others come and go
    while (true) {
      auto accepted = listener.accept();
      if (!accepted) return;
      const std::string host = accepted->peer().host;
      const auto number = ++connections[host];
      auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
      node_.spawn(format("connection-{}-{}", host, number),
                  [this, host, connection] { serve(*connection, host); });
    }
  }

  /// One request at a time, answers in order (K-WIRE-7).
  void serve(sim::Connection& connection, const std::string& host) {
    while (true) {
      const auto message = connection.receive(config_.connections_max_idle);
      if (!message || is_closed_) return;
      const auto* request = message->as<RequestEnvelope>();
      if (request == nullptr) return;
      const RequestContext context{.client_id = request->client_id,
                                   .client_host = host,
                                   .api_version = dispatcher_.negotiated_version(*request)};
      Answer answer =
          !request_faults_ || request_faults_->all().empty()
              ? dispatcher_.dispatch(*request, context)
              : FaultyDispatch{node_, connection, *request_faults_, dispatcher_, fetch_}.dispatch(
                    *request, context);
      if (answer.kind == Answer::Kind::close) return;
      if (answer.kind == Answer::Kind::silent) continue;
      const auto sent = connection.send(ResponseEnvelope{.correlation_id = request->correlation_id,
                                                         .body = std::move(answer.body)});
      if (!sent) return;
    }
  }

  sim::Node& node_;
  CurrentConfig current_;
  const BrokerConfig& config_;  // as it is now
  const bool follows_settings_;
  const bool asks_controller_;  // for another ISR
  std::shared_ptr<StopSwitch> stop_switch_;
  std::shared_ptr<RequestFaults> request_faults_;
  zookeeper::ZooKeeperClient client_;
  ZookeeperStore store_;
  SettingsListener settings_;
  sim::Mutex reading_settings_;
  ZookeeperController controller_;
  MetadataImage metadata_;
  LogManager logs_;
  IsrWriter isr_writer_;
  IsrRequests isr_requests_;
  ReplicaManager replicas_;
  sim::Signal metadata_changed_;
  TopicCreation creation_;
  ProducerIds producer_ids_;
  CoordinatorFinder finder_;
  GroupCoordinator groups_;
  TransactionCoordinator transactions_;
  TransactionVerifier verifier_;
  TransactionHandler transaction_handler_;
  LogInspection inspection_;
  ProduceHandler produce_;
  FetchHandler fetch_;
  OffsetsHandler offsets_;
  ControlHandler control_;
  AdminHandler admin_;
  ConfigHandler configs_;
  PartitionHandler partitions_;
  RecordsHandler records_;
  std::optional<MetadataHandler> metadata_handler_;
  RequestDispatcher dispatcher_;
  bool is_started_ = false;
  bool is_stopping_ = false;
  bool is_closed_ = false;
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
  auto zookeeper = parse_zookeeper_connect(settings.config.zookeeper_connect);
  if (!zookeeper) node.exit(zookeeper.error().message);
  const auto process = std::make_unique<BrokerProcess>(node, settings, std::move(*zookeeper));
  process->run();
}

}  // namespace logquake::kafka
