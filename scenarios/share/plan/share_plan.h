// A workload of the type "share", as the scenario has it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "models/broker/share_config.h"
#include "models/client/share_consumer.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

struct ShareWorkload {
  enum class OnFailure : std::uint8_t { exit, ignore, release, reject };

  std::string table;  // "workload.1"
  std::vector<std::string> topics{};
  std::vector<std::string> nodes{};
  kafka::Config settings{};
  kafka::ShareConsumerConfig consumer{};
  std::map<std::string, std::string> group_settings{};
  kafka::ShareGroupConfig group_config{};
  Duration processing{};
  Duration stay{};
  std::int64_t fails_every = 0;
  std::int64_t poison_every = 0;
  OnFailure on_failure{};
  bool commits_after_each_poll = false;
  std::optional<RealLibrary> real{};

  const std::string& group() const { return consumer.consumer.group_id; }
};

/// `earlier` are the scenario's share workloads so far.
ShareWorkload read_share_workload(TableReader& table, const ClusterSettings& cluster,
                                  const std::vector<ShareWorkload>& earlier);
Link link_of(const ShareWorkload& workload);

}  // namespace logquake::scenario
