#include "scenarios/platform/recovery_attacks.h"

#include <algorithm>
#include <array>

#include "models/broker/request_fault.h"
#include "models/cluster.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {

SecondFault::SecondFault(const AttackScript& script)
    : random_(script.random.split("second-fault")),
      kind_(random_.chance({1, 2}) ? Kind::none : static_cast<Kind>(random_.between(1, 3))) {}

// Crashes and graceful stops keep the page cache. The power loss hits a broker that is out of the
// ISR, or has completed it. So sound settings survive each of them.
Duration SecondFault::add(AttackScript& script, const std::vector<std::string>& brokers,
                          const std::string& recovering, Duration back, Duration detection) {
  constexpr Duration recovery = 2s;  // chosen: a broker has loaded and truncated its logs by then
  constexpr Duration graceful_restart = 5s;  // Its supervisor waits that long.
  const auto victim = random_.pick(brokers);
  const Duration at = back + random_.between(1, recovery / 1ms) * 1ms;
  switch (kind_) {
    case Kind::none:
      return {};
    case Kind::stop:
      script.then(at, sim::Invoke{std::string(stop_broker_action), victim});
      return recovery + graceful_restart;
    case Kind::crash:
      script.then(at, sim::ProcessCrash{victim});
      script.then(at + 1s, sim::Restart{victim});
      return recovery + detection;
    case Kind::power_loss:
      cut_power_after_rename(script, recovering, back, random_);
      script.chains.back().chain.on->until = script.start + back + recovery;
      break;
  }
  return recovery;
}

LateAnswers::LateAnswers(const KafkaPlan& plan)
    : is_on_(!plan.has_former_defaults),
      has_consumers_(!plan.consume.empty()),
      has_transactions_(std::ranges::any_of(plan.produce, [](const auto& each) {
        return each.config.contains("transactional.id");
      })) {}

void LateAnswers::add(AttackScript& script) const {
  using enum kafka::ApiKey;
  auto random = script.random.split("late-answers");
  if (!is_on_ || !random.chance({1, 2})) return;
  // It is not known beforehand which APIs a worker, an application or a program uses.
  static constexpr auto plain_groups = std::to_array<std::string_view>(
      {"broker", "consumer", "database", "kraft", "operator", "producer", "sql", "zookeeper"});
  const bool has_others = std::ranges::any_of(script.targets.nodes, [](const FaultTarget& each) {
    return !contains(plain_groups, each.group);
  });
  std::vector<std::vector<kafka::ApiKey>> families{{produce, metadata}};
  if (has_others || has_consumers_) {
    families.push_back({fetch, list_offsets, offset_for_leader_epoch, offset_commit, offset_fetch});
    families.push_back({find_coordinator, join_group, sync_group, heartbeat, leave_group,
                        consumer_group_heartbeat});
  }
  if (has_others || has_transactions_)
    families.push_back({init_producer_id, add_partitions_to_txn, add_offsets_to_txn,
                        txn_offset_commit, end_txn, write_txn_markers});
  if (has_others) families.push_back({share_group_heartbeat, share_fetch, share_acknowledge});

  static constexpr std::array delays{2s, 8s, 35s};  // The last is above request.timeout.ms.
  const auto delay = random.pick(delays);
  auto apis = random.pick(families);
  // They stay armed into the next attack, whose recovery brings the rarer requests.
  for (int left = 3; left > 0 && !apis.empty(); --left) {
    const auto api = random.pick(apis);
    std::erase(apis, api);
    script.at(0s,
              sim::Invoke{std::string(kafka::fail_requests_action),
                          format("{} delay={}s count=1 for=20s optional=true{}", name_of(api),
                                 delay / 1s, api == write_txn_markers ? " client=followers" : "")});
  }
}

}  // namespace logquake::scenario
