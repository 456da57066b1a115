#include "scenarios/kafka/views/kafka_losses.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void KafkaLosses::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  if (const auto* led = event.as<kafka::BecameLeader>()) partitions_.insert(led->partition);
}

Grant KafkaLosses::grant_at(const kafka::TopicPartition& partition, std::int64_t offset) const {
  const kafka::Offset at(offset);
  const auto* excuse = history_->excuse_from(partition, at);
  if (excuse == nullptr) excuse = history_->excuse_of_hole(partition, at, at + 1);
  if (excuse == nullptr) return {};
  return {excuse->entry, Phrase("{} has lost records: {}", partition, excuse->why)};
}

Grant KafkaLosses::grant_in(const std::set<std::string>& topics) const {
  for (const auto& partition : partitions_) {
    const auto is_meant = [&](const std::string& topic) {
      return topic.ends_with('-') ? partition.topic.starts_with(topic) : partition.topic == topic;
    };
    if (std::ranges::none_of(topics, is_meant)) continue;
    if (auto grant = grant_at(partition, 0)) return grant;
  }
  return {};
}

void KafkaLosses::judge(Findings& findings, Breach breach, const Grant& grant) {
  if (!grant) return findings.breach(std::move(breach), grant);
  breach.message = Phrase("{} cannot be guaranteed, because {}", breach.clause, grant.why);
  findings.breach(std::move(breach), {grant.excuse});
}

void KafkaLosses::accuse(Findings& findings, const std::set<std::string>& topics,
                         std::string clause, Phrase message,
                         std::vector<sim::EventId> facts) const {
  std::vector<std::string> scopes;
  for (const auto& topic : topics) {
    if (!topic.ends_with('-')) scopes.push_back(report::topic_scope(topic));
  }
  judge(findings,
        {std::move(clause), Harm::loss, std::move(message), std::move(scopes), 1, std::move(facts)},
        grant_in(topics));
}

}  // namespace logquake::scenario
