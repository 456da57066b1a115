#include "models/broker/controller/topic_creation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "sim/simulation.h"
#include "sim/testing/run_program.h"

namespace logquake::kafka {
namespace {

/// Keeps names of topics alone. Another broker creates `rival` right after somebody has asked
/// whether a topic is there.
class Names : public ControlPlane {
 public:
  explicit Names(std::string rival) : rival_(std::move(rival)) {}

  Outcome<BrokerEpoch> enroll(BrokerId, const BrokerEndpoint&) override { return BrokerEpoch{1}; }
  Outcome<Racks> enrolled_brokers() override { return Racks{{BrokerId(1), ""}}; }
  Outcome<std::vector<std::string>> topic_names() override { return names_; }
  Outcome<TopicPresence> presence_of(const std::string& topic) override {
    const bool is_there = std::ranges::find(names_, topic) != names_.end();
    if (!rival_.empty()) names_.push_back(std::exchange(rival_, ""));
    return is_there ? TopicPresence::present : TopicPresence::absent;
  }
  Outcome<> add_topic(const std::string& topic, const TopicAssignment&,
                      const TopicSettings&) override {
    names_.push_back(topic);
    return {};
  }
  Outcome<> delete_topic(const std::string&) override { return {}; }
  Outcome<TopicSettings> settings_of(const std::string&) override { return TopicSettings{}; }
  Outcome<TopicSettings> settings_at(const std::string&) override { return TopicSettings{}; }
  Outcome<> change_settings(const std::string&, const TopicSettings&) override { return {}; }
  Outcome<std::optional<std::int32_t>> alter_partition(const TopicPartition&,
                                                       const LeaderAndIsr&) override {
    return std::optional<std::int32_t>();
  }
  Outcome<> announce_altered(const std::vector<TopicPartition>&) override { return {}; }
  Outcome<ProducerIdBlock> allocate_producer_ids(BrokerId) override { return ProducerIdBlock{}; }

 private:
  std::vector<std::string> names_;
  std::string rival_;
};

ErrorCode create_while_another_creates(const std::string& rival) {
  ErrorCode code{};
  sim::Simulation simulation;
  sim::testing::run_program(simulation, [&](sim::Node& node) {
    Names names(rival);
    const BrokerConfig config;
    const auto created = TopicCreation(node, config, names).create_by_default("my_topic");
    code = created ? ErrorCode::none : created.error().code;
  });
  return code;
}

TEST(TopicCreation, DoesNotTakeATopicForItsOwnRival) {  // K-API-19
  EXPECT_EQ(create_while_another_creates(""), ErrorCode::none);
  EXPECT_EQ(create_while_another_creates("my_topic"), ErrorCode::topic_already_exists);
  EXPECT_EQ(create_while_another_creates("my.topic"), ErrorCode::invalid_topic_exception);
}

}  // namespace
}  // namespace logquake::kafka
