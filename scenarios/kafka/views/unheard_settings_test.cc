#include "scenarios/kafka/views/unheard_settings.h"

#include <gtest/gtest.h>

#include "models/broker/topic_facts.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/wire/operation.h"
#include "sim/simulation.h"

namespace logquake::scenario::unheard_settings_test {
namespace {

using kafka::BrokerId;
using Lines = std::vector<std::string>;

/// Two brokers, and the facts of their ZooKeeper.
class Cluster {
 public:
  Cluster() {
    simulation_.trace().subscribe([this](const sim::TraceEvent& event) {
      unheard_.on_fact(event, {BrokerId(1), BrokerId(2)});
    });
  }
  Cluster& write(int zxid, const std::string& value, const std::string& entity = "topics/t") {
    simulation_.record(zookeeper::ZnodeChanged{
        .path = kafka::znode::config(entity),
        .zxid = zookeeper::Zxid(zxid),
        .data = zookeeper::shortened(kafka::znode::write_config({{"a", value}}))});
    return *this;
  }
  Cluster& announce(int zxid, const std::string& entity = "topics/t") {
    simulation_.record(zookeeper::ZnodeCreated{.path = kafka::znode::new_config_change(),
                                               .zxid = zookeeper::Zxid(zxid),
                                               .data = kafka::znode::write_config_change(entity)});
    return *this;
  }
  Cluster& obey(int broker, const std::string& value) {
    simulation_.record(kafka::SettingsObeyed{BrokerId(broker), "topics/t", "a=" + value});
    return *this;
  }
  Lines lines() const { return texts_of(unheard_.lines()); }

 private:
  sim::Simulation simulation_;
  UnheardSettings unheard_;
};

Lines only_second(const std::string& entity = "topics/t") {
  return {"broker-2 has not yet applied the configuration change of " + entity};
}

TEST(UnheardSettings, AreThoseThatZookeeperStoredLast) {  // K-OPS-41
  Cluster cluster;
  cluster.write(1, "old").write(2, "new").write(1, "old").announce(3).announce(4);

  EXPECT_EQ(cluster.obey(1, "new").obey(2, "old").lines(), only_second());
  EXPECT_EQ(cluster.obey(2, "new").announce(4).lines(), Lines{}) << "another server, late";
}

TEST(UnheardSettings, AreNoneWithoutTheirNotification) {
  EXPECT_EQ(Cluster().write(1, "old").lines(), Lines{});
  EXPECT_EQ(Cluster().write(1, "old").announce(2).write(3, "new").obey(1, "old").lines(), Lines{});
}

TEST(UnheardSettings, OfOneBrokerConcernNoOther) {
  EXPECT_EQ(Cluster().write(1, "x", "brokers/2").announce(2, "brokers/2").lines(),
            only_second("brokers/2"));
}

TEST(UnheardSettings, MayBeLongerThanAFactTells) {
  const std::string value(300, 'x');

  EXPECT_EQ(Cluster().write(1, value).announce(2).obey(1, value).lines(), only_second());
}

}  // namespace
}  // namespace logquake::scenario::unheard_settings_test
