#include "models/broker/current_config.h"

#include "models/broker/config_table.h"

namespace logquake::kafka {

CurrentConfig::CurrentConfig(BrokerConfig file, Mistakes mistakes)
    : file_(std::move(file)), now_(file_), mistakes_(mistakes) {}

void CurrentConfig::renew(Topic& topic) const {
  const auto config = now_.topic_defaults.with(topic.own);
  *topic.now = config ? *config : now_.topic_defaults;
}

Properties CurrentConfig::of_topic(const std::string& name) const {
  const auto found = topics_.find(name);
  return found == topics_.end() ? Properties() : found->second.own;
}

CurrentTopicConfig CurrentConfig::topic(const std::string& name) {
  auto& topic = topics_[name];
  if (!topic.now) topic.now = std::make_shared<TopicConfig>(now_.topic_defaults);
  return CurrentTopicConfig(topic.now);
}

void CurrentConfig::set_topic(const std::string& name, Properties own) {
  auto& topic = topics_[name];
  if (!topic.now) topic.now = std::make_shared<TopicConfig>();
  topic.own = std::move(own);
  renew(topic);
}

void CurrentConfig::set_group(const std::string& name, Properties own) {
  const auto config = now_.shares.of_group(own);
  groups_[name] = {std::move(own), config ? *config : now_.shares.usual};
}

const ShareGroupConfig& CurrentConfig::group(const std::string& name) const {
  const auto found = groups_.find(name);
  return found == groups_.end() ? now_.shares.usual : found->second.second;
}

Properties CurrentConfig::of_group(const std::string& name) const {
  const auto found = groups_.find(name);
  return found == groups_.end() ? Properties() : found->second.first;
}

void CurrentConfig::set_brokers(Properties of_all, Properties own) {
  of_all_ = std::move(of_all);
  own_ = std::move(own);
  now_ = file_;
  for (const auto* layer : {&of_all_, &own_}) {
    Properties known;  // others may be there for plug-ins
    for (const auto& [name, value] : *layer) {
      if (find_setting(broker_settings(), name) != nullptr) known[name] = value;
    }
    if (const auto config = now_.with(known)) now_ = *config;
  }
  for (auto& [name, topic] : topics_) {
    if (mistakes_.forgets_overrides) topic.own.clear();
    renew(topic);
  }
}

}  // namespace logquake::kafka
