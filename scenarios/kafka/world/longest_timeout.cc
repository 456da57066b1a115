#include "scenarios/kafka/world/longest_timeout.h"

#include <algorithm>

#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {

std::optional<Timeout> longest_timeout_of(const KafkaPlan& plan) {
  if (plan.cluster.brokers == 0) return std::nullopt;
  // Connect, listeners and Streams have these defaults: a lost JoinGroup is waited for during
  // max.poll.interval.ms and 5 s more, and stale metadata is kept for metadata.max.age.ms.
  Timeout longest{5min, Phrase("max.poll.interval.ms and metadata.max.age.ms"),
                  &excuses::long_timeout};
  const auto raise = [&longest](const kafka::Config& config) {
    // Chosen: a larger value means "never", as in max.block.ms=9223372036854775807.
    constexpr std::int64_t most_ms = 1h / 1ms;
    for (const std::string key : {"max.poll.interval.ms", "metadata.max.age.ms", "max.block.ms",
                                  "request.timeout.ms", "session.timeout.ms"}) {
      const auto found = config.find(key);
      if (found == config.end()) continue;
      const auto ms = parse_number<std::int64_t>(found->second).value_or(0);
      if (ms <= most_ms && ms * 1ms > longest.length) longest = {ms * 1ms, key, longest.excuse};
    }
  };
  for (const auto& workload : plan.produce) raise(workload.config);
  for (const auto& group : plan.consume) raise(group.workload.config);
  return longest;
}

}  // namespace logquake::scenario
