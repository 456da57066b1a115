// The parts of a broker that are the same with ZooKeeper and with KRaft: logs, replication,
// coordinators and request handlers. Only wiring.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "models/broker/controller/topic_creation.h"
#include "models/broker/current_config.h"
#include "models/broker/log/log_manager.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/broker/metadata/producer_ids.h"
#include "models/broker/replication/isr_requests.h"
#include "models/broker/replication/replica_manager.h"
#include "models/broker/server/admin_handler.h"
#include "models/broker/server/broker.h"
#include "models/broker/server/config_handler.h"
#include "models/broker/server/coordinator_finder.h"
#include "models/broker/server/fetch_handler.h"
#include "models/broker/server/log_inspection.h"
#include "models/broker/server/metadata_handler.h"
#include "models/broker/server/offsets_handler.h"
#include "models/broker/server/partition_handler.h"
#include "models/broker/server/produce_handler.h"
#include "models/broker/server/records_handler.h"
#include "models/broker/server/request_dispatcher.h"
#include "models/broker/server/share_requests.h"
#include "models/broker/server/transaction_handler.h"
#include "sim/base/format.h"

namespace logquake::kafka {

class DataPlane {
 public:
  struct Wiring {
    CurrentConfig& current;
    ControlPlane& control_plane;
    LocalController& controller;
    LogManager::ConfigOf config_of;
    std::function<void(Partition&, const IsrProposal&)> propose;
    std::shared_ptr<RequestFaults> request_faults;
  };

  DataPlane(sim::Node& node, const Wiring& wiring);

  /// Registers the handlers and opens the port, or exits.
  void listen(const std::string& cluster_id);
  void set_offsets_partitions(std::int32_t count);
  void start_accepting();
  /// Records that the broker has applied the entity's settings. Returns its topic, if it is one.
  std::string record_settings(const std::string& entity);
  /// Answers nobody any more, and closes the logs in order (K-REC-3). Blocks.
  void close();

  template <class Request, class Handler>
  void serve_with(Handler& handler) {
    dispatcher.serve<Request>([&handler](const Request& request, const RequestContext&) {
      return handler.handle(request);
    });
  }

  // What the control plane drives.
  const BrokerConfig& config;  // as it is now
  MetadataImage metadata;
  LogManager logs;
  IsrRequests isr_requests;
  ReplicaManager replicas;
  sim::Signal metadata_changed;
  GroupCoordinator groups;
  RequestDispatcher dispatcher;

 private:
  GroupServices group_services();
  void serve();
  void accept(sim::Listener& listener);
  void serve(sim::Connection& connection, RequestContext context);

  sim::Node& node_;
  CurrentConfig& current_;
  std::shared_ptr<RequestFaults> request_faults_;
  TopicCreation creation_;
  ProducerIds producer_ids_;
  CoordinatorFinder finder_;
  TransactionCoordinator transactions_;
  TransactionVerifier verifier_;
  TransactionHandler transaction_handler_;
  LogInspection inspection_;
  ProduceHandler produce_;
  FetchHandler fetch_;
  OffsetsHandler offsets_;
  AdminHandler admin_;
  ConfigHandler configs_;
  PartitionHandler partitions_;
  RecordsHandler records_;
  ShareRequests shares_;
  std::unique_ptr<MetadataHandler> metadata_handler_;
  sim::Listener listener_;
  bool is_closed_ = false;
};

}  // namespace logquake::kafka
