// The controller as a broker's request handlers see it, whatever stores the cluster's metadata.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "models/broker/metadata/reassignment.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/errors.h"

namespace logquake::kafka {

class LocalController {
 public:
  LocalController() = default;
  LocalController(const LocalController&) = delete;
  LocalController& operator=(const LocalController&) = delete;
  virtual ~LocalController() = default;

  /// Whether this broker may carry out admin operations.
  virtual bool is_active() const = 0;
  /// The epoch of this broker's latest registration (K-CTL-3).
  virtual BrokerEpoch broker_epoch() const = 0;

  // Admin operations. Each blocks until the controller has processed it.

  /// Adds partitions and returns the topic's new count. Errors: NOT_CONTROLLER,
  /// UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION (it is being deleted), those of grown().
  virtual Outcome<std::int32_t> grow(const CreatePartitionsTopic& wanted, bool validate_only) = 0;
  /// The new leader of each partition. Errors: NOT_CONTROLLER, those of Controller::elect().
  using Elections = std::map<TopicPartition, Outcome<BrokerId>>;
  virtual Elections elect(ElectionType type, const std::set<TopicPartition>& partitions) = 0;
  /// Starts reassignments, and cancels those without a target. Empty unless is_active(). Errors:
  /// those of Controller::reassigned().
  virtual std::map<TopicPartition, Outcome<>> reassign(
      const std::map<TopicPartition, std::optional<Replicas>>& targets) = 0;
  /// The reassignments in progress. No value unless is_active().
  virtual std::optional<std::map<TopicPartition, ReplicaAssignment>> reassignments() = 0;
};

}  // namespace logquake::kafka
