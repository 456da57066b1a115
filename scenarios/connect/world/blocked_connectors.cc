#include "scenarios/connect/world/blocked_connectors.h"

#include <algorithm>
#include <string>

#include "harness/scenario/grants.h"
#include "models/connect/worker/worker_config.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

std::vector<DeadEnd> blocked_connectors(const ConnectWorld& world, const KafkaPlan& plan,
                                        const CleanHistory& history,
                                        const std::vector<Pending>& pending) {
  std::vector<DeadEnd> found;
  const auto& log = history.transactions();
  if (plan.cluster.connect_workers == 0 || !log.is_used()) return found;
  const auto& worker = plan.worker;
  const bool is_exactly_once = worker && worker->is_exactly_once;
  const auto waits = [&](const Pending& each, const kafka::TopicPartition& partition) {
    const auto topic = partition.topic;
    // Workers and source tasks read these to their ends before they start.
    if (is_exactly_once &&
        (topic == worker->offset_topic.name || topic == worker->config_topic.name))
      return each.kind == pending_table || each.kind == pending_capture ||
             each.kind == pending_sink || each.clause == "C-INV-31" || each.kind == pending_setup;
    if (each.kind == pending_sink) return each.subject == to_string(partition);
    return each.kind == pending_table && std::ranges::any_of(world.rows(), [&](const auto& rows) {
             return rows->topic() == topic &&
                    each.subject == rows->route().from + ">" + rows->route().to;
           });
  };
  const auto explain = [&](const Grant& grant, const kafka::TopicPartition& partition) {
    for (const auto& each : pending) {
      if (grant && waits(each, partition))
        found.push_back(
            dead_end(each, *grant.excuse, Phrase("a transaction never ends: {}", grant.why)));
    }
  };
  for (const auto& open : log.open()) {
    if (!open.is_ongoing) explain(history.loss_under(*open.transaction), open.partition);
  }
  // No task or leader gets an epoch while the markers of its id are refused.
  for (const auto& id : log.completing()) {
    if (is_exactly_once && id.find(worker->group_id) != std::string::npos)
      explain(history.loss_under({}), {worker->config_topic.name, 0});
  }
  return found;
}

}  // namespace logquake::scenario
