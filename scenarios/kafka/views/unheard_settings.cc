#include "scenarios/kafka/views/unheard_settings.h"

#include "models/broker/metadata/control_plane.h"
#include "models/broker/topic_facts.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/zookeeper/facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

// Each server of an ensemble tells of each write, some of them late.
bool UnheardSettings::on_fact(const sim::TraceEvent& event,
                              const std::set<kafka::BrokerId>& serving) {
  event.subscribe_to<zookeeper::ZnodeCreated, zookeeper::ZnodeChanged, zookeeper::ZnodeDeleted,
                     kafka::SettingsObeyed>();
  if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
    if (!created->path.starts_with(kafka::znode::config_changes)) {
      store(created->path, created->zxid, created->data);
    } else if (created->zxid > announced_) {
      announced_ = created->zxid;
      if (const auto entity = kafka::znode::read_config_change(created->data))
        announce(*entity, serving);
    }
  } else if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) {
    store(changed->path, changed->zxid, changed->data);
  } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
    store(deleted->path, deleted->zxid, "");
  } else if (const auto* obeyed = event.as<kafka::SettingsObeyed>()) {
    const auto& stored = stored_[obeyed->entity].settings;
    if (!stored || *stored == obeyed->settings) unheard_.erase({obeyed->broker, obeyed->entity});
  } else {
    return false;
  }
  return true;
}

void UnheardSettings::store(std::string_view path, zookeeper::Zxid zxid, std::string_view data) {
  constexpr std::string_view root = "/config/";
  if (!path.starts_with(root) || path.starts_with(kafka::znode::config_changes)) return;
  const std::string entity(path.substr(root.size()));
  auto& stored = stored_[entity];
  if (zxid <= stored.zxid) return;
  const auto settings = kafka::znode::read_config(data);
  stored = {zxid, settings ? std::optional(kafka::text_of_settings(*settings)) : std::nullopt};
  // Nobody is told to look before the notification, whose writer may die first.
  forget(entity);
}

void UnheardSettings::announce(const std::string& entity,
                               const std::set<kafka::BrokerId>& serving) {
  const bool is_for_all =
      !entity.starts_with("brokers/") || entity == kafka::broker_entity(std::nullopt);
  for (const auto broker : serving) {
    if (is_for_all || entity == kafka::broker_entity(broker)) unheard_.emplace(broker, entity);
  }
}

void UnheardSettings::forget(kafka::BrokerId broker) {
  std::erase_if(unheard_, [broker](const auto& each) { return each.first == broker; });
}

void UnheardSettings::forget(const std::string& entity) {
  std::erase_if(unheard_, [&entity](const auto& each) { return each.second == entity; });
}

std::vector<Phrase> UnheardSettings::lines() const {
  std::vector<Phrase> lines;
  lines.reserve(unheard_.size());
  for (const auto& [broker, entity] : unheard_)
    lines.push_back(
        Phrase("broker-{} has not yet applied the configuration change of {}", broker, entity));
  return lines;
}

}  // namespace logquake::scenario
