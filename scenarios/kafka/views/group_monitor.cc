#include "scenarios/kafka/views/group_monitor.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "models/broker/transaction_facts.h"
#include "models/client/facts.h"
#include "models/client/member_facts.h"
#include "models/groups/removal_reasons.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

constexpr Metric lag{"kafka_consumer_records_lag",
                     "group",
                     "Offsets below the high watermarks that the group has not read",
                     "record",
                     Metric::Worse::growing,
                     "group {} lags by {}",
                     10};
constexpr Metric rebalances{"kafka_consumer_rebalance_total", "group",
                            "Rebalances that its coordinator has begun", "rebalance"};
constexpr Metric failed_commits{"logquake_consumer_failed_commits_total", "group",
                                "Commits of a partition that were refused or not answered",
                                "failed commit"};

Concern about(std::string_view group) { return {Concern::Kind::group, group}; }

/// A healthy group rebalances too, when members join, leave and subscribe.
bool is_failure_reason(std::string_view why) {
  using namespace kafka::removal_reasons;
  return std::ranges::any_of(
      std::array{removed, session_expired, did_not_rejoin, did_not_sync, rebalance_timeout,
                 assignment_not_stored, members_did_not_sync},
      [why](const char* reason) { return why.ends_with(reason); });
}

class GroupMonitor final : public Monitor {
 public:
  explicit GroupMonitor(sim::Trace& trace) : view_(sim::SharedView<ClusterView>().fed_by(trace)) {}

  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      on_state(event, *changed, log);
    } else if (const auto* assigned = event.as<client::PartitionsAssigned>()) {
      groups_[assigned->group].partitions.insert(assigned->partitions.begin(),
                                                 assigned->partitions.end());
    } else if (const auto* failed = event.as<client::OffsetCommitFailed>()) {
      ++groups_[failed->group].failed_commits;
      log.fail(event, about(failed->group), name_of(failed->error),
               {event.node_name, failed->group, -2});
    } else if (const auto* committed = event.as<client::OffsetCommitted>()) {
      log.succeed(event, {event.node_name, committed->group, -2});
    } else if (const auto* slow = event.as<client::PollIntervalExceeded>()) {
      log.fail(event, about(slow->group), "max.poll.interval.ms");
    } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
      log.note(event, about(expired->group));
    } else if (const auto* position = event.as<client::PositionSet>()) {
      if (position->why == "truncation") log.note(event, about(position->group));
    } else if (const auto* aborted = event.as<kafka::TransactionAbortForced>()) {
      log.fail(event, {}, aborted->has_timed_out ? "timeout" : "fenced");
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&lag, &rebalances, &failed_commits};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    const auto& known = view_->partitions();
    for (const auto& [name, group] : groups_) {
      readings.add(rebalances, name, group.rebalances);
      if (group.partitions.empty()) continue;  // its members are no simulated consumers
      std::int64_t unread = 0;
      for (const auto& partition : group.partitions) {
        const auto found = known.find(partition);
        if (found == known.end()) continue;
        const auto read = view_->delivered(name, partition);
        unread += std::max<std::int64_t>(0, found->second.high_watermark.value() - read.value());
      }
      readings.add(lag, name, unread);
      readings.add(failed_commits, name, group.failed_commits);
    }
  }

 private:
  struct Group {
    std::set<kafka::TopicPartition> partitions{};  // that its members have ever had
    std::int64_t rebalances = 0;
    std::int64_t failed_commits = 0;
    bool is_rebalancing = false;
  };

  void on_state(const sim::TraceEvent& event, const kafka::GroupStateChanged& changed,
                TroubleLog& log) {
    auto& group = groups_[changed.group];
    const Work work{changed.group, "rebalance", -1};
    const bool is_over = changed.to == "Stable" || changed.to == "Empty" || changed.to == "Dead";
    const bool was_rebalancing = std::exchange(group.is_rebalancing, !is_over);
    if (is_over) return log.succeed(event, work);
    if (was_rebalancing && changed.to != "PreparingRebalance") return;
    ++group.rebalances;
    if (is_failure_reason(changed.why)) log.fail(event, about(changed.group), changed.why, work);
  }

  std::shared_ptr<const ClusterView> view_;
  std::map<std::string, Group> groups_;
};

}  // namespace

std::unique_ptr<Monitor> group_monitor(sim::Trace& trace) {
  return std::make_unique<GroupMonitor>(trace);
}

}  // namespace logquake::scenario
