// The brokers of one run, with their producers and consumer groups.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "models/protocol/ids.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/client_troubles.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/inherited_shares.h"
#include "scenarios/kafka/views/reader_positions.h"
#include "scenarios/kafka/views/stuck_followers.h"
#include "scenarios/kafka/world/ailing_brokers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// What a group has yet to read of a partition.
struct GroupBehind {
  std::string group;
  kafka::TopicPartition partition;
  Phrase line;
};

/// Values of Pending::kind, each with its subject.
inline constexpr std::string_view pending_copier = "copier";          // its transactional id
inline constexpr std::string_view pending_group = "group";            // "billing/orders-0"
inline constexpr std::string_view pending_processing = "processing";  // the group
inline constexpr std::string_view pending_producers = "producers";
inline constexpr std::string_view pending_final_read = "final-read";

inline constexpr std::string_view unfinished_producer =
    "a producer is still waiting for its last records to be acknowledged";
inline constexpr std::string_view unfinished_final_read =
    "a fresh consumer has not yet read all records";

/// The names of the consumers' nodes, group after group: "consumer-1" ...
std::vector<std::string> consumer_nodes(const KafkaPlan& plan);

class QuorumView;

class ClusterWorld : public World {
 public:
  ClusterWorld(sim::Simulation& simulation, const KafkaPlan& plan);

  void start_load() override;
  bool load_done() const override { return are_finished(producers()); }
  void stop_load() override;
  std::set<std::string> expendable(sim::Random& random) const override;
  void healed(const std::set<std::string>& gone) override;
  bool has_load() const override { return !plan_.produce.empty() || !plan_.consume.empty(); }
  /// Of producers and brokers. Consumers wait for these and for connectors, so they are separate.
  std::vector<Pending> pending() const override;
  std::vector<Pending> pending_consumers() const;
  /// The controller and the final read: only meaningful when nothing else is pending.
  std::vector<Pending> pending_last() const;
  bool has_work_in_flight() const override;
  std::map<std::string, std::int64_t> counts() const override;
  /// What of `pending` waits for a quorum or for consumers that never return, or for a group that
  /// can never commit.
  std::vector<DeadEnd> dead_ends_of(const std::vector<Pending>& pending) const;

  /// Where the plan asks for it, a new consumer reads all topics once `whole` has finished its load.
  void add_final_reader(const World& whole);
  /// Why the settings alone keep the cluster from starting.
  std::optional<DeadEnd> never_ready(const OperatorProgress& progress) const;
  std::vector<GroupBehind> groups_behind(std::size_t most = SIZE_MAX) const;
  /// Restarts brokers with an offline log directory or a wrong topic id, as an operator would.
  void repair(sim::Node& terminal) const { degraded_brokers_->treat(simulation_, terminal); }

  const Loads& producers() const { return producers_.progress(); }
  const Loads& consumers() const { return consumers_.progress(); }
  /// Null with ZooKeeper.
  const QuorumView* quorum() const { return quorum_.get(); }
  const ClusterView& view() const { return *view_; }
  const std::shared_ptr<const CleanHistory>& permitted_losses() const { return permitted_losses_; }
  const StuckFollowers& stuck_followers() const { return *stuck_followers_; }
  const InheritedShares& inherited_assignments() const { return *inherited_assignments_; }
  const ClientTroubles& client_troubles() const { return *client_troubles_; }
  /// An absent broker is a spare one, or has been removed. Nothing waits for it.
  void set_absent(kafka::BrokerId broker, bool is_absent);
  std::shared_ptr<const std::set<std::string>> absent_brokers() const { return absent_; }
  /// The brokers that never come back.
  const std::set<kafka::BrokerId>& gone() const { return gone_; }

 private:
  void add_roles();
  std::size_t brokers_serving() const;
  /// Whether a new consumer can learn the end offset of every partition.
  bool can_be_read() const;
  bool are_copies_done() const;
  /// "only 1 of 2 KRaft voters is left"; empty while a majority is.
  Phrase lost_quorum() const;
  std::optional<DeadEnd> dead_end_of_group(const std::string& group, const Pending& pending) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  ClientNodes producers_;
  ClientNodes consumers_;
  std::shared_ptr<const ClusterView> view_;
  std::shared_ptr<const CleanHistory> permitted_losses_;
  std::shared_ptr<const StuckFollowers> stuck_followers_;
  std::shared_ptr<const InheritedShares> inherited_assignments_;
  std::shared_ptr<const AilingBrokers> degraded_brokers_;
  std::shared_ptr<ReaderPositions> reader_positions_;
  std::shared_ptr<const ClientTroubles> client_troubles_;
  std::shared_ptr<const QuorumView> quorum_;
  const World* whole_ = this;
  std::shared_ptr<Progress> final_read_ = std::make_shared<Progress>();
  std::set<kafka::BrokerId> gone_;
  std::set<std::string> gone_nodes_;
  std::shared_ptr<std::set<std::string>> absent_ = std::make_shared<std::set<std::string>>();
  /// The message of the last broker that exited by itself.
  std::shared_ptr<std::string> broker_exit_ = std::make_shared<std::string>();
};

}  // namespace logquake::scenario
