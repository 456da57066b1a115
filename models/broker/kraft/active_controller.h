// The decisions of the active KRaft controller. Pure: a request changes its state at once and yields
// records; the reply may be sent when those are committed. Source: K-KR-16, K-KR-30 to 48.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "models/broker/config.h"
#include "models/broker/kraft/controller_messages.h"
#include "models/broker/kraft/partition_change.h"
#include "sim/random.h"

namespace logquake::kafka::kraft {

class ActiveController {
 public:
  struct Mistakes {
    bool starts_without_sessions = false;
    bool registration_keeps_partitions = false;
    bool keeps_elr = false;
    bool moves_shutdown_offset = false;
    bool ends_moves_early = false;
    bool ignores_unclean_shutdowns = false;
  };

  ActiveController(const BrokerConfig& config, Mistakes mistakes, MetadataState committed,
                   Instant now, sim::Random random);

  /// Before each request: the time, and the offset that its records will get.
  void begin(Instant now, std::int64_t offset) {
    now_ = now;
    offset_ = offset;
  }
  MetadataBatch take_batch() { return std::exchange(batch_, {}); }

  // active_controller.cc: brokers
  ControllerReply handle(const BrokerRegistration& request);
  ControllerReply handle(const BrokerHeartbeat& request);
  ControllerReply handle(const AlterPartitionRequest& request);
  ControllerReply handle(const AllocateIds& request);
  /// Fences brokers whose session has expired, and runs the periodic elections.
  void tick();

  // controller_administration.cc
  ControllerReply handle(const CreateTopic& request);
  ControllerReply handle(const DeleteTopic& request);
  ControllerReply handle(const GrowTopic& request);
  ControllerReply handle(const ReadConfig& request);
  ControllerReply handle(const ConfigRecord& request);
  ControllerReply handle(const ElectLeader& request);
  ControllerReply handle(const Reassign& request);

 private:
  struct Session {
    Instant last_heartbeat{};
    std::int64_t metadata_end = 0;
    std::optional<std::int64_t> shutdown_offset{};
  };

  bool has_session(BrokerId broker) const;
  void write(const MetadataBatch& records);
  void write(const PartitionChange& change);
  /// Writes the broker's new state, and what follows from it for its partitions.
  void change_broker(const BrokerRecord& broker, bool is_unclean = false);
  bool may_shut_down(BrokerRecord broker, Session& session);
  PartitionChange change_of(const PartitionRecord& partition) const;
  ErrorCode alter(BrokerId sender, const PartitionRecord& partition,
                  const AlterPartitionPartition& asked);
  ControllerReply add_partitions(MetadataBatch records);

  const BrokerConfig& config_;
  const Mistakes mistakes_;
  MetadataState state_;
  MetadataBatch batch_;
  std::map<BrokerId, Session> sessions_;
  Instant now_;
  Instant last_balancing_;
  Instant last_unclean_round_;
  std::int64_t offset_ = 0;
  sim::Random random_;
};

}  // namespace logquake::kafka::kraft
