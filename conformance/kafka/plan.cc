#include "conformance/kafka/plan.h"

#include <stdexcept>

namespace logquake::kafka::conformance {

Release Plan::release() const {
  if (version == "3.7.0") return kafka_3_7();
  if (version == "4.3.1") return kafka_4_3();
  throw std::runtime_error("the version must be 3.7.0 or 4.3.1, not " + version);
}

std::string Plan::broker_settings() const {
  const std::string common = R"(auto.create.topics.enable=false
auto.leader.rebalance.enable=false
group.initial.rebalance.delay.ms=0
log.retention.ms=-1
offsets.topic.num.partitions=3
replica.fetch.backoff.ms=100
replica.fetch.wait.max.ms=100
transaction.abort.timed.out.transaction.cleanup.interval.ms=500
transaction.state.log.num.partitions=3
)";
  if (!release().is_kafka_4()) return common + "zookeeper.session.timeout.ms=6000\n";
  return common + R"(controller.quorum.fetch.timeout.ms=4000
group.consumer.max.session.timeout.ms=1800000
group.consumer.session.timeout.ms=1800000
group.share.assignment.interval.ms=0
group.share.max.record.lock.duration.ms=3600000
group.share.max.session.timeout.ms=1800000
group.share.record.lock.duration.ms=3600000
group.share.session.timeout.ms=1800000
share.coordinator.state.topic.num.partitions=3
log.message.timestamp.after.max.ms=9223372036854775807
)";
}

}  // namespace logquake::kafka::conformance
