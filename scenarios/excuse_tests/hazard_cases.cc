// Swarm seeds in which a known hazard breaks an invariant.
#include "models/broker/topic_facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "models/kraft/facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::excuse_tests {

std::vector<ExcuseCase> hazard_cases() {
  const auto no_fault = without<sim::FaultStruck>();
  const auto no_deletion = without<kafka::TopicDeleted>();
  return {
      {"hazard.forgotten-history", {"replication-wide-swarm", 8810160}, no_fault},
      {"hazard.forgotten-history",
       {"replication-wide-swarm", 400016, {"strategy=random:509us"}},
       no_fault},
      {"hazard.forgotten-history", {"zookeeper-wide-swarm", 501260}, no_fault},
      {"hazard.unseen-partitions", {races + "unseen-partitions", 34}, without<sim::NodeStarted>()},
      {"hazard.offset-of-deleted-topic", {"groups-wide-swarm", 905}, no_deletion},
      {"hazard.offset-of-deleted-topic",
       {"groups-wide-swarm",
        37,
        {R"(expect=[{allow=["loss","divergence","outage"]}])",
         R"(fault.+={at="9061.369us",power_loss={node="broker-3"},branch=true})",
         R"(fault.+={after={step=0,delay="39ms"},restart={node="broker-3"},branch=true})",
         R"(fault.+={at="197743.737us",process_crash={node="broker-3"},branch=true})",
         R"(fault.+={after={step=2,delay="13.957s"},restart={node="broker-3"},branch=true})"}},
       no_deletion},
      {"hazard.stray-replica", {"groups-wide-swarm", 401100}, no_deletion},
      {"hazard.stray-replica", {"groups-wide-swarm", 3399, {"strategy=random:4619us"}}, no_fault},
      {"hazard.deletion-during-reassignment",
       {"groups-wide-swarm", 53500106},
       without<kafka::ReplicasAssigned>()},
      {"hazard.flipped-offset", {"replication-wide-swarm", 100094}, no_fault},
      {"hazard.flipped-epoch", {"replication-wide-swarm", 53300208}, no_fault},
      {"hazard.dropped-write", {"replication-wide-swarm", 400403}, no_fault},
      {"hazard.epoch-of-dead-candidate",
       {races + "epoch-of-dead-candidate", 2},
       with<kafka::kraft::RoleChanged>([](auto& fact) { fact.epoch = 1; })},
      {"hazard.replaced-registration",
       {races + "replaced-registration", 14},
       with<kafka::kraft::BrokerStateChanged>(
           [](auto& fact) { fact.epoch = kafka::BrokerEpoch(1); })},
      {"hazard.alter-before-repeated-snapshot",
       {"regressions/alter-before-repeated-snapshot", 1, {"strategy=random:659us"}},
       without<database::TableAltered>()},
      {"hazard.alter-before-repeated-snapshot",
       {"cdc-operations-swarm", 97000164},
       without<database::TableAltered>()},
      {"hazard.alter-before-blocking-snapshot",
       {"cdc-wide-swarm", 90000245},
       without<database::TableAltered>()}};
}

}  // namespace logquake::scenario::excuse_tests
