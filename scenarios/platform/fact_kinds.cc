#include "scenarios/platform/fact_kinds.h"

#include "harness/scenario/thread_reader.h"
#include "models/broker/consumer_group_facts.h"
#include "models/broker/facts.h"
#include "models/broker/follower_facts.h"
#include "models/broker/leader_facts.h"
#include "models/broker/request_faults.h"
#include "models/broker/transaction_facts.h"
#include "models/client/facts.h"
#include "models/client/member_facts.h"
#include "models/client/transaction_facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "models/kraft/facts.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/final_read.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/zookeeper/fact_kinds.h"

namespace logquake::scenario {

std::vector<sim::FactShape> kafka_facts() {
  using WorkloadFacts = sim::FactList<OperatorActed, RecordProcessed, PartitionRead, ChangeAnswered,
                                      CommandRan, BatchAcknowledgedOutside, ChangeAnsweredOutside>;
  auto facts = sim::shapes_of<
      kafka::ClusterFacts, kafka::FollowerFacts, kafka::GroupFacts, kafka::LeaderFacts,
      kafka::ReplicationFacts, kafka::RequestFaultFacts, kafka::StorageFacts, kafka::TopicFacts,
      kafka::kraft::KraftFacts, kafka::TransactionFacts, kafka::client::TransactionFacts,
      kafka::client::ClientFacts, kafka::ConsumerGroupFacts, kafka::client::MemberFacts,
      connect::ConnectFacts, connect::WorkerGroupFacts, connect::JdbcFacts, connect::CdcFacts,
      database::DatabaseFacts, database::ReplicaFacts, WorkloadFacts>();
  for (auto& fact : zookeeper_facts()) {
    if (fact.kind.starts_with("zookeeper."))
      facts.push_back(std::move(fact));  // no recipe runs here
  }
  sim::sort_by_kind(facts);
  return facts;
}

std::vector<std::string> kafka_fact_kinds() { return sim::kinds_of(kafka_facts()); }

extern const std::string_view kafka_threads_toml;  // threads.toml

report::Threads kafka_threads() {
  auto threads = threads_in(kafka_threads_toml);
  add_threads(threads, zookeeper_threads());
  return threads;
}

}  // namespace logquake::scenario
