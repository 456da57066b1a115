// K-INV-82: bounds each stall after healing by the timeouts that can explain it.
#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class RecoversInTime : public SelectiveChecker {
 public:
  explicit RecoversInTime(RecoveryTimes times) : times_(times) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<kafka::HighWatermarkAdvanced, kafka::BecameLeader, kafka::BatchAppended,
                       kafka::GroupsLoaded, sim::NodeLostPower, kafka::TopicGrown,
                       kafka::DeletionOrdered>();
    if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      auto& end = backlog_ends_[advanced->partition];
      end = std::max(end, advanced->offset);
    } else if (const auto* became = event.as<kafka::BecameLeader>()) {
      backlog_ends_[became->partition] = became->epoch_start;
    } else if (const auto* appended = event.as<kafka::BatchAppended>()) {
      auto& end = backlog_ends_[appended->partition];
      if (appended->as_leader) {
        end = appended->base_offset;
      } else if (appended->last_offset < end) {
        catching_up_.push_back(event.at);
      }
    } else if (event.as<kafka::GroupsLoaded>() != nullptr) {
      coordinators_.insert(event.node);
    } else if (event.as<sim::NodeLostPower>() != nullptr) {
      may_wait_long_ = may_wait_long_ || coordinators_.contains(event.node);
    } else if (event.as<kafka::TopicGrown>() != nullptr ||
               event.as<kafka::DeletionOrdered>() != nullptr) {
      may_wait_long_ = true;
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty()) return;  // the runner reports what never recovered
    for (const auto& stall : ending.stalls) {
      const bool is_of_brokers = stall.clause == "K-INV-80" || stall.clause == "K-OPS-41";
      if (!is_of_brokers && may_wait_long_) continue;
      const auto bound = times_.brokers + (is_of_brokers ? Duration{} : times_.clients);
      if (const auto idle = longest_idle(stall); idle > bound)
        return findings.violation(
            "K-INV-82",
            Phrase("no progress for {} after healing, although the timeouts explain only {}: {}",
                   std::chrono::ceil<std::chrono::seconds>(idle), bound, stall.line));
    }
    findings.promise("K-INV-82", Phrase("no stall after healing outlasted the timeouts in force"));
  }

 private:
  // A follower that catches up makes progress, although the ISR does not change yet.
  Duration longest_idle(const PendingStall& stall) const {
    const auto end = stall.since + stall.length;
    auto last = stall.since;
    Duration longest{};
    for (const auto at : catching_up_) {
      if (at > last && at < end) longest = std::max(longest, at - std::exchange(last, at));
    }
    return std::max(longest, end - last);
  }

  RecoveryTimes times_;
  // A follower below this offset is catching up. The high watermark alone would not do: it stands still while the ISR is below min.insync.replicas.
  CachedMap<kafka::TopicPartition, kafka::Offset> backlog_ends_;
  std::vector<Instant> catching_up_;
  std::set<sim::NodeId> coordinators_;
  bool may_wait_long_ = false;  // for max.poll.interval.ms or metadata.max.age.ms
};

}  // namespace

CheckerFactory recovers_in_time(RecoveryTimes times) {
  return factory_of<RecoversInTime>("recovers-in-time", times);
}

}  // namespace logquake::scenario
