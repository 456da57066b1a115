// Settings that the controller elects by: what a topic says, else what brokers are told. Source:
// K-REP-41; Kafka 3.7, KafkaController.processTopicUncleanLeaderElectionEnable().
#include <utility>

#include "models/broker/zookeeper/zookeeper_controller.h"

namespace logquake::kafka {

void ZookeeperController::note_settings(const std::string& topic, bool unclean_by_default) {
  settings_.unclean_by_default = unclean_by_default;
  if (!active_) return;  // whoever is elected reads them
  if (!topic.empty()) reconfigured_.insert(topic);
  for (const auto& [name, assignment] : active_->rules.topics()) {
    if (topic.empty()) reconfigured_.insert(name);
  }
  put(Kind::settings_changed);
}

zookeeper::Result<bool> ZookeeperController::allows_unclean(const std::string& topic) {
  const auto settings = store_.topic_settings(topic);
  if (!settings) return settings.error();
  const auto found = settings->find("unclean.leader.election.enable");
  return found == settings->end() ? settings_.unclean_by_default : found->second == "true";
}

ZookeeperController::Step ZookeeperController::on_settings_changed() {
  const auto topics = std::exchange(reconfigured_, {});
  for (const auto& topic : topics) {
    const auto is_allowed = allows_unclean(topic);
    if (!is_allowed) return failed(is_allowed.error());
    active_->rules.allow_unclean(topic, *is_allowed);
  }
  return carry_out_and_tell([this, &topics] { return active_->rules.plan(topics); });
}

}  // namespace logquake::kafka
