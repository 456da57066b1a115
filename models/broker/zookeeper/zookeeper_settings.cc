// Where settings are kept that change while brokers run, and how all hear of it: a notification
// under /config/changes for each change. Source: K-CTL-1, K-OPS-41.
#include "models/broker/topic_facts.h"
#include "models/broker/zookeeper/zookeeper_store.h"

namespace logquake::kafka {

namespace {
using Code = zookeeper::ErrorCode;
}  // namespace

zookeeper::Result<TopicSettings> ZookeeperStore::entity_settings(const std::string& entity) {
  const auto read = retry([&] { return client_.get(znode::config(entity)); });
  if (read.is(Code::no_node)) return TopicSettings{};
  if (!read) return read.error();
  return znode::read_config(read->data.value_or("")).value_or(TopicSettings{});
}

zookeeper::Status ZookeeperStore::store_settings(const std::string& entity,
                                                 const TopicSettings& settings) {
  const auto path = znode::config(entity);
  const auto text = znode::write_config(settings);
  while (true) {
    const auto set = retry([&] { return client_.set(path, text); });
    if (set) break;
    if (!set.is(Code::no_node)) return set.error();
    const auto made = retry([&] { return client_.create(path, text); });
    if (made) break;
    if (!made.is(Code::node_exists)) return made.error();
  }
  node_.record(SettingsChanged{.entity = entity, .settings = text_of_settings(settings)});
  const auto told = retry([&] {
    return client_.create(znode::new_config_change(), znode::write_config_change(entity),
                          zookeeper::CreateMode::persistent_sequential);
  });
  if (!told) return told.error();
  return {};
}

zookeeper::Result<std::vector<std::string>> ZookeeperStore::settings_changes(
    zookeeper::Watch watch) {
  auto names = retry([&] { return client_.children(std::string(znode::config_changes), watch); });
  if (!names) return names.error();
  return std::move(names->names);
}

zookeeper::Result<std::optional<ZookeeperStore::SettingsChange>> ZookeeperStore::settings_change(
    const std::string& child) {
  const auto read = retry([&] { return client_.get(znode::config_change(child)); });
  if (read.is(Code::no_node)) return std::optional<SettingsChange>();
  if (!read) return read.error();
  auto entity = znode::read_config_change(read->data.value_or(""));
  if (!entity) return std::optional<SettingsChange>();
  return std::optional(
      SettingsChange{std::move(*entity), WallTime(std::chrono::milliseconds(read->stat.ctime))});
}

zookeeper::Status ZookeeperStore::remove_settings_change(const std::string& child) {
  const auto removed = retry([&] { return client_.remove(znode::config_change(child)); });
  if (!removed && !removed.is(Code::no_node)) return removed.error();
  return {};
}

}  // namespace logquake::kafka
