#include "scenarios/platform/plan/pipeline.h"

#include "scenarios/connect/plan/pipeline.h"
#include "scenarios/database/plan/pipeline.h"
#include "scenarios/kafka/plan/pipeline.h"
#include "scenarios/postgres/plan/server_settings.h"

namespace logquake::scenario {

// Sinks subscribe to the applications' topics by pattern, and stores get their settings last.
std::shared_ptr<const Pipeline> read_pipeline(const KafkaPlan& plan,
                                              const PlannedConnectors& connectors,
                                              const DatabaseTrial& databases,
                                              std::span<const std::unique_ptr<Part>> parts) {
  auto pipeline = std::make_shared<Pipeline>();
  describe_workloads(plan, *pipeline);
  for (const auto& part : parts) part->describe(*pipeline);
  describe_connectors(plan, connectors, databases, *pipeline);
  describe_databases(plan, *pipeline);
  describe_postgres(plan, databases, *pipeline);
  describe_topics(plan, *pipeline);
  return pipeline;
}

}  // namespace logquake::scenario
