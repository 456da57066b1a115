// A client uses most APIs only while it starts or recovers. So each attack provokes a recovery, and
// fails a random subset of the APIs until that is over.
#include "scenarios/program_traffic/retriable_faults.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "harness/scenario/attack.h"
#include "models/broker/request_fault.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::traffic {
namespace {

/// What a broker answers while a leader or a coordinator moves, loads or is overloaded.
std::vector<kafka::ErrorCode> retriable_errors_of(kafka::ApiKey api) {
  using enum kafka::ErrorCode;
  using Api = kafka::ApiKey;
  switch (api) {
    case Api::produce:
      return {not_leader_or_follower,           unknown_topic_or_partition, not_enough_replicas,
              not_enough_replicas_after_append, request_timed_out,          kafka_storage_error};
    case Api::fetch:
      return {not_leader_or_follower, unknown_topic_or_partition, unknown_leader_epoch,
              kafka_storage_error};
    case Api::list_offsets:
      return {not_leader_or_follower, unknown_topic_or_partition, leader_not_available};
    case Api::offset_for_leader_epoch:
      return {not_leader_or_follower, unknown_topic_or_partition, unknown_leader_epoch};
    case Api::delete_records:
    case Api::describe_producers:
      return {not_leader_or_follower};
    case Api::metadata:
      return {leader_not_available};
    case Api::find_coordinator:
      return {coordinator_not_available};
    case Api::heartbeat:
    case Api::sync_group:
      return {not_coordinator, coordinator_not_available};
    case Api::join_group:
    case Api::leave_group:
    case Api::consumer_group_heartbeat:
    case Api::offset_commit:
    case Api::offset_fetch:
    case Api::offset_delete:
    case Api::txn_offset_commit:
    case Api::describe_groups:
    case Api::consumer_group_describe:
    case Api::delete_groups:
    case Api::describe_transactions:
      return {not_coordinator, coordinator_not_available, coordinator_load_in_progress};
    case Api::init_producer_id:  // without a transactional id, any broker answers it
    case Api::list_groups:
    case Api::list_transactions:
      return {coordinator_load_in_progress};
    case Api::add_partitions_to_txn:
    case Api::add_offsets_to_txn:
    case Api::end_txn:
      return {not_coordinator, coordinator_not_available, coordinator_load_in_progress,
              concurrent_transactions};
    case Api::create_topics:
    case Api::delete_topics:
    case Api::create_partitions:
      return {not_controller};
    default:
      return {};
  }
}

/// Executed after its own retry, such a request fences the producer or hits its next transaction
/// (N-K01). No client can prevent that.
bool is_harmful_when_late(kafka::ApiKey api) {
  using enum kafka::ApiKey;
  return contains(std::array{init_producer_id, add_partitions_to_txn, add_offsets_to_txn,
                             txn_offset_commit, end_txn},
                  api);
}

std::string draw_request_effect(const RetriableFaults& faults, kafka::ApiKey api,
                                sim::Random& random) {
  // Timeouts of every size are to be crossed, so the delay is uniform in its logarithm.
  const auto ceiling = std::max<std::int64_t>((faults.longest_delay / 1ms) >> random.below(7), 2);
  const auto delay = random.between(ceiling / 2, ceiling);
  std::vector<std::string> effects{format("delay={}ms", delay), "drop=request", "drop=connection"};
  const bool may_hold = faults.holds_transaction_requests || !is_harmful_when_late(api);
  effects.push_back(format("{}={}ms", may_hold ? "hold" : "delay", delay));
  // Meanwhile, more requests pile up on the connection.
  effects.push_back(
      format("drop={} delay={}ms", random.chance({1, 2}) ? "request" : "connection", delay));
  if (const auto errors = retriable_errors_of(api); !errors.empty()) {
    const auto error = format("error={}", name_of(random.pick(errors)));
    effects.insert(effects.end(), {error, error, format("{} delay={}ms", error, delay)});
  }
  return random.pick(effects);
}

void fail_some_apis(AttackScript& script, const RetriableFaults& faults,
                    const std::set<std::string>& clients, Duration lasting) {
  constexpr std::array extents{"count=1", "count=3", "share=1/4", "share=1/2", "count=all"};
  for (const auto api : faults.apis) {
    auto random = script.random.split(name_of(api));
    const bool carries_data = api == kafka::ApiKey::produce || api == kafka::ApiKey::fetch;
    if (!random.chance({carries_data ? 2U : 1U, 3})) continue;
    // A later rule gets what the earlier ones leave, so that a retry can fail in another way.
    for (auto rules = random.between(1, carries_data ? 3 : 2); rules > 0; --rules) {
      const auto effect = draw_request_effect(faults, api, random);
      const auto* extent = extents.at(random.below(extents.size() - (rules > 1 ? 1 : 0)));
      for (const auto& client : clients)
        script.at(0s, sim::Invoke{std::string(kafka::fail_requests_action),
                                  format("{} {} {} for={}ms client={}-*", name_of(api), effect,
                                         extent, lasting / 1ms + 1, client)});
    }
  }
}

/// Returns how long it takes until the clients begin to recover.
using Provocation = std::function<Duration(AttackScript&, const std::string& node)>;

constexpr Duration shortest_session = 6s;  // the default of group.min.session.timeout.ms

Duration provoke_by_crash(AttackScript& script, const std::string& node) {
  script.at(0s, sim::ProcessCrash{node});
  script.then(script.span(200ms, shortest_session), sim::Restart{node});
  return shortest_session;
}

Duration provoke_by_silence(AttackScript& script, const std::string& node) {
  const auto lasting = script.span(shortest_session / 2, shortest_session * 3 / 2);
  if (script.random.chance({1, 2})) {
    script.at(0s, sim::Pause{node, lasting});
  } else {
    script.at(0s, sim::Isolate{node, lasting});
  }
  return lasting;
}

Duration provoke_by_resets(AttackScript& script, const std::string& client) {
  for (auto left = script.random.between(0, 3); left > 0; --left)
    script.at(script.span(0s, 2s), sim::Break{client, "all broker"});
  return 1s;
}

Provocation provoke_by_stop(const std::string& action, Duration needed) {
  return [action, needed](AttackScript& script, const std::string& node) {
    script.at(script.span(0s, 1s), sim::Invoke{action, node});
    return needed;
  };
}

}  // namespace

Choice retriable_faults_keys() {
  return {"retriable_faults",
          "[retriable_faults]: makes `aimed` draw only what Kafka clients must survive: delays, "
          "disconnects, retriable errors and restarts",
          {{"apis", "a list of names", "", "the APIs whose requests fail; by default all"},
           {"longest_delay", "a duration", "8s",
            "of a request or response; choose it above the clients' request timeout"},
           {"hold_transactions", "true or false", "false",
            "whether transaction requests are executed late too, which can break any client's "
            "transactions (KAFKA-17754)"}}};
}

std::optional<RetriableFaults> read_retriable_faults(TableReader& root,
                                                     const ClusterSettings& cluster) {
  auto table = root.table("retriable_faults");
  if (!table) return std::nullopt;
  if (cluster.brokers == 0) root.fail("retriable_faults", "this scenario has no brokers");
  RetriableFaults faults;
  for (const auto& name : table->texts("apis")) {
    if (const auto api = kafka::parse_client_api(name)) {
      faults.apis.push_back(*api);
    } else {
      table->fail("apis", api.error().message);
    }
  }
  for (const auto& api : kafka::api_ranges) {
    if (!table->has("apis") && kafka::parse_client_api(name_of(api.key)))
      faults.apis.push_back(api.key);
  }
  faults.longest_delay = table->duration("longest_delay", faults.longest_delay, 2ms);
  if (faults.longest_delay > 24h) table->fail_expected("longest_delay", "at most 24h");
  faults.holds_transaction_requests = table->boolean("hold_transactions", false);
  return faults;
}

void use_retriable_faults(const RetriableFaults& faults, const std::vector<ProgramPlan>& programs,
                          const ClusterSettings& cluster, FaultTargets& targets) {
  std::set<std::string> groups;
  std::vector<std::string> clients;
  for (const auto& target : targets.nodes) {
    const auto group = target.node.substr(0, target.node.rfind('-'));
    const bool is_client =
        programs.empty()
            ? group == "producer" || group == "consumer" || group == "connect" || group == "caller"
            : std::ranges::count(programs, group, &ProgramPlan::name) > 0;
    if (!is_client) continue;
    groups.insert(group);
    clients.push_back(target.node);
  }
  targets.attacks.clear();
  targets.errors.clear();
  const auto add = [&](const Provocation& provoke, const std::vector<std::string>& nodes,
                       int weight) {
    const auto write = [faults, groups, provoke, nodes](AttackScript& script) {
      auto lasting = provoke(script, script.random.pick(nodes));
      lasting += script.span(1s, 4s);
      fail_some_apis(script, faults, groups, lasting);
      return lasting;
    };
    if (!nodes.empty()) targets.attacks.push_back({write, weight});
  };
  const auto brokers = Cluster(cluster).broker_nodes();
  add(provoke_by_resets, clients, 12);
  add(provoke_by_silence, clients, 3);
  add(provoke_by_stop("stop-broker", 4s), brokers, 12);
  add(provoke_by_crash, brokers, 4);
  add(provoke_by_silence, brokers, 3);
  if (programs.empty()) return;
  add(provoke_by_stop("stop-program", 3s), clients, 12);
  add(provoke_by_crash, clients, 3);
}

}  // namespace logquake::scenario::traffic
