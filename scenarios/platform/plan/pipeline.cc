#include "scenarios/platform/plan/pipeline.h"

#include <algorithm>

#include "scenarios/connect/plan/pipeline.h"
#include "scenarios/database/plan/pipeline.h"
#include "scenarios/database/plan/postgres_support.h"
#include "scenarios/kafka/plan/pipeline.h"

namespace logquake::scenario {

// Sinks subscribe to the applications' topics by pattern, and stores get their settings last.
std::shared_ptr<const Pipeline> read_pipeline(const KafkaPlan& plan,
                                              const PlannedConnectors& connectors,
                                              const DatabaseTrial& databases,
                                              std::span<const std::unique_ptr<Part>> parts) {
  auto pipeline = std::make_shared<Pipeline>();
  pipeline->postgres = plan.postgres;
  describe_workloads(plan, *pipeline);
  for (const auto& part : parts) part->describe(*pipeline);
  describe_connectors(plan, connectors, databases, *pipeline);
  describe_databases(plan, *pipeline);
  if (plan.postgres != nullptr) plan.postgres->describe(plan, databases, *pipeline);
  describe_topics(plan, *pipeline);
  return pipeline;
}

std::set<std::string> groups_read_by_test(const KafkaPlan& plan, const Pipeline& pipeline) {
  // The scenario does not say what a program reads.
  if (!plan.is_stepped || plan.has_former_defaults ||
      std::ranges::count(pipeline.links, Link::Kind::program, &Link::kind) > 0)
    return {};
  std::set<std::string> groups;
  for (const auto& leads : plan.leads_to) {
    if (!leads.from.is_topic()) continue;
    std::set<std::string> readers;
    bool is_carried = false;
    for (const auto& link : pipeline.links) {
      if (std::ranges::count(link.reads, topic_id(leads.from.name), &LinkEnd::store) == 0) continue;
      is_carried |= link.kind != Link::Kind::consumer || !link.writes.empty();
      for (const auto& consumer : link.consumers) readers.insert(consumer.group);
    }
    if (!is_carried) groups.merge(readers);
  }
  return groups;
}

}  // namespace logquake::scenario
