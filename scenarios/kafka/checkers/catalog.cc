#include "scenarios/kafka/checkers/catalog.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/config.h"
#include "models/client/config.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/kafka/checkers/broker_steps.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/checkers/consumer_groups.h"
#include "scenarios/kafka/checkers/kraft_metadata.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "scenarios/kafka/checkers/transactions_are_atomic.h"
#include "scenarios/kafka/plan/planned_brokers.h"

namespace logquake::scenario {
namespace {

bool has_brokers(const KafkaPlan& plan) { return plan.cluster.brokers > 0; }
bool has_kraft(const KafkaPlan& plan) {
  return has_brokers(plan) && plan.cluster.release.features.kraft;
}
bool has_zookeeper(const KafkaPlan& plan) { return has_brokers(plan) && !has_kraft(plan); }
bool has_only_simulated_clients(const KafkaPlan& plan) {
  return has_brokers(plan) && !plan.is_served;
}

template <CheckerFactory (*factory)(DurabilityProfile)>
CheckerFactory by_durability(const KafkaPlan& plan) {
  return factory(plan.durability);
}

std::vector<KeyChoice> answer_keys() {
  const AnswerTimes times;
  return {duration_key("to_producers", times.to_producers,
                       "longest time from the commit of a batch to its `acks=all` response"),
          duration_key("in_peace", times.in_peace,
                       "before faults, and from 120 s after healing: longest time from an append "
                       "to its response, "
                       "and to its delivery"),
          duration_key(
              "rebalances", times.rebalances,
              "before faults, and from 120 s after healing: longest time from a member joining or "
              "leaving to the new assignment")};
}

/// A checker that the scenario did not ask for does not make a run `unknown` by having nothing to check.
class Unrequested : public SelectiveChecker {
 public:
  explicit Unrequested(std::unique_ptr<Checker> checker) : checker_(std::move(checker)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    checker_->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    auto trial = findings;
    checker_->at_end(ending, trial);
    if (trial.unknowns().empty() || !trial.violations().empty()) findings = std::move(trial);
  }

 private:
  std::unique_ptr<Checker> checker_;
};

template <auto make>
CheckerFactory by_default(const KafkaPlan& plan) {
  CheckerFactory factory;
  if constexpr (std::is_invocable_v<decltype(make)>) {
    factory = make();
  } else {
    factory = make(plan);
  }
  factory.make = [inner = std::move(factory.make)] {
    return std::make_unique<Unrequested>(inner());
  };
  return factory;
}

CheckerFactory read_answers(TableReader& parameters, KafkaPlan&) {
  AnswerTimes times;
  times.to_producers = parameters.duration("to_producers", times.to_producers, 1ms);
  times.in_peace = parameters.duration("in_peace", times.in_peace, 1ms);
  times.rebalances = parameters.duration("rebalances", times.rebalances, 1ms);
  return answers_come_in_time(times);
}

CheckerFactory watch_sequences(const KafkaPlan& plan) {
  // Brokers count from the records' timestamps, and the clocks of producers may be behind.
  return sequences_go_on(brokers_of(plan).producer_id_expiration / 2);
}

CheckerFactory watch_group_offsets(const KafkaPlan& plan) {
  return group_offsets_are_kept_for(least_offsets_retention(plan));
}

CheckerFactory watch_removals(const KafkaPlan& plan) {
  const bool are_alike = plan.cluster.own_broker_properties.empty();
  return removals_are_allowed(are_alike ? brokers_of(plan).producer_id_expiration / 2 : Duration{});
}

CheckerFactory read_recovery(TableReader& parameters, KafkaPlan& plan) {
  if (!has_brokers(plan)) parameters.fail("checker", "\"recovers-in-time\" needs a [cluster]");
  const auto broker = brokers_of(plan);
  // Connect and Streams have the default, or a shorter one.
  Duration session = kafka::ConsumerConfig{}.session_timeout;
  for (const auto& each : plan.consume) {
    if (const auto config = kafka::parse_consumer_config(each.workload.config))
      session =
          std::max(session, config->uses_consumer_protocol ? broker.consumer_groups.session_timeout
                                                           : config->session_timeout);
  }
  return recovers_in_time(
      {2 * std::max(broker.replica_lag_time_max, broker.zookeeper_session_timeout) +
           broker.replica_socket_timeout + broker.controller_socket_timeout,
       2 * session});
}

CheckerFactory watch_shares(const KafkaPlan& plan) {
  std::map<std::string, std::optional<EvenGroup>> alike;
  for (const auto& each : plan.consume) {
    const auto config = kafka::parse_consumer_config(each.workload.config);
    if (!config) continue;
    const EvenGroup group{config->group_id, config->assignors.front(), each.workload.topics};
    auto& known = alike.try_emplace(group.group, group).first->second;
    if (known && (known->assignor != group.assignor || known->topics != group.topics))
      known.reset();
  }
  std::vector<EvenGroup> groups;
  for (const auto& [name, group] : alike) {
    if (group) groups.push_back(*group);
  }
  return shares_are_even(std::move(groups));
}

bool has_simulated_groups(const KafkaPlan& plan) {
  return has_only_simulated_clients(plan) && !plan.consume.empty();
}

bool has_static_members(const KafkaPlan& plan) {
  return std::ranges::any_of(plan.consume, [](const ConsumerGroupPlan& group) {
    return group.workload.config.contains("group.instance.id");
  });
}

/// For a checker that a scenario may ask for even where it does not run by default.
template <CheckerFactory (*make)(const KafkaPlan&)>
CheckerFactory on_request(TableReader&, KafkaPlan& plan) {
  return make(plan);
}

CheckerFactory read_replacements(TableReader& parameters, KafkaPlan& plan) {
  if (!has_static_members(plan)) {
    parameters.fail("checker",
                    "\"replaced-members-stay-gone\" needs a consumer with a group.instance.id");
  }
  return replaced_members_stay_gone();
}

CheckerFactory read_offsets_exist(TableReader& parameters, KafkaPlan& plan) {
  if (!has_brokers(plan))
    parameters.fail("checker", "\"committed-offsets-exist\" needs a [cluster]");
  return committed_offsets_exist();
}

constexpr auto checker_rows = std::to_array<CheckerRow>({
    {"acked-records-survive",
     "K-INV-1: every acknowledged record is in the log of every later leader", has_brokers,
     by_durability<acked_records_survive>},
    {"transactions-are-atomic",
     "K-INV-50 to 53, 92, 93: a transaction is committed whole if its producer committed it, and "
     "read_committed consumers see nothing else",
     has_brokers,
     [](const KafkaPlan& plan) {
       return transactions_are_atomic(brokers_of(plan).transactions.verifies_partitions);
     }},
    {"replicas-agree", "K-INV-2, 10, 11, 17: the logs of a partition's replicas do not diverge",
     has_brokers, without_arguments<replicas_agree>},
    {"one-leader-per-epoch", "K-INV-12: only one broker appends as leader in each leader epoch",
     has_brokers, without_arguments<one_leader_per_epoch>},
    {"high-watermark-never-falls",
     "K-INV-7: the high watermark never decreases within a leader epoch", has_brokers,
     without_arguments<high_watermark_never_falls>},
    {"in-sync-means-caught-up", "K-INV-15, 16: a replica joins the ISR only after it has caught up",
     has_brokers, without_arguments<in_sync_means_caught_up>},
    // A broker stores any offset that it is sent, and a real client may commit one on purpose.
    {"committed-offsets-exist", "K-INV-63: no group commits beyond the end of a log",
     has_only_simulated_clients, without_arguments<committed_offsets_exist>, nullptr,
     read_offsets_exist},
    {"controllers-take-turns", "K-INV-14: one controller at a time writes partition states",
     has_zookeeper, without_arguments<controllers_take_turns>},
    {"controller-epochs-have-one-owner",
     "Z-INV-27: controller writes are ordered by epoch, and each epoch belongs to one broker",
     has_zookeeper, without_arguments<controller_epochs_have_one_owner>},
    {"metadata-is-consistent",
     "K-INV-30 to 32, 85, 86: the KRaft quorum keeps what it commits, and no fenced or unclean "
     "broker can be elected",
     has_kraft, [](const KafkaPlan& plan) { return metadata_is_consistent(brokers_of(plan)); }},
    {"transaction-states-are-stored",
     "K-INV-50: a transaction changes its state only after that record, and completes only "
     "after its markers, are replicated",
     has_brokers, without_arguments<transaction_states_are_stored>},
    {"followers-copy-their-term",
     "K-REP-11: a follower never replicates a batch from a later leader epoch than its own",
     has_brokers, without_arguments<followers_copy_their_term>},
    {"log-start-within-watermark", "K-INV-8: the log start offset never exceeds the high watermark",
     has_brokers, without_arguments<log_start_within_watermark>},
    {"promises-hold-when-made",
     "K-REP-26, K-INV-4, 5, 6, 8, 16, 20: at every acknowledgement, commit and ISR change, the "
     "required replicas really have the records",
     has_brokers,
     [](const KafkaPlan& plan) {
       // A client or a step may lower min.insync.replicas.
       if (plan.is_served || plan.is_stepped)
         return promises_hold_when_made(DurabilityProfile{}, {});
       return promises_hold_when_made(plan.durability, plan.own_min_insync);
     }},
    {"writes-survive-zones",
     "K-REP-40: the other zones have enough replicas and voters to take writes while one is down",
     [](const KafkaPlan& plan) { return has_brokers(plan) && plan.zones.size() > 1; },
     writes_survive_zones},
    {"roles-never-go-back",
     "K-INV-9, 13: a replica's leader epoch and log start offset never decrease", has_brokers,
     without_arguments<roles_and_starts_never_go_back>},
    {"groups-go-forward",
     "K-INV-60, 61, 63, 65, 70: group generations and committed offsets only increase, and commits "
     "cover only delivered records",
     has_brokers, without_arguments<groups_go_forward>},
    {"consumer-groups-reconcile",
     "K-INV-94, 95, 96, 97, 98, 99: a KIP-848 group gives each partition to one member at a time, "
     "reaches a balanced target and keeps its epochs",
     [](const KafkaPlan& plan) {
       return has_brokers(plan) && plan.cluster.release.features.consumer_groups;
     },
     without_arguments<consumer_groups_reconcile>},
    {"every-send-ends", "K-PRD-13: every send succeeds or fails within delivery.timeout.ms",
     has_brokers, [](const KafkaPlan& plan) { return every_send_ends(plan.produce); }},
    {"group-offsets-are-kept",
     "K-INV-62, 64: only the current generation can commit, and offsets never expire early or "
     "during a rebalance",
     has_brokers, watch_group_offsets},
    {"groups-follow-requests",
     "K-GRP-18, 42, K-OFS-5, 6: a group's members, timeouts, records and offsets follow from its "
     "requests and its log",
     has_only_simulated_clients,
     [](const KafkaPlan& plan) {
       return groups_follow_requests(brokers_of(plan).offsets_topic_num_partitions);
     }},
    {"transactions-follow-requests",
     "K-INV-58: each transaction state follows from a valid request or a timeout, and each "
     "response from the state",
     has_only_simulated_clients,
     [](const KafkaPlan& plan) {
       const bool are_alike = plan.cluster.own_broker_properties.empty();
       return transactions_follow_requests(are_alike ? brokers_of(plan).transactions.id_expiration
                                                     : Duration{});
     }},
    {"leaders-fence-producers",
     "K-LOG-41, 46, 52, 54: a leader recognises retries, and refuses fenced or unverified "
     "transactional writes",
     has_only_simulated_clients,
     [](const KafkaPlan& plan) {
       if (!plan.cluster.own_broker_properties.empty()) return leaders_fence_producers(false, {});
       const auto broker = brokers_of(plan);
       return leaders_fence_producers(broker.transactions.verifies_partitions,
                                      broker.producer_id_expiration);
     }},
    {"producers-follow-responses",
     "K-PRD-21, 22, 25, K-TXN-3, 60: a producer sends each batch and transactional request only in "
     "its turn",
     has_only_simulated_clients, without_arguments<producers_follow_responses>},
    {"consumers-follow-responses",
     "K-CON-3, 6, 7, 8, K-INV-69: a consumer's partitions and positions follow from its responses",
     has_only_simulated_clients, without_arguments<consumers_follow_responses>},
    {"commits-are-replicated",
     "K-OFS-5: an offset commit is in __consumer_offsets and replicated when it is acknowledged",
     has_brokers, without_arguments<commits_are_replicated>},
    {.name = "commits-survive",
     .about = "K-INV-62: a member never starts below its group's committed offset",
     .applies = has_brokers,
     .make = [](const KafkaPlan&) { return commits_survive(false); },
     .read = [](TableReader&, KafkaPlan&) { return commits_survive(true); }},
    {"zookeeper-writes-survive", "Z-INV-6: an acknowledged ZooKeeper write survives recovery",
     has_zookeeper, without_arguments<acknowledged_writes_survive>},
    {"zookeeper-events-come-first",
     "Z-INV-19: a client that watches a znode gets the watch event before the reply to its own "
     "write",
     has_zookeeper, without_arguments<events_before_replies>},
    {"zookeeper-sessions-end-right",
     "Z-INV-12, 13, Z-SE-13: a session expires only after its timeout, its ephemeral znodes are "
     "deleted, and a wrong password cannot disconnect it",
     has_zookeeper, without_arguments<sessions_end_right>},
    {"logs-are-durable",
     "K-INV-23: what a broker treats as flushed, recovered or cleanly shut down is so on its disk",
     has_brokers, without_arguments<logs_are_durable>},
    {"removals-are-allowed",
     "K-INV-21, 22: retention and compaction remove only what the topic's settings allow",
     has_brokers, watch_removals},
    {"replica-steps-are-valid",
     "K-REP-3, 11, 20, 30, K-LOG-61, 64, K-REC-3 to 5: a replica's appends, commits, responses and "
     "files fit its role and its log",
     has_only_simulated_clients, without_arguments<replica_steps_are_valid>},
    {"partition-states-are-valid",
     "K-REP-40, 43, K-ISR-6: each partition state in ZooKeeper follows from the one before, and "
     "brokers are sent only stored states",
     [](const KafkaPlan& plan) { return has_zookeeper(plan) && !plan.is_served; },
     without_arguments<partition_states_are_valid>},
    {"raft-steps-are-valid",
     "K-KR-2, 8, 9, 23: a Raft node votes, leads, commits and responds only as its messages and "
     "its disk allow",
     has_kraft, without_arguments<raft_steps_are_valid>},
    {"metadata-records-are-valid",
     "K-INV-33, 34, K-REP-61, 63: each record of the KRaft controller follows from its request and "
     "the records before it",
     has_kraft, without_arguments<metadata_records_are_valid>},
    {.name = "recovers-in-time",
     .about =
         "K-INV-82: after healing, nothing stalls for longer than the timeouts in force explain",
     .read = read_recovery},
    {.name = "answers-come-in-time",
     .about =
         "K-REP-26, K-API-1e: a leader responds promptly to every request that it can complete",
     .keys = answer_keys,
     .read = read_answers},
    {.name = "commits-follow-processing",
     .about = "K-INV-65: a group commits only what it has processed",
     .read = without_arguments<commits_follow_processing>},
    {.name = "orders-fit-lives",
     .about = "K-CTL-9: a broker ignores controller requests from before its restart",
     .applies = has_zookeeper,
     .make = by_default<orders_fit_lives>,
     .read = without_arguments<orders_fit_lives>},
    {.name = "epochs-match",
     .about =
         "K-INV-3: logs with the same leader epoch at an offset are identical up to that offset",
     .applies = has_brokers,
     .make = by_default<epochs_match>,
     .read = without_arguments<epochs_match>},
    {.name = "sequences-go-on",
     .about = "K-INV-19, 42: a leader accepts only the next sequence number of a producer, "
              "according to its log",
     .applies = has_only_simulated_clients,
     .make = by_default<watch_sequences>,
     .read = on_request<watch_sequences>},
    {.name = "shares-are-even",
     .about = "K-INV-68: assignments of members with the same subscription differ in size by at "
              "most one partition",
     .applies = has_simulated_groups,
     .make = by_default<watch_shares>,
     .read = on_request<watch_shares>},
    {.name = "replaced-members-stay-gone",
     .about = "K-INV-64: a replaced static member never returns to its group",
     .applies = has_static_members,
     .make = by_default<replaced_members_stay_gone>,
     .read = read_replacements},
    {.name = "order-per-key",
     .about =
         "K-INV-18, 40, 41: the records of a key are read once, in the order sent, and unchanged",
     .read =
         [](TableReader&, KafkaPlan& plan) {
           plan.judges_order = true;
           return order_per_key(plan.durability);
         }},
    {.name = "history",
     .about = "K-ANO-1, 3, 4, 7, 11, 14, K-INV-43, 66, 69: what the clients observed matches what "
              "a fresh consumer reads at the end",
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           plan.reads_in_the_end = plan.cluster.brokers > 0;
           if (!plan.reads_in_the_end) parameters.fail("checker", "\"history\" needs a [cluster]");
           return client_history();
         }},
});

}  // namespace

CheckerTable kafka_checker_table() { return {checker_rows}; }

}  // namespace logquake::scenario
