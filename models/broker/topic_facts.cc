#include "models/broker/topic_facts.h"

#include "models/broker/replication_facts.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

std::string of_topic(const std::string& topic) { return format("topic {}", topic); }

}  // namespace

std::string TopicCreated::sentence() const {
  return format("topic {} is created{} with {} partitions and replication factor {}", topic,
                automatic ? " automatically" : "", partitions, replicas);
}
std::string TopicCreated::subject() const { return of_topic(topic); }
std::string TopicCreated::state() const { return "created"; }

std::string DeletionOrdered::sentence() const {
  return format("the controller starts deleting the replicas of topic {}", topic);
}
std::string DeletionOrdered::subject() const { return of_topic(topic); }

std::string TopicDeleted::sentence() const { return format("topic {} is deleted", topic); }
std::string TopicDeleted::subject() const { return of_topic(topic); }

std::string TopicGrown::sentence() const {
  return format("topic {} has {} partitions now", topic, partitions);
}
std::string TopicGrown::subject() const { return of_topic(topic); }
std::string TopicGrown::state() const { return format("{} partitions", partitions); }

std::string ReplicasAssigned::sentence() const {
  if (adding.empty() && removing.empty())
    return format("{} is now assigned to brokers {}", partition, text_of_list(replicas));
  return format("{} is being reassigned: replicas {}, adding {}, removing {}", partition,
                text_of_list(replicas), text_of_list(adding), text_of_list(removing));
}
std::string ReplicasAssigned::subject() const { return format("replicas of {}", partition); }
std::string ReplicasAssigned::state() const {
  return adding.empty() && removing.empty() ? text_of_list(replicas)
                                            : format("moving: {}", text_of_list(replicas));
}

std::string SettingsChanged::sentence() const {
  return format("the dynamic configuration of {} is set to {}", entity,
                settings.empty() ? "its defaults" : settings);
}
std::string SettingsChanged::subject() const { return format("settings of {}", entity); }
std::string SettingsChanged::state() const { return settings.empty() ? "defaults" : settings; }

std::string SettingsObeyed::sentence() const {
  return format("broker {} applies the dynamic configuration of {}: {}", broker, entity,
                settings.empty() ? "defaults" : settings);
}

std::string text_of_settings(const std::map<std::string, std::string>& settings) {
  std::string text;
  for (const auto& [name, value] : settings)
    text += format("{}{}={}", text.empty() ? "" : ", ", name, value);
  return text;
}

std::string TopicRefused::sentence() const {
  return format("topic {} cannot be created: {}{}", topic, message,
                setting.empty() ? std::string() : format(" ({})", setting));
}

}  // namespace logquake::kafka
