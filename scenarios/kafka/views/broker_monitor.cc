#include "scenarios/kafka/views/broker_monitor.h"

#include <array>
#include <charconv>
#include <map>
#include <optional>

#include "models/broker/config.h"
#include "models/broker/follower_facts.h"
#include "models/kraft/facts.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/concerns.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using Worse = Metric::Worse;

constexpr Metric under_replicated{"kafka_server_under_replicated_partitions",
                                  "topic",
                                  "Partitions with a leader whose ISR lacks a replica",
                                  "under-replicated partition",
                                  Worse::higher,
                                  "topic {} has {}"};
constexpr Metric under_min_isr{"kafka_server_under_min_isr_partition_count",
                               "topic",
                               "Partitions with a leader whose ISR is below min.insync.replicas",
                               "partition",
                               Worse::higher,
                               "topic {} has {} below min.insync.replicas"};
constexpr Metric offline{"kafka_controller_offline_partitions_count",
                         "topic",
                         "Partitions without a leader",
                         "partition",
                         Worse::higher,
                         "topic {} has {} without a leader"};
constexpr Metric isr_shrinks{"kafka_server_isr_shrinks_total", "",
                             "Times that a leader removed a replica from an ISR", "ISR change"};
constexpr Metric isr_expands{"kafka_server_isr_expands_total", "",
                             "Times that a leader added a replica to an ISR", "ISR change"};
constexpr Metric elections{"kafka_controller_leader_elections_total", "",
                           "Times that a partition got another leader", "leader election"};
constexpr Metric unclean_elections{"kafka_controller_unclean_leader_elections_total", "",
                                   "Elections of a leader that was not in the ISR"};
constexpr Metric active_controllers{.name = "kafka_controller_active_controller_count",
                                    .label = "",
                                    .help = "1 while a live node acts as the controller",
                                    .worse = Worse::lower,
                                    .state = "the cluster has no active controller"};
constexpr Metric controller_elections{"kafka_controller_controller_elections_total", "",
                                      "Times that a node became the controller",
                                      "controller election"};
constexpr Metric active_brokers{"kafka_controller_active_broker_count", "",
                                "Brokers that the last controller saw alive"};
constexpr Metric raft_epoch{"kafka_raft_current_epoch", "", "Highest epoch of the KRaft quorum"};

std::optional<int> min_isr_in(std::string_view settings) {
  constexpr std::string_view key = "min.insync.replicas=";
  const auto at = settings.find(key);
  int value = 0;
  if (at == std::string_view::npos) return std::nullopt;
  std::from_chars(settings.data() + at + key.size(), settings.data() + settings.size(), value);
  return value;
}

class BrokerMonitor final : public Monitor {
 public:
  BrokerMonitor(sim::Trace& trace, int min_isr)
      : view_(sim::SharedView<ClusterView>().fed_by(trace)), static_min_isr_(min_isr) {}

  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    on_partition_event(event, log);
    on_log_event(event, log);
    on_controller_event(event, log);
    if (const auto* created = event.as<kafka::TopicCreated>()) {
      min_isr_["topics/" + created->topic] = min_isr_in(created->configs);
    } else if (const auto* changed = event.as<kafka::SettingsChanged>()) {
      min_isr_[changed->entity] = min_isr_in(changed->settings);
    } else if (const auto* refused = event.as<kafka::TopicRefused>()) {
      log.fail(event, {}, refused->message);
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&under_replicated,     &under_min_isr,      &offline,
                                    &isr_shrinks,          &isr_expands,        &elections,
                                    &unclean_elections,    &active_controllers, &active_brokers,
                                    &controller_elections, &raft_epoch};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    const auto& partitions = view_->partitions();
    for (auto each = partitions.begin(); each != partitions.end();) {
      const auto& topic = each->first.topic;
      const auto min_isr = min_isr_of(topic);
      std::int64_t leaderless = 0;
      std::int64_t incomplete = 0;
      std::int64_t unwritable = 0;
      for (; each != partitions.end() && each->first.topic == topic; ++each) {
        const auto& partition = each->second;
        if (partition.leader < kafka::BrokerId(0)) {
          ++leaderless;
          continue;
        }
        const auto in_sync = std::ssize(partition.isr);
        incomplete += in_sync < partition.replicas ? 1 : 0;
        unwritable += in_sync < std::min(min_isr, partition.replicas) ? 1 : 0;
      }
      readings.add(offline, topic, leaderless);
      readings.add(under_replicated, topic, incomplete);
      readings.add(under_min_isr, topic, unwritable);
    }
    for (const auto& [metric, value] : values_) readings.add(*metric, "", value);
    // The trace of real brokers has no controllers.
    if (has_had_controller_) readings.add(active_controllers, "", view_->has_controller() ? 1 : 0);
  }

 private:
  void on_partition_event(const sim::TraceEvent& event, TroubleLog& log) {
    if (const auto* elected = event.as<kafka::LeaderElected>()) {
      const auto [known, is_first] = leaders_.try_emplace(elected->partition, elected->leader);
      if (is_first || elected->epoch == kafka::LeaderEpoch(0)) known->second = elected->leader;
      if (std::exchange(known->second, elected->leader) == elected->leader) return;
      if (elected->leader < kafka::BrokerId(0))
        return log.note(event, concern_of(elected->partition));
      ++value_of(elections);
      if (elected->unclean) ++value_of(unclean_elections);
      log.discard(event, concern_of(elected->partition));
    } else if (const auto* shrank = event.as<kafka::IsrShrank>()) {
      ++value_of(isr_shrinks);
      log.note(event, concern_of(shrank->partition));
    } else if (event.as<kafka::IsrExpanded>() != nullptr) {
      ++value_of(isr_expands);
    } else if (const auto* failed = event.as<kafka::PartitionFailed>()) {
      log.note(event, concern_of(failed->partition));
    }
  }

  static void on_log_event(const sim::TraceEvent& event, TroubleLog& log) {
    if (const auto* truncated = event.as<kafka::LogTruncated>()) {
      log.note(event, concern_of(truncated->partition));
    } else if (const auto* recovered = event.as<kafka::LogRecovered>()) {
      log.discard(event, concern_of(recovered->partition));
    } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
      log.note(event, concern_of(deleted->partition));
    } else if (const auto* directory = event.as<kafka::LogDirectoryFailed>()) {
      log.fail(event, {}, directory->error);
    }
  }

  void on_controller_event(const sim::TraceEvent& event, TroubleLog& log) {
    if (event.as<kafka::ControllerElected>() != nullptr) {
      has_had_controller_ = true;
      ++value_of(controller_elections);
    } else if (event.as<kafka::ControllerResigned>() != nullptr) {
      log.note(event, {});
    } else if (const auto* changed = event.as<kafka::LiveBrokersChanged>()) {
      const auto live = std::ssize(changed->live);
      if (live < std::exchange(value_of(active_brokers), live)) log.note(event, {});
    } else if (const auto* refused = event.as<kafka::RegistrationRefused>()) {
      log.fail(event, {}, refused->why);
    } else if (const auto* role = event.as<kafka::kraft::RoleChanged>()) {
      auto& epoch = value_of(raft_epoch);
      epoch = std::max<std::int64_t>(epoch, role->epoch);
      if (role->role == "Prospective" || role->role == "Candidate") {
        log.retry(event, {}, "election", {event.node_name, "quorum"});
      } else if (role->role == "Leader" || role->role == "Follower") {
        log.succeed(event, {event.node_name, "quorum"});
      }
    }
  }

  std::int64_t& value_of(const Metric& metric) {
    const auto found = std::ranges::find(values_, &metric, &Value::first);
    return found != values_.end() ? found->second : values_.emplace_back(&metric, 0).second;
  }

  int min_isr_of(const std::string& topic) const {
    for (const auto& entity : {"topics/" + topic, std::string("brokers/<default>")}) {
      const auto found = min_isr_.find(entity);
      if (found != min_isr_.end() && found->second) return *found->second;
    }
    return static_min_isr_;
  }

  using Value = std::pair<const Metric*, std::int64_t>;
  std::shared_ptr<const ClusterView> view_;
  int static_min_isr_;
  std::map<std::string, std::optional<int>> min_isr_;  // by "topics/orders"
  std::map<kafka::TopicPartition, kafka::BrokerId> leaders_;
  std::vector<Value> values_;  // of the metrics without labels
  bool has_had_controller_ = false;
};

}  // namespace

std::unique_ptr<Monitor> broker_monitor(sim::Trace& trace, const ClusterSettings& cluster) {
  const auto config = broker_config_of(cluster);
  return std::make_unique<BrokerMonitor>(trace,
                                         config ? config->topic_defaults.min_insync_replicas : 1);
}

}  // namespace logquake::scenario
