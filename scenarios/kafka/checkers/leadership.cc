#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class OneLeaderPerEpoch : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::TopicDeleted>();
    if (const auto ended = TopicIncarnation::ended_at(event)) {  // its name may come again
      ended->erase_from(leaders_);
    }
    const auto* appended = event.as<kafka::BatchAppended>();
    if (appended == nullptr || !appended->as_leader) return;
    const auto known = leaders_.find_of(appended->partition, appended->epoch);
    if (known != leaders_.end() && known->second.first == appended->broker) return;
    const auto [entry, is_new] =
        leaders_.try_emplace({appended->partition, appended->epoch}, appended->broker, event.id);
    if (is_new) return;
    findings.violation(
        "K-INV-12",
        Phrase("{}: brokers {} and {} both append as leader in epoch {}", appended->partition,
               entry->second.first, appended->broker, appended->epoch),
        {entry->second.second});
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-12", Phrase("{} leader epochs, one leader in each", leaders_.size()));
  }

 private:
  CachedMap<std::pair<kafka::TopicPartition, kafka::LeaderEpoch>,
            std::pair<kafka::BrokerId, sim::EventId>>
      leaders_;
};

class HighWatermarkNeverFalls : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::HighWatermarkAdvanced, kafka::BrokerStarted, kafka::TopicDeleted>();
    if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      ++moves_;
      auto& [highest, fact] = highest_[{advanced->partition, advanced->leader, advanced->epoch}];
      if (advanced->offset < highest) {
        findings.violation(
            "K-INV-7",
            Phrase("{}: the high watermark of leader {} falls from {} to {} within epoch {}",
                   advanced->partition, advanced->leader, highest, advanced->offset,
                   advanced->epoch),
            {fact});
      }
      highest = advanced->offset;
      fact = event.id;
    } else if (const auto* started = event.as<kafka::BrokerStarted>()) {
      // A new life of the broker begins with what its checkpoint knew (K-LOG-31).
      erase_if(highest_,
               [&](const auto& entry) { return std::get<1>(entry.first) == started->broker; });
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      ended->erase_from(highest_);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-7", Phrase("{} high watermark updates, none backwards", moves_));
  }

 private:
  CachedMap<std::tuple<kafka::TopicPartition, kafka::BrokerId, kafka::LeaderEpoch>,
            std::pair<kafka::Offset, sim::EventId>>
      highest_;
  std::int64_t moves_ = 0;
};

class InSyncMeansCaughtUp : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::IsrExpanded, kafka::LogLoaded, kafka::BecameLeader,
                       kafka::LeaderElected>();
    if (const auto* expanded = event.as<kafka::IsrExpanded>()) {
      ++changes_;
      if (has_restarted_member(*expanded)) return;
      if (expanded->follower_end < expanded->high_watermark ||
          expanded->follower_end < expanded->epoch_start) {
        findings.violation(
            "K-INV-16", Phrase("{}: a replica whose log ends at {} joined the ISR, although the "
                               "high watermark is {} "
                               "and epoch {} began at {}",
                               expanded->partition, expanded->follower_end,
                               expanded->high_watermark, expanded->epoch, expanded->epoch_start));
      }
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      restarted_[loaded->partition].insert(loaded->broker);
    } else if (const auto* became = event.as<kafka::BecameLeader>()) {
      restarted_.erase(became->partition);
    } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
      ++changes_;
      const bool leads = elected->leader >= kafka::BrokerId{0};
      const bool is_member = std::find(elected->isr.begin(), elected->isr.end(), elected->leader) !=
                             elected->isr.end();
      if ((leads && !is_member) || (elected->isr.empty() && !elected->may_lack_isr)) {
        findings.violation(
            "K-INV-15",
            Phrase("{}: epoch {} has leader {} and {} members in its ISR", elected->partition,
                   elected->epoch, elected->leader, elected->isr.size()));
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-16", Phrase("{} leader and ISR changes", changes_));
  }

 private:
  // It may have lost what it had while its leader's request was on the way, which Kafka with ZooKeeper
  // does not notice (KAFKA-14139). promises-hold-when-made knows what it had, and judges that.
  bool has_restarted_member(const kafka::IsrExpanded& fact) const {
    const auto found = restarted_.find(fact.partition);
    return found != restarted_.end() &&
           std::any_of(fact.added.begin(), fact.added.end(),
                       [&](kafka::BrokerId member) { return found->second.contains(member); });
  }

  std::map<kafka::TopicPartition, std::set<kafka::BrokerId>>
      restarted_;  // since the last leader took over
  std::int64_t changes_ = 0;
};

}  // namespace

CheckerFactory one_leader_per_epoch() {
  return {"one-leader-per-epoch", [] { return std::make_unique<OneLeaderPerEpoch>(); }};
}
CheckerFactory high_watermark_never_falls() {
  return {"high-watermark-never-falls", [] { return std::make_unique<HighWatermarkNeverFalls>(); }};
}
CheckerFactory in_sync_means_caught_up() {
  return {"in-sync-means-caught-up", [] { return std::make_unique<InSyncMeansCaughtUp>(); }};
}

}  // namespace logquake::scenario
