#include "scenarios/services/kafka_losses.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "scenarios/services/platform.h"
#include "sim/base/format.h"

namespace logquake::scenario {

void KafkaLosses::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  if (const auto* led = event.as<kafka::BecameLeader>()) partitions_.insert(led->partition);
}

void KafkaLosses::accuse(Findings& findings, const std::set<std::string>& topics,
                         std::string clause, std::string message,
                         std::vector<sim::EventId> facts) const {
  for (const auto& partition : partitions_) {
    const auto is_meant = [&partition](const std::string& topic) {
      return topic.ends_with('-') ? partition.starts_with(topic) : topic_part(partition) == topic;
    };
    const auto* excuse = history_->excuse(partition);
    if (excuse == nullptr || std::ranges::none_of(topics, is_meant)) continue;
    return findings.anomaly(
        excuse->clause,
        format("{} cannot be kept, for {} has lost records: {}", clause, partition, excuse->why), 1,
        std::move(facts));
  }
  findings.violation(std::move(clause), std::move(message), std::move(facts));
}

}  // namespace logquake::scenario
