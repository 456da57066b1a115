#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/groups/assignors.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class SharesAreEven : public SelectiveChecker {
 public:
  explicit SharesAreEven(std::vector<EvenGroup> groups) : groups_(std::move(groups)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::LeaderElected, kafka::GroupAssigned, kafka::TopicDeleted>();
    if (const auto* elected = event.as<kafka::LeaderElected>()) {
      partitions_[elected->partition.topic].insert(elected->partition);
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      partitions_.erase(ended->name());
    } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
      const auto group = std::ranges::find(groups_, assigned->group, &EvenGroup::group);
      if (group != groups_.end()) judge(*group, *assigned, findings);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (judged_ == 0 && ending.pending.empty())
      findings.unknown(
          Phrase("no group whose members have the same subscription completed an assignment"));
    findings.promise("K-INV-68", Phrase("{} assignments, all balanced", judged_));
  }

 private:
  void judge(const EvenGroup& group, const kafka::GroupAssigned& fact, Findings& findings) {
    // A tool that has joined may read other topics, or share them out otherwise.
    const bool is_alike =
        fact.assignor == group.assignor && std::ranges::is_permutation(fact.topics, group.topics);
    if (fact.shares.empty() || !is_alike) return;
    // What is held back is for the rebalance that follows (K-ASG-7).
    if (group.assignor == kafka::cooperative_sticky_assignor && !is_whole(group, fact)) return;
    ++judged_;
    if (group.assignor != kafka::range_assignor) return compare(fact, "", findings);
    for (const auto& topic : group.topics) compare(fact, topic, findings);
  }

  bool is_whole(const EvenGroup& group, const kafka::GroupAssigned& fact) {
    std::set<kafka::TopicPartition> all;
    for (const auto& topic : group.topics) all.merge(std::set(partitions_[topic]));
    std::set<kafka::TopicPartition> given;
    for (const auto& share : fact.shares)
      given.insert(share.partitions.begin(), share.partitions.end());
    return given == all;
  }

  /// Of one topic, or of all where it is empty.
  static void compare(const kafka::GroupAssigned& fact, const std::string& topic,
                      Findings& findings) {
    const auto size_of = [&topic](const kafka::AssignedShare& share) {
      return std::ranges::count_if(share.partitions,
                                   [&topic](const kafka::TopicPartition& partition) {
                                     return topic.empty() || partition.topic == topic;
                                   });
    };
    const auto [least, most] = std::ranges::minmax_element(fact.shares, {}, size_of);
    if (size_of(*most) - size_of(*least) <= 1) return;
    findings.violation(
        "K-INV-68",
        Phrase("group {}, generation {}: {} gets {} partitions{} and {} gets {}", fact.group,
               fact.generation, most->client_id, size_of(*most),
               topic.empty() ? "" : Phrase(" of {}", topic), least->client_id, size_of(*least)));
  }

  std::vector<EvenGroup> groups_;
  std::map<std::string, std::set<kafka::TopicPartition>> partitions_;  // by topic
  std::int64_t judged_ = 0;
};

}  // namespace

CheckerFactory shares_are_even(std::vector<EvenGroup> groups) {
  return {"shares-are-even",
          [groups = std::move(groups)] { return std::make_unique<SharesAreEven>(groups); }};
}

}  // namespace logquake::scenario
