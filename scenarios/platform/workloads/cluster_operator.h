// The steps of an operator who restarts, adds, removes and drains modelled or real brokers.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/admin.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

struct OperatedBrokers {
  std::function<bool(kafka::BrokerId)> is_member;
  /// Whether the broker serves, as seen after that time.
  std::function<bool(kafka::BrokerId, Instant)> serves;
  /// It is null if the set of brokers cannot change.
  std::function<void(kafka::BrokerId, bool is_absent)> set_absent{};
};

/// Its functions block a task of the node.
class ClusterOperator {
 public:
  /// A wait fails with `timed_out` once `goes_on` is false.
  ClusterOperator(sim::Node& node, const KafkaPlan& plan, OperatedBrokers brokers,
                  std::function<bool()> goes_on);

  /// Stops one broker after another with `stop`, and waits for complete ISRs in between.
  Status restart_brokers(const std::function<Status(const std::string& node)>& stop);
  Status restart_brokers();
  /// Spreads a topic, or "all", evenly. If a broker leaves, only its partitions are moved.
  Status reassign(const std::string& topic, kafka::BrokerId leaving = kafka::no_broker);
  Status add(kafka::BrokerId broker);
  Status remove(kafka::BrokerId broker, bool drains);

  Status await(std::string_view what, const std::function<bool()>& is_done);
  Status await_exit(const std::string& node);
  /// Names what the latest wait is or was for.
  const std::string& awaited() const { return awaited_; }

 private:
  std::vector<kafka::BrokerId> members() const;
  std::vector<kafka::BrokerId> in_rack_order(kafka::BrokerId without) const;
  Status stop_gracefully(const std::string& node);
  Status await_serving(kafka::BrokerId broker);
  Status await_full_isrs();
  Status await_reassignments();

  sim::Node& node_;
  const KafkaPlan& plan_;
  OperatedBrokers brokers_;
  std::function<bool()> goes_on_;
  kafka::Admin admin_;
  std::string awaited_;
};

}  // namespace logquake::scenario
